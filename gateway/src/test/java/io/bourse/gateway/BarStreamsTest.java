package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.marketdata.RebuildRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the bar and best price streams while components fail. */
@ExtendWith(LeakWatch.class)
@Tag("protocols")
class BarStreamsTest {
    private static final String MARKET = "BAR_QQQ";
    private static TestExchange exchange;
    private static RestClient seller;
    private static RestClient buyer;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("BAR", "QQQ");
        exchange.defineMarket("BAR", "QQQ");
        seller = exchange.trader("BAR", "QQQ");
        buyer = exchange.trader("BAR", "QQQ");
        TestExchange.await(() -> seller.get("/api/v1/depth?symbol=" + MARKET).status() == 200);
    }

    @AfterAll
    static void stop() {
        if (exchange != null) {
            exchange.close();
        }
    }

    @Test
    void shouldCloseEachBarOnceWhateverFails() throws Exception {
        trade("10");
        try (WebSocketClient ours = new WebSocketClient(exchange.port());
            WebSocketClient theirs = new WebSocketClient(exchange.port(), "/stream?streams=barqqq@kline_1s")) {
            subscribe(ours, "kline_1s." + MARKET);
            final List<JsonNode> closed = new ArrayList<>(closedBars(ours, "kline_1s." + MARKET, 2));
            trade("12");
            exchange.pausePostgres();
            try {
                trade("11");
                // PostgreSQL is unavailable for longer than one bar interval.
                final long resumeNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2_500);
                TestExchange.await(() -> System.nanoTime() - resumeNs > 0);
            } finally {
                exchange.resumePostgres();
            }
            closed.addAll(closedBars(ours, "kline_1s." + MARKET, 3));
            RebuildRequest.run(redisUrl(), TimeUnit.SECONDS.toNanos(20));
            trade("13");
            while (!"13".equals(closed.getLast().path("c").asString())) {
                closed.addAll(closedBars(ours, "kline_1s." + MARKET, 1));
            }
            assertEqualToHistory(closed);
            assertTrue(closed.stream().anyMatch(bar -> bar.path("n").asInt() == 0), "no bar without trades");

            final List<JsonNode> others = closedBars(theirs, "barqqq@kline_1s", 5);
            for (int i = 0; i < others.size(); i++) {
                assertEquals(others.getFirst().path("t").asLong() + 1_000 * i, others.get(i).path("t").asLong());
            }
        }
    }

    @Test
    void shouldBeginWithTheWholeOpenBarForWhoComesLateAndAtAnotherGateway() throws Exception {
        trade("10");
        trade("20");
        for (final int port : new int[] {exchange.port(), exchange.gateway(2).port()}) {
            for (final String interval : List.of("1m", "3d", "1w", "1M", "1y")) {
                try (WebSocketClient client = new WebSocketClient(port)) {
                    TestExchange.await(() -> newest(interval).path("high").asDouble() >= 20);
                    final JsonNode before = newest(interval);
                    subscribe(client, "kline_" + interval + "." + MARKET);
                    final JsonNode bar = client.awaitStream("kline_" + interval + "." + MARKET).path("k");
                    assertEquals(interval, bar.path("i").asString());
                    // The minute may have ended in between.
                    if (bar.path("t").equals(before.path("start"))) {
                        assertEquals(before.path("volume"), bar.path("v"));
                        assertEquals(before.path("high"), bar.path("h"));
                        assertEquals(before.path("trades"), bar.path("n"));
                        assertFalse(bar.path("x").asBoolean());
                    }
                }
            }
        }
    }

    @Test
    void shouldReportTakerVolumesAndTradeIds() throws Exception {
        exchange.defineMarket("QQQ", "BAR");
        TestExchange.await(() -> seller.get("/api/v1/depth?symbol=QQQ_BAR").status() == 200);
        // Takers buy 1, sell 2 and buy 4.
        for (final String order : List.of("SELL 1", "BUY 3", "SELL 6", "BUY 4")) {
            ok((order.startsWith("BUY") ? buyer : seller).post("/api/v1/order",
                Map.of("market", "QQQ_BAR", "side", order.split(" ")[0], "price", "10", "quantity", order.split(" ")[1])));
        }
        final String path = "/api/v3/klines?symbol=QQQBAR&interval=1M";
        TestExchange.await(() -> seller.get(path).json().at("/0/8").asInt() == 3);

        assertEquals("7.00000000 70.00000000 5.00000000 50.00000000",
            texts(ok(seller.get(path)).json(), "/0/5", "/0/7", "/0/9", "/0/10"));
        final String seconds = "/api/v3/klines?symbol=QQQBAR&interval=1s&limit=1";
        final JsonNode oldest = ok(seller.get(seconds + "&startTime=0")).json();
        assertTrue(oldest.at("/0/8").asInt() > 0, oldest::toString);
        TestExchange.await(() -> seller.get(seconds).json().at("/0/0").asLong() > oldest.at("/0/0").asLong());
        assertEquals(oldest.at("/0/0"), ok(seller.get(seconds + "&startTime=0")).json().at("/0/0"));
        assertEquals("1 3", texts(ok(seller.get("/api/v3/ticker?symbol=QQQBAR")).json(), "/firstId", "/lastId"));
        try (WebSocketClient client = new WebSocketClient(exchange.port(), "/stream?streams=qqqbar@kline_1M")) {
            assertEquals("5.00000000 50.00000000 1 3",
                texts(client.awaitStream("qqqbar@kline_1M"), "/k/V", "/k/Q", "/k/f", "/k/L"));
        }
    }

    @Test
    void shouldTellTheBestPrices() throws Exception {
        try (WebSocketClient client = new WebSocketClient(exchange.port())) {
            subscribe(client, "bookTicker." + MARKET);
            assertEquals(MARKET, client.awaitStream("bookTicker." + MARKET).path("s").asString());
            order(buyer, "BUY", "1.5", "2");
            order(seller, "SELL", "1000", "3");
            JsonNode best = client.awaitStream("bookTicker." + MARKET);
            while (!"1000".equals(best.path("a").asString())) {
                best = client.awaitStream("bookTicker." + MARKET);
            }
            assertEquals("bookTicker", best.path("e").asString());
            assertEquals("1.5 2 3",
                best.path("b").asString() + ' ' + best.path("B").asString() + ' ' + best.path("A").asString());
            ok(buyer.delete("/api/v1/orders?market=" + MARKET));
            ok(seller.delete("/api/v1/orders?market=" + MARKET));
        }
    }

    private static String texts(final JsonNode json, final String... pointers) {
        return Stream.of(pointers).map(pointer -> json.at(pointer).asString()).collect(Collectors.joining(" "));
    }

    private static void subscribe(final WebSocketClient client, final String stream) throws Exception {
        client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"" + stream + "\"],\"id\":1}");
        assertEquals("{\"result\":null,\"id\":1}", client.awaitReply().toString());
    }

    private static List<JsonNode> closedBars(final WebSocketClient client, final String stream, final int count)
        throws InterruptedException {
        final List<JsonNode> closed = new ArrayList<>();
        while (closed.size() < count) {
            final JsonNode bar = client.awaitStream(stream).path("k");
            if (bar.path("x").asBoolean()) {
                closed.add(bar);
            }
        }
        return closed;
    }

    private static void assertEqualToHistory(final List<JsonNode> closed) throws Exception {
        final JsonNode history = ok(seller.get("/api/v1/klines?interval=1s&symbol=" + MARKET + "&startTime=" +
            closed.getFirst().path("t").asLong())).json();
        for (int i = 0; i < closed.size(); i++) {
            final JsonNode bar = closed.get(i);
            final JsonNode stored = history.path(i);
            assertEquals(
                List.of(stored.path("start"), stored.path("open"), stored.path("high"), stored.path("low"), stored.path("close"),
                    stored.path("volume"), stored.path("quote_volume"), stored.path("trades")),
                List.of(bar.path("t"), bar.path("o"), bar.path("h"), bar.path("l"), bar.path("c"), bar.path("v"), bar.path("q"),
                    bar.path("n")), () -> closed + "\n" + history);
        }
    }

    private static JsonNode newest(final String interval) throws Exception {
        return ok(seller.get("/api/v1/klines?limit=1&symbol=" + MARKET + "&interval=" + interval)).json().path(0);
    }

    private static void trade(final String price) throws Exception {
        order(seller, "SELL", price, "1");
        order(buyer, "BUY", price, "1");
    }

    private static void order(final RestClient user, final String side, final String price, final String quantity)
        throws Exception {
        ok(user.post("/api/v1/order", Map.of("market", MARKET, "side", side, "price", price, "quantity", quantity)));
    }

    private static String redisUrl() {
        final List<String> options = List.of(exchange.gatewayOptions());
        return options.get(options.indexOf("--redis-url") + 1);
    }
}
