package io.bourse.system;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.bourse.accounts.data.Command;
import io.bourse.client.ClusterOperator;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.Registry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.OperatorPage.act;
import static io.bourse.system.OperatorPage.open;
import static io.bourse.system.OperatorPage.panel;
import static io.bourse.system.OperatorPage.review;
import static io.bourse.system.OperatorPage.row;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The daily work with assets that have no thresholds, so that each payment needs two operators. */
abstract class BackOfficeCases {
    private static final String ADMIN = "/api/v1/admin/";

    private final Chromium chromium;
    private final ExchangeProcess exchange;
    private final Runnable onConflict;
    private Page page;
    private RestClient second;

    /** @param onConflict is told of each response with the status 409, which the browser logs */
    BackOfficeCases(final Chromium chromium, final ExchangeProcess exchange, final Runnable onConflict) {
        this.chromium = chromium;
        this.exchange = exchange;
        this.onConflict = onConflict;
    }

    /** Saves an address at the members, since the gateway would have it wait for a day. */
    static String saveAddress(final ExchangeProcess exchange, final RestClient user, final String asset, final String address) {
        final int assetId = user.get("/api/v1/assets/" + asset).ok().json().path("asset_id").asInt();
        try (ClusterOperator members =
            RunFile.connect(CommandLine.populateCommand(new TargetOption(), "--data=" + exchange.data()))) {
            return Long.toString(Registry.of(members)
                .execute(new Command.AddAddress(UUID.fromString(user.userId()), assetId, address, "", 0)).id());
        }
    }

    @BeforeEach
    void logIn() throws IOException {
        page = OperatorPage.asAdmin(chromium, exchange);
        second = exchange.operators().second();
    }

    @Test
    void shouldLeadFromANewAssetToItsThresholdsAndSayWhyALimitStays() {
        open(page, "Assets");
        review(panel(page, "Assets"), "New asset", "symbol", "TIN", "chain_decimals", "2", "expected_supply", "9000");
        OperatorPage.fill(page, "decimals", "2");
        page.locator("button:text-is('Confirm')").click();
        assertThat(page.locator("dialog")).containsText("need two operators until both agree on thresholds");
        look("listed");
        review(page.locator("dialog"), "Limits", "approval_above", "70");
        propose();
        second.post(ADMIN + "assets/TIN/withdrawal-limit?approval_above=70", Map.of()).ok();
        assertThat(row(page, "TIN")).containsText(Pattern.compile("70.*every credit by hand"));

        review(row(page, "TIN"), "Limits", "approval_above", "");
        assertThat(page.locator("dialog .problem")).containsText("A limit cannot be removed");
        look("limit");
    }

    @Test
    void shouldShowTheSecondOperatorTheMoneyAndTheAuditLogWhatWasDone() {
        final RestClient user = customer("nora", "ZINC");
        second.post(ADMIN + "users/" + user.userId() + "/deposit?asset=ZINC&quantity=900&reference=r-1", Map.of()).refused(409);
        assertThat(page.locator(".tiles a:has-text('Deposits to check') strong")).hasText("1");
        open(page, "Payments");
        assertThat(panel(page, "Pending deposits")).containsText(Pattern.compile("nora.*900 ZINC.*waits for a second operator"));
        look("deposit");
        act(panel(page, "Pending deposits"), "Approve");
        final String id = user.post("/api/v1/user/withdraw", Map.of("asset", "ZINC", "quantity", "500", "address_id",
            saveAddress(exchange, user, "ZINC", "bank-1"), "idempotency_key", "out")).ok().text("withdrawal_id");
        second.post(ADMIN + "approvals/" + id, Map.of()).ok();
        final String block = ADMIN + "users/" + user.userId() + "/block";
        second.post(block, Map.of("blocked", true)).ok();

        open(page, "Proposals");
        final Locator proposal = row(page, "Approve the withdrawal " + id);
        assertThat(proposal.locator("dd")).containsText(new String[] {"nora (blocked)", "500 ZINC", "bank-1", "held"});
        assertThat(proposal.locator("button")).hasText(new String[] {"Discard"});
        look("proposals");
        open(page, "Today");
        assertThat(page.locator(".tiles a:has-text('ithdrawals') strong")).hasText(new String[] {"0", "0", "1"});
        look("today");
        exchange.operators().agree(block, Map.of("blocked", false)).ok();
        open(page, "Proposals");
        review(proposal, "Approve");
        assertThat(page.locator("dialog dd")).containsText(new String[] {"nora", "500 ZINC", "bank-1"});
        look("approval");
        OperatorPage.confirm(page);
        open(page, "Payments");
        review(panel(page, "Pending withdrawals"), "Settle", "transaction_id", "SEPA-2");
        look("settlement");
        OperatorPage.confirm(page);

        page.evaluate("(id) => location.hash = `user?id=${id}`", user.userId());
        review(panel(page, "User nora"), "Credit a deposit", "asset", "ZINC", "quantity", "1", "reference", "r-2");
        look("customer");
        propose();
        page.getByText("Entries").click();
        assertThat(page.locator("[data-title=Action]")).hasText(new String[] {"Credit a deposit", "Settle a withdrawal",
            "Approve", "Unblock", "Unblock", "Block", "Approve", "Credit a deposit", "Credit a deposit", "Sign-up"});
        look("audit");
        second.post(ADMIN + "users/" + user.userId() + "/deposit?asset=ZINC&quantity=1&reference=r-2", Map.of()).ok();
    }

