package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import io.bourse.system.PageVenue.Customer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.TraderPage.notices;
import static io.bourse.system.TraderPage.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The page shows what the exchange has decided about exits, positions and sizes. Each test has a market of its own. */
abstract class PagePositionCases {
    private Customer user;
    private Customer maker;
    private Page page;
    private Locator dialog;

    abstract PageVenue venue();

    @BeforeEach
    void open() {
        final String market = venue().list();
        user = venue().customer(market);
        maker = venue().maker(market);
        page = venue().open(user, market, TraderPage.options(1280, 800));
        dialog = page.locator("dialog");
        assertThat(page.locator("#ticket > .sums")).containsText("Available1,000");
    }

    @Test
    void shouldShowThatAStopCoversAPartAndExtendIt() throws IOException {
        bid("99", "", "97");
        maker.order("side=SELL&price=99&quantity=20");
        user.order("side=BUY&price=99&quantity=10");

        page.getByText("– / 97 (10)").click();
        assertThat(dialog).containsText("closes only 10");
        look("part");
        confirm();

        assertThat(page.locator("[data-title='TP / SL']")).hasText("– / 97");
        assertEquals(List.of("20"), user.get("futures/exits").findValuesAsString("covered_quantity"));
    }

    @Test
    void shouldKeepTheRestOfAnEntryProtectedAndCloseWhatItShows() throws IOException {
        page.getByLabel("Post only").check();
        bid("99", "", "97");
        maker.order("side=SELL&price=99&quantity=3");
        page.getByText("– / 97").click();
        OperatorPage.fill(page, "TAKE_PROFIT", "110", "STOP_LOSS", "101");
        assertThat(dialog.locator(".problem")).containsText("reached this trigger already. Nothing was changed.");
        assertEquals(2, user.get("orders?status=all").size());
        look("both-or-neither");
        OperatorPage.fill(page, "TAKE_PROFIT", "", "STOP_LOSS", "95");
        page.getByText("Open orders (3)").click();
        assertThat(orders(page).locator("[data-title=Type]")).hasText(new String[] {"Stop", "Post only", "Stop"});
        assertThat(orders(page).locator("[data-title=Trigger]")).hasText(new String[] {"≤ 95", "–", "≤ 95"});

        page.getByText("Cancel all").click();
        assertThat(dialog).containsText("also cancels your stops");
        look("cancel-all");
        dialog.getByText("Back").click();
        page.getByText("Positions (1)").click();
        page.getByText("Close position").click();
        assertThat(dialog).containsText("Long 3");
        maker.order("side=SELL&price=99&quantity=1");
        assertThat(dialog).containsText(Pattern.compile("Long 4.*Buy 6 P\\d+ at 99: this order stays open"));
        look("close");
        maker.order("side=BUY&price=100&quantity=4");
        confirm();
        maker.order("side=SELL&price=99&quantity=6");

        assertThat(page.locator("[data-title='TP / SL']")).hasText("– / 95");
        assertEquals(List.of("6"), user.get("futures/exits").findValuesAsString("covered_quantity"));
    }

    @Test
    void shouldNotCloseAPositionThatHasChangedUnseen() {
        maker.order("side=SELL&price=100&quantity=9");
        maker.order("side=BUY&price=99&quantity=9");
        user.order("side=BUY&price=100&quantity=4");
        page.getByText("Close position").click();
        assertThat(dialog).containsText("Long 4");
        page.route("**/order/close", route -> {
            user.order("side=BUY&price=100&quantity=5");
            route.resume();
        }, new Page.RouteOptions().setTimes(1));

        dialog.locator(".main").click();

        assertThat(dialog).containsText(Pattern.compile("Long 9.*has changed meanwhile", Pattern.DOTALL));
        assertEquals(9, user.position());
        confirm();
        assertEquals(0, user.position());
    }

