package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.testing.FuturesStream;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What trading bots need of {@code /fapi}. Each test has a market at 1,000, with offers at 1,000 and bids at 990. */
@Timeout(120)
abstract class FuturesApiCases {
    private static final AtomicInteger MARKETS = new AtomicInteger();
    private static final String BID = "side=BUY&type=LIMIT&quantity=1&price=900";
    private static TestExchange exchange;
    private static RestClient feeder;

    private final String base = "F" + MARKETS.incrementAndGet();
    private RestClient user;
    private RestClient maker;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("Q");
        final Users.NewKey key = exchange.withUsers(users -> {
            final UUID id = UUID.randomUUID();
            users.create(id, null, null, Users.Role.OPERATOR);
            return users.apiKeys().createKey(id, new Users.KeyTerms("feeder", EnumSet.of(Users.Scope.INDEX), null), null);
        });
        feeder = exchange.operator().signedBy(key.apiKey(), key.apiSecret());
        list("OTHER");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void quote() throws Exception {
        list(base);
        user = trader();
        maker = trader();
        send(maker, "POST v1/order", "side=SELL&type=LIMIT&quantity=10&price=1000").ok();
        send(maker, "POST v1/order", "side=BUY&type=LIMIT&quantity=10&price=990").ok();
    }

    @Test
    void shouldRejectWithTheNumbersOfFutures() {
        Map.of("quantity=1.5&price=900", -1111, "quantity=1&price=900.1", -1111, "quantity=1&price=901", -4014,
            "quantity=0&price=900", -4003, "quantity=999999999999&price=900", -4005, "quantity=1&price=0", -4001,
            "quantity=1&price=1200", -4016, "quantity=1&price=900&positionSide=LONG", -4061,
            "quantity=1&price=900&postOnly=true", -1115, "quantity=1&price=900&stopLossPrice=950", -1106)
            .forEach((terms, code) -> assertEquals(code, code("POST v1/order", "side=BUY&type=LIMIT&" + terms), terms));
        assertEquals(-4024, code("POST v1/order", "side=SELL&type=LIMIT&quantity=1&price=800"));
        assertEquals(-1106, code("POST v1/algoOrder", "side=SELL&type=STOP_MARKET&quantity=1&triggerPrice=900&stopPrice=905"));
        assertEquals(0, call("GET v1/allOrders", "").size());

        call("POST v1/order", BID);
        assertEquals(-4047, code("POST v1/marginType", "marginType=ISOLATED"));
        call("POST v1/order", "side=BUY&type=MARKET&quantity=1");
        assertEquals(-4048, code("POST v1/marginType", "marginType=ISOLATED"));
    }

    @Test
    void shouldAmendToAPriceOfTheBookAndDateEachChange() throws Exception {
        final JsonNode entered = call("POST v1/order", BID);
        final String id = "orderId=" + entered.get("orderId");
        TestExchange.await(() -> call("GET v1/depth", "").get("bids").size() == 2);
        assertEquals(-1106, code("PUT v1/order", id + "&quantity=2&priceMatch=QUEUE&price=905"));
        assertEquals(-2010, code("PUT v1/order", id + "&quantity=2&priceMatch=OPPONENT_5"));

        final JsonNode amended = call("PUT v1/order", id + "&quantity=2&priceMatch=QUEUE&modifyId=7");
        final JsonNode cancelled = call("DELETE v1/order", id);

        assertEquals(List.of(990, 7), List.of(amended.get("price").asDecimal().intValue(), amended.get("modifyId").asInt()));
        assertTrue(amended.get("updateTime").asLong() > entered.get("updateTime").asLong());
        assertEquals(call("GET v1/order", id).get("updateTime"), cancelled.get("updateTime"));
    }

    @Test
    void shouldStreamAllMarksTogetherAndChainTheUpdatesOfABook() throws Exception {
        final String depth = "f" + MARKETS.get() + "q@depth";
        try (WebSocketClient marks = subscribe("!markPrice@arr");
            WebSocketClient changes = subscribe(depth + "@0ms");
            WebSocketClient top = subscribe(depth + "5")) {
            assertEquals(MARKETS.get() + 1, marks.awaitStream("!markPrice@arr").findValues("s").size());
            final JsonNode before = top.awaitStream(depth + "5");
            call("POST v1/order", BID);
            assertEquals(before.findValue("u"), top.awaitStream(depth + "5").findValue("pu"));
            assertEquals("depthUpdate", changes.awaitStream(depth + "@0ms").findValue("e").asString());
        }
    }

