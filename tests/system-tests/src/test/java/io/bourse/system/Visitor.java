package io.bourse.system;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Somebody who uses a page in a language, with mouse or finger and with keys. Texts are named by their keys in {@code texts/}.
 */
final class Visitor {
    static final int DOUBLE_TAP_MILLIS = 500;

    private static final String TEXT = """
        async (key) => (await import(document.querySelector('script[src$="app.js"]').src.replace('app.js', 'texts.js')))
            .t[key]""";
    private static final String TRANSLATED = """
        async (english) => (await import(document.querySelector('script[src$="app.js"]').src.replace('app.js', 'say.js')))
            .translated(english)""";
    private static final int PHONE_WIDTH = 390;

    final Page page;
    private final String locale;
    private final boolean isOnPhone;

    Visitor(final Chromium chromium, final String url, final String locale, final boolean isOnPhone) {
        this.locale = locale;
        this.isOnPhone = isOnPhone;
        final Browser.NewContextOptions device =
            isOnPhone ? TraderPage.options(PHONE_WIDTH, 664).setHasTouch(true).setIsMobile(true) : TraderPage.desktop();
        page = chromium.newPage(device.setLocale(locale));
        page.navigate(url);
    }

    String text(final String key) {
        return (String) page.evaluate(TEXT, key);
    }

    /** A text of the operator's page. */
    String translated(final String english) {
        return (String) page.evaluate(TRANSLATED, english);
    }

    /** The selector of a panel of the operator's page. */
    String panel(final String english) {
        return "section[aria-label='" + translated(english) + "']";
    }

    /** The cells of a column in such a panel. */
    Locator cells(final String panel, final String column) {
        return page.locator(panel(panel) + " [data-title='" + translated(column) + "']");
    }

    /** A number as the page prints it. */
    String number(final String plain) {
        final NumberFormat format = NumberFormat.getInstance(Locale.forLanguageTag(locale));
        format.setMaximumFractionDigits(18);
        return format.format(new BigDecimal(plain));
    }

    void press(final Locator control) {
        if (isOnPhone) {
            control.tap();
        } else {
            control.click();
        }
    }

    /** Takes the time to read a review. A quicker second tap on the same spot is a double tap, which confirms nothing. */
    void read() {
        page.waitForTimeout(isOnPhone ? DOUBLE_TAP_MILLIS : 0);
    }

    /** Presses the first button or link of a place that has this label. */
    void press(final String place, final String label) {
        final Locator.GetByRoleOptions named = new Locator.GetByRoleOptions().setName(label).setExact(true);
        press(page.locator(place).getByRole(AriaRole.BUTTON, named).or(page.locator(place).getByRole(AriaRole.LINK, named))
            .first());
    }

    /** Types into fields in place of their text, or chooses in lists. */
    void fill(final String place, final String... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            final Locator field = page.locator(place + " [name=" + namesAndValues[i] + "]");
            if ("SELECT".equals(field.evaluate("it => it.tagName"))) {
                field.selectOption(namesAndValues[i + 1]);
            } else {
                press(field);
                page.keyboard().press("Control+A");
                page.keyboard().type(namesAndValues[i + 1]);
            }
        }
    }

    /** Fills the open dialog, and presses its main button. */
    void send(final String... namesAndValues) {
        fill("dialog", namesAndValues);
        press(page.locator("dialog .main"));
    }

    /** Confirms an action of the operator's page, which must succeed. */
    void confirm() {
        read();
        press("dialog", translated("Confirm"));
        press("dialog", translated("Close"));
        assertThat(page.locator("dialog")).hasCount(0);
    }

    /** Goes to a page of the account by its link. */
    void open(final String key) {
        press(".pages > nav", text(key));
        assertThat(page.locator("h1")).hasText(text(key));
        assertThat(page.locator(".card").first()).isVisible();
    }

    List<String> download(final String place) throws IOException {
        final Download file = page.waitForDownload(() -> press(place, "CSV"));
        return Files.readAllLines(file.path());
    }

    /** Checks what is on the screen. With {@code -Dpictures=true}, leaves a picture of it in {@code target/pages}. */
    void inspect(final String name) throws IOException {
        TraderPage.assertAccessible(page);
        assertEquals(page.viewportSize().width, page.evaluate("document.documentElement.scrollWidth"), name + " is too wide");
        assertThat(page.locator("body")).not().containsText(Pattern.compile("undefined|NaN|\\[object"));
        assertThat(page.locator("main i:not(.level *), header i")).hasCount(0);
        if (Boolean.getBoolean("pictures")) {
            final String file = locale + (isOnPhone ? "-phone-" : "-") + name + ".png";
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                .setPath(Path.of(System.getProperty("bourse.target", "target"), "pages", file)));
        }
    }
}
