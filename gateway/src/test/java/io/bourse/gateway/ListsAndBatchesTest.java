package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.trading.InstrumentsRequestEncoder;
import io.bourse.trading.MassCancelEncoder;
import io.bourse.trading.OpenOrdersRequestEncoder;
import io.bourse.trading.OrderListType;
import io.bourse.trading.OrderType;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Order lists, batches and quotes in the binary protocol and in FIX, also across interruptions. Each test has its own market. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("protocols")
class ListsAndBatchesTest {
    private static TestExchange exchange;
    private static Gateway gateway;
    private static int instrumentId;

    @TempDir
    private Path store;
    private String market;
    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("AAA", "QQQ");
        gateway = exchange.gateway(2, "--binary-port", "0", "--fix-port", "0");
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void defineMarket() throws Exception {
        market = "M" + ++instrumentId + "_QQQ";
        ok(exchange.operator().post(TestExchange.UNPROTECTED_MARKETS,
            Map.of("symbol", market, "base", "AAA", "quote", "QQQ", "tick_size", "1", "step_size", "1")));
        TestExchange.await(() -> TestExchange.client(gateway.port()).get("/api/v1/depth?symbol=" + market).status() == 200);
        user = exchange.trader();
    }

    @Test
    void shouldEnterAndCancelABinaryList() throws Exception {
        try (BinaryClient reports = binary(2); PolledClient maker = new PolledClient(user, gateway.binaryPort())) {
            maker.awaitResponses();
            for (final OrderListType type : List.of(OrderListType.OTO, OrderListType.OTOCO)) {
                final var orders = maker.client.newOrderList().instrumentId(instrumentId).listType(type).ordersCount(3);
                orders.next().clientOrderId(1).side(Side.BUY).orderType(OrderType.LIMIT).price(100).quantity(2)
                    .timeInForce(TimeInForce.GTC);
                orders.next().clientOrderId(2).side(Side.SELL).orderType(OrderType.LIMIT_MAKER).price(110).quantity(2)
                    .timeInForce(TimeInForce.GTC);
                orders.next().clientOrderId(3).side(Side.SELL).orderType(OrderType.STOP_LOSS).stopPrice(90).quantity(2)
                    .timeInForce(TimeInForce.GTC).strategyId(33);
                maker.client.send();
            }
            maker.awaitResponses();
            assertFields("report=1 code=64", reports.await("RequestDone"));
            final long listId = reports.await("OrderAccepted").number("orderListId");
            assertFields("clientOrderId=2 price=110 isPending=1 strategyId=0 orderListId=" + listId,
                reports.await("OrderAccepted"));
            assertFields("clientOrderId=1 code=0 status=NEW", reports.await("RequestDone"));
            otherOrder("SELL", 100, 2);
            reports.send(new OpenOrdersRequestEncoder(), request -> request.queryId(1));
            assertFields("clientOrderId=3 stopPrice=90 isPending=0 strategyId=33 orderListId=" + listId,
                reports.await("OpenOrder"));
            maker.client.cancelOrderList().orderListId(listId);
            maker.client.send();
            maker.awaitResponses();
            assertFields("code=0 count=2", reports.await("RequestDone"));
        }
    }

    @Test
    void shouldKeepTheLabelsOfEachOrderOfAListAndOfAReplacement() throws Exception {
        final Map<String, String> buy = Map.of("side", "BUY", "price", "100", "quantity", "1", "client_order_id", "buy");
        final Map<String, String> sell =
            Map.of("side", "SELL", "price", "110", "quantity", "1", "client_order_id", "sell", "strategy_type", "2");
        ok(user.post("/api/v1/order/list", Map.of("market", market, "list_type", "OTO", "orders", List.of(buy, sell))));
        ok(user.post("/api/v1/order",
            Map.of("market", market, "side", "BUY", "price", "90", "quantity", "1", "client_order_id", "a", "strategy_id", "1")));
        ok(user.post("/api/v1/order/replace",
            Map.of("client_order_id", "a", "new_client_order_id", "b", "price", "91", "quantity", "1", "strategy_id", "3")));

        final Map<String, String> labels = new TreeMap<>();
        ok(user.get("/api/v1/orders?status=all")).json().forEach(order -> labels.put(
            order.path("client_order_id").asString(),
            order.path("strategy_id").asInt() + "/" + order.path("strategy_type").asInt()));
        assertEquals("{a=1/0, b=3/0, buy=0/0, sell=0/2}", labels.toString());
        assertEquals(409, user.post("/api/v1/order", Map.of("market", market, "side", "BUY", "price", "91", "quantity", "1",
            "client_order_id", "b", "strategy_id", "4")).status(), "another order with the same id");
    }

