package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.system.Desk.Money;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * One test for each fault that simple exchanges commonly have, from the perspective of a user with HTTP, WebSocket and SQL.
 * All tests are in one long file, so that a reader finds the complete list in order.
 */
@TestMethodOrder(MethodOrderer.MethodName.class)
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@Tag("clients")
final class SeedFaultsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static ExchangeProcess exchange;
    private static Desk desk;

    @BeforeAll
    static void startTheExchange() {
        exchange = ExchangeProcess.allInOne("seed-faults", "--no-demo", "--members", "1");
        exchange.up();
        desk = new Desk(exchange);
    }

    @AfterAll
    static void stopTheExchange() {
        exchange.close();
    }

    @AfterEach
    void clearTheBook() {
        desk.clear();
    }

    /**
     * A system that Bourse re-creates took the smaller of two wrong numbers as the fill quantity: BUY 1 against SELL 10
     * filled 10; BUY 10 against 4, 4, 4 filled 4, 0, 0 and left a crossed book; against 4, 3 it filled 4 and -1. Bourse
     * matches exactly, with price-time priority.
     */
    @Test
    void fault01_fillIsExactPriceTime() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final long ten = desk.sell(seller, "100", "10");
        desk.expect(buyer, desk.buy(buyer, "100", "1"), "FILLED", "1");
        desk.expect(seller, ten, "PARTIALLY_FILLED", "1");
        desk.expectDepth(List.of(), List.of("100x9"));
        desk.clear();

        final RestClient patient = desk.user();
        final RestClient hungry = desk.user();
        final long first = desk.sell(patient, "100", "4");
        final long second = desk.sell(patient, "100", "4");
        final long third = desk.sell(patient, "100", "4");
        final long better = desk.sell(patient, "99.5", "1");
        final Response taken = desk.order(hungry, "BUY", "100", "10").ok();
        assertEquals(List.of("99.5x1", "100x4", "100x4", "100x1"), fills(taken), taken::toString);
        desk.expect(patient, better, "FILLED", "1");
        desk.expect(patient, first, "FILLED", "4");
        desk.expect(patient, second, "FILLED", "4");
        desk.expect(patient, third, "PARTIALLY_FILLED", "1");
        desk.expectDepth(List.of(), List.of("100x3"));
        desk.clear();

        final RestClient small = desk.user();
        final RestClient large = desk.user();
        desk.sell(small, "100", "4");
        desk.sell(small, "100", "3");
        final long rest = desk.buy(large, "100", "10");
        desk.expect(large, rest, "PARTIALLY_FILLED", "7");
        desk.expectDepth(List.of("100x3"), List.of());
    }

    /**
     * A system that Bourse re-creates left the full quantity of a partially filled sell order in the book. In Bourse only
     * the unfilled part rests.
     */
    @Test
    void fault02_onlyTheRemainderRests() {
        final RestClient buyer = desk.user();
        final RestClient seller = desk.user();
        desk.buy(buyer, "100", "4");
        final long sell = desk.sell(seller, "100", "10");
        desk.expect(seller, sell, "PARTIALLY_FILLED", "4");
        desk.expectDepth(List.of(), List.of("100x6"));
        Desk.assertSameNumber("6", desk.money(seller, "SOL").locked().toPlainString(), "locked for the remainder");
    }

    /**
     * A system that Bourse re-creates removed the orders on cancel-all before it determined their locked funds, so the funds
     * stayed locked forever. Bourse releases exactly the funds that the unfilled parts lock.
     */
    @Test
    void fault03_cancelAllReleasesExactlyTheLockedRemainder() {
        final RestClient user = desk.user();
        final RestClient other = desk.user();
        desk.buy(user, "90", "3");
        desk.buy(user, "91", "2");
        desk.sell(user, "120", "5");
        desk.buy(other, "120", "1");
        final Money usdc = desk.money(user, "USDC");
        Desk.assertSameNumber("452", usdc.locked().toPlainString(), usdc);
        Desk.assertSameNumber("4", desk.money(user, "SOL").locked().toPlainString(), "sell of which 1 of 5 is sold");

        final Response cancelled = user.delete("/api/v1/orders?market=" + Desk.MARKET).ok();
        assertEquals("Cancelled All Orders", cancelled.text("status"), cancelled::toString);
        assertEquals(3, cancelled.json().path("count").asInt(), cancelled::toString);

        assertEquals(new Money(usdc.total().stripTrailingZeros(), BigDecimal.ZERO), desk.money(user, "USDC"));
        assertEquals(BigDecimal.ZERO, desk.money(user, "SOL").locked());
        assertTrue(user.get("/api/v1/orders").ok().json().isEmpty());
    }

    /**
     * A system that Bourse re-creates kept the difference locked when a buy order at 100 was filled at 90. Bourse pays 90
     * and releases the difference in the same step.
     */
    @Test
    void fault04_priceImprovementIsReleasedAtOnce() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final Money before = desk.money(buyer, "USDC");
        desk.sell(seller, "90", "1");
        final Response buy = desk.order(buyer, "BUY", "100", "1").ok();
        assertEquals(List.of("90x1"), fills(buy), buy::toString);
        final Money after = desk.money(buyer, "USDC");
        assertEquals(BigDecimal.ZERO, after.locked());
        Desk.assertSameNumber("90", before.available().subtract(after.available()).toPlainString(), after);
    }

    /**
     * A system that Bourse re-creates accepted zero and negative prices and quantities; negative ones created money. Bourse
     * rejects them, and all values off the market's tick and lot grid, before it changes anything.
     */
    @Test
    void fault05_impossibleNumbersAreRefusedAndChangeNothing() {
        final RestClient user = desk.user();
        final Money sol = desk.money(user, "SOL");
        final Money usdc = desk.money(user, "USDC");
        final JsonNode openBefore = exchange.observer().state().path("open_order_count");
        for (final Object bad : new Object[]{
            "-1", -1, "0", 0, "0.000000", "", "abc", "1e3", "NaN", "Infinity", "0x10", "1,5", " 1", "1.", ".5", "+1", "--1",
            "0.00000001", "9".repeat(30), "9".repeat(500), "9223372036854775807", "1.0000000000000000000001", true, List.of(1)}) {
            for (final String side : List.of("BUY", "SELL")) {
                desk.order(user, side, bad, "1").refused(400);
                desk.order(user, side, "100", bad).refused(400);
            }
        }
        desk.order(user, "BUY", "100.001", "1").refused(400);
        desk.order(user, "BUY", "100", "1.0001").refused(400);
        for (final String bad : new String[]{"-5", "0", "abc", "1e3", "0.0000001", "9".repeat(40)}) {
            desk.deposit(user, "USDC", bad, "bad").refused(400);
            user.post("/api/v1/user/withdraw", Map.of("asset", "USDC", "quantity", bad, "idempotency_key", "bad")).refused(400);
        }
        for (final String body : new String[]{
            "{", "[]", "null", "\"text\"", "{\"market\":\"SOL_USDC\",\"side\":\"BUY\",\"price\":1e2,\"quantity\":1}",
            "{\"market\":\"SOL_USDC\",\"market\":\"SOL_USDC\",\"side\":\"BUY\",\"price\":\"1\",\"quantity\":\"1\"}",
            "{\"market\":\"SOL_USDC\",\"side\":\"BUY\",\"price\":\"1\"}", "{\"market\":\"SOL_USDC\",\"side\":\"HOLD\"," +
                "\"price\":\"1\",\"quantity\":\"1\"}", "[".repeat(5000)}) {
            user.send("POST", "/api/v1/order", body).refused(400);
        }
        assertEquals(sol, desk.money(user, "SOL"));
        assertEquals(usdc, desk.money(user, "USDC"));
        assertEquals(openBefore, exchange.observer().state().path("open_order_count"));
        desk.expectDepth(List.of(), List.of());
    }

    /**
     * A system that Bourse re-creates let every user cancel any order and required its price and side again. In Bourse the
     * id is sufficient, and only the owner can cancel: for all other users the order does not exist.
     */
    @Test
    void fault06_onlyTheOwnerCancelsAndTheIdIsEnough() {
        final RestClient owner = desk.user();
        final RestClient thief = desk.user();
        final long order = desk.buy(owner, "90", "2");
        thief.delete("/api/v1/order?order_id=" + order).refused(404);
        thief.get("/api/v1/order?order_id=" + order).refused(404);
        desk.expect(owner, order, "NEW", "0");
        final Response cancelled = owner.delete("/api/v1/order?order_id=" + order).ok();
        assertEquals("Cancelled Order", cancelled.text("status"), cancelled::toString);
        assertEquals(Long.toString(order), cancelled.text("order_id"), cancelled::toString);
        desk.expect(owner, order, "CANCELLED", "0");
        owner.delete("/api/v1/order?order_id=" + order).refused(404);
        owner.delete("/api/v1/order?order_id=" + Long.MAX_VALUE).refused(404);
    }

    /**
     * A system that Bourse re-creates locked the funds before it looked up the market, and never released them if the market
     * did not exist. Bourse validates the whole order before it changes anything.
     */
    @Test
    void fault07_unknownMarketLocksNothing() {
        final RestClient user = desk.user();
        final Money before = desk.money(user, "USDC");
        for (final String market : List.of("FOO_BAR", "X", "SOL", "SOL_EUR", "_", "A".repeat(2000), "<script>", "' or 1=1")) {
            final Response response = user.post("/api/v1/order",
                Map.of("market", market, "side", "BUY", "price", "100", "quantity", "1"));
            assertTrue(response.status() == 400 || response.status() == 404, response::toString);
            response.refused(response.status());
        }
        desk.order(user, "BUY", "1000", "99999").refused(422);
        assertEquals(before, desk.money(user, "USDC"));
    }

    /**
     * A system that Bourse re-creates showed original quantities in the depth, kept empty levels and published nothing when
     * an order was cancelled. Bourse shows the remaining quantities and publishes each change.
     */
    @Test
    void fault08_depthShowsRemaindersAndEveryChangeIsPublished() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final DepthBook book = new DepthBook();
        try (StreamClient stream = StreamClient.listen(exchange.url(), frame -> book.onIncrement(frame.data()),
            "depth." + Desk.MARKET)) {
            assertTrue(book.join(desk.depth()));
            desk.sell(seller, "101", "5");
            expectDepth(book, List.of("101x5"));
            final long second = desk.sell(seller, "102", "7");
            expectDepth(book, List.of("101x5", "102x7"));
            desk.buy(buyer, "101", "2");
            expectDepth(book, List.of("101x3", "102x7"));
            desk.buy(buyer, "101", "3");
            expectDepth(book, List.of("102x7"));
            seller.delete("/api/v1/order?order_id=" + second).ok();
            expectDepth(book, List.of());
            assertEquals(0, book.levelCount());
            assertEquals(List.of(), book.faults());
            assertEquals(List.of(), stream.faults());
        }
    }

    /** Waits until REST and the increments show these asks. Changes in quick succession may share an increment. */
    private static void expectDepth(final DepthBook increments, final List<String> asks) {
        desk.expectDepth(List.of(), asks);
        Await.until("the increments to tell the same", PATIENCE, () -> increments.differences(desk.depth()).isEmpty());
    }

    /**
     * In a system that Bourse re-creates, one order for the unknown market "X", or one whose price times quantity overflows,
     * ended the task that executes orders. The process kept running, and every later order hung. Bourse answers with an
     * error code and continues.
     */
    @Test
    void fault09_noRequestStopsTheExchange() {
        final RestClient user = desk.user();
        user.post("/api/v1/order", Map.of("market", "X", "side", "BUY", "price", "1", "quantity", "1")).refused(400);
        for (final String price : List.of("99999999999", "9223372036854.77", "92233720368547758.07")) {
            for (final String quantity : List.of("9999999999", "9223372036854775.807", "9223372036854775807")) {
                final Response response = desk.order(user, "BUY", price, quantity);
                assertEquals(4, response.status() / 100, response::toString);
            }
        }
        final long startNs = System.nanoTime();
        desk.expect(user, desk.buy(user, "90", "1"), "NEW", "0");
        assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(5), "later orders must not wait");
    }

    /**
     * A system that Bourse re-creates lost books, balances, users and acknowledged orders when its engine was killed, and
     * then executed queued requests on an empty book. Bourse loses nothing that it has acknowledged.
     */
    @Test
    void fault10_killLosesNothingAcknowledged() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final List<Long> open = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            open.add(desk.sell(seller, "1" + (10 + i), "1"));
        }
        desk.buy(buyer, "110", "0.4");
        final Money locked = desk.money(seller, "SOL");
        final Money paid = desk.money(buyer, "USDC");
        exchange.killAll();
        exchange.up();
        assertEquals(locked, desk.money(seller, "SOL"));
        assertEquals(paid, desk.money(buyer, "USDC"));
        desk.expect(seller, open.getFirst(), "PARTIALLY_FILLED", "0.4");
        for (final long order : open.subList(1, open.size())) {
            desk.expect(seller, order, "NEW", "0");
        }
        assertEquals(open.size(), seller.get("/api/v1/orders").ok().json().size());
        assertEquals(20, desk.depth().path("asks").size());
        desk.expect(buyer, desk.buy(buyer, "111", "1.6"), "FILLED", "1.6");
    }

    /**
     * The database writer of a system that Bourse re-creates took trades from a queue and ignored errors on insert, so
     * trades were lost. Trade ids restarted after a restart. Bourse stores each trade exactly once, with an id that is never
     * reused.
     */
    @Test
    void fault11_eachTradeIsStoredOnceUnderItsOwnId() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        tradeTimes(seller, buyer, 10);
        exchange.killAll();
        exchange.up();
        tradeTimes(seller, buyer, 10);
        final long newest = exchange.observer().state().path("event_sequence").asLong();
        Await.until("PostgreSQL to hold everything", PATIENCE, () -> exchange.database().appliedEventSequence() >= newest);
        final Database database = exchange.database();
        assertEquals(20, database.number("select count(*) from trades t join accounts a on a.account_id = t.taker_account_id" +
            " where a.external_id = '" + buyer.userId() + "'"));
        final long trades = database.number("select count(*) from trades where instrument_id = 1");
        assertEquals(trades, database.number("select max(trade_id) from trades where instrument_id = 1"));
        assertEquals(trades, database.number("select count(distinct event_sequence) from trades where instrument_id = 1"));
    }

    private static void tradeTimes(final RestClient seller, final RestClient buyer, final int times) {
        for (int i = 0; i < times; i++) {
            desk.sell(seller, "100", "0.1");
            assertEquals("FILLED", desk.order(buyer, "BUY", "100", "0.1").ok().text("order_status"));
        }
    }

    /**
     * A system that Bourse re-creates did not reconnect after a restart of Redis: its processes kept running but did
     * nothing. Bourse reconnects, fills the empty Redis from the event stream, and continues trading in the meantime.
     */
    @Test
    void fault12_redisMayRestartEmpty() {
        new StressStories(exchange, desk).redisLosesEverythingAndIsFilledAgain();
    }

    /**
     * A system that Bourse re-creates delivered a response to whichever caller was listening first: with 64 concurrent
     * requests only one in sixty received its own answer. In Bourse each caller receives its own answer.
     */
    @Test
    void fault13_everyCallerGetsItsOwnAnswer() {
        new StressStories(exchange, desk).everyCallerGetsItsOwnAnswer();
    }

    /**
     * In a system that Bourse re-creates, one dead or slow WebSocket client stopped the market data of all clients. In
     * Bourse a slow reader affects only itself.
     */
    @Test
    void fault14_slowAndDeadReadersHarmNobody() throws IOException {
        new StressStories(exchange, desk).slowAndDeadReadersHarmNobody();
    }

    /**
     * A system that Bourse re-creates published both user ids of a trade, although a user id was sufficient to act for that
     * user, and required no authentication. Bourse publishes no accounts and requires a signature. A signed request that
     * changes something is accepted only once.
     */
    @Test
    void fault15_tradesNameNobodyAndRequestsAreSigned() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        desk.sell(seller, "100", "1");
        desk.buy(buyer, "100", "1");
        Await.until("the trade in public", PATIENCE, () -> !desk.trades().isEmpty());
        final String text = desk.trades().toString();
        assertFalse(text.contains(seller.userId()) || text.contains(buyer.userId()), text);
        assertFalse(text.toLowerCase().contains("user") || text.toLowerCase().contains("account"), text);

        final String path = "/api/v1/user/balances";
        final long nowMs = System.currentTimeMillis();
        RestClient.anonymous(exchange.url()).get(path).refused(401);
        buyer.signedBy(buyer.apiKey(), "wrong").get(path).refused(401);
        RestClient.signed(exchange.url(), "", "no-such-key", "0".repeat(64)).get(path).refused(401);
        buyer.sendWith("GET", path, "", buyer.signatureHeaders("GET", path, "", nowMs - 6_000)).refused(401);
        buyer.sendWith("GET", path, "", buyer.signatureHeaders("GET", path, "", nowMs + 6_000)).refused(401);
        buyer.sendWith("GET", path, "", buyer.signatureHeaders("GET", path + "?", "")).refused(401);
        buyer.sendWith("DELETE", "/api/v1/orders", "", buyer.signatureHeaders("GET", "/api/v1/orders", "")).refused(401);
        final String order = "{\"market\":\"SOL_USDC\",\"side\":\"BUY\",\"price\":\"1\",\"quantity\":\"1\"}";
        buyer.sendWith("POST", "/api/v1/order", order, buyer.signatureHeaders("POST", "/api/v1/order", order + " ")).refused(401);
        final Map<String, String> question = buyer.signatureHeaders("GET", path, "");
        buyer.sendWith("GET", path, "", question).ok();
        buyer.sendWith("GET", path, "", question).ok();
        final Map<String, String> change = buyer.signatureHeaders("DELETE", "/api/v1/orders", "");
        buyer.sendWith("DELETE", "/api/v1/orders", "", change).ok();
        buyer.sendWith("DELETE", "/api/v1/orders", "", change).refused(409);
    }

    /**
     * In a system that Bourse re-creates, the ticker stream could be subscribed to but was never published, deposits and
     * withdrawals were not implemented, and balances and history could not be queried. All of this works in Bourse.
     */
    @Test
    void fault16_tickerDepositWithdrawalBalancesAndHistoryWork() {
        final RestClient user = desk.user();
        final RestClient other = desk.user();
        try (StreamClient stream = StreamClient.subscribe(exchange.url(), "ticker." + Desk.MARKET)) {
            desk.sell(other, "104.5", "2");
            desk.buy(user, "104.5", "2");
            Await.until("a ticker with the last price", PATIENCE, () -> stream.frames("ticker." + Desk.MARKET).stream()
                .anyMatch(frame -> frame.data().toString().contains("104.5")));
        }
        final Money before = desk.money(user, "USDC");
        final Response first = desk.deposit(user, "USDC", "12.5", "again").ok();
        final Response second = desk.deposit(user, "USDC", "12.5", "again").ok();
        assertEquals(first.json(), second.json());
        Desk.assertSameNumber(before.available().add(new BigDecimal("12.5")).toPlainString(),
            desk.money(user, "USDC").available().toPlainString(), second);
        assertEquals(4, desk.deposit(user, "USDC", "13", "again").status() / 100);

        final Map<String, String> withdrawal = Map.of("asset", "USDC", "quantity", "2.5", "idempotency_key", "out");
        user.post("/api/v1/user/withdraw", withdrawal).ok();
        user.post("/api/v1/user/withdraw", withdrawal).ok();
        Desk.assertSameNumber(before.total().add(BigDecimal.TEN).toPlainString(),
            desk.money(user, "USDC").total().toPlainString(), "one deposit and one withdrawal");
        assertEquals(4, user.post("/api/v1/user/withdraw",
            Map.of("asset", "USDC", "quantity", "99999999", "idempotency_key", "much")).status() / 100);

        final long cancelled = desk.buy(user, "50", "1");
        user.delete("/api/v1/order?order_id=" + cancelled).ok();
        final JsonNode history = user.get("/api/v1/orders?status=all").ok().json();
        final List<String> states = new ArrayList<>();
        history.forEach(order -> states.add(order.path("order_status").asString()));
        assertTrue(states.contains("FILLED") && states.contains("CANCELLED"), history::toString);
    }

    /**
     * A system that Bourse re-creates printed the whole book on every order and scanned it for look-ups and cancels, so that
     * it became slower with every resting order. In Bourse the cost does not depend on the number of resting orders.
     */
    @Test
    void fault17_costDoesNotGrowWithTheBook() {
        new StressStories(exchange, desk).costDoesNotGrowWithTheBook();
    }

    /**
     * An idle system that Bourse re-creates polled Redis tens of thousands of times per second, which used half a core. An
     * idle Bourse uses almost no processor time.
     */
    @Test
    void fault18_idleCostsNextToNothing() {
        new StressStories(exchange, desk).idleCostsNextToNothing();
    }

    /**
     * In a system that Bourse re-creates, the interval "1m" meant a month, seconds were interpreted as milliseconds, every
     * request read the whole table, and a first trade at price 0 broke the tickers. In Bourse "1m" is a minute and "1M" a
     * month, unless the gateway is configured otherwise. Bourse accepts both time units and also answers for markets without
     * trades.
     */
    @Test
    void fault19_barsAndTickersAreRight() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final long startMs = System.currentTimeMillis() / 60_000 * 60_000;
        for (final String price : List.of("100", "103", "98", "101")) {
            desk.sell(seller, price, "1");
            desk.buy(buyer, price, "1");
        }
        final RestClient reader = RestClient.anonymous(exchange.url());
        final String path = "/api/v1/klines?symbol=" + Desk.MARKET + "&interval=";
        Await.until("a bar with the last close", PATIENCE, () -> lastBar(reader, path + "1min").path("close").asDouble() == 101);
        final JsonNode minute = lastBar(reader, path + "1min");
        assertEquals(60_000, roundedSpanMs(minute), minute::toString);
        assertEquals(0, minute.path("start").asLong() % 60_000, minute::toString);
        final JsonNode month = lastBar(reader, path + "1M");
        assertTrue(roundedSpanMs(month) >= Duration.ofDays(28).toMillis(), month::toString);
        assertTrue(month.path("high").asDouble() >= 103 && month.path("low").asDouble() <= 98, month::toString);

        final long endMs = startMs + 180_000;
        final JsonNode byMs = reader.get(path + "1min&startTime=" + startMs + "&endTime=" + endMs).ok().json();
        final JsonNode bySeconds =
            reader.get(path + "1min&startTime=" + startMs / 1000 + "&endTime=" + endMs / 1000).ok().json();
        assertFalse(byMs.isEmpty());
        assertEquals(byMs.path(0).path("start"), bySeconds.path(0).path("start"));
        reader.get(path + "7min").refused(400);
        assertFalse(exchange.database().texts("select indexdef from pg_indexes where tablename = 'klines_1m'" +
            " and indexdef like '%(instrument_id, bar_interval, start_ms)%'").isEmpty());

        final JsonNode tickers = reader.get("/api/v1/tickers").ok().json();
        assertEquals(3, tickers.size(), tickers::toString);
        final JsonNode untraded = reader.get("/api/v1/tickers?symbol=BTC_USDT").ok().json();
        assertTrue(untraded.toString().contains("BTC_USDT"), untraded::toString);
    }

    private static JsonNode lastBar(final RestClient reader, final String path) {
        final JsonNode bars = reader.get(path).ok().json();
        return bars.path(bars.size() - 1);
    }

    /** The end of a bar may be its last millisecond or the first one after it. */
    private static long roundedSpanMs(final JsonNode bar) {
        return (bar.path("end").asLong() - bar.path("start").asLong() + 1) / 1000 * 1000;
    }

    /**
     * A system that Bourse re-creates used random order ids and the wall clock in its engine, so that nothing could be
     * replayed. In Bourse ids are counters and the time comes from the log: a restart, which replays the log, reproduces
     * every number. (The state hash differs, because it includes the logon of the new gateway.)
     */
    @Test
    void fault20_aReplayGivesTheSameIdsAndTimes() {
        final RestClient user = desk.user();
        final List<JsonNode> before = new ArrayList<>();
        long previous = 0;
        for (int i = 0; i < 5; i++) {
            final long order = desk.buy(user, "9" + i, "1");
            assertTrue(order > previous, "order " + order + " after " + previous);
            previous = order;
            before.add(desk.find(user, order));
        }
        final JsonNode stateBefore = exchange.observer().state();
        exchange.command("down").ok();
        // Another test has replaced the Redis process, so the launcher does not stop it.
        exchange.killAll();
        exchange.up();
        ExchangeObserver.assertNothingWasLost(stateBefore, exchange.observer().state());
        for (final JsonNode order : before) {
            assertEquals(order, desk.find(user, order.path("order_id").asLong()));
        }
        assertTrue(desk.buy(user, "89", "1") > previous);
    }

    /**
     * A system that Bourse re-creates answered failed requests with status 200 and no reason, and reported every order as a
     * pending MARKET order. Bourse reports errors with a status, a code and a message, and the actual type and status of
     * each order.
     */
    @Test
    void fault21_errorsAreCodedAndStatusIsTrue() {
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final Response poor = desk.order(buyer, "BUY", "1000", "99999").refused(422);
        assertEquals("INSUFFICIENT_BALANCE", poor.text("code"), poor::toString);
        assertEquals("Failed to Create Order", poor.text("status"), poor::toString);
        buyer.get("/api/v1/order?order_id=999999999").refused(404);
        RestClient.anonymous(exchange.url()).get("/api/v1/nothing").refused(404);
        RestClient.anonymous(exchange.url()).send("PUT", "/api/v1/depth", "").refused(405);
        RestClient.anonymous(exchange.url()).get("/api/v1/depth?symbol=FOO_BAR").refused(
            RestClient.anonymous(exchange.url()).get("/api/v1/depth?symbol=FOO_BAR").status() == 404 ? 404 : 400);

        final long order = desk.sell(seller, "100", "2");
        desk.expect(seller, order, "NEW", "0");
        desk.buy(buyer, "100", "0.5");
        desk.expect(seller, order, "PARTIALLY_FILLED", "0.5");
        final Response market =
            buyer.post("/api/v1/order", Map.of("market", Desk.MARKET, "side", "BUY", "type", "MARKET", "quantity", "1.5")).ok();
        desk.expect(seller, order, "FILLED", "2");
        final JsonNode limitOrder = desk.find(seller, order);
        assertEquals("LIMIT", limitOrder.path("order_type").asString(), limitOrder::toString);
        assertEquals("SELL", limitOrder.path("side").asString(), limitOrder::toString);
        assertEquals(seller.userId(), limitOrder.path("user_id").asString(), limitOrder::toString);
        assertTrue(Math.abs(limitOrder.path("timestamp").asLong() - System.currentTimeMillis()) < 60_000, limitOrder::toString);
        final JsonNode marketOrder = desk.find(buyer, Long.parseLong(market.text("order_id")));
        assertEquals("MARKET", marketOrder.path("order_type").asString(), marketOrder::toString);
        assertEquals("FILLED", marketOrder.path("order_status").asString(), marketOrder::toString);
        final long cancelled = desk.buy(buyer, "80", "1");
        buyer.delete("/api/v1/order?order_id=" + cancelled).ok();
        desk.expect(buyer, cancelled, "CANCELLED", "0");
    }

    private static List<String> fills(final Response response) {
        final List<String> fills = new ArrayList<>();
        response.json().path("fills").forEach(fill -> fills.add(Desk.number(fill.path("price").asString()).toPlainString() + "x" +
            Desk.number(fill.path("quantity").asString(fill.path("qty").asString())).toPlainString()));
        return fills;
    }
}
