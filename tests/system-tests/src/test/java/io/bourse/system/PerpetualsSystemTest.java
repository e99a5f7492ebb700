package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.sun.net.httpserver.HttpServer;
import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.testing.FreePorts;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Perpetuals on the demo of {@code ./bourse up}, as traders, their programs and operators meet them. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("pages")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PerpetualsSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static ExchangeProcess exchange;
    private static Chromium chromium;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(30_000);
        exchange = ExchangeProcess.allInOne("perpetuals", "--members", "1");
        exchange.up();
        Await.until("a trade of the bot", PATIENCE, () -> market("BTC").path("open_interest").asDouble() > 0);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(exchange, chromium);
    }

    @ParameterizedTest
    @CsvSource({"ccxt-futures, alice", "usds-futures, bob"})
    void shouldServeAnUnmodifiedClientOfBinance(final String program, final String name) {
        Shell.run("cp", "-r", "src/test/resources/clients/.", folder.toString());
        Shell.run("ln", "-s", Build.npm("clients").folder().resolve("node_modules").toString(), folder.toString());
        final JsonNode user = exchange.credentials().path(name);
        final String output = exchange.run(List.of("node", folder.resolve(program + ".js").toString(), exchange.url(),
            user.path("api_key").asString(), user.path("api_secret").asString())).ok().output();
        Figures.note(program + ": " + output.lines().toList().getLast());
    }

    @Test
    void shouldOpenProtectAndCloseAPositionOnThePage() throws IOException {
        final Page page = TraderPage.open(chromium, exchange.url(), TraderPage.desktop());
        page.locator(".markets").getByText("PERP").first().click();
        assertThat(page.locator(".figures")).containsText(Pattern.compile("Mark price9\\d,\\d{3}.*% / \\d\\d:\\d\\d:\\d\\d"));
        assertThat(page.locator("#ticket > .sums")).containsText("Available0");
        page.locator("#send").click();
        assertThat(page.locator("dialog")).containsText("From spot to futures");
        OperatorPage.fill(page, "amount", "1,000");
        assertThat(page.locator("dialog")).isHidden();
        answer(page, "Cross", "margin_mode", "ISOLATED");
        answer(page, "20×", "leverage", "10");
        page.getByLabel("Type").selectOption("MARKET");
        page.locator(".shares button").last().click();
        page.locator("#send").click();
        assertThat(TraderPage.orders(page)).containsText("Isolated 10×");
        assertThat(page.locator("[data-title='Liquidation price']")).hasText(Pattern.compile("[89]\\d,\\d{3}\\.\\d"));
        answer(page, "– / –", "TAKE_PROFIT", "120000", "STOP_LOSS", "89000");
        answer(page, "120,000 / 89,000", "TAKE_PROFIT", "");
        assertThat(TraderPage.orders(page)).containsText("– / 89,000");
        look(page, "position");
        page.getByText("Close position").click();
        page.locator("dialog .main").click();
        assertThat(page.locator(".account")).containsText("You have no open position.");
        page.getByText("History", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(page.locator(".account [data-title=Quantity] :text-is('Close position')")).hasCount(2);
        page.setViewportSize(390, 664);
        page.navigate(exchange.url() + "/#/wallet");
        page.locator("[data-title=Type] :text-is('From spot to futures')").scrollIntoViewIfNeeded();
        assertThat(page.locator("[data-title=Type] :text-is('From spot to futures')")).isInViewport();
        look(page, "phone-wallet");
        page.navigate(exchange.url() + "/#/statements");
        assertThat(page.locator("[data-title='Realised profit']")).hasCount(1);
        assertEquals(List.of(), chromium.closePages());
    }

    /** A browser changes its address at once but announces that later, and a new price may draw the page in between. */
    @Test
    void shouldLoadAPageOfTheAccountOncePerVisit() {
        final Page page = TraderPage.open(chromium, exchange.url(), TraderPage.desktop());
        final AtomicInteger loads = new AtomicInteger();
        page.onRequest(request -> loads.addAndGet(request.url().contains("/user/statement") ? 1 : 0));

        page.evaluate("history.pushState(null, '', '#/statements'); dispatchEvent(new Event('resize'))");
        assertThat(page.locator(".pages main")).containsText("Statements");
        page.evaluate("dispatchEvent(new Event('hashchange'))");
        page.evaluate("new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))");
        page.goBack();
        assertThat(page.locator("#send")).isVisible();
        assertEquals(1, loads.get());

        page.waitForResponse("**/user/statement*", page::goForward);
        assertEquals(2, loads.get());
        assertEquals(List.of(), chromium.closePages());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CROSS", "ISOLATED"})
    void shouldShowTheRiskBeforeAnOrderAndEndItsExitsWithThePosition(final String mode) throws IOException {
        final Page page = ticketForALong(mode);
        final double foretold = number(page.locator(".send dd").last());
        page.locator("#exits summary").click();
        page.locator("[name=profit]").fill("120000");
        page.locator("[name=loss]").fill("70000");
        page.locator("#send").click();
        assertThat(page.locator("dialog")).containsText("This stop does not protect you");
        page.locator("dialog .main").click();
        assertThat(page.locator(".account .warning")).containsText("This stop does not protect you");
        assertEquals(foretold, number(page.locator("[data-title='Liquidation price']")), foretold * 0.003);
        page.getByText("120,000 / 70,000").click();
        page.getByLabel("Stop at: -25 %").click();
        assertThat(page.locator("dialog")).containsText("USDC (-25.0 %)");
        look(page, "exits");
        page.locator("dialog .main").click();
        assertThat(page.locator(".account .warning")).hasCount(0);

        page.setViewportSize(390, 664);
        page.locator("nav").getByText("Orders").click();
        look(page, "phone-position");
        page.locator("button:text-is('Reduce')").click();
        assertThat(page.getByLabel("Reduce only")).isChecked();
        page.getByLabel("Type").selectOption("MARKET");
        page.locator("#ticket .shares").getByText("50 %").click();
        look(page, "phone-ticket");
        assertTrue(page.locator("[name=quantity]").boundingBox().y < page.locator(".send").boundingBox().y);
        page.locator("#send").click();
        page.setViewportSize(1440, 900);
        assertThat(TraderPage.orders(page)).containsText(Pattern.compile("Long0\\.0[45]"));
        assertThat(page.locator(".account")).containsText("Open orders (2)");
        page.getByText("Close position").click();
        page.setViewportSize(390, 664);
        assertThat(page.locator("dialog .main")).isInViewport();
        look(page, "phone-close");
        page.setViewportSize(1440, 900);
        page.locator("dialog .main").click();
        assertThat(page.locator(".account")).containsText("Open orders (0)");
        page.getByText("Profit and funding").click();
        assertThat(TraderPage.orders(page).first()).containsText("Trade-0.0");
        look(page, "income");
        assertEquals(List.of(), chromium.closePages());
    }

    @Test
    void shouldEndTheExitsOfALimitOrderWhenThatIsCancelled() {
        final Page page = ticketForALong("CROSS");
        page.getByLabel("Type").selectOption("LIMIT");
        final long price = Math.round(market("BTC").path("mark_price").asDouble() * 0.98);
        page.locator("[name=price]").fill(Long.toString(price));
        page.locator("#exits summary").click();
        page.locator("[name=loss]").fill(Long.toString(price - 500));
        page.locator("[name=profit]").fill(Long.toString(price + 100));
        page.locator("#send").click();

        page.getByText("Open orders (3)").click();
        page.locator(".account tr:has([data-title=Side]:has-text('Buy')) button:text-is('Cancel')").click();

        assertThat(page.locator(".account")).containsText("Open orders (0)");
        assertEquals(List.of(), chromium.closePages());
    }

    /** A higher maintenance rate liquidates the position, so this test comes after the others that trade. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void shouldExplainALiquidationAlsoAfterAReload() throws IOException {
        final Page page = ticketForALong("ISOLATED");
        page.locator("#send").click();
        assertThat(TraderPage.orders(page)).containsText("Isolated 20×");

        exchange.client(exchange.credentials().path(DemoSetup.OPERATOR))
            .post("/api/v1/admin/perpetuals/BTC_USDC-PERP/terms", Map.of("brackets", "0:5:100000")).ok();

        assertThat(page.locator(".account")).containsText("You have no open position.");
        page.reload();
        assertThat(page.locator(".account .warning")).containsText(Pattern.compile(
            "fell below the maintenance margin\\. The mark price was [\\d,.]+ The last step closed 0\\.\\d+ at"));
        look(page, "liquidated");
        page.getByText("History", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(TraderPage.orders(page).first()).containsText("Liquidation");
        look(page, "liquidation-in-history");
        page.setViewportSize(390, 664);
        page.locator("nav").getByText("Orders").click();
        assertThat(TraderPage.orders(page).first()).containsText("Liquidation");
        look(page, "phone-liquidation");
        assertEquals(List.of(), chromium.closePages());
    }

    @Test
    void shouldShowTheMoneyOfTheStatementsInEveryTotal() throws IOException {
        final Page page = ticketForALong("ISOLATED");
        page.locator("#send").click();
        assertThat(TraderPage.orders(page)).containsText("Isolated 20×");
        page.locator("button:text-is('Transfer margin')").click();
        page.getByText("Max: 999,000 USDC").click();
        assertThat(page.locator("dialog [name=amount]")).hasValue("999000");
        page.locator("dialog .main").click();
        assertThat(page.locator("#ticket > .sums")).containsText("Available999,");
        page.locator(".account").getByText("Balances").click();
        assertThat(page.locator(".account tr:has([data-title=Asset]:has-text('USDC')) [data-title=Available]")).hasText("0");
        final double inPanel = usdc(page.locator(".account"), "Total");
        page.navigate(exchange.url() + "/#/statements");
        final double futures = usdc(page.getByLabel("Futures wallets"), "Closing");
        final double all = usdc(page.getByLabel("Statements"), "Closing") + futures;
        // The open profit moves, but stays far below the isolated margin of 500.
        final double profitMax = 100;
        assertEquals(all, inPanel, profitMax);

        page.navigate(exchange.url() + "/#/wallet");
        assertEquals(futures, usdc(page.getByLabel("Futures wallets"), "Balance"));
        assertEquals(all, usdc(page.locator(".card").first(), "Total"), profitMax);
        // The worth is in USDT, by way of two prices of BTC that each wander by up to 5 %.
        assertEquals(all, usdc(page.locator(".card").first(), "Worth at the last price"), all * 0.11);
        look(page, "wallet");

        final Page office = OperatorPage.asAdmin(chromium, exchange);
        OperatorPage.open(office, "Users");
        OperatorPage.panel(office, "Users").locator("tbody a").first().click();
        office.locator("a:text-is('Positions')").click();
        assertEquals(futures, usdc(OperatorPage.panel(office, "Futures wallets"), "Balance"));
        assertEquals(all, usdc(OperatorPage.panel(office, "Balances"), "Total"), profitMax);
        look(office, "customer");
        assertEquals(List.of(), chromium.closePages());
    }

    @Test
    void shouldOpenWithAPastAndATightSpread() {
        final RestClient anybody = RestClient.anonymous(exchange.url());
        assertEquals(100, anybody.get("/fapi/v1/klines?symbol=BTCUSDC&interval=1d&limit=100").ok().json().size());
        Await.until("a spread below 2 USDC", PATIENCE, () -> {
            final JsonNode best = anybody.get("/fapi/v1/ticker/bookTicker?symbol=BTCUSDC").ok().json();
            return Math.abs(best.required("askPrice").asDouble() - best.required("bidPrice").asDouble()) < 2;
        });
    }

    @Test
    void shouldListAPerpetualAndFeedItFromSourcesThatAreLateWrongOrDown() throws Exception {
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        OperatorPage.open(page, "Perpetuals");
        OperatorPage.review(OperatorPage.panel(page, "Perpetuals"), "New perpetual", "base", "ETH", "quote", "USDC", "price",
            "3000");
        OperatorPage.fill(page, "maintenance0", "");
        assertThat(page.locator("dialog .problem")).containsText("Each bracket needs");
        assertThat(page.locator("dialog .problem")).isInViewport();
        look(page, "brackets");
        OperatorPage.fill(page, "maintenance0", "2.75", "source_weights", "1,1,1,1,1", "min_sources", "2");
        assertThat(page.locator("dialog")).containsText("From 0: up to 20×, maintenance 2.75 %");
        OperatorPage.confirm(page);
        assertThat(OperatorPage.panel(page, "Brackets")).containsText(Pattern.compile("ETH_USDC-PERP[^%]*2\\.75 %"));
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            final byte[] price = call.getRequestURI().getQuery().getBytes(StandardCharsets.UTF_8);
            call.sendResponseHeaders(200, price.length);
            call.getResponseBody().write(price);
            call.close();
        });
        server.createContext("/late", call -> call.sendResponseHeaders(200, 9));
        server.start();
        final String url = "http://127.0.0.1:" + server.getAddress().getPort();
        final CompletableFuture<ExchangeProcess.CommandResult> feeder = feed(url + "/?3000", url + "/?3002", url + "/?30000",
            url + "/late", "http://127.0.0.1:" + FreePorts.tcp());
        try {
            Await.until("a fresh index", PATIENCE, () -> {
                assertFalse(feeder.isDone(), () -> feeder.join().output());
                return !market("ETH").path("is_index_stale").asBoolean();
            });
            assertThat(OperatorPage.panel(page, "Perpetuals")).containsText("3,001");
            TraderPage.assertAccessible(page);
            page.screenshot(new Page.ScreenshotOptions().setPath(exchange.data().resolveSibling("operator.png")));
        } finally {
            server.stop(0);
        }
        assertThat(OperatorPage.panel(page, "Perpetuals")).containsText("stale");
        // If the lowest source ends first, the other two confirm a move to the lower of their prices.
        final String lastIndex = market("ETH").path("index_price").asString();
        assertTrue(List.of("3001", "3002").contains(lastIndex), lastIndex);
        page.locator("a:text-is('History')").last().click();
        assertThat(page.locator("[data-title='Source 3']").last()).hasText("30,000 to 30,000");
        assertThat(page.locator(".charts path[d^=M]")).hasCount(3);
        look(page, "sources");
        OperatorPage.open(page, "Today");
        for (final int width : List.of(1_440, 390)) {
            page.setViewportSize(width, 664);
            assertThat(page.locator("main")).containsText("ETH_USDC-PERP has no index");
            look(page, "today-" + width);
        }
        assertEquals(List.of(), chromium.closePages());
    }

    /** The clients of Binance come first, because they expect an account without a past. */
    @Test
    @Order(Integer.MAX_VALUE - 2)
    void shouldCloseAPositionAndRunAStressTestInTheBackOffice() throws IOException {
        final JsonNode alice = exchange.credentials().path("alice");
        exchange.client(alice).post("/api/v1/order?market=BTC_USDC-PERP&side=BUY&type=MARKET&quantity=0.001", Map.of()).ok();
        final Page page = OperatorPage.asAdmin(chromium, exchange);
        OperatorPage.open(page, "Perpetuals");
        OperatorPage.review(OperatorPage.panel(page, "Stress test"), "Stress test", "move_percent", "-50");
        assertThat(OperatorPage.panel(page, "Stress test")).containsText(Pattern.compile("BTC_USDC-PERP[^A-Z]*4\\d,\\d{3}"));

        assertThat(OperatorPage.panel(page, "BTC_USDC-PERP: liquidated positions chart").locator("rect")).hasCount(9);
        page.locator(".charts").first().scrollIntoViewIfNeeded();
        look(page, "stress");
        OperatorPage.open(page, "Users");
        page.locator("a[href*='" + alice.path("user_id").asString() + "']").click();
        page.locator("a:text-is('Positions')").click();
        assertThat(OperatorPage.panel(page, "Positions")).containsText("BTC_USDC-PERP");
        TraderPage.assertAccessible(page);
        OperatorPage.act(OperatorPage.panel(page, "Positions"), "Close position");
        assertThat(OperatorPage.panel(page, "Positions")).containsText("Nothing to show");
        assertEquals(List.of(), chromium.closePages());
    }

    @Test
    void shouldRunAStressTest() throws IOException {
        final Path key = Files.writeString(folder.resolve("key.json"), exchange.credentials().path(DemoSetup.OPERATOR)
            .toString());
        final String table = exchange.bourse("stress", "--url", exchange.url(), "--key", key.toString(), "--move", "-50").ok()
            .output();
        assertTrue(Pattern.compile("BTC_USDC-PERP +4\\d{4}").matcher(table).find(), table);
    }

    @Test
    void shouldNameTheUnsafeTermsOfTheDemo() throws IOException {
        final Path config = Files.writeString(folder.resolve("bourse.conf"), """
            [operator]
            host = 127.0.0.1
            cluster-hosts = 127.0.0.1
            cluster-port-base = %d
            principal-key-file = none
            gateway-urls = %s
            """.formatted(exchange.clusterPortBase(), exchange.url()));
        final String said = exchange.bourse("check", "setup", "--config", config.toString()).output();
        assertEquals(List.of("has fewer than three sources", "lets one source set the index",
            "lets one feeder key set the index"),
            Pattern.compile("BTC_USDC-PERP ([^:]+):").matcher(said).results().map(it -> it.group(1)).toList(), said);
    }

    /** It runs last, because it drops the history. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldKeepTheBooks() throws SQLException {
        assertTrue(exchange.command("check", "stores").ok().output().contains("positions"));
        assertTrue(exchange.command("export", "futures").ok().output().contains(",USDC,BTC_USDC-PERP,TRADE,"));
        exchange.command("reserves").ok();
        final JsonNode key = exchange.credentials().path(DemoSetup.BOT_TAKER);
        final RestClient bot =
            RestClient.anonymous(exchange.url()).signedBy(key.path("api_key").asString(), key.path("api_secret")
            .asString());
        // The bot has about 21 million in spot and 10 million in futures.
        assertEquals(31e12, bot.get("/api/v1/user/reserves").ok().json().path("leaves").valueStream().filter(leaf ->
            "USDC".equals(leaf.path("asset").asString())).mapToLong(leaf -> leaf.path("units").asDecimal().longValue()).sum(),
                1e11);
        LostDatabase.rebuild(exchange);
        exchange.awaitReady();
        exchange.command("check", "stores").ok();
    }

    @Test
    void shouldConserveMoneyInTheDemonstration() throws IOException {
        final Path picture = exchange.data().resolveSibling("liquidation.svg");
        final String said = exchange.bourse("demo", "liquidation", "--out", picture.toString()).ok().output();
        assertTrue(said.contains(", the leader"), said);
        assertTrue(Files.readString(picture).contains("Money is conserved."));
    }

    /** The feeder ends with the exchange. */
    private CompletableFuture<ExchangeProcess.CommandResult> feed(final String... urls) throws IOException {
        final JsonNode key = exchange.credentials().path(DemoSetup.FEEDER);
        RestClient.JSON.writeValue(folder.resolve("sources.json").toFile(), IntStream.range(0, urls.length)
            .mapToObj(i -> Map.of("market", "ETH_USDC-PERP", "source", i + 1, "url", urls[i], "price", "",
                "frozen_after_seconds", 3_600)).toList());
        DataFolder.writeAtomically(folder.resolve("secret"), key.path("api_secret").asString(), "rw-------");
        final Path config = Files.writeString(folder.resolve("bourse.conf"), """
            [index]
            sources-file = sources.json
            api-secret-file = secret
            api-key = %s
            exchange-url = %s
            """.formatted(key.path("api_key").asString(), exchange.url()));
        return CompletableFuture.supplyAsync(() -> exchange.bourse("run", "index", "--config", config.toString()),
            Thread::startVirtualThread);
    }

    /** A new user with a margin of 1,000 USDC, who is about to buy for 10,000. */
    private static Page ticketForALong(final String mode) {
        final Page page = TraderPage.open(chromium, exchange.url(), TraderPage.desktop());
        page.locator(".markets").getByText("PERP").first().click();
        answer(page, "Transfer margin", "amount", "1,000");
        answer(page, "Cross", "margin_mode", mode);
        assertThat(page.getByLabel("Margin mode: " + mode)).isVisible();
        page.getByLabel("Type").selectOption("MARKET");
        answer(page, "Enter a size in USDC", "value", "10,000");
        assertThat(page.locator(".send")).containsText("Liquidation price≈");
        return page;
    }

    private static double usdc(final Locator table, final String column) {
        return number(table.locator("tr:has([data-title=Asset]:has-text('USDC')) [data-title^='" + column + "']"));
    }

    private static double number(final Locator text) {
        return Double.parseDouble(text.textContent().replaceAll("[^\\d.]", ""));
    }

    private static void look(final Page page, final String name) throws IOException {
        page.screenshot(new Page.ScreenshotOptions().setPath(exchange.data().resolveSibling(name + ".png")));
        TraderPage.assertAccessible(page);
        assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
    }

    private static void answer(final Page page, final String button, final String... namesAndValues) {
        page.locator("button:text-is('" + button + "')").click();
        assertThat(page.locator("dialog .main")).isVisible();
        OperatorPage.fill(page, namesAndValues);
        assertThat(page.locator("dialog")).isHidden();
    }

    private static JsonNode market(final String base) {
        return RestClient.anonymous(exchange.url()).get("/api/v1/perpetuals?symbol=" + base + "_USDC-PERP").ok().json().get(0);
    }
}
