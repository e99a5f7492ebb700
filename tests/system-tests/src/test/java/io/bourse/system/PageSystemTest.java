package io.bourse.system;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ForcedColors;
import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.TraderPage.desktop;
import static io.bourse.system.TraderPage.enter;
import static io.bourse.system.TraderPage.exact;
import static io.bourse.system.TraderPage.fill;
import static io.bourse.system.TraderPage.notices;
import static io.bourse.system.TraderPage.options;
import static io.bourse.system.TraderPage.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the web page in a real browser with a real exchange, including misuse. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Tag("pages")
final class PageSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String MARKET = "SOL_USDC";
    /** Finds controls that are too small for touch input. The rows of the book are exempt: the price can also be typed in. */
    private static final String SMALL_CONTROLS = """
        () => [...document.querySelectorAll('main button:not(.level), main select, nav button')]
          .filter((control) => control.offsetParent).map((control) => [control, control.getBoundingClientRect()])
          .filter(([, box]) => box.height < 44 || box.width < 44 || box.right > innerWidth)
          .map(([control, box]) => `${control.textContent.trim()}: ${box.width} x ${box.height}, to ${box.right}`)""";

    private static Chromium chromium;
    private static ExchangeProcess exchange;

    @BeforeAll
    static void start() {
        chromium = Chromium.launch();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
        exchange = ExchangeProcess.allInOne("page", "--no-demo", "--members", "1");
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
    void shouldLeadFromTheFirstVisitToAFill() {
        final Page buyer = newTrader(desktop());
        enter(buyer, "Buy", "150.5", "2");
        assertThat(notices(buyer)).containsText("waits in the market");
        assertThat(orders(buyer)).hasCount(1);
        assertThat(buyer.locator(".bids .own")).hasCount(1);

        final Page seller = newTrader(desktop());
        assertThat(seller.locator(".bids .level").first()).containsText("150.50");
        seller.getByLabel("Type").selectOption("Market");
        seller.locator("#ticket").getByText("Sell", new Locator.GetByTextOptions().setExact(true)).click();
        seller.getByLabel("Quantity", exact()).fill("0.5");
        assertThat(seller.locator(".send .sums")).containsText("75.25 USDC");
        seller.locator("#send").click();

        assertThat(notices(seller)).containsText("Sold 0.5 SOL at 150.50");
        assertThat(notices(buyer)).containsText("Bought 0.5 SOL at 150.50");
        assertThat(orders(buyer)).containsText("25 %");
        enter(seller, "Sell", "150.40", "1.5", "Limit");
        // One notice shows all fills of an order as long as it is visible.
        assertThat(notices(buyer)).containsText(Pattern.compile("Bought (2 SOL at 150.50 on average|1.5 SOL at 150.50)"));
        assertThat(orders(buyer)).hasCount(0);

        buyer.locator(".account").getByText("History").click();
        assertThat(orders(buyer)).containsText("filled");
        assertThat(orders(buyer).locator("[data-title='Average price']")).hasText("150.50");
        buyer.locator(".account").getByText("Balances").click();
        assertThat(buyer.locator(".account")).containsText("999,699");
        assertThat(buyer.locator("#last")).hasText("150.50");
    }

    @Test
    void shouldListTheRoutesInTheApiReference() {
        final Page page = chromium.newPage(desktop());
        page.navigate(exchange.url() + "/docs");
        assertThat(page.locator(".opblock-tag")).hasCount(6);
        page.locator(".opblock-tag").first().click();
        assertThat(page.locator(".opblock-summary-path").first()).containsText("/");
    }

    @Test
    void shouldPlaceAnOrderWithItsTakeProfitAndStop() {
        final Page trader = newTrader(desktop());
        trader.locator("#exits summary").click();
        trader.getByLabel("Take profit at").fill("119");
        trader.getByLabel("Stop at").fill("110");
        enter(trader, "Buy", "120", "1");
        assertThat(trader.locator("dialog")).containsText("does not lie between");
        goBack(trader);
        trader.getByLabel("Take profit at").fill("165");
        trader.locator("#send").click();
        assertThat(notices(trader)).containsText("Its exits enter");
        assertThat(orders(trader)).hasCount(3);
        assertThat(trader.locator(".linked [data-title=Type]")).hasCount(3);
        assertThat(trader.locator(".account")).containsText("Take profit limit");
        assertThat(trader.locator(".account")).not().containsText(Pattern.compile("Post only|Amend"));
        assertThat(trader.locator(".bids .own")).hasCount(1);
        assertThat(trader.locator(".asks .own")).hasCount(0);
        orders(trader).first().locator("text='Cancel'").click();
        assertThat(orders(trader)).hasCount(0);
    }

    @Test
    void shouldFollowTheAccountWithoutRequests() {
        final Page page = TraderPage.open(chromium, exchange.url() + "/#ETH_USDT", desktop());
        page.locator(".account").getByText("History").click();
        assertThat(page.locator(".account")).containsText("No past orders");
        page.locator(".account").getByText("Open orders").click();
        final List<String> reads = new ArrayList<>();
        page.onRequest(request -> reads.add(request.url()));
        final String userId = (String) page.evaluate("JSON.parse(localStorage.getItem('bourse.user'))");
        final Map<String, String> buy = Map.of("side", "BUY", "quantity", "1", "price", "3000");
        final Map<String, String> exit = Map.of("side", "SELL", "quantity", "0.5", "price", "3100");
        final RestClient elsewhere = RestClient.anonymous(exchange.url());
        elsewhere.post("/api/v1/order/list",
            Map.of("user_id", userId, "market", "ETH_USDT", "list_type", "OTO", "orders", List.of(buy, exit))).ok();
        assertThat(orders(page)).containsText(new String[]{"until cancelled", "after its entry is filled"});
        RestClient.anonymous(exchange.url()).newUser()
            .post("/api/v1/order", Map.of("market", "ETH_USDT", "side", "SELL", "quantity", "1", "price", "3000")).ok();
        assertThat(page.locator(".asks .own")).hasCount(1);
        elsewhere.post("/api/v1/order", Map.of("user_id", userId, "market", "ETH_USDT", "side", "SELL", "quantity", "0.2",
            "type", "STOP_LOSS", "trailing_delta", 150)).ok();
        assertThat(orders(page).first()).containsText("trails by 1.5 %");
        elsewhere.post("/api/v1/order",
            Map.of("user_id", userId, "market", "ETH_USDT", "side", "BUY", "type", "MARKET", "quote_quantity", "310")).ok();

        page.locator(".account").getByText("History").click();
        assertThat(orders(page).locator("[data-title='Average price']")).hasText(new String[]{"3,100.00", "3,000.00"});
        assertEquals(List.of(), reads.stream().filter(url -> url.contains(userId)).toList());
        final String[] reported = orders(page).allTextContents().toArray(String[]::new);
        page.reload();
        page.locator(".account").getByText("History").click();
        assertThat(orders(page)).hasText(reported);
    }

    @Test
    void shouldReadAndWriteNumbersAsTheReaderDoes() {
        trade("ETH_USDT", "3000");
        final Visitor trader = new Visitor(chromium, exchange.url() + "/#ETH_USDT", "de-DE", false);
        final Page page = trader.page;
        page.locator("#send").click();
        assertThat(page.locator("#account")).containsText("Demo");
        page.locator("[data-side=SELL]").click();
        trader.fill("#ticket", "price", "3.1", "quantity", "１，５");
        assertThat(page.locator("#ticket")).containsText("auf zwei Arten");
        page.keyboard().press("Enter");
        assertThat(page.locator("[name=price]")).isFocused();
        page.keyboard().press("End");
        page.keyboard().type("50");
        assertThat(page.locator("#ticket [data-told]").first()).hasText("= 3\u202f150");
        page.keyboard().press("Enter");
        assertThat(notices(page)).containsText("Verkaufen: 1,5 ETH zu 3.150,00");

        orders(page).locator("text='Ändern'").click();
        trader.send("price", "3,200");
        assertThat(page.locator("dialog .warning")).containsText("schlechter als der beste");
        trader.press("dialog", "Zurück");
        orders(page).locator("text='Ändern'").click();
        trader.send("price", "3.200");
        assertThat(orders(page)).containsText("3.200,00");
        orders(page).locator("text='Stornieren'").click();
        assertThat(orders(page)).hasCount(0);

        trader.fill("#ticket", "kind", "STOP_LOSS", "stop", "2,900", "quantity", "1");
        page.keyboard().press("Enter");
        assertThat(page.locator("dialog .warning")).containsText("2,9 ist sehr weit vom Marktpreis");
        trader.press("dialog", "Zurück");
        trader.fill("#ticket", "stop", "2.900");
        page.keyboard().press("Enter");
        assertThat(orders(page)).containsText("≤ 2.900,00");
    }

    @Test
    void shouldCancelOneOrderForADoubleClickOrTap() {
        for (final boolean isOnPhone : new boolean[] {false, true}) {
            final Page page = newTrader(isOnPhone ? phone() : desktop());
            for (final String price : List.of("41", "42", "43")) {
                enter(page, "Buy", price, "1");
                assertThat(notices(page)).containsText("at " + price);
            }
            if (isOnPhone) {
                page.locator("nav").getByText("Orders").tap();
            }
            final BoundingBox button = orders(page).first().locator("text='Cancel'").boundingBox();
            // The second press comes when the next order has moved up, however long that takes here.
            page.evaluate("Object.defineProperty(Event.prototype, 'timeStamp', { get: () => 1000 })");
            for (int press = 1; press <= 2; press++) {
                if (isOnPhone) {
                    page.touchscreen().tap(button.x + 5, button.y + 5);
                } else {
                    page.mouse().move(button.x + 5, button.y + 5);
                    page.mouse().down(new Mouse.DownOptions().setClickCount(press));
                    page.mouse().up(new Mouse.UpOptions().setClickCount(press));
                }
                assertThat(orders(page)).hasCount(2);
            }
            // The focus stays with its order, and keys are no double click.
            orders(page).last().locator("text='Cancel'").focus();
            page.keyboard().press("Enter");
            assertThat(orders(page)).containsText(new String[] {"42.00"});
            assertThat(orders(page)).hasCount(1);
        }
    }

    @Test
    void shouldShowValueAndWarningOnAPhoneAndAskFirst() {
        trade("BTC_USDT", "90000");
        final Page page = TraderPage.open(chromium, exchange.url() + "/#BTC_USDT", phone());
        fill(page, "Sell", "80000", "0.1");
        assertThat(page.locator(".send .sums")).containsText("8,000 USDT");
        assertThat(page.locator(".send .sums")).isInViewport();
        assertThat(page.locator(".send .warning")).isInViewport();
        page.locator("#send").tap();
        assertThat(page.locator("dialog")).containsText("Sell 0.1 BTC at 80,000.00");
        assertThat(orders(page)).hasCount(0);
        page.waitForTimeout(Visitor.DOUBLE_TAP_MILLIS);
        page.locator("dialog .main").tap();
        page.locator("nav").getByText("Orders").tap();
        orders(page).locator("text='Cancel'").tap();
        assertThat(orders(page)).hasCount(0);
    }

    @Test
    void shouldShowTheOwnFeeAndExportEveryTradeOfAMarketWithAnyName() throws IOException {
        final RestClient operator = exchange.operator();
        operator.post("/api/v1/admin/markets", Map.of("symbol", "ETHER", "base", "ETH", "quote", "USDC", "tick_size", "1",
            "step_size", "0.01", "taker_fee_ppm", 2_000)).ok();
        operator.post("/api/v1/admin/markets/ETHER/fees", Map.of("fee_tier", 3, "maker_fee_ppm", 0, "taker_fee_ppm", 10_000))
            .ok();
        final Visitor trader = new Visitor(chromium, exchange.url(), "en-US", false);
        final Page page = trader.page;
        page.locator("#send").click();
        assertThat(page.locator("#account")).containsText("Demo");
        final String userId = (String) page.evaluate("JSON.parse(localStorage.getItem('bourse.user'))");
        operator.post("/api/v1/admin/users/" + userId + "/settings",
            Map.of("fee_tier", 3, "trade_group", 0, "max_open_orders", 0, "max_open_notional", 0)).ok();
        assertThat(page.locator(".markets")).containsText("ETH/USDC");
        page.evaluate("location.hash = 'ETHER'");
        assertThat(page.locator("h1")).hasText("ETH / USDC");
        fill(page, "Buy", "3000", "1");
        assertThat(page.locator("#ticket > .sums")).containsText("0.01 ETH");

        final RestClient anybody = RestClient.anonymous(exchange.url());
        anybody.newUser().post("/api/v1/order",
            Map.of("market", "ETHER", "side", "SELL", "price", "3000", "quantity", "10", "display_quantity", "0.01")).ok();
        anybody.newUser().post("/api/v1/order",
            Map.of("market", "ETHER", "side", "SELL", "price", "3000", "quantity", "1", "display_quantity", "0.01")).ok();
        anybody.post("/api/v1/order", Map.of("user_id", userId, "market", "ETHER", "side", "BUY", "price", "3000",
            "quantity", "10.63", "client_order_id", "-A1-B1")).ok();
        page.navigate(exchange.url() + "/#/trades");
        assertThat(page.locator(".card tbody tr")).hasCount(100);
        assertThat(page.locator(".card")).containsText("These are the newest");
        assertThat(page.locator(".card [data-title=Value]").first()).hasText("30 USDC");
        assertEquals(1 + 1_063, Set.copyOf(trader.download(".pages")).size());
        trader.open("ordersTab");
        assertTrue(trader.download(".pages").getLast().contains(",'-A1-B1,"));
        page.locator("[name=to]").fill("2020-01-01");
        assertThat(page.locator(".card")).containsText("No past orders");
    }

    @Test
    void shouldAmendAnOrderByDraggingItsLineWithAFinger() {
        trade("SOL_USDC", "150");
        final Page page = newTrader(phone());
        enter(page, "Buy", "149.98", "1");
        page.locator("nav").getByText("Chart").tap();
        assertThat(page.locator("#legend")).containsText("150.00");
        final BoundingBox chart = page.locator("#candles").boundingBox();
        final double y = awaitGrip(page, chart);
        final CDPSession tools = page.context().newCDPSession(page);
        for (int step = 0; step <= 5; step++) {
            tools.send("Input.dispatchTouchEvent", new Gson().fromJson(step == 5 ? "{type: touchEnd, touchPoints: []}"
                : "{type: %s, touchPoints: [{x: 50, y: %s}]}".formatted(step == 0 ? "touchStart" : "touchMove", y + 20 * step),
                JsonObject.class));
        }
        assertThat(page.locator("dialog")).containsText("Amend order");
        assertTrue(new BigDecimal(page.locator("dialog [name=price]").inputValue()).compareTo(new BigDecimal("149.98")) < 0);
        page.keyboard().press("Escape");
        page.locator("nav").getByText("Orders").tap();
        orders(page).locator("text='Cancel'").tap();
        assertThat(orders(page)).hasCount(0);
    }

    @Test
    void shouldGuideToTheFirstOrderAndRememberItsFill() {
        final Page seller = newTrader(desktop());
        enter(seller, "Sell", "149.5", "1");
        final Page page = newTrader(desktop());
        assertThat(page.locator(".guide [aria-current=step]")).containsText("Click a price");
        page.locator(".asks .level", new Page.LocatorOptions().setHasText("149.50")).click();
        assertThat(page.locator(".guide [aria-current=step]")).containsText("Enter a quantity");
        page.getByText("Fill in an example").click();
        assertThat(page.locator(".guide [aria-current=step]")).containsText("Press Buy SOL");
        page.locator("#send").click();
        assertThat(notices(page)).containsText("Bought 0.668 SOL at 149.50");
        assertThat(page.locator(".guide")).hasCount(0);
        page.reload();
        page.locator(".account").getByText("Fills").click();
        assertThat(orders(page)).hasCount(1);
        assertThat(orders(page)).containsText("149.50");
        seller.locator(".account").getByText("Cancel all").click();
        assertThat(orders(seller)).hasCount(0);
    }

    @Test
    void shouldPlaceTwoOrdersOfWhichOneCancelsTheOther() {
        final Page page = newTrader(desktop());
        page.getByLabel("Type").selectOption("One cancels the other");
        page.getByLabel("Trigger price").fill("180");
        enter(page, "Sell", "175", "1");
        assertThat(page.locator("dialog")).containsText("below it for a sell");
        goBack(page);
        page.getByLabel("Trigger price").fill("100");
        page.locator("#send").click();
        assertThat(notices(page)).containsText("and its stop are placed");
        assertThat(orders(page)).hasCount(2);
        orders(page).first().locator("text='Cancel'").click();
        assertThat(orders(page)).hasCount(0);
    }

    @Test
    void shouldAmendAnOrderByDraggingItsLineInTheChart() {
        final Page page = newTrader(desktop());
        enter(page, "Sell", "150", "1");
        enter(page, "Buy", "150", "1");
        assertThat(notices(page)).containsText("Bought 1 SOL");
        assertThat(page.locator("#legend")).containsText("150.00");
        enter(page, "Buy", "149.97", "1");
        assertThat(orders(page)).hasCount(1);
        final BoundingBox chart = page.locator("#candles").boundingBox();
        final double x = chart.x + 50;
        final double y = awaitGrip(page, chart);
        page.mouse().down();
        // Far enough for a tick, also if all trades had the same price.
        page.mouse().move(x, y + chart.height / 8);
        page.mouse().up();
        assertThat(page.locator("dialog")).containsText("Amend order");
        final String price = page.locator("dialog [name=price]").inputValue();
        assertTrue(new BigDecimal(price).compareTo(new BigDecimal("149.97")) < 0, price);
        page.locator("dialog .main").click();
        assertThat(orders(page)).containsText(price);
        orders(page).locator("text='Cancel'").click();
        assertThat(orders(page)).hasCount(0);
    }

    /** The rules of axe-core on every view, in both colour schemes. */
    @Test
    void shouldBeAccessible() throws IOException {
        for (final Browser.NewContextOptions options : List.of(
            desktop().setColorScheme(ColorScheme.DARK), options(390, 844).setColorScheme(ColorScheme.LIGHT))) {
            final Page page = newTrader(options);
            enter(page, "Buy", "16", "1");
            assertThat(orders(page)).hasCount(1);
            TraderPage.assertAccessible(page);
            for (final String tab : List.of("Markets", "Chart", "Orders")) {
                if (page.locator("nav").isVisible()) {
                    page.locator("nav").getByText(tab).click();
                    TraderPage.assertAccessible(page);
                }
            }
            for (final String tab : List.of("History", "Fills", "Balances")) {
                page.locator(".account").getByText(tab).click();
                TraderPage.assertAccessible(page);
            }
            page.locator("#account").click();
            assertThat(page.locator(".total")).isVisible();
            TraderPage.assertAccessible(page);
        }
    }

    @Test
    void shouldPlaceOneOrderForADoubleClick() {
        final Page page = newTrader(desktop());
        fill(page, "Buy", "11.11", "1");
        page.locator("#send").dblclick();
        assertThat(notices(page)).containsText("waits in the market");
        assertEquals("send", page.evaluate("document.activeElement.id"), "the focus stays where it was");
        assertThat(page.getByLabel("Quantity", exact())).hasValue("");
        // Enter another order, so that a duplicate caused by the double click would have arrived by now.
        enter(page, "Buy", "11.12", "1");
        assertThat(orders(page)).hasCount(2);
        Await.until("both orders in PostgreSQL, with a client order id", PATIENCE, () -> 2 == exchange.database().number(
            "select count(*) from orders_view where price in (11.11, 11.12) and client_order_id is not null"));
    }

    @Test
    void shouldEmptyTheTicketForAnotherMarket() {
        final Page page = newTrader(desktop());
        fill(page, "Buy", "12", "50");
        page.locator(".market").filter(new Locator.FilterOptions().setHasText("BTC")).click();
        assertThat(page.locator("#send")).hasText("Buy BTC");
        assertThat(page.getByLabel("Quantity", exact())).hasValue("");
        assertThat(page.getByLabel("Price", exact())).hasValue("");
    }

    @Test
    void shouldSayThatItIsNotLiveAndPlaceTheOrderOnce() throws IOException {
        final Page page = newTrader(desktop());
        enter(page, "Buy", "13", "1");
        assertThat(notices(page)).containsText("waits in the market");
        final long pid = exchange.process("bourse").orElseThrow().pid();
        signal("STOP", pid);
        try {
            assertThat(page.locator(".banner")).containsText("Not live");
            enter(page, "Buy", "13.01", "1");
            assertThat(page.locator("#problem")).containsText("No response in time");
        } finally {
            signal("CONT", pid);
        }
        assertThat(page.locator(".banner")).isHidden();
        assertThat(orders(page)).hasCount(2);
        // The page finds the outcome by itself, or the same ticket is sent again. In both cases there is only one order.
        assertThat(page.locator("#problem")).isEmpty();
        assertThat(page.getByLabel("Quantity", exact())).hasValue("");
        assertThat(orders(page)).hasCount(2);
    }

    @Test
    void shouldHaveBuyInSightOnASmallScreen() {
        final Page page = newTrader(options(1024, 768));
        final BoundingBox send = page.locator("#send").boundingBox();
        assertTrue(send.y + send.height <= 768 && send.x + send.width <= 1024, "Buy is at " + send.y);
        for (final String type : List.of("Stop limit", "Trailing stop")) {
            page.getByLabel("Type").selectOption(type);
            final BoundingBox other = page.locator("#send").boundingBox();
            assertTrue(other.y + other.height <= 768, type + ": Buy is at " + other.y);
        }
    }

    @Test
    void shouldShowWhatAStopWaitsFor() {
        final Page page = newTrader(desktop());
        page.getByLabel("Type").selectOption("Stop limit");
        page.getByLabel("Trigger price").fill("170");
        enter(page, "Buy", "171", "1");
        assertThat(orders(page)).containsText("Stop limit");
        assertThat(orders(page).locator("[data-title=Trigger]")).hasText("≥ 170.00");
        page.reload();
        assertThat(orders(page).locator("[data-title=Trigger]")).hasText("≥ 170.00");
    }

    @Test
    void shouldMarkAHaltedMarket() {
        final Page page = newTrader(desktop());
        setState("HALT");
        try {
            assertThat(page.locator("header")).containsText("Halted");
            assertThat(page.locator(".banner")).containsText("takes no new orders");
            assertThat(page.locator("#send")).isDisabled();
        } finally {
            setState("TRADING");
        }
        assertThat(page.locator("#send")).isEnabled();
    }

    @Test
    void shouldFollowAMarketFromItsAuctionToItsDelisting() {
        final String path = "/api/v1/admin/markets/SOL_USDT";
        final RestClient operator = exchange.operator();
        operator.post("/api/v1/admin/markets", Map.of("symbol", "SOL_USDT", "base", "SOL", "quote", "USDT", "tick_size", "0.01",
            "step_size", "0.001", "state", "AUCTION")).ok();
        Await.until("the new market", PATIENCE, () -> operator.get("/api/v1/depth?symbol=SOL_USDT").status() == 200);
        final Page page = TraderPage.open(chromium, exchange.url() + "/#SOL_USDT", desktop());
        assertThat(page.locator(".banner")).containsText("Auction");
        enter(page, "Buy", "150.25", "3");
        assertThat(notices(page)).containsText("Buy 3 SOL");
        assertThat(page.locator(".middle")).containsText("nothing would trade");
        enter(page, "Sell", "150", "2");
        assertThat(page.locator(".middle")).hasText("150.25 indicative, for 2 SOL");
        operator.post(path + "/state", Map.of("state", "TRADING")).ok();
        assertThat(notices(page)).containsText("Sold 2 SOL at 150.25");

        enter(page, "Buy", "149", "1");
        assertThat(notices(page)).containsText("Buy 1 SOL");
        operator.post(path + "/rules", Map.of("tick_size", "0.1", "effective_time", System.currentTimeMillis() + 3_600_000)).ok();
        assertThat(page.locator(".banner")).containsText("tick_size 0.1.");
        operator.post(path + "/rules", Map.of("tick_size", "0.1")).ok();
        assertThat(page.locator(".bids span:first-of-type")).hasText(new String[]{"149.0 ●"});
        assertThat(page.locator("#last")).hasText("150.25");
        page.getByText("More").click();
        page.locator("[name=pricing]").selectOption("PRIMARY_PEG");
        page.getByLabel("Worst price").fill("");
        page.getByLabel("Quantity", exact()).fill("4");
        page.locator("#send").click();
        assertThat(notices(page)).containsText("Buy 4 SOL at 149.0");

        operator.post(path + "/state", Map.of("state", "DELISTED")).ok();
        assertThat(page.locator("header")).containsText("Delisted");
        assertThat(page.locator("#send")).isDisabled();
        assertThat(orders(page)).hasCount(0);
    }

    @Test
    void shouldServeAPhone() {
        final Page page = newTrader(options(390, 844).setHasTouch(true).setIsMobile(true).setDeviceScaleFactor(2));
        enter(page, "Buy", "14", "1");
        page.locator("nav").getByText("Orders").tap();
        final Locator cancel = orders(page).locator("text='Cancel'");
        assertThat(cancel).isInViewport();
        assertEquals(390, ((Number) page.evaluate("document.documentElement.scrollWidth")).intValue());
        for (final String tab : List.of("Orders", "Markets", "Chart", "Trade")) {
            page.locator("nav").getByText(tab).tap();
            assertEquals(List.of(), page.evaluate(SMALL_CONTROLS), tab);
        }
        page.locator("nav").getByText("Orders").tap();
        cancel.tap();
        assertThat(orders(page)).hasCount(0);
    }

    @Test
    void shouldServeAKeyboardAndEveryChoiceOfColours() {
        final Page page = newTrader(desktop().setColorScheme(ColorScheme.DARK));
        page.locator("h1").click();
        page.keyboard().press("s");
        assertThat(page.getByLabel("Quantity", exact())).isFocused();
        page.keyboard().type("3");
        page.keyboard().press("Shift+Tab");
        page.keyboard().type("190");
        page.keyboard().press("Enter");
        assertThat(orders(page)).containsText("Sell");
        assertThat(orders(page)).containsText("190.00");

        final String background = "getComputedStyle(document.body).backgroundColor";
        final Object dark = page.evaluate(background);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        assertNotEquals(dark, page.evaluate(background));
        page.emulateMedia(new Page.EmulateMediaOptions().setForcedColors(ForcedColors.ACTIVE));
        final String border = "[...document.querySelectorAll('.sides button')].map(e => getComputedStyle(e).borderWidth)";
        final List<?> borders = (List<?>) page.evaluate(border);
        assertNotEquals(borders.get(0), borders.get(1), "which side is chosen");
    }

    /** The dialog closes with the next frame. Until then, text for a field behind it would be lost. */
    private static void goBack(final Page page) {
        page.locator("dialog").getByText("Back").click();
        assertThat(page.locator("dialog")).isHidden();
    }

    /** Moves the mouse down the chart until it is on the line of an order. */
    private static double awaitGrip(final Page page, final BoundingBox chart) {
        double y = chart.y;
        do {
            y += 4;
            page.mouse().move(chart.x + 50, y);
        } while (page.locator("#candles.grip").count() == 0 && y < chart.y + chart.height);
        return y;
    }

    private static Browser.NewContextOptions phone() {
        return options(390, 664).setHasTouch(true).setIsMobile(true);
    }

    /** Gives a market a last price. */
    private static void trade(final String market, final String price) {
        for (final String side : List.of("SELL", "BUY")) {
            RestClient.anonymous(exchange.url()).newUser()
                .post("/api/v1/order", Map.of("market", market, "side", side, "price", price, "quantity", "0.1")).ok();
        }
    }

    private static void setState(final String state) {
        exchange.operator().post("/api/v1/admin/markets/" + MARKET + "/state", Map.of("state", state)).ok();
    }

    private static void signal(final String name, final long pid) {
        exchange.run(List.of("kill", "-" + name, Long.toString(pid))).ok();
    }

    /** A new user who accepts the play money. */
    private static Page newTrader(final Browser.NewContextOptions options) {
        return TraderPage.open(chromium, exchange.url(), options);
    }
}
