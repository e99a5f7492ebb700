package io.bourse.system;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.DemoSetup;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A browser and an exchange without a bot, whose perpetuals have a mark price of 100 and only the orders that a test sends. */
final class PageVenue implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(45);

    final Chromium chromium = Chromium.launch();
    final ExchangeProcess exchange = ExchangeProcess.allInOne("page-money", "--no-demo", "--members", "1");
    private final List<String> markets = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService feeder = Executors.newSingleThreadScheduledExecutor();
    private Future<?> feeding;

    /** A user with play money, 1,000 of which are margin. */
    record Customer(RestClient client, String market) {
        JsonNode get(final String target) {
            return client.get("/api/v1/" + target).ok().json();
        }

        JsonNode post(final String target) {
            return client.post("/api/v1/" + target, Map.of()).ok().json();
        }

        /** The fields are those of a query. */
        JsonNode order(final String fields) {
            return post("order?market=" + market + "&" + fields);
        }

        int position() {
            return get("futures/account").findValues("position_quantity").stream().mapToInt(it -> it.asDecimal().intValue())
                .sum();
        }
    }

    void start() {
        exchange.up();
        final RestClient index = exchange.client(exchange.credentials().path(DemoSetup.FEEDER));
        feeding = feeder.scheduleWithFixedDelay(() -> markets.forEach(market -> index.post("/api/v1/admin/index",
            Map.of("market", market, "source", 1, "price", "100", "timestamp", System.currentTimeMillis() - 5))),
            0, 1, TimeUnit.SECONDS);
        markets.forEach(this::awaitIndex);
    }

    /** Stops the exchange until the next {@link #start}. */
    void stop() {
        feeding.cancel(false);
        exchange.down();
    }

    /** Lists a perpetual with steps of 1 and a leverage of 10, and returns its symbol. */
    String list() {
        return list("USDC");
    }

    String list(final String quote) {
        final String base = "P" + markets.size();
        final String market = base + "_" + quote + "-PERP";
        exchange.operator().post("/api/v1/admin/assets", Map.of("symbol", base, "decimals", 2)).ok();
        Await.until("the listing of " + market, PATIENCE, () -> exchange.operator().post("/api/v1/admin/perpetuals?base=" + base +
            "&tick_size=1&step_size=1&price=100&brackets=0:10:50000&source_weights=1&resume_ms=0&mark_clamp_bps=0&quote=" + quote,
            Map.of()).isOk());
        markets.add(market);
        awaitIndex(market);
        return market;
    }

    private void awaitIndex(final String market) {
        Await.until("the index of " + market, PATIENCE, () -> !RestClient.anonymous(exchange.url())
            .get("/api/v1/perpetuals?symbol=" + market).json().at("/0/is_index_stale").asBoolean(true));
    }

    Customer customer(final String market) {
        final Customer customer = new Customer(RestClient.anonymous(exchange.url()).newUser(), market);
        customer.post("futures/transfer?asset=USDC&amount=1000&idempotency_key=first");
        return customer;
    }

    Customer maker(final String market) {
        final Customer maker = customer(market);
        maker.post("futures/transfer?asset=USDC&amount=100000&idempotency_key=more");
        return maker;
    }

    /** Opens the page as this customer. The place is a market, or a page of the account such as {@code /wallet}. */
    Page open(final Customer customer, final String place, final Browser.NewContextOptions options) {
        final Page page = chromium.newPage(options);
        page.navigate(exchange.url() + "/favicon.svg");
        page.evaluate("(id) => localStorage.setItem('bourse.user', JSON.stringify(id))", customer.client().userId());
        page.navigate(exchange.url() + "/#" + place);
        assertThat(page.locator("#account")).containsText("Demo");
        return page;
    }

    /** Checks that a view fits a phone and a laptop, with the buttons of its dialog in sight, and leaves a picture of each. */
    static void look(final Page page, final String name) {
        for (final int width : List.of(390, 1_280)) {
            page.setViewportSize(width, 800);
            page.screenshot(new Page.ScreenshotOptions().setPath(
                Path.of(System.getProperty("bourse.target", "target"), "pages", name + "-" + width + ".png")));
            assertEquals(width, page.evaluate("document.documentElement.scrollWidth"), name + " is too wide");
            page.locator("dialog .pair button").all()
                .forEach(button -> assertThat(button).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(0.99)));
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(feeder::shutdownNow, exchange, chromium);
    }
}
