package io.bourse.system;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.bourse.client.rest.RestClient;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The terms of a bank withdrawal and the state of its customer change while a person looks at a confirmation. */
@Timeout(300)
@Tag("pages")
final class PagePayoutsSystemTest {
    private static final String API = "/api/v1/";
    private static final String BANK =
        API + "admin/assets/EUR/bank?account_holder=Bourse&account_number=DE89370400440532013000&withdrawal_fee=";
    private static final String PASSWORD = "correct horse";

    private Chromium chromium;
    private ExchangeProcess exchange;
    private RestClient operator;

    @BeforeEach
    void start() {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(Duration.ofSeconds(30).toMillis());
        exchange = ExchangeProcess.allInOne("payouts", "--identity", "signed", "--members", "1", "--address-delay", "0");
        exchange.up();
        operator = exchange.operator();
        operator.post(API + "admin/assets", Map.of("symbol", "EUR", "chain_decimals", 2)).ok();
        exchange.operators().waiveApprovals("EUR");
        operator.post(BANK + "1.5", Map.of()).refused(409);
        exchange.operators().second().post(BANK + "1.5", Map.of()).ok();
    }

    @AfterEach
    void stop() {
        final List<String> console = chromium.closePages();
        CloseHelper.closeAll(chromium, exchange);
        assertLinesMatch(List.of(".*409.*/withdraw:.*", ".*400.*/payment-file:.*", ".*409.*/settlement:.*", ".*409.*/payment:.*"),
            console);
    }

    @Test
    void shouldExecuteOnlyWhatWasConfirmed() throws IOException {
        customer("ada", "NL91ABNA0417164300", false);
        final Visitor ada = new Visitor(chromium, exchange.url(), "en-US", false);
        ada.press("header", ada.text("logIn"));
        ada.send("username", "ada", "password", PASSWORD);
        assertThat(ada.page.locator("#account")).hasText("ada");
        withdrawAtARisingFee(ada);
        final String blockedId = customer("ben", "FR1420041010050500013M02606", true);
        customer("urs", "CH9300762011623852957", true);

        final Visitor office = new Visitor(chromium, OperatorPage.address(exchange, "operatorUrl"), "en-US", false);
        office.fill("main", "username", "admin", "password", OperatorPage.password(exchange));
        office.page.keyboard().press("Enter");
        office.press("nav", "Bank");
        export(office);
        settleAcrossABlock(office, blockedId, ada);

        assertThat(ada.page.locator("[data-title=Fee]").first()).hasText("15 EUR");
        assertThat(ada.page.locator("[data-title='Net amount']").first()).hasText("85 EUR");
        inspect(ada, "wallet");
        ada.open("statements");
        assertEquals("EUR,0,1000,-85,0,0,-15,900,-15", ada.download(".card").getLast());
        inspect(ada, "statement");
    }

    private void withdrawAtARisingFee(final Visitor ada) throws IOException {
        ada.page.navigate(exchange.url() + "/#/withdraw?asset=EUR");
        assertThat(ada.page.locator(".pages .sums")).containsText("1,000");
        ada.fill(".pages", "amount", "100");
        ada.press(".pages", "Review");
        assertThat(ada.page.locator("dialog")).containsText("98.5");
        operator.post(BANK + "15", Map.of()).ok();
        ada.send();
        assertThat(ada.page.locator("dialog")).containsText("The fee has risen to 15 EUR");
        assertThat(ada.page.locator("dialog")).containsText("receives85");
        inspect(ada, "fee");
        ada.send();
        assertThat(ada.page.locator(".notices")).containsText("Withdrawal of 100 EUR requested");
    }

    private static void export(final Visitor office) throws IOException {
        office.press("main", "Export withdrawals");
        office.page.fill("dialog [name=execution_date]", "2020-01-01");
        office.send("file_format", "pain.001.001.09");
        office.press("dialog", "Confirm");
        assertThat(office.page.locator("dialog .problem")).containsText("execution_date");
        assertThat(office.cells("Withdrawals to pay", "Batch")).hasText("not exported yet");
        office.press("dialog", "Back");
        office.page.fill("dialog [name=execution_date]", "");
        office.send();
        assertTrue(Files.readString(office.page.waitForDownload(office::confirm).path()).contains("<CtrlSum>170.00<"));
        assertThat(office.cells("Held withdrawals", "Reason")).containsText("needs your postal address");
    }

    private void settleAcrossABlock(final Visitor office, final String userId, final Visitor paid) throws IOException {
        office.press("main", "Settle");
        office.send();
        assertThat(office.page.locator("dialog")).containsText("170 EUR");
        operator.post(API + "admin/users/" + userId + "/block?blocked=true", Map.of()).ok();
        office.press("dialog", "Confirm");
        assertThat(office.page.locator("dialog .problem")).containsText("settled nothing. Withdrawal 2 is held");
        inspect(office, "settlement");
        office.page.keyboard().press("Escape");
        assertThat(office.cells("Withdrawals to pay", "Amount")).hasText("85 EUR");
        inspect(office, "held");
        office.press("main", "Settle");
        office.send();
        assertThat(office.page.locator("dialog")).containsText("Left out: 2");
        office.confirm();
        assertThat(paid.page.locator(".notice:has-text('is paid')"))
            .containsText("Withdrawal of 100 EUR is paid. After the fee of 15 EUR, the address receives 85 EUR.");
        inspect(paid, "paid");
        office.press("main", "Record the payment");
        office.send("transaction_id", "SEPA-2");
        office.press("dialog", "Confirm");
        assertThat(office.page.locator("dialog")).containsText("a second operator");
        exchange.operators().second().post(API + "admin/withdrawals/2/payment?transaction_id=SEPA-2", Map.of()).ok();
        assertThat(office.cells("Held withdrawals", "Id")).hasText(new String[] {"3"});
    }

    /** Returns the id of a new user who has money and a bank account. */
    private String customer(final String name, final String iban, final boolean withdraws) {
        final RestClient anybody = RestClient.anonymous(exchange.url());
        final Map<String, String> logIn = Map.of("username", name, "password", PASSWORD);
        final String userId = anybody.post(API + "users", logIn).ok().text("user_id");
        final RestClient user = anybody.withToken(anybody.post(API + "session", logIn).ok().text("token"));
        operator.post(API + "admin/users/" + userId + "/deposit?asset=EUR&quantity=1000&reference=" + name, Map.of()).ok();
        final String addressId =
            user.post(API + "user/addresses", Map.of("asset", "EUR", "address", iban, "memo", name)).ok().text("address_id");
        if (withdraws) {
            user.post(API + "user/withdraw?asset=EUR&quantity=100&idempotency_key=1&address_id=" + addressId, Map.of()).ok();
        }
        return userId;
    }

    private static void inspect(final Visitor visitor, final String name) throws IOException {
        visitor.page.setViewportSize(390, 844);
        visitor.inspect("payouts-" + name + "-390");
        visitor.page.setViewportSize(1280, 800);
        visitor.inspect("payouts-" + name + "-1280");
    }
}
