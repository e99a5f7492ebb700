package io.bourse.benchmarks.pauses;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("benchmarks")
@Timeout(600)
final class MeasuredExchangeTest {
    @Test
    void shouldStopTheExchangeOfAnInterruptedBenchmark() throws IOException {
        final ProcessHandle leader;
        try (MeasuredExchange exchange = new MeasuredExchange(Path.of("../../bourse"), null)) {
            exchange.start(1);
            leader = exchange.leader().process().orElseThrow();
            Thread.currentThread().interrupt();
        }

        assertTrue(Thread.interrupted());
        assertFalse(leader.isAlive());
    }
}
