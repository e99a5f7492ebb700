package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.business.users.SecondFactors;
import io.bourse.gateway.testing.SoftwarePasskey;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Captured requests and stolen credentials, at an exchange with several gateways. */
@Tag("protocols")
class AttackTest {
    private static final String PASSWORD = "correct horse";
    private static final String ORDER = "/api/v1/order";
    /** An order without a client order id, which would protect it. */
    private static final String TERMS = """
        {"market":"AAA_QQQ","side":"BUY","price":"1","quantity":"1","time_in_force":"IOC"}""";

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

        final List<CompletableFuture<Response>> responses = Stream.of(here, there, here, there).map(gateway ->
            CompletableFuture.supplyAsync(() -> gateway.sendWith("POST", ORDER, TERMS, headers))).toList();

        assertEquals(List.of(200, 409, 409, 409), responses.stream().map(response -> response.join().status()).sorted().toList());
        assertEquals(1, ok(key.get("/api/v1/orders?status=all")).json().size());
    }

    /** The other gateway has not seen the nonce, so it sends it with the first command. */
    @Test
    void shouldRefuseAReplayOfSeveralOrdersOrOfAnInvalidRequestAtAnotherGateway() {
        final RestClient key = person().key;
        final String order = TERMS.replaceFirst("\"market\":\"\\w+\",", "");
        final String two = "{\"market\":\"AAA_QQQ\",\"orders\":[" + order + "," + order + "]}";
        Map.of(two, 200, two.replace("AAA_QQQ", "NO_SUCH"), 400).forEach((body, status) -> {
            final Map<String, String> headers = key.signatureHeaders("POST", "/api/v1/orders", body);
            assertEquals(status, here.sendWith("POST", "/api/v1/orders", body, headers).status());
            refused(409, "ALREADY_RECEIVED", there.sendWith("POST", "/api/v1/orders", body, headers));
        });
        assertEquals(2, ok(key.get("/api/v1/orders?status=all")).json().size());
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
        final Response made = ok(person().session(here).post("/api/v1/keys", Map.of("scopes", "TRADE")));
        try (WebSocketClient socket = new WebSocketClient(port)) {
            assertEquals("", authenticate(socket, person().key));
            ask(socket, "SUBSCRIBE", List.of("user"));

            assertEquals("SCOPE_MISSING", authenticate(socket, here.signedBy(made.text("api_key"), made.text("api_secret"))));
            assertEquals("NOT_AUTHENTICATED", authenticate(socket, exchange.operator()));
        }
    }

    @Test
    void shouldExecuteNothingAndClosePrivateStreamsAtAGatewayWithoutTheCluster() throws Exception {
        final RestClient key = person().key;
        try (WebSocketClient own = new WebSocketClient(exchange.port());
            WebSocketClient market = new WebSocketClient(exchange.port())) {
            assertEquals("", authenticate(own, key));
            ask(own, "SUBSCRIBE", List.of("user"));
            ask(market, "SUBSCRIBE", List.of("trade.AAA_QQQ"));

            exchange.stopMember();
            try {
                TestExchange.await(() -> key.get("/api/v1/user/balances").text("code").equals("NO_LEADER"));
                refused(503, "NO_LEADER", key.send("POST", ORDER, TERMS));
                assertEquals(1012, own.awaitClose());
                assertEquals(1, ask(market, "LIST", List.of()).path("result").size());
            } finally {
                exchange.startMember();
                TestExchange.await(() -> Stream.of(here, there).allMatch(gateway -> gateway.get("/api/v1/health").isOk()));
            }
        }
    }

    @Test
    void shouldEndAListenKeyAtEveryGateway() throws Exception {
        final RestClient key = person().key;
        final String target = "userDataStream?listenKey=" + compatible(here, key, "POST", "userDataStream").text("listenKey");
        ok(compatible(there, key, "PUT", target));

        ok(compatible(here, key, "DELETE", target));

        TestExchange.await(() -> compatible(there, key, "PUT", target).json().path("code").asInt(0) == -1125);
    }

    @Test
    void shouldApplyTheRulesOfWithdrawalsToTransfers() {
        final Person payer = person();
        final String thief = person().userId;
        final String friend = person().userId;
        ok(exchange.operator().post("/api/v1/admin/assets/QQQ/withdrawal-limit", Map.of("per_day", 10, "approval_above", 6)));

        refused(404, "UNKNOWN_ADDRESS", pay(payer, "transfer?to_user_id=" + thief, 1));
        save(payer, here, "user:" + thief);
        refused(409, "ADDRESS_TOO_NEW", pay(payer, "transfer?to_user_id=" + thief, 1));
        refused(404, "UNKNOWN_ADDRESS", pay(payer, "withdraw?address_id=" + save(payer, there, "user:" + friend), 1));
        refused(409, "APPROVAL_NEEDED", pay(payer, "transfer?to_user_id=" + friend, 7));

        final String desk = ok(payer.key.post("/api/v1/sub-accounts", Map.of("name", "desk"))).text("user_id");
        ok(pay(payer, "transfer?to_user_id=" + desk, 100));
        refused(422, "INSUFFICIENT_BALANCE", pay(payer, "transfer?to_user_id=" + friend, 6));
        refused(404, "UNKNOWN_ADDRESS", pay(payer, "transfer?sub_account=desk&to_user_id=" + thief, 1));
        ok(pay(payer, "transfer?sub_account=desk&to_user_id=" + payer.userId, 100));

        ok(pay(payer, "transfer?to_user_id=" + friend, 6));
        ok(pay(payer, "withdraw?address_id=" + save(payer, there, "bc1q"), 4));
        refused(422, "DAILY_LIMIT", pay(payer, "transfer?to_user_id=" + friend, 1));
    }

    @Test
    void shouldResetAPasswordOnceForEachCodeAndKeepTheOtherProtections() {
        final Person person = person();
        refused(401, "NOT_AUTHENTICATED", person.session(here).post("/api/v1/user/recovery-codes", Map.of("password", "guess")));
        final String replaced = recoveryCode(person);
        final String code = recoveryCode(person);
        addSecondFactor(person);
        final String address = save(person, there, "bc1q");

        refused(401, "WRONG_RECOVERY_CODE", reset(person.name, replaced));
        refused(401, "WRONG_RECOVERY_CODE", reset(person().name, code));
        refused(401, "WRONG_RECOVERY_CODE", reset("nobody", code));
        ok(reset(person.name, code));

        refused(401, "WRONG_RECOVERY_CODE", reset(person.name, code));
        refused(401, "NOT_AUTHENTICATED", person.session(here).get("/api/v1/orders"));
        refused(401, "NOT_AUTHENTICATED", logIn(person.name, PASSWORD));
        refused(401, "CODE_NEEDED", logIn(person.name, "battery staple"));
        refused(409, "ADDRESS_TOO_NEW", pay(person, "withdraw?address_id=" + address, 1));
        final String audit = ok(exchange.operator().get("/api/v1/admin/audit?subject=" + person.name)).body();
        assertTrue(audit.contains("password-reset") && !audit.contains(code), audit);
    }

    @Test
    void shouldEndRecoveryCodesAndDelayWithdrawalsWhenThePasswordChanges() {
        final Person person = person();
        final String address = save(person, there, "bc1q");
        final String code = recoveryCode(person);

        ok(person.session(here).post("/api/v1/user/password", Map.of("password", PASSWORD, "new_password", "another horse")));

        refused(401, "WRONG_RECOVERY_CODE", reset(person.name, code));
        refused(409, "ADDRESS_TOO_NEW", pay(person, "withdraw?address_id=" + address, 1));
    }

    @Test
    void shouldDelayWithdrawalsWhenASecondFactorOrAPasskeyChanges() throws Exception {
        final Person person = person();
        final String first = save(person, there, "first");
        addSecondFactor(person);
        refused(409, "ADDRESS_TOO_NEW", pay(person, "withdraw?address_id=" + first, 1));

        final String second = save(person, there, "second");
        final RestClient session = person.session(here);
        final String passkey = ok(session.post("/api/v1/user/passkeys", new SoftwarePasskey("http://localhost:" + port)
            .create(ok(session.get("/api/v1/user/passkeys/options")).json()))).text("passkey_id");
        refused(409, "ADDRESS_TOO_NEW", pay(person, "withdraw?address_id=" + second, 1));

        final String third = save(person, there, "third");
        ok(session.delete("/api/v1/user/passkeys/" + passkey));
        refused(409, "ADDRESS_TOO_NEW", pay(person, "withdraw?address_id=" + third, 1));
    }

    @Test
    void shouldLimitTheTransfersOfADayAlsoBetweenOwnAccounts() {
        final Person payer = person();
        final String desk = ok(payer.key.post("/api/v1/sub-accounts", Map.of("name", "desk"))).text("user_id");
        // The count starts again at midnight, so it may take twice the limit.
        refused(429, "TOO_MANY_TRANSFERS", Stream.generate(() -> pay(payer, "transfer?to_user_id=" + desk, 1))
            .limit(401).filter(response -> response.status() == 429).findFirst().orElseThrow());
    }

    @Test
    void shouldRefuseALongTextInTheQueryAsInTheBody() {
        refused(400, "FIELD_TOO_LONG", here.post("/api/v1/session?username=" + "%EF%B7%BA".repeat(257), Map.of("password", "x")));
    }

    @Test
    void shouldDelayGuessesOfACodeFromManyAddresses() {
        final Person person = person();
        addSecondFactor(person);
        final String guess = "{\"username\":\"" + person.name + "\",\"password\":\"" + PASSWORD + "\",\"code\":\"1\"}";

        assertTrue(IntStream.range(1, 12).anyMatch(i ->
            here.sendWith("POST", "/api/v1/session", guess, Map.of("X-Forwarded-For", "192.0.2." + i)).status() == 429));
    }

    /** Five guesses at each gateway would be free if each counted for itself. */
    @Test
    void shouldCountWrongCodesAtAllGatewaysTogether() {
        final Person person = person();
        addSecondFactor(person);
        final String guess = "{\"present_code\":\"1\"}";

        assertTrue(IntStream.range(0, 10).anyMatch(i ->
            person.session(i % 2 == 0 ? here : there).send("DELETE", "/api/v1/user/second-factor", guess).status() == 429));
    }

    private static void addSecondFactor(final Person person) {
        final String secret = ok(person.session(here).get("/api/v1/user/second-factor")).text("secret");
        ok(person.session(here).post("/api/v1/user/second-factor",
            Map.of("secret", secret, "code", SecondFactors.code(secret, System.currentTimeMillis()))));
    }

    private static String recoveryCode(final Person person) {
        return ok(person.session(here).post("/api/v1/user/recovery-codes", Map.of("password", PASSWORD)))
            .json().at("/recovery_codes/0").asString();
    }

    private static Response reset(final String name, final String code) {
        return here.post("/api/v1/password-reset",
            Map.of("username", name, "recovery_code", code, "new_password", "battery staple"));
    }

    private static String save(final Person person, final RestClient gateway, final String address) {
        return ok(person.session(gateway).post("/api/v1/user/addresses", Map.of("asset", "QQQ", "address", address)))
            .text("address_id");
    }

    private static Response pay(final Person person, final String target, final int quantity) {
        return person.key.post("/api/v1/user/" + target,
            Map.of("asset", "QQQ", "quantity", quantity, "idempotency_key", UUID.randomUUID().toString()));
    }

    private static Person person() {
        final String name = UUID.randomUUID().toString();
        final Response made = ok(here.post("/api/v1/users", Map.of("username", name, "password", PASSWORD)));
        ok(exchange.operator().post("/api/v1/admin/users/" + made.text("user_id") + "/deposit",
            Map.of("asset", "QQQ", "quantity", "100", "reference", name)));
        return new Person(name, made.text("user_id"), here.signedBy(made.text("api_key"), made.text("api_secret")),
            ok(logIn(name, PASSWORD)).text("token"));
    }

    private static Response logIn(final String name, final String password) {
        return here.post("/api/v1/session", Map.of("username", name, "password", password));
    }

    private static String firstSent(final long timeMs) {
        return TERMS.replace("}", ",\"first_sent\":" + timeMs + "}");
    }

    private static String signedForm(final RestClient key, final String path, final String parameters) {
        final String query = parameters + "&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        return path + "?" + query + "&signature=" + RestClient.sign(key.apiSecret(), query);
    }

    private static Response compatible(final RestClient gateway, final RestClient key, final String method, final String target) {
        return gateway.sendWith(method, "/api/v3/" + target, "", Map.of("X-MBX-APIKEY", key.apiKey()));
    }

    /** Returns the code of the error; empty for none. */
    private static String authenticate(final WebSocketClient socket, final RestClient key) throws Exception {
        final Map<String, String> headers = key.signatureHeaders("GET", "/ws", "");
        return ask(socket, "AUTH", Map.of("api_key", key.apiKey(), "timestamp", headers.get("X-TIMESTAMP"),
            "signature", headers.get("X-SIGNATURE"))).at("/error/code").asString();
    }

    private static JsonNode ask(final WebSocketClient socket, final String method, final Object params) throws Exception {
        socket.send(RestClient.JSON.writeValueAsString(Map.of("method", method, "params", params, "id", 1)));
        return socket.awaitReply();
    }

    private static void refused(final int status, final String code, final Response response) {
        assertEquals(status + " " + code, response.status() + " " + response.text("code"), response.body());
    }
}
