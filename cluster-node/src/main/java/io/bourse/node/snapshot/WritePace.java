package io.bourse.node.snapshot;

import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Spreads the writes of a snapshot over time. Syncing them in small portions is not enough: a disk may confirm a burst at once,
 * and hold up the syncs of the log seconds later, while it writes out its cache.
 */
final class WritePace {
    private static final long HOST_BYTES_PER_SECOND = 12_000_000;
    /** What remains after this time is not slowed down, so that the pace alone never makes a snapshot late. */
    private static final long DURATION_NS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final NanoClock clock;
    private final long bytesPerSecond;
    private final long deadlineNs;
    private long nextWriteNs;
    private long writtenLength;

    /** @param membersOnHost the members that share the rate, because their snapshots overlap */
    WritePace(final int membersOnHost, final NanoClock clock) {
        this.clock = clock;
        bytesPerSecond = HOST_BYTES_PER_SECOND / membersOnHost;
        nextWriteNs = clock.nanoTime();
        deadlineNs = nextWriteNs + DURATION_NS_MAX;
    }

    /** Takes the bytes that were written so far, and returns for how many nanoseconds the writer has to rest. */
    long onWritten(final long totalLength) {
        final long portionNs = (totalLength - writtenLength) * TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
        writtenLength = totalLength;
        // Time without writes earns no credit, because that would be spent in a burst.
        final long nowNs = clock.nanoTime();
        final long restNs = Math.max(0, Math.min(nextWriteNs + portionNs - nowNs, deadlineNs - nowNs));
        nextWriteNs = nowNs + restNs;
        return restNs;
    }
}