    @Test
    void shouldCancelQuotesButKeepStopsAfterACountdown() throws Exception {
        call("POST v1/order", BID);
        call("POST v1/algoOrder", "side=SELL&type=TRAILING_STOP_MARKET&quantity=1&callbackRate=1&workingType=MARK_PRICE");
        assertEquals(-1130, code("POST v1/countdownCancelAll", "countdownTime=999999999999999999"));

        call("POST v1/countdownCancelAll", "countdownTime=50");

        TestExchange.await(() -> call("GET v1/openOrders", "").isEmpty());
        assertEquals(List.of("990"), call("GET v1/openAlgoOrders", "").findValuesAsString("triggerPrice"));
    }

    @Test
    void shouldShowTheLastFillOfAPositionAndWhereItBreaksEven() {
        call("POST v1/order", "side=BUY&type=MARKET&quantity=4");
        final JsonNode sale = call("POST v1/order", "side=SELL&type=MARKET&quantity=2");

        final JsonNode position = call("GET v3/positionRisk", "").get(0);

        assertEquals(sale.get("updateTime"), position.get("updateTime"));
        assertEquals("1012.99", position.get("breakEvenPrice").asString(), "fees of 4 and 1.98, and a loss of 20, over 2 lots");
    }

    @Test
    void shouldEndTheStopsOfAPositionWithIt() {
        final String stop = "side=SELL&type=STOP_MARKET&triggerPrice=950&timeInForce=GTE_GTC&";
        assertEquals(-2022, code("POST v1/algoOrder", stop + "closePosition=true"));
        call("POST v1/order", "side=BUY&type=MARKET&quantity=2");
        assertEquals(-1106, code("POST v1/algoOrder", stop + "quantity=2&reduceOnly=false"));
        call("POST v1/algoOrder", stop + "closePosition=true");
        final JsonNode id = call("POST v1/algoOrder", stop + "quantity=2").get("algoId");
        assertTrue(user.get("/api/v1/order?order_id=" + id).json().findPath("ends_with_position").asBoolean());

        call("POST v1/order", "side=SELL&type=MARKET&quantity=2");

        final JsonNode stops = call("GET v1/allAlgoOrders", "");
        assertEquals(List.of("CANCELED", "CANCELED"), stops.findValuesAsString("algoStatus"));
        assertEquals(List.of("GTE_GTC", "GTE_GTC"), stops.findValuesAsString("timeInForce"));
    }

    @Test
    void shouldKeepAProtectedStopThroughASpike() {
        final String stop = "side=SELL&type=STOP&quantity=1&price=950&triggerPrice=950&priceProtect=";
        call("POST v1/algoOrder", stop + "TRUE");
        call("POST v1/algoOrder", stop + "false");
        send(maker, "POST v1/order", BID).ok();

        call("POST v1/order", "side=SELL&type=LIMIT&quantity=11&price=900");

        final JsonNode stops = call("GET v1/allAlgoOrders", "");
        assertEquals(List.of("true", "false"), stops.findValuesAsString("priceProtect"));
        assertEquals(List.of("NEW", "TRIGGERED"), stops.findValuesAsString("algoStatus"));
    }

    @Test
    void shouldSendEveryDocumentedFieldInTheUserStream() throws Exception {
        final String id = "orderId=" + call("POST v1/order", BID).get("orderId");
        call("POST v1/order", "side=BUY&type=MARKET&quantity=4");
        call("POST v1/order", "side=SELL&type=MARKET&quantity=1");
        try (FuturesStream stream = new FuturesStream(exchange.port(), user)) {
            call("POST v1/order", "side=SELL&type=LIMIT&quantity=1&price=990");
            assertEvent(stream.await("ORDER_TRADE_UPDATE").findPath("o"),
                "s c S o f q p ap sp x X i l z L N n T t b=900 a=990 m R wt ot ps cp pP si=0 ss=0 rp V pm gtd er=0");
            assertEvent(stream.await("ACCOUNT_UPDATE").findPath("P").get(0), "s pa=2 ep=1000 bep=1012.99 cr=-20 up mt iw ps");
            assertEvent(stream.await("ORDER_TRADE_UPDATE").findPath("o"), "X=FILLED a=0 rp=-10");

            call("PUT v1/order", id + "&quantity=2&price=905&modifyId=7");
            assertEvent(stream.await("ORDER_TRADE_UPDATE").findPath("o"), "x=AMENDMENT M=7 b=1810");
            call("POST v1/order", BID + "&timeInForce=IOC");
            stream.await("ORDER_TRADE_UPDATE");
            assertEvent(stream.await("ORDER_TRADE_UPDATE").findPath("o"), "X=EXPIRED er=2 b=1810");

            call("POST v1/order", "side=BUY&type=TRAILING_STOP_MARKET&quantity=1&callbackRate=0.5");
            assertEvent(stream.await("ALGO_UPDATE").findPath("o"),
                "caid aid at o s S ps f q X ai tp p V wt pm cp pP R tt gtd rm ia=false");
            call("POST v1/order", "side=BUY&type=MARKET&quantity=1");
            assertEvent(stream.await("ALGO_UPDATE").findPath("o"), "X=TRIGGERED ap aq act=MARKET ia=true");
            assertEvent(stream.await("ORDER_TRADE_UPDATE").findPath("o"), "AP cr=0.5");
        }
    }

