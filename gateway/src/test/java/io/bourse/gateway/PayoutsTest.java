package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Money that leaves through a bank or out of an insurance fund, under strict controls. */
@Timeout(120)
@Tag("protocols")
final class PayoutsTest {
    private static TestExchange exchange;
    private static RestClient first;
    private static RestClient second;
    private static RestClient customer;
    private static String userId;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("signed");
        final int port = exchange.gateway(2, "--address-delay", "0").port();
        first = exchange.operator();
        second = exchange.newOperator(port);
        final RestClient anybody = TestExchange.client(port);
        final Map<String, String> logIn = Map.of("username", "customer", "password", "correct horse");
        userId = anybody.post("/api/v1/users", logIn).ok().text("user_id");
        customer = anybody.withToken(anybody.post("/api/v1/session", logIn).ok().text("token"));
        exchange.defineAssets("EUR", "P");
        exchange.waiveApprovals("EUR");
        post(first, "admin/users/" + userId + "/deposit?asset=EUR&quantity=1000&reference=1").ok();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @Test
    void shouldNeitherPayNorSettleAWithdrawalWhoseRejectionWaits() {
        agree("admin/assets/EUR/bank?account_holder=Bourse&account_number=DE89370400440532013000&withdrawal_fee=1").ok();
        final String named = withdraw("address=GB82WEST12345698765432&memo=Ada");
        final String unnamed = withdraw("address=NL91ABNA0417164300");
        final String file = "/api/v1/admin/assets/EUR/bank-batches/a/payment-file";
        assertEquals(List.of("NO_HOLDER"), warnings());
        assertTrue(first.get(file).refused(409).text("reason").contains("no account holder: " + unnamed + "."));

        final String rejection = "admin/withdrawals/" + unnamed + "?outcome=reject";
        assertEquals("APPROVAL_NEEDED", post(first, rejection).text("code"));
        assertEquals(List.of("REJECTION_WAITS"), warnings());
        final String xml = first.get(file).ok().text("xml");
        assertTrue(xml.contains("<CtrlSum>99.50<"), xml);
        assertFalse(xml.contains("NL91"), xml);
        for (final String wrong : List.of("execution_date=2020-01-01", "execution_date=soon", "file_format=MT101")) {
            assertEquals("OUT_OF_RANGE", first.get(file + "?" + wrong).text("code"));
        }
        assertEquals("REJECTION_WAITS", post(second, "admin/withdrawals/" + unnamed + "?outcome=settle").text("code"));
        post(first, "admin/withdrawals/" + named + "?outcome=settle").ok();
        assertEquals("Rejected Withdrawal", post(second, rejection).ok().text("status"));
        assertEquals("NOT_EXPORTABLE", first.get(file).text("code"));
    }

    @Test
    void shouldUseUpAnApprovalOnlyWithThePayoutOfTheFund() throws Exception {
        agree("admin/perpetuals?base=P&quote=EUR&tick_size=1&step_size=1&price=1000&brackets=0:10:50000").ok();
        final String fund = "admin/perpetuals/P_EUR-PERP/fund?other_user_id=" + userId;
        final String payout = fund + "&amount=-30&idempotency_key=out";
        assertEquals("INSUFFICIENT_MARGIN", agree(payout).text("code"));
        agree(fund + "&amount=100&idempotency_key=in").ok();
        assertEquals("APPROVAL_NEEDED", post(first, payout).text("code"));
        post(second, payout).ok();
        agree(payout).ok();
        assertEquals("70", second.get("/api/v1/perpetuals").ok().json().findPath("fund_equity").asString());
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    private static List<String> warnings() {
        return post(first, "admin/assets/EUR/bank-batches?batch=a").ok().json().findValuesAsString("transfer_warning");
    }

    private static String withdraw(final String address) {
        final String addressId = post(customer, "user/addresses?asset=EUR&" + address).ok().text("address_id");
        return post(customer, "user/withdraw?asset=EUR&quantity=100.5&address_id=" + addressId + "&idempotency_key=" +
            UUID.randomUUID()).ok().text("withdrawal_id");
    }

    private static RestClient.Response agree(final String target) {
        assertEquals("APPROVAL_NEEDED", post(first, target).text("code"));
        return post(second, target);
    }

    private static RestClient.Response post(final RestClient client, final String target) {
        return client.post("/api/v1/" + target, Map.of());
    }
}
