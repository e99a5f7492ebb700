package io.bourse.benchmarks.interfaces;

import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.benchmarks.pauses.Population;
import io.bourse.client.rest.EventFeedClient;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.load.LoadMarket;
import io.bourse.load.LoadResult;
import io.bourse.load.NativeRequests;
import io.bourse.load.OrderProtocol;
import io.bourse.load.RestLoadClient;
import io.bourse.load.RestRequests;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import tools.jackson.databind.JsonNode;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The running exchange of one build, and the measurement of each call on it. */
final class Build implements AutoCloseable {
    private static final int SESSION_WINDOW = 256;
    private static final int HTTP_WINDOW = 64;
    private static final int READERS = 16;
    /** The traders' prices stay above the bids of the population. */
    private static final int DISTANCE_TICKS = 200;
    /** Connections open and queues fill during this part of a turn, which is not timed. */
    private static final long LEAD_IN_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long WARM_UP_TURN_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STORED_POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    /** The feed and the export read what the traders have sent at this rate during one turn. */
    private static final int BACKLOG_RATE = 20_000;

    final String name;
    private final MeasuredExchange exchange;
    private final LoadMarket market;
    private final RestClient anybody;
    private final RestClient operator;
    private final ScheduledExecutorService indexFeeder = Executors.newSingleThreadScheduledExecutor();

    /** What a measurement gives: the call's own figures, and the rate of its reference or NaN. */
    record Pair(Turn own, double referencePerSecond) {
    }

    /** Takes an exchange that has started. */
    Build(final MeasuredExchange exchange) throws IOException {
        this.exchange = exchange;
        name = exchange.version();
        exchange.awaitSettled();
        final LoadMarket listed = LoadMarket.of(exchange.folder().root(), Population.MARKET.symbol());
        market = new LoadMarket(listed.exchange(), listed.instrument(), Population.MARKET.startTicks() + DISTANCE_TICKS, false);
        anybody = RestClient.anonymous(exchange.httpUrl());
        final JsonNode key = RestClient.JSON.readTree(exchange.folder().credentials().toFile()).path("operator");
        operator = anybody.signedBy(key.path("api_key").asString(), key.path("api_secret").asString());
    }

    void growTo(final int accounts, final Progress progress) throws IOException, InterruptedException {
        Population.of(exchange, indexFeeder, progress).growTo(accounts);
    }

    /** Waits for the stores and for snapshots, so that the next measurement pays only for its own work. */
    void settle() {
        exchange.awaitSettled();
    }

    void warmUp(final UserCall call, final long durationNs) throws IOException, InterruptedException {
        final long beginNs = System.nanoTime();
        while (System.nanoTime() - beginNs < durationNs) {
            measure(call, Math.min(durationNs, WARM_UP_TURN_NS), false);
        }
    }

    /** @param hasReference whether to measure the reference too */
    Pair measure(final UserCall call, final long durationNs, final boolean hasReference)
        throws IOException, InterruptedException {
        final String symbol = market.instrument().symbol();
        final long referenceNs = hasReference ? durationNs / 2 : 0;
        return switch (call) {
            case BINARY -> orders(OrderProtocol.BINARY, SESSION_WINDOW, durationNs);
            case FIX -> orders(OrderProtocol.FIX, SESSION_WINDOW, durationNs);
            case REST -> orders(OrderProtocol.SIGNED_REST, HTTP_WINDOW, durationNs);
            case BINANCE -> orders(OrderProtocol.BINANCE, HTTP_WINDOW, durationNs);
            case WEBSOCKET -> orders(OrderProtocol.WEBSOCKET, HTTP_WINDOW, durationNs);
            case DEPTH -> reads("depth?limit=100&symbol=" + symbol, false, durationNs, referenceNs);
            case TRADES -> reads("trades?limit=100&symbol=" + symbol, false, durationNs, referenceNs);
            case TICKERS -> reads("tickers", false, durationNs, referenceNs);
            case CANDLES -> reads("klines?interval=1s&limit=100&symbol=" + symbol, false, durationNs, referenceNs);
            case BALANCES -> reads("user/balances", true, durationNs, referenceNs);
            case HISTORY -> reads("orders?status=all&limit=10", true, durationNs, referenceNs);
            case FANOUT ->
                new Pair(Fanout.measure(Broadcast::gateway, durationNs), Fanout.measure(Broadcast::bare, durationNs).perSecond());
            case FEED -> feed(durationNs, referenceNs);
            case EXPORT -> export(durationNs);
            case STATUS -> new Pair(Turn.ofRate(1 / seconds("status")), 1 / seconds("status", "--help"));
        };
    }

