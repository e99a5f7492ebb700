package io.bourse.system;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.bourse.Figures;
import org.junit.jupiter.api.Assumptions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The installed Chromium ({@code apt-get install chromium}) and the console messages of its pages. */
final class Chromium implements AutoCloseable {
    /** The first needs a quarter less processor time. */
    private static final List<String> NAMES =
        List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
    private static final double PATIENCE_MS = 30_000;

    private final Playwright playwright;
    private final Browser browser;
    private final List<String> messages = new ArrayList<>();

    private Chromium(final Path executable) {
        playwright = Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(executable)
            .setArgs(List.of("--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu")));
    }

    /** Starts the browser. Skips the tests with a message if it is not installed. */
    static Chromium launch() {
        final Optional<Path> executable = NAMES.stream()
            .flatMap(name -> Stream.of(System.getenv("PATH").split(":")).map(folder -> Path.of(folder, name)))
            .filter(Files::isExecutable).findFirst();
        if (executable.isEmpty()) {
            final String why = "SKIPPED: the web page is not tested, because there is no Chromium: apt-get install chromium";
            Figures.note(why);
            Assumptions.abort(why);
        }
        return new Chromium(executable.orElseThrow());
    }

    /** Opens a page in a new browser context, which shares nothing with other pages. */
    Page newPage(final Browser.NewContextOptions options) {
        final BrowserContext context = browser.newContext(options.locale == null ? options.setLocale("en-US") : options);
        context.setDefaultTimeout(PATIENCE_MS);
        final Page page = context.newPage();
        page.onConsoleMessage(message -> messages.add(message.type() + ": " + message.text() + " at " + message.location()));
        page.onPageError(error -> messages.add("error: " + error));
        return page;
    }

    /** Closes all pages. Returns their console messages, including violations of the content security policy. */
    List<String> closePages() {
        browser.contexts().forEach(BrowserContext::close);
        final List<String> written = List.copyOf(messages);
        messages.clear();
        return written;
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
