package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the parts of {@code /api/v1} and {@code /ws} that a front end uses. */
abstract class FrontEndCases {
    private static final String ORIGIN = "http://localhost:5173";

    private static TestExchange exchange;
    private static Gateway gateway;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("SOL", "USDC");
        exchange.defineMarket("SOL", "USDC");
        gateway = exchange.gateway(2, "--month-interval", "1m");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    /** It runs at another origin, signs nothing, sends JSON numbers and times in seconds, and connects to the root path. */
    @Test
    void shouldAnswerTheCallsOfTheOriginalFrontEnd() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(gateway.port(), "/")) {
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"depth.SOL_USDC\",\"trade.SOL_USDC\"],\"id\":1}");
            assertTrue(socket.awaitReply().has("result"));
            final String user = "{'market':'SOL_USDC','user_id':" + call("POST", "users", "").path("user_id");
            final String order = user + ",'order_id':" +
                call("POST", "order", user + ",'side':'BUY','price':150.5,'quantity':2}").path("order_id") + "}";
            call("POST", "order", user + ",'side':'SELL','price':150.5,'quantity':0.5}");
            assertFields("e s b a U u", socket.awaitStream("depth.SOL_USDC"));
            assertFields("e t m p q s T", socket.awaitStream("trade.SOL_USDC"));

            assertEquals("[[\"150.5\",\"1.5\"]]", call("GET", "depth?symbol=SOL_USDC", "").path("bids").toString());
            assertFields("id trade_id isBuyerMaker price quantity quoteQuantity timestamp",
                call("GET", "trades?symbol=SOL_USDC&before=9", "").path(0));
            assertFields("symbol firstPrice lastPrice high low priceChange priceChangePercent volume quoteVolume trades",
                call("GET", "tickers", "").path(0));
            Map.of("1min", 1, "1h", 60, "1d", 1_440, "1w", 10_080, "1m", 43_200, "1y", 525_600).forEach((interval, minutes) -> {
                final JsonNode bar = call("GET", "klines?symbol=SOL_USDC&startTime=1600000000&interval=" + interval, "").path(0);
                assertFields("open high low close volume quoteVolume trades start end", bar);
                assertEquals(minutes, (bar.path("end").asLong() - bar.path("start").asLong()) / 60_000.0, minutes / 10.0);
            });
            assertFields("price quantity filled_quantity order_id user_id side order_type order_status timestamp",
                call("GET", "order", order));
            assertEquals(1, call("GET", "orders", user + "}").size());
            assertEquals("Cancelled Order", call("DELETE", "order", order).path("status").asString());
            assertEquals("Cancelled All Orders", call("DELETE", "orders", user + "}").path("status").asString());
        }
    }

    @Test
    void shouldNumberTheReportsOfAUserAcrossConnectionsAndGateways() throws Exception {
        final RestClient user = exchange.trader("USDC");
        final Map<String, String> order =
            Map.of("market", "SOL_USDC", "side", "BUY", "price", "1", "quantity", "1", "time_in_force", "IOC");
        final List<Long> numbers = new ArrayList<>();
        for (final int port : new int[]{exchange.port(), gateway.port()}) {
            try (WebSocketClient socket = new WebSocketClient(port)) {
                socket.send("{\"method\":\"AUTH\",\"params\":{\"user_id\":\"" + user.userId() + "\"}}");
                socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"]}");
                socket.awaitReply();
                socket.awaitReply();
                final long known = Long.parseLong(user.get("/api/v1/orders").ok().header("X-Report-Number"));
                user.post("/api/v1/order", order).ok();
                while (!numbers.contains(known + 2)) {
                    final long number = socket.awaitStream("user").path("report_number").asLong();
                    if (number > known) {
                        numbers.add(number);
                    }
                }
            }
            user.post("/api/v1/order", order).ok();
        }
        assertEquals(List.of(1L, 2L, 5L, 6L), numbers, "the order between the connections shows as a gap");
    }

    @Test
    void shouldListDepositsWithdrawalsAndTransfers() throws Exception {
        final RestClient user = exchange.trader("USDC");
        final RestClient payee = exchange.trader();
        user.post("/api/v1/user/withdraw", Map.of("asset", "USDC", "quantity", "7", "idempotency_key", "a")).ok();
        user.post("/api/v1/user/transfer",
            Map.of("asset", "USDC", "quantity", "5", "idempotency_key", "b", "to_user_id", payee.userId())).ok();
        final JsonNode page = user.get("/api/v1/user/transfers?limit=3").ok().json();
        assertEquals(List.of("TRANSFER_OUT", "WITHDRAWAL", "DEPOSIT"), page.findValuesAsString("transfer_type"));
        assertEquals(List.of("SETTLED", "PENDING", "SETTLED"), page.findValuesAsString("transfer_status"));
        assertEquals(List.of("5", "7", "100000"), page.findValuesAsString("quantity"));
        assertEquals(page.path(1),
            user.get("/api/v1/user/transfers?before=" + page.path(0).path("transfer_id").asString()).json().path(0));
        assertEquals(List.of("TRANSFER_IN", "DEPOSIT"),
            payee.get("/api/v1/user/transfers?limit=2").json().findValuesAsString("transfer_type"));
    }

    @Test
    void shouldAnnounceAPlannedStop() throws Exception {
        final Gateway stopping = exchange.gateway(3);
        try (WebSocketClient socket = new WebSocketClient(stopping.port(), "/ws-api/v3")) {
            stopping.close();
            assertEquals("serverShutdown", socket.awaitReply().path("event").path("e").asString());
            assertEquals(1001, socket.awaitClose());
        }
    }

    private static JsonNode call(final String method, final String target, final String body) {
        final RestClient browser = TestExchange.client(gateway.port());
        assertTrue(browser.sendWith("OPTIONS", "/api/v1/" + target, "", Map.of("Origin", ORIGIN,
            "Access-Control-Request-Method", method)).ok().header("Access-Control-Allow-Methods").contains(method));
        final Response response =
            browser.sendWith(method, "/api/v1/" + target, body.replace('\'', '"'), Map.of("Origin", ORIGIN));
        assertEquals(ORIGIN, response.ok().header("Access-Control-Allow-Origin"));
        return response.json();
    }

    private static void assertFields(final String names, final JsonNode object) {
        for (final String name : names.split(" ")) {
            assertTrue(object.hasNonNull(name), name + " is missing in " + object);
        }
    }
}
