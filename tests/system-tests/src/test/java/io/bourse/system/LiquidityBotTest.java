package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.LiquidityBot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The book that the first visitor of a demo sees. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("operations")
final class LiquidityBotTest {
    private static final double LARGEST_TRADE_OF_BOT = 0.25;

    @Test
    void shouldOpenThePerpetualWithATightSpreadThatNoTradeOfTheBotClears() throws IOException, InterruptedException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("bot", "--members", "1", "--no-demo")) {
            exchange.up();
            final DemoSetup setup = exchange.furnish();
            setup.openPerpetual();
            final RestClient anybody = RestClient.anonymous(exchange.url());

            // At the beginning of a second, the first mark price is furthest away.
            Thread.sleep(1_000 - System.currentTimeMillis() % 1_000);
            // The bot ends before the perpetual has its first turn.
            new LiquidityBot(setup, DemoMarket.PERPETUAL).start().close();

            Await.until("a spread below 2 USDC", Duration.ofSeconds(30), () -> isTight(best(anybody)));
            final JsonNode best = best(anybody);
            assertTrue(best.required("bidQty").asDouble() > LARGEST_TRADE_OF_BOT, best.toString());
            assertTrue(best.required("askQty").asDouble() > LARGEST_TRADE_OF_BOT, best.toString());
        }
    }

    private static JsonNode best(final RestClient anybody) {
        return anybody.get("/fapi/v1/ticker/bookTicker?symbol=BTCUSDC").ok().json();
    }

    private static boolean isTight(final JsonNode best) {
        final double spread = best.required("askPrice").asDouble() - best.required("bidPrice").asDouble();
        return spread > 0 && spread < 2;
    }
}
