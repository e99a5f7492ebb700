package io.bourse.media;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Idle strategy for consumers that benefit from large batches, such as database writers. It pauses after every duty cycle
 * with less than a full batch, so that events accumulate. A consumer that is notified of each event would handle events one
 * by one and use several times the processor time per event.
 */
public final class BatchingIdleStrategy implements IdleStrategy {
    /** Pause after a duty cycle with work, in ns. */
    static final long PAUSE_NS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
    /** Longest pause, in ns, after several duty cycles without work. */
    private static final long PAUSE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    private final int fullBatch;
    private long pauseNs = PAUSE_NS_MIN;

    /** @param fullBatch work count from which on the agent continues without a pause */
    public BatchingIdleStrategy(final int fullBatch) {
        this.fullBatch = fullBatch;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        }
        if (workCount < fullBatch) {
            idle();
        }
    }

    @Override
    public void idle() {
        LockSupport.parkNanos(pauseNs);
        pauseNs = Math.min(2 * pauseNs, PAUSE_NS_MAX);
    }

    @Override
    public void reset() {
        pauseNs = PAUSE_NS_MIN;
    }
}
