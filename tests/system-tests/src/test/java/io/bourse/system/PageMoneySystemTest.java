package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.bourse.client.rest.RestClient;
import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.system.FaultyLine.Fault;
import io.bourse.system.MoneyAction.Name;
import io.bourse.system.PageVenue.Customer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.gateway.transport.request.ServerCode.BUSY;
import static io.bourse.gateway.transport.request.ServerCode.NO_LEADER;
import static io.bourse.gateway.transport.request.ServerCode.OUTCOME_UNKNOWN;
import static io.bourse.gateway.transport.request.ServerCode.STORAGE_LOW;
import static io.bourse.system.FaultyLine.LOST_REQUEST;
import static io.bourse.system.FaultyLine.LOST_RESPONSE;
import static io.bourse.system.FaultyLine.executed;
import static io.bourse.system.FaultyLine.unavailable;
import static io.bourse.system.TraderPage.notices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** What a person confirms on a page happens once or not at all, and the page says which, whatever becomes of the request. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("pages")
final class PageMoneySystemTest {
    private static final String UNKNOWN = "No response in time";
    private static final String NOT_DONE = "this was not carried out";

    private static PageVenue venue;
    private static String perpetual;

    @BeforeAll
    static void start() {
        venue = new PageVenue();
        PlaywrightAssertions.setDefaultAssertionTimeout(PageVenue.PATIENCE.toMillis());
        venue.start();
        perpetual = venue.list();
        final Customer maker = venue.maker(perpetual);
        for (final String market : List.of(perpetual, MoneyAction.SPOT)) {
            maker.post("order?side=BUY&price=99&quantity=500&market=" + market);
            maker.post("order?side=SELL&price=101&quantity=500&market=" + market);
        }
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(venue);
    }

    /** The browser logs each request that fails. */
    @AfterEach
    void shouldHaveWrittenNothingElseToTheConsole() {
        assertEquals(List.of(), venue.chromium.closePages().stream()
            .filter(message -> !message.matches("error: (Failed to load resource|WebSocket).*")).toList());
    }

    @ParameterizedTest
    @EnumSource
    void shouldCarryOutAnActionOnceWhateverBecomesOfItsRequest(final Name name) {
        final Trial trial = new Trial(name);
        meetEveryFault(trial);
        if (name == Name.AMEND) {
            // The form of an order that has the wanted terms sends nothing.
            trial.page.locator(".attempts button").click();
            assertThat(notices(trial.page)).containsText("Amend order");
        } else {
            trial.action.fill().accept(trial.round);
            trial.press(1);
            trial.end();
        }
        assertEquals(trial.before + 1, trial.action.ledger().getAsLong());
    }

    @ParameterizedTest
    @EnumSource
    void shouldCarryOutAnOperatorsActionOnceWhateverBecomesOfItsRequest(final OperatorsMoney.Name name) {
        final Trial trial = new Trial(name);
        meetEveryFault(trial);
        trial.page.locator(".attempts button").click();
        trial.press(1);
        trial.end();
    }

    @Test
    void shouldLeaveRoomForALockedFeeInTheLargestBuy() {
        final RestClient operator = venue.exchange.operator();
        operator.post("/api/v1/admin/assets?symbol=SHARE&decimals=0", Map.of()).ok();
        operator.post("/api/v1/admin/markets?symbol=SHARE_USDC&base=SHARE&quote=USDC&tick_size=1&step_size=1" +
            "&taker_fee_ppm=2000&reference_price=100", Map.of()).ok();
        final Customer user = venue.customer(perpetual);
        final Page page = venue.open(user, "SHARE_USDC", TraderPage.options(1280, 800));

        page.locator("#ticket [name=price]").fill("100");
        page.locator("#ticket .shares").getByText("100 %").click();
        assertThat(page.locator("#ticket > .sums")).containsText("Fee at most1,994 USDCCost at most998,994 USDC");
        page.locator("#send").click();

        assertThat(notices(page)).containsText("the order waits in the market");
        assertEquals("0", user.get("order/preview?market=SHARE_USDC&side=BUY&price=100").path("max_quantity").asString());
    }

