package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.business.users.SecondFactors;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.testing.CodePeriods;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests authorisation with two gateways of one exchange: one with signed identity and one in demo mode. */
@Tag("protocols")
class AccountsTest {
    private static final String MARKET = "ACC_QQQ";
    private static final String PASSWORD = "correct horse";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static TestExchange exchange;
    private static Gateway signed;
    private static RestClient demo;
    private static RestClient anybody;
    private static RestClient operator;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        demo = TestExchange.client(exchange.port());
        exchange.defineAssets("ACC", "QQQ");
        exchange.defineMarket("ACC", "QQQ");
        signed = exchange.gateway(2, "--identity", "signed", "--sign-ups-per-hour", "1000", "--address-delay", "0");
        anybody = TestExchange.client(signed.port());
        operator = anybody.signedBy(exchange.operator().apiKey(), exchange.operator().apiSecret());
    }

    @AfterAll
    static void stop() {
        if (exchange != null) {
            exchange.close();
        }
    }

    private static void refused(final int status, final String code, final Response response) throws Exception {
        assertEquals(status, response.status(), response.body());
        assertEquals(code, response.text("code"), response.body());
        assertTrue(response.text("reason").endsWith("."), response.body());
    }

    /** A user with a password. */
    private record Person(String name, String userId, RestClient key) {
        RestClient logIn() throws Exception {
            return anybody.withToken(
                ok(anybody.post("/api/v1/session", Map.of("username", name, "password", PASSWORD))).text("token"));
        }
    }

    private static Person person() throws Exception {
        final String name = "person" + NUMBER.incrementAndGet();
        final Response created = ok(anybody.post("/api/v1/users", Map.of("username", name, "password", PASSWORD)));
        return new Person(name, created.text("user_id"),
            anybody.signedBy(created.text("api_key"), created.text("api_secret")));
    }

    private static Response credit(final RestClient who, final Person to, final String quantity, final String reference)
        throws Exception {
        return who.post("/api/v1/admin/users/" + to.userId + "/deposit",
            Map.of("asset", "QQQ", "quantity", quantity, "reference", reference));
    }

    private static String available(final RestClient user) throws Exception {
        final JsonNode balance = ok(user.get("/api/v1/user/balances")).json().path(0);
        return balance.path("available").asString("0");
    }

    @Test
    void shouldCreditDepositsOfAnOperatorOnceAndOfNobodyElse() throws Exception {
        final Person person = person();
        refused(403, "OPERATOR_ONLY", person.key.post("/api/v1/user/deposit",
            Map.of("asset", "QQQ", "quantity", "1000", "idempotency_key", "mine")));
        refused(403, "OPERATOR_ONLY", credit(person.key, person, "1000", "tx-1"));
        refused(401, "NOT_AUTHENTICATED", credit(anybody, person, "1000", "tx-1"));
        assertEquals("0", available(person.key));

        final Response first = ok(credit(operator, person, "1000", "tx-1"));
        assertEquals("Deposited", first.text("status"));
        // The history has the deposit after this, so the repeat always says when it was credited.
        final JsonNode stored = ok(person.key.get("/api/v1/user/transfers")).json().get(0);
        assertEquals(first.body().replace("}", ",\"credited_before\":" + stored.get("timestamp") + "}"),
            ok(credit(operator, person, "1000", "tx-1")).body());
        assertEquals("1000", available(person.key));
        refused(409, "IDEMPOTENCY_MISMATCH", credit(operator, person, "1001", "tx-1"));
        refused(409, "IDEMPOTENCY_MISMATCH", credit(operator, person(), "1000", "tx-1"));
        refused(400, "INVALID_AMOUNT", credit(operator, person, "0", "tx-2"));
        refused(400, "BAD_IDEMPOTENCY_KEY", credit(operator, person, "1", "x".repeat(129)));
        assertEquals("1000", available(person.key));
    }

    @Test
    void shouldListAndFinishWithdrawals() throws Exception {
        final Person person = person();
        ok(credit(operator, person, "10", "to withdraw"));
        final String address = ok(person.logIn().post(
            "/api/v1/user/addresses", Map.of("asset", "QQQ", "address", "bc1q", "name", "mine"))).text("address_id");
        final Map<String, String> withdrawal =
            Map.of("asset", "QQQ", "quantity", "4", "idempotency_key", "w", "address_id", address);
        refused(400, "MISSING_FIELD", person.key.post("/api/v1/user/withdraw",
            Map.of("asset", "QQQ", "quantity", "4", "idempotency_key", "v")));
        final String id = ok(person.key.post("/api/v1/user/withdraw", withdrawal)).text("withdrawal_id");
        assertEquals(id, ok(person.key.post("/api/v1/user/withdraw", withdrawal)).text("withdrawal_id"));
        final List<JsonNode> pending = new ArrayList<>();
        TestExchange.await(() -> {
            pending.clear();
            ok(operator.get("/api/v1/admin/withdrawals")).json().forEach(pending::add);
            return pending.stream().anyMatch(each -> id.equals(each.path("withdrawal_id").asString()) &&
                person.userId.equals(each.path("user_id").asString()) && "4".equals(each.path("quantity").asString()) &&
                "bc1q".equals(each.path("address").asString()));
        });
        refused(403, "OPERATOR_ONLY", person.key.get("/api/v1/admin/withdrawals"));
        ok(operator.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle")));
        TestExchange.await(() -> !ok(operator.get("/api/v1/admin/withdrawals")).body().contains('"' + id + '"'));
        assertEquals(id, ok(person.key.post("/api/v1/user/withdraw", withdrawal)).text("withdrawal_id"));
        assertEquals("6", available(person.key));

        // Only withdrawals that the engine accepts count towards the daily limit.
        ok(operator.post("/api/v1/admin/assets/QQQ/withdrawal-limit", Map.of("per_day", "9")));
        final Map<String, String> more = new LinkedHashMap<>(withdrawal);
        more.putAll(Map.of("quantity", "5", "idempotency_key", "x"));
        ok(person.key.post("/api/v1/user/withdraw", more));
        more.putAll(Map.of("quantity", "0.000001", "idempotency_key", "y"));
        refused(422, "DAILY_LIMIT", person.key.post("/api/v1/user/withdraw", more));
        ok(operator.post("/api/v1/admin/assets/QQQ/withdrawal-limit", Map.of("per_day", "1000")));
        more.put("quantity", "100");
        refused(422, "INSUFFICIENT_BALANCE", person.key.post("/api/v1/user/withdraw", more));
        more.put("quantity", "1");
        ok(person.key.post("/api/v1/user/withdraw", more));
    }

    /** Checks the status and error code for each kind of key on each kind of route. */
    @Test
    void shouldLetAKeyDoWhatItWasMadeForAndNothingElse() throws Exception {
        final Person person = person();
        final RestClient session = person.logIn();
        final Map<String, RestClient> callers = new LinkedHashMap<>();
        for (final String scopes : List.of("READ", "TRADE", "WITHDRAW", "READ,TRADE,WITHDRAW")) {
            final Response key = ok(session.post("/api/v1/keys", Map.of("name", scopes, "scopes", scopes)));
            callers.put(scopes, anybody.signedBy(key.text("api_key"), key.text("api_secret")));
        }
        callers.put("session", session);
        callers.put("nobody", anybody);
        final String refused = "SCOPE_MISSING";
        final Map<String, List<String>> expected = new LinkedHashMap<>();
        expected.put("GET /api/v1/user/balances", List.of("ok", refused, refused, "ok", "ok", "NOT_AUTHENTICATED"));
        expected.put("GET /api/v1/orders", List.of("ok", refused, refused, "ok", "ok", "NOT_AUTHENTICATED"));
        expected.put("DELETE /api/v1/orders", List.of(refused, "ok", refused, "ok", "ok", "NOT_AUTHENTICATED"));
        expected.put("POST /api/v1/user/withdraw", List.of(
            refused, refused, "MISSING_FIELD", "MISSING_FIELD", "MISSING_FIELD", "NOT_AUTHENTICATED"));
        expected.put("POST /api/v1/user/transfer", List.of(
            refused, refused, "MISSING_FIELD", "MISSING_FIELD", "MISSING_FIELD", "NOT_AUTHENTICATED"));
        final String fresh = "FRESH_LOGIN_NEEDED";
        expected.put("GET /api/v1/keys", List.of(fresh, fresh, fresh, fresh, "ok", "NOT_AUTHENTICATED"));
        expected.put("POST /api/v1/keys", List.of(fresh, fresh, fresh, fresh, "ok", "NOT_AUTHENTICATED"));
        expected.put("DELETE /api/v1/keys/none", List.of(fresh, fresh, fresh, fresh, "UNKNOWN_KEY", "NOT_AUTHENTICATED"));
        final String operators = "OPERATOR_ONLY";
        for (final String route : List.of("GET /api/v1/admin/state", "GET /api/v1/admin/withdrawals",
            "POST /api/v1/admin/withdrawals/1", "POST /api/v1/admin/assets", "POST /api/v1/admin/users/x/block",
            "DELETE /api/v1/admin/users/x/keys")) {
            expected.put(route, List.of(operators, operators, operators, operators, operators, "NOT_AUTHENTICATED"));
        }
        final Map<String, List<String>> found = new LinkedHashMap<>();
        for (final String route : expected.keySet()) {
            final String[] words = route.split(" ");
            final List<String> codes = new ArrayList<>();
            for (final RestClient caller : callers.values()) {
                final Response response = caller.send(words[0], words[1], "POST".equals(words[0]) ? "{}" : "");
                codes.add(response.status() == 200 ? "ok" : response.text("code"));
            }
            found.put(route, codes);
        }
        assertEquals(expected, found);
    }

    @Test
    void shouldListRevokeAndEndKeys() throws Exception {
        final Person person = person();
        final RestClient session = person.logIn();
        final Response made = ok(session.post("/api/v1/keys", Map.of("name", "bot", "scopes", "read", "days", 30)));
        final JsonNode listed = ok(session.get("/api/v1/keys")).json();
        assertEquals(2, listed.size());
        assertEquals(made.text("api_key"), listed.path(0).path("api_key").asString());
        assertEquals("[\"READ\"]", listed.path(0).path("scopes").toString());
        assertTrue(listed.path(0).path("expires").asLong() > System.currentTimeMillis() + 29L * 86_400_000, listed.toString());
        assertTrue(!listed.toString().contains(made.text("api_secret")), "a secret is shown once");
        assertEquals(2, ok(session.delete("/api/v1/keys")).json().path("count").asInt());
        refused(401, "NOT_AUTHENTICATED", person.key.get("/api/v1/orders"));
        assertEquals(0, ok(session.get("/api/v1/keys")).json().size());

        for (final Map<String, Object> wrong : List.<Map<String, Object>>of(Map.of("scopes", "OPERATE"),
            Map.of("scopes", ""), Map.of("scopes", "READ,"), Map.of("days", 0), Map.of("days", 3_651), Map.of("name", "\n"))) {
            assertEquals(400, session.post("/api/v1/keys", wrong).status(), wrong.toString());
        }
        for (int i = 0; i < 30; i++) {
            ok(session.post("/api/v1/keys", Map.of()));
        }
        refused(409, "TOO_MANY_KEYS", session.post("/api/v1/keys", Map.of()));
        assertEquals(30, ok(operator.delete("/api/v1/admin/users/" + person.userId + "/keys")).json().path("count").asInt());
        refused(401, "NOT_AUTHENTICATED", session.get("/api/v1/orders"));
        ok(person.logIn().get("/api/v1/orders"));
    }

    @Test
    void shouldChangeAPasswordAndEndTheSessionsOfTheOldOne() throws Exception {
        final Person person = person();
        final RestClient session = person.logIn();
        refused(401, "NOT_AUTHENTICATED", session.post("/api/v1/user/password",
            Map.of("password", "a guess", "new_password", "another horse")));
        refused(403, "FRESH_LOGIN_NEEDED", person.key.post("/api/v1/user/password",
            Map.of("password", PASSWORD, "new_password", "another horse")));
        refused(400, "BAD_PASSWORD", session.post("/api/v1/user/password",
            Map.of("password", PASSWORD, "new_password", "short")));
        ok(session.get("/api/v1/orders"));
        ok(session.post("/api/v1/user/password", Map.of("password", PASSWORD, "new_password", "another horse")));
        refused(401, "NOT_AUTHENTICATED", session.get("/api/v1/orders"));
        refused(401, "NOT_AUTHENTICATED",
            anybody.post("/api/v1/session", Map.of("username", person.name, "password", PASSWORD)));
        ok(anybody.post("/api/v1/session", Map.of("username", person.name, "password", "another horse")));
        ok(person.key.get("/api/v1/orders"));
    }

    @Test
    void shouldAskForACodeWhereThereIsASecondFactor() throws Exception {
        final Person person = person();
        final RestClient session = person.logIn();
        final String secret = ok(session.get("/api/v1/user/second-factor")).text("secret");
        refused(400, "WRONG_CODE", session.post("/api/v1/user/second-factor", Map.of("secret", secret, "code", "12345")));
        person.logIn();
        // Use the code of the previous period, because the current one is needed later.
        ok(session.post("/api/v1/user/second-factor",
            Map.of("secret", secret, "code", SecondFactors.code(secret, CodePeriods.awaitPreviousMs()))));
        final Map<String, String> logIn = new LinkedHashMap<>(Map.of("username", person.name, "password", PASSWORD));
        refused(401, "CODE_NEEDED", anybody.post("/api/v1/session", logIn));
        logIn.put("code", "12345");
        refused(401, "WRONG_CODE", anybody.post("/api/v1/session", logIn));
        logIn.put("code", SecondFactors.code(secret, System.currentTimeMillis() + 30_000));
        final RestClient again = anybody.withToken(ok(anybody.post("/api/v1/session", logIn)).text("token"));
        refused(401, "WRONG_CODE", anybody.post("/api/v1/session", logIn));

        final String password = ok(operator.post("/api/v1/admin/users/" + person.userId + "/password",
            Map.of("second_factor", false))).text("password");
        refused(401, "NOT_AUTHENTICATED", again.get("/api/v1/orders"));
        refused(401, "NOT_AUTHENTICATED", anybody.post("/api/v1/session", logIn));
        ok(anybody.post("/api/v1/session", Map.of("username", person.name, "password", password)));
    }

    @Test
    void shouldAskForACodeBeforeTheSecondFactorIsRemovedOrReplaced() throws Exception {
        final RestClient session = person().logIn();
        final String path = "/api/v1/user/second-factor";
        final String secret = ok(session.get(path)).text("secret");
        final long nowMs = System.currentTimeMillis();
        ok(session.post(path, Map.of("secret", secret, "code", SecondFactors.code(secret, nowMs))));
        final String other = ok(session.get(path)).text("secret");
        refused(400, "CODE_NEEDED", session.post(path, Map.of("secret", other, "code", SecondFactors.code(other, nowMs))));
        refused(400, "CODE_NEEDED", session.delete(path));
        refused(400, "WRONG_CODE", session.send("DELETE", path, "{\"present_code\": \"12345\"}"));
        ok(session.send("DELETE", path, "{\"present_code\": \"" + SecondFactors.code(secret, nowMs + 30_000) + "\"}"));
        assertFalse(ok(session.get(path)).json().get("is_set").asBoolean());
    }

    @Test
    void shouldRefuseCommonPasswordsAndMakeAKeyOnlyIfWanted() throws Exception {
        final String name = "keyless" + System.nanoTime();
        for (final String common : List.of("password", "PassWord", "12345678")) {
            refused(400, "COMMON_PASSWORD", anybody.post("/api/v1/users", Map.of("username", name, "password", common)));
        }
        assertFalse(ok(anybody.post("/api/v1/users", Map.of("username", name, "password", PASSWORD, "with_key", false))).json()
            .has("api_key"));
        final String token = ok(anybody.post("/api/v1/session", Map.of("username", name, "password", PASSWORD))).text("token");
        assertEquals(0, ok(anybody.withToken(token).get("/api/v1/keys")).json().size());
    }

    @Test
    void shouldListAndEndSessionsAtEveryGateway() throws Exception {
        final Person person = person();
        final RestClient first = person.logIn();
        final RestClient second = person.logIn();
        ok(first.get("/api/v1/orders"));
        final JsonNode listed = ok(second.get("/api/v1/sessions")).json();
        assertEquals(2, listed.size());
        assertEquals("127.0.0.1", listed.path(0).path("address").asString());
        final RestClient elsewhere = demo.withToken(ok(anybody.post(
            "/api/v1/session", Map.of("username", person.name, "password", PASSWORD))).text("token"));
        ok(elsewhere.get("/api/v1/orders"));
        ok(second.delete("/api/v1/sessions/" + listed.path(1).path("session_id").asString()));
        refused(401, "NOT_AUTHENTICATED", first.get("/api/v1/orders"));
        ok(second.delete("/api/v1/sessions"));
        refused(401, "NOT_AUTHENTICATED", second.get("/api/v1/orders"));
        TestExchange.await(() -> elsewhere.get("/api/v1/orders").status() == 401);
    }

    @Test
    void shouldBindKeysToAddressesAndPublicKeys() throws Exception {
        final Person person = person();
        final RestClient session = person.logIn();
        for (final String addresses : List.of("127.0.0.0/8, 192.0.2.7", "192.0.2.0/24")) {
            final Response made = ok(session.post("/api/v1/keys", Map.of("addresses", addresses)));
            final Response used = anybody.signedBy(made.text("api_key"), made.text("api_secret")).get("/api/v1/orders");
            if (addresses.startsWith("127")) {
                ok(used);
            } else {
                refused(403, "ADDRESS_NOT_ALLOWED", used);
            }
        }
        refused(400, "BAD_ADDRESS", session.post("/api/v1/keys", Map.of("addresses", "everywhere")));
        refused(400, "BAD_PUBLIC_KEY", session.post("/api/v1/keys", Map.of("public_key", "none")));

        final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        final Response made = ok(session.post("/api/v1/keys",
            Map.of("public_key", Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()))));
        assertTrue(!made.json().has("api_secret"), made.body());
        final String timestamp = Long.toString(System.currentTimeMillis());
        final Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update((timestamp + "\nGET\n/api/v1/orders\n").getBytes(StandardCharsets.US_ASCII));
        ok(anybody.send(anybody.request("GET", "/api/v1/orders", "").header("X-API-KEY", made.text("api_key"))
            .header("X-TIMESTAMP", timestamp)
            .header("X-SIGNATURE", Base64.getEncoder().encodeToString(signer.sign()))));
    }

    @Test
    void shouldTellOperatorsWhoDidWhatFromWhere() throws Exception {
        final Person person = person();
        ok(person.logIn().delete("/api/v1/session"));
        assertEquals(List.of("DELETE /api/v1/session", "POST /api/v1/users"),
            ok(operator.get("/api/v1/admin/audit?subject=" + person.userId)).json().findValuesAsString("action"));
        refused(401, "NOT_AUTHENTICATED",
            anybody.post("/api/v1/session", Map.of("username", person.name, "password", "a guess")));
        ok(operator.post("/api/v1/admin/markets/" + MARKET + "/state", Map.of("state", "CANCEL_ONLY")));
        ok(operator.post("/api/v1/admin/markets/" + MARKET + "/state", Map.of("state", "TRADING")));
        final JsonNode ofMarket = ok(operator.get("/api/v1/admin/audit?limit=1&subject=" + MARKET)).json().path(0);
        assertEquals("POST /api/v1/admin/markets/{symbol}/state", ofMarket.path("action").asString());
        assertEquals("TRADING", ofMarket.path("request").path("state").asString());
        assertEquals("CANCEL_ONLY", ofMarket.path("before").path("state").asString());
        assertEquals("OK", ofMarket.path("outcome").asString());
        assertEquals(operator.apiKey(), ofMarket.path("api_key").asString());
        assertEquals("127.0.0.1", ofMarket.path("address").asString());
        final Response ofPerson = ok(operator.get("/api/v1/admin/audit?subject=" + person.name));
        assertEquals("NOT_AUTHENTICATED", ofPerson.json().path(0).path("outcome").asString());
        assertEquals(person.userId, ofPerson.json().path(1).path("before").path("user_id").asString());
        final String all = ok(operator.get("/api/v1/admin/audit?limit=1000")).body();
        assertTrue(!all.contains(PASSWORD) && !all.contains("a guess"), "a password is in the audit log");
    }

    /**
     * Calls every private route with one user's ids as another user (by key and by session), anonymously and as an operator. The
     * resources must stay unchanged, and their existence must not be revealed.
     */
    @Test
    void shouldGiveNobodyWhatIsAnothers() throws Exception {
        final Person owner = person();
        final Person other = person();
        ok(credit(operator, owner, "100", "matrix"));
        final RestClient session = owner.logIn();
        final Map<String, Object> values = new LinkedHashMap<>(Map.of("market", MARKET, "side", "BUY", "price", "1",
            "quantity", "1", "client_order_id", "matrix"));
        final String orderId = ok(owner.key.post("/api/v1/order", values)).text("order_id");
        final String addressId = ok(session.post("/api/v1/user/addresses",
            Map.of("asset", "QQQ", "address", "owners"))).text("address_id");
        final String sessionId = ok(session.get("/api/v1/sessions")).json().path(0).path("session_id").asString();
        values.remove("client_order_id");
        values.putAll(Map.of("order_id", orderId, "address_id", addressId, "asset", "QQQ", "idempotency_key", "matrix"));
        final List<String> wrong = new ArrayList<>();
        int count = 0;
        RestClient otherSession = null;
        RestClient otherKey = null;
        for (final Route route : Wiring.withoutBackends(null, null, null).routes()) {
            if (route.access() == Access.PUBLIC) {
                continue;
            }
            final boolean isOfOperators = route.path().startsWith("/api/v1/admin/");
            final String target = route.path().replace("{api_key}", owner.key.apiKey())
                .replace("{id}", route.path().contains("sessions") ? sessionId : route.path().contains("admin/users") ?
                    owner.userId : addressId).replace("{symbol}", MARKET).replaceAll("[{][a-z_]+}", "nonces");
            final boolean isAnothers = route.path().contains("{") || route.fields().containsKey("order_id") ||
                "/api/v1/user/withdraw".equals(route.path());
            // Some routes end the session.
            if (otherSession == null || otherSession.get("/api/v1/orders").status() == 401) {
                otherSession = other.logIn();
                otherKey = null;
            }
            if (otherKey == null || otherKey.get("/api/v1/orders").status() == 401) {
                final Response key = ok(otherSession.post("/api/v1/keys", Map.of("scopes", "READ,TRADE,WITHDRAW")));
                otherKey = anybody.signedBy(key.text("api_key"), key.text("api_secret"));
            }
            final Map<String, String> expected = new LinkedHashMap<>();
            expected.put("nobody", "401");
            expected.put("key", isOfOperators || route.access() == Access.LOGIN ? "403" : isAnothers ? "404" : "own");
            expected.put("session", isOfOperators ? "403" : isAnothers ? "404" : "own");
            if (!isOfOperators && !("DELETE".equals(route.method()) && "/api/v1/order".equals(route.path()))) {
                expected.put("operator", needsAccount(route) ? "403" : isAnothers ? "404" : "own");
            }
            for (final Map.Entry<String, String> each : expected.entrySet()) {
                final RestClient caller = switch (each.getKey()) {
                    case "nobody" -> anybody;
                    case "operator" -> operator;
                    case "session" -> otherSession;
                    default -> otherKey;
                };
                final Response response = ask(caller, route, target, values);
                final boolean isRight = "own".equals(each.getValue()) ? response.status() != 401 && response.status() != 500 :
                    each.getValue().equals(Integer.toString(response.status()));
                if (!isRight || response.body().contains("\"order_id\":\"" + orderId + '"') || response.body()
                    .contains("owners")) {
                    wrong.add(route.method() + ' ' + route.path() + " by " + each + ": " + response);
                }
                count++;
            }
        }
        assertEquals(List.of(), wrong);
        assertTrue(count > 130, "only " + count + " cases");
        assertEquals("NEW", ok(owner.key.get("/api/v1/order?order_id=" + orderId)).text("order_status"));
        assertEquals(1, ok(owner.key.get("/api/v1/user/addresses")).json().size());
        ok(session.get("/api/v1/orders"));

        // An operator may cancel the order. This is recorded in the audit log.
        ok(operator.delete("/api/v1/order?order_id=" + orderId));
        final JsonNode entry = ok(operator.get("/api/v1/admin/audit?limit=1")).json().path(0);
        assertEquals("DELETE /api/v1/order", entry.path("action").asString());
        assertEquals(orderId, entry.path("request").path("order_id").asString());
    }

    /** Calls a route with only the values that it accepts. */
    private static boolean needsAccount(final Route route) {
        return route.access() == Access.LOGIN || route.path().endsWith("/withdraw");
    }

    private static Response ask(
        final RestClient caller, final Route route, final String target, final Map<String, Object> values) throws Exception {
        final Map<String, Object> known = new LinkedHashMap<>(values);
        known.keySet().retainAll(route.fields().keySet());
        if ("POST".equals(route.method()) || "PUT".equals(route.method())) {
            return caller.send(route.method(), target, JSON.writeValueAsString(known));
        }
        final String query = known.entrySet().stream().map(each -> each.getKey() + '=' + each.getValue())
            .collect(Collectors.joining("&"));
        return caller.send(route.method(), query.isEmpty() ? target : target + '?' + query, "");
    }

    @Test
    void shouldDescribeEveryRoute() throws Exception {
        final JsonNode document = ok(anybody.get("/openapi.json")).json();
        assertEquals("3.1.0", document.path("openapi").asString());
        assertEquals("Enters an order", document.path("paths").path("/api/v1/order").path("post").path("summary").asString());
        document.path("paths").forEach(path -> path.forEach(operation -> assertTrue(
            operation.path("responses").path("200").path("content").path("application/json").has("schema"),
            () -> operation.path("operationId").asString() + " has no schema: see Responder")));
        final JsonNode order = document.path("paths").path("/api/v1/order").path("post");
        assertEquals("Trading", order.at("/tags/0").asString());
        assertTrue(order.findPath("fills").at("/items/properties").has("fee"), order::toString);
        assertTrue(ok(anybody.get("/docs")).body().contains("/docs/swagger-ui-bundle.js"));
        assertTrue(ok(anybody.get("/docs/swagger-ui-bundle.js")).body().contains("SwaggerUIBundle"));
    }

    @Test
    void shouldMakeGuessesWait() throws Exception {
        final Person person = person();
        final Map<String, String> guess = Map.of("username", person.name, "password", "a guess");
        for (int i = 0; i < 5; i++) {
            refused(401, "NOT_AUTHENTICATED", anybody.post("/api/v1/session", guess));
        }
        // The first delay of a second can pass while a busy machine hashes the guess. Each further guess doubles it.
        TestExchange.await(() -> anybody.post("/api/v1/session", guess).headers().firstValueAsLong("Retry-After").orElse(0) > 1);
        final Response response = anybody.send(anybody.request("POST", "/api/v1/session",
            "{\"username\":\"" + person.name + "\",\"password\":\"" + PASSWORD + "\"}"));
        assertEquals(429, response.status(), response.body());
        assertTrue(response.headers().firstValueAsLong("Retry-After").orElse(0) >= 1);
        person().logIn();
        TestExchange.await(() -> anybody.post("/api/v1/session",
            Map.of("username", person.name, "password", PASSWORD)).status() == 200);
    }

    @Test
    void shouldStopTheMoneyKeysAndSessionsOfABlockedUser() throws Exception {
        final Person person = person();
        ok(credit(operator, person, "10", "to block"));
        final RestClient session = person.logIn();
        try (WebSocketClient socket = new WebSocketClient(signed.port())) {
            final long nowMs = System.currentTimeMillis();
            socket.send("{\"method\":\"AUTH\",\"params\":{\"api_key\":\"" + person.key.apiKey() + "\",\"timestamp\":" + nowMs +
                ",\"signature\":\"" + RestClient.sign(person.key.apiSecret(), nowMs + "\nGET\n/ws\n") + "\"},\"id\":1}");
            // Do not wait for the reply: commands take effect in order.
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"id\":2}");
            assertTrue(socket.awaitReply().path("result").has("user_id"));
            assertEquals("{\"result\":null,\"id\":2}", socket.awaitReply().toString());
            ok(operator.post("/api/v1/admin/users/" + person.userId + "/block", Map.of("blocked", true)));
            final Map<String, String> money = Map.of("asset", "QQQ", "quantity", "1", "idempotency_key", "out");
            TestExchange.await(() -> person.key.post("/api/v1/user/withdraw", money).status() == 403);
            refused(403, "ACCOUNT_BLOCKED", person.key.post("/api/v1/user/transfer", money));
            TestExchange.await(() -> session.get("/api/v1/keys").status() == 401);
            refused(403, "ACCOUNT_BLOCKED",
                anybody.post("/api/v1/session", Map.of("username", person.name, "password", PASSWORD)));
            assertEquals(1008, socket.awaitClose());
        }
        ok(operator.post("/api/v1/admin/users/" + person.userId + "/block", Map.of("blocked", false)));
        TestExchange.await(() -> anybody.post("/api/v1/session",
            Map.of("username", person.name, "password", PASSWORD)).status() == 200);
    }

    @Test
    void shouldSignUpWhollyOrNotAtAll() throws Exception {
        final Person person = person();
        final long accounts = accountCount();
        refused(409, "USERNAME_TAKEN",
            anybody.post("/api/v1/users", Map.of("username", person.name.toUpperCase(), "password", PASSWORD)));
        refused(400, "BAD_USERNAME", anybody.post("/api/v1/users", Map.of("username", "a b", "password", PASSWORD)));
        for (final String origin : List.of("https://evil.example", "null", "http://127.0.0.1.evil.example")) {
            refused(403, "FOREIGN_ORIGIN", demo.send(demo.request("POST", "/api/v1/users", "").header("Origin", origin)));
            refused(403, "FOREIGN_ORIGIN", anybody.send(anybody.request("POST", "/api/v1/users", "").header("Origin", origin)));
        }
        assertEquals(accounts, accountCount(), "a refused sign-up costs an account");

        // One asset has reached its maximum supply. For another, the usual amount overflows in minor units.
        ok(operator.post("/api/v1/admin/assets", Map.of("symbol", "FULL", "decimals", 0)));
        ok(operator.post("/api/v1/admin/assets", Map.of("symbol", "TINY", "decimals", 18)));
        fillSupply("FULL", person);
        final Response created = ok(demo.post("/api/v1/users", Map.of("username", person.name + "2", "password", PASSWORD)));
        final RestClient user = demo.signedBy(created.text("api_key"), created.text("api_secret"));
        final String balances = ok(user.get("/api/v1/user/balances")).body();
        assertTrue(balances.contains("QQQ") && balances.contains("TINY") && !balances.contains("FULL"), balances);
        refused(422, "LIMIT_REACHED", user.post("/api/v1/user/deposit",
            Map.of("asset", "QQQ", "quantity", "4611686018", "idempotency_key", "greedy")));
    }

    /** One account can deposit only a share of the supply, so each share is passed on to the holder. */
    private static void fillSupply(final String asset, final Person holder) throws Exception {
        final Response created = ok(anybody.post("/api/v1/users", Map.of("username", holder.name + "3", "password", PASSWORD)));
        final RestClient payer = anybody.withToken(
            ok(anybody.post("/api/v1/session", Map.of("username", holder.name + "3", "password", PASSWORD))).text("token"));
        ok(payer.post("/api/v1/user/addresses", Map.of("asset", asset, "address", "user:" + holder.userId)));
        final long share = (1L << 56) - 1;
        for (long left = Long.MAX_VALUE / 2; left > 0; left -= share) {
            final String quantity = Long.toString(Math.min(left, share));
            ok(operator.post("/api/v1/admin/users/" + created.text("user_id") + "/deposit",
                Map.of("asset", asset, "quantity", quantity, "reference", "share-" + left)));
            ok(payer.post("/api/v1/user/transfer",
                Map.of("asset", asset, "quantity", quantity, "idempotency_key", "share-" + left, "to_user_id", holder.userId)));
        }
    }

    private static long accountCount() throws Exception {
        return ok(operator.get("/api/v1/admin/state")).json().path("account_count").asLong();
    }

    @Test
    void shouldLimitSignUpsOfAnAddress() throws Exception {
        try (Gateway strict = Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions("--gateway-id", "3",
            "--principal-key-file", exchange.keyFile("gw-3"), "--identity", "signed", "--sign-ups-per-hour", "3")))) {
            final RestClient client = TestExchange.client(strict.port());
            TestExchange.await(() -> client.get("/api/v1/health").status() == 200);
            for (int i = 0; i < 3; i++) {
                client.newUser();
            }
            refused(429, "TOO_MANY_SIGN_UPS", client.post("/api/v1/users", Map.of()));
        }
    }

    @Test
    void shouldRefuseUnsignedUsersThatComeThroughAProxy() throws Exception {
        final Response user = ok(demo.post("/api/v1/users", Map.of()));
        final String target = "/api/v1/user/balances?user_id=" + user.text("user_id");
        ok(demo.get(target));
        refused(401, "NOT_AUTHENTICATED", anybody.get(target));
        for (final String header : List.of(
            "Forwarded", "Via", "X-Forwarded-For", "x-forwarded-host", "X-Forwarded-Proto", "X-Real-IP")) {
            refused(403, "DEMO_BEHIND_PROXY", demo.send(demo.request("GET", target, "").header(header, "1.1 proxy")));
            refused(403, "DEMO_BEHIND_PROXY", demo.send(demo.request("POST", "/api/v1/users", "").header(header, "1.1 proxy")));
        }
        final RestClient key = demo.signedBy(user.text("api_key"), user.text("api_secret"));
        final HttpRequest.Builder request = key.request("GET", "/api/v1/user/balances", "").header("Via", "1.1 proxy");
        final String nowMs = Long.toString(System.currentTimeMillis());
        ok(key.send(request.header("X-API-KEY", key.apiKey()).header("X-TIMESTAMP", nowMs).header("X-SIGNATURE",
            RestClient.sign(key.apiSecret(), nowMs + "\nGET\n/api/v1/user/balances\n"))));
    }

    @Test
    void shouldTakeARequestThatChangesSomethingOnceAndAnyOtherAgain() throws Exception {
        final Person person = person();
        ok(credit(operator, person, "10", "to repeat"));
        final String nowMs = Long.toString(System.currentTimeMillis());
        ok(signedAt(person, "GET", "/api/v1/user/balances", "", nowMs));
        ok(signedAt(person, "GET", "/api/v1/user/balances", "", nowMs));
        final String order = "{\"market\":\"" + MARKET + "\",\"side\":\"BUY\",\"price\":\"1\",\"quantity\":\"1\"}";
        ok(signedAt(person, "POST", "/api/v1/order", order, nowMs));
        refused(409, "ALREADY_RECEIVED", signedAt(person, "POST", "/api/v1/order", order, nowMs));
        assertEquals(1, ok(person.key.get("/api/v1/orders")).json().size());
    }

    @Test
    void shouldSayThatTheClockIsWrong() throws Exception {
        final Person person = person();
        final long nowMs = System.currentTimeMillis();
        for (final String timestamp : List.of(Long.toString(nowMs - 6_000), Long.toString(nowMs + 7_000),
            Long.toString(nowMs / 1_000), "now", "1".repeat(16))) {
            final Response response = signedAt(person, "GET", "/api/v1/user/balances", "", timestamp);
            refused(401, "BAD_TIMESTAMP", response);
            assertTrue(Math.abs(response.json().path("server_time").asLong() - nowMs) < 5_000, response.body());
        }
        final Response time =
            anybody.send(anybody.request("GET", "/api/v1/time", ""));
        assertNotEquals("", time.headers().firstValue("Date").orElse(""));
        assertEquals("timeout=115", time.headers().firstValue("Keep-Alive").orElse(""));
    }

    private static Response signedAt(
        final Person person, final String method, final String target, final String body, final String timestamp)
        throws Exception {
        return anybody.send(anybody.request(method, target, body).header("X-API-KEY", person.key.apiKey())
            .header("X-TIMESTAMP", timestamp).header("X-SIGNATURE",
                RestClient.sign(person.key.apiSecret(), timestamp + "\n" + method + "\n" + target + "\n" + body)));
    }
}
