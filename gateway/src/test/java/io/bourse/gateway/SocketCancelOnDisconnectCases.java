package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Cancel on disconnect for the orders of a connection of the WebSocket API. */
@Timeout(120)
abstract class SocketCancelOnDisconnectCases {
    private static final String ENABLE = "session.cancelOnDisconnect";
    private static final String ORDER = "'symbol':'CQ','side':'BUY','type':'LIMIT_MAKER','price':9,'quantity':1";
    private static final AtomicLong TIMESTAMP_MS = new AtomicLong();

    private static TestExchange exchange;

    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("C", "Q");
        exchange.defineMarket("C", "Q");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void createUser() throws Exception {
        user = exchange.trader("C", "Q");
    }

    @Test
    void shouldCancelTheOrdersAndListsThatFollowTheRequest() throws Exception {
        try (WebSocketClient socket = loggedOn(exchange.port())) {
            place(socket, "before");
            succeed(socket, ENABLE, "");
            place(socket, "after");
            succeed(socket, "orderList.place.oto", "'symbol':'CQ','workingType':'LIMIT_MAKER','workingSide':'BUY'," +
                "'workingPrice':8,'workingQuantity':1,'pendingType':'MARKET','pendingSide':'SELL','pendingQuantity':1");
            assertEquals(4, openOrders().size());
        }
        TestExchange.await(() -> openOrders().equals(List.of("before")));
    }

    @Test
    void shouldCancelOrdersThatAreStillOnTheirWay() throws Exception {
        try (WebSocketClient socket = loggedOn(exchange.port())) {
            succeed(socket, ENABLE, "");
            place(socket, "first");
            for (int i = 0; i < 20; i++) {
                socket.send(message("order.place", ORDER));
            }
        }
        TestExchange.await(() -> !openOrders().contains("first"));
        assertEquals(List.of(), openOrders());
    }

    @Test
    void shouldKeepTheOrdersOfAClientThatReturnsInTheGracePeriod() throws Exception {
        try (WebSocketClient first = loggedOn(exchange.port())) {
            succeed(first, ENABLE, "'sessionId':7,'gracePeriod':60000");
            place(first, "kept");
        }
        try (WebSocketClient second = loggedOn(exchange.port()); WebSocketClient third = loggedOn(exchange.port())) {
            succeed(second, ENABLE, "'sessionId':7");
            succeed(third, ENABLE, "'sessionId':7");
            assertEquals(1008, second.awaitClose());
            assertEquals(List.of("kept"), openOrders());
        }
        TestExchange.await(() -> openOrders().isEmpty());
    }

    /** The grace period outlasts the gateway, so only the members can cancel the order. */
    @Test
    @Tag("protocols")
    void shouldCancelWhenTheGatewayIsGone() throws Exception {
        try (Gateway gateway = exchange.launchGateway(2)) {
            TestExchange.await(() -> TestExchange.client(gateway.port()).get("/api/v1/ready").isOk());
            try (WebSocketClient socket = loggedOn(gateway.port())) {
                succeed(socket, ENABLE, "'gracePeriod':300000");
                place(socket, "orphan");
            }
        }
        TestExchange.await(() -> openOrders().isEmpty());
    }

    @Test
    void shouldRejectWhatItCannotHonour() throws Exception {
        try (WebSocketClient anonymous = new WebSocketClient(exchange.port(), "/ws-api/v3");
            WebSocketClient socket = loggedOn(exchange.port())) {
            assertEquals(-1102, call(anonymous, ENABLE, "").at("/error/code").asInt());
            assertEquals(-1130, call(socket, ENABLE, "'gracePeriod':300001").at("/error/code").asInt());
            assertEquals(-1104, call(socket, ENABLE, "'grace':1").at("/error/code").asInt());
            succeed(socket, ENABLE, "");
            assertEquals(-2035, call(socket, ENABLE, "").at("/error/code").asInt());

            user = exchange.trader("Q");
            logOn(socket);
            assertEquals(-1106, call(socket, "order.place", ORDER).at("/error/code").asInt());
        }
    }

    private List<String> openOrders() {
        return ok(user.get("/api/v1/orders")).json().findValuesAsString("client_order_id");
    }

    private WebSocketClient loggedOn(final int port) throws Exception {
        final WebSocketClient socket = new WebSocketClient(port, "/ws-api/v3");
        logOn(socket);
        return socket;
    }

    private void logOn(final WebSocketClient socket) throws Exception {
        final long nowMs = TIMESTAMP_MS.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        succeed(socket, "session.logon", "'apiKey':'" + user.apiKey() + "','timestamp':" + nowMs + ",'signature':'" +
            RestClient.sign(user.apiSecret(), "apiKey=" + user.apiKey() + "&timestamp=" + nowMs) + "'");
    }

    private static void place(final WebSocketClient socket, final String clientOrderId) throws Exception {
        succeed(socket, "order.place", ORDER + ",'newClientOrderId':'" + clientOrderId + "'");
    }

    private static void succeed(final WebSocketClient socket, final String method, final String params) throws Exception {
        final JsonNode reply = call(socket, method, params);
        assertEquals(200, reply.path("status").asInt(), reply::toString);
    }

    private static JsonNode call(final WebSocketClient socket, final String method, final String params) throws Exception {
        socket.send(message(method, params));
        return socket.awaitReply();
    }

    private static String message(final String method, final String params) {
        return ("{'id':1,'method':'" + method + "','params':{" + params + "}}").replace('\'', '"');
    }
}
