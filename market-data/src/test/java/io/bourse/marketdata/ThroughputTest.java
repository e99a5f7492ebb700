package io.bourse.marketdata;

import io.bourse.Figures;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Random;

import static io.bourse.marketdata.Await.await;
import static io.bourse.marketdata.TestStream.SOL_USDC;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Judges by processor time, which other load on the machine does not stretch. The rate by the clock is only a figure. */
class ThroughputTest {
    private static final int COMMANDS = Integer.getInteger("commands", 30_000);
    private static final long EVENTS_PER_PROCESSOR_SECOND_MIN = 2_000;

    @Test
    void shouldCatchUpWithThousandsOfEventsASecond(@TempDir final Path directory) {
        final TestStream stream = TestStream.ofDemoMarkets(7, 1_760_000_040_000L);
        final Random random = new Random(Seeds.seed());
        try (TestRedis redis = new TestRedis(directory);
            MarketDataReader reader = MarketDataReader.connect(redis.url());
            RunningMarketData marketData = new RunningMarketData(stream, redis.url())) {
            await(marketData + " follows", () -> reader.appliedEventSequence() == stream.eventSequence());
            // Hold back all events, so that the agent then reads consecutive batches at full speed.
            stream.hold();
            for (int i = 0; i < COMMANDS; i++) {
                stream.randomCommand(random, SOL_USDC, () -> { });
            }
            final long before = reader.appliedEventSequence();
            final long beginNs = System.nanoTime();
            final long processorBeginNs = processorNs();
            stream.release();
            await("caught up", () -> reader.appliedEventSequence() == stream.eventSequence());
            final double seconds = (System.nanoTime() - beginNs) / 1e9;
            final long events = stream.eventSequence() - before;
            final long rate = Math.round(events * 1e9 / (processorNs() - processorBeginNs));
            Figures.note("market-data catches up with " + Math.round(events / seconds) + " events/s");
            assertTrue(rate > EVENTS_PER_PROCESSOR_SECOND_MIN, rate + " events in a second of processor time");
        }
    }

    private static long processorNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
