package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The stream {@code user} continues at a report number, at any gateway. */
@Timeout(120)
abstract class UserStreamResumeCases {
    private static final int BATCH = 100;

    private static TestExchange exchange;

    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("R", "Q");
        exchange.defineMarket("R", "Q");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void createUser() throws Exception {
        user = exchange.trader("R", "Q");
    }

    @Test
    void shouldRepeatTheSameReportsAtAGatewayThatHasNeverSeenThem() throws Exception {
        final List<JsonNode> first;
        try (WebSocketClient socket = authenticated(exchange.port())) {
            assertTrue(subscribe(socket, "['user']", "1").has("result"));
            ok(user.post("/api/v1/order?market=R_Q&side=SELL&price=10&quantity=3", Map.of("client_order_id", "offer")));
            ok(exchange.trader("Q").post("/api/v1/order?market=R_Q&side=BUY&price=10", Map.of("quantity", "1")));
            ok(user.send("PUT", "/api/v1/order?client_order_id=offer", "{\"price\":\"11\"}"));
            ok(user.delete("/api/v1/orders"));
            first = reports(socket, 4);
        }
        try (WebSocketClient socket = authenticated(exchange.gateway(2).port())) {
            assertTrue(subscribe(socket, "['user']", "2").has("result"));
            assertEquals(first.subList(1, 4), reports(socket, 3));
        }
    }

    @Test
    void shouldJoinEarlierAndNewReportsWithoutAGapOrARepeat() throws Exception {
        enterBatches(6);
        try (WebSocketClient socket = authenticated(exchange.port())) {
            final CompletableFuture<Void> trading = CompletableFuture.runAsync(() -> enterBatches(3), Thread::startVirtualThread);
            assertTrue(subscribe(socket, "['user']", "50").has("result"));
            trading.join();

            final List<Long> expected = LongStream.rangeClosed(50, 9 * BATCH).boxed().toList();
            assertEquals(expected,
                reports(socket, expected.size()).stream().map(it -> it.path("report_number").asLong()).toList());
        }
    }

    @Test
    void shouldRejectAWrongRequestAndChangeNothing() throws Exception {
        try (WebSocketClient anonymous = new WebSocketClient(exchange.port());
            WebSocketClient socket = authenticated(exchange.port())) {
            assertEquals("NOT_AUTHENTICATED", subscribe(anonymous, "['user']", "1").at("/error/code").asString());
            assertEquals("UNEXPECTED_FIELD", subscribe(socket, "['user','trade.R_Q']", "1").at("/error/code").asString());
            assertEquals("BAD_NUMBER", subscribe(socket, "['user']", "0").at("/error/code").asString());
            assertEquals("OUT_OF_RANGE", subscribe(socket, "['user']", "2").at("/error/code").asString());
            assertTrue(subscribe(socket, "['user']", "1").has("result"));
            assertEquals("ALREADY_SUBSCRIBED", subscribe(socket, "['user']", "1").at("/error/code").asString());
        }
    }

    private void enterBatches(final int count) {
        final String orders = String.join(",", Collections.nCopies(BATCH, "{'side':'BUY','price':'1','quantity':'1'}"));
        for (int i = 0; i < count; i++) {
            // The blanks give each request a signature of its own.
            ok(user.send("POST", "/api/v1/orders?market=R_Q", json("{'orders':[" + orders + "]}" + " ".repeat(i))));
        }
    }

    private WebSocketClient authenticated(final int port) throws Exception {
        final WebSocketClient socket = new WebSocketClient(port);
        socket.send(json("{'method':'AUTH','params':{'user_id':'" + user.userId() + "'},'id':1}"));
        assertTrue(socket.awaitReply().has("result"));
        return socket;
    }

    private static JsonNode subscribe(final WebSocketClient socket, final String names, final String nextReport)
        throws Exception {
        socket.send(json("{'method':'SUBSCRIBE','params':" + names + ",'next_report':" + nextReport + ",'id':2}"));
        return socket.awaitReply();
    }

    private static List<JsonNode> reports(final WebSocketClient socket, final int count) throws Exception {
        final List<JsonNode> reports = new ArrayList<>();
        while (reports.size() < count) {
            final JsonNode report = socket.awaitStream("user");
            if (report.has("report_number")) {
                reports.add(report);
            }
        }
        return reports;
    }

    private static String json(final String text) {
        return text.replace('\'', '"');
    }
}