    @Test
    void shouldKeepTheTimeOfATriggerInLaterReports() throws Exception {
        try (FuturesStream stream = new FuturesStream(exchange.port(), user)) {
            final JsonNode stop = call("POST v1/algoOrder", "side=SELL&type=STOP&quantity=1&price=995&triggerPrice=990");
            assertEvent(stream.await("ALGO_UPDATE").findPath("o"), "X=NEW tt=0");
            final long triggeredMs = call("POST v1/order", "side=SELL&type=MARKET&quantity=1").get("updateTime").asLong();
            assertEvent(stream.await("ALGO_UPDATE").findPath("o"), "X=TRIGGERED tt=" + triggeredMs);
            TestExchange.await(() -> System.currentTimeMillis() > triggeredMs + 1);

            call("DELETE v1/order", "orderId=" + stop.get("algoId"));

            assertEvent(stream.await("ALGO_UPDATE").findPath("o"), "tt=" + triggeredMs);
        }
    }

    @Test
    void shouldReportTheClientOrderIdThatAFixReplaceHasGiven() throws Exception {
        call("POST v1/order", BID + "&newClientOrderId=first");
        try (FuturesStream stream = new FuturesStream(exchange.port(), user);
            RawFixClient fix = new RawFixClient(exchange.gateway(2, "--fix-port", "0").fixPort(), user, 1)) {
            fix.logOn("141=Y");
            fix.send("G", "11=second 41=first 55=" + base + "_Q-PERP 54=1 38=1 40=2 44=905");

            assertEvent(stream.await("ORDER_TRADE_UPDATE").findPath("o"), "x=AMENDMENT c=second p=905");
        } finally {
            exchange.closeOtherGateways();
        }
    }

    /** Each field is a name that must be there, or a name with its value. */
    private static void assertEvent(final JsonNode event, final String fields) {
        for (final String field : fields.split(" ")) {
            final String name = field.split("=")[0];
            assertTrue(event.hasNonNull(name), () -> name + " is missing in " + event);
            assertEquals(field, field.equals(name) ? name : name + "=" + event.get(name).asString());
        }
    }

    private static void list(final String asset) throws Exception {
        exchange.defineAssets(asset);
        exchange.operator().post("/api/v1/admin/perpetuals?base=" + asset + "&quote=Q&tick_size=5&step_size=1&price=1000" +
            "&brackets=0:10:50000&source_weights=1&resume_ms=0&mark_clamp_bps=0&taker_fee_ppm=1000", Map.of()).ok();
        feeder.post("/api/v1/admin/index?source=1&price=1000&market=" + asset + "_Q-PERP&timestamp=" +
            (System.currentTimeMillis() - 5), Map.of()).ok();
        TestExchange.await(() ->
            feeder.get("/fapi/v1/premiumIndex?symbol=" + asset + "Q").json().path("markPrice").asDecimal().intValue() > 0);
    }

    private static RestClient trader() throws Exception {
        final RestClient trader = exchange.trader("Q");
        trader.post("/api/v1/futures/transfer?asset=Q&amount=5000&idempotency_key=1", Map.of()).ok();
        return trader;
    }

    private static WebSocketClient subscribe(final String stream) {
        return new WebSocketClient(exchange.port(), "/public/stream?streams=" + stream);
    }

    private int code(final String route, final String fields) {
        return send(user, route, fields).json().path("code").asInt();
    }

    private JsonNode call(final String route, final String fields) {
        return send(user, route, fields).ok().json();
    }

    private RestClient.Response send(final RestClient client, final String route, final String fields) {
        final String query = "symbol=" + base + "Q&" + fields + "&timestamp=" + System.currentTimeMillis();
        final String target = "/fapi/" + route.split(" ")[1] + "?" + query + "&signature=";
        return client.sendWith(route.split(" ")[0], target + RestClient.sign(client.apiSecret(), query), "",
            Map.of("X-MBX-APIKEY", client.apiKey()));
    }
}
