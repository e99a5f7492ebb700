package io.bourse.persistence.write;

import io.bourse.client.WritePacer;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a batch that is not full is written. Each transaction writes all changed open blocks again, so transactions become
 * rarer as they become slower. With a commit interval of 20 ms, one that took 5 ms is followed by the next after 50 ms, one of
 * 40 ms after 200 ms, and one of 150 ms after 600 ms.
 */
final class CommitPacer {
    private static final int COMMIT_INTERVALS_MAX = 10;
    /** While events keep arriving, transactions take at most a quarter of the time, until the following limits are reached. */
    private static final int BUSY_INTERVAL_PER_DURATION = 4;
    private static final int BUSY_COMMIT_INTERVALS_MAX = 40;
    /** This is far below the two seconds for which a gateway waits for history. */
    private static final long BUSY_INTERVAL_NS_MAX = TimeUnit.MILLISECONDS.toNanos(800);
    /** After a longer gap between events, waiting is unlikely to make the batch larger. */
    private static final long BUSY_GAP_NS_MAX = TimeUnit.MILLISECONDS.toNanos(60);

    private final WritePacer pacer;
    private final long commitIntervalNs;
    private final long busyIntervalNsMax;
    private long busyUntilNs;
    private long newestEventNs;

    CommitPacer(final long commitIntervalNs, final long nowNs) {
        this.commitIntervalNs = commitIntervalNs;
        pacer = new WritePacer(COMMIT_INTERVALS_MAX * commitIntervalNs);
        busyIntervalNsMax = Math.min(BUSY_COMMIT_INTERVALS_MAX * commitIntervalNs, BUSY_INTERVAL_NS_MAX);
        busyUntilNs = nowNs;
    }

    void onEvents(final long nowNs) {
        newestEventNs = nowNs;
    }

    void onWrite(final long beganNs, final long endedNs) {
        pacer.onWrite(beganNs, endedNs);
        busyUntilNs = beganNs + Math.min(BUSY_INTERVAL_PER_DURATION * (endedNs - beganNs), busyIntervalNsMax);
    }

    boolean isDue(final long batchBeganNs, final long nowNs) {
        final boolean isBusy = nowNs - busyUntilNs < 0 && nowNs - newestEventNs <= BUSY_GAP_NS_MAX;
        return nowNs - batchBeganNs >= commitIntervalNs && pacer.isDue(nowNs) && !isBusy;
    }
}