    @Test
    void shouldAnswerEachEntryOfABinaryBatchOnceWhenTheGatewayStops() throws Exception {
        final Gateway stopping = exchange.gateway(3, "--binary-port", "0");
        try (BinaryClient reports = binary(2);
            PolledClient maker = new PolledClient(user, stopping.binaryPort(), gateway.binaryPort())) {
            maker.awaitResponses();
            final var orders = maker.client.newOrderBatch().ordersCount(100);
            for (int i = 1; i <= 100; i++) {
                orders.next().clientOrderId(i).instrumentId(instrumentId).side(Side.BUY).orderType(OrderType.LIMIT)
                    .timeInForce(TimeInForce.GTC).price(i).quantity(i == 50 ? 0 : 1);
            }
            long request = maker.client.send();
            maker.client.poll(maker);
            for (int i = 1; i <= 100; i++) {
                assertFields("request=" + request++ + " clientOrderId=" + i + " code=" + (i == 50 ? 18 : 0),
                    reports.await("RequestDone"));
            }
            // The maker has not read the responses to its orders, and its cancels reach no gateway.
            stopping.close();
            final var cancels = maker.client.cancelOrderBatch().cancelsCount(100);
            for (int i = 1; i <= 100; i++) {
                cancels.next().clientOrderId(i);
            }
            assertEquals(request, maker.client.send());
            maker.awaitResponses();
            for (int i = 1; i <= 100; i++) {
                assertFields("request=" + request++ + " code=" + (i == 50 ? 27 : 0), reports.await("RequestDone"));
            }
            assertEquals(198, maker.executedCount());
        }
    }

    @Test
    void shouldPushAnnouncedAndEffectiveRules() throws Exception {
        try (BinaryClient client = binary(1)) {
            client.send(new InstrumentsRequestEncoder(), request -> request.queryId(1));
            client.await("QueryDone");
            final String route = "/api/v1/admin/markets/" + market + "/rules";
            final long laterMs = System.currentTimeMillis() + 3_600_000;
            ok(exchange.operator().post(route, Map.of("tick_size", "5", "effective_time", laterMs)));
            assertFields("effectiveNs=0 priceStep=1 instrumentId=" + instrumentId, client.await("InstrumentRules"));
            assertFields("priceStep=5 effectiveNs=" + laterMs * 1_000_000, client.await("InstrumentRules"));
            ok(exchange.operator().post(route, Map.of("tick_size", "2", "price_band_bps", 300)));
            assertFields("effectiveNs=0 priceStep=2 priceBandBasisPoints=300", client.await("InstrumentRules"));
        }
    }

    @Test
    void shouldReportAFixListUntilItsEnd() throws Exception {
        final String pair = entry("target", "54=2 40=2 18=6 44=110") + entry("stop", "54=2 40=3 99=90");
        try (FixClient desk = fix()) {
            desk.send("E", "66=bracket 68=3 69=OTOCO 394=3" + entry("entry", "54=1 40=2 44=100") + pair);
            assertEquals("entry 0, target 0, stop 0", states(desk.await("35=N 66=bracket 429=1 431=3")));
            otherOrder("SELL", 100, 1);
            desk.send("M", "66=bracket");
            assertEquals("entry 2, target 0, stop 0", states(desk.await("35=N 429=2 431=3")));
            otherOrder("BUY", 110, 1);
            assertEquals("entry 2, target 2, stop C", states(desk.await("35=N 429=5 431=6")));
            for (int i = 0; i < 2; i++) {
                desk.send("E", "66=pair 68=2 69=OCO 394=3" + pair);
                assertEquals("target 0, stop 0", states(desk.await("35=N 66=pair 429=1 431=3")));
            }
            desk.cut();
            desk.send("K", "66=pair");
            assertEquals("target 4, stop 4", states(desk.await("35=N 66=pair 431=6")));
        }
    }

