package io.bourse.system;

import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitUntilState;
import io.bourse.Figures;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.TraderPage.desktop;
import static io.bourse.system.TraderPage.enter;
import static io.bourse.system.TraderPage.fill;
import static io.bourse.system.TraderPage.notices;
import static io.bourse.system.TraderPage.options;
import static io.bourse.system.TraderPage.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the appearance, load time and memory use of the web page in the live demo market. */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("pages")
final class PageDemoSystemTest {
    private static final String CHANGING = "#candles, .asks, .bids, .middle, .tape, #last, .figures, .market, "
        + "#account, .sums dd, .wallet td, [name=price], [data-title=Price], [data-title=Time]";
    /** Records when the first row of a book, and the ticket, are about to be painted. */
    private static final String TIMES = """
        window.times = {};
        new MutationObserver(() => ['.bids .level', '#send'].filter((each) => document.querySelector(each))
          .forEach((each) => requestAnimationFrame(() => { times[each] ??= Math.round(performance.now()); })))
          .observe(document, { childList: true, subtree: true });""";
    private static final int CONNECTIONS_OF_BROWSER = 6;
    /** Two round trips of 400 ms and these bytes at 400 kbit/s leave 300 ms of 1.5 s to the processor. */
    private static final int FIRST_BYTES_MAX = 20_000;
    private static final long MEMORY_SECONDS = Long.getLong("page.seconds", 6);
    private static final long HEAP_GROWTH_MAX = 3 << 20;

    private static Chromium chromium;
    private static ExchangeProcess exchange;

