package io.bourse.gateway;

import ch.qos.logback.classic.Level;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.LogRecorder;
import io.bourse.gateway.testing.TestExchange;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Withdrawals between their request and their settlement: approvals by operators, and reports to a wallet service. */
abstract class CustodyCases {
    private static final String PASSWORD = "correct horse";
    private static TestExchange exchange;
    private static Gateway gateway;
    private static RestClient operator;
    private static RestClient user;
    private static String userId;
    private static String addressId;
    private static RestClient session;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("BIG", "DAY", "TWO");
        gateway = exchange.gateway(2, "--identity", "signed", "--address-delay", "0");
        final RestClient anybody = TestExchange.client(gateway.port());
        operator = anybody.signedBy(exchange.operator().apiKey(), exchange.operator().apiSecret());
        final Response created = ok(anybody.post("/api/v1/users", Map.of("username", "owner", "password", PASSWORD)));
        userId = created.text("user_id");
        user = anybody.signedBy(created.text("api_key"), created.text("api_secret"));
        session = anybody.withToken(
            ok(anybody.post("/api/v1/session", Map.of("username", "owner", "password", PASSWORD))).text("token"));
        addressId = ok(session.post("/api/v1/user/addresses", Map.of("asset", "BIG", "address", "bc1q"))).text("address_id");
        ok(operator.post("/api/v1/admin/users/" + userId + "/deposit",
            Map.of("asset", "BIG", "quantity", "1000", "reference", "first")));
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    private static String withdraw(final String quantity, final String key) throws Exception {
        return ok(user.post("/api/v1/user/withdraw", Map.of("asset", "BIG", "quantity", quantity, "idempotency_key", key,
            "address_id", addressId))).text("withdrawal_id");
    }

    /** Ids of the withdrawals in a list. */
    private static List<String> ids(final String path) throws Exception {
        return ok(operator.get(path)).json().findValuesAsString("withdrawal_id");
    }

    private static void refused(final int status, final String code, final Response response) throws Exception {
        assertEquals(status + " " + code, response.status() + " " + response.text("code"), response.body());
    }

    @Test
    void shouldNeedTwoOperatorsForALargeWithdrawal() throws Exception {
        refused(400, "MISSING_FIELD", operator.post("/api/v1/admin/assets/BIG/withdrawal-limit", Map.of()));
        ok(operator.post("/api/v1/admin/assets/BIG/withdrawal-limit", Map.of("per_day", "900")));
        ok(operator.post("/api/v1/admin/assets/BIG/withdrawal-limit", Map.of("approval_above", "100")));
        final JsonNode limits = ok(operator.get("/api/v1/admin/withdrawal-limits")).json();
        assertEquals("{\"asset\":\"BIG\",\"per_day\":\"900\",\"approval_above\":\"100\",\"deposit_approval_above\":null," +
            "\"transfer_step\":null}",
            limits.path(0).toString());

        final String small = withdraw("100", "small");
        final String large = withdraw("100.000001", "large");
        final String path = "/api/v1/admin/approvals/" + large;
        // A later change of the limit does not affect this withdrawal.
        ok(operator.post("/api/v1/admin/assets/BIG/withdrawal-limit", Map.of("approval_above", "500")));
        refused(409, "APPROVAL_NEEDED", operator.post("/api/v1/admin/withdrawals/" + large, Map.of("outcome", "settle")));
        assertEquals(List.of(large), ids("/api/v1/admin/approvals"));
        assertTrue(ids("/api/v1/admin/withdrawals").contains(small));
        assertTrue(!ids("/api/v1/admin/withdrawals").contains(large), "a custodian would pay it");
        refused(409, "NO_APPROVAL_NEEDED", operator.post("/api/v1/admin/approvals/" + small, Map.of()));
        refused(404, "UNKNOWN_WITHDRAWAL", operator.post("/api/v1/admin/approvals/999", Map.of()));
        refused(403, "OPERATOR_ONLY", user.post(path, Map.of()));

        assertEquals(1, ok(operator.post(path, Map.of())).json().path("approved_by").size());
        assertEquals(1, ok(operator.post(path, Map.of())).json().path("approved_by").size(), "the same operator");
        refused(409, "APPROVAL_NEEDED", operator.post("/api/v1/admin/withdrawals/" + large, Map.of("outcome", "settle")));
        final RestClient second = exchange.newOperator(gateway.port());
        final JsonNode operators = ok(second.post(path, Map.of())).json().path("approved_by");
        assertEquals(2, operators.size());
        final JsonNode entry = ok(operator.get("/api/v1/admin/audit?limit=1")).json().path(0);
        assertEquals(List.of(operators.path(1).asString(), operators.path(0).asString()),
            List.of(entry.path("actor").asString(), entry.path("before").path("approved_by").path(0).asString()));

        assertTrue(ids("/api/v1/admin/withdrawals").contains(large));
        ok(operator.post("/api/v1/admin/withdrawals/" + large, Map.of("outcome", "settle")));
        ok(operator.post("/api/v1/admin/withdrawals/" + small, Map.of("outcome", "reject")));
    }

