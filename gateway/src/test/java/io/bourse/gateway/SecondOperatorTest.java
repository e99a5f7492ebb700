package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What a production exchange tells a second operator about a payment, and what its audit log tells about a customer. */
@Tag("protocols")
class SecondOperatorTest {
    private static final String ADMIN = "/api/v1/admin/";
    private static final String IBAN = "DE89370400440532013000";

    private static TestExchange exchange;
    private static RestClient anybody;
    private static RestClient first;
    private static RestClient second;

    private record Customer(String userId, RestClient session) {
    }

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("signed");
        anybody = TestExchange.client(exchange.gateway(3, "--address-delay", "0").port());
        first = exchange.operator();
        second = exchange.newOperator(exchange.port());
        agree("assets?symbol=EUR&decimals=2");
        agree("assets?symbol=P&decimals=2");
        agree("assets/EUR/bank?account_holder=Bourse&account_number=DE02120300000000202051&withdrawal_fee=1");
        agree("perpetuals?base=P&quote=EUR&tick_size=1&step_size=1&price=100");
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(exchange);
    }

    @Test
    void shouldShowTheMoneyOfAWithdrawalAndOfItsRejection() {
        final String id = withdraw(customer("ada"), "60");
        ok(first.post(ADMIN + "approvals/" + id, Map.of()));
        assertEquals("ada false EUR 60 USER OUTSIDE " + IBAN + " Holder bank 1 HELD", payment("approvals/" + id));

        ok(second.post(ADMIN + "approvals/" + id, Map.of()));
        agree("assets/EUR/bank-batches?batch=of-ada");
        assertEquals("ada false EUR 60 OUTSIDE USER " + IBAN + " Holder bank 1 PAYING",
            propose("withdrawals/" + id + "?outcome=reject"));
    }

    @Test
    void shouldNotOfferToRecordAPaymentWhileItsRejectionWaits() {
        final Customer user = customer("gus");
        final String id = withdraw(user, "50");
        List.of(first, second).forEach(operator -> ok(operator.post(ADMIN + "approvals/" + id, Map.of())));
        agree("assets/EUR/bank-batches?batch=of-gus");
        agree("users/" + user.userId() + "/block?blocked=true");
        final String record = "withdrawals/" + id + "/payment?transaction_id=t";
        final String reject = "withdrawals/" + id + "?outcome=reject";

        propose(record);
        assertEquals("true ", verdict(record));
        propose(reject);
        assertEquals("false REJECTION_WAITS", verdict(record));
        assertEquals("true ", verdict(reject));
        assertEquals("INVALID_STATE", second.post(ADMIN + record, Map.of()).text("code"));
    }

    @Test
    void shouldShowTheMoneyOfEveryOtherPayment() {
        final String userId = customer("ben").userId();
        final String user = "users/" + userId;
        ok(first.post(ADMIN + "assets/EUR/bank-statement", Map.of("file", Base64.getUrlEncoder().encodeToString(
            "Date,Amount,Payer,Reference\n2026-03-04,40,Benjamin,Rent".getBytes(StandardCharsets.UTF_8)))));
        final String booking = ok(first.get(ADMIN + "assets/EUR/bank-bookings")).json().at("/0/reference").asString();
        final String fund = "perpetuals/P_EUR-PERP/fund?amount=%s&idempotency_key=%<s&other_user_id=" + userId;

        assertEquals("ben false EUR 40 OUTSIDE USER bank Benjamin Rent",
            propose(user + "/deposit?asset=EUR&quantity=40&reference=" + booking));
        assertEquals("ben false EUR 2 FEES USER", propose(user + "/fees?asset=EUR&quantity=2&reference=f"));
        assertEquals("ben false EUR 3 USER OUTSIDE",
            propose(user + "/corrections?asset=EUR&direction=DEBIT&quantity=3&reason=twice&reference=c"));
        assertEquals("ben false EUR 4 USER FUND", propose(fund.formatted("4")));
        agree(user + "/block?blocked=true");
        assertEquals("ben true EUR 5 FUND USER", propose(fund.formatted("-5")));
        assertEquals("", propose(user + "/block?blocked=false"));
        assertEquals("ben", ok(first.get(ADMIN + "corrections")).json().at("/0/username").asString());
    }

    @Test
    void shouldNotProposeAPaymentOfAFundAgainThatWasMade() {
        final Customer user = customer("cleo");
        final String fund = ADMIN + "perpetuals/P_EUR-PERP/fund?other_user_id=" + user.userId() + "&idempotency_key=";
        for (final String request : List.of(fund + "in&amount=30", fund + "out&amount=-10")) {
            first.post(request, Map.of()).refused(409);
            List.of(second, second, first).forEach(operator -> ok(operator.post(request, Map.of())));
        }
        assertEquals(List.of("80"), ok(user.session.get("/api/v1/user/balances")).json().findValuesAsString("available"));
        second.post(fund + "out&amount=10", Map.of()).refused(409);
    }

    @Test
    void shouldListWhatWasDoneToTheWithdrawalsOfACustomer() {
        final Customer user = customer("dora");
        final String paid = withdraw(user, "10");
        final String rejected = withdraw(user, "20");
        agree("withdrawals/" + withdraw(customer("emil"), "30") + "?outcome=reject");
        List.of(first, second).forEach(operator -> ok(operator.post(ADMIN + "approvals/" + paid, Map.of())));
        agree("assets/EUR/bank-batches?batch=of-dora");
        agree("withdrawals/" + paid + "?outcome=settle");
        agree("withdrawals/" + rejected + "?outcome=reject");
        agree("perpetuals/P_EUR-PERP/position-limit?notional_limit=5&customer_id=" + user.userId());

        for (final String search : List.of("dora", user.userId())) {
            assertEquals(List.of("position-limit P_EUR-PERP ", "position-limit P_EUR-PERP ", "withdrawals " + rejected + " dora",
                "withdrawals " + paid + " dora", "bank-batches EUR ", "approvals " + paid + " dora",
                "approvals " + paid + " dora"), entries(search).subList(0, 7));
        }
        assertEquals(List.of(), entries("emil").stream().filter(it -> it.matches("bank-batches.*|.*dora")).toList());
    }

    @Test
    void shouldFindACustomerByAnIbanInAnySpelling() {
        final Customer user = customer("finn");
        ok(user.session.post("/api/v1/user/addresses", Map.of("asset", "EUR", "address", "NL91ABNA0417164300", "memo", "F")));
        for (final String spelling : List.of("NL91 ABNA 0417 1643 00", "nl91-abna-0417-1643-00", "IBAN: NL91.ABNA.0417164300",
            "NL91\u00a0ABNA\u200b0417164300", "\uff2e\uff2c91ABNA0417164300")) {
            assertEquals("users " + user.userId() + " finn", entries(spelling).getLast(), spelling);
        }
        assertEquals(List.of(), entries("NL91 ABNA 0417 1643 01"));
    }

    /** A customer with 100 EUR. */
    private static Customer customer(final String name) {
        final Map<String, String> logIn = Map.of("username", name, "password", "correct horse");
        final String userId = ok(anybody.post("/api/v1/users", logIn)).text("user_id");
        agree("users/" + userId + "/deposit?asset=EUR&quantity=100&reference=of-" + name);
        return new Customer(userId, anybody.withToken(ok(anybody.post("/api/v1/session", logIn)).text("token")));
    }

    private static String withdraw(final Customer user, final String quantity) {
        final String address = ok(user.session.post("/api/v1/user/addresses",
            Map.of("asset", "EUR", "address", IBAN, "memo", "Holder"))).text("address_id");
        return ok(user.session.post("/api/v1/user/withdraw",
            Map.of("asset", "EUR", "quantity", quantity, "address_id", address, "idempotency_key", quantity)))
            .text("withdrawal_id");
    }

    private static void agree(final String request) {
        final RestClient.Response response = first.post(ADMIN + request, Map.of());
        ok("APPROVAL_NEEDED".equals(response.text("code")) ? second.post(ADMIN + request, Map.of()) : response);
    }

    private static String propose(final String request) {
        first.post(ADMIN + request, Map.of());
        return payment(request);
    }

    private static JsonNode proposal(final String request) {
        return ok(second.get(ADMIN + "proposals")).json().valueStream()
            .filter(it -> it.path("proposed_request").asString().equals("POST " + ADMIN + request)).findFirst().orElseThrow();
    }

    private static String verdict(final String request) {
        final JsonNode it = proposal(request);
        return it.path("may_approve").asBoolean() + " " + it.path("hold_reason").asString("");
    }

    /** The values that the proposal of a request has about its money, without the id of the user. */
    private static String payment(final String request) {
        final JsonNode payment = proposal(request).path("payment");
        return payment.valueStream().skip(1).map(it -> it.isObject()
            ? it.valueStream().map(JsonNode::asString).collect(Collectors.joining(" ")) : it.asString())
            .collect(Collectors.joining(" "));
    }

    /** The route, the subject and its name of each entry that a search of the audit log finds. */
    private static List<String> entries(final String search) {
        return ok(first.get(ADMIN + "audit?search=" + URLEncoder.encode(search, StandardCharsets.UTF_8))).json().valueStream()
            .map(it -> String.join(" ", it.path("action").asString().replace("/{id}", "").replaceAll(".*/", ""),
                it.path("subject").asString(), it.path("subject_name").asString(""))).toList();
    }
}
