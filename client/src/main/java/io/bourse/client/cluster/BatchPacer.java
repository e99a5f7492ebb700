package io.bourse.client.cluster;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the waiting messages are sent. A commit costs the members nearly the same whatever its size, so a batch is held
 * while several earlier commands have no response, and grows with the load. A lone request never waits.
 */
final class BatchPacer {
    /** Members that are far away or slow still get a batch after this time, so that several can be in flight. */
    static final long HOLD_NS_MAX = TimeUnit.MILLISECONDS.toNanos(3);
    /** With fewer commands in flight, the load is too low for a larger batch to save more than its wait costs. */
    private static final int IN_FLIGHT_MIN = 3;
    /** HTTP requests arrive one by one. After a batch of this many, the next one is held for the full time. */
    private static final int BUSY_BATCH_MIN = 8;

    private long earlierSequence;
    private long sentSequence;
    private long sentNs;

    /** @param lastSequence of the newest command in the batch, or in an earlier one */
    void onSent(final long lastSequence, final long nowNs) {
        earlierSequence = sentSequence;
        sentSequence = lastSequence;
        sentNs = nowNs;
    }

    /** @param numberedSequence of the newest command of a client session, which never waits for HTTP requests to gather */
    boolean isDue(final long answeredSequence, final long numberedSequence, final long nowNs) {
        final boolean isGathering = sentSequence - earlierSequence >= BUSY_BATCH_MIN && numberedSequence <= earlierSequence;
        return sentSequence - answeredSequence < IN_FLIGHT_MIN && !isGathering || nowNs - sentNs >= HOLD_NS_MAX;
    }
}
