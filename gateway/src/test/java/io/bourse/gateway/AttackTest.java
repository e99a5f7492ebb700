package io.bourse.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Answer;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Captured requests and stolen credentials, at an exchange with several gateways. */
class AttackTest {
    private static final String PASSWORD = "correct horse";
    private static final String ORDER = "/api/v1/order";
    /** An order that ends at once, so that its client order id does not protect it. */
    private static final String TERMS = """
        {"market":"AAA_QQQ","side":"BUY","price":"1","quantity":"1","time_in_force":"IOC","client_order_id":"bid"}""";

    private static TestExchange exchange;
    private static int port;
    /** At a gateway with the default delay of addresses. */
    private static RestClient here;
    /** At a gateway without that delay. */
    private static RestClient there;

    private record Person(String name, String userId, RestClient key, String token) {
        RestClient session(final RestClient gateway) {
            return gateway.withToken(token);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("AAA", "QQQ");
        exchange.defineMarket("AAA", "QQQ");
        port = exchange.gateway(2, "--identity", "signed", "--trusted-proxies", "127.0.0.1").port();
        here = TestExchange.client(port);
        there = TestExchange.client(exchange.gateway(3, "--identity", "signed", "--address-delay", "0").port());
    }

    @AfterAll
    static void stop() {
        if (exchange != null) {
            exchange.close();
        }
    }

    @Test
    void shouldExecuteASignedOrderOnceWhenAllGatewaysReceiveIt() {
        final RestClient key = person().key;
        final Map<String, String> headers = key.signatureHeaders("POST", ORDER, TERMS);

        final List<CompletableFuture<Answer>> answers = Stream.of(here, there, here, there).map(gateway ->
            CompletableFuture.supplyAsync(() -> gateway.sendWith("POST", ORDER, TERMS, headers))).toList();

        assertEquals(List.of(200, 409, 409, 409), answers.stream().map(answer -> answer.join().status()).sorted().toList());
        assertEquals(1, ok(key.get("/api/v1/orders?status=all")).json().size());
    }

    @Test
    void shouldRefuseAReplayAfterARestartOfTheGateway() throws Exception {
        final RestClient key = person().key;
        final String target = signedForm(key, "order", "symbol=AAAQQQ&side=BUY&type=LIMIT&timeInForce=IOC&quantity=1&price=1");
        for (final String message : List.of("", "Duplicate order sent.")) {
            try (Gateway gateway = exchange.gateway(4)) {
                assertEquals(message, compatible(TestExchange.client(gateway.port()), key, "POST", target).text("msg"));
            }
        }
    }

    @Test
    void shouldNotRepeatACommandOfAnOperator() {
        final String target = "/api/v1/admin/markets/AAA_QQQ/state";
        final String body = "{\"state\":\"TRADING\"}";
        final Map<String, String> headers = exchange.operator().signatureHeaders("POST", target, body);

        ok(here.sendWith("POST", target, body, headers));
        refused(409, "ALREADY_RECEIVED", there.sendWith("POST", target, body, headers));
    }

    @Test
    void shouldNotEnterARetriedOrderAgainAfterItsEnd() {
        final Person person = person();
        final long nowMs = System.currentTimeMillis();

        ok(person.key.send("POST", ORDER, firstSent(nowMs)));
        refused(409, "ALREADY_RECEIVED", person.key.send("POST", ORDER, firstSent(nowMs)));
        refused(409, "ALREADY_RECEIVED", person.session(there).send("POST", ORDER, firstSent(nowMs)));
        refused(400, "OUT_OF_RANGE", person.key.send("POST", ORDER, firstSent(nowMs - 60_001)));
        refused(400, "OUT_OF_RANGE", person.key.send("POST", ORDER, firstSent(nowMs + 600_000)));
        ok(person.key.send("POST", ORDER, firstSent(nowMs + 1)));
        assertEquals(2, ok(person.key.get("/api/v1/orders?status=all")).json().size());
    }

    @Test
    void shouldNotLogOnWithTheSignatureOfACapturedMessage() throws Exception {
        for (final String captured : List.of("session.logon", "account.status")) {
            final RestClient key = person().key;
            try (WebSocketClient owner = new WebSocketClient(port, "/ws-api/v3");
                WebSocketClient thief = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
                final long nowMs = System.currentTimeMillis();
                final Map<String, Object> params = Map.of("apiKey", key.apiKey(), "timestamp", nowMs,
                    "signature", RestClient.sign(key.apiSecret(), "apiKey=" + key.apiKey() + "&timestamp=" + nowMs));

                assertEquals(200, ask(owner, captured, params).path("status").asInt());
                assertEquals(-2010, ask(thief, "session.logon", params).at("/error/code").asInt(), captured);
                assertEquals(200, ask(owner, "account.status", params).path("status").asInt());
            }
        }
    }

    @Test
    void shouldNotMoveASubscriptionToAnOperatorOrToAKeyThatMayNotRead() throws Exception {
        final Answer made = ok(person().session(here).post("/api/v1/keys", Map.of("scopes", "TRADE")));
        try (WebSocketClient socket = new WebSocketClient(port)) {
            assertEquals("", authenticate(socket, person().key));
            ask(socket, "SUBSCRIBE", List.of("user"));

            assertEquals("SCOPE_MISSING", authenticate(socket, here.signedBy(made.text("api_key"), made.text("api_secret"))));
            assertEquals("NOT_AUTHENTICATED", authenticate(socket, exchange.operator()));
        }
    }

    private static Person person() {
        final String name = UUID.randomUUID().toString();
        final Answer made = ok(here.post("/api/v1/users", Map.of("username", name, "password", PASSWORD)));
        ok(exchange.operator().post("/api/v1/admin/users/" + made.text("user_id") + "/deposit",
            Map.of("asset", "QQQ", "quantity", "100", "reference", name)));
        return new Person(name, made.text("user_id"), here.signedBy(made.text("api_key"), made.text("api_secret")),
            ok(logIn(name, PASSWORD)).text("token"));
    }

    private static Answer logIn(final String name, final String password) {
        return here.post("/api/v1/session", Map.of("username", name, "password", password));
    }

    private static String firstSent(final long timeMs) {
        return TERMS.replace("}", ",\"first_sent\":" + timeMs + "}");
    }

    private static String signedForm(final RestClient key, final String path, final String parameters) {
        final String query = parameters + "&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        return path + "?" + query + "&signature=" + RestClient.sign(key.apiSecret(), query);
    }

    private static Answer compatible(final RestClient gateway, final RestClient key, final String method, final String target) {
        return gateway.sendWith(method, "/api/v3/" + target, "", Map.of("X-MBX-APIKEY", key.apiKey()));
    }

    /** Returns the code of the error; empty for none. */
    private static String authenticate(final WebSocketClient socket, final RestClient key) throws Exception {
        final Map<String, String> headers = key.signatureHeaders("GET", "/ws", "");
        return ask(socket, "AUTH", Map.of("api_key", key.apiKey(), "timestamp", headers.get("X-TIMESTAMP"),
            "signature", headers.get("X-SIGNATURE"))).at("/error/code").asText();
    }

    private static JsonNode ask(final WebSocketClient socket, final String method, final Object params) throws Exception {
        socket.send(RestClient.JSON.writeValueAsString(Map.of("method", method, "params", params, "id", 1)));
        return socket.awaitReply();
    }

    private static void refused(final int status, final String code, final Answer answer) {
        assertEquals(status + " " + code, answer.status() + " " + answer.text("code"), answer.body());
    }
}
