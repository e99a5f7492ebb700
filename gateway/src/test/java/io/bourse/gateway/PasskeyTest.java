package io.bourse.gateway;

import io.bourse.accounts.data.Row;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.business.users.SecondFactors;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.testing.SoftwarePasskey;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.transport.identity.PasskeyVerifier;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.testing.CodePeriods;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Passkeys at the API: for log-in, as a second factor, and every misuse that the specification warns of. */
@Tag("protocols")
class PasskeyTest {
    private static final String PASSWORD = "correct horse";
    private static final String PASSKEYS = "/api/v1/user/passkeys";
    private static final String SESSION = "/api/v1/session";
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static TestExchange exchange;
    private static RestClient anybody;
    private static RestClient elsewhere;
    private static String origin;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        anybody = TestExchange.client(exchange.port());
        elsewhere = TestExchange.client(exchange.gateway(2, "--identity", "signed").port());
        origin = "http://localhost:" + exchange.port();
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
    }

    /** A user with a session and a passkey. */
    private record Person(String name, String userId, RestClient session, SoftwarePasskey passkey) {
        Map<String, String> password() {
            return new LinkedHashMap<>(Map.of("username", name, "password", PASSWORD));
        }

        /** The password, confirmed by the passkey. */
        Map<String, String> confirmed() throws Exception {
            final Map<String, String> request = password();
            request.putAll(passkey.use(anybody.post(SESSION, request).json().path("passkey_options")));
            return request;
        }
    }

    private static Person person() throws Exception {
        final String name = "passkey" + NUMBER.incrementAndGet();
        final Map<String, String> credentials = Map.of("username", name, "password", PASSWORD);
        final String userId = ok(anybody.post("/api/v1/users", credentials)).text("user_id");
        final RestClient session = anybody.withToken(ok(anybody.post(SESSION, credentials)).text("token"));
        final SoftwarePasskey passkey = new SoftwarePasskey(origin);
        ok(add(session, passkey));
        return new Person(name, userId, session, passkey);
    }

    private static Response add(final RestClient session, final SoftwarePasskey passkey) throws Exception {
        return session.post(PASSKEYS, passkey.create(newPasskey(session)));
    }

    private static JsonNode newPasskey(final RestClient session) throws Exception {
        return ok(session.get(PASSKEYS + "/options")).json();
    }

    private static JsonNode logIn() throws Exception {
        return ok(anybody.get(SESSION + "/options")).json();
    }

    @Test
    void shouldLogInWithAPasskeyAlone() throws Exception {
        final Person person = person();
        assertEquals(1, newPasskey(person.session).path("excludeCredentials").size());
        final Response opened = ok(anybody.post(SESSION, person.passkey.use(logIn())));
        assertEquals(person.userId, opened.text("user_id"));
        assertEquals(person.name, opened.text("username"));
        final RestClient session = anybody.withToken(opened.text("token"));
        final JsonNode listed = ok(session.get(PASSKEYS)).json();
        assertEquals(1, listed.size());
        assertTrue(listed.path(0).path("used").asLong() > 0, listed.toString());

        final String log = ok(exchange.operator().get("/api/v1/admin/audit?subject=" + person.name)).body();
        assertTrue(log.contains(listed.path(0).path("passkey_id").asString()), log);
        assertTrue(ok(exchange.operator().get("/api/v1/admin/audit?actor=" + person.userId)).body()
            .contains("POST /api/v1/user/passkeys"));

        ok(session.delete(PASSKEYS + '/' + listed.path(0).path("passkey_id").asString()));
        refused(404, "UNKNOWN_PASSKEY", session.delete(PASSKEYS + '/' + listed.path(0).path("passkey_id").asString()));
        refused(401, "WRONG_PASSKEY", anybody.post(SESSION, person.passkey.use(logIn())));
        ok(anybody.post(SESSION, person.password()));
    }

    @Test
    void shouldAskForAPasskeyAfterThePassword() throws Exception {
        final Person person = person();
        final Response asked = anybody.post(SESSION, person.password());
        refused(401, "PASSKEY_NEEDED", asked);
        assertEquals(1, asked.json().path("passkey_options").path("allowCredentials").size());
        refused(401, "PASSKEY_NEEDED", elsewhere.post(SESSION, person.password()));
        final Map<String, String> guess = person.confirmed();
        guess.put("password", "a guess");
        refused(401, "NOT_AUTHENTICATED", anybody.post(SESSION, guess));
        // A security key without a PIN is enough here, because the password was right.
        person.passkey.flags = SoftwarePasskey.USER_PRESENT;
        ok(anybody.post(SESSION, person.confirmed()));

        final String secret = ok(person.session.get("/api/v1/user/second-factor")).text("secret");
        ok(person.session.post("/api/v1/user/second-factor",
            Map.of("secret", secret, "code", SecondFactors.code(secret, CodePeriods.awaitPreviousMs()))));
        refused(401, "CODE_NEEDED", anybody.post(SESSION, person.password()));
        ok(anybody.post(SESSION, person.confirmed()));
        final Map<String, String> withCode = person.password();
        withCode.put("code", SecondFactors.code(secret, System.currentTimeMillis() + 30_000));
        ok(anybody.post(SESSION, withCode));

        final String password = ok(exchange.operator().post("/api/v1/admin/users/" + person.userId + "/password",
            Map.of("second_factor", false))).text("password");
        ok(anybody.post(SESSION, Map.of("username", person.name, "password", password)));
    }

    /** Tampers with a valid response, or with the passkey before it responds. */
    private interface Fraud {
        Map<String, String> respond(Person victim) throws Exception;
    }

    /** Returns forged responses for a passwordless login, keyed by the defect and the expected error code. */
    private static Map<String, Fraud> frauds(final Person thief) {
        final Map<String, Fraud> frauds = new LinkedHashMap<>();
        frauds.put("of a foreign page WRONG_PASSKEY", victim -> {
            victim.passkey.origin = "http://localhost:1";
            return victim.passkey.use(logIn());
        });
        frauds.put("of a subdomain WRONG_PASSKEY", victim -> {
            victim.passkey.origin = origin.replace("localhost", "evil.localhost");
            return victim.passkey.use(logIn());
        });
        frauds.put("for another domain WRONG_PASSKEY", victim -> {
            victim.passkey.domain = "evil.example";
            return victim.passkey.use(logIn());
        });
        frauds.put("to an invented challenge CHALLENGE_EXPIRED", victim -> victim.passkey.use(
            new ObjectMapper().readTree("{\"challenge\":\"" + Base64.getUrlEncoder().encodeToString(new byte[32]) + "\"}")));
        frauds.put("to a challenge for the second factor CHALLENGE_EXPIRED", victim ->
            victim.passkey.use(anybody.post(SESSION, victim.password()).json().path("passkey_options")));
        frauds.put("to a challenge for a new passkey CHALLENGE_EXPIRED", victim ->
            victim.passkey.use(newPasskey(victim.session)));
        frauds.put("of another kind WRONG_PASSKEY", victim -> {
            final Map<String, String> honest = victim.passkey.use(logIn());
            return victim.passkey.sign(Base64.getUrlDecoder().decode(honest.get("authenticator_data")),
                victim.passkey.clientData("webauthn.create", logIn()));
        });
        frauds.put("with the key of another WRONG_PASSKEY", victim -> {
            victim.passkey.keys = SoftwarePasskey.newKeys();
            return victim.passkey.use(logIn());
        });
        frauds.put("in the name of another WRONG_PASSKEY", victim -> {
            thief.passkey.userHandle = victim.passkey.userHandle;
            return thief.passkey.use(logIn());
        });
        frauds.put("without a name WRONG_PASSKEY", victim -> {
            victim.passkey.userHandle = null;
            return victim.passkey.use(logIn());
        });
        frauds.put("without a PIN WRONG_PASSKEY", victim -> {
            victim.passkey.flags = SoftwarePasskey.USER_PRESENT;
            return victim.passkey.use(logIn());
        });
        frauds.put("without a touch WRONG_PASSKEY", victim -> {
            victim.passkey.flags = SoftwarePasskey.USER_VERIFIED;
            return victim.passkey.use(logIn());
        });
        return frauds;
    }

    private static Map<String, Fraud> repetitionsAndNonsense() {
        final Map<String, Fraud> frauds = new LinkedHashMap<>();
        frauds.put("of a copy PASSKEY_COPIED", victim -> {
            ok(anybody.post(SESSION, victim.passkey.use(logIn())));
            victim.passkey.signCount = 1;
            return victim.passkey.use(logIn());
        });
        frauds.put("of a copy that does not count PASSKEY_COPIED", victim -> {
            victim.passkey.signCount = 0;
            return victim.passkey.use(logIn());
        });
        frauds.put("used before, met by the counter PASSKEY_COPIED", victim -> {
            final Map<String, String> honest = victim.passkey.use(logIn());
            ok(anybody.post(SESSION, honest));
            return honest;
        });
        for (final String field : List.of("client_data", "authenticator_data", "signature")) {
            for (final String text : List.of("nonsense", "{}", "null")) {
                frauds.put("with " + text + " as " + field + " WRONG_PASSKEY", victim -> {
                    final Map<String, String> honest = victim.passkey.use(logIn());
                    honest.put(field, Base64.getUrlEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII)));
                    return honest;
                });
            }
        }
        return frauds;
    }

    @Test
    void shouldRefuseFalseAnswers() throws Exception {
        final Map<String, Fraud> frauds = frauds(person());
        frauds.putAll(repetitionsAndNonsense());
        for (final Map.Entry<String, Fraud> fraud : frauds.entrySet()) {
            final Person victim = person();
            final Map<String, String> response = fraud.getValue().respond(victim);
            final int sessions = ok(victim.session.get("/api/v1/sessions")).json().size();
            final Response said = elsewhere.post(SESSION, response);
            final String code = fraud.getKey().substring(fraud.getKey().lastIndexOf(' ') + 1);
            assertTrue(said.status() == 401 && code.equals(said.text("code")), fraud.getKey() + ": " + said);
            assertEquals(sessions, ok(victim.session.get("/api/v1/sessions")).json().size(), fraud.getKey());
        }
    }

    @Test
    void shouldTakeAnAnswerOnceAtAllGateways() throws Exception {
        final Person person = person();
        final SoftwarePasskey uncounted = new SoftwarePasskey(origin);
        uncounted.signCount = 0;
        ok(add(person.session, uncounted));
        final Map<String, String> response = uncounted.use(logIn());
        ok(anybody.post(SESSION, response));
        refused(401, "CHALLENGE_EXPIRED", anybody.post(SESSION, response));
        refused(401, "CHALLENGE_EXPIRED", elsewhere.post(SESSION, response));
        ok(elsewhere.post(SESSION, uncounted.use(logIn())));
    }

    @Test
    void shouldNotConfirmAPasswordWithThePasskeyOfAnother() throws Exception {
        final Person victim = person();
        final Person thief = person();
        final Map<String, String> request = victim.password();
        request.putAll(thief.passkey.use(anybody.post(SESSION, request).json().path("passkey_options")));
        refused(401, "WRONG_PASSKEY", anybody.post(SESSION, request));
        request.putAll(thief.passkey.use(anybody.post(SESSION, thief.password()).json().path("passkey_options")));
        refused(401, "WRONG_PASSKEY", anybody.post(SESSION, request));
        ok(anybody.post(SESSION, victim.confirmed()));
        // With the identifier of the victim's passkey, but the thief's key.
        thief.passkey.id = victim.passkey.id;
        thief.passkey.userHandle = victim.passkey.userHandle;
        request.putAll(thief.passkey.use(anybody.post(SESSION, victim.password()).json().path("passkey_options")));
        refused(401, "WRONG_PASSKEY", anybody.post(SESSION, request));
        ok(anybody.post(SESSION, victim.confirmed()));
    }

    @Test
    void shouldCreatePasskeysOfThisPageAndUserOnly() throws Exception {
        final Person person = person();
        final Person other = person();
        refused(409, "PASSKEY_KNOWN", add(other.session, person.passkey));
        final SoftwarePasskey foreign = new SoftwarePasskey("https://evil.example");
        refused(401, "WRONG_PASSKEY", add(person.session, foreign));
        final SoftwarePasskey passkey = new SoftwarePasskey(origin);
        refused(401, "CHALLENGE_EXPIRED", person.session.post(PASSKEYS, passkey.create(newPasskey(other.session))));
        final Map<String, String> response = passkey.create(newPasskey(person.session));
        ok(person.session.post(PASSKEYS, response));
        refused(401, "CHALLENGE_EXPIRED", person.session.post(PASSKEYS, response));
        refused(401, "WRONG_PASSKEY", person.session.post(PASSKEYS, Map.of("client_data", "bm9u", "attestation", "bm9u")));
        refused(400, "BAD_DATA", person.session.post(PASSKEYS, Map.of("client_data", "+/+/", "attestation", "bm9u")));
        refused(400, "MISSING_FIELD", person.session.post(PASSKEYS, Map.of()));
        final RestClient key = anybody.newUser();
        refused(403, "FRESH_LOGIN_NEEDED", key.get(PASSKEYS + "/options"));
        for (int i = 2; i < 20; i++) {
            ok(add(person.session, new SoftwarePasskey(origin)));
        }
        refused(409, "TOO_MANY_PASSKEYS", add(person.session, new SoftwarePasskey(origin)));
        assertEquals(1, ok(other.session.get(PASSKEYS)).json().size());
    }

    /** The cluster is not asked before the challenge was checked. */
    @Test
    void shouldForgetAChallengeAfterFiveMinutes() {
        final AtomicLong clock = new AtomicLong(1_000);
        exchange.withUsers(users -> assertDoesNotThrow(() -> {
            final PasskeyVerifier verifier = new PasskeyVerifier(users, clock::get);
            final Users.User user =
                new Users.User(UUID.randomUUID(), "late", 1, Users.Role.USER, false, false, false, 1, 0, Row.Level.FIRST);
            final Map<String, String> response = new SoftwarePasskey(origin)
                .create(Json.tree(Json.text(verifier.creationOptions(user, List.of()))));
            final byte[] clientData = Base64.getUrlDecoder().decode(response.get("client_data"));
            final byte[] attestation = Base64.getUrlDecoder().decode(response.get("attestation"));
            final String host = origin.substring("http://".length());
            clock.addAndGet(300_000);
            // The challenge is accepted. Only storing the passkey fails, because the user does not exist.
            assertFalse(assertThrows(RuntimeException.class, () ->
                verifier.create(user, "", host, clientData, attestation)) instanceof RequestError);
            clock.addAndGet(1);
            assertEquals(AccessCode.CHALLENGE_EXPIRED, assertThrows(RequestError.class, () ->
                verifier.create(user, "", host, clientData, attestation)).code());
            return users;
        }));
    }
}
