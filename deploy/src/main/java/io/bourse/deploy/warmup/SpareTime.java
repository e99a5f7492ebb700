package io.bourse.deploy.warmup;

import java.time.Duration;

/** Measures whether the machine has the processor time that a warm-up needs to get anywhere within its limit. */
final class SpareTime {
    private static final Duration TRIAL = Duration.ofMillis(400);

    private SpareTime() {
    }

    /** Works for a moment, and returns whether this process got half a core. It is true if the system does not tell. */
    static boolean isEnough() {
        final ProcessHandle process = ProcessHandle.current();
        return process.info().totalCpuDuration().map(before -> {
            final long beginNs = System.nanoTime();
            while (System.nanoTime() - beginNs < TRIAL.toNanos()) {
                Thread.onSpinWait();
            }
            final Duration used = process.info().totalCpuDuration().orElseThrow().minus(before);
            return 2 * used.toNanos() >= System.nanoTime() - beginNs;
        }).orElse(true);
    }
}
