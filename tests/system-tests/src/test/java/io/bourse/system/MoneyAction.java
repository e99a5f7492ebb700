package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.bourse.system.PageVenue.Customer;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/**
 * An action of a page that changes money, with its own tab and its own customer. {@link PageMoneySystemTest} meets each one with
 * every fault. A new action needs only a row in {@link #open}, or in {@link OperatorsMoney}.
 *
 * @param route  the path below {@code /api/v1} to which the page sends it
 * @param fill   leads to the last button, and is given the number of the round
 * @param ledger how often the exchange has executed it
 * @param done   what the page says after it has been executed
 */
record MoneyAction(Page page, String route, IntConsumer fill, LongSupplier ledger, String done) {
    enum Name { SPOT_ORDER, LIST, FUTURES_ORDER, AMEND, CLOSE, EXITS, MARGIN, TRANSFER, DEPOSIT, WITHDRAWAL }

    static final String SPOT = "SOL_USDC";

    /** The books of both markets have orders near 100 on both sides. */
    static MoneyAction open(final Name name, final PageVenue venue, final String perpetual) {
        final Customer user = venue.customer(perpetual);
        final String place = switch (name) {
            case SPOT_ORDER, LIST, AMEND -> SPOT;
            case DEPOSIT -> "/deposit?asset=USDC";
            case WITHDRAWAL -> "/withdraw?asset=USDC";
            default -> perpetual;
        };
        // A narrow page loads no chart.
        final Page page = venue.open(user, place, TraderPage.options(390, 844));
        final Consumer<String> press = label -> openDialog(page, label);
        final Runnable showPosition = () -> {
            if (user.position() == 0) {
                user.post("futures/margin-mode?margin_mode=ISOLATED&market=" + perpetual);
                user.order("side=BUY&type=MARKET&quantity=1");
            }
            page.locator("nav").getByText("Orders").click();
        };
        return switch (name) {
            case SPOT_ORDER -> new MoneyAction(page, "order", _ -> marketOrder(page),
                () -> user.get("user/trades?market=" + SPOT).size(), "Bought 1 SOL");
            case LIST -> new MoneyAction(page, "order/list", _ -> {
                page.locator("#exits").evaluate("it => it.open = true");
                page.locator("[name=loss]").fill("80");
                TraderPage.fill(page, "Buy", "90", "1");
            }, () -> user.get("orders?status=all").size() / 2, "is placed");
            case FUTURES_ORDER -> new MoneyAction(page, "order", _ -> {
                assertThat(page.locator("#ticket > .sums")).not().containsText("Available0");
                marketOrder(page);
            }, user::position, "Bought 1 P");
            case AMEND -> {
                user.post("order?side=BUY&price=90&quantity=1&market=" + SPOT);
                yield new MoneyAction(page, "order", round -> {
                    page.locator("nav").getByText("Orders").click();
                    press.accept("Amend");
                    page.locator("dialog [name=quantity]").fill(Integer.toString(round + 2));
                    page.locator("dialog [name=price]").fill("90");
                }, () -> user.get("orders").at("/0/quantity").asDecimal().longValue(), "is amended");
            }
            case CLOSE -> new MoneyAction(page, "order/close", _ -> {
                showPosition.run();
                press.accept("Close position");
            }, () -> count(user, "user/trades?market=" + perpetual, "side", "SELL"), "Sold 1 P");
            case EXITS -> new MoneyAction(page, "futures/exits", round -> {
                showPosition.run();
                page.locator("[data-title='TP / SL'] button").click();
                page.locator("dialog [name=STOP_LOSS]").fill(Integer.toString(98 - round));
            }, () -> count(user, "orders?status=all", "order_type", "STOP_LOSS"), "PERP: done.");
            case MARGIN -> new MoneyAction(page, "futures/margin", _ -> {
                showPosition.run();
                page.locator("[data-title=Margin] button").click();
                page.locator("dialog [name=amount]").fill("20");
            }, () -> count(user, "futures/ledger", "cause", "ISOLATED_MARGIN"), "Add margin, 20 USDC: done.");
            case TRANSFER -> new MoneyAction(page, "futures/transfer", _ -> {
                press.accept("Transfer margin");
                page.locator("dialog [name=amount]").fill("20");
            }, () -> count(user, "futures/ledger", "cause", "TRANSFER"), "20 USDC: done.");
            case DEPOSIT -> new MoneyAction(page, "user/deposit", _ -> {
                press.accept("Add play money");
                page.locator("dialog [name=amount]").fill("20");
            }, () -> count(user, "user/transfers", "transfer_type", "DEPOSIT"), "Deposited 20 USDC");
            case WITHDRAWAL -> new MoneyAction(page, "user/withdraw", _ -> {
                page.navigate(venue.exchange.url() + "/#" + place);
                page.locator(".pages [name=amount]").fill("20");
                assertThat(page.locator(".pages .sums")).not().containsText("Available0");
                press.accept("Review");
            }, () -> count(user, "user/transfers", "transfer_type", "WITHDRAWAL"), "Withdrawal of 20 USDC requested");
        };
    }

    /** The button of the open dialog, or else that of the ticket. */
    Locator button() {
        return page.locator(page.locator("dialog[open]").count() > 0 ? "dialog .main" : "#send");
    }

    /** The line in which that form says what has gone wrong. */
    Locator problem() {
        return page.locator(page.locator("dialog[open]").count() > 0 ? "dialog .problem" : "#problem");
    }

    private static void openDialog(final Page page, final String button) {
        page.locator("main button:text-is('" + button + "')").click();
        assertThat(page.locator("dialog")).isVisible();
    }

    private static void marketOrder(final Page page) {
        page.getByLabel("Type").selectOption("MARKET");
        page.locator("#ticket [name=quantity]").fill("1");
    }

    static long count(final Customer user, final String target, final String field, final String value) {
        final List<String> values = user.get(target).findValuesAsString(field);
        return values.stream().filter(value::equals).count();
    }
}
