package io.bourse.gateway;

import ch.qos.logback.classic.Level;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.LogRecorder;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Hostile clients at a gateway with signed identity. The test acts as a trusted proxy, so clients can have any address. */
@ExtendWith(LeakWatch.class)
@Tag("protocols")
class AbuseTest {
    private static final String ORDER = "{\"market\":\"AAA_QQQ\",\"side\":\"BUY\",\"price\":\"1\",\"quantity\":\"1\"}";
    private static final List<Route> ROUTES = Wiring.withoutBackends(null, null, null).routes();
    /** Kinds of field, a JSON value, and the code of the response. */
    private static final String VALUES = """
        TEXT SECRET DATA ID | "" | EMPTY_FIELD
        TEXT SECRET DATA ID | "a\\u0000" | BAD_ENCODING
        TEXT SECRET DATA ID | "\\ud800" | BAD_ENCODING
        TEXT SECRET DATA FLAG OBJECTS | 1 | BAD_TYPE
        TEXT SECRET DATA ID DECIMAL INTEGER FLAG OBJECTS | [[]] | BAD_TYPE
        DECIMAL INTEGER | 1e400 | BAD_NUMBER
        DECIMAL INTEGER | "0x10" | BAD_NUMBER
        DECIMAL INTEGER | "\\uff11" | BAD_NUMBER
        DECIMAL | NaN | BAD_JSON
        INTEGER | -1 | BAD_NUMBER
        INTEGER | 9223372036854775808 | BAD_NUMBER
        FLAG | "true" | BAD_TYPE
        """;

    private static TestExchange exchange;
    private static int port;
    private static RestClient anybody;
    private static RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("AAA", "QQQ");
        exchange.defineMarket("AAA", "QQQ");
        port = exchange.gateway(2, "--identity", "signed", "--trusted-proxies", "127.0.0.1").port();
        anybody = TestExchange.client(port);
        user = exchange.trader("QQQ").at("http://localhost:" + port);
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @TestFactory
    List<DynamicTest> shouldRefuseHostileValuesInEveryFieldOfEveryBody() {
        final List<DynamicTest> cases = new ArrayList<>();
        for (final Route route : ROUTES.stream().filter(each -> each.body() != Route.Body.NONE).toList()) {
            final RestClient caller = route.path().contains("/admin/") ? exchange.operator() : user;
            for (final Field field : route.fields().values()) {
                VALUES.lines().map(line -> line.split(" \\| ")).filter(row -> row[0].contains(field.kind().name()))
                    .forEach(row -> {
                        final String body = "{\"" + field.name() + "\":" + row[1] + "}";
                        cases.add(DynamicTest.dynamicTest(route.method() + ' ' + route.path() + ' ' + body, () ->
                            assertRefused(400, row[2], caller.send(route.method(), path(route, "1"), body))));
                    });
            }
        }
        assertTrue(cases.size() >= 200);
        return cases;
    }

