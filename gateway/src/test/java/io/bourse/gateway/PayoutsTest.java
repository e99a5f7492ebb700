package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Money that leaves through a bank or out of an insurance fund, under strict controls. */
@Timeout(120)
@Tag("protocols")
final class PayoutsTest {
    private static final String OWN = "DE89370400440532013000";
    private static final String DUTCH = "NL91ABNA0417164300";
    private static final String BANK = "admin/assets/EUR/bank?account_holder=Bourse&account_number=" + OWN;
    private static final String BATCHES = "admin/assets/EUR/bank-batches";

    private static TestExchange exchange;
    private static RestClient anybody;
    private static RestClient first;
    private static RestClient second;

    private RestClient customer;
    private String userId;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("signed");
        final int port = exchange.gateway(2, "--address-delay", "0").port();
        first = exchange.operator();
        second = exchange.newOperator(port);
        anybody = TestExchange.client(port);
        exchange.defineAssets("EUR", "P");
        exchange.waiveApprovals("EUR");
        agree(BANK).ok();
    }

    @BeforeEach
    void signUp() {
        final Map<String, String> logIn = Map.of("username", UUID.randomUUID().toString(), "password", "correct horse");
        userId = anybody.post("/api/v1/users", logIn).ok().text("user_id");
        customer = anybody.withToken(anybody.post("/api/v1/session", logIn).ok().text("token"));
        post(first, "admin/users/" + userId + "/deposit?asset=EUR&quantity=1000&reference=" + userId).ok();
        post(first, BANK + "&withdrawal_fee=1").ok();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @Test
    void shouldNeitherPayNorSettleAWithdrawalWhoseRejectionWaits() {
        final String paid = withdraw("address=FR1420041010050500013M02606&memo=Ada");
        final String returned = withdraw("memo=Ben&address=" + DUTCH);
        final String file = "/api/v1/admin/assets/EUR/bank-batches/a/payment-file";
        assertEquals(List.of(), warnings());

        final String rejection = "admin/withdrawals/" + returned + "?outcome=reject";
        assertEquals("APPROVAL_NEEDED", post(first, rejection).text("code"));
        assertEquals(List.of("REJECTION_WAITS"), warnings());
        final String xml = first.get(file).ok().text("xml");
        assertTrue(xml.contains("<CtrlSum>99.50<"), xml);
        assertFalse(xml.contains("NL91"), xml);
        for (final String wrong : List.of("execution_date=2020-01-01", "execution_date=soon", "file_format=MT101")) {
            assertEquals("OUT_OF_RANGE", first.get(file + "?" + wrong).text("code"));
        }
        assertEquals("REJECTION_WAITS", post(second, "admin/withdrawals/" + returned + "?outcome=settle").text("code"));
        assertEquals("This request has settled nothing. Withdrawal " + returned + " is held, because its rejection waits for " +
            "consent.", settle("a", paid, returned).refused(409).text("reason"));
        settle("a", paid).ok();
        settle("a", paid).ok();
        assertEquals("BATCH_CHANGED", settle("other", paid).text("code"));
        assertEquals("Rejected Withdrawal", post(second, rejection).ok().text("status"));
        assertEquals("NOT_EXPORTABLE", first.get(file).text("code"));
    }

    @Test
    void shouldPayNothingToABlockedCustomerAndSaySoInEveryList() {
        final String exported = withdraw("memo=Ada&address=" + DUTCH);
        post(first, BATCHES + "/b/payment-file").ok();
        final String waiting = withdraw("memo=Ada&address=" + DUTCH);
        post(first, "admin/assets/EUR/withdrawal-limit?approval_above=250").ok();
        final String large = withdraw("memo=Ada&address=" + DUTCH);
        agree("admin/assets/EUR/withdrawal-limit?approval_above=100000").ok();
        post(first, "admin/approvals/" + large).ok();
        final String statement = "Date,Amount,Payer,Reference\n2026-03-04,40,Ben,top up\n2026-03-04,41,Ada," +
            get(customer, "user/bank-details?asset=EUR").path("personal_reference").asString();
        first.post("/api/v1/admin/assets/EUR/bank-statement",
            Map.of("file", Base64.getUrlEncoder().encodeToString(statement.getBytes(StandardCharsets.UTF_8)))).ok();
        post(first, "admin/users/" + userId + "/block?blocked=true").ok();

        for (final String list : List.of(BATCHES + "/b", "admin/approvals", "admin/proposals")) {
            final JsonNode rows = get(first, list);
            assertEquals(Set.of("FROZEN"), Set.copyOf(rows.findValuesAsString("hold_reason")), list);
            Stream.of("may_approve", "may_pay", "may_settle")
                .forEach(flag -> assertFalse(rows.findValuesAsString(flag).contains("true"), list));
        }
        final JsonNode bookings = get(first, "admin/assets/EUR/bank-bookings");
        assertEquals(List.of("false", "false"), bookings.findValuesAsString("may_credit"));
        assertEquals("FROZEN", bookings.at("/1/hold_reason").asString());
        assertEquals("ACCOUNT_BLOCKED", post(first, "admin/users/" + userId + "/deposit?asset=EUR&quantity=40&reference=" +
            bookings.at("/0/reference").asString()).text("code"));
        assertEquals("ACCOUNT_BLOCKED", post(second, "admin/approvals/" + large).text("code"));
        assertEquals("ACCOUNT_BLOCKED", post(first, "admin/withdrawals/" + exported + "?outcome=settle").text("code"));
        assertEquals("BATCH_CHANGED", settle("b", exported).text("code"));
        assertEquals("NOT_EXPORTABLE", first.get("/api/v1/" + BATCHES + "/b/payment-file?file_format=CSV").text("code"));
        assertTrue(post(first, BATCHES + "/c/payment-file").refused(409).text("reason")
            .contains("Withdrawal " + waiting + " is held, because the customer is blocked."));

        assertEquals("INVALID_STATE", post(first, "admin/withdrawals/" + large + "/payment?transaction_id=1").text("code"));
        assertEquals("Settled Withdrawal", agree("admin/withdrawals/" + exported + "/payment?transaction_id=1").text("status"));
        Stream.of(waiting, large).forEach(id -> post(first, "admin/withdrawals/" + id + "?outcome=reject").ok());
    }

    @Test
    void shouldChargeNoHigherFeeThanTheConfirmedOneAndShowItInAllRecords() {
        final String request = "user/withdraw?asset=EUR&quantity=600&max_fee=1.5&address_id=" +
            post(customer, "user/addresses?asset=EUR&memo=Ada&address=" + DUTCH).ok().text("address_id") + "&idempotency_key=";
        post(first, BANK + "&withdrawal_fee=1.5").ok();
        final String id = post(customer, request + "1").ok().text("withdrawal_id");
        post(first, BANK + "&withdrawal_fee=15").ok();
        assertEquals("FEE_CHANGED", post(customer, request + "2").refused(409).text("code"));
        assertEquals(id, post(customer, request + "1").ok().text("withdrawal_id"));
        post(first, BATCHES + "/d/payment-file?file_format=CSV").ok();
        settle("d", id).ok();

        for (final String list : List.of("user/withdrawals", "user/transfers", "user/ledger")) {
            assertEquals(List.of("1.5"), get(customer, list).findValuesAsString("withdrawal_fee"), list);
            assertEquals(List.of("598.5"), get(customer, list).findValuesAsString("net_quantity"), list);
        }
        final long nowMs = System.currentTimeMillis();
        final JsonNode line =
            get(customer, "user/statement?from_time=" + (nowMs - 600_000) + "&before_time=" + (nowMs + 600_000));
        assertEquals(List.of("-598.5", "-1.5", "-1.5", "400"), Stream.of("withdrawn", "fees_paid", "withdrawal_fees", "closing")
            .map(name -> line.findPath(name).asString()).toList());
    }

    @Test
    void shouldExportNothingByAFailedRequestAndLeaveOutWhatNoBankWouldPay() {
        final String dutch = withdraw("memo=Ada&address=" + DUTCH);
        final String swiss = withdraw("memo=Urs&address=CH9300762011623852957");
        final String file = BATCHES + "/e/payment-file";
        for (final String wrong : List.of("execution_date=2020-01-01", "file_format=MT101", "file_format=CSV&execution_date=1")) {
            post(first, file + "?" + wrong).refused(400);
            assertEquals(0, get(first, BATCHES + "/e").size());
        }
        final RestClient.Response exported = post(first, file).ok();
        assertTrue(exported.text("xml").contains("<NbOfTxs>1<"));
        assertEquals("NO_PAYER_ADDRESS", exported.json().at("/withdrawals/1/hold_reason").asString());
        assertEquals(List.of(dutch), get(first, BATCHES + "/e").findValuesAsString("withdrawal_id"));
        assertEquals(0, post(first, BATCHES + "?batch=f").ok().json().size());
        assertTrue(post(first, BATCHES + "/f/payment-file").refused(409).text("reason").contains("enter the street, town"));

        for (final String wrong : List.of("town=Bonn&country=DE", "street=A&town=B&country=XX", "street=A&town=%20&country=DE")) {
            assertEquals("BAD_ADDRESS", post(first, BANK + "&" + wrong).text("code"));
        }
        post(first, BANK + "&street=Markt&town=Bonn&country=de").ok();
        assertEquals("DE", post(first, BANK).ok().text("country"));
        assertTrue(post(first, BATCHES + "/f/payment-file").ok().text("xml").contains("<TwnNm>Bonn<"));
        assertEquals(List.of(dutch), post(first, file).ok().json().findValuesAsString("withdrawal_id"));
        settle("e", dutch).ok();
        settle("f", swiss).ok();
    }

    @Test
    void shouldRefuseAnAccountWithoutAHolderAndThatOfTheExchange() {
        for (final String holder : List.of("%20%20", "%C2%A0", "%E2%80%8B", "%E3%85%A4", "123")) {
            assertEquals("BAD_MEMO",
                post(customer, "user/addresses?asset=EUR&address=" + DUTCH + "&memo=" + holder).text("code"));
            assertEquals("BAD_NAME", post(first, BANK.replace("Bourse", holder)).text("code"));
        }
        assertEquals("BAD_MEMO", post(customer, "user/addresses?asset=EUR&address=" + DUTCH).text("code"));
        for (final String own : List.of("EUR&memo=Ada&address=de89%203704%200044%200532%200130%2000", "P&address=" + OWN)) {
            assertEquals("BAD_ADDRESS", post(customer, "user/addresses?asset=" + own).text("code"));
        }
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
        post(first, payout).ok();
        assertEquals("70", second.get("/api/v1/perpetuals").ok().json().findPath("fund_equity").asString());
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    private static List<String> warnings() {
        return post(first, "admin/assets/EUR/bank-batches?batch=a").ok().json().findValuesAsString("transfer_warning");
    }

    private static RestClient.Response settle(final String batch, final String... ids) {
        return first.post("/api/v1/" + BATCHES + "/" + batch + "/settlement",
            Map.of("withdrawals", Stream.of(ids).map(id -> Map.of("withdrawal_id", id)).toList()));
    }

    private static JsonNode get(final RestClient client, final String target) {
        return client.get("/api/v1/" + target).ok().json();
    }

    private String withdraw(final String address) {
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