    @Test
    void shouldAssignABookingWithTwoOperatorsAndNeverToABlockedCustomer() {
        final RestClient user = customer("olga", "SEK");
        exchange.operators().agree(ADMIN + "assets/SEK/bank", Map.of("account_holder", "Bourse", "account_number", "12")).ok();
        second.post(ADMIN + "assets/SEK/bank-statement", Map.of("file", Base64.getUrlEncoder().encodeToString(
            "Date,Amount,Payer,Reference\n2026-03-04,40,O. Berg,rent".getBytes(StandardCharsets.UTF_8)))).ok();
        final String block = ADMIN + "users/" + user.userId() + "/block";
        second.post(block, Map.of("blocked", true)).ok();
        open(page, "Payments");
        assertThat(panel(page, "Open bookings")).containsText("SEK");
        open(page, "Bank");

        review(row(page, "O. Berg"), "Assign", "username", "olga");
        assertThat(page.locator("dialog dd")).containsText(new String[] {"olga (blocked)", "40 SEK", "O. Berg"});
        page.locator("button:text-is('Confirm')").click();
        onConflict.run();
        assertThat(page.locator("dialog .problem")).containsText(Pattern.compile("blocked.*Nothing was changed"));
        exchange.operators().agree(block, Map.of("blocked", false)).ok();
        propose();

        assertThat(row(page, "O. Berg")).containsText("waits for a second operator: olga");
        look("bookings");
        second.get(ADMIN + "proposals").ok().json().findValuesAsString("proposed_request").stream()
            .filter(request -> request.contains("asset=SEK"))
            .forEach(request -> second.post(request.split(" ")[1], Map.of()).ok());
        assertEquals(40, new Desk(exchange).money(user, "SEK").available().intValue());
    }

    @Test
    void shouldLetAPersonTypeADateAndAnIban() {
        for (final String view : List.of("Reports", "Related accounts")) {
            open(page, view);
            page.locator("[name=to]").focus();
            page.keyboard().type("12312036", new Keyboard.TypeOptions().setDelay(200));
            assertThat(page).hasURL(Pattern.compile("to=2036-12-31"));
            assertThat(page.locator("[name=to]")).hasValue("2036-12-31");
            assertThat(page.locator("[name=to]")).isFocused();
        }
        saveAddress(exchange, customer("pia", "NOK"), "NOK", "NO9386011117947");
        open(page, "Users");
        page.locator("[name=search]").fill("no93 8601 1117 947");
        page.keyboard().press("Enter");
        assertThat(page.locator("tbody a")).hasText(new String[] {"pia"});
    }

    @Test
    void shouldOpenALongFormAtItsTopWithItsButtonsInSight() {
        page.setViewportSize(390, 800);
        open(page, "Markets");
        review(panel(page, "Markets"), "New market", "base", "BTC", "quote", "USDC", "price", "90000");
        assertThat(page.locator("dialog [name=symbol]")).isFocused();
        assertThat(page.locator("dialog [name=symbol]")).isInViewport();
        look("market-form");
        page.keyboard().press("Escape");
        open(page, "Assets");
        review(row(page, "USDC"), "Bank account");
        look("bank-form");
        page.keyboard().press("Escape");
        open(page, "Perpetuals");
        review(panel(page, "Perpetuals"), "New perpetual", "base", "BTC", "quote", "USDC", "price", "90000");
        assertThat(page.locator("dialog .brackets")).isVisible();
        look("perpetual-form");
    }

    @Test
    void shouldLeaveNoSearchAfterALogout() throws IOException {
        page.evaluate("location.hash = '/users?search=somebody'");
        assertThat(page.locator("[name=search]")).hasValue("somebody");
        page.getByText("Log out").click();
        assertThat(page.locator(".log-in")).isVisible();
        assertThat(page).hasURL(OperatorPage.address(exchange, "operatorUrl") + "/");
    }

    /** Lists an asset, and returns a new customer. */
    private RestClient customer(final String name, final String asset) {
        second.post(ADMIN + "assets", Map.of("symbol", asset, "decimals", 2)).ok();
        return exchange.client(RestClient.anonymous(exchange.url())
            .post("/api/v1/users", Map.of("username", name, "password", "a long password")).ok().json());
    }

    private void propose() {
        OperatorPage.propose(page);
        onConflict.run();
    }

    private void look(final String name) {
        PageVenue.look(page, "office-" + name);
    }
}
