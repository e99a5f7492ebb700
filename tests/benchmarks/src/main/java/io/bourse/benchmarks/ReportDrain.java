package io.bourse.benchmarks;

import io.bourse.load.BookReports;

import java.util.concurrent.locks.LockSupport;

/** The thread that drains the ring and passes every report to the sink of the current run. */
final class ReportDrain implements AutoCloseable {
    /**
     * Sleep time when the ring is empty, equal to a few dozen messages. Each poll takes the cache line of the position
     * from the producer, and two virtual processors may share one core, of which a spinning thread would use half.
     */
    private static final long EMPTY_SLEEP_NS = 20_000;

    private final ReportRing ring;
    private final Thread thread;
    private volatile BookReports sink;

    ReportDrain(final ReportRing ring) {
        this.ring = ring;
        thread = Thread.ofPlatform().name("report-drain").daemon().start(this::run);
    }

    /** Returns when the sink has received all reports of a run. */
    void receive(final BookReports newSink, final Runnable run) {
        sink = newSink;
        run.run();
        while (ring.backlog() > 0) {
            if (!thread.isAlive()) {
                throw new IllegalStateException("the drain has failed");
            }
            Thread.yield();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        while (!Thread.interrupted()) {
            if (!ring.drain(() -> sink)) {
                LockSupport.parkNanos(EMPTY_SLEEP_NS);
            }
        }
    }
}
