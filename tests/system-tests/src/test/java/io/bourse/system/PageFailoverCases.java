package io.bourse.system;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.bourse.system.TraderPage.desktop;
import static io.bourse.system.TraderPage.enter;
import static io.bourse.system.TraderPage.notices;
import static io.bourse.system.TraderPage.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests that a trader on the web page can trade on while processes of the exchange are killed. */
abstract class PageFailoverCases {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void shouldTradeOnWhenTheLeaderAndTheGatewayAreKilled() throws IOException {
        final ExchangeProcess exchange = FailoverSystemTest.exchange();
        try (Chromium chromium = Chromium.launch()) {
            PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE.toMillis());
            Await.until("all members", PATIENCE, () ->
                ClusterStatus.members(exchange, "role").stream().allMatch(role -> role.matches("LEADER|FOLLOWER")));
            final Page page = TraderPage.open(chromium, exchange.url() + "/#ETH_USDT", desktop());
            enter(page, "Buy", "3300", "1");
            assertThat(orders(page)).hasCount(1);

            exchange.command("kill-leader").ok();
            enter(page, "Buy", "3300.01", "1");
            assertThat(orders(page)).hasCount(2);
            assertThat(page.locator("#problem")).isEmpty();
            assertThat(page.locator(".notice.bad")).hasCount(0);

            final Page operator = OperatorPage.asAdmin(chromium, exchange);
            OperatorPage.open(operator, "Cluster");
            assertThat(OperatorPage.row(operator, "down: ")).hasCount(1);
            assertThat(OperatorPage.row(operator, "follower")).hasCount(1);
            assertThat(OperatorPage.row(operator, "leader")).hasCount(1);

            exchange.kill("gateway");
            assertThat(page.locator(".banner")).containsText("Not live");
            assertThat(page.locator(".banner")).isHidden();
            enter(page, "Buy", "3300.02", "1");
            assertThat(orders(page)).hasCount(3);
            assertThat(notices(page)).containsText("waits in the market");
            Await.until("the last order in PostgreSQL", PATIENCE,
                () -> exchange.database().number("select count(*) from orders_view where price = 3300.02") > 0);
            assertEquals(3, exchange.database().number("select count(*) from orders_view where symbol = 'ETH_USDT'"));
            // The browser logs requests that met no gateway, or no leader.
            final List<String> messages = chromium.closePages();
            assertTrue(messages.stream().allMatch(message -> message.matches("error: (Failed to load resource|WebSocket).*")),
                messages::toString);
        }
    }
}
