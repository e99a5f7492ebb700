package io.bourse.gateway.trading.catalogue;

import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Records the progress of the event stream over time, to detect projections that lag behind. */
public final class Freshness implements ClusterEventListener {
    /** A projection is stale if it lacks an event that is older than this. */
    public static final long LAG_MAX_MS = 5_000;

    private static final int SAMPLES = 16;
    private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final long[] sequences = new long[SAMPLES];
    private final long[] timesNs = new long[SAMPLES];
    private int count;
    private long lastSampleNs;
    private long lastEventNs;
    private long firstSequence;
    private long logPosition;
    private final AtomicLong eventSequence = new AtomicLong();

    /** The lock and the clock are needed only once for all events of a log entry. */
    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long sequence = EventFrame.eventSequence(buffer, offset);
        if (EventFrame.logPosition(buffer, offset) != logPosition) {
            logPosition = EventFrame.logPosition(buffer, offset);
            sample(sequence);
        }
        eventSequence.setRelease(sequence);
    }

    private synchronized void sample(final long sequence) {
        if (count == 0) {
            firstSequence = sequence;
        }
        final long nowNs = System.nanoTime();
        lastEventNs = nowNs;
        if (count == 0 || nowNs - lastSampleNs >= SAMPLE_NS) {
            sequences[count % SAMPLES] = sequence;
            timesNs[count % SAMPLES] = nowNs;
            lastSampleNs = nowNs;
            count++;
        }
    }

    /** Whether a projection is up to date that has applied the events up to this one. */
    public synchronized boolean isFresh(final long appliedEventSequence) {
        // Events from before the start of this gateway may be of any age, for example after a restore.
        if (appliedEventSequence < firstSequence - 1) {
            return false;
        }
        if (appliedEventSequence >= eventSequence.get()) {
            return true;
        }
        final long nowNs = System.nanoTime();
        for (int i = 0; i < Math.min(count, SAMPLES); i++) {
            if (nowNs - timesNs[i] > TimeUnit.MILLISECONDS.toNanos(LAG_MAX_MS) && appliedEventSequence < sequences[i]) {
                return false;
            }
        }
        // The newest events may have no sample.
        return nowNs - lastEventNs <= TimeUnit.MILLISECONDS.toNanos(LAG_MAX_MS);
    }

    /** Sequence of the newest event; 0 before the first. */
    public long eventSequence() {
        return eventSequence.get();
    }
}
