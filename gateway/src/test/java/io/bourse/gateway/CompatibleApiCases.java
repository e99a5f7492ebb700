package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.engine.EngineLimits;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.math.BigDecimal;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests signatures and error codes of {@code /api/v3}. The system tests cover client libraries. */
abstract class CompatibleApiCases {
    private static final String LIMIT = "symbol=CCCQQQ&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=";
    private static TestExchange exchange;
    private static RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("CCC", "QQQ");
        assertEquals(200, exchange.operator().post(TestExchange.UNPROTECTED_MARKETS, Map.of("symbol", "CCC_QQQ", "base", "CCC",
            "quote", "QQQ", "tick_size", "0.01", "step_size", "0.001", "min_notional", "1")).status());
        final RestClient anybody = TestExchange.client(exchange.port());
        TestExchange.await(() -> anybody.get("/api/v3/depth?symbol=CCCQQQ").status() == 200);
        user = anybody.newUser();
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    private static String timed(final String parameters) {
        return parameters + (parameters.isEmpty() ? "" : "&") + "timestamp=" + System.currentTimeMillis();
    }

    private static Response send(final String method, final String target, final String form) throws Exception {
        final HttpRequest.Builder request = user.request(method, target, "").header("X-MBX-APIKEY", user.apiKey());
        return user.send(form.isEmpty() ? request : request.method(method, HttpRequest.BodyPublishers.ofString(form))
            .header("Content-Type", "application/x-www-form-urlencoded"));
    }