    @Test
    void shouldShowTheFeeOfEveryKindOfBuyInTheAssetThatPaysIt() {
        final RestClient operator = venue.exchange.operator();
        operator.post("/api/v1/admin/assets?symbol=BAR&decimals=0", Map.of()).ok();
        operator.post("/api/v1/admin/markets?symbol=BAR_USDC&base=BAR&quote=USDC&tick_size=1&step_size=1" +
            "&taker_fee_ppm=2000&reference_price=100", Map.of()).ok();
        final Customer seller = venue.customer("BAR_USDC");
        seller.post("user/deposit?asset=BAR&quantity=50&idempotency_key=bars");
        seller.order("side=SELL&price=100&quantity=50");
        final Page page = venue.open(venue.customer(perpetual), "BAR_USDC", TraderPage.options(1280, 800));
        final Locator sums = page.locator("#ticket > .sums");

        page.getByLabel("Type").selectOption("MARKET");
        page.locator("[name=quantity]").fill("10");
        assertThat(sums).hasText(Pattern.compile("Fee at most2 USDC\\s*$"));
        page.getByText("Enter an amount to spend").click();
        page.locator("#ticket [name=amount]").fill("2000");
        assertThat(sums).containsText("Fee at most4 USDCCost at most2,004 USDC");
        page.getByLabel("Type").selectOption("OCO");
        page.locator("[name=price]").fill("90");
        page.locator("[name=stop]").fill("110");
        assertThat(sums).containsText("Fee at most2.2 USDC");
        page.getByLabel("Type").selectOption("LIMIT");
        page.getByText("More").click();
        page.locator("[name=pricing]").selectOption("MARKET_PEG");
        assertThat(sums).containsText("Fee at most1.8 USDCCost at most901.8 USDC");
        PageVenue.look(page, "fee");
        page.getByLabel("Worst price").fill("");
        assertThat(sums).containsText("Fee at most0.2 %");
    }