    /** A gateway that fails within a batch leaves the number of its last executed order. A binary client sets it here. */
    @Test
    void shouldExecuteOnlyTheRestOfAnInterruptedFixBatch() throws Exception {
        final StringBuilder batch = new StringBuilder("66=batch 68=100 394=3");
        for (int i = 1; i <= 100; i++) {
            batch.append(entry("o" + i, "54=1 40=2 44=" + (i == 50 ? 0 : i)));
        }
        try (FixClient desk = fix()) {
            desk.send("D", "11=first 55=" + market + " 54=1 38=1 40=1");
            desk.await("11=first");
            final int msgSeqNum = desk.stayAway();
            desk.send("E", batch.toString());
            try (BinaryClient failed = binary(7)) {
                final long fortieth = 1L << 62 | ((1L << 31 | msgSeqNum) << 3 | 4) << 7 | 127 - 60;
                failed.send(new MassCancelEncoder(), cancel -> cancel.request(fortieth).side(Side.NULL_VAL));
                failed.await("RequestDone");
            }
            desk.comeBack();
            for (int i = 41; i <= 100; i++) {
                desk.await("35=8 11=o" + i + " 150=" + (i == 50 ? 8 : 0));
            }
            desk.send("q", "11=all 530=7");
            desk.await("35=r 533=59");
        }
    }

    @Test
    void shouldSlideTrailAndQuoteOverFix() throws Exception {
        otherOrder("SELL", 100, 2);
        otherOrder("BUY", 100, 1);
        try (FixClient desk = fix()) {
            desk.send("D", "11=slide 55=" + market + " 54=1 38=1 40=2 44=105 18=6 9");
            desk.await("150=0 11=slide 44=99");
            desk.send("D", "11=trail 55=" + market + " 54=2 38=1 40=J 18=a 211=1000 836=1");
            desk.await("150=0 11=trail 40=J 99=90");
            final String quote = "117=q 302=3 304=1 299=1 55=" + market + " 132=98 134=5 135=5 133=";
            desk.send("i", "117=limits 20001=60000 20003=1 302=3 304=1 299=1");
            desk.await("35=b 117=limits 297=0");
            desk.send("i", quote + 99);
            desk.await("150=0 54=1 44=98 38=5");
            assertTrue(FixClient.text(desk.await("150=8 54=2"), 58).startsWith("POST_ONLY_WOULD_CROSS"));
            desk.send("i", quote + 102);
            desk.await("150=0 54=2 44=102");
            otherOrder("SELL", 98, 2);
            desk.await("150=4 54=2 58=PROTECTION");
            desk.send("i", quote + 102);
            assertTrue(FixClient.text(desk.await("35=b 297=5"), 58).startsWith("QUOTE_SET_DISABLED"));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldSendClientsAwayWithoutTheClusterAndKeepTheirOrders() throws Exception {
        try (FixClient desk = fix(); PolledClient maker = new PolledClient(user, gateway.binaryPort())) {
            maker.awaitResponses();
            maker.client.newOrder().clientOrderId(1).instrumentId(instrumentId).side(Side.BUY).price(1).quantity(1)
                .cancelOnDisconnect((short) 1);
            maker.client.send();
            maker.awaitResponses();
            exchange.stopMember();
            maker.await(() -> maker.disconnects.size() == 2);
            assertTrue(maker.disconnects.getFirst().endsWith("closes the connection: NO_LEADER"), maker.disconnects::toString);
            assertTrue(maker.disconnects.getLast().endsWith("rejects the logon: NO_LEADER"), maker.disconnects::toString);
            TestExchange.await(() -> desk.logoutText().startsWith("NO_LEADER"));
            exchange.startMember();
            maker.awaitResponses();
            maker.client.cancelOrder().clientOrderId(1);
            maker.client.send();
            maker.awaitResponses();
            desk.await("11=1 150=4 58=REQUESTED");
        }
    }

    private BinaryClient binary(final int sessionId) throws Exception {
        final BinaryClient client = new BinaryClient(gateway.binaryPort());
        client.logOn(user, sessionId, 0, logon -> logon.heartbeatMs(30_000)).await("LogonAck");
        return client;
    }

    private FixClient fix() throws Exception {
        return new FixClient(gateway.fixPort(), user, 7, store, FixClient.noReports());
    }

    private String entry(final String id, final String terms) {
        return " 11=" + id + " 67=1 55=" + market + " 38=1 59=1 " + terms;
    }

    /** ClOrdID and OrdStatus of each order of a ListStatus. */
    private static String states(final quickfix.Message list) {
        return String.join(", ", list.getGroups(73).stream()
            .map(order -> order.getOptionalString(11).orElseThrow() + " " + order.getOptionalString(39).orElseThrow()).toList());
    }

    private void otherOrder(final String side, final int price, final int quantity) throws Exception {
        ok(exchange.trader().post("/api/v1/order",
            Map.of("market", market, "side", side, "price", "" + price, "quantity", "" + quantity)));
    }
}
