package io.bourse.system;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.bourse.client.rest.RestClient;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A small exchange moves in from foreign files. Its customers then pay in through a bank, trade, and are paid out. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("restores")
final class MoveSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String PASSWORD = "Grüße-aus-Köln1";
    private static final String IBAN = "DE89370400440532013000";
    private static final String CUSTOMER_IBAN = "NL91ABNA0417164300";
    private static final String USERS = """
        uid;Login;E-Mail;password_digest;level;state;otp;created_at
        ID1;müller;m@example.org;;2;active;true;2021-03-04
        ID2;maker;maker@example.org;%1$s;0;active;false;2021-03-05
        ID3;fraud;fraud@example.org;%1$s;0;banned;false;2021-03-06
        """.formatted("$2a$10$abcdefghijklmnopqrstuu9lYwegx7AfaR1sOrIjy.Auk5/.55rgW");
    private static final String BALANCES = """
        id,uid,currency_id,main_balance,locked_balance
        1,ID1,eur,10.1234,0
        2,ID2,pepe,2000000000,500000000
        """;
    private static final String STATEMENT = """
        Kontoauszug März

        Buchungstag;Valuta;Auftraggeber;Verwendungszweck;Betrag;Währung;Saldo
        04.03.2026;04.03.2026;Jörg Müller;Einzahlung %1$s;2.500,00;EUR;2.500,00
        04.03.2026;04.03.2026;Jörg Müller;Einzahlung %1$s;2.500,00;EUR;5.000,00
        04.03.2026;05.03.2026;<i>Maker</i>;ohne Referenz;40,00;EUR;5.040,00
        05.03.2026;05.03.2026;Jörg Müller;Erstattung %1$s;-20,00;EUR;5.020,00
        """;

    private Chromium chromium;
    private GreenMail mail;
    private ExchangeProcess exchange;
    private RestClient anybody;

    @BeforeEach
    void start() {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
        final ServerSetup setup = new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(PATIENCE.toMillis());
        mail = new GreenMail(setup);
        mail.start();
        exchange = ExchangeProcess.allInOne("move", "--identity", "signed", "--members", "1", "--address-delay", "0",
            "--mail-url", "smtp://127.0.0.1:" + mail.getSmtp().getPort(), "--mail-from", "mail@example.org",
            "--site-url", "https://x.invalid");
        exchange.up();
        anybody = RestClient.anonymous(exchange.url());
        final RestClient operator = exchange.operator();
        operator.post("/api/v1/admin/assets", Map.of("symbol", "EUR", "chain_decimals", 2)).ok();
        operator.post("/api/v1/admin/assets", Map.of("symbol", "PEPE", "decimals", 4)).ok();
        operator.post("/api/v1/admin/markets", Map.of("symbol", "PEPE_EUR", "base", "PEPE", "quote", "EUR", "tick_size",
            "0.00000001", "step_size", "1000", "maker_fee_ppm", 1000, "taker_fee_ppm", 2000)).ok();
    }

    @AfterEach
    void stop() {
        final List<String> console = chromium.closePages();
        CloseHelper.closeAll(chromium, exchange, mail::stop);
        assertEquals(List.of(), console);
    }

    @ParameterizedTest
    @CsvSource({"en-US, false, 296M, Withdrawal paid", "de-DE, true, 296 Mio., Auszahlung ausgeführt",
        "zh-CN, false, 2.96亿, 提现已支付"})
    void shouldMoveInDepositTradeAndWithdraw(final String locale, final boolean isOnPhone, final String quantity,
        final String paid) throws Exception {
        final RestClient maker = moveIn();
        final Visitor operator = new Visitor(chromium, OperatorPage.address(exchange, "operatorUrl"), locale, isOnPhone);
        enterBank(operator);
        final Visitor customer = setPassword(locale, isOnPhone);
        customer.open("deposit");
        assertThat(customer.page.locator(".bank")).containsText("DE89 3704 0044 0532 0130 00");
        customer.inspect("bank-deposit");
        credit(operator, customer.page.locator(".bank code:has-text('RF')").textContent().toLowerCase(Locale.ROOT));
        trade(customer, maker, quantity, isOnPhone);
        withdraw(customer);
        pay(operator);

        awaitMail(paid);
        assertThat(customer.page.locator(".card").last()).containsText("SEPA-77");
        assertThat(customer.page.locator(".card").last()).containsText("<i>Name</i> differs");
        assertThat(customer.page.locator(".card abbr").first()).hasAttribute("title", customer.number("3998.1234"));
        customer.inspect("bank-wallet");
        goFromWalletToMarket(customer);
        customer.open("statements");
        assertEquals(List.of("type asset amount", "DEPOSIT EUR 101234", "WITHDRAWAL EUR -101234", "DEPOSIT EUR 10.1234",
            "DEPOSIT EUR 2500", "DEPOSIT EUR 2500", "TRADE EUR -912", "TRADE PEPE 99800000", "WITHDRAWAL EUR -100"),
            download(customer, ".card", customer.text("taxLedger")).stream()
                .map(line -> String.join(" ", List.of(line.split(",")).subList(2, 5))).toList());
        changeAddress(customer);
        lookUp(operator);
        exchange.command("check", "stores").ok();
        customer.page.navigate(exchange.url() + "/docs");
        assertThat(customer.page.locator(".opblock-tag")).hasCount(6);
    }

    private static void goFromWalletToMarket(final Visitor customer) {
        customer.page.locator(".card [type=search]").fill("pe");
        assertThat(customer.page.locator(".card .asset")).hasText(new String[] {"PEPE"});
        customer.press(".card tbody", customer.text("trade"));
        assertThat(customer.page.locator("#send")).isVisible();
        customer.press(customer.page.locator("#account"));
        customer.open("fees");
        assertThat(customer.page.locator(".card td").last()).hasText("1");
    }

    private RestClient moveIn() throws IOException {
        final String wrong = "email,asset,balance\nM@example.org,EUR,101234\n";
        final String said = imported("users", USERS);
        assertTrue(said.contains("1 are blocked") && said.contains("1 lose their second factor") && !said.contains("$2a$"), said);
        imported("balances", wrong);
        assertTrue(imported("balances", wrong, "--undo").contains("1 balances taken back"));
        assertTrue(imported("balances", BALANCES).contains("PEPE         2500000000"));
        assertEquals("ACCOUNT_BLOCKED", logIn("fraud").text("code"));
        logIn("Maker@example.org").ok();
        Await.until("the new hash", PATIENCE, () -> exchange.database()
            .number("select count(*) from users where username = 'maker' and password_hash like '$argon2id$%'") == 1);
        return anybody.withToken(logIn("maker").ok().text("token"));
    }

    private void enterBank(final Visitor operator) throws IOException {
        exchange.operators().waiveApprovals("EUR");
        final RestClient second = exchange.operators().second();
        assertEquals("APPROVAL_NEEDED", second.post("/api/v1/admin/assets/EUR/bank",
            Map.of("account_holder", "Börse GmbH", "account_number", IBAN, "withdrawal_fee", "1")).text("code"));
        operator.fill("main", "username", "admin", "password", OperatorPage.password(exchange));
        operator.page.keyboard().press("Enter");
        assertThat(operator.page.locator(".tiles .care h2")).hasText(operator.translated("Proposals"));
        operator.press("nav", operator.translated("Proposals"));
        assertThat(operator.page.locator("main")).containsText("Börse GmbH");
        operator.inspect("operator-proposals");
        operator.press("nav", operator.translated("Assets"));
        operator.press("tr:has-text('EUR')", operator.translated("Bank account"));
        operator.send("account_holder", "Börse GmbH", "account_number", IBAN, "withdrawal_fee", "1");
        operator.confirm();
    }

    private Visitor setPassword(final String locale, final boolean isOnPhone) throws Exception {
        anybody.post("/api/v1/password-reset/mail", Map.of("username", "m@example.org")).ok();
        final Visitor customer = new Visitor(chromium, awaitLink("reset"), locale, isOnPhone);
        assertThat(customer.page.locator("dialog [readonly]")).hasValue("müller");
        customer.inspect("reset");
        customer.send("newPassword", PASSWORD);
        customer.send("username", "m@example.org", "password", PASSWORD);
        assertThat(customer.page.locator("#account")).hasText("müller");
        return customer;
    }

    private void credit(final Visitor operator, final String reference) throws IOException {
        final Path file = exchange.data().resolveSibling("statement.csv");
        operator.press("nav", operator.translated("Bank"));
        read(operator, Files.writeString(file, STATEMENT.formatted(reference), StandardCharsets.ISO_8859_1));
        operator.page.reload();
        final String open = "section[aria-label='" + operator.translated("Open bookings") + ": EUR']";
        assertThat(operator.page.locator(open + " [data-title='" + operator.translated("User") + "']"))
            .hasText(new String[] {"müller", "–", "müller", "müller"});
        assertThat(operator.page.getByText(operator.translated("held: a debit may take it back"))).hasCount(2);
        operator.inspect("operator-statement");
        operator.press("tr:has-text('Erstattung')", operator.translated("Decide"));
        operator.send("booking_outcome", "OWN");
        operator.confirm();
        operator.press("main", operator.translated("Credit all that are ready"));
        operator.confirm();
        operator.press("main", operator.translated("Assign"));
        operator.send("username", "maker");
        operator.confirm();
        final String lines = ",Amount,Reference\n2026-03-04,40,Ohne Referenz\n2026-03-04,2500," + reference.replace(" ", "");
        final String said = imported("statement", "Booking date" + lines, "--asset=EUR");
        assertTrue(said.contains("by 2540 EUR. 0 of them wait"), said);
        assertThat(operator.page.locator(open + " button")).hasCount(0);
        // With a date of an unknown kind and another text, the line may be a third payment, so a person decides.
        final String doubted = imported("statement", "Date" + lines, "--asset=EUR");
        assertTrue(doubted.contains("by 2540 EUR. 1 of them wait"), doubted);
        operator.page.reload();
        operator.press(open, operator.translated("Decide"));
        operator.send("booking_outcome", "VOID");
        operator.confirm();
        assertThat(operator.page.locator(open + " button")).hasCount(0);
    }

    private static void read(final Visitor operator, final Path file) {
        operator.press("main", operator.translated("Read a statement"));
        operator.page.locator("[name=file]").setInputFiles(file);
        operator.page.locator("[name=encoding]").fill("windows-1252");
        operator.send();
        assertThat(operator.page.locator("dialog")).hasCount(0);
    }

    private void trade(final Visitor customer, final RestClient maker, final String quantity, final boolean isOnPhone)
        throws IOException {
        final Page page = customer.page;
        order(maker, "SELL", "0.00000912", "296000000");
        order(maker, "SELL", "0.00000917", "986000000");
        customer.press(page.locator("#desk"));
        assertThat(page.locator(".asks .level").first().locator("span"))
            .hasText(new String[] {customer.number("0.00000912"), quantity, quantity});
        customer.fill("#ticket", "price", customer.number("0.00000912"), "quantity", customer.number("100000000"));
        customer.inspect("small-price");
        customer.press(page.locator("#send"));
        assertThat(page.locator(".notices")).containsText(customer.number("100000000") + " PEPE");
        if (!isOnPhone) {
            final RestClient own = anybody.withToken(logIn("müller").ok().text("token"));
            order(own, "BUY", "0.000009", "1000");
            page.locator(".account tbody button").last().hover();
            final String later = order(own, "BUY", "0.000008", "1000");
            assertThat(page.locator(".account tbody tr")).hasCount(2);
            page.mouse().down();
            page.mouse().up();
            assertThat(page.locator(".account tbody tr")).hasCount(1);
            own.delete("/api/v1/order?order_id=" + later).ok();
        }
        customer.press(isOnPhone ? "body > nav" : "header", customer.text("wallet"));
    }

    private static void withdraw(final Visitor customer) throws IOException {
        customer.open("withdraw");
        customer.press(".pages", customer.text("newAddress"));
        customer.send("address", "hello", "memo", "=Jörg Müller", "name", "Sparkasse Köln");
        assertThat(customer.page.locator("dialog .problem")).not().isEmpty();
        customer.send("address", "nl91 abna 0417 1643 00");
        assertThat(customer.page.locator(".card tbody")).containsText("Sparkasse Köln");
        customer.inspect("bank-withdraw");
        for (final String amount : List.of("100", "200", "300")) {
            customer.open("withdraw");
            customer.fill(".pages", "amount", amount);
            customer.press(".pages", customer.text("review"));
            customer.read();
            customer.press("dialog", customer.text("confirm"));
            assertThat(customer.page.locator("tr:has-text('" + amount + " EUR')")).containsText(CUSTOMER_IBAN);
        }
        customer.press("tr:has-text('300 EUR')", customer.text("cancelWithdrawal"));
        customer.send();
        assertThat(customer.page.locator("tr:has-text('300 EUR') button")).hasCount(0);
        assertThat(customer.page.locator("tr:has-text('300 EUR')")).containsText(Pattern.compile("cancelled|storniert|已取消"));
        assertThat(customer.page.locator(".notice.bad")).hasCount(0);
    }

    private void pay(final Visitor operator) throws IOException {
        assertEquals(0, exchange.operator().get("/api/v1/admin/withdrawals").ok().json().size(), "a custodian could pay them");
        operator.press("nav", operator.translated("Today"));
        assertThat(operator.page.locator(".tiles .care strong")).hasText("2");
        operator.inspect("operator-today");
        operator.press(operator.page.locator(".tiles .care"));
        assertThat(operator.cells("Pending withdrawals", "Amount")).hasText(new String[] {"100 EUR", "200 EUR"});
        operator.inspect("operator-bank-payments");
        operator.press("tr:has-text('200 EUR')", operator.translated("Reject"));
        operator.send("reason", "<i>Name</i> differs");
        operator.confirm();
        operator.press("nav", operator.translated("Bank"));
        operator.press(operator.panel("Bank accounts"), operator.translated("Export withdrawals"));
        operator.send();
        final List<String> file = Files.readAllLines(operator.page.waitForDownload(operator::confirm).path());
        assertEquals(List.of("'=Jörg Müller," + CUSTOMER_IBAN + ",99.00,EUR,Withdrawal 2"), file.subList(1, file.size()));
        operator.press("main", operator.translated("Save again"));
        operator.page.selectOption("dialog [name=file_format]", "pain.001.001.09");
        operator.send();
        assertTrue(Files.readString(operator.page.waitForDownload(operator::confirm).path()).contains("<Nm>Jorg Muller</Nm>"));
        settleNothingWhileARejectionWaits(operator);
        operator.press("main", operator.translated("Settle"));
        operator.send("transaction_id", "SEPA-77");
        operator.confirm();
    }

    private void settleNothingWhileARejectionWaits(final Visitor operator) {
        exchange.operator().post("/api/v1/admin/withdrawals/2", Map.of("outcome", "reject")).refused(409);
        assertThat(operator.cells("Held withdrawals", "Reason")).hasText(operator.translated("its rejection waits for consent"));
        assertThat(operator.cells("Withdrawals to pay", "Actions").locator("button")).hasCount(0);
        operator.press("nav", operator.translated("Payments"));
        assertThat(operator.cells("Pending withdrawals", "Status"))
            .containsText(operator.translated("its rejection waits for consent"));
        exchange.operator().get("/api/v1/admin/proposals").ok().json().findValuesAsString("proposal_id")
            .forEach(id -> exchange.operator().delete("/api/v1/admin/proposals/" + id).ok());
        operator.press("nav", operator.translated("Bank"));
    }

    private void changeAddress(final Visitor customer) {
        customer.open("security");
        customer.press(".pages", customer.text("setMail"));
        customer.send("mail_address", "joerg@example.org", "password", PASSWORD);
        assertThat(customer.page.locator("[name=mail_code]")).isVisible();
        customer.page.navigate(awaitLink("confirm"));
        customer.press("dialog", customer.text("confirmAddress"));
        assertThat(customer.page.locator(".notices")).containsText(customer.text("addressConfirmed"));
    }

    private static void lookUp(final Visitor operator) throws IOException {
        operator.press("nav", operator.translated("Users"));
        operator.fill("main", "search", "Joerg@example.org");
        operator.page.keyboard().press("Enter");
        assertThat(operator.cells("Users", "User")).hasText(new String[] {"müller"});
        operator.press("main", "müller");
        assertThat(operator.cells("Access", "Level")).hasText("2 (Level 2)");
        operator.inspect("operator-customer");
        operator.press("main", operator.translated("Entries"));
        assertThat(operator.cells("Audit log", "About").first()).hasText("müller");
        operator.inspect("operator-audit");
        operator.fill("main", "search", "sepa-77");
        operator.page.keyboard().press("Enter");
        assertThat(operator.cells("Audit log", "Action")).hasText(new String[] {operator.translated("Settle a withdrawal")});
    }

    private static String order(final RestClient user, final String side, final String price, final String quantity) {
        return user.post("/api/v1/order", Map.of("market", "PEPE_EUR", "side", side, "price", price, "quantity", quantity)).ok()
            .text("order_id");
    }

    private static List<String> download(final Visitor visitor, final String place, final String label) throws IOException {
        return Files.readAllLines(visitor.page.waitForDownload(() -> visitor.press(place, label)).path());
    }

    private RestClient.Response logIn(final String name) {
        return anybody.post("/api/v1/session", Map.of("username", name, "password", PASSWORD));
    }

    private String imported(final String kind, final String text, final String... options) throws IOException {
        final String file = Files.writeString(exchange.data().resolveSibling(kind + ".csv"), text).toString();
        return exchange.command(Stream.concat(Stream.of("import", kind, file), Stream.of(options)).toArray(String[]::new)).ok()
            .output();
    }

    private String awaitLink(final String page) {
        return awaitMail("https://x.invalid/#/" + page).replace("https://x.invalid", exchange.url());
    }

    /** Returns the subject or line that has a text. */
    private String awaitMail(final String text) {
        final Supplier<Optional<String>> found = () -> Stream.of(mail.getReceivedMessages())
            .flatMap(each -> assertDoesNotThrow(() -> each.getSubject() + "\n" + each.getContent()).lines())
            .filter(line -> line.contains(text)).findFirst();
        Await.until("an email with " + text, PATIENCE, () -> found.get().isPresent());
        return found.get().orElseThrow();
    }
}
