package io.bourse.benchmarks.makers;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.Settings;
import io.bourse.load.FixText;
import io.bourse.load.LoadMarket;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.Side;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Stream;

/** An account that rests one order in one market, and quotes a bid in another. */
final class Maker {
    private static final int QUOTE_SET = 1;
    private static final String FIX_QUOTE_SET = "296=1|302=" + QUOTE_SET + "|304=1|295=1|299=1|";
    private static final int RESTING_UNITS = 1_000;
    private static final int PRICE_LEVELS = 100;
    /** Just below the default limit of a connection. */
    private static final long REQUEST_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(105);
    private static final int QUOTES_OF_REQUEST = 15;
    private static final int TIMEOUT_SECONDS = 120;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Settings settings;
    private final LoadMarket resting;
    private final LoadMarket quoted;
    private final RestClient user;
    private final Side restingSide;
    private int requestCount;

    /** A step that waits for its effect. */
    private interface Timed {
        void run() throws IOException;
    }

    Maker(final Settings settings, final LoadMarket resting, final LoadMarket quoted, final Side restingSide)
        throws InterruptedException {
        this.settings = settings;
        this.resting = resting;
        this.quoted = quoted;
        this.restingSide = restingSide;
        user = resting.newUsers(1)[0];
        for (final String asset : List.of(quoted.instrument().base().symbol(), quoted.instrument().quote().symbol())) {
            user.post("/api/v1/user/deposit",
                Map.of("user_id", user.userId(), "asset", asset, "quantity", "10000", "idempotency_key", "quotes-" + asset)).ok();
        }
        user.post("/api/v1/quotes/protection", Map.of("window_ms", 1_000)).ok();
        order(user, restingSide, RESTING_UNITS);
    }

    /** Adds open orders that never trade, and then quotes at the highest rate of a connection until it has enough reports. */
    void grow(final int orderCount, final long reportCount) {
        try (BinaryLine line = new BinaryLine(settings.binaryAddress(1), user, 1, 0)) {
            long dueNs = System.nanoTime();
            for (int i = 0; i < orderCount; i++) {
                line.client.newOrder().instrumentId(resting.instrument().instrumentId()).side(Side.SELL)
                    .price(resting.middleTicks() + PRICE_LEVELS + i % PRICE_LEVELS).quantity(resting.unitLots());
                dueNs = sendAt(line, dueNs, 1);
            }
            for (long distance = 0; line.client.nextReport() < reportCount; distance++) {
                final MassQuoteEncoder.QuotesEncoder quotes =
                    line.client.massQuote().quoteSetId(QUOTE_SET).quotesCount(QUOTES_OF_REQUEST);
                for (int i = 1; i <= QUOTES_OF_REQUEST; i++) {
                    final long ticks = i + distance % PRICE_LEVELS;
                    quotes.next().instrumentId(quoted.instrument().instrumentId()).bidPrice(quoted.middleTicks() - ticks)
                        .askPrice(quoted.middleTicks() + ticks).bidQuantity(quoted.unitLots()).askQuantity(quoted.unitLots());
                }
                dueNs = sendAt(line, dueNs, QUOTES_OF_REQUEST);
            }
            line.client.massCancel().instrumentId(quoted.instrument().instrumentId());
            line.send();
            line.awaitResponses();
        }
    }

    /** The first FIX session of an account begins at its newest report. */
    void beginFixSession() throws IOException {
        try (FixLine fix = new FixLine(settings.fixAddress(1), user)) {
            fix.send('i', "117=limits|20001=1000|" + FIX_QUOTE_SET);
            fix.await("117", "limits");
        }
    }

    /** Has the resting order trade while the maker is away, and times each step once. */
    void measure(final RestClient taker, final ObjDoubleConsumer<Step> results) throws IOException {
        final long nextReport = Long.parseLong(user.get("/api/v1/orders?limit=1").ok().header("X-Report-Number")) + 1;
        final String listenKey =
            user.send(user.request("POST", "/api/v3/userDataStream", "").header("X-MBX-APIKEY", user.apiKey())).text("listenKey");
        order(taker, restingSide == Side.BUY ? Side.SELL : Side.BUY, 1);
        results.accept(Step.STREAM_RESUME, timeMs(() -> resumeStream(nextReport)));
        results.accept(Step.BINANCE_HANDSHAKE, timeMs(() -> connect("/ws/" + listenKey, new CompletableFuture<>()).abort()));
        final long fixBeginNs = System.nanoTime();
        try (FixLine fix = new FixLine(settings.fixAddress(1), user)) {
            fix.await("17", Long.toString(nextReport));
            results.accept(Step.FIX_LOGON, msSince(fixBeginNs));
            final long binaryBeginNs = System.nanoTime();
            try (BinaryLine binary = new BinaryLine(settings.binaryAddress(1), user, 2, nextReport)) {
                binary.awaitFill();
                results.accept(Step.BINARY_LOGON, msSince(binaryBeginNs));
                // The gateway may still be reading the open orders for the user stream.
                binary.awaitTime(System.nanoTime() + TimeUnit.SECONDS.toNanos(1));
                for (final Step step : Stream.of(Step.values()).filter(Step::isCancel).toList()) {
                    final long orderId = quote(fix);
                    results.accept(step, timeMs(() -> cancel(step, orderId, fix, binary)));
                }
            }
            fix.confirm();
        }
    }

