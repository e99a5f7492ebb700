package io.bourse.benchmarks.pauses;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.process.Progress;
import io.bourse.load.LoadMarket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("benchmarks")
@Timeout(300)
final class PopulationTest {
    @Test
    void shouldOpenEveryPositionOnceAfterAStaleIndex() throws Exception {
        try (MeasuredExchange exchange = new MeasuredExchange(Path.of("../../bourse"), null)) {
            exchange.start(1);
            final RestClient visitor = RestClient.anonymous(exchange.httpUrl());
            final DemoSetup setup = new DemoSetup(visitor, DemoCredentials.open(exchange.folder().credentials()));
            setup.listPerpetual(Map.of());
            exchange.awaitSettled();
            final Path data = exchange.folder().root();
            final Population population = new Population(LoadMarket.of(data, Population.MARKET.symbol()),
                LoadMarket.of(data, DemoMarket.PERPETUAL.symbol()).instrument(), new Progress(System.err));
            final FutureTask<Void> growth = new FutureTask<>(() -> {
                population.growTo(60);
                return null;
            });
            Thread.ofPlatform().daemon().start(growth);
            assertThrows(TimeoutException.class, () -> growth.get(8, TimeUnit.SECONDS), "no index was reported yet");

            MeasuredExchange.await("the exchange has grown", () -> {
                assertTrue(setup.reportIndex(DemoMarket.PERPETUAL, DemoMarket.PERPETUAL.startTicks()).isOk());
                return growth.isDone();
            });
            growth.get();
            MeasuredExchange.await("three buyers have one lot each",
                () -> "0.003".equals(visitor.get("/api/v1/perpetuals").json().findPath("open_interest").asString()));
            final JsonNode book = visitor.get("/api/v1/depth?symbol=" + DemoMarket.PERPETUAL.symbol()).json();
            assertEquals("[]", book.path("bids").toString());
        }
    }
}
