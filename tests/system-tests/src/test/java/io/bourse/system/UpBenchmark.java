package io.bourse.system;

import io.bourse.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code ./bourse up} costs and how fast it recovers. It needs an idle machine, and runs only when it is named. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("benchmarks")
final class UpBenchmark {
    private static final int IDLE_CPU_LIMIT_PERCENT = 15;
    private static final long IDLE_WINDOW_MS = 4_000;
    private static final int IDLE_WINDOWS_MAX = 30;
    private static final long SERVES_AGAIN_LIMIT_MS = 10_000;
    private static final long WARM_START_LIMIT_MS = 40_000;

    @Test
    void shouldIdleCheaplyAndRecoverQuickly() {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("up-benchmark", "--no-demo")) {
            exchange.up();
            final long servesAgainMs = ExchangeProcess.assertServeAfterPause(exchange);
            exchange.killAll();
            final long warmMs = exchange.up();
            Figures.note("./bourse up --no-demo: warm start after SIGKILL " + warmMs + " ms");

            assertAll(
                () -> assertTrue(servesAgainMs <= SERVES_AGAIN_LIMIT_MS, "serves only " + servesAgainMs + " ms after a pause"),
                () -> assertTrue(warmMs <= WARM_START_LIMIT_MS, "the warm start took " + warmMs + " ms"),
                () -> assertIdlesCheaply(exchange));
        }
    }

    /**
     * One window within the limit is sufficient. An idle exchange does the same work in each window. The measurements differ
     * because of the end of the startup, such as JIT compilation, and because of other load on the machine, which can double
     * the time for the same work. An exchange that uses too much exceeds the limit in every window.
     */
    private static void assertIdlesCheaply(final ExchangeProcess exchange) {
        final StringBuilder windows = new StringBuilder();
        long percent = Long.MAX_VALUE;
        for (int i = 0; i < IDLE_WINDOWS_MAX && percent > IDLE_CPU_LIMIT_PERCENT; i++) {
            final long startNs = System.nanoTime();
            final long cpuBeforeMs = exchange.processes().cpuMs();
            final Map<String, Long> before = exchange.processes().cpuMsByThread();
            Await.until("the end of the idle window", Duration.ofMillis(2 * IDLE_WINDOW_MS),
                () -> System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(IDLE_WINDOW_MS));
            final long cpuMs = exchange.processes().cpuMs() - cpuBeforeMs;
            percent = 100 * cpuMs / TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            windows.append(percent).append(" %, ms by thread:");
            exchange.processes().cpuMsByThread().forEach((thread, ms) -> {
                final long usedMs = ms - before.getOrDefault(thread, 0L);
                windows.append(usedMs > 0 ? " " + thread + " " + usedMs : "");
            });
            windows.append('\n');
        }
        final long mebibytes = exchange.processes().residentBytes() / (1024 * 1024);
        Figures.note("./bourse up --no-demo, idle: " + percent + " % of one core, " + mebibytes + " MiB in " +
            exchange.processes().alive().size() + " processes; windows: " + windows);
        assertTrue(percent <= IDLE_CPU_LIMIT_PERCENT, () -> "idle costs more of a core than allowed: " + windows);
    }
}