    private static Response signed(final String method, final String path, final String parameters) throws Exception {
        final String query = timed(parameters);
        return send(method, path + "?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query), "");
    }

    @Test
    void shouldShowTheFeesAndFiltersThatApplyToTheAccount() throws Exception {
        final RestClient operator = exchange.operator();
        final String market = "/api/v1/admin/markets/CCC_QQQ/";
        final int ordersMax = EngineLimits.defaults().openOrdersPerAccount();
        assertEquals(List.of("" + ordersMax),
            user.get("/api/v3/exchangeInfo?symbol=CCCQQQ").json().findValuesAsString("maxNumOrders"));
        try {
            setAccount(3, 7);
            operator.post(market + "fees", Map.of("fee_tier", 0, "maker_fee_ppm", 0, "taker_fee_ppm", 900)).ok();
            operator.post(market + "rules", Map.of("taker_fee_ppm", 800)).ok();
            assertEquals("0.000000", field("GET", "/api/v3/account/commission", "/standardCommission/taker"), "as defined");

            final Map<String, Integer> rebate = Map.of("fee_tier", 3, "maker_fee_ppm", -50, "taker_fee_ppm", 300);
            assertEquals("UNFUNDED_REBATE", operator.post(market + "fees", rebate).text("code"));
            for (int tier = 1; tier <= 7; tier++) {
                operator.post(market + "fees", Map.of("fee_tier", tier, "maker_fee_ppm", 0, "taker_fee_ppm", 50)).ok();
            }
            operator.post(market + "fees", rebate).ok();
            assertEquals("-0.000050", field("GET", "/api/v3/account/commission", "/standardCommission/maker"));
            assertEquals("0.000300", field("GET", "/sapi/v1/asset/tradeFee", "/0/takerCommission"));
            assertEquals("0.000300", field("GET", "/api/v3/account", "/commissionRates/taker"));
            assertEquals("0.000300", field("POST", "/api/v3/order/test", "/standardCommissionForOrder/taker"));
            assertEquals("7", field("GET", "/api/v3/myFilters", "/exchangeFilters/0/maxNumOrders"));
        } finally {
            setAccount(0, 0);
            operator.post(market + "fees", Map.of("fee_tier", 3, "maker_fee_ppm", 0, "taker_fee_ppm", 0)).ok();
            operator.post(market + "rules", Map.of("taker_fee_ppm", 0)).ok();
        }
    }

    private static void setAccount(final int feeTier, final int ordersMax) {
        exchange.operator().post("/api/v1/admin/users/" + user.userId() + "/settings",
            Map.of("trade_group", 0, "fee_tier", feeTier, "max_open_orders", ordersMax, "max_open_notional", 0)).ok();
    }

    private static String field(final String method, final String path, final String pointer) throws Exception {
        return signed(method, path, LIMIT + "1&computeCommissionRates=true").ok().json().at(pointer).asString();
    }

    @Test
    void shouldTakeTheSignatureWhereverItStands() throws Exception {
        for (final String price : List.of("1", "2", "3", "4")) {
            final String form = timed(LIMIT + price);
            final String signature = RestClient.sign(user.apiSecret(), form);
            final Response response = switch (price) {
                case "1" -> send("POST", "/api/v3/order?" + form + "&signature=" + signature.toUpperCase(), "");
                case "2" -> send("POST", "/api/v3/order", form + "&signature=" + signature);
                case "3" -> send("POST", "/api/v3/order?signature=" + signature, form);
                default -> send("POST", "/api/v3/order", "signature=" + signature + "&" + form);
            };
            assertEquals(200, response.status(), response.body());
            assertEquals("NEW", response.text("status"));
        }
        assertEquals(4, signed("GET", "/api/v3/openOrders", "").json().size());
        assertEquals(4, signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ").json().size());
    }

    @Test
    void shouldTellErrorsByTheCodesThatClientsKnow() throws Exception {
        for (final Map.Entry<String, Integer> each : Map.of(LIMIT + "1.001", -1013, LIMIT + "0.5", -1013, LIMIT + "ten", -1100,
            LIMIT + "9000000", -2010, "symbol=NONE&side=BUY&type=MARKET&quantity=1", -1121, "symbol=CCCQQQ&type=MARKET", -1102,
            "symbol=CCCQQQ&side=HOLD&type=MARKET&quantity=1", -1117, "symbol=CCCQQQ&side=BUY&type=BEST", -1116).entrySet()) {
            final Response response = signed("POST", "/api/v3/order", each.getKey());
            assertEquals(400, response.status(), response.body());
            assertEquals(each.getValue(), response.json().path("code").asInt(), each.getKey() + ": " + response.body());
        }
        assertEquals(-2011, signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&orderId=999999").json().path("code").asInt());
        assertEquals(-2013, signed("GET", "/api/v3/order", "symbol=CCCQQQ&orderId=999999").json().path("code").asInt());
        final String late = "timestamp=" + (System.currentTimeMillis() - 6_000);
        assertEquals(-1021, send("GET", "/api/v3/account?" + late + "&signature=0", "").json().path("code").asInt());
        assertEquals(-1022, send("GET", "/api/v3/account?" + timed("") + "&signature=0", "").json().path("code").asInt());
        assertEquals(-2014, user.get("/api/v3/account").json().path("code").asInt());
    }

    private static String message(final int id, final String method, final String parameters) throws Exception {
        final Map<String, String> all = new TreeMap<>(Map.of("apiKey", user.apiKey(), "timestamp",
            Long.toString(System.currentTimeMillis())));
        for (final String pair : parameters.split("&")) {
            if (!pair.isEmpty()) {
                all.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        final String payload = all.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
        all.put("signature", RestClient.sign(user.apiSecret(), payload));
        return new ObjectMapper().writeValueAsString(Map.of("id", id, "method", method, "params", all));
    }

    @Test
    void shouldReportEveryChangeOfAnOrder() throws Exception {
        final RestClient other = TestExchange.client(exchange.port()).newUser();
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            socket.send(message(1, "userDataStream.subscribe.signature", ""));
            assertEquals("{\"subscriptionId\":0}", socket.awaitReply().path("result").toString());
            final String id = signed("POST", "/api/v3/order", LIMIT + "7").text("orderId");
            sell(other, "0.4");
            assertEquals("0.80000000", signed("PUT", "/api/v3/order/amend/keepPriority",
                "symbol=CCCQQQ&newQty=0.8&orderId=" + id).json().path("amendedOrder").path("qty").asString());
            assertEquals("CANCELED", signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&orderId=" + id).text("status"));
            assertEquals(List.of("NEW NEW 0", "TRADE PARTIALLY_FILLED 0.4", "REPLACED PARTIALLY_FILLED 0.4",
                "CANCELED CANCELED 0.4"), reports(socket, 4));

            // An order by amount is known to be filled only when it closes.
            sell(other, "1");
            sell(other, "1");
            signed("POST", "/api/v3/order", "symbol=CCCQQQ&side=BUY&type=MARKET&quoteOrderQty=10.5");
            assertEquals(List.of("NEW NEW 0", "TRADE PARTIALLY_FILLED 1", "TRADE FILLED 1.5"), reports(socket, 3));
            other.delete("/api/v1/orders");
        }
    }

    private static void sell(final RestClient seller, final String quantity) throws Exception {
        assertEquals(200, seller.post("/api/v1/order",
            Map.of("market", "CCC_QQQ", "side", "SELL", "price", "7", "quantity", quantity)).status());
    }

    /** Returns the kind, status and executed quantity of the next reports, skipping balance updates. */
    private static List<String> reports(final WebSocketClient socket, final int count) throws Exception {
        final List<String> reports = new ArrayList<>();
        while (reports.size() < count) {
            final JsonNode event = socket.awaitReply().path("event");
            if ("executionReport".equals(event.path("e").asString())) {
                reports.add(event.path("x").asString() + ' ' + event.path("X").asString() + ' ' +
                    new BigDecimal(event.path("z").asString()).stripTrailingZeros().toPlainString());
            }
        }
        return reports;
    }

    @Test
    void shouldAnswerMessagesInOrderWithTheirIds() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            socket.send(message(1, "order.place", "symbol=CCCQQQ&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=6"));
            socket.send(message(2, "openOrders.cancelAll", "symbol=CCCQQQ"));
            socket.send("{\"id\":\"x\",\"method\":\"order.place\",\"params\":{\"symbol\":\"CCCQQQ\"}}");
            socket.send("{\"id\":4,\"method\":\"dance\"}");
            socket.send("{\"id\":5}");
            socket.send("{");
            socket.send(message(7, "session.logon", ""));
            socket.send("{\"id\":8,\"method\":\"account.status\"}");
            final List<String> responses = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                final JsonNode response = socket.awaitReply();
                responses.add(response.path("id").asString("null") + ' ' + response.path("status").asInt() + ' ' +
                    response.path("error").path("code").asInt());
            }
            assertEquals(List.of("1 200 0", "2 200 0", "x 400 -1102", "4 404 -1000", "5 400 -1102", "null 400 -1100", "7 200 0",
                "8 200 0"), responses);
        }
    }

    @Test
    void shouldReplaceAnOrderOrSayWhichHalfFailed() throws Exception {
        final String id = signed("POST", "/api/v3/order", LIMIT + "6").text("orderId");
        final String both = "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=";
        final Response broke = signed("POST", "/api/v3/order/cancelReplace", LIMIT + "9000000" + both + id);
        assertEquals("409 -2021 SUCCESS FAILURE", halves(broke));
        assertEquals("400 -2022 FAILURE NOT_ATTEMPTED",
            halves(signed("POST", "/api/v3/order/cancelReplace", LIMIT + "6" + both + id)));
        assertEquals("409 -2021 FAILURE SUCCESS", halves(signed("POST", "/api/v3/order/cancelReplace",
            LIMIT + "6" + both.replace("STOP_ON", "ALLOW") + id)));
        assertEquals(1, signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ").json().size());
    }

    @Test
    void shouldCheckTheNewOrderBeforeItCancelsTheOld() throws Exception {
        final String path = "/api/v3/order/cancelReplace";
        final String old = "&cancelOrderId=" + signed("POST", "/api/v3/order", LIMIT + "6").text("orderId");
        for (final String mode : List.of("STOP_ON_FAILURE", "ALLOW_FAILURE", "STOP_ON_FAILURE&cancelRestrictions=ONLY_NEW")) {
            assertEquals("Filter failure: NOTIONAL",
                signed("POST", path, LIMIT + "0.5" + old + "&cancelReplaceMode=" + mode).text("msg"));
        }
        assertEquals(1, signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ").json().size());
    }

    @Test
    void shouldCancelAboveTheOrderRateOnlyIfAsked() throws Exception {
        final RestClient shared = user;
        user = TestExchange.client(exchange.port()).newUser();
        try {
            signed("POST", "/api/v3/order", LIMIT + "6&newClientOrderId=same").ok();

            assertEquals("-1015", replaceAboveTheRate("").text("code"));
            assertEquals("-1015", replaceAboveTheRate("&orderRateLimitExceededMode=DO_NOTHING").text("code"));
            assertEquals(1, signed("GET", "/api/v3/openOrders", "").json().size());
            assertEquals("429 -2021 SUCCESS FAILURE", halves(replaceAboveTheRate("&orderRateLimitExceededMode=CANCEL_ONLY")));
            assertEquals(0, signed("GET", "/api/v3/openOrders", "").json().size());
        } finally {
            user = shared;
        }
    }

    /** Replaces an order until that is refused. Rejected lists use up the rate, which begins anew every 10 s. */
    private static Response replaceAboveTheRate(final String mode) throws Exception {
        final String rejected = "symbol=CCCQQQ&workingType=LIMIT&workingTimeInForce=GTC&workingSide=BUY&workingQuantity=1" +
            "&workingPrice=0.01&pendingSide=SELL&pendingQuantity=1&pendingAboveType=LIMIT_MAKER&pendingAbovePrice=25" +
            "&pendingBelowType=STOP_LOSS&pendingBelowStopPrice=18&listClientOrderId=";
        final Callable<Void> useUp = () -> {
            int status = 0;
            while (status != 429) {
                status = signed("POST", "/api/v3/orderList/otoco", rejected + UUID.randomUUID()).status();
            }
            return null;
        };
        Response response;
        do {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                threads.invokeAll(Collections.nCopies(16, useUp));
            }
            response = signed("POST", "/api/v3/order/cancelReplace", LIMIT + "6&cancelReplaceMode=STOP_ON_FAILURE" + mode +
                "&newClientOrderId=same&cancelOrigClientOrderId=same&cancelNewClientOrderId=" + UUID.randomUUID());
        } while (response.isOk());
        return response;
    }

    @Test
    void shouldEchoTheIdOfACancel() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            socket.send(message(1, "userDataStream.subscribe.signature", ""));
            socket.awaitReply();
            signed("POST", "/api/v3/order", LIMIT + "6&newClientOrderId=one").ok();
            final Response replaced = signed("POST", "/api/v3/order/cancelReplace", LIMIT + "6&newClientOrderId=two" +
                "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=one&cancelNewClientOrderId=end-one").ok();
            assertEquals("end-one", replaced.json().at("/cancelResponse/clientOrderId").asString());
            final Response cancelled =
                signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&origClientOrderId=two&newClientOrderId=end-two").ok();
            assertEquals("two end-two", cancelled.text("origClientOrderId") + ' ' + cancelled.text("clientOrderId"));

            final List<String> ids = new ArrayList<>();
            while (ids.size() < 2) {
                final JsonNode event = socket.awaitReply().path("event");
                if ("CANCELED".equals(event.path("x").asString())) {
                    ids.add(event.path("C").asString() + ' ' + event.path("c").asString());
                }
            }
            assertEquals(List.of("one end-one", "two end-two"), ids);
        }
        final String list = "symbol=CCCQQQ&orderListId=" + signed("POST", "/api/v3/order/oco",
            "symbol=CCCQQQ&side=BUY&quantity=1&price=2&stopPrice=900&listClientOrderId=named").ok().text("orderListId");
        assertEquals("-2039", signed("DELETE", "/api/v3/orderList", list + "&listClientOrderId=other").text("code"));
        assertEquals(List.of("end", "end"), signed("DELETE", "/api/v3/orderList", list + "&newClientOrderId=end").json()
            .path("orderReports").findValuesAsString("clientOrderId"));
    }

    @Test
    void shouldPageThroughTradesWithoutLosingAny() throws Exception {
        exchange.defineAssets("PPP");
        exchange.defineMarket("PPP", "QQQ");
        final RestClient shared = user;
        user = TestExchange.client(exchange.port()).newUser();
        try {
            final List<String> orderIds = new ArrayList<>();
            long timeMs = 0;
            for (int i = 0; i < 6; i++) {
                final long lastMs = timeMs;
                TestExchange.await(() -> System.currentTimeMillis() > lastMs + 1);
                final Response order = signed("POST", "/api/v3/order",
                    "symbol=PPPQQQ&type=LIMIT&timeInForce=GTC&quantity=1&price=2&side=" + (i % 2 == 0 ? "BUY" : "SELL")).ok();
                orderIds.add(order.text("orderId"));
                timeMs = order.json().path("transactTime").asLong();
            }
            assertEquals(List.of("1", "1", "2", "2"),
                signed("GET", "/api/v3/myTrades", "symbol=PPPQQQ&fromId=1&limit=3").json().findValuesAsString("id"));
            assertEquals(List.of("3", "3"),
                signed("GET", "/api/v3/myTrades", "symbol=PPPQQQ&limit=1").json().findValuesAsString("id"));
            assertEquals(4, user.get("/api/v1/user/trades?market=PPP_QQQ&limit=3").ok().json().size());
            assertEquals(List.of(orderIds.getLast()),
                user.get("/api/v1/orders?status=all&after=" + orderIds.get(4)).ok().json().findValuesAsString("order_id"));

            final String trades = "/api/v3/aggTrades?symbol=PPPQQQ&";
            assertEquals(List.of("2", "3"), user.get(trades + "limit=2&endTime=" + timeMs).json().findValuesAsString("a"));
            assertEquals(List.of("2"), user.get(trades + "limit=1&endTime=" + (timeMs - 1)).json().findValuesAsString("a"));
            assertEquals(List.of("1"), user.get(trades + "limit=1&startTime=0&endTime=" + timeMs).json().findValuesAsString("a"));
            assertEquals(List.of("3"), user.get(trades + "fromId=1&startTime=" + timeMs).json().findValuesAsString("a"));
        } finally {
            user = shared;
        }
    }

    @Test
    void shouldHonourTheOptionsOfQueriesAndConnections() throws Exception {
        assertEquals(0, user.get("/api/v3/exchangeInfo?permissions=MARGIN").ok().json().path("symbols").size());
        assertEquals("[]", user.get("/api/v3/exchangeInfo?permissions=SPOT&showPermissionSets=false").ok().json()
            .at("/symbols/0/permissionSets").toString());
        assertEquals(1, signed("GET", "/sapi/v1/asset/assetDetail", "asset=CCC").ok().json().size());
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3?returnRateLimits=false")) {
            socket.send("{\"id\":1,\"method\":\"v3/ping\"}");
            assertEquals("{\"id\":1,\"status\":200,\"result\":{}}", socket.awaitReply().toString());
            socket.send("{\"id\":2,\"method\":\"ping\",\"params\":{\"returnRateLimits\":true}}");
            assertTrue(socket.awaitReply().has("rateLimits"));
        }
    }

