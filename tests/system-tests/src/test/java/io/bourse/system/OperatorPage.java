package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.bourse.client.rest.RestClient;

import java.io.IOException;
import java.nio.file.Files;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** Page object for the operator page. */
final class OperatorPage {
    private OperatorPage() {
    }

    /** An address in {@code run.json}. */
    static String address(final ExchangeProcess exchange, final String name) throws IOException {
        return RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile()).path(name).asString();
    }

    /** Logs in as the operator that the launcher has made. */
    static Page asAdmin(final Chromium chromium, final ExchangeProcess exchange) throws IOException {
        return as(chromium, address(exchange, "operatorUrl"), "admin", password(exchange));
    }

    static String password(final ExchangeProcess exchange) throws IOException {
        return Files.readString(exchange.data().resolve("secrets/operator-password")).strip();
    }

    static Page as(final Chromium chromium, final String url, final String name, final String password) {
        final Page page = chromium.newPage(TraderPage.options(1400, 720));
        page.navigate(url);
        page.getByLabel("Name").fill(name);
        page.getByLabel("Password").fill(password);
        page.keyboard().press("Enter");
        return page;
    }

    static void open(final Page page, final String view) {
        page.locator("nav a:text-is('" + view + "')").click();
        assertThat(page.locator("[aria-current=page]")).hasText(view);
    }

    static Locator panel(final Page page, final String title) {
        return page.locator("section[aria-label='" + title + "']");
    }

    static Locator row(final Page page, final String text) {
        return page.locator("tbody tr", new Page.LocatorOptions().setHasText(text));
    }

    /** Carries out the action of a button, which must succeed or become a proposal. */
    static void act(final Locator place, final String button, final String... namesAndValues) {
        review(place, button, namesAndValues);
        confirm(place.page());
    }

    /** Takes an action up to its confirmation. */
    static void review(final Locator place, final String button, final String... namesAndValues) {
        place.locator("button:text-is('" + button + "')").click();
        fill(place.page(), namesAndValues);
    }

    /** Fills the form of the dialog and goes on. */
    static void fill(final Page page, final String... namesAndValues) {
        final Locator dialog = page.locator("dialog");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            final Locator field = dialog.locator("[name=" + namesAndValues[i] + "]");
            if (field.locator("option").count() > 0) {
                field.selectOption(namesAndValues[i + 1]);
            } else {
                field.fill(namesAndValues[i + 1]);
            }
        }
        if (namesAndValues.length > 0) {
            dialog.locator(".main").click();
        }
    }

    static void confirm(final Page page) {
        page.locator("button:text-is('Confirm')").click();
        assertThat(page.locator("dialog [role=status]")).isVisible();
        close(page);
    }

    /** Confirms an action that must become a proposal. */
    static void propose(final Page page) {
        page.locator("button:text-is('Confirm')").click();
        assertThat(page.locator("dialog [role=status]")).containsText("This waits for a second operator");
        assertThat(page.locator("dialog .problem")).isEmpty();
        close(page);
    }

    private static void close(final Page page) {
        page.locator("dialog button:text-is('Close')").click();
        assertThat(page.locator("dialog")).hasCount(0);
    }
}
