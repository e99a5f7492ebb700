package io.bourse.system;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Waits for conditions instead of fixed times. */
final class Await {
    private static final long PAUSE_MIN_NS = 40_000_000L;
    private static final long PAUSE_MAX_NS = 250_000_000L;
    /** A pause is this part of the time waited so far, so that asking takes little from the processes that must answer. */
    private static final int PAUSE_DIVISOR = 10;

    private Await() {
    }

    /**
     * Returns once the condition holds. If the condition throws, it is retried; the last exception is reported after the
     * deadline.
     */
    static void until(final String what, final Duration deadline, final Callable<Boolean> condition) {
        final long startNs = System.nanoTime();
        Throwable last = null;
        do {
            try {
                if (condition.call()) {
                    return;
                }
                last = null;
            } catch (final Exception | AssertionError ex) {
                last = ex;
            }
            pause(Math.clamp((System.nanoTime() - startNs) / PAUSE_DIVISOR, PAUSE_MIN_NS, PAUSE_MAX_NS));
        } while (System.nanoTime() - startNs < deadline.toNanos());
        throw new AssertionError("waited " + deadline + " in vain for: " + what, last);
    }

    /** Like {@link #until}, for the first result that is not null. */
    static <T> T value(final String what, final Duration deadline, final Callable<T> source) {
        final AtomicReference<T> value = new AtomicReference<>();
        until(what, deadline, () -> {
            value.set(source.call());
            return value.get() != null;
        });
        return value.get();
    }

    /** Sleeps for about this time. For pacing a load only, never to wait for a result. */
    static void pause(final long ns) {
        LockSupport.parkNanos(ns);
        if (Thread.currentThread().isInterrupted()) {
            throw new AssertionError("interrupted: the time limit of the test has passed");
        }
    }
}
