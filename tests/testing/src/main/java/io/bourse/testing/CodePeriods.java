package io.bourse.testing;

import java.time.Duration;

/** The periods of 30 seconds in which an authenticator app shows one code. */
public final class CodePeriods {
    private static final long PERIOD_MS = 30_000;
    /** The time that a test has to send a code. */
    private static final long MARGIN_MS = 10_000;

    private CodePeriods() {
    }

    /**
     * Returns a time in the previous period. A gateway accepts its code only until the present period ends, so this first lets a
     * period run out that is nearly over.
     */
    public static long awaitPreviousMs() {
        final long remainingMs = PERIOD_MS - System.currentTimeMillis() % PERIOD_MS;
        if (remainingMs < MARGIN_MS) {
            sleep(Duration.ofMillis(remainingMs + 1));
        }
        return System.currentTimeMillis() - PERIOD_MS;
    }

    private static void sleep(final Duration time) {
        try {
            Thread.sleep(time);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The time limit of the test has passed.", interrupted);
        }
    }
}