    private static long sendAt(final BinaryLine line, final long dueNs, final int weight) {
        line.awaitTime(dueNs);
        line.send();
        return Math.max(dueNs, System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(100)) + weight * REQUEST_INTERVAL_NS;
    }

    private void order(final RestClient owner, final Side side, final int units) {
        final Instrument market = resting.instrument();
        owner.post("/api/v1/order", Map.of("market", market.symbol(), "side", side.name(),
            "price", market.priceText(resting.middleTicks() + (restingSide == Side.BUY ? -1 : 1)),
            "quantity", market.quantityText(units * resting.unitLots()))).ok();
    }

    /** Returns the order id of the bid. */
    private long quote(final FixLine fix) throws IOException {
        final Instrument market = quoted.instrument();
        final String id = nextId();
        fix.send('i', "117=" + id + "|" + FIX_QUOTE_SET + "55=" + market.symbol() + "|132=" +
            market.priceText(quoted.middleTicks() - 1) + "|134=" + market.quantityText(quoted.unitLots()) + "|");
        final long orderId = Long.parseLong(FixText.field(fix.await("526", id), "37"));
        fix.await("117", id);
        return orderId;
    }

    /** Each way ends when the FIX session has the report of the cancel, so that all ways are proven to have an effect. */
    private void cancel(final Step step, final long orderId, final FixLine fix, final BinaryLine binary) throws IOException {
        final String symbol = quoted.instrument().symbol();
        final int instrumentId = quoted.instrument().instrumentId();
        final String id = nextId();
        switch (step) {
            case FIX_MASS_QUOTE -> fix.send('i', "117=" + id + "|" + FIX_QUOTE_SET + "55=" + symbol + "|");
            case FIX_QUOTE_CANCEL -> fix.send('Z', "117=" + id + "|298=1|295=1|55=" + symbol + "|");
            case FIX_CANCEL ->
                fix.send('F', "11=" + id + "|37=" + orderId + "|41=NONE|54=1|55=" + symbol + "|60=" + fix.now() + "|");
            case FIX_MASS_CANCEL -> fix.send('q', "11=" + id + "|530=1|55=" + symbol + "|60=" + fix.now() + "|");
            case BINARY_MASS_QUOTE -> call(binary,
                () -> binary.client.massQuote().quoteSetId(QUOTE_SET).quotesCount(1).next().instrumentId(instrumentId));
            case BINARY_CANCEL -> call(binary, () -> binary.client.cancelOrder().orderId(orderId));
            case BINARY_MASS_CANCEL -> call(binary, () -> binary.client.massCancel().instrumentId(instrumentId));
            case REST_QUOTE -> user.post("/api/v1/quotes", Map.of("quotes", List.of(Map.of("market", symbol)))).ok();
            case REST_MASS_CANCEL -> user.delete("/api/v1/orders?market=" + symbol).ok();
            default -> cancelAsAtBinance(symbol.replace("_", ""));
        }
        fix.await("150", "4");
    }

    private static void call(final BinaryLine binary, final Runnable preparation) {
        preparation.run();
        binary.send();
        binary.awaitResponses();
    }

    private void cancelAsAtBinance(final String symbol) {
        final String query = "symbol=" + symbol + "&timestamp=" + System.currentTimeMillis();
        final String target = "/api/v3/openOrders?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query);
        user.send(user.request("DELETE", target, "").header("X-MBX-APIKEY", user.apiKey())).ok();
    }

    private void resumeStream(final long nextReport) {
        final CompletableFuture<Void> filled = new CompletableFuture<>();
        final WebSocket socket = connect("/ws", filled);
        final long nowMs = System.currentTimeMillis();
        final Map<String, Object> credentials = Map.of("api_key", user.apiKey(), "timestamp", nowMs,
            "signature", RestClient.sign(user.apiSecret(), nowMs + "\nGET\n/ws\n"));
        for (final Map<String, Object> command : List.<Map<String, Object>>of(Map.of("method", "AUTH", "params", credentials),
            Map.of("method", "SUBSCRIBE", "params", List.of("user"), "next_report", nextReport))) {
            socket.sendText(RestClient.JSON.valueToTree(command).toString(), true).join();
        }
        filled.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        socket.abort();
    }

    private WebSocket connect(final String path, final CompletableFuture<Void> filled) {
        final URI uri = URI.create(settings.httpUrl(1).replaceFirst("http", "ws") + path);
        return http.newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(final WebSocket socket, final CharSequence text, final boolean isLast) {
                if (text.toString().contains("\"fill\"")) {
                    filled.complete(null);
                }
                socket.request(1);
                return null;
            }
        }).join();
    }

    private String nextId() {
        requestCount++;
        return "r" + requestCount;
    }

    private static double timeMs(final Timed step) throws IOException {
        final long beginNs = System.nanoTime();
        step.run();
        return msSince(beginNs);
    }

    private static double msSince(final long beginNs) {
        return (System.nanoTime() - beginNs) / 1e6;
    }
}
