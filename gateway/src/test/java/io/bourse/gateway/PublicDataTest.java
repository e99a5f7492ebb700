package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.marketdata.RebuildRequest;
import io.bourse.persistence.admin.PastBars;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.await;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a gateway serves from its memory is never older than the stores, which this test reads directly. */
@Timeout(120)
@Tag("protocols")
class PublicDataTest {
    private static final String MARKET = "PUB_QQQ";
    private static final List<String> OF_BOOK = List.of("/api/v1/depth?symbol=PUB_QQQ", "/api/v1/books", "/api/v1/tickers",
        "/api/v1/tickers?symbol=PUB_QQQ", "/api/v3/depth?symbol=PUBQQQ", "/api/v3/ticker/bookTicker", "/api/v3/ticker/24hr");
    private static final List<String> OF_TRADES = List.of("/api/v1/trades?symbol=PUB_QQQ", "/api/v3/trades?symbol=PUBQQQ",
        "/api/v3/aggTrades?symbol=PUBQQQ", "/api/v3/historicalTrades?symbol=PUBQQQ&fromId=1");
    private static final List<String> OF_TICKER =
        List.of("/api/v1/tickers", "/api/v3/ticker/price", "/api/v3/ticker/24hr?symbol=PUBQQQ");
    private static final List<String> OF_BARS = List.of("/api/v1/klines?symbol=PUB_QQQ&interval=1y",
        "/api/v3/klines?symbol=PUBQQQ&interval=1m", "/api/v3/ticker?symbol=PUBQQQ&windowSize=1h");

