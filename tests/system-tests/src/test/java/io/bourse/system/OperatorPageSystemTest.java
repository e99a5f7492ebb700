package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.RequestOptions;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.gateway.business.users.SecondFactors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.BackOfficeCases.saveAddress;
import static io.bourse.system.OperatorPage.act;
import static io.bourse.system.OperatorPage.open;
import static io.bourse.system.OperatorPage.panel;
import static io.bourse.system.OperatorPage.row;
import static io.bourse.system.TraderPage.assertAccessible;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the operator's page in a real browser, with an exchange that has no play money. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Tag("pages")
final class OperatorPageSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String PASSWORD = "a long password";

    private static Chromium chromium;
    private static ExchangeProcess exchange;
    private static String url;

    private int proposalCount;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
        exchange = ExchangeProcess.allInOne("operator-page", "--no-demo", "--identity", "signed", "--members", "1");
        final String welcome = exchange.launch().ok().output();
        exchange.awaitReady();
        assertTrue(welcome.contains("has no market yet"), welcome);
        assertEquals(List.of(0L, 0L), List.of(exchange.database().number("select count(*) from balances"),
            exchange.database().number("select count(*) from users where role = 'USER'")));
        exchange.furnish();
        url = OperatorPage.address(exchange, "operatorUrl");
        assertTrue(welcome.contains(url + "/ (name admin, password in "), welcome);
    }

    @AfterAll
    static void stop() {
        if (exchange != null) {
            exchange.close();
        }
        if (chromium != null) {
            chromium.close();
        }
    }

    /** The browser itself logs the responses that ask for a log-in, a code, a second operator or another period. */
    @AfterEach
    void shouldHaveWrittenNothingToTheConsole() {
        assertLinesMatch(Collections.nCopies(proposalCount, ".*status of 409.*"),
            chromium.closePages().stream().filter(line -> !line.matches(".*status of (401|400.*/overview/report).*")).toList());
    }

    @Test
    void shouldChangeMarketsOnlyWhenConfirmedAndRecordIt() throws IOException {
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        open(page, "Cluster");
        assertThat(panel(page, "Members")).containsText("leader");
        assertThat(row(page, "PostgreSQL")).containsText("fresh");
        assertThat(row(page, exchange.url())).containsText("connected");
        assertAccessible(page);
        open(page, "Assets");
        OperatorPage.review(panel(page, "Assets"), "New asset", "symbol", "GOLD", "chain_decimals", "3", "expected_supply",
            "9000");
        OperatorPage.fill(page, "decimals", "3");
        OperatorPage.confirm(page);
        open(page, "Markets");
        OperatorPage.review(panel(page, "Markets"), "New market", "base", "GOLD", "quote", "USDC", "price", "2,400");
        assertThat(page.locator("[name=price_range_bps]")).hasValue("5");
        assertThat(page.locator("[name=price_band_bps]")).hasValue("30");
        OperatorPage.fill(page, "tick_size", "0.05", "step_size", "0.01", "max_quantity", "5000", "max_notional", "1000000");
        OperatorPage.confirm(page);
        OperatorPage.review(row(page, "GOLD_USDC"), "Fees", "maker_fee_ppm", "60", "taker_fee_ppm", "100");
        assertThat(page.locator("dialog .danger")).containsText("takes 100 of every 100");
        page.keyboard().press("Escape");
        assertThat(row(page, "GOLD_USDC")).containsText("not open yet");
        act(row(page, "GOLD_USDC"), "Filters", "min_quantity", "0.5");
        assertThat(row(page, "GOLD_USDC")).containsText("0.5 to 5,000");
        OperatorPage.review(row(page, "BTC_USDT"), "Fees", "fee_tier", "2", "maker_fee_ppm", "-0.005", "taker_fee_ppm", "0.03");
        confirmWithASecondOperator(page, "fiona", "Change the fees of");
        assertThat(panel(page, "Fees of other tiers")).containsText("-0.005 %");

        OperatorPage.review(row(page, "ETH_USDT"), "State", "state", "HALT");
        assertAccessible(page);
        Screenshots.assertLooksLike(page, "operator.png", "[data-title=Value]");
        page.keyboard().press("Escape");
        act(row(page, "ETH_USDT"), "State", "state", "CANCEL_ONLY");
        assertThat(row(page, "ETH_USDT")).containsText("cancel only");
        assertAccessible(page);
        open(page, "Audit log");
        assertThat(row(page, "state: cancel only")).hasCount(1);
        assertThat(row(page, "state: cancel only").locator("td"))
            .containsText(new String[]{"operator:admin", "State", "ETH_USDT", "cancel only", "trading", "ok"});
        assertAccessible(page);
    }

    @Test
    void shouldFindAUserByAKeyAndShutItOut() throws IOException {
        final JsonNode key = signUp("mallory");
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        open(page, "Sessions");
        try (TradingClient client = new TradingClient(new TradingClientConfiguration(
            List.of(OperatorPage.address(exchange, "binaryAddress")), key.path("api_key").asString(),
            key.path("api_secret").asString(), 7, 0))) {
            Await.until("the binary session on the page", PATIENCE, () -> {
                client.poll(new TradingListener() { });
                return row(page, "binary").count() == 1;
            });
        }
        assertThat(panel(page, "Logins at all gateways")).containsText("operator:admin");
        open(page, "Users");
        page.locator("[name=search]").fill(key.path("api_key").asString());
        page.keyboard().press("Enter");
        assertThat(page.locator("tbody a")).hasText(new String[]{"mallory"});
        assertAccessible(page);
        page.locator("tbody a").click();
        final Locator user = panel(page, "User mallory");
        assertThat(panel(page, "API keys")).containsText(key.path("api_key").asString());
        assertAccessible(page);
        act(user, "Settings", "fee_tier", "3");
        assertThat(user.locator("[data-title='Fee tier']")).hasText("3");
        OperatorPage.review(user, "Reset password", "second_factor", "remove");
        confirmWithASecondOperator(page, "paula", "Reset the password of");
        assertEquals(401, logIn(exchange.url(), "mallory", PASSWORD).status());
        act(user, "Block");
        assertThat(user).containsText("blocked");
        act(user, "Revoke keys");
        assertEquals(401, exchange.client(key).get("/api/v1/user/balances").status());
    }

    @Test
    void shouldPayALargeWithdrawalAfterTwoOperatorsHaveApprovedIt() throws IOException {
        final RestClient trader = exchange.client(signUp("walter"));
        final Page first = OperatorPage.asAdmin(chromium, exchange);
        open(first, "Assets");
        act(row(first, "USDC"), "Limits", "approval_above", "100");
        first.navigate(url + "/#user?id=" + trader.userId());
        act(panel(first, "User walter"), "Credit a deposit", "asset", "USDC", "quantity", "900", "reference", "payment-1");
        OperatorPage.review(panel(first, "User walter"), "Credit a deposit", "asset", "USDC", "quantity", "900", "reference",
            "payment-1");
        first.locator("button:text-is('Confirm')").click();
        assertThat(first.locator("dialog"))
            .containsText("Nothing was moved: this reference credited 900 USDC to walter before (");
        first.keyboard().press("Escape");
        act(panel(first, "User walter"), "Correction", "direction", "DEBIT", "asset", "USDC", "quantity", "50", "reason",
            "<i>twice</i>",
            "reference", "ticket-1");
        final String address = saveAddress(exchange, trader, "USDC", "bank-1");
        trader.post("/api/v1/user/withdraw",
            Map.of("asset", "USDC", "quantity", "500", "address_id", address, "idempotency_key", "out")).ok();

        open(first, "Payments");
        act(row(first, "walter"), "Approve");
        assertThat(panel(first, "Pending withdrawals")).containsText("operator:admin");
        assertAccessible(first);
        // An operator may have the same name as a trader.
        final Page second = OperatorPage.as(chromium, url, "walter", add("walter", "operator").path("password").asString());
        open(second, "Payments");
        act(row(second, "bank-1"), "Approve");
        assertThat(panel(second, "Pending withdrawals")).containsText("operator:admin, operator:walter");
        act(row(second, "bank-1"), "Settle", "transaction_id", "SEPA-1");
        open(second, "Corrections");
        assertAccessible(second);
        act(row(second, "<i>twice</i>"), "Approve");
        assertThat(row(second, "ticket-1")).containsText("operator:admin, operator:walter");
        assertEquals(new Desk.Money(Desk.number("350"), Desk.number("0")), new Desk(exchange).money(trader, "USDC"));
    }

    @Test
    void shouldOfferNoPaymentToABlockedCustomer() throws IOException {
        final RestClient trader = exchange.client(signUp("blake"));
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        page.navigate(url + "/#user?id=" + trader.userId());
        act(panel(page, "User blake"), "Credit a deposit", "asset", "USDC", "quantity", "90", "reference", "payment-of-blake");
        trader.post("/api/v1/user/withdraw", Map.of("asset", "USDC", "quantity", "50", "address_id",
            saveAddress(exchange, trader, "USDC", "bank-1"), "idempotency_key", "out")).ok();
        act(panel(page, "User blake"), "Block");

        open(page, "Payments");

        final Locator withdrawal = panel(page, "Pending withdrawals").locator("tr:has-text('blake')");
        for (final int width : List.of(1_440, 390)) {
            page.setViewportSize(width, 900);
            assertThat(withdrawal).containsText("the customer is blocked");
            assertThat(withdrawal.locator("button")).hasText(new String[]{"Record the payment", "Reject"});
            page.screenshot(new Page.ScreenshotOptions().setPath(exchange.data().resolveSibling("blocked-" + width + ".png")));
        }
        act(withdrawal, "Reject", "reason", "blocked");
    }

    @Test
    void shouldDescribeAProposalWithPercentagesAndVerbs() throws IOException {
        final Page page = OperatorPage.asAdmin(chromium, exchange);

        assertEquals("Taker fee: 5 %", inWords(page, "markets/A_B/fees?taker_fee_ppm=50000", "lines[0].join(': ')"));
        assertEquals("Unblock ada", inWords(page, "users/1/block?blocked=false", "sentence"));
        assertEquals("Reject the withdrawal 7", inWords(page, "withdrawals/7?outcome=reject", "sentence"));
    }

    @Test
    void shouldShowTheOldValueBesideAProposedOne() throws IOException {
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        exchange.operator().post("/api/v1/admin/markets/SOL_USDC/fees",
            Map.of("fee_tier", 0, "maker_fee_ppm", 0, "taker_fee_ppm", 50_000)).refused(409);

        open(page, "Proposals");

        final Locator proposal = row(page, "Change the fees of SOL_USDC");
        for (final int width : List.of(1_440, 390)) {
            page.setViewportSize(width, 900);
            assertThat(proposal).containsText(Pattern.compile("Taker fee5 % \\(now [\\d.]+ %\\)"));
            page.screenshot(new Page.ScreenshotOptions().setPath(exchange.data().resolveSibling("proposal-" + width + ".png")));
        }
        act(proposal, "Discard");
    }

    @Test
    void shouldRemoveAStatementThatWasReadByMistake() throws IOException {
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        final String asset = "/api/v1/admin/assets/CHF";
        exchange.operator().post("/api/v1/admin/assets", Map.of("symbol", "CHF", "decimals", 2)).ok();
        final Map<String, String> account = Map.of("account_holder", "Bourse", "account_number", "CH9300762011623852957");
        exchange.operator().post(asset + "/bank", account).refused(409);
        exchange.operators().second().post(asset + "/bank", account).ok();
        exchange.operator().post(asset + "/bank-statement", Map.of("file", Base64.getUrlEncoder().encodeToString(
            "Date,Amount,Payer,Reference\n2026-03-04,40,Ben,top up".getBytes(StandardCharsets.UTF_8)))).ok();
        open(page, "Bank");
        assertThat(panel(page, "Open bookings: CHF")).containsText("Ben");

        OperatorPage.review(row(page, "CH93"), "Remove a statement", "from_day", "2026-03-04", "to_day", "2026-03-04");
        page.screenshot(new Page.ScreenshotOptions().setPath(exchange.data().resolveSibling("removal.png")));
        OperatorPage.confirm(page);

        assertThat(panel(page, "Open bookings: CHF")).containsText("Nothing to show");
    }

    private static Object inWords(final Page page, final String request, final String part) {
        return page.evaluate("async (request) => (await import(new URL('requests.js', document.scripts[0].src).href))" +
            ".requestInWords(request, new Map([['1', 'ada']]))." + part, "POST /api/v1/admin/" + request);
    }

    /** The address changes at the click, and the browser reports that later. A response can arrive in between. */
    @Test
    void shouldNotDrawAViewWithALateResponseOfThePreviousOne() throws IOException {
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        assertThat(page.locator(".tiles")).isVisible();
        page.evaluate("() => { dispatchEvent(new Event('hashchange')); history.pushState(null, '', '#/payments'); }");
        assertThat(panel(page, "Pending withdrawals")).isVisible();
    }

    @Test
    void shouldReportAccountsThatMostlyTradeWithEachOther() throws IOException {
        final List<RestClient> traders = Stream.of("ann", "ben", "cat").map(name -> exchange.client(signUp(name))).toList();
        traders.forEach(trader -> Stream.of("SOL", "USDC").forEach(asset -> exchange.operator().post("/api/v1/admin/users/" +
            trader.userId() + "/deposit", Map.of("asset", asset, "quantity", "90", "reference", trader.userId())).ok()));
        // Ann sells three times to Ben, and once to Cat.
        for (final int buyer : new int[] {1, 1, 1, 2}) {
            for (final int trader : new int[] {0, buyer}) {
                traders.get(trader).post("/api/v1/order",
                    Map.of("market", "SOL_USDC", "side", trader == 0 ? "SELL" : "BUY", "price", "150", "quantity", "0.1")).ok();
            }
        }
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        open(page, "Related accounts");
        page.locator("[name=market]").selectOption("SOL_USDC");
        assertThat(page.locator("tbody td")).hasText(new String[] {"ann", "ben", "3", "45 USDC", "75 % and 100 %"});
        assertAccessible(page);
    }

    @Test
    void shouldKeepRolesAndPortsApart() throws IOException {
        final JsonNode viewer = add("vera", "viewer");
        final String password = viewer.path("password").asString();
        final Page page = OperatorPage.as(chromium, url, "vera", password);
        open(page, "Markets");
        assertThat(row(page, "SOL_USDC")).isVisible();
        assertThat(page.locator("main button")).hasCount(0);
        final String halt = "/api/v1/admin/markets/SOL_USDC/state";
        assertEquals(403,
            page.request().post(url + halt, session(url, "vera", password).setData(Map.of("state", "HALT"))).status());
        assertEquals(403, exchange.client(viewer).post(halt, Map.of("state", "HALT")).status());
        assertEquals(403, exchange.client(viewer).post("/api/v1/admin/withdrawals/1", Map.of("outcome", "reject")).status());
        exchange.client(viewer).get("/api/v1/admin/audit").ok();

        signUp("trudy");
        assertEquals(401, logIn(url, "trudy", PASSWORD).status());
        assertEquals(403, page.request().get(url + "/overview/users", session(exchange.url(), "trudy", PASSWORD)).status());
        assertEquals(401, page.request().get(url + "/overview/users").status());
        assertEquals(403, page.request().delete(url + "/api/v1/order?order_id=1", session(url, "vera", password)).status());
        assertEquals(404, RestClient.anonymous(url).post("/api/v1/users", Map.of()).status());
        assertEquals(401, logIn(exchange.url(), "operator:vera", password).status());
        assertEquals(401, page.request().get(exchange.url() + "/api/v1/admin/audit", session(url, "vera", password)).status());
        assertEquals(404, exchange.operator().get("/overview/users").status());

        page.getByText("vera (viewer)").click();
        page.getByText("Add authenticator app").click();
        final String secret = page.locator("dialog code").textContent();
        page.getByLabel("Code").fill(SecondFactors.code(secret, System.currentTimeMillis()));
        page.locator("dialog [name=password]").fill(password);
        page.getByText("Review").click();
        OperatorPage.confirm(page);
        final Page again = OperatorPage.as(chromium, url, "vera", password);
        // A code is valid only once, so use the next one.
        again.getByLabel("Code").fill(SecondFactors.code(secret, System.currentTimeMillis() + 30_000));
        again.keyboard().press("Enter");
        open(again, "Operators");
        assertThat(row(again, "vera")).containsText("password and code");

        exchange.command("operator", "remove", "vera").ok();
        assertThat(again.locator(".log-in")).containsText("Your session has ended");
        assertAccessible(again);
        assertEquals(401, logIn(url, "vera", password).status());
        Await.until("the end of the key", PATIENCE, () -> exchange.client(viewer).get("/api/v1/admin/audit").status() == 401);
    }

    @Nested
    final class BackOffice extends BackOfficeCases {
        BackOffice() {
            super(chromium, exchange, () -> proposalCount++);
        }
    }

    private static JsonNode add(final String name, final String role) throws IOException {
        final Path file = exchange.data().resolveSibling(name + ".json");
        exchange.command("operator", "add", name, "--role", role, "--out", file.toString()).ok();
        return RestClient.JSON.readTree(file.toFile());
    }

    private static JsonNode signUp(final String name) {
        return RestClient.anonymous(exchange.url())
            .post("/api/v1/users", Map.of("username", name, "password", PASSWORD)).ok().json();
    }

    private static Response logIn(final String at, final String name, final String password) {
        return RestClient.anonymous(at).post("/api/v1/session", Map.of("username", name, "password", password));
    }

    private static RequestOptions session(final String at, final String name, final String password) {
        return RequestOptions.create().setHeader("Authorization", "Bearer " + logIn(at, name, password).ok().text("token"));
    }

    /** Confirms an action that becomes a proposal, and lets a new operator approve it by a part of its request. */
    private void confirmWithASecondOperator(final Page page, final String name, final String request) throws IOException {
        OperatorPage.propose(page);
        proposalCount++;
        final Page second = OperatorPage.as(chromium, url, name, add(name, "operator").path("password").asString());
        open(second, "Proposals");
        assertAccessible(second);
        act(row(second, request), "Approve");
        second.close();
    }
}
