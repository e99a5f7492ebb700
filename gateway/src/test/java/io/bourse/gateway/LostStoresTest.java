package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The log is the only source of users and custody: PostgreSQL and Redis may stop, fall back in time, or be lost. */
@Timeout(120)
@Tag("protocols")
class LostStoresTest {
    private static final String PASSWORD = "correct horse";
    private static final String BALANCES = "/api/v1/user/balances";
    private static final String WITHDRAWALS = "/api/v1/admin/withdrawals";
    private static final Map<String, String> ORDER = Map.of("market", "COIN_CASH", "side", "SELL", "price", "9", "quantity", "1");

    private static TestExchange exchange;
    private static String url;
    private static RestClient anybody;
    private static RestClient operator;

    /** A user with 1,000 COIN and an address that can be used. */
    private record Customer(RestClient key, RestClient session, String addressId) {
        static Customer signUp(final String name) {
            final Map<String, String> logIn = Map.of("username", name, "password", PASSWORD);
            final Response user = ok(anybody.post("/api/v1/users", logIn));
            final RestClient session = anybody.withToken(ok(anybody.post("/api/v1/session", logIn)).text("token"));
            ok(operator.post("/api/v1/admin/users/" + user.text("user_id") + "/deposit",
                Map.of("asset", "COIN", "quantity", "1000", "reference", "payment " + user.text("user_id"))));
            return new Customer(RestClient.signed(url, user.text("user_id"), user.text("api_key"), user.text("api_secret")),
                session, ok(session.post("/api/v1/user/addresses",
                    Map.of("asset", "COIN", "address", "chain", "name", name))).text("address_id"));
        }

        Response withdraw(final String quantity) {
            return key.post("/api/v1/user/withdraw",
                Map.of("asset", "COIN", "quantity", quantity, "idempotency_key", quantity, "address_id", addressId));
        }

        String admin() {
            return "/api/v1/admin/users/" + key.userId();
        }

