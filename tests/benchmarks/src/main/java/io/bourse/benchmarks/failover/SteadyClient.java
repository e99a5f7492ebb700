package io.bourse.benchmarks.failover;

import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A user with a thread of its own. Its requests are due at a fixed rate, and each is timed from when it was due. */
abstract class SteadyClient implements AutoCloseable {
    private final Thread thread = Thread.ofPlatform().daemon().name("bench-client").unstarted(this::runToEnd);
    private final AtomicLong cancelledQuoteCount = new AtomicLong();
    private final LoadGenerator.Observer observer;
    private final long intervalNs;
    private long nextDueNs;
    private volatile long answeredDueNs = System.nanoTime();
    private volatile boolean isClosed;
    private volatile Exception failure;

    SteadyClient(final int perSecond, final LoadGenerator.Observer observer) {
        this.observer = observer;
        intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
    }

    /** Sends and receives until {@link #isClosed}. */
    abstract void run() throws IOException;

    final void start() {
        nextDueNs = System.nanoTime();
        thread.start();
    }

    /** Whether a request that was due after this time has its response. Any thread may call this. */
    final boolean hasResponseAfter(final long timeNs) {
        if (failure != null) {
            throw new LoadException("a client has failed: " + failure, failure);
        }
        return answeredDueNs - timeNs > 0;
    }

    /** The sides of quotes that the exchange has cancelled so far. Any thread may call this. */
    final long cancelledQuoteCount() {
        return cancelledQuoteCount.get();
    }

    @Override
    public final void close() {
        isClosed = true;
    }

    /** Waits for the last response after {@link #close}. */
    final void awaitEnd() {
        MeasuredExchange.await("a client has ended", () -> !thread.isAlive());
    }

    final boolean isClosed() {
        return isClosed;
    }

    /** The time until the next request is due; 0 if it is. */
    final long waitNs() {
        return Math.max(0, nextDueNs - System.nanoTime());
    }

    /** Returns when the next request is due, and makes the one after it the next. */
    final long takeDueNs() {
        nextDueNs += intervalNs;
        return nextDueNs - intervalNs;
    }

    final void onResponse(final long dueNs, final boolean isAccepted) {
        observer.onResponse(dueNs, System.nanoTime(), isAccepted);
        answeredDueNs = dueNs;
    }

    final void onQuoteCancelled() {
        cancelledQuoteCount.incrementAndGet();
    }

    private void runToEnd() {
        try {
            run();
        } catch (final IOException | RuntimeException e) {
            failure = e;
        }
    }
}
