package io.bourse.client.cluster;

/**
 * Estimates the engine's time from the times in the cluster's responses. A timeout of this process becomes a deadline in the
 * engine's time, so it has the same length however far the wall clocks of gateway and leader are apart. Used by one thread.
 */
final class EngineClock {
    private static final long UNKNOWN = Long.MIN_VALUE;

    /** The engine's time minus the monotonic time of this process. */
    private long offsetNs = UNKNOWN;

    /** The log has reached a time. The message may have waited for long, so it can only move the estimate forward. */
    void onReached(final long timestampNs, final long nowNs) {
        offsetNs = Math.max(offsetNs, timestampNs - nowNs);
    }

    /** The engine had a time between a request at {@code askedNs} and its response now. This bounds the estimate both ways. */
    void onResponse(final long timestampNs, final long askedNs, final long nowNs) {
        onReached(timestampNs, nowNs);
        offsetNs = Math.min(offsetNs, timestampNs - askedNs);
    }

    /** The engine's time, in ns since the epoch, at a monotonic time of this process. It needs an earlier response. */
    long at(final long monotonicNs) {
        return monotonicNs + offsetNs;
    }
}