    @Test
    void shouldReportTheFillsOfAnOrderByAmountInOrderWithThoseOfItsMakers() throws Exception {
        exchange.defineAssets("SSS");
        exchange.defineMarket("SSS", "QQQ");
        final RestClient shared = user;
        user = TestExchange.client(exchange.port()).newUser();
        final String ask = "symbol=SSSQQQ&side=SELL&type=LIMIT&timeInForce=GTC&price=10&quantity=";
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            signed("POST", "/api/v3/order", ask + "2").ok();
            final String id = signed("POST", "/api/v3/order", ask + "5").ok().text("orderId");
            socket.send(message(1, "userDataStream.subscribe.signature", ""));
            socket.awaitReply();

            signed("POST", "/api/v3/order", "symbol=SSSQQQ&side=BUY&type=MARKET&quoteOrderQty=30").ok();

            assertEquals(List.of("NEW NEW 0", "TRADE FILLED 2", "TRADE PARTIALLY_FILLED 2", "TRADE PARTIALLY_FILLED 1",
                "TRADE FILLED 3"), reports(socket, 5));
            // An amend to the executed quantity or less closes the order, which keeps its quantity.
            final JsonNode closed = signed("PUT", "/api/v3/order/amend/keepPriority", "symbol=SSSQQQ&newQty=0.5&orderId=" + id)
                .ok().json().path("amendedOrder");
            assertEquals("CANCELED 5.00000000", closed.path("status").asString() + ' ' + closed.path("qty").asString());
        } finally {
            user = shared;
        }
    }

    @Test
    void shouldAnswerACancelWithTheAmendThatCameBeforeIt() throws Exception {
        for (int round = 0; round < 20; round++) {
            final String name = "symbol=CCCQQQ&orderId=" +
                signed("POST", "/api/v3/order", LIMIT + "6&newClientOrderId=first").ok().text("orderId");
            final String rename = name + "&newQty=0.5&newClientOrderId=second";
            final CompletableFuture<Response> amend = CompletableFuture.supplyAsync(
                () -> assertDoesNotThrow(() -> signed("PUT", "/api/v3/order/amend/keepPriority", rename)));

            final Response cancelled = signed("DELETE", "/api/v3/order", name).ok();

            assertEquals(amend.get().isOk() ? "second 0.50000000" : "first 1.00000000",
                cancelled.text("origClientOrderId") + ' ' + cancelled.text("origQty"));
        }
    }

    private static String halves(final Response response) throws Exception {
        final JsonNode data = response.json().path("data");
        return response.status() + " " + response.json().path("code").asInt() + ' ' + data.path("cancelResult").asString() + ' ' +
            data.path("newOrderResult").asString();
    }

    @Test
    void shouldTakeABracketAsOneRequestAndTellWhatBecomesOfIt() throws Exception {
        final RestClient other = TestExchange.client(exchange.port()).newUser();
        final String bracket = "symbol=CCCQQQ&listClientOrderId=plan&workingType=LIMIT&workingTimeInForce=GTC&workingSide=BUY" +
            "&workingQuantity=1&workingPrice=20&workingClientOrderId=entry&pendingSide=SELL&pendingQuantity=1" +
            "&pendingAboveType=LIMIT_MAKER&pendingAbovePrice=25&pendingAboveClientOrderId=profit" +
            "&pendingBelowType=STOP_LOSS&pendingBelowStopPrice=18&pendingBelowClientOrderId=stop";
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            socket.send(message(1, "userDataStream.subscribe.signature", ""));
            socket.awaitReply();
            final JsonNode list = signed("POST", "/api/v3/orderList/otoco", bracket).json();
            final long listId = list.path("orderListId").asLong();
            assertEquals("OTO EXECUTING plan entry profit stop", list.path("contingencyType").asString() + ' ' +
                list.path("listOrderStatus").asString() + ' ' + list.path("listClientOrderId").asString() + ids(list));
            assertEquals("EXECUTING entry profit stop", shown("orderListId=" + listId));
            assertEquals(listId, signed("GET", "/api/v3/openOrderList", "").json().path(0).path("orderListId").asLong());

            assertEquals(200, other.post("/api/v1/order",
                Map.of("market", "CCC_QQQ", "side", "SELL", "price", "20", "quantity", "1")).status());
            assertEquals(200, other.post("/api/v1/order",
                Map.of("market", "CCC_QQQ", "side", "BUY", "price", "25", "quantity", "1")).status());

            assertEquals("ALL_DONE entry profit stop", shown("origClientOrderId=plan"));
            final JsonNode all = signed("GET", "/api/v3/allOrderList", "").json();
            assertEquals(listId, all.path(all.size() - 1).path("orderListId").asLong());
            assertEquals(0, signed("GET", "/api/v3/openOrderList", "").json().size());
            final JsonNode trades = signed("GET", "/api/v3/myTrades", "symbol=CCCQQQ").json();
            assertEquals(listId, trades.path(trades.size() - 1).path("orderListId").asLong());
            assertEquals(List.of("NEW NEW 0", "NEW NEW 0", "NEW NEW 0", "TRADE FILLED 1", "NEW NEW 0", "NEW NEW 0", "NEW NEW 0",
                "TRADE FILLED 1", "EXPIRED EXPIRED 0"), reports(socket, 9));
        }
    }

    @Test
    void shouldReportBeginAndEndOfOrderLists() throws Exception {
        final String pair = "symbol=CCCQQQ&side=BUY&quantity=1&belowType=LIMIT_MAKER&belowPrice=2&belowClientOrderId=low" +
            "&aboveType=STOP_LOSS_LIMIT&aboveStopPrice=900&abovePrice=901&aboveClientOrderId=high&listClientOrderId=";
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            // Only PostgreSQL has the id of the early list. Nothing but the report of its end may wait for that.
            exchange.stopConsumers();
            try {
                final Response early = signed("POST", "/api/v3/orderList/oco", pair + "early").ok();
                socket.send(message(1, "userDataStream.subscribe.signature", ""));
                assertEquals(200, socket.awaitReply().path("status").asInt());
                signed("DELETE", "/api/v3/orderList", "symbol=CCCQQQ&orderListId=" + early.text("orderListId"));
                assertEquals(List.of("CANCELED CANCELED 0", "CANCELED CANCELED 0"), reports(socket, 2));
            } finally {
                exchange.startConsumers();
            }
            assertEquals("early OCO ALL_DONE ALL_DONE [low, high]", listStatus(socket));

            signed("POST", "/api/v3/orderList/oco", pair + "late");
            signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ");
            assertEquals("late OCO EXEC_STARTED EXECUTING [low, high]", listStatus(socket));
            assertEquals("late OCO ALL_DONE ALL_DONE [low, high]", listStatus(socket));
        }
    }

    private static String listStatus(final WebSocketClient socket) throws Exception {
        JsonNode event = socket.awaitReply().path("event");
        while (!"listStatus".equals(event.path("e").asString())) {
            event = socket.awaitReply().path("event");
        }
        return event.path("C").asString() + ' ' + event.path("c").asString() + ' ' + event.path("l").asString() + ' ' +
            event.path("L").asString() + ' ' + event.path("O").findValuesAsString("c");
    }

    private static String ids(final JsonNode list) {
        final StringBuilder ids = new StringBuilder();
        list.path("orders").forEach(order -> ids.append(' ').append(order.path("clientOrderId").asString()));
        return ids.toString();
    }

    private static String shown(final String name) throws Exception {
        final JsonNode list = signed("GET", "/api/v3/orderList", name).json();
        return list.path("listOrderStatus").asString() + ids(list);
    }

    @Test
    void shouldCancelAPairByEitherOfItsIds() throws Exception {
        final String pair = "symbol=CCCQQQ&side=BUY&quantity=1&belowType=LIMIT_MAKER&belowPrice=2&aboveType=STOP_LOSS_LIMIT" +
            "&aboveStopPrice=900&abovePrice=901&listClientOrderId=pair";
        final Response first = signed("POST", "/api/v3/orderList/oco", pair);
        assertEquals(200, first.status(), first.body());
        assertEquals(2, signed("DELETE", "/api/v3/orderList", "symbol=CCCQQQ&orderListId=" + first.text("orderListId")).json()
            .path("orderReports").size());
        signed("POST", "/api/v3/orderList/oco", pair);
        assertEquals("CANCELED", signed("DELETE", "/api/v3/orderList", "symbol=CCCQQQ&listClientOrderId=pair").json()
            .path("orderReports").path(1).path("status").asString());
        assertEquals(-2011, signed("DELETE", "/api/v3/orderList", "symbol=CCCQQQ&listClientOrderId=pair").json()
            .path("code").asInt());
        assertEquals(-2013, signed("GET", "/api/v3/orderList", "orderListId=999999").json().path("code").asInt());
        assertEquals(-2010, signed("POST", "/api/v3/orderList/oco", pair.replace("LIMIT_MAKER", "LIMIT")).json()
            .path("code").asInt());

        // The legacy OCO endpoint.
        final JsonNode older = signed("POST", "/api/v3/order/oco",
            "symbol=CCCQQQ&side=BUY&quantity=1&price=2&stopPrice=900&stopLimitPrice=901&stopLimitTimeInForce=GTC").json();
        assertEquals("OCO", older.path("contingencyType").asString(), older.toString());
        final long orderId = older.path("orders").path(0).path("orderId").asLong();
        assertEquals(older.path("orderListId"),
            signed("GET", "/api/v3/order", "symbol=CCCQQQ&orderId=" + orderId).json().path("orderListId"));
        assertEquals(2, signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ").json().size());
    }

    @Test
    void shouldTakeAFormThatChangesSomethingOnce() throws Exception {
        final String form = timed(LIMIT + "5");
        final String target = "/api/v3/order?" + form + "&signature=" + RestClient.sign(user.apiSecret(), form);
        assertEquals(200, send("POST", target, "").status());
        assertEquals("Duplicate order sent.", send("POST", target, "").text("msg"));
        assertEquals(1, signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ").json().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        POST /api/v3/order            | side=BUY&type=LIMIT&quantity=1&price=2&timeinForce=IOC  | -1104 | 'timeinForce'
        POST /api/v3/order            | side=BUY&type=LIMIT&quantity=1&price=2&stopPrice=3      | -1106 | stopPrice
        POST /api/v3/order            | side=BUY&type=MARKET&quantity=1&newOrderRespType=ALL    | -1100 | newOrderRespType
        POST /api/v3/order            | side=BUY&type=STOP_LOSS&quantity=1                      | -1102 | trailingDelta
        POST /api/v3/order            | side=BUY&type=LIMIT&quantity=1&price=2&timeInForce=GTD  | -1115 | timeInForce
        POST /api/v3/order/test       | side=BUY&type=LIMIT&quantity=1&price=0.5                | -1013 | NOTIONAL
        POST /api/v3/order/oco        | side=BUY&quantity=1&price=2&stopPrice=9&stopLimitprice=9 | -1104 | stopLimitprice
        POST /api/v3/orderList/oco    | side=BUY&quantity=1&aboveType=LIMIT_MAKER               | -1102 | abovePrice
        DELETE /api/v3/openOrders     | side=BUY                                                | -1104 | side
        DELETE /api/v3/order          | orderId=1&cancelRestrictions=ONLY_OLD                   | -1100 | cancelRestrictions
        GET /api/v3/depth             | symbolStatus=HALT                                       | -1220 | symbolStatus
        GET /api/v3/ticker/24hr       | type=SMALL                                              | -1100 | type
        GET /api/v3/account           | omitZeroBalances=1                                      | -1100 | omitZeroBalances
        POST /sapi/v3/asset/dance     | limit=1                                                 | -1000 | /sapi/v3/asset/dance
        GET /api/v3/dance             | limit=1                                                 | -1000 | GET /api/v3/dance
        """)
    void shouldRefuseWhatItWouldIgnoreAndNameIt(final String route, final String parameters, final int code, final String name)
        throws Exception {
        final Response response = signed(route.split(" ")[0], route.split(" ")[1], "symbol=CCCQQQ&" + parameters);
        assertEquals(code, response.json().path("code").asInt(), response.body());
        assertTrue(response.text("msg").contains(name), response.body());
    }

    @Test
    void shouldTakeMicrosecondsAndFractionsOfAWindow() throws Exception {
        final String query = "recvWindow=5000.0&timestamp=" + System.currentTimeMillis() * 1_000;
        send("GET", "/api/v3/account?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query), "").ok();
        assertEquals(0, user.get("/api/v3/exchangeInfo?symbolStatus=HALT").ok().json().path("symbols").size());
    }

    @Test
    void shouldSpellALevelAlikeInSnapshotsAndStreams() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws/cccqqq@depth/cccqqq@dept")) {
            assertEquals("UNKNOWN_STREAM", socket.awaitReply().path("error").path("code").asString());
            socket.send("{\"method\":\"SET_PROPERTY\",\"params\":[\"combined\",true],\"id\":1}");
            socket.awaitReply();
            final String id = signed("POST", "/api/v3/order", LIMIT + "8.5").text("orderId");
            TestExchange.await(() -> user.get("/api/v3/depth?symbol=CCCQQQ").body().contains("[\"8.50000000\",\"1.00000000\"]"));
            signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&orderId=" + id).ok();
            TestExchange.await(() -> socket.awaitStream("cccqqq@depth").toString().contains("[\"8.50000000\",\"0.00000000\"]"));
        }
    }

    @Test
    void shouldReportOnceAndNotAfterALogout() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            socket.send(message(1, "session.logon", ""));
            for (final String method : List.of("userDataStream.subscribe", "userDataStream.subscribe", "session.logout")) {
                socket.send("{\"id\":2,\"method\":\"" + method + "\",\"params\":null}");
            }
            socket.awaitReply();
            assertEquals(200, socket.awaitReply().path("status").asInt());
            assertEquals(-2035, socket.awaitReply().at("/error/code").asInt());
            assertEquals("false", socket.awaitReply().at("/result/userDataStream").asString());
            assertEquals("eventStreamTerminated", socket.awaitReply().at("/event/e").asString());
        }
    }

    @Test
    void shouldShowAnOrderOfAnotherProtocolInItsOwnWords() throws Exception {
        final String id = user.post("/api/v1/order",
            Map.of("market", "CCC_QQQ", "side", "BUY", "price", "3", "quantity", "1", "time_in_force", "DAY")).text("order_id");
        final String name = "symbol=CCCQQQ&origClientOrderId=bourse-" + id;
        assertEquals("GTC", signed("GET", "/api/v3/order", name).text("timeInForce"));
        assertEquals(-2039, signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&origClientOrderId=other&orderId=" + id).json()
            .path("code").asInt());
        assertEquals("bourse-" + id,
            signed("DELETE", "/api/v3/order", name + "&cancelRestrictions=ONLY_NEW").text("clientOrderId"));
        assertEquals("CANCELED", signed("GET", "/api/v3/order", name).text("status"));
    }

    @Test
    void shouldGiveAnAmendedOrderItsNewId() throws Exception {
        signed("POST", "/api/v3/order", LIMIT + "3&newClientOrderId=before");

        final JsonNode amended = signed("PUT", "/api/v3/order/amend/keepPriority",
            "symbol=CCCQQQ&newQty=0.5&origClientOrderId=before&newClientOrderId=after").json().path("amendedOrder");

        assertEquals("before after",
            amended.path("origClientOrderId").asString() + " " + amended.path("clientOrderId").asString());
        assertEquals("after", signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&origClientOrderId=after").text("clientOrderId"));
    }

    @Test
    void shouldNeverRaiseAnOrderByAmendsThatRace() throws Exception {
        for (int round = 0; round < 10; round++) {
            final String name = "symbol=CCCQQQ&orderId=" + signed("POST", "/api/v3/order", LIMIT + "3").text("orderId");
            try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
                for (final String quantity : List.of("0.5", "0.6", "0.7", "0.8")) {
                    senders.submit(() -> signed("PUT", "/api/v3/order/amend/keepPriority", name + "&newQty=" + quantity));
                }
            }
            assertEquals("-2038", signed("PUT", "/api/v3/order/amend/keepPriority", name + "&newQty=0.9").text("code"));
            assertEquals("0.50000000", signed("DELETE", "/api/v3/order", name).text("origQty"));
        }
    }

    @Test
    void shouldTestAnOrderAgainstThePriceBand() throws Exception {
        final RestClient operator = exchange.operator();
        exchange.defineAssets("BND");
        operator.post("/api/v1/admin/markets", Map.of("symbol", "BND_QQQ", "base", "BND", "quote", "QQQ", "tick_size", "0.01",
            "step_size", "0.001", "price_band_bps", 1_000, "reference_price", "100")).ok();
        final String order = "symbol=BNDQQQ&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=";
        assertEquals("{}", signed("POST", "/api/v3/order/test", order + "110").body());
        assertEquals("Filter failure: PERCENT_PRICE", signed("POST", "/api/v3/order/test", order + "110.01").text("msg"));
        final String rules = "/api/v3/executionRules?symbol=BNDQQQ";
        assertEquals("{\"symbolRules\":[{\"symbol\":\"BNDQQQ\",\"rules\":[]}]}", user.get(rules).body());

        operator.post("/api/v1/admin/markets/BND_QQQ/rules", Map.of("price_band_mode", "EXPIRE")).ok();
        assertEquals("{}", signed("POST", "/api/v3/order/test", order + "110.01").body());
        TestExchange.await(() -> "1.1000".equals(user.get(rules).json().at("/symbolRules/0/rules/0/bidLimitMultUp").asString()));
    }

    @Test
    void shouldAnswerInMicrosecondsIfAsked() throws Exception {
        final long fromUs = System.currentTimeMillis() * 1_000;
        final Function<String, HttpRequest.Builder> time =
            unit -> user.request("GET", "/api/v3/time", "").header("X-MBX-TIME-UNIT", unit);
        assertTrue(user.send(time.apply("MICROSECOND")).json().path("serverTime").asLong() >= fromUs);
        assertEquals("-1130", user.send(time.apply("SECOND")).text("code"));
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3?timeUnit=microsecond")) {
            socket.send(message(1, "session.logon", ""));
            assertTrue(socket.awaitReply().at("/result/authorizedSince").asLong() >= fromUs);
            socket.send("{\"id\":2,\"method\":\"userDataStream.subscribe\"}");
            socket.awaitReply();
            final Response placed = signed("POST", "/api/v3/order", LIMIT + "3");
            final JsonNode report = socket.awaitReply().path("event");
            assertEquals(placed.text("transactTime") + "000 " + placed.text("orderId") + " -1",
                report.path("T") + " " + report.path("i") + " " + report.path("t"));
            signed("DELETE", "/api/v3/order", "symbol=CCCQQQ&orderId=" + placed.text("orderId")).ok();
        }
    }

    /** The typed decoders of nautilus_trader refuse a whole response if one of these is missing or has another type. */
    @Test
    void shouldHaveTheFieldsThatTypedClientsRequire() throws Exception {
        final JsonNode info = send("GET", "/api/v3/exchangeInfo", "").json();
        assertTypes("timezone:STRING serverTime:NUMBER rateLimits:ARRAY exchangeFilters:ARRAY", info);
        assertTypes("symbol,status,baseAsset,quoteAsset:STRING baseAssetPrecision,quotePrecision,quoteAssetPrecision:NUMBER " +
            "orderTypes,filters,permissions:ARRAY icebergAllowed,ocoAllowed,quoteOrderQtyMarketAllowed,allowTrailingStop," +
            "isSpotTradingAllowed,isMarginTradingAllowed:BOOLEAN", info.path("symbols").path(0));
        assertTypes("makerCommission,takerCommission,buyerCommission,sellerCommission,updateTime:NUMBER accountType:STRING " +
            "canTrade,canWithdraw,canDeposit:BOOLEAN balances,permissions:ARRAY", signed("GET", "/api/v3/account", "").json());
        assertTypes("symbol,makerCommission,takerCommission:STRING", signed("GET", "/sapi/v1/asset/tradeFee", "").json().path(0));
        assertTypes("symbol,lastPrice,openPrice,highPrice,lowPrice,volume:STRING openTime,closeTime,firstId,lastId,count:NUMBER",
            send("GET", "/api/v3/ticker/24hr", "").json().path(0));
    }

    /** nautilus_trader drops a market whose maximum in NOTIONAL is beyond its numbers, but prefers MIN_NOTIONAL. */
    @Test
    void shouldAddTheOlderFilterIfTheLargestValueIsBeyondSomeClients() throws Exception {
        final String info = "/api/v3/exchangeInfo?symbol=CCCQQQ";
        final String rules = "/api/v1/admin/markets/CCC_QQQ/rules";
        assertEquals("{\"filterType\":\"MIN_NOTIONAL\",\"minNotional\":\"1.00000000\"," +
            "\"maxNotional\":\"2305843009213.69395100\",\"applyToMarket\":false,\"avgPriceMins\":0}",
            user.get(info).json().findParents("filterType").getLast().toString());
        try {
            exchange.operator().post(rules, Map.of("max_notional", "9000000000")).ok();
            TestExchange.await(() -> !user.get(info).ok().body().contains("MIN_NOTIONAL"));
            assertEquals(List.of("9000000000.00000000"), user.get(info).json().findValuesAsString("maxNotional"));
        } finally {
            exchange.operator().post(rules, Map.of("max_notional", "2305843009213.693951")).ok();
        }
    }

    /** nautilus_trader sends both ids of an order, a content type without a body, and the number of a subscription as text. */
    @Test
    void shouldTakeTheRequestsOfNautilusTrader() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
            socket.send(message(1, "session.logon", ""));
            socket.awaitReply();
            socket.send("{\"id\":\"2\",\"method\":\"userDataStream.subscribe\",\"params\":{}}");
            final String subscription = socket.awaitReply().at("/result/subscriptionId").toString();
            socket.send("{\"id\":\"3\",\"method\":\"userDataStream.unsubscribe\",\"params\":{\"subscriptionId\":\"" +
                subscription + "\"}}");
            final JsonNode ended = socket.awaitReply();
            assertEquals("\"3\" 200", ended.path("id") + " " + ended.path("status"), ended::toString);
        }
        final String id = "O-20260101-000000-001-000-1";
        final String query = timed("symbol=CCCQQQ&origClientOrderId=" + id + "&orderId=" +
            signed("POST", "/api/v3/order", LIMIT + "3&newClientOrderId=" + id).text("orderId"));
        final String target = "/api/v3/order?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query);
        assertEquals("CANCELED", user.send(user.request("DELETE", target, "")
            .header("X-MBX-APIKEY", user.apiKey()).setHeader("Content-Type", "application/json")).text("status"));
    }

    /** hummingbot lists a market by its permission sets, and recognises three errors by code and text. */
    @Test
    void shouldSayWhatHummingbotLooksFor() throws Exception {
        assertEquals("[[\"SPOT\"]]", send("GET", "/api/v3/exchangeInfo", "").json().at("/symbols/0/permissionSets").toString());
        final String unknown = "symbol=CCCQQQ&origClientOrderId=x-MG43PCSNBCCQQ";
        assertEquals("{\"code\":-2013,\"msg\":\"Order does not exist.\"}", signed("GET", "/api/v3/order", unknown).body());
        assertEquals("{\"code\":-2011,\"msg\":\"Unknown order sent.\"}", signed("DELETE", "/api/v3/order", unknown).body());
        final String late = "timestamp=" + (System.currentTimeMillis() - 20_000);
        final Response response =
            send("GET", "/api/v3/account?" + late + "&signature=" + RestClient.sign(user.apiSecret(), late), "");
        assertTrue(response.body().contains("-1021") && response.text("msg").startsWith("Timestamp for this request"),
            response.body());
    }

    /** freqtrade enters its stop at the exchange, reads it, and cancels it before it sells. */
    @Test
    void shouldKeepTheStopOfFreqtradeAndItsLabels() throws Exception {
        final Response entered = signed("POST", "/api/v3/order", "symbol=CCCQQQ&side=BUY&type=STOP_LOSS_LIMIT&timeInForce=GTC" +
            "&quantity=2&stopPrice=900&price=901&newOrderRespType=FULL&strategyId=5&strategyType=1000000");
        final String name = "symbol=CCCQQQ&orderId=" + entered.text("orderId");
        for (final Response order : List.of(entered, signed("GET", "/api/v3/order", name),
            signed("DELETE", "/api/v3/order", name),
            signed("GET", "/api/v3/order", name))) {
            assertEquals(List.of("900.00000000", "5", "1000000"),
                List.of(order.text("stopPrice"), order.text("strategyId"), order.text("strategyType")), order.body());
        }
    }

    @Test
    void shouldShowWhenAnOpenOrderLastChanged() throws Exception {
        final Response entered =
            signed("POST", "/api/v3/order", "symbol=CCCQQQ&side=BUY&type=LIMIT&timeInForce=GTC&quantity=9&price=1");
        final String name = "symbol=CCCQQQ&orderId=" + entered.text("orderId");
        TestExchange.await(() -> System.currentTimeMillis() > entered.json().path("transactTime").asLong() + 1);
        final Response amended = signed("PUT", "/api/v3/order/amend/keepPriority", name + "&newQty=8");

        final Response order = signed("GET", "/api/v3/order", name);

        assertEquals(List.of(entered.text("transactTime"), amended.text("transactTime")),
            List.of(order.text("time"), order.text("updateTime")));
        signed("DELETE", "/api/v3/order", name);
    }

    private static void assertTypes(final String expected, final JsonNode object) {
        for (final String group : expected.split(" ")) {
            for (final String name : group.split(":")[0].split(",")) {
                assertEquals(group.split(":")[1], object.path(name).getNodeType().name(), name);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"&stopPrice=900", ""})
    void shouldShowThatAStopWaits(final String activation) throws Exception {
        exchange.trade("CCC", "QQQ", "8");
        final String name = "symbol=CCCQQQ&orderId=" + signed("POST", "/api/v3/order",
            "symbol=CCCQQQ&side=BUY&type=STOP_LOSS&quantity=1&trailingDelta=100" + activation).text("orderId");
        for (int i = 0; i < 2; i++) {
            final Response order = signed("GET", "/api/v3/order", name);
            assertEquals("false -1 100",
                order.text("isWorking") + ' ' + order.text("workingTime") + ' ' + order.text("trailingDelta"));
            signed("DELETE", "/api/v3/order", name);
        }
    }

    @Test
    void shouldSellForAnAmount() throws Exception {
        final RestClient other = TestExchange.client(exchange.port()).newUser();
        other.post("/api/v1/order", Map.of("market", "CCC_QQQ", "side", "BUY", "price", "8", "quantity", "2")).ok();
        final Response sold = signed("POST", "/api/v3/order", "symbol=CCCQQQ&side=SELL&type=MARKET&quoteOrderQty=10");
        assertEquals("FILLED 1.25000000 10.00000000",
            sold.text("status") + ' ' + sold.text("executedQty") + ' ' + sold.text("cummulativeQuoteQty"));
        assertEquals("1.25",
            other.delete("/api/v1/order?order_id=" + other.get("/api/v1/orders").json().at("/0/order_id").asString())
            .text("executed_quantity"));
    }

    /** A taker arrives at about the same time as the cancel. */
    @Test
    void shouldAnswerACancelWithTheRealEndOfItsOrder() throws Exception {
        final RestClient other = TestExchange.client(exchange.port()).newUser();
        for (int round = 0; round < 40; round++) {
            final String name = "symbol=CCCQQQ&orderId=" + signed("POST", "/api/v3/order", LIMIT + "7").text("orderId");
            final Map<String, String> taker = Map.of("market", "CCC_QQQ", "side", "SELL", "price", "7", "time_in_force", "IOC",
                "quantity", round % 4 == 0 ? "1" : "0.5");
            final CompletableFuture<Response> taken = CompletableFuture.supplyAsync(() -> other.post("/api/v1/order", taker));
            final boolean isAll = round % 2 == 0;
            final JsonNode response = isAll ? signed("DELETE", "/api/v3/openOrders", "symbol=CCCQQQ").json().path(0) :
                signed("DELETE", "/api/v3/order", name + "&cancelRestrictions=ONLY_NEW").json();
            final BigDecimal traded = new BigDecimal(taken.get().ok().text("executed_quantity"));
            if (response.has("status")) {
                assertEquals(0, traded.compareTo(new BigDecimal(response.path("executedQty").asString())), response::toString);
                assertTrue(isAll || traded.signum() == 0, response::toString);
            } else {
                assertTrue(traded.signum() > 0, response::toString);
                signed("DELETE", "/api/v3/order", name);
            }
        }
    }
}