    @BeforeAll
    static void start() {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(30_000);
        exchange = ExchangeProcess.allInOne("page-demo", "--members", "1");
        exchange.up();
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

    @AfterEach
    void shouldHaveWrittenNothingToTheConsole() {
        assertEquals(List.of(), chromium.closePages());
    }

    @Test
    void shouldLookLikeItsPictures() throws IOException {
        final Page desk = TraderPage.open(chromium, exchange.url(), desktop().setColorScheme(ColorScheme.DARK));
        // The 25-bar average appears only if the market has enough history.
        assertThat(desk.locator("#legend")).containsText("MA25");
        desk.getByText("15m").click();
        trade(desk);
        assertThat(desk.locator("#legend")).containsText("MA25");
        Screenshots.assertLooksLike(desk, "page.png", CHANGING);
        desk.locator(".sides .sell").click();
        assertThat(desk.locator("#send")).hasText("Sell SOL");
        assertTrue(Screenshots.difference(desk, "page.png", CHANGING) > Screenshots.TOLERANCE, "one other button is noticed");
        desk.close();

        final Page phone = TraderPage.open(chromium, exchange.url(), options(390, 844).setIsMobile(true).setDeviceScaleFactor(2));
        trade(phone);
        Screenshots.assertLooksLike(phone, "page-phone.png", CHANGING);
    }

    /** Asserts round trips and bytes, which do not depend on the machine. */
    @Test
    void shouldShowABookAfterTwoRoundTrips() {
        final String index = chromium.newPage(desktop()).request().get(exchange.url()).text();
        final List<String> first = Pattern.compile("<link rel=\"(?!icon)\\w+\" href=\"([^\"]+)").matcher(index).results()
            .map(link -> link.group(1)).limit(CONNECTIONS_OF_BROWSER).toList();
        final Page page = chromium.newPage(desktop());
        final List<Route> withheld = new ArrayList<>();
        page.route(url -> !url.equals(exchange.url() + '/') && first.stream().noneMatch(url::endsWith), withheld::add);
        page.navigate(exchange.url() + "/#BTC_USDT", new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        assertThat(page.locator(".bids .level").first()).containsText(Pattern.compile("^9\\d,\\d{3}\\.\\d\\d"));
        assertThat(page.locator("#send")).hasCount(0);
        final int bytes = (int) page.evaluate("performance.getEntries().reduce((sum, it) => sum + (it.transferSize ?? 0), 0)");
        Figures.note("first book of the page: " + bytes + " bytes");
        assertTrue(bytes > 0 && bytes <= FIRST_BYTES_MAX, bytes + " bytes");
    }

    @Test
    void shouldShowTheBookFirstOnASlowNetwork() {
        final Page page = chromium.newPage(options(390, 844));
        final JsonObject network = new JsonObject();
        network.addProperty("offline", false);
        network.addProperty("latency", 400);
        network.addProperty("downloadThroughput", 50_000);
        network.addProperty("uploadThroughput", 50_000);
        final CDPSession tools = page.context().newCDPSession(page);
        tools.send("Network.enable");
        tools.send("Network.emulateNetworkConditions", network);
        page.addInitScript(TIMES);
        page.navigate(exchange.url());
        final int ticketMs = (int) page.waitForFunction("() => times['#send']").jsonValue();
        final int bookMs = (int) page.evaluate("times['.bids .level']");
        Figures.note("page at 400 kbit/s and 400 ms: book after " + bookMs + " ms, ticket after " + ticketMs + " ms");
        assertTrue(bookMs <= ticketMs);
        assertThat(page.locator("#first-book")).hasCount(0);
    }

    /** {@code -Dpage.seconds=600} is the long run. */
    @Test
    void shouldKeepItsMemoryLevel() {
        final Page page = TraderPage.open(chromium, exchange.url(), desktop());
        final CDPSession tools = page.context().newCDPSession(page);
        use(page);
        final long before = heapBytes(tools);
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(MEMORY_SECONDS);
        final List<Long> kilobytes = new ArrayList<>();
        while (System.nanoTime() < endNs) {
            use(page);
            page.waitForTimeout(TimeUnit.SECONDS.toMillis(MEMORY_SECONDS) / 20.0);
            kilobytes.add(heapBytes(tools) / 1024);
        }
        Figures.note("heap of the page: " + before / 1024 + " KB, then in " + MEMORY_SECONDS + " s " + kilobytes);
        assertTrue(heapBytes(tools) - before <= HEAP_GROWTH_MAX, kilobytes::toString);
    }

    private static long heapBytes(final CDPSession tools) {
        tools.send("HeapProfiler.collectGarbage");
        return tools.send("Runtime.getHeapUsage").get("usedSize").getAsLong();
    }

    /** Visits two markets, and places and cancels an order. */
    private static void use(final Page page) {
        for (final String asset : List.of("BTC", "SOL")) {
            page.locator(".market").getByText(asset).first().click();
            assertThat(page.locator("#send")).hasText("Buy " + asset);
            assertThat(page.locator("#legend")).containsText("MA25");
        }
        enter(page, "Buy", "100", "1");
        orders(page).locator("text='Cancel'").click();
        assertThat(orders(page)).hasCount(0);
    }

    /** Leaves a fill, three orders beyond the reach of the bot, a filled ticket and no notice. */
    private static void trade(final Page page) {
        assertThat(page.locator(".asks .level").nth(10)).isAttached();
        final BigDecimal ask = new BigDecimal(page.locator(".asks .level span").first().textContent().strip());
        enter(page, "Buy", ask.add(BigDecimal.TWO).toString(), "2");
        assertThat(notices(page)).containsText("Bought");
        assertThat(page.locator("#last")).containsText(".");
        final BigDecimal last = new BigDecimal(page.locator("#last").textContent());
        int count = 0;
        for (final String distance : List.of("-1.10", "-0.70", "0.70")) {
            assertThat(page.locator("[name=quantity]")).hasValue("");
            enter(page, distance.startsWith("-") ? "Buy" : "Sell", last.add(new BigDecimal(distance)).toString(), "5");
            assertThat(orders(page)).hasCount(++count);
        }
        assertThat(page.locator("[name=quantity]")).hasValue("");
        fill(page, "Buy", last.toString(), "4");
        page.evaluate("document.querySelectorAll('.notice button').forEach((button) => button.click())");
        assertThat(page.locator(".notice")).hasCount(0);
        assertThat(page.locator(".banner")).isHidden();
    }
}
