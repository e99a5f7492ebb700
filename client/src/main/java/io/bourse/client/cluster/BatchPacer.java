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

    private long sentSequence;
    private long sentNs;

    /** @param lastSequence of the newest command in the batch, or in an earlier one */
    void onSent(final long lastSequence, final long nowNs) {
        sentSequence = lastSequence;
        sentNs = nowNs;
    }

    boolean isDue(final long answeredSequence, final long nowNs) {
        return sentSequence - answeredSequence < IN_FLIGHT_MIN || nowNs - sentNs >= HOLD_NS_MAX;
    }
}