    @Test
    void shouldCreditAReferenceToOneUserWhenTwoGatewaysReceiveItAtOnce() throws Exception {
        final List<RestClient> custodians = List.of(operator, exchange.operator());
        final List<String> paths = new ArrayList<>();
        for (int i = 0; i < custodians.size(); i++) {
            final Response created = ok(TestExchange.client(exchange.port()).post("/api/v1/users", Map.of()));
            paths.add("/api/v1/admin/users/" + created.text("user_id") + "/deposit");
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 10; round++) {
                final Map<String, String> payment = Map.of("asset", "BIG", "quantity", "1", "reference", "race-" + round);
                final Future<Response> first = threads.submit(() -> custodians.getFirst().post(paths.getFirst(), payment));
                final Response second = custodians.getLast().post(paths.getLast(), payment);

                assertEquals(List.of(200, 409), Stream.of(first.get(), second).map(Response::status).sorted().toList());
            }
        }
    }

    @Test
    void shouldRefuseAQuantityThatWouldWrapToOneUnit() throws Exception {
        final String wrapping = "18446744073709.551617";
        final String desk = ok(user.post("/api/v1/sub-accounts", Map.of("name", "desk"))).text("user_id");
        for (final String path : List.of("transfer?to_user_id=" + desk, "withdraw?address_id=" + addressId)) {
            refused(400, "INVALID_AMOUNT",
                user.post("/api/v1/user/" + path, Map.of("asset", "BIG", "quantity", wrapping, "idempotency_key", "wraps")));
        }
        refused(400, "INVALID_AMOUNT", operator.post("/api/v1/admin/users/" + userId + "/deposit",
            Map.of("asset", "BIG", "quantity", wrapping, "reference", "wraps")));
        for (final String limit : List.of(wrapping, "-1")) {
            refused(400, "INVALID_AMOUNT", operator.post("/api/v1/admin/assets/BIG/withdrawal-limit", Map.of("per_day", limit)));
        }
    }

    @Test
    void shouldCreditAReferenceOnceHoweverItIsSpelled() throws Exception {
        final RestClient payee = TestExchange.client(gateway.port()).newUser();
        final String path = "/api/v1/admin/users/" + payee.userId() + "/deposit?asset=BIG&quantity=10";
        ok(operator.post(path, Map.of("reference", "bank-1")));
        for (final String spelling : List.of("bank-1 ", "\tbank-1\r\n", "bank - 1", "bank-1\u00a0", "\ufeffbank\u200b-1",
            "BANK-1", "bank\u20131", "bank-\uff11")) {
            refused(409, "IDEMPOTENCY_MISMATCH", operator.post(path, Map.of("reference", spelling)));
        }
        refused(400, "BAD_IDEMPOTENCY_KEY", operator.post(path, Map.of("reference", " ")));
        ok(operator.post(path, Map.of("reference", "bank-1")));
        ok(operator.post(path, Map.of("reference", "bank-11")));

        assertEquals(List.of("20"), ok(payee.get("/api/v1/user/balances")).json().findValuesAsString("available"));
    }

    @Test
    void shouldCompareARepeatedWithdrawalInEveryField() throws Exception {
        final String other =
            ok(session.post("/api/v1/user/addresses", Map.of("asset", "BIG", "address", "other"))).text("address_id");
        final String path = "/api/v1/user/withdraw?asset=BIG&idempotency_key=";
        final RestClient atDemoGateway = TestExchange.client(exchange.port()).signedBy(user.apiKey(), user.apiSecret());
        final String id = withdraw("3", "repeated");
        TestExchange.await(() -> ids("/api/v1/admin/withdrawals").contains(id));

        refused(409, "IDEMPOTENCY_MISMATCH", user.post(path + "repeated", Map.of("quantity", "3", "address_id", other)));
        refused(409, "IDEMPOTENCY_MISMATCH", user.post(path + "repeated", Map.of("quantity", "4", "address_id", addressId)));
        refused(409, "IDEMPOTENCY_MISMATCH", atDemoGateway.post(path + "repeated", Map.of("quantity", "3")));
        assertEquals(id, withdraw("3", "repeated"));

        final String nowhere = ok(atDemoGateway.post(path + "nowhere", Map.of("quantity", "3"))).text("withdrawal_id");
        refused(409, "IDEMPOTENCY_MISMATCH", atDemoGateway.post(path + "nowhere", Map.of("quantity", "3", "address_id", other)));
        for (final String each : List.of(id, nowhere)) {
            ok(operator.post("/api/v1/admin/withdrawals/" + each, Map.of("outcome", "reject")));
        }
    }

    @Test
    void shouldNotCountARejectedWithdrawalTowardsTheDailyLimit() throws Exception {
        final String path = "/api/v1/user/withdraw?asset=DAY&address_id=" +
            ok(session.post("/api/v1/user/addresses", Map.of("asset", "DAY", "address", "mine"))).text("address_id");
        ok(operator.post("/api/v1/admin/users/" + userId + "/deposit", Map.of("asset", "DAY", "quantity", 5, "reference", "a")));
        ok(operator.post("/api/v1/admin/assets/DAY/withdrawal-limit", Map.of("per_day", "1")));
        final Map<String, String> part = Map.of("quantity", "0.4", "idempotency_key", "part");
        final Map<String, String> whole = Map.of("quantity", "1", "idempotency_key", "whole");
        final String rejected = ok(user.post(path, part)).text("withdrawal_id");
        refused(422, "DAILY_LIMIT", user.post(path, whole));

        ok(operator.post("/api/v1/admin/withdrawals/" + rejected, Map.of("outcome", "reject")));

        final String settled = ok(user.post(path, whole)).text("withdrawal_id");
        ok(operator.post("/api/v1/admin/withdrawals/" + settled, Map.of("outcome", "settle")));
        assertEquals(rejected, ok(user.post(path, part)).text("withdrawal_id"));
        refused(422, "DAILY_LIMIT", user.post(path, Map.of("quantity", "0.000001", "idempotency_key", "more")));
    }

    @Test
    void shouldCreditALargeDepositWhenTwoOperatorsHaveSentIt() throws Exception {
        final RestClient payee = TestExchange.client(gateway.port()).newUser();
        final RestClient second = exchange.newOperator(gateway.port());
        final String path = "/api/v1/admin/users/" + payee.userId() + "/deposit?asset=TWO";
        final Map<String, String> large = Map.of("quantity", "900", "reference", "large");
        assertEquals("100", ok(operator.post("/api/v1/admin/assets/TWO/withdrawal-limit",
            Map.of("deposit_approval_above", "100"))).text("deposit_approval_above"));
        ok(operator.post(path, Map.of("quantity", "100", "reference", "small")));

        refused(409, "APPROVAL_NEEDED", operator.post(path, large));
        refused(409, "APPROVAL_NEEDED", operator.post(path, large));
        refused(409, "APPROVAL_NEEDED", second.post(path, Map.of("quantity", "9000", "reference", "large")));
        refused(409, "APPROVAL_NEEDED", second.post("/api/v1/admin/users/" + userId + "/deposit?asset=TWO", large));
        refused(409, "APPROVAL_NEEDED", operator.post(path, large));
        assertEquals(List.of("100"), ok(payee.get("/api/v1/user/balances")).json().findValuesAsString("available"));

        ok(second.post(path, large));
        assertEquals(1, ok(operator.get("/api/v1/admin/audit?limit=1")).json().at("/0/before/approved_by").size());
        ok(operator.post(path, large));
        refused(409, "IDEMPOTENCY_MISMATCH", second.post("/api/v1/admin/users/" + userId + "/deposit?asset=TWO", large));
        refused(409, "IDEMPOTENCY_MISMATCH", operator.post(path, Map.of("quantity", "9000", "reference", "large")));
        assertEquals(List.of("1000"), ok(payee.get("/api/v1/user/balances")).json().findValuesAsString("available"));
    }

    @Test
    void shouldHoldThePendingWithdrawalsOfABlockedUser() throws Exception {
        final String id = withdraw("1", "before the block");
        ok(operator.post("/api/v1/admin/users/" + userId + "/block", Map.of("blocked", true)));
        try {
            refused(409, "ACCOUNT_BLOCKED", operator.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle")));
            assertFalse(ids("/api/v1/admin/withdrawals").contains(id), "a custodian would pay it");
            assertTrue(ids("/api/v1/admin/approvals").contains(id));
        } finally {
            ok(operator.post("/api/v1/admin/users/" + userId + "/block", Map.of("blocked", false)));
            TestExchange.await(() -> ids("/api/v1/admin/withdrawals").contains(id));
        }
        ok(operator.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle")));
    }

    /** A withdrawal without an address has also bypassed the limit checks. */
    @Test
    void shouldOnlyRejectAWithdrawalWithoutAnAddress() throws Exception {
        final String id = ok(exchange.trader("BIG").post("/api/v1/user/withdraw",
            Map.of("asset", "BIG", "quantity", "1", "idempotency_key", "no address"))).text("withdrawal_id");
        refused(409, "NO_ADDRESS", operator.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle")));
        ok(operator.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "reject")));
    }

    /** The wallet service is the example of docs/operate/custody.md. It starts late, and the gateway that reports later still. */
    @Test
    void shouldReportWithdrawalsToAWalletServiceUntilItReceivesThem(@TempDir final Path folder) throws Exception {
        Assumptions.assumeTrue(isPython(), "SKIPPED: python3 is not there");
        final String id = withdraw("1", "reported");
        final Path output = folder.resolve("output");
        final int port;
        final Gateway reporter;
        try (ServerSocket broken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = broken.getLocalPort();
            reporter = reporter(3, port, folder);
            broken.accept().close();
        }
        final Process receiver = new ProcessBuilder("python3", "-u", "-c", example().replace("9000", Integer.toString(port)))
            .directory(folder.toFile()).redirectOutput(output.toFile()).redirectError(folder.resolve("errors").toFile()).start();
        try (reporter) {
            TestExchange.await(() -> Files.readString(output).contains("'withdrawal-" + id + "'"));
            final String next = withdraw("2", "reported next");
            TestExchange.await(() -> Files.readString(output).contains("'withdrawal-" + next + "'"));
            ok(operator.post("/api/v1/admin/withdrawals/" + next, Map.of("outcome", "settle")));
            assertEquals(1, Files.readAllLines(output).stream().filter(line -> line.contains("'withdrawal-" + id + "'")).count());
        } finally {
            receiver.destroyForcibly().waitFor();
        }
    }

    /** The history is given the time that a leader whose clock is an hour ahead would have written. */
    @Test
    void shouldReportAWithdrawalAtOnceWhenTheClockOfTheClusterIsAhead(@TempDir final Path folder) throws Exception {
        final String id = withdraw("1", "ahead");
        TestExchange.await(() -> exchange.changeRows(
            "update withdrawal_targets set next_report = now() + interval '1 hour' where withdrawal_id = " + id) == 1);
        final StringBuffer reported = new StringBuffer();
        final HttpServer wallet = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", request -> {
            reported.append(new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            request.sendResponseHeaders(204, -1);
            request.close();
        });
        wallet.start();
        try (Gateway _ = reporter(9, wallet.getAddress().getPort(), folder)) {
            TestExchange.await(() -> reported.toString().contains("withdrawal-" + id + '"'));
            ok(operator.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle")));
        } finally {
            wallet.stop(0);
        }
    }

    /** The wallet service stalls after the headers of its first response, and fails in another way at the second attempt. */
    @Test
    @Tag("protocols")
    void shouldGoOnReportingAndSayWhyWhenAWalletServiceStalls(@TempDir final Path folder) throws Exception {
        final String stalled = withdraw("1", "stalled");
        final AtomicInteger attempts = new AtomicInteger();
        final StringBuffer confirmed = new StringBuffer();
        final HttpServer wallet = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", request -> {
            final String event = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            final int attempt = event.contains("withdrawal-" + stalled + '"') ? attempts.incrementAndGet() : 0;
            request.sendResponseHeaders(attempt == 2 ? 500 : 200, attempt == 1 ? 100 : -1);
            if (attempt == 1) {
                request.getResponseBody().flush();
                return;
            }
            confirmed.append(attempt == 2 ? "" : event);
            request.close();
        });
        wallet.start();
        final SimpleMeterRegistry meters = new SimpleMeterRegistry();
        Metrics.addRegistry(meters);
        try (LogRecorder log = new LogRecorder(Level.WARN); Gateway _ = reporter(4, wallet.getAddress().getPort(), folder)) {
            final Gauge age = meters.get("bourse.gateway.unreported.withdrawal.seconds").gauge();
            TestExchange.await(() -> attempts.get() == 1);
            final String next = withdraw("1", "after the stalled one");
            TestExchange.await(() -> confirmed.toString().contains("withdrawal-" + next + '"'));
            assertFalse(log.text().contains("no complete response"), "the next withdrawal has waited for the stalled call");

            TestExchange.await(() -> log.text().contains("no complete response within 10 s"));
            assertTrue(age.value() >= 10, "age " + age.value());
            TestExchange.await(() -> age.value() == 0);
            assertEquals(3, attempts.get());
            assertTrue(log.text().contains("status 500"), log.text());
        } finally {
            Metrics.removeRegistry(meters);
            wallet.stop(0);
        }
    }

    private static Gateway reporter(final int gatewayId, final int walletPort, final Path folder) throws Exception {
        final Path secret = Files.writeString(folder.resolve("webhook-secret"), "a secret of 22 letters\n");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        return exchange.gateway(gatewayId, "--identity", "signed", "--custody-webhook",
            "http://127.0.0.1:" + walletPort + "/hook?x=1", "--custody-webhook-secret-file", secret.toString());
    }

    @Test
    void shouldNotStartWithAWalletServiceThatItCannotReachSafely(@TempDir final Path folder) throws Exception {
        final Path secret = Files.writeString(folder.resolve("secret"), "too short");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        for (final String[] options : List.of(new String[]{"--custody-webhook", "http://127.0.0.1"},
            new String[]{"--custody-webhook", "127.0.0.1:9000", "--custody-webhook-secret-file", secret.toString()},
            new String[]{"--custody-webhook", "http://127.0.0.1", "--custody-webhook-secret-file", secret.toString()})) {
            final String reason = assertThrows(IllegalArgumentException.class, () ->
                Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions(options)))).getMessage();
            assertTrue(reason.contains("--custody-webhook"), reason);
        }
    }

    private static String example() throws Exception {
        final Matcher example = Pattern.compile("```python\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Path.of("../docs/operate/custody.md")));
        assertTrue(example.find(), "docs/operate/custody.md has no example of a receiver");
        return example.group(1);
    }

    private static boolean isPython() {
        return List.of(System.getenv("PATH").split(":")).stream().anyMatch(each -> Files.isExecutable(Path.of(each, "python3")));
    }
}
