package io.bourse.system;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterKey;
import io.bourse.gateway.Gateway;
import io.bourse.gateway.GatewayOptions;
import io.bourse.gateway.business.users.SecondFactors;
import io.bourse.testing.CodePeriods;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.TraderPage.desktop;
import static io.bourse.system.TraderPage.enter;
import static io.bourse.system.TraderPage.exact;
import static io.bourse.system.TraderPage.notices;
import static io.bourse.system.TraderPage.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests the account on the web page of a gateway that accepts only authenticated users. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Tag("pages")
final class PageAccountSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** The browser logs each answer that asks for a second factor. */
    private static final String ASKED =
        "error: Failed to load resource: the server responded with a status of 401 (Unauthorized)";
    private static final String AUTHENTICATOR = """
        {"options":{"protocol":"ctap2","transport":"internal","hasResidentKey":true,"hasUserVerification":true,
          "isUserVerified":true}}""";

    private static Chromium chromium;
    private static ExchangeProcess exchange;
    private static Gateway gateway;
    private static String url;

    @BeforeAll
    static void start() throws IOException {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
        exchange = ExchangeProcess.allInOne("page-account", "--no-demo", "--members", "1");
        exchange.up();
        gateway = Gateway.launch(signedGateway());
        // Passkeys require a host name, not an IP address.
        url = "http://localhost:" + gateway.port();
        // The gateway answers 503 until it has read the markets, and the browser logs this on the console.
        Await.until("the second gateway to be well", PATIENCE,
            () -> RestClient.anonymous(url).get("/api/v1/health").status() == 200);
    }

    @AfterAll
    static void stop() {
        if (gateway != null) {
            gateway.close();
        }
        if (exchange != null) {
            exchange.close();
        }
        if (chromium != null) {
            chromium.close();
        }
    }

    @AfterEach
    void shouldHaveWrittenNothingElseToTheConsole() {
        assertEquals(List.of(), chromium.closePages().stream().filter(message -> !message.startsWith(ASKED)).toList());
    }

    @Test
    void shouldRegisterTradeWithdrawAndLogInWithACode() {
        final Page page = register("page-test");
        open(page, "Deposit");
        assertThat(page.locator(".card code")).hasText(Pattern.compile("[0-9a-f-]{36}"));
        depositPlayMoney("page-test");
        assertThat(notices(page)).containsText("Deposited 1,000 USDC");
        page.locator("#desk").click();
        enter(page, "Buy", "15", "1");
        assertThat(orders(page)).hasCount(1);
        page.reload();
        assertThat(orders(page)).hasCount(1);
        withdraw(page);

        open(page, "Security");
        press(page, "Add app");
        final String secret = page.getByLabel("Key for an authenticator app").inputValue();
        // Each code works once, and those of three periods are accepted.
        page.locator("dialog [name=code]").fill(SecondFactors.code(secret, CodePeriods.awaitPreviousMs()));
        page.locator("dialog [name=password]").fill("correct horse");
        page.locator("dialog .main").click();
        assertThat(page.locator(".pages")).containsText("Every login needs a code");
        logOut(page);
        assertThat(orders(page)).hasCount(0);
        logIn(page, "page-test");
        page.locator("dialog [name=code]").fill(SecondFactors.code(secret, System.currentTimeMillis()));
        page.locator("dialog .main").click();
        assertThat(page.locator("#account")).hasText("page-test");
        press(page, "Remove app");
        page.locator("dialog [name=code]").fill(SecondFactors.code(secret, System.currentTimeMillis() + 30_000));
        page.locator("dialog .main").click();
        assertThat(page.locator(".pages")).containsText("Add app");
    }

    @Test
    void shouldResetAForgottenPassword() {
        final Page page = register("forgetful");
        open(page, "Security");
        press(page, "Create new codes");
        assertThat(page.locator("dialog .main")).hasText("Create new codes");
        page.locator("dialog [name=password]").fill("correct horse");
        page.locator("dialog .main").click();
        final String code = page.locator("dialog code").first().textContent();
        closeDialog(page);
        open(page, "First steps");
        assertThat(page.locator(".steps .done")).hasText(Pattern.compile("^Recovery codes"));
        assertThat(page.locator(".steps")).containsText("The operator of this exchange credits deposits.");
        logOut(page);

        page.locator("#account").click();
        page.getByText("Forgot your password?").click();
        page.getByLabel("Recovery code").fill(code);
        page.getByLabel("Username").fill("forgetful");
        page.getByLabel("New password").fill("battery staple");
        page.locator("dialog .main").click();
        page.locator("dialog [name=password]").fill("battery staple");
        page.getByLabel("Username").fill("forgetful");
        page.locator("dialog .main").click();
        assertThat(page.locator("#account")).hasText("forgetful");
    }

    @Test
    void shouldLogInWithAPasskeyAndConfirmThePasswordWithIt() {
        final Page page = register("passkey-test");
        final CDPSession session = page.context().newCDPSession(page);
        session.send("WebAuthn.enable");
        session.send("WebAuthn.addVirtualAuthenticator", new Gson().fromJson(AUTHENTICATOR, JsonObject.class));
        open(page, "Security");
        final Locator passkeys = page.locator("[aria-label=Passkeys] tbody tr");
        for (int attempt = 0; attempt < 2; attempt++) {
            press(page, "Add a passkey");
            page.locator("dialog [name=password]").fill("correct horse");
            page.locator("dialog .main").click();
            assertThat(passkeys).containsText("not used yet");
        }
        assertThat(page.locator("dialog .problem")).containsText("already has a passkey");
        closeDialog(page);

        logOut(page);
        page.locator("#account").click();
        page.getByText("Log in with a passkey").click();
        assertThat(page.locator("#account")).hasText("passkey-test");
        logOut(page);
        logIn(page, "passkey-test");
        assertThat(page.locator("#account")).hasText("passkey-test");

        assertThat(passkeys).not().containsText("not used yet");
        press(page, "Remove");
        page.locator("dialog [name=password]").fill("correct horse");
        page.locator("dialog .main").click();
        assertThat(passkeys).hasCount(0);
        logOut(page);
        page.locator("#account").click();
        page.getByText("Log in with a passkey").click();
        assertThat(page.locator("dialog .problem")).containsText("not known here");
    }

    @Test
    void shouldListAndEndKeysAndSessions() throws IOException {
        final Page page = register("keys-test");
        open(page, "API keys");
        press(page, "New API key");
        page.locator("dialog [name=name]").fill("my bot");
        page.getByLabel("Permissions").selectOption("read");
        page.getByLabel("Expires").selectOption("365 days");
        page.locator("dialog [name=password]").fill("correct horse");
        page.locator("dialog .main").click();
        final RestClient bot = RestClient.signed(url, "", page.getByLabel("API key", exact()).inputValue(),
            page.getByLabel("Secret").inputValue());
        bot.get("/api/v1/orders").ok();
        TraderPage.assertAccessible(page);
        closeDialog(page);
        assertThat(page.locator("[data-title=Expires]")).containsText(Integer.toString(LocalDate.now().plusDays(365).getYear()));
        press(page, "Revoke");
        page.locator("dialog .main").click();
        assertThat(page.locator(".card")).containsText("No API keys");
        assertEquals(401, bot.get("/api/v1/orders").status());

        final Page secondTab = page.context().newPage();
        secondTab.navigate(url);
        assertThat(secondTab.locator("#account")).hasText("keys-test");
        secondTab.close();
        open(page, "Security");
        press(page, "Change password");

        final Page elsewhere = chromium.newPage(desktop());
        elsewhere.navigate(url);
        logIn(elsewhere, "keys-test");
        assertThat(elsewhere.locator("#account")).hasText("keys-test");
        open(elsewhere, "Security");
        TraderPage.assertAccessible(elsewhere);
        press(elsewhere, "End all sessions");
        elsewhere.locator("dialog .main").click();
        assertThat(elsewhere.locator("#account")).hasText("Log in");
        assertThat(page.locator("#account")).hasText("Log in");
        assertThat(notices(page)).containsText("Your session has ended");
        assertThat(page.locator("dialog h2")).hasText("Log in");
    }

    private static Page register(final String username) {
        final Page page = chromium.newPage(desktop());
        page.navigate(url);
        page.locator("#send").click();
        page.locator("dialog").getByText("Register").click();
        page.getByLabel("Username").fill(username);
        page.locator("dialog [name=password]").fill("correct horse");
        page.locator("dialog .main").click();
        assertThat(page.locator("#account")).hasText(username);
        return page;
    }

    private static void open(final Page page, final String name) {
        page.locator("#account").click();
        page.locator(".pages > nav").getByText(name).click();
        assertThat(page.locator("h1")).hasText(name);
    }

    private static void press(final Page page, final String label) {
        page.locator(".pages button:text-is('" + label + "')").first().click();
    }

    private static void closeDialog(final Page page) {
        page.locator("dialog .close").click();
        assertThat(page.locator("dialog")).not().isVisible();
    }

    private static void logOut(final Page page) {
        press(page, "Log out");
        assertThat(page.locator("#account")).hasText("Log in");
    }

    private static void logIn(final Page page, final String username) {
        page.locator("#account").click();
        page.getByLabel("Username").fill(username);
        page.locator("dialog [name=password]").fill("correct horse");
        page.locator("dialog .main").click();
    }

    /** Withdraws to an address that must be saved first. */
    private static void withdraw(final Page page) {
        open(page, "Withdraw");
        press(page, "New address");
        page.getByLabel("Address for USDC").fill("DE89 3704 0044 0532 0130 01");
        page.locator("dialog .main").click();
        assertThat(page.locator("dialog .problem")).containsText("no valid address");
        page.getByLabel("Address for USDC").fill("DE89 3704 0044 0532 0130 00");
        page.locator("dialog .main").click();
        page.getByLabel("Amount").fill("100");
        press(page, "Review");
        assertThat(page.locator("dialog")).containsText("DE89370400440532013000");
        page.locator("dialog .main").click();
        assertThat(notices(page)).containsText("Withdrawal of 100 USDC requested");
    }

    /** Deposits play money at the gateway of the demonstration, which allows it without restrictions. */
    private static void depositPlayMoney(final String username) {
        final Page page = chromium.newPage(desktop());
        page.navigate(exchange.url());
        logIn(page, username);
        assertThat(page.locator("#account")).hasText(username);
        open(page, "Deposit");
        press(page, "Add play money");
        page.getByLabel("Amount").fill("1000");
        page.locator("dialog .main").click();
        assertThat(notices(page)).containsText("Deposited 1,000 USDC");
    }

    private static GatewayOptions signedGateway() throws IOException {
        final JsonNode run = RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile());
        final Path secrets = exchange.data().resolve("secrets");
        final Path key = secrets.resolve("gw-2-key");
        ClusterKey.read(secrets.resolve("cluster-key")).principal("gw-2").write(key);
        return GatewayOptions.parse("--gateway-id", "2", "--principal-key-file", key.toString(), "--identity", "signed",
            "--address-delay", "0", "--http-port", "0", "--cluster-hosts", "127.0.0.1",
            "--cluster-port-base", run.path("clusterPortBase").asString(),
            "--master-key-file", secrets.resolve("master-key").toString(),
            "--redis-url", run.path("redisUrl").asString(), "--postgres-url", run.path("postgresUrl").asString(),
            "--postgres-user", run.path("postgresUser").asString(),
            "--postgres-password-file", run.path("postgresPasswordFile").asString());
    }
}
