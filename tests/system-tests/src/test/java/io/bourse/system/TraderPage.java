package io.bourse.system;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Page object for the trading page. */
final class TraderPage {
    /** Rules that axe-core has found violated, with the first elements of each. */
    private static final String VIOLATIONS = """
        async () => (await axe.run({resultTypes: ['violations']})).violations.map((rule) =>
          `${rule.id}: ${rule.nodes.slice(0, 3).map((node) => node.html).join(' ')}`)""";

    private TraderPage() {
    }

    /** Opens the page as a new user who accepts the play money. */
    static Page open(final Chromium chromium, final String url, final Browser.NewContextOptions options) {
        final Page page = chromium.newPage(options);
        page.navigate(url);
        page.locator("#send").click();
        assertThat(page.locator("#account")).containsText("Demo");
        assertThat(page.locator(".send .sums")).containsText(Pattern.compile("1[,.]000[,.]000 USD"));
        return page;
    }

    static Browser.NewContextOptions desktop() {
        return options(1440, 900);
    }

    static Browser.NewContextOptions options(final int width, final int height) {
        return new Browser.NewContextOptions().setViewportSize(width, height);
    }

    static void enter(final Page page, final String side, final String price, final String quantity) {
        fill(page, side, price, quantity);
        page.locator("#send").click();
    }

    static void enter(
        final Page page, final String side, final String price, final String quantity, final String type) {
        page.getByLabel("Type").selectOption(type);
        enter(page, side, price, quantity);
    }

    static void fill(final Page page, final String side, final String price, final String quantity) {
        page.locator("#ticket .sides").getByText(side, new Locator.GetByTextOptions().setExact(true)).click();
        page.getByLabel("Price", exact()).fill(price);
        page.getByLabel("Quantity", exact()).fill(quantity);
    }

    static Page.GetByLabelOptions exact() {
        return new Page.GetByLabelOptions().setExact(true);
    }

    /** The rows of the table of orders, fills or balances. */
    static Locator orders(final Page page) {
        return page.locator(".account tbody tr");
    }

    static Locator notices(final Page page) {
        return page.locator(".notices");
    }

    /** Checks the present view with axe-core. */
    static void assertAccessible(final Page page) throws IOException {
        // A notice that is still fading in has too little contrast.
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        if (!(Boolean) page.evaluate("'axe' in window")) {
            try (InputStream axe = TraderPage.class.getResourceAsStream("/axe.min.js")) {
                page.evaluate(new String(axe.readAllBytes(), StandardCharsets.UTF_8) + ";0");
            }
        }
        assertEquals(List.of(), page.evaluate(VIOLATIONS));
    }
}