    @Test
    void shouldCarryOutEveryOperatorsActionOnceAcrossARestart() {
        final List<Trial> trials = Stream.of(OperatorsMoney.Name.values()).map(name -> {
            final Trial trial = new Trial(name);
            trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN);
            return trial;
        }).toList();
        pressAcrossARestart(trials);
    }

    @Test
    void shouldNotCreditAnotherReferenceWhileAnOperatorsCreditIsOpen() {
        final Trial trial = new Trial(OperatorsMoney.Name.CREDIT);
        trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN);
        trial.page.reload();
        trial.action.fill().accept(trial.round + 1);
        trial.action.button().click();
        assertThat(trial.action.problem()).containsText("This was not sent");
        trial.page.keyboard().press("Escape");
        trial.page.screenshot(new Page.ScreenshotOptions().setPath(venue.exchange.data().resolveSibling("open-credit.png")));
        trial.action.fill().accept(trial.round);
        trial.press(1);
        trial.end();
    }

    /** Ends with an open attempt after a reload. */
    private static void meetEveryFault(final Trial trial) {
        trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN);
        trial.line.spoil(List.of(unavailable(NO_LEADER), unavailable(STORAGE_LOW)));
        trial.press(1);
        trial.press(1);
        trial.end();

        trial.begin(List.of(LOST_REQUEST), 0, UNKNOWN);
        trial.press(1);
        trial.end();

        trial.begin(List.of(unavailable(BUSY), unavailable(NO_LEADER), unavailable(STORAGE_LOW)), 0, "Nothing was changed");
        trial.press(1);
        trial.end();

        trial.begin(List.of(executed(unavailable(OUTCOME_UNKNOWN))), 1, UNKNOWN);
        trial.line.spoil(Stream.of(ServerCode.values()).filter(code -> HttpErrors.status(code) == 503)
            .map(FaultyLine::unavailable).toList());
        while (trial.line.hasFaults()) {
            trial.press(1);
            assertThat(trial.action.problem()).containsText(UNKNOWN);
        }
        trial.press(1);
        trial.end();

        trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN);
        trial.page.reload();
        assertThat(trial.page.locator(".attempts")).containsText("the outcome is not known yet");
    }

    @Test
    void shouldCarryOutEveryActionOnceAcrossARestart() {
        final List<Trial> trials = Stream.of(Name.values()).map(Trial::new).toList();
        final Trial neverArrived = new Trial(Name.SPOT_ORDER);
        neverArrived.begin(List.of(LOST_REQUEST), 0, UNKNOWN);
        trials.forEach(trial -> trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN));

        pressAcrossARestart(trials);
        neverArrived.line.mend();
        assertThat(neverArrived.action.problem()).containsText(NOT_DONE);
        assertEquals(0, neverArrived.action.ledger().getAsLong());
        neverArrived.press(1);
        neverArrived.end();
    }

    private static void pressAcrossARestart(final List<Trial> trials) {
        venue.stop();
        trials.forEach(Trial::press);
        venue.start();

        for (final Trial trial : trials) {
            trial.press(1);
            trial.end();
        }
    }

    @Test
    void shouldKeepAnOpenOrderAcrossAChangeOfMarketAndAWrongClock() {
        final Trial trial = new Trial(Name.FUTURES_ORDER);
        trial.page.waitForResponse("**/api/v1/health",
            () -> trial.page.evaluate("{ const now = Date.now; Date.now = () => now() - 3_600_000; }"));
        trial.page.waitForResponse("**/api/v1/markets*", () -> { });
        trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN);
        for (final String market : List.of(MoneyAction.SPOT, perpetual)) {
            trial.page.evaluate("(market) => location.hash = market", market);
            assertThat(trial.page.locator("#send")).containsText(market.substring(0, 2));
        }
        trial.action.fill().accept(0);
        trial.page.locator("[name=quantity]").fill("2");
        trial.page.locator("#send").click();
        assertThat(trial.action.problem()).containsText("this one was not sent");
        trial.page.locator("[name=quantity]").fill("1");
        trial.press(1);
        trial.end();
    }

    @ParameterizedTest
    @EnumSource(names = {"SPOT_ORDER", "WITHDRAWAL"})
    void shouldLeaveNothingAfterALogoutButKeepTheAttemptOfItsUser(final Name name) {
        final Trial trial = new Trial(name);
        final Page page = trial.page;
        final String place = page.url();
        final Object user = page.evaluate("localStorage.getItem('bourse.user')");
        trial.begin(List.of(LOST_RESPONSE), 1, UNKNOWN);
        page.keyboard().press("Escape");
        page.locator("#account").click();
        page.locator(".pages > nav").getByText("Log out").click();
        assertThat(page.locator("#account")).hasText("Log in");
        page.getByText("New demo user").click();
        assertThat(page.locator("#account")).containsText("Demo");
        page.navigate(place);

        assertThat(page.locator(name == Name.WITHDRAWAL ? ".pages [name=amount]" : "[name=quantity]")).isEmpty();
        assertThat(page.locator(".notice, .attempts p")).hasCount(0);
        assertFalse(page.evaluate("JSON.stringify(sessionStorage)").toString().contains("quantity"));

        page.evaluate("(user) => localStorage.setItem('bourse.user', user)", user);
        page.reload();
        assertThat(page.locator(".attempts")).containsText("before your last login");
        trial.action.fill().accept(0);
        trial.action.button().click();
        if (name == Name.SPOT_ORDER) {
            assertThat(trial.action.problem()).containsText("this one was not sent");
        }
        trial.end();
    }

    @Nested
    final class Positions extends PagePositionCases {
        @Override
        PageVenue venue() {
            return venue;
        }
    }

    @Nested
    final class Proposals extends PageProposalCases {
        @Override
        PageVenue venue() {
            return venue;
        }
    }

    /** One action in its tab. In each round, it is to be executed exactly once. */
    private static final class Trial {
        private final Enum<?> name;
        private final MoneyAction action;
        private final Page page;
        private final FaultyLine line;
        private int round = -1;
        private long before;

        Trial(final Name name) {
            this(name, MoneyAction.open(name, venue, perpetual));
        }

        Trial(final OperatorsMoney.Name name) {
            this(name, new OperatorsMoney(venue, perpetual).open(name));
        }

        private Trial(final Enum<?> name, final MoneyAction action) {
            this.name = name;
            this.action = action;
            page = action.page();
            line = new FaultyLine(page, action.route());
        }

        /** Fills the form, and presses once into these faults. */
        void begin(final List<Fault> faults, final int executedCount, final String message) {
            action.fill().accept(++round);
            before = action.ledger().getAsLong();
            line.spoil(faults);
            press(executedCount);
            assertThat(action.problem()).containsText(message);
        }

        void press(final int executedCount) {
            press();
            assertEquals(before + executedCount, action.ledger().getAsLong(), name + " in round " + round);
        }

        /** Returns when the page has shown what it has made of the press. */
        void press() {
            final int count = line.requestCount();
            page.evaluate("document.querySelectorAll('.notice button').forEach((button) => button.click())");
            action.button().click();
            page.waitForCondition(() -> line.requestCount() > count);
            page.evaluate("new Promise(requestAnimationFrame)");
            assertThat(page.locator("[aria-busy=true], #send[aria-disabled=true]")).hasCount(0);
        }

        /** Once lookups work, the page says that the action is done, and offers nothing to repeat. */
        void end() {
            line.mend();
            if (name instanceof OperatorsMoney.Name) {
                assertThat(page.locator("dialog [role=status]")).containsText(action.done());
                page.keyboard().press("Escape");
            } else {
                assertThat(notices(page)).containsText(action.done());
                assertThat(notices(page)).not().containsText(NOT_DONE);
            }
            assertThat(page.locator(".attempts p, dialog[open], #problem:not(:empty)")).hasCount(0);
            assertEquals(before + 1, action.ledger().getAsLong(), name + " after round " + round);
        }
    }
}