        String balance() {
            final JsonNode coin = ok(key.get(BALANCES)).json().path(0);
            return coin.path("available").asString() + "+" + coin.path("locked").asString();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("signed");
        exchange.defineAssets("COIN", "CASH");
        exchange.waiveApprovals("COIN");
        exchange.defineMarket("COIN", "CASH");
        final int port = exchange.gateway(2, "--address-delay", "0").port();
        url = "http://localhost:" + port;
        anybody = TestExchange.client(port);
        operator = exchange.operator();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void awaitHealth() throws Exception {
        TestExchange.await(() -> anybody.get("/api/v1/health").status() == 200);
    }

    @Test
    @Tag("gate")
    void shouldSettleOnceAfterAFailoverToAStandbyThatLacksTheWithdrawal() throws Exception {
        final Customer paid = Customer.signUp("paid");
        final String rejected = ok(paid.withdraw("5")).text("withdrawal_id");
        assertTrue(ok(operator.get(WITHDRAWALS)).json().findValuesAsString("withdrawal_id").contains(rejected));
        final String standby = exchange.copyDatabase();
        ok(operator.post(WITHDRAWALS + "/" + rejected, Map.of("outcome", "reject")));
        TestExchange.await(() -> paid.withdraw("100").status() == 200);
        final String id = ok(paid.withdraw("100")).text("withdrawal_id");
        exchange.stopConsumers();
        try {
            exchange.replaceDatabase(standby);

            assertEquals(503, operator.get(WITHDRAWALS).status(), "the standby would have the rejected one paid");
            ok(operator.post(WITHDRAWALS + "/" + id, Map.of("outcome", "settle")));
            assertEquals("UNKNOWN_WITHDRAWAL", operator.post(WITHDRAWALS + "/" + id, Map.of("outcome", "reject")).text("code"));
        } finally {
            exchange.startConsumers();
        }
        assertEquals("900+0", paid.balance());
    }

    @Test
    void shouldBeAsBeforeWhenTheDatabaseIsRestoredFromAnOldBackupOrIsEmpty() throws Exception {
        final Customer early = Customer.signUp("early");
        final String backup = exchange.copyDatabase();
        ok(early.session.delete("/api/v1/keys/" + early.key.apiKey()));
        ok(early.session.delete("/api/v1/session"));
        final Customer late = Customer.signUp("late");
        ok(late.key.post("/api/v1/order", ORDER));
        ok(operator.post("/api/v1/admin/assets/COIN/withdrawal-limit", Map.of("per_day", "500")));
        final String audit = "/api/v1/admin/audit?limit=1000";
        TestExchange.await(() -> operator.get(audit).status() == 200);
        final String entries = ok(operator.get(audit)).body();

        for (final String replacement : List.of(backup, "template0")) {
            exchange.replaceDatabase(replacement);

            early.key.get(BALANCES).refused(401);
            early.session.get(BALANCES).refused(401);
            assertEquals("999+1", late.balance());
            TestExchange.await(() -> entries.equals(operator.get(audit).body()));
            TestExchange.await(() -> "DAILY_LIMIT".equals(late.withdraw("501").text("code")));
        }
        assertEquals("1", ok(operator.post(late.admin() + "/block", Map.of("blocked", true))).text("cancelled_orders"));
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    @Test
    void shouldTradeHaltBlockAndRevokeAtAGatewayThatStartsWithoutBothStores() throws Exception {
        final Customer trader = Customer.signUp("trader");
        ok(trader.key.post("/api/v1/order", ORDER));
        exchange.pausePostgres();
        exchange.stopRedis();
        try (Gateway late = exchange.launchGateway(3)) {
            final String lateUrl = "http://localhost:" + late.port();
            TestExchange.await(() -> trader.key.at(lateUrl).get(BALANCES).status() == 200);

            ok(trader.key.at(lateUrl).post("/api/v1/order", ORDER));
            ok(trader.key.at(lateUrl).delete("/api/v1/orders"));
            assertEquals("1000+0", trader.balance());
            for (final String state : List.of("HALT", "TRADING")) {
                ok(operator.at(lateUrl).post("/api/v1/admin/markets/COIN_CASH/state", Map.of("state", state)));
            }
            ok(anybody.at(lateUrl).post("/api/v1/session", Map.of("username", "trader", "password", PASSWORD)));
            ok(operator.at(lateUrl).post(trader.admin() + "/block", Map.of("blocked", true, "trading_only", true)));
            ok(trader.session.at(lateUrl).delete("/api/v1/keys"));
            final long revokedNs = System.nanoTime();
            TestExchange.await(() -> trader.key.get(BALANCES).status() == 401);
            assertTrue(System.nanoTime() - revokedNs < 5e9, "the other gateway did not learn it from the event stream");
        } finally {
            exchange.resumePostgres();
            exchange.startRedis();
        }
    }

    @Test
    void shouldCorrectABalanceWithAReasonAndTwoOperators() {
        final Customer lucky = Customer.signUp("lucky");
        final RestClient second = exchange.newOperator(exchange.port());
        final String path = lucky.admin() + "/corrections?asset=COIN&direction=DEBIT&reference=case-7&reason=typo&quantity=";
        ok(operator.post(lucky.admin() + "/block", Map.of("blocked", true)));

        assertEquals("Waits for Another Approval", ok(operator.post(path + "900", Map.of())).text("status"));
        assertEquals("Waits for Another Approval", ok(operator.post(path + "900", Map.of())).text("status"));
        assertEquals("IDEMPOTENCY_MISMATCH", second.post(path + "90", Map.of()).text("code"));
        assertEquals("1000+0", lucky.balance());
        assertEquals("Corrected", ok(second.post(path + "900", Map.of())).text("status"));
        assertEquals("Corrected", ok(second.post(path + "900", Map.of())).text("status"));

        assertEquals("100+0", lucky.balance());
        assertEquals(List.of("CORRECTION_DEBIT", "DEPOSIT"),
            ok(lucky.key.get("/api/v1/user/transfers")).json().findValuesAsString("transfer_type"));
        assertEquals(2, ok(operator.get("/api/v1/admin/corrections")).json().path(0).path("approved_by").size());
        assertEquals("true", ok(operator.get("/api/v1/admin/totals?asset=COIN")).text("is_balanced"));
    }

    @Test
    void shouldEraseTheNameOfAUserFromAllTablesAndAlsoFromTheirRebuild() throws Exception {
        final Customer leaving = Customer.signUp("Leaving.Person");
        anybody.post("/api/v1/session", Map.of("username", "leaving.person", "password", "a wrong one")).refused(401);
        // If another test has set a lower limit, this is a proposal, and the second operator executes it.
        final String limit = "/api/v1/admin/assets/COIN/withdrawal-limit?per_day=1000";
        operator.post(limit, Map.of());
        ok(exchange.newOperator(exchange.port()).post(limit, Map.of()));
        for (final String quantity : List.of("400", "600")) {
            assertEquals("NOT_ERASABLE", operator.post(leaving.admin() + "/erase", Map.of()).text("code"));
            ok(operator.post(WITHDRAWALS + "/" + ok(leaving.withdraw(quantity)).text("withdrawal_id"),
                Map.of("outcome", "settle")));
        }
        ok(operator.post(leaving.admin() + "/block", Map.of("blocked", true)));
        ok(operator.get("/api/v1/admin/audit"));
        assertTrue(exchange.allRows().contains("Leaving.Person"));

        ok(operator.post(leaving.admin() + "/erase", Map.of()));

        TestExchange.await(() -> leaving.key.get(BALANCES).status() == 401);
        ok(operator.get("/api/v1/admin/audit"));
        assertFalse(exchange.allRows().matches("(?si).*leaving\\.person.*"));
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    @Test
    void shouldStoreAnyTextOfAUserAndKeepAllThroughASnapshot() throws Exception {
        final Customer odd = Customer.signUp("odd");
        for (final String name : List.of("nul\0", "\ud83d\ude00\\u0000", "\u4e2d".repeat(250))) {
            assertEquals(4, anybody.post("/api/v1/session", Map.of("username", name, "password", PASSWORD)).status() / 100);
        }
        for (int i = 0; i < 29; i++) {
            ok(odd.session.post("/api/v1/keys",
                Map.of("name", "n".repeat(64), "addresses", "2001:db8:aaaa:bbbb:cccc:dddd:eeee:ffff/128,".repeat(5) + "::1",
                    "password", PASSWORD)));
        }
        final String keys = ok(odd.session.get("/api/v1/keys")).body();
        ok(operator.get("/api/v1/admin/audit"));

        exchange.snapshot();
        exchange.stopMember();
        exchange.startMember();

        TestExchange.await(() -> keys.equals(odd.session.get("/api/v1/keys").body()));
        assertEquals(30, RestClient.JSON.readTree(keys).size());
    }
}
