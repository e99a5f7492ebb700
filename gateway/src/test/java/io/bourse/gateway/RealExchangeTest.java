package io.bourse.gateway;

import ch.qos.logback.classic.Level;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.api.rest.KindOfExchange;
import io.bourse.gateway.business.users.SecondFactors;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.testing.LogRecorder;
import io.bourse.gateway.testing.SoftwarePasskey;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.transport.request.Json;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A new real exchange, which has strict controls. */
@Tag("protocols")
class RealExchangeTest {
    private static final String PASSWORD = "correct horse";
    private static final String ADMIN = "/api/v1/admin";
    private static final int RACES = 10;

    private static TestExchange exchange;
    private static RestClient anybody;
    /** A second gateway, at which a saved address can be used at once. */
    private static RestClient elsewhere;
    private static RestClient first;
    private static RestClient second;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("signed");
        exchange.defineAssets("BTC", "SUM", "NET", "NEW");
        exchange.waiveApprovals("BTC", "SUM");
        anybody = TestExchange.client(exchange.port());
        elsewhere = TestExchange.client(exchange.gateway(3, "--address-delay", "0", "--sign-ups-per-hour", "1000").port());
        first = exchange.operator();
        second = exchange.newOperator(exchange.port());
    }

    @AfterAll
    static void stop() {
        if (exchange != null) {
            exchange.close();
        }
    }

    /** The exchange has no demo user when the demo gateway starts, so only the replicated state says that it is real. */
    @Test
    void shouldNotServeUsersAtADemoGateway() throws Exception {
        try (LogRecorder log = new LogRecorder(Level.INFO); Gateway demo = exchange.launchGateway(2, "--identity", "demo")) {
            TestExchange.await(() -> log.text().contains(KindOfExchange.REFUSAL));
            final RestClient user = TestExchange.client(exchange.port()).newUser();
            ok(exchange.operator().post("/api/v1/admin/users/" + user.userId() + "/deposit",
                Map.of("asset", "BTC", "quantity", "5", "reference", "paid")));
            final RestClient atDemo = TestExchange.client(demo.port());
            final RestClient same = atDemo.signedBy(user.apiKey(), user.apiSecret());
            final Map<String, String> money = Map.of("asset", "BTC", "quantity", "1", "idempotency_key", "k");

            for (final Response response : List.of(atDemo.post("/api/v1/users", Map.of()),
                same.post("/api/v1/user/deposit", money), same.post("/api/v1/user/withdraw", money))) {
                assertEquals("503 WRONG_EXCHANGE_KIND", response.status() + " " + response.text("code"), response.body());
            }
            TestExchange.await(() -> "WRONG_EXCHANGE_KIND".equals(atDemo.get("/api/v1/health").text("code")));
            assertEquals(List.of("5"), ok(user.get("/api/v1/user/balances")).json().findValuesAsString("available"));
        }
    }

    @Test
    void shouldNeedASecondOperatorToLoosenAControlOrToTakeAnAccount() throws Exception {
        final String user = ADMIN + "/users/" + signUp("loosened");
        final String limit = ADMIN + "/assets/NET/withdrawal-limit";
        exchange.defineMarket("BTC", "NET");
        ok(first.post(limit, Map.of("per_day", "10")));
        ok(first.post(ADMIN + "/levels/1?name=a&may_trade=true&may_deposit=true&may_withdraw=false", Map.of()));
        ok(first.post(user + "/level", Map.of("level", 1)));
        ok(first.post(user + "/block", Map.of("blocked", true)));
        ok(first.post(ADMIN + "/markets/BTC_NET/fees?fee_tier=0&maker_fee_ppm=100&taker_fee_ppm=200", Map.of()));

        for (final String request : List.of(limit + "?per_day=11", ADMIN + "/levels/1/limit?asset=NET&per_day=12",
            ADMIN + "/levels/1?may_deposit=true&may_trade=true&may_withdraw=true&name=a+b%26c",
            user + "/block?blocked=true&trading_only=true", user + "/block?blocked=false", user + "/password",
            user + "/password?second_factor=false", ADMIN + "/markets/BTC_NET/rules?taker_fee_ppm=900000",
            ADMIN + "/markets/BTC_NET/fees?fee_tier=7&maker_fee_ppm=0&taker_fee_ppm=10001")) {
            refused(409, "APPROVAL_NEEDED", first.post(request, Map.of()));
            refused(409, "APPROVAL_NEEDED", first.post(request, Map.of()));
            assertEquals(request.contains("/password"), proposal(request).get("due").isNull(), request);
            ok(second.post(request, Map.of()));
        }
        assertEquals(1, ok(first.get(ADMIN + "/audit?limit=1")).json().at("/0/before/approved_by").size());
        refused(409, "APPROVAL_NEEDED", first.post(ADMIN + "/markets/BTC_NET/rules", Map.of("maker_fee_ppm", -1)));
        ok(first.post(user + "/level", Map.of("level", 0)));
        refused(409, "APPROVAL_NEEDED", first.post(user + "/level", Map.of("level", 1)));
        ok(service(Users.Scope.VERIFY).post(user + "/level", Map.of("level", 1)));
    }

    @Test
    void shouldNotLetOneOperatorCreateOrReleaseMoneyOnTheFirstDay() {
        final Map<String, String> logIn = Map.of("username", "accomplice", "password", PASSWORD);
        final String user = ADMIN + "/users/" + signUp("accomplice");
        final RestClient session = elsewhere.withToken(ok(elsewhere.post("/api/v1/session", logIn)).text("token"));
        final String billion = user + "/deposit?asset=NEW&quantity=1000000000&reference=first";
        final String limit = ADMIN + "/assets/NEW/withdrawal-limit?";
        for (final String request : List.of(limit + "approval_above=1000000000", limit + "deposit_approval_above=1000000000",
            ADMIN + "/assets/NEW/bank?account_holder=Me&account_number=1", billion,
            user + "/fees?asset=NEW&quantity=1&reference=f")) {
            refused(409, "APPROVAL_NEEDED", first.post(request, Map.of()));
            assertTrue(proposal(request).path("due").isNull(), "no delay can stand in for the second operator: " + request);
        }
        ok(second.post(billion, Map.of()));

        final String friend = elsewhere.newUser().userId();
        ok(session.post("/api/v1/user/addresses", Map.of("asset", "NEW", "address", "user:" + friend)));
        refused(409, "APPROVAL_NEEDED", session.post("/api/v1/user/transfer",
            Map.of("asset", "NEW", "quantity", "1", "to_user_id", friend, "idempotency_key", "t")));
        final String address =
            ok(session.post("/api/v1/user/addresses", Map.of("asset", "NEW", "address", "far"))).text("address_id");
        final String id = ok(session.post("/api/v1/user/withdraw",
            Map.of("asset", "NEW", "quantity", "1", "address_id", address, "idempotency_key", "w"))).text("withdrawal_id");
        ok(first.post(ADMIN + "/approvals/" + id, Map.of()));
        assertEquals(0, ok(first.get(ADMIN + "/withdrawals")).json().size());
        refused(409, "APPROVAL_NEEDED", first.post(ADMIN + "/withdrawals/" + id, Map.of("outcome", "settle")));
        ok(second.post(ADMIN + "/approvals/" + id, Map.of()));
        ok(first.post(ADMIN + "/withdrawals/" + id, Map.of("outcome", "settle")));
    }

    @Test
    void shouldKeepTheFullBlockOfTwoThatArriveTogether() {
        final List<String> userIds = Stream.generate(() -> elsewhere.newUser().userId()).limit(RACES).toList();
        for (final String userId : userIds) {
            final String block = ADMIN + "/users/" + userId + "/block?blocked=true";
            final CompletableFuture<Response> weaker =
                CompletableFuture.supplyAsync(() -> second.post(block + "&trading_only=true", Map.of()));
            ok(first.post(block, Map.of()));
            weaker.join();
        }

        assertEquals(Collections.nCopies(RACES, true), exchange.withUsers(users ->
            userIds.stream().map(id -> users.user(UUID.fromString(id)).orElseThrow().blocked()).toList()));
    }

    @Test
    void shouldNotSellAtAnyPriceInAMarketWithTheFewestFields() throws Exception {
        final String market = list("FEW", 8, "0.001", "");
        final RestClient buyer = trader("SUM");
        final RestClient seller = trader("FEW");
        ok(order(buyer, market, "side=BUY&price=150&quantity=1"));
        ok(order(buyer, market, "side=BUY&price=0.01&quantity=99"));
        assertEquals("1", ok(order(seller, market, "side=SELL&type=MARKET&quantity=100")).text("executed_quantity"));
        assertEquals("0", ok(order(seller, market, "side=SELL&type=MARKET&quantity=99")).text("executed_quantity"));
        assertEquals("PRICE_OUTSIDE_BAND", order(seller, market, "side=SELL&price=0.01&quantity=99").text("code"));

        for (final String lifted : List.of("price_range_bps=0", "price_band_bps=0", "price_range_bps=10000")) {
            final String rules = ADMIN + "/markets/" + market + "/rules?" + lifted;
            refused(400, "INVALID_DEFINITION",
                first.post(ADMIN + "/markets?symbol=ANY&base=FEW&quote=SUM&tick_size=1&step_size=1&" + lifted, Map.of()));
            refused(400, "INVALID_DEFINITION", first.post(rules, Map.of()));
            ok(first.post(rules, Map.of("unsafe_without_price_protection", true)));
        }
    }

    @Test
    void shouldLetTheBuyerOfOneShareOwnIt() throws Exception {
        final String market = list("SHARE", 0, "1", "&taker_fee_ppm=1000");
        final RestClient buyer = trader("SUM");
        ok(order(trader("SHARE"), market, "side=SELL&price=100&quantity=1"));
        assertEquals("INSUFFICIENT_BALANCE", order(buyer, market, "side=BUY&price=1000&quantity=1").text("code"));
        ok(order(buyer, market, "side=BUY&price=100&quantity=1"));
        assertEquals(Set.of("1", "899.9"),
            Set.copyOf(ok(buyer.get("/api/v1/user/balances")).json().findValuesAsString("available")));
    }

    @Test
    void shouldFillAnOrderOnceThatIsSentAgainToAnotherGateway() throws Exception {
        final String market = list("AGAIN", 8, "0.001", "");
        final RestClient buyer = trader("SUM");
        final RestClient there = anybody.signedBy(buyer.apiKey(), buyer.apiSecret());
        final String buy = "side=BUY&price=100&quantity=1&client_order_id=a";
        ok(order(trader("AGAIN"), market, "side=SELL&price=100&quantity=10"));
        refused(422, "INSUFFICIENT_BALANCE", order(buyer, market, buy.replace("quantity=1", "quantity=11")));
        final String orderId = ok(order(buyer, market, buy)).text("order_id");
        final Response retry = order(there, market, buy);
        refused(409, "ALREADY_RECEIVED", retry);
        assertTrue(retry.body().contains("order " + orderId), retry.body());

        final Map<String, String> same = Map.of("side", "BUY", "price", "100", "quantity", "1", "client_order_id", "a");
        assertEquals(List.of("ALREADY_RECEIVED"), ok(there.post("/api/v1/orders",
            Map.of("market", market, "orders", List.of(same)))).json().findValuesAsString("code"));
        assertEquals("FILLED", ok(order(there, market, buy.replace("quantity=1", "quantity=2"))).text("order_status"));
        assertEquals(2, ok(buyer.get("/api/v1/orders?status=all")).json().size());
    }

    @Test
    void shouldNotLetANewCustomerTradeWithItself() throws Exception {
        final String market = list("OWN", 8, "0.001", "");
        final RestClient user = trader("OWN", "SUM");
        ok(order(user, market, "side=SELL&price=100&quantity=1"));
        assertEquals("0", ok(order(user, market, "side=BUY&price=100&quantity=1")).text("executed_quantity"));
        assertEquals("1", ok(order(user, market, "side=SELL&price=100&quantity=1&stp_mode=NONE")).text("executed_quantity"));
    }

    @Test
    void shouldNotLetOneFeederKeyReportAQuorum() {
        final String listing = ADMIN + "/perpetuals?base=BTC&quote=SUM&tick_size=0.01&step_size=0.1&price=100";
        final String terms = ADMIN + "/perpetuals/BTC_SUM-PERP/terms?";
        final RestClient stolen = service(Users.Scope.INDEX);
        final RestClient honest = service(Users.Scope.INDEX);
        final List<String> unsafe = List.of("source_keys=any", "min_sources=1", "source_weights=1&min_sources=1",
            "source_keys=" + stolen.apiKey() + "," + stolen.apiKey());
        unsafe.forEach(each -> refused(400, "INVALID_SETTING", first.post(listing + "&" + each, Map.of())));
        agree(listing);
        unsafe.forEach(each -> refused(400, "INVALID_SETTING", first.post(terms + each, Map.of())));

        ok(report(stolen, 1));
        assertEquals("NOT_AUTHORISED", report(stolen, 2).text("code"));
        assertEquals("NOT_AUTHORISED", report(honest, 1).text("code"));
        ok(report(honest, 2));
        agree(terms + "reopen_ms=9000");
        assertEquals("NOT_AUTHORISED", report(stolen, 3).text("code"));
        agree(terms + "source_keys=any&unsafe_single_feeder=true");
        ok(report(stolen, 3));
        agree(terms + "source_keys=first");
        ok(report(honest, 1));
        assertEquals("NOT_AUTHORISED", report(honest, 2).text("code"));

        final List<String> changes = List.of(terms + "isolated_only=true", terms + "index_jump_bps=900");
        changes.forEach(each -> refused(409, "APPROVAL_NEEDED", first.post(each, Map.of())));
        changes.stream().map(each -> CompletableFuture.supplyAsync(() -> second.post(each, Map.of()), Thread::startVirtualThread))
            .toList().forEach(response -> ok(response.join()));
        final JsonNode both = ok(anybody.get("/api/v1/perpetuals")).json().at("/0/terms");
        assertEquals("true 900", both.get("isolated_only").asString() + " " + both.get("index_jump_bps").asString());
    }

    @Test
    void shouldTurnTheControlsOffOnlyWithASecondOperator() {
        final String off = ADMIN + "/controls?is_strict=false";
        assertEquals("true", ok(first.get(ADMIN + "/controls")).text("is_strict"));
        refused(409, "APPROVAL_NEEDED", first.post(off, Map.of()));
        assertTrue(proposal(off).get("due").isNull());
        final String path = ADMIN + "/proposals/" + proposal(off).get("proposal_id").asString();
        ok(second.delete(path));
        refused(404, "UNKNOWN_PROPOSAL", second.delete(path));
        refused(409, "APPROVAL_NEEDED", second.post(off, Map.of()));
        try {
            ok(first.post(ADMIN + "/controls", Map.of("is_strict", false)));
            ok(first.post(ADMIN + "/users/" + signUp("unguarded") + "/password", Map.of()));
        } finally {
            ok(first.post(ADMIN + "/controls", Map.of("is_strict", true)));
        }
    }

    @Test
    void shouldListThePaymentsThatWaitWithTheRequestsThatApproveThem() {
        final String user = ADMIN + "/users/" + signUp("paid");
        ok(first.post(ADMIN + "/assets/SUM/withdrawal-limit", Map.of("deposit_approval_above", "100")));
        ok(first.post(user + "/deposit?asset=SUM&quantity=100&reference=a", Map.of()));
        final String deposit = user + "/deposit?asset=SUM&quantity=1&reference=b";
        final String fees = user + "/fees?asset=SUM&quantity=1&reference=c";
        final String correction = user + "/corrections?asset=SUM&direction=DEBIT&quantity=1&reason=a+typo&reference=d";
        refused(409, "APPROVAL_NEEDED", first.post(deposit, Map.of()));
        refused(409, "APPROVAL_NEEDED", first.post(fees, Map.of()));
        ok(first.post(correction, Map.of()));

        assertEquals(List.of("DEPOSIT", "FEES", "CORRECTION"),
            Stream.of(deposit, fees, correction).map(each -> proposal(each).get("proposal_type").asString()).toList());
        ok(first.delete(ADMIN + "/proposals/" + proposal(correction).get("proposal_id").asString()));
        assertEquals("Waits for Another Approval", ok(second.post(correction, Map.of())).text("status"));
        ok(second.post(deposit, Map.of()));
    }

    @Test
    void shouldLeaveWhatAChainShowsToTheKeyOfAWallet() {
        final String network = ADMIN + "/networks/CHAIN";
        final Map<String, ?> terms = Map.of("asset", "NET", "address_format", "text", "min_deposit", "1", "min_withdrawal", "2",
            "withdrawal_fee", "1", "withdrawal_step", "1");
        refused(403, "WALLET_ONLY", first.post(network, terms));
        ok(service(Users.Scope.CUSTODY).post(network, terms));
        for (final String path : List.of(network + "/addresses", network + "/deposits", network + "/statements",
            network + "/withdrawal-limit", network + "/report", ADMIN + "/withdrawals/1/transactions")) {
            refused(403, "WALLET_ONLY", first.post(path, Map.of()));
        }
        ok(first.get(network + "/withdrawals"));
        ok(first.post(network + "/pause", Map.of()));
    }

    @Test
    void shouldNotChangeCredentialsWithASessionAlone() throws Exception {
        signUp("careful");
        final RestClient session =
            anybody.withToken(ok(anybody.post("/api/v1/session", Map.of("username", "careful", "password", PASSWORD)))
                .text("token"));
        final Map<String, String> confirmed = Map.of("password", PASSWORD);
        final String secret = ok(session.get("/api/v1/user/second-factor")).text("secret");
        final long nowMs = System.currentTimeMillis();
        final String app = "/api/v1/user/second-factor?secret=" + secret + "&code=" + SecondFactors.code(secret, nowMs);
        ok(session.post("/api/v1/sub-accounts", Map.of("name", "desk")));
        for (final String path : List.of("/api/v1/keys", "/api/v1/keys?sub_account=desk", app)) {
            refused(400, "PASSWORD_NEEDED", session.post(path, Map.of()));
            refused(401, "NOT_AUTHENTICATED", session.post(path, Map.of("password", "a guess")));
            ok(session.post(path, confirmed));
        }

        final String passkeys = "/api/v1/user/passkeys";
        final Map<String, String> passkey = new HashMap<>(
            new SoftwarePasskey("http://localhost:" + exchange.port()).create(ok(session.get(passkeys + "/options")).json()));
        refused(400, "PASSWORD_NEEDED", session.post(passkeys, passkey));
        passkey.putAll(confirmed);
        refused(400, "CODE_NEEDED", session.post(passkeys, passkey));
        passkey.put("present_code", SecondFactors.code(secret, nowMs + 30_000));
        final String added = passkeys + "/" + ok(session.post(passkeys, passkey)).text("passkey_id");
        refused(400, "PASSWORD_NEEDED", session.delete(added));
        ok(session.send("DELETE", added, Json.text(confirmed)));
        refused(400, "PASSWORD_NEEDED", session.delete("/api/v1/user/mail"));
    }

    /** Lists a new asset against SUM with the fewest fields and these. */
    private static String list(final String base, final int decimals, final String step, final String more) throws Exception {
        final String market = base + "_SUM";
        ok(first.post(ADMIN + "/assets", Map.of("symbol", base, "decimals", decimals)));
        ok(first.post(ADMIN + "/markets?quote=SUM&tick_size=0.01" + more,
            Map.of("symbol", market, "base", base, "step_size", step)));
        TestExchange.await(() -> elsewhere.get("/api/v1/depth?symbol=" + market).isOk());
        return market;
    }

    /** A new user with 1,000 of each asset, which two operators credit unless one may. */
    private static RestClient trader(final String... assets) {
        final RestClient user = elsewhere.newUser();
        for (final String asset : assets) {
            final String deposit = ADMIN + "/users/" + user.userId() + "/deposit?quantity=1000&asset=" + asset + "&reference=" +
                UUID.randomUUID();
            if (!first.post(deposit, Map.of()).isOk()) {
                ok(second.post(deposit, Map.of()));
            }
        }
        return user;
    }

    private static void agree(final String request) {
        refused(409, "APPROVAL_NEEDED", first.post(request, Map.of()));
        ok(second.post(request, Map.of()));
    }

    private static Response order(final RestClient user, final String market, final String fields) {
        return user.post("/api/v1/order?" + fields, Map.of("market", market));
    }

    private static Response report(final RestClient feeder, final int source) {
        return feeder.post(ADMIN + "/index?market=BTC_SUM-PERP&price=100",
            Map.of("source", source, "timestamp", System.currentTimeMillis() - 1));
    }

    private static String signUp(final String name) {
        return ok(anybody.post("/api/v1/users", Map.of("username", name, "password", PASSWORD))).text("user_id");
    }

    /** A key as {@code bourse operator add} creates it for a service. */
    private static RestClient service(final Users.Scope scope) {
        return exchange.withUsers(users -> {
            final UUID userId = UUID.randomUUID();
            users.create(userId, null, null, Users.Role.OPERATOR);
            final Users.NewKey key = users.apiKeys().createKey(userId, new Users.KeyTerms("", Set.of(scope), null), null);
            return anybody.signedBy(key.apiKey(), key.apiSecret());
        });
    }

    private static JsonNode proposal(final String request) {
        final JsonNode all = ok(second.get(ADMIN + "/proposals")).json();
        return StreamSupport.stream(all.spliterator(), false)
            .filter(each -> each.get("proposed_request").asString().equals("POST " + request)).findFirst()
            .orElseThrow(() -> new AssertionError(request + " is not in " + all));
    }

    private static void refused(final int status, final String code, final Response response) {
        assertEquals(status + " " + code, response.status() + " " + response.text("code"), response.body());
    }
}
