package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.marketdata.RebuildRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Market data and reports after the members have removed their first events. */
@Tag("protocols")
class RetentionTest {
    private static final List<String> PATHS = List.of("tickers", "trades?symbol=OLD_QUO", "trades?symbol=BIN_QUO",
        "depth?symbol=BIN_QUO");

    @Test
    void shouldRebuildRedisAsItWas() throws Exception {
        try (TestExchange exchange =
            TestExchange.start("--segment-length", "4", "--event-history", "0", "--housekeeping-interval", "1")) {
            exchange.defineAssets("BIN", "OLD", "QUO");
            exchange.defineMarket("BIN", "QUO");
            exchange.defineMarket("OLD", "QUO");
            exchange.trade("OLD", "QUO", "7");
            exchange.trade("BIN", "QUO", "5");
            final Gateway gateway = exchange.gateway(2, "--binary-port", "0", "--binary-requests-per-second", "1000000",
                "--fix-port", "0", "--report-memory", "1");
            final RestClient maker = exchange.trader("OLD", "QUO");
            try (RawFixClient desk = new RawFixClient(gateway.fixPort(), maker, 1)) {
                desk.logOn("");
                desk.send("D", "11=ended 55=OLD_QUO 54=2 38=1 40=2 44=8 59=1");
                desk.send("D", "11=open 55=OLD_QUO 54=2 38=3 40=2 44=9 59=1");
                desk.confirmAndLogOut(desk.await("150=0 11=open"));
            }
            try (PolledClient trader = new PolledClient(exchange.trader(), gateway.binaryPort())) {
                // Packed events of equal orders are small, so it takes many to fill a segment.
                trader.exchangeOrders(300, 500);
            }
            TestExchange.await(exchange::hasRemovedEvents);
            try (WebSocketClient socket = new WebSocketClient(exchange.port())) {
                socket.send("{\"method\":\"AUTH\",\"params\":{\"user_id\":\"" + maker.userId() + "\"},\"id\":1}");
                socket.awaitReply();
                socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"next_report\":1,\"id\":2}");
                assertEquals("REPORTS_GONE", socket.awaitReply().at("/error/code").asString());
            }
            assertReportsOrdersWhoseEntryIsGone(exchange, gateway, maker);
            final RestClient.Response tooOld = exchange.newViewer().get("/api/v1/admin/events").refused(410);
            assertEquals("CURSOR_TOO_OLD", tooOld.text("code"));
            assertTrue(tooOld.text("reason").contains("bourse export database"), tooOld::toString);
            exchange.trade("BIN", "QUO", "6");
            final RestClient anybody = TestExchange.client(exchange.port());
            TestExchange.await(() -> "6".equals(anybody.get("/api/v1/tickers?symbol=BIN_QUO").text("lastPrice")));
            final List<String> before = marketData(anybody);

            RebuildRequest.run(exchange.option("--redis-url"), TimeUnit.SECONDS.toNanos(30));
            assertEquals(before, marketData(anybody));

            exchange.pausePostgres();
            try {
                RebuildRequest.run(exchange.option("--redis-url"), TimeUnit.SECONDS.toNanos(30));
                assertEquals(before.getLast(), ok(anybody.get("/api/v1/" + PATHS.getLast())).body());
            } finally {
                exchange.resumePostgres();
            }
            TestExchange.await(() -> before.equals(marketData(anybody)));
        }
    }

    private static void assertReportsOrdersWhoseEntryIsGone(
        final TestExchange exchange, final Gateway gateway, final RestClient maker) throws Exception {
        ok(exchange.trader("QUO").post("/api/v1/order",
            Map.of("market", "OLD_QUO", "side", "BUY", "price", "9", "quantity", "2")));
        try (RawFixClient desk = new RawFixClient(gateway.fixPort(), maker, 1)) {
            desk.logOn("141=Y");
            desk.await("150=F 39=2 11=ended 14=1 151=0 6=8");
            desk.await("150=F 39=1 11=open 14=1 151=2 6=9");
        }
    }

    private static List<String> marketData(final RestClient client) {
        return PATHS.stream().map(path -> client.get("/api/v1/" + path).body()).toList();
    }
}