    /** Values that have the right type reach the handlers and PostgreSQL. */
    @ParameterizedTest
    @ValueSource(strings = {"0", "9223372036854775807", "999999999999999999", "------------------------------------"})
    void shouldNotFailOnExtremeValuesInAnyQueryOrPath(final String value) {
        final Map<String, String> login = Map.of("username", "a+" + value + "@example.com", "password", "correct h\u00f6rse");
        anybody.post("/api/v1/users", login).ok();
        final RestClient person = anybody.withToken(anybody.post("/api/v1/session", login).ok().text("token"));
        for (final Route route : ROUTES) {
            final RestClient caller = route.path().contains("/admin/") ? exchange.operator() : person;
            final List<String> queries = new ArrayList<>(route.path().contains("{") ? List.of("") : List.of());
            if ("GET".equals(route.method())) {
                final String market = Stream.of("symbol", "market").filter(route.fields()::containsKey)
                    .map(name -> name + "=AAA_QQQ&").findFirst().orElse("");
                route.fields().keySet().forEach(name -> queries.add("?" + market + name + "=" + value));
            }
            for (final String query : queries) {
                final Response response = caller.send(route.method(), path(route, value) + query, "");
                assertTrue(response.status() < 500, route.path() + query + ": " + response);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "GET | depth | symbol=A%00 | -1100",
        "GET | depth | symbol=AAA | -1121",
        "GET | depth | symbol=AAAQQQ&limit=-1 | -1100",
        "GET | klines | symbol=AAAQQQ&interval=7m | -1120",
        "GET | ticker | symbols=%5B1%5D | -1100",
        "GET | account | recvWindow=60001 | -1131",
        "GET | orderList | origClientOrderId=a%00 | -1100",
        "GET | order | symbol=AAAQQQ&orderId=999999999999999999 | -2013",
        "DELETE | order | symbol=AAAQQQ&origClientOrderId=%27;DROP | -1100",
        "POST | order | symbol=AAAQQQ&side=BUY&type=LIMIT&quantity=1&price=1e2 | -1100",
        "POST | order | symbol=AAAQQQ&side=BUY&type=LIMIT&quantity=1&price=1.001 | -1013",
        "POST | order | symbol=AAAQQQ&side=BUY&type=LIMIT&quantity=-1&price=1 | -1013",
        "POST | order | symbol=AAAQQQ&side=BUY&type=LIMIT&quantity=1.001&price=1&icebergQty=0.001 | -1013",
        "POST | order | symbol=AAAQQQ&side=SELL&type=STOP_LOSS&quantity=1&trailingDelta=10000 | -1013",
        "POST | order | symbol=AAAQQQ&side=BUY&type=NULL_VAL&quantity=1&price=1 | -1116"})
    void shouldRefuseHostileForms(final String method, final String path, final String form, final String code) {
        final String query = form + "&timestamp=" + System.currentTimeMillis();
        assertRefused(400, code, anybody.sendWith(method,
            "/api/v3/" + path + "?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query), "",
            Map.of("X-MBX-APIKEY", user.apiKey())));
    }

    @Test
    void shouldAnswerAnUpgradeWithTwoOrigins() throws IOException {
        try (RawClient client = new RawClient(port)) {
            client.send("GET /ws HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nOrigin: a\r\nOrigin: b\r\n" +
                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n");
            assertEquals(400, client.response().status());
        }
    }

    @Test
    void shouldCancelWhenOrdersAndRequestsAreLimited() throws Exception {
        final RestClient limited = exchange.trader("QQQ").at("http://localhost:" +
            exchange.gateway(3, "--orders-per-10-seconds", "2", "--request-weight-per-minute", "1000").port());
        assertRefused(429, "TOO_MANY_ORDERS",
            limited.send("POST", "/api/v1/orders", "{\"market\":\"AAA_QQQ\",\"orders\":[{},{},{}]}"));
        assertNotEquals("", limited.send("POST", "/api/v1/order", ORDER).ok().header("X-MBX-ORDER-COUNT-10S"));
        assertLimited("TOO_MANY_ORDERS", () -> limited.send("POST", "/api/v1/order", ORDER));
        assertLimited("TOO_MANY_REQUESTS", () -> limited.get("/api/v1/depth"));
        assertTrue(limited.delete("/api/v1/orders").ok().json().path("count").asInt() >= 2);
    }

    @Test
    void shouldLimitForgedSessions() {
        assertLimited("TOO_MANY_REQUESTS", () -> anybody.sendWith("GET", "/api/v1/orders", "",
            Map.of("Authorization", "Bearer " + UUID.randomUUID(), "X-Forwarded-For", "192.0.2.200")));
    }

    @Test
    void shouldKeepSecretsOutOfLogAuditAndErrors() throws Exception {
        try (LogRecorder log = new LogRecorder(Level.TRACE); WebSocketClient socket = new WebSocketClient(port)) {
            final Map<String, String> login = Map.of("username", "miner", "password", "canary password");
            final String firstSecret = anybody.post("/api/v1/users", login).ok().text("api_secret");
            final String token = anybody.post("/api/v1/session", login).ok().text("token");
            final RestClient person = anybody.withToken(token);
            final String secret = person.post("/api/v1/keys", Map.of()).ok().text("api_secret");
            final String seed = person.get("/api/v1/user/second-factor").ok().text("secret");
            socket.send("{\"method\":\"AUTH\",\"params\":{\"token\":\"canary token\"}}");
            final String written = List.of(socket.awaitReply(),
                person.post("/api/v1/user/second-factor", Map.of("secret", seed, "code", "canary")).refused(400),
                anybody.post("/api/v1/session", Map.of("username", "miner", "password", "wrong canary")).refused(401),
                anybody.send("POST", "/api/v1/session", "{\"password\":canary}").refused(400),
                anybody.get("/api/v3/account?signature=canary&timestamp=1"),
                person.post("/api/v1/user/password", Map.of("password", "canary password", "new_password", "new canary")).ok(),
                exchange.operator().get("/api/v1/admin/audit").ok(), log.text()).toString();
            assertTrue(written.contains("POST /api/v1/user/password"));
            for (final String canary : List.of("canary", firstSecret, token, secret, seed, exchange.operator().apiSecret())) {
                assertFalse(written.contains(canary), canary + " in " + written);
            }
        }
    }

    /** {@link AbuseBenchmark} measures what the abuse costs that client. */
    @Test
    void shouldLimitGuessingAndGoOnServingAHealthyClient() throws Exception {
        try (Abuse abuse = new Abuse(port, user.apiKey())) {
            TestExchange.await(() -> {
                Abuse.trade(user);
                return Stream.of(Abuse.Kind.KEY, Abuse.Kind.TOKEN, Abuse.Kind.PASSWORD)
                    .allMatch(kind -> abuse.statuses(kind).contains(429));
            });

            // The limits are in force now, and the wrong signatures have not locked this client's key.
            Abuse.trade(user);
            for (final Abuse.Kind kind : Abuse.Kind.values()) {
                final Set<Integer> statuses = new HashSet<>(abuse.statuses(kind));
                statuses.remove(429);
                assertEquals(Set.of(kind == Abuse.Kind.BODY ? 400 : 401), statuses, kind::name);
            }
        }
    }

    private static String path(final Route route, final String parameter) {
        return route.path().replaceAll("[{]\\w+}", parameter);
    }

    private static void assertLimited(final String code, final Supplier<Response> request) {
        final Response response = Stream.generate(request).limit(500).filter(Response::isBusy).findFirst().orElseThrow();
        assertRefused(429, code, response);
        assertTrue(Integer.parseInt(response.header("Retry-After")) > 0);
    }

    private static void assertRefused(final int status, final String code, final Response response) {
        assertEquals(status + " " + code, response.status() + " " + response.text("code"), response.body());
    }
}