    @Test
    void shouldLeaveExitsToTheExchangeAndTellAnEntryThatHasExpired() throws IOException {
        page.getByLabel("Time in force").selectOption("IOC");
        fill("90", "96", "85");
        page.locator("#send").click();
        assertThat(notices(page)).containsText("expired: the market had nothing for it. Its exits have ended");
        assertThat(notices(page)).not().containsText("is placed");

        page.getByLabel("Time in force").selectOption("GTC");
        fill("90", "89", "");
        page.locator("#send").click();
        assertThat(page.locator("#problem")).containsText("would trigger at once");
        final BoundingBox notice = notices(page).boundingBox();
        assertTrue(notice.x + notice.width < page.locator(".panel.ticket").boundingBox().x, "notices cover the ticket");
        look("notices");
        bid("90", "96", "");
        assertEquals(2, user.get("orders").size());
        assertThat(page.locator(".notice.bad")).hasCount(0);
    }

    @Test
    void shouldFillTheLargestOrderInAWideBookAndTakeNoNegativeMargin() throws IOException {
        user.post("futures/margin-mode?margin_mode=ISOLATED&market=" + user.market());
        maker.order("side=SELL&price=102&quantity=20");
        maker.order("side=SELL&price=104&quantity=200");
        page.getByLabel("Type").selectOption("MARKET");
        page.locator("[name=quantity]").fill("95");
        assertThat(page.locator(".send .warning")).containsText("too little margin for this. Up to");
        look("too-large");
        page.locator("#ticket .shares").getByText("100 %").click();
        assertThat(page.locator("[name=quantity]")).hasValue(Pattern.compile("^[67]\\d$"));
        final int quantity = Integer.parseInt(page.locator("[name=quantity]").inputValue());
        page.locator("#send").click();
        assertThat(notices(page)).containsText("Bought " + quantity);
        assertEquals(quantity, user.position());

        for (final String button : List.of("[data-title=Margin] button", "button:text-is('Transfer margin')")) {
            page.locator(button).click();
            OperatorPage.fill(page, "amount", "-1");
            assertThat(dialog.locator(".problem")).hasText("This must be above zero.");
            page.keyboard().press("Escape");
            assertThat(dialog).isHidden();
        }
        assertEquals(0, user.get("futures/ledger?cause=ISOLATED_MARGIN").size());
        assertEquals(1, user.get("futures/ledger?cause=TRANSFER").size());
    }

    @Test
    void shouldGiveReasonsInTheLanguageOfThePage() throws IOException {
        page.getByLabel("Language").selectOption("de");
        page.getByLabel("Hebel: 10×").click();
        OperatorPage.fill(page, "leverage", "11");
        assertThat(dialog.locator(".problem")).hasText(Pattern.compile("^Der Hebel muss .* Es wurde nichts geändert.$"));
        final FaultyLine line = new FaultyLine(page, "futures/leverage");
        line.spoil(List.of(route -> route.fulfill(new Route.FulfillOptions().setStatus(409)
            .setBody("{\"code\":\"OF_LATER_RELEASE\",\"reason\":\"In English.\"}")), FaultyLine.LOST_REQUEST));
        OperatorPage.fill(page, "leverage", "5");
        assertThat(dialog.locator(".problem")).containsText("Die Börse hat das abgelehnt (OF_LATER_RELEASE).");
        dialog.locator(".main").click();
        assertThat(dialog.locator(".problem")).containsText("Keine Antwort");
        page.keyboard().press("Escape");
        look("open-attempt");
        page.locator(".attempts button").click();
        assertThat(page.getByLabel("Hebel: 5×")).isVisible();
    }

    private void fill(final String price, final String profit, final String loss) {
        page.locator("#exits").evaluate("it => it.open = true");
        page.locator("[name=price]").fill(price);
        page.locator("[name=quantity]").fill("10");
        page.locator("[name=profit]").fill(profit);
        page.locator("[name=loss]").fill(loss);
    }

    private void bid(final String price, final String profit, final String loss) {
        fill(price, profit, loss);
        page.locator("#send").click();
        assertThat(notices(page)).containsText("is placed");
    }

    private void confirm() {
        dialog.locator(".main").click();
        assertThat(dialog).isHidden();
    }

    /** With {@code -Dpictures=true}, checks the view on a phone too, and leaves pictures of both beside the exchange's data. */
    private void look(final String name) throws IOException {
        TraderPage.assertAccessible(page);
        for (final int width : Boolean.getBoolean("pictures") ? List.of(390, 1280) : List.<Integer>of()) {
            page.setViewportSize(width, 800);
            page.screenshot(new Page.ScreenshotOptions().setPath(venue().exchange.data().resolveSibling(name + width + ".png")));
            assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
        }
    }
}
