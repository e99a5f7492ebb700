package io.bourse.deploy.demo;

import io.bourse.persistence.admin.PastBars.Bar;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SimulatedBarsTest {
    private static final long MINUTE_MS = 60_000;
    private static final long DAY_MS = 24 * 60 * MINUTE_MS;

    @Test
    void shouldLeadToThePriceAtWhichTheMarketOpens() {
        final long endMs = Instant.parse("2026-12-17T22:35:20Z").toEpochMilli();
        for (final DemoMarket market : DemoMarket.all()) {
            final List<Bar> bars = SimulatedBars.of(market, new Random(Seeds.seed()), endMs);
            assertEquals(market.startTicks(), bars.getLast().closeTicks());
            assertEquals(Instant.parse("2026-12-17T22:34:00Z").toEpochMilli(), bars.getLast().startMs());
            assertTrue(bars.getFirst().startMs() < endMs - 180 * DAY_MS);
            for (int i = 1; i < bars.size(); i++) {
                final Bar bar = bars.get(i);
                assertEquals(bars.get(i - 1).closeTicks(), bar.openTicks());
                assertTrue(bar.startMs() > bars.get(i - 1).startMs() && bar.startMs() % MINUTE_MS == 0);
                assertTrue(bar.lowTicks() >= 1 && bar.lowTicks() <= Math.min(bar.openTicks(), bar.closeTicks()));
                assertTrue(bar.highTicks() >= Math.max(bar.openTicks(), bar.closeTicks()) && bar.volumeLots() > 0);
            }
            final long minutesOfTheLastDay = bars.stream().filter(bar -> bar.startMs() >= endMs - DAY_MS).count();
            assertTrue(minutesOfTheLastDay >= 24 * 60 - 1, "minutes: " + minutesOfTheLastDay);
        }
    }
}