    private static TestExchange exchange;
    private static MarketDataReader redis;
    private static Postgres postgres;
    private static History history;
    private static RestClient seller;
    private static RestClient buyer;
    private static int instrumentId;
    private static int price = 700;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("PUB", "QQQ");
        instrumentId = exchange.defineMarket("PUB", "QQQ");
        seller = exchange.trader("PUB", "QQQ");
        buyer = exchange.trader("PUB", "QQQ");
        redis = MarketDataReader.connect(exchange.option("--redis-url"));
        postgres = new Postgres(exchange.option("--postgres-url"), "postgres", null);
        history = new History(postgres, InstantSource.system());
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(redis, history, exchange);
    }

    @BeforeEach
    void tradeAndFillTheCache() throws Exception {
        await(() -> buyer.get("/api/v1/health").isOk() && buyer.get(OF_BOOK.getFirst()).isOk());
        order(seller, "SELL", ++price);
        order(buyer, "BUY", price);
        await(() -> redis.ticker(MARKET).contains("\"lastPrice\":\"" + price) && hasBar(price));
        Stream.of(OF_BOOK, OF_TRADES, OF_TICKER, OF_BARS).flatMap(List::stream).forEach(PublicDataTest::cached);
    }

    @Test
    void shouldShowEachChangeAsSoonAsItsStoreHasIt() throws Exception {
        final String next = "\"" + ++price;
        order(seller, "SELL", price);
        await(() -> redis.depth(MARKET, 1).contains(next));
        assertContain(OF_BOOK, next);
        order(buyer, "BUY", price);
        await(() -> redis.trades(MARKET, 1, 0).contains(next));
        assertContain(OF_TRADES, next);
        assertFalse(ok(buyer.get(OF_BOOK.getFirst())).body().contains(next));
        await(() -> hasBar(price));
        assertContain(OF_BARS, next);
        await(() -> redis.ticker(MARKET).contains(next));
        assertContain(OF_TICKER, next);
    }

    @Test
    void shouldNotReadAgainWhatHasNotChanged() throws Exception {
        final List<String> versions = history.barVersions(List.of(instrumentId, 0)).versions();
        final String target = OF_TRADES.getFirst() + "&limit=7";
        final String trades = cached(target).toString();
        try (Jedis statistics = new Jedis(URI.create(exchange.option("--redis-url")))) {
            statistics.configResetStat();
            order(buyer, "BUY", 17);
            await(() -> redis.depth(MARKET, 99).contains("\"17\""));
            assertEquals(trades, cached(target).toString());
            assertFalse(statistics.info("commandstats").contains("zrevrangebyscore"));
            cached(target + "0");
            assertTrue(statistics.info("commandstats").contains("zrevrangebyscore"));
        }
        await(() -> !versions.getLast().equals(history.barVersions(List.of(0)).versions().getFirst()));
        assertEquals(List.of(versions.getFirst()), history.barVersions(List.of(instrumentId)).versions());
    }

    @Test
    void shouldFitSnapshotsToTheStreamOfAnotherGateway() throws Exception {
        try (WebSocketClient stream = new WebSocketClient(exchange.gateway(2).port(), "/stream?streams=pubqqq@depth@100ms");
            WebSocketClient api = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            for (int bid = 1; bid <= 5; bid++) {
                order(buyer, "BUY", bid);
                final long seenId = stream.awaitStream("pubqqq@depth@100ms").path("u").asLong();
                api.send("{\"id\":1,\"method\":\"depth\",\"params\":{\"symbol\":\"PUBQQQ\"}}");
                assertTrue(api.awaitReply().path("result").path("lastUpdateId").asLong() >= seenId);
                assertTrue(cached(OF_BOOK.getFirst()).path("lastUpdateId").asLong() >= seenId);
            }
        } finally {
            exchange.closeOtherGateways();
        }
    }

    @Test
    void shouldNeverBeBehindRedisWhileTheBookChanges() {
        final CompletableFuture<Void> orders = CompletableFuture.runAsync(
            () -> IntStream.range(0, 150).forEach(i -> order(buyer, "BUY", 30 + i % 9)), Thread::startVirtualThread);
        while (!orders.isDone()) {
            final long storedId = RestClient.JSON.readTree(redis.depth(MARKET, 1)).path("lastUpdateId").asLong();
            assertTrue(ok(seller.get(OF_BOOK.getFirst())).json().path("lastUpdateId").asLong() >= storedId);
        }
        orders.join();
    }

    @Test
    void shouldFollowTheClock() {
        final long endMs = System.currentTimeMillis() + 1_500;
        for (long beforeMs = 0; beforeMs < endMs; ) {
            beforeMs = System.currentTimeMillis();
            final JsonNode bar = ok(buyer.get("/api/v3/klines?symbol=PUBQQQ&interval=1s&limit=1")).json().get(0);
            assertTrue(bar.get(6).asLong() >= beforeMs, "the open bar is missing");
            final JsonNode day = ok(buyer.get(OF_TICKER.getLast())).json();
            assertTrue(day.path("closeTime").asLong() >= beforeMs);
            assertEquals(TimeUnit.DAYS.toMillis(1), day.path("closeTime").asLong() - day.path("openTime").asLong());
            assertTrue(ok(buyer.get("/api/v3/exchangeInfo")).json().path("serverTime").asLong() >= beforeMs);
            assertTrue(ok(buyer.sendWith("GET", OF_TICKER.getLast(), "", Map.of("X-MBX-TIME-UNIT", "MICROSECOND"))).json()
                .path("closeTime").asLong() >= 1_000 * beforeMs);
        }
    }

    @Test
    void shouldFollowImportsListingsAndRebuilds() throws Exception {
        final JsonNode bars = cached(OF_BARS.getFirst());
        PastBars.importAll(postgres, MARKET, (market, endMs, why, store) ->
            store.accept(new History.KlineRow(endMs - 60_000, endMs, 1, 1, 1, 1, 1, 1, 1)));
        assertNotEquals(bars, ok(buyer.get(OF_BARS.getFirst())).json());
        PastBars.removeAll(postgres, MARKET);
        assertEquals(bars, ok(buyer.get(OF_BARS.getFirst())).json());

        cached("/api/v1/markets");
        exchange.defineAssets("NEW");
        exchange.defineMarket("NEW", "QQQ");
        assertContain(List.of("/api/v1/markets"), "NEW_QQQ");
        await(() -> redis.instruments().size() == 2);
        assertContain(List.of("/api/v1/tickers", "/api/v1/books", "/api/v3/ticker/price"), "NEW");

        RebuildRequest.run(exchange.option("--redis-url"), TimeUnit.SECONDS.toNanos(20));
        assertEquals(redis.depth(MARKET, 100), ok(buyer.get(OF_BOOK.getFirst())).body());
        shouldShowEachChangeAsSoonAsItsStoreHasIt();
    }

    @Test
    void shouldRefuseWhatIsStaleOrCannotBeConfirmed() throws Exception {
        exchange.stopConsumers();
        try {
            order(buyer, "BUY", 23);
            await(() -> !buyer.get(OF_BOOK.getFirst()).isOk());
            OF_TICKER.forEach(target -> assertEquals(503, buyer.get(target).status(), target));
            assertEquals("STALE", buyer.get(OF_BARS.getFirst()).text("code"));
        } finally {
            exchange.startConsumers();
        }
        tradeAndFillTheCache();
        exchange.stopRedis();
        try {
            await(() -> "MARKET_DATA_UNAVAILABLE".equals(buyer.get(OF_TRADES.getFirst()).json().path("code").asString()));
        } finally {
            exchange.startRedis();
        }
        await(redis::isHealthy);
    }

    private static JsonNode cached(final String target) {
        ok(buyer.get(target));
        return ok(buyer.get(target)).json();
    }

    private static void assertContain(final List<String> targets, final String text) {
        targets.forEach(target -> assertTrue(ok(buyer.get(target)).body().contains(text), target));
    }

    private static boolean hasBar(final int closePrice) {
        return history.klines(instrumentId, "1m", 0, Long.MAX_VALUE, 1).stream()
            .anyMatch(bar -> redis.instruments().getFirst().priceText(bar.closeTicks()).equals("" + closePrice));
    }

    private static void order(final RestClient user, final String side, final int limit) {
        ok(user.post("/api/v1/order", Map.of("market", MARKET, "side", side, "price", "" + limit, "quantity", "1")));
    }
}
