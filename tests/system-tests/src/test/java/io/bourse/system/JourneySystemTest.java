package io.bourse.system;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.bourse.gateway.business.users.SecondFactors;
import jakarta.mail.internet.MimeMessage;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** From an empty real exchange to its first revenue, through the pages alone and with a real chain. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("clients")
final class JourneySystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String BRAND = "Ünion <i>& \"Co\"";
    /** It would be a formula in a spreadsheet, and an element in a page. */
    private static final String HOSTILE = "=1+1 <i>x</i>";
    private static final String PASSWORD = "correct horse";

    private static Chromium chromium;
    private static Anvil anvil;
    private static Path logo;
    private GreenMail mail;
    private ExchangeProcess exchange;
    private TestWallet wallet;

    @BeforeAll
    static void startChain(@TempDir final Path folder) throws IOException {
        WalletSystemTest.assumeOnPath("npm");
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
        anvil = new Anvil(folder.resolve("anvil.log"));
        logo = Files.writeString(folder.resolve("logo.svg"),
            "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 2 2'><circle cx='1' cy='1' r='1' fill='#e08000'/></svg>");
    }

    @AfterAll
    static void stopChain() {
        CloseHelper.closeAll(anvil, chromium);
    }

    @BeforeEach
    void start() {
        final ServerSetup setup = new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(PATIENCE.toMillis());
        mail = new GreenMail(setup);
        mail.start();
        exchange = ExchangeProcess.allInOne("journey", "--identity", "signed", "--members", "1", "--address-delay", "0",
            "--mail-url", "smtp://127.0.0.1:" + mail.getSmtp().getPort(), "--mail-from", "mail@example.org", "--brand-name",
            BRAND, "--brand-logo", logo.toString(), "--brand-colour", "e08000", "--terms-url", "https://example.org/terms",
            "--support-url", "mailto:help@example.org");
        exchange.up();
    }

    @AfterEach
    void stop() {
        final List<String> console = chromium.closePages();
        CloseHelper.closeAll(wallet, exchange, mail::stop);
        // The browser itself logs the refusals of a common password and of a wrong address.
        assertEquals(List.of(), console.stream().filter(line -> !line.contains("status of 400")).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "en-US, false, First steps, Markets", "en-US, true, First steps, Markets",
        "de-DE, false, Erste Schritte, Märkte", "de-DE, true, Erste Schritte, Märkte",
        "zh-CN, false, 新手指引, 市场", "zh-CN, true, 新手指引, 市场"})
    void shouldListDepositTradeWithdrawAndEarn(final String locale, final boolean isOnPhone, final String firstSteps,
        final String markets) throws Exception {
        final Visitor operator = new Visitor(chromium, OperatorPage.address(exchange, "operatorUrl"), locale, isOnPhone);
        list(operator);
        List.of("ETH", "GOLD").forEach(exchange.operators()::waiveApprovals);
        assertThat(operator.page.locator("h2").first()).hasText(markets);
        inspect(operator, "Audit log");
        wallet = new TestWallet(
            new WalletRig(exchange, exchange.operator(), exchange.client(exchange.credentials().path("custodian")),
            null, null), "LOCAL", anvil.settings("ETH", "GOLD", anvil.token), anvil::mine);
        wallet.work();
        anvil.send(null, wallet.hot(), "1");

        final Visitor seller = register("-A1-B1", locale, isOnPhone);
        assertThat(seller.page.locator("h1")).hasText(firstSteps);
        secure(seller);
        final String transactionId = deposit(seller, "GOLD", anvil.token, "2500");
        order(seller, "SELL", "2000");
        final Visitor buyer = register("buyer", locale, isOnPhone);
        deposit(buyer, "ETH", null, "50");
        order(buyer, "BUY", "1200");
        assertThat(seller.page.locator(".notices")).containsText(seller.number("1200") + " GOLD");
        withdraw(seller);
        readTheBooks(seller);
        serve(operator, transactionId);
    }

    private void list(final Visitor operator) throws IOException {
        operator.fill("main", "username", "admin", "password", OperatorPage.password(exchange));
        operator.page.keyboard().press("Enter");
        assertThat(operator.page.locator("h1")).hasText(BRAND + " " + operator.translated("Operations"));
        operator.press(operator.panel("First steps"), operator.translated("Add a second operator"));
        assertThat(operator.page.locator("main")).containsText("bourse operator");
        exchange.operators();
        operator.press("nav", operator.translated("Today"));
        assertThat(operator.cells("First steps", "State").first()).hasText(operator.translated("done"));
        operator.inspect("operator-first-steps");
        operator.press(operator.panel("First steps"), operator.translated("List two assets"));
        for (final String symbol : List.of("ETH", "GOLD", "TYPO")) {
            operator.press("main", operator.translated("New asset"));
            operator.send("symbol", symbol, "chain_decimals", "18", "expected_supply", operator.number("120000000"));
            assertThat(operator.page.locator("[name=decimals]")).hasValue("9");
            confirm(operator);
        }
        operator.press("tr:has-text('TYPO')", operator.translated("Remove"));
        operator.confirm();
        assertThat(operator.page.locator(operator.panel("Assets") + " tbody tr")).hasCount(2);
        operator.inspect("operator-assets");
        operator.press("nav", operator.translated("Markets"));
        operator.press("main", operator.translated("New market"));
        operator.send("base", "GOLD", "quote", "ETH", "price", operator.number("0.025"));
        assertThat(operator.page.locator("[name=tick_size]")).hasValue(operator.number("0.000001"));
        operator.inspect("operator-listing");
        confirm(operator);
        assertThat(operator.cells("Markets", "Price band")).hasText("30 %");
        assertThat(operator.cells("Markets", "Value")).hasText(operator.translated("{0} or more").replace("{0}", "0"));
        operator.press("main", operator.translated("State"));
        confirm(operator, "state", "TRADING");
        operator.inspect("operator-markets");
    }

    private static void confirm(final Visitor operator, final String... namesAndValues) {
        operator.send(namesAndValues);
        operator.confirm();
    }

    private Visitor register(final String name, final String locale, final boolean isOnPhone) throws IOException {
        final Visitor customer = new Visitor(chromium, exchange.url(), locale, isOnPhone);
        assertThat(customer.page.locator("header .brand").last()).hasText(BRAND);
        assertThat(customer.page.locator("header img")).hasAttribute("src", Pattern.compile("logo[.]svg$"));
        customer.press(customer.page.locator("#account"));
        customer.press("dialog", customer.text("register"));
        customer.press(customer.page.locator("dialog [type=checkbox]"));
        customer.send("username", name, "password", "Password");
        assertThat(customer.page.locator("dialog .problem")).not().isEmpty();
        customer.inspect("register");
        customer.send("password", PASSWORD);
        assertThat(customer.page.locator(".steps li")).hasCount(5);
        return customer;
    }

    private void secure(final Visitor customer) throws Exception {
        final Page page = customer.page;
        customer.inspect("start");
        customer.press(".steps", customer.text("setMail"));
        customer.send("mail_address", "seller@example.org", "password", PASSWORD);
        assertTrue(mail.waitForIncomingEmail(PATIENCE.toMillis(), 1));
        final MimeMessage letter = mail.getReceivedMessages()[0];
        assertEquals(BRAND + ": " + Map.of("en", "Confirm your email address", "de", "Bestätigen Sie Ihre E-Mail-Adresse",
            "zh", "请确认您的邮箱地址").get(page.getAttribute("html", "lang")), letter.getSubject());
        final String support = Map.of("en", "Support:", "de", "Hilfe:", "zh", "客服：").get(page.getAttribute("html", "lang"));
        assertTrue(letter.getContent().toString().contains(support + " mailto:help@example.org"));
        customer.send("mail_code", letter.getContent().toString().lines().toList().get(2));
        assertThat(page.locator(".steps .done")).hasCount(1);
        customer.press(".steps", customer.text("addFactor"));
        assertThat(page.locator("dialog a"))
            .hasAttribute("href", Pattern.compile("^otpauth://totp/%C3%9Cnion%20%3Ci%3E%26%20%22Co%22:-A1-B1[?]"));
        customer.inspect("authenticator");
        final String code = SecondFactors.code(page.locator("dialog [readonly]").inputValue(), System.currentTimeMillis());
        customer.send("code", code.substring(0, 3) + " " + code.substring(3), "password", PASSWORD);
        assertThat(page.locator(".steps .done")).hasCount(2);
        customer.press(".steps", customer.text("createCodes"));
        customer.send("password", PASSWORD);
        assertThat(page.locator("dialog code")).hasCount(5);
        customer.send();
        assertThat(page.locator(".steps .done")).hasCount(3);
    }

    private String deposit(final Visitor customer, final String asset, final String contract,
        final String coins) throws IOException {
        customer.press(".steps", customer.text("deposit"));
        customer.fill(".filters", "asset", asset);
        assertThat(customer.page.locator(".card .warning")).containsText(asset);
        final String transactionId = anvil.send(contract, customer.page.locator("#deposit-address").textContent(), coins);
        wallet.blocks(1);
        final Locator row = customer.page.locator(".card tbody tr");
        assertThat(row.locator("td").last()).containsText(Pattern.compile("1\\D+3"));
        customer.inspect("deposit");
        wallet.blocks(2);
        assertThat(customer.page.locator(".notices")).containsText(customer.number(coins) + " " + asset);
        return transactionId;
    }

    private static void order(final Visitor customer, final String side, final String quantity) throws IOException {
        customer.open("firstSteps");
        customer.press(".steps", customer.text("trade"));
        customer.press(customer.page.locator("[data-side=" + side + "]"));
        customer.fill("#ticket", "price", customer.number("0.025"), "quantity", customer.number(quantity));
        customer.inspect("desk");
        customer.press(customer.page.locator("#send"));
        assertThat(customer.page.locator(".notices")).containsText(customer.number(quantity) + " GOLD");
    }

    private void withdraw(final Visitor customer) throws IOException {
        final Page page = customer.page;
        final String outside = Anvil.newAddress();
        customer.press(page.locator("#account"));
        customer.press(".card tr:has-text('GOLD')", customer.text("withdraw"));
        customer.press(".pages", customer.text("newAddress"));
        customer.send("address", "hello", "name", HOSTILE);
        assertThat(page.locator("dialog .problem")).not().isEmpty();
        customer.send("address", outside);
        customer.press(".pages", customer.text("max"));
        assertThat(page.locator(".pages [name=amount]")).hasValue("500");
        assertThat(page.locator(".card tbody")).containsText(HOSTILE);
        customer.inspect("withdraw");
        customer.press(".pages", customer.text("review"));
        assertThat(page.locator("dialog dd")).containsText(new String[] {"500 GOLD", "1 GOLD", "499 GOLD", "LOCAL", outside},
            new LocatorAssertions.ContainsTextOptions().setIgnoreCase(true));
        customer.inspect("review");
        customer.read();
        customer.send();
        assertThat(page.locator(".card tr:has(b:text('GOLD')) td"))
            .containsText(new String[] {"GOLD", "0", "800", "500", customer.number("1300")});
        customer.inspect("wallet");
        wallet.until("the payment", () -> anvil.chain.balance(anvil.token, outside).signum() > 0);
        wallet.blocks(3);
        WalletRig.assertCoins("499", anvil.chain.balance(anvil.token, outside));
        assertThat(page.locator(".card tr:has(b:text('GOLD')) td")).containsText(new String[] {"GOLD", "0", "800", "0", "800"});
        assertThat(page.locator(".notice", new Page.LocatorOptions().setHasText("500 GOLD")).last()).isVisible();
    }

    private void readTheBooks(final Visitor customer) throws IOException {
        customer.open("statements");
        assertEquals(
            List.of("asset,opening,deposited,withdrawn,transferred,traded,fees_paid,closing,withdrawal_fees",
                "ETH,0,0,0,0,30,-0.03,29.97,0", "GOLD,0,2500,-499,0,-1200,-1,800,-1"), customer.download(".pages"));
        customer.inspect("statements");
        exchange.command("reserves").ok();
        for (final String name : List.of("ordersTab", "ownTrades", "fees", "reserves", "security")) {
            customer.open(name);
            assertThat(customer.page.locator(".card tbody tr").first()).isVisible();
            customer.inspect(name);
        }
        customer.open("keys");
        assertThat(customer.page.locator(".card")).containsText(customer.text("noKeys"));
        customer.press(".pages", customer.text("newKey"));
        customer.send("name", HOSTILE, "password", PASSWORD);
        assertThat(customer.page.locator("dialog [readonly]")).hasCount(2);
        customer.send();
        assertThat(customer.page.locator(".card tbody")).containsText(HOSTILE);
        customer.inspect("keys");
    }

    private static void serve(final Visitor operator, final String transactionId) throws IOException {
        final Page page = operator.page;
        operator.press("nav", operator.translated("Users"));
        for (final String wanted : List.of(transactionId, "buy", "1")) {
            operator.fill("main", "search", wanted);
            page.keyboard().press("Enter");
            assertThat(page.locator(operator.panel("Users") + " tbody a"))
                .hasText(new String[] {"buy".equals(wanted) ? "buyer" : "-A1-B1"});
        }
        assertThat(operator.cells("Order with this id", "Filled")).hasText(operator.number("1200"));
        operator.inspect("operator-search");
        operator.press(operator.panel("Order with this id"), "-A1-B1");
        assertThat(page.locator(operator.panel("Open orders") + " tbody tr")).hasCount(1);
        operator.inspect("operator-orders");
        operator.press(operator.panel("Open orders"), operator.translated("Cancel order"));
        operator.confirm();
        assertThat(page.locator(operator.panel("Open orders")))
            .containsText(operator.translated("This customer has no open orders."));
        for (final String tab : List.of("Trades", "Ledger", "Transfers")) {
            operator.press(".tabs", operator.translated(tab));
            assertThat(page.locator("section[aria-label*='" + operator.translated(tab) + "'] tbody tr").first()).isVisible();
            operator.inspect("operator-" + tab);
        }
        operator.press("nav", operator.translated("Payments"));
        assertThat(page.locator(operator.panel("Ended withdrawals"))).containsText("500 GOLD");
        operator.inspect("operator-payments");
        operator.press("nav", operator.translated("Reports"));
        assertThat(operator.cells("By asset", "Revenue"))
            .hasText(new String[] {operator.number("0.03"), operator.number("2.4")});
        assertEquals(List.of("asset,revenue,volume,deposits,withdrawals,liabilities", "ETH,0.03,30,50,0,49.97",
            "GOLD,2.4,1200,2500,500,1997.6"), operator.download(operator.panel("By asset")));
        operator.inspect("operator-reports");
        inspect(operator, "Cluster", "Sessions", "Bank", "Corrections", "Related accounts", "Operators", "Proposals");
    }

    private static void inspect(final Visitor operator, final String... views) throws IOException {
        for (final String view : views) {
            operator.press("nav", operator.translated(view));
            assertThat(operator.page.locator("nav [aria-current=page]")).hasText(operator.translated(view));
            assertThat(operator.page.locator("main .panel").first()).isVisible();
            operator.inspect("operator-" + view);
        }
    }
}