    @Override
    public void close() {
        indexFeeder.close();
    }

    private Pair orders(final OrderProtocol protocol, final int window, final long durationNs)
        throws IOException, InterruptedException {
        try (Traders traders = new Traders(market, protocol, window)) {
            traders.load.withWindow(window, LEAD_IN_NS);
            awaitStored(traders);
            final long usedNs = gatewayNs();
            final long beginNs = System.nanoTime();
            final LoadResult highest = accepted(traders.load.withWindow(window, durationNs));
            awaitStored(traders);
            final double perSecond = highest.accepted() * 1e9 / (System.nanoTime() - beginNs);
            final double gatewayUs = (gatewayNs() - usedNs) / 1e3 / highest.accepted();
            final LoadResult steady = accepted(traders.load.atRate(Traders.STEADY_RATE, durationNs / 2));
            return new Pair(new Turn(perSecond, steady.percentileUs(50), gatewayUs), Double.NaN);
        }
    }

    private Pair reads(final String route, final boolean isSigned, final long durationNs, final long referenceNs)
        throws IOException, InterruptedException {
        final RestClient reader = isSigned ? pastTrader() : anybody;
        try (Traders traders = new Traders(market, OrderProtocol.BINARY, SESSION_WINDOW)) {
            traders.load.withWindow(SESSION_WINDOW, LEAD_IN_NS);
            awaitStored(traders);
            traders.tradeSteadily();
            final String target = "/api/v1/" + route;
            final RestRequests requests = (_, _) -> RestLoadClient.head("GET", target) +
                (isSigned ? NativeRequests.signature(reader, "GET", target, "") : "") + "\r\n";
            final long usedNs = gatewayNs();
            final LoadResult own = read(exchange.httpUrl(), requests, durationNs / 2);
            final Turn turn = new Turn(own.accepted() / own.seconds(), Double.NaN, (gatewayNs() - usedNs) / 1e3 / own.accepted());
            double referencePerSecond = Double.NaN;
            if (referenceNs > 0) {
                try (BareServer bare = new BareServer(reader.get(target).ok())) {
                    referencePerSecond = read(bare.url(), requests, referenceNs / 2).rate();
                }
            }
            traders.requireTrading();
            return new Pair(turn, referencePerSecond);
        }
    }

    /** A user who still trades would wait for PostgreSQL to have the newest order. */
    private RestClient pastTrader() throws IOException, InterruptedException {
        try (Traders traders = new Traders(market, OrderProtocol.BINARY, SESSION_WINDOW)) {
            traders.load.withWindow(SESSION_WINDOW, LEAD_IN_NS);
            return traders.users[0];
        }
    }

    private static LoadResult read(final String url, final RestRequests requests, final long durationNs) throws IOException {
        try (RestLoadClient client = new RestLoadClient(url, requests, READERS)) {
            return accepted(new LoadGenerator(client, _ -> { }).withWindow(READERS, durationNs));
        }
    }

    /** Reads and parses a backlog with the Java client. The reference returns its first page again and again. */
    private Pair feed(final long durationNs, final long referenceNs) throws IOException, InterruptedException {
        final String cursor = operator.get("/api/v1/admin/events?cursor=now").ok().text("cursor");
        makeBacklog(durationNs);
        final long usedNs = gatewayNs();
        final long beginNs = System.nanoTime();
        final long count = readEvents(operator, cursor, PATIENCE.toNanos());
        final Turn own = new Turn(count * 1e9 / (System.nanoTime() - beginNs), Double.NaN, (gatewayNs() - usedNs) / 1e3 / count);
        if (referenceNs == 0) {
            return new Pair(own, Double.NaN);
        }
        try (BareServer bare = new BareServer(operator.get("/api/v1/admin/events?limit=10000&cursor=" + cursor).ok())) {
            final long bareNs = System.nanoTime();
            return new Pair(own, readEvents(operator.at(bare.url()), cursor, referenceNs) * 1e9 / (System.nanoTime() - bareNs));
        }
    }

    private static long readEvents(final RestClient gateway, final String cursor, final long durationNsMax)
        throws InterruptedException {
        final EventFeedClient feed = new EventFeedClient(List.of(gateway), List.of(), PATIENCE);
        final long beginNs = System.nanoTime();
        long count = 0;
        EventFeedClient.Page page = new EventFeedClient.Page(List.of(), cursor, false);
        while (!page.isCurrent() && System.nanoTime() - beginNs < durationNsMax) {
            page = feed.read(page.cursor(), Duration.ZERO);
            count += page.events().size();
        }
        return count;
    }

    /** Exports the orders of a backlog as CSV. The reference is PostgreSQL's COPY of the same rows from a plain table. */
    private Pair export(final long durationNs) throws IOException, InterruptedException {
        final Instant from = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        makeBacklog(durationNs);
        final Path file = exchange.folder().root().resolveSibling("orders.csv");
        final double seconds = seconds("export", "orders", "--from=" + from, "--out=" + file);
        try (Connection connection = market.exchange().connectToPostgres(); BufferedReader rows = Files.newBufferedReader(file);
            Statement statement = connection.createStatement()) {
            statement.execute("create temporary table plain (\"" + rows.readLine().replace(",", "\" text, \"") + "\" text)");
            final CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
            final long count = copy.copyIn("copy plain from stdin csv", rows);
            final long beginNs = System.nanoTime();
            copy.copyOut("copy plain to stdout csv", OutputStream.nullOutputStream());
            return new Pair(Turn.ofRate(count / seconds), count * 1e9 / (System.nanoTime() - beginNs));
        } catch (final SQLException failure) {
            throw new LoadException("PostgreSQL cannot copy the exported orders: " + failure.getMessage(), failure);
        } finally {
            Files.delete(file);
        }
    }

    private void makeBacklog(final long durationNs) throws IOException, InterruptedException {
        try (Traders traders = new Traders(market, OrderProtocol.BINARY, SESSION_WINDOW)) {
            traders.load.atRate(BACKLOG_RATE, durationNs);
        }
        settle();
    }

    private double seconds(final String... command) {
        final long beginNs = System.nanoTime();
        exchange.run(command);
        return (System.nanoTime() - beginNs) / 1e9;
    }

    /** Only accepted requests count. Among orders, the cancels of those that have traded are rejected. */
    private static LoadResult accepted(final LoadResult result) {
        if (result.accepted() == 0) {
            throw new LoadException("the exchange has rejected all " + result.answered() + " requests");
        }
        return result;
    }

    private void awaitStored(final Traders traders) {
        final long beginNs = System.nanoTime();
        JsonNode health = anybody.get("/api/v1/health").json();
        final long sequence = health.path("event_sequence").asLong();
        while (Math.min(health.at("/persistence/event_sequence").asLong(), health.at("/market_data/event_sequence").asLong()) <
            sequence) {
            if (System.nanoTime() - beginNs > PATIENCE.toNanos()) {
                throw new LoadException("the stores do not catch up");
            }
            traders.load.keepAlive();
            LockSupport.parkNanos(STORED_POLL_NS);
            health = anybody.get("/api/v1/health").json();
        }
    }

    private long gatewayNs() {
        return new RoleProcess(exchange.folder(), "gateway").process().flatMap(it -> it.info().totalCpuDuration())
            .orElseThrow(() -> new LoadException("the gateway has ended")).toNanos();
    }
}
