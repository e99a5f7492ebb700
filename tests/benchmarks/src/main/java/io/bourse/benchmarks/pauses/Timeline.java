package io.bourse.benchmarks.pauses;

import io.bourse.load.LoadGenerator;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** The requests of each tenth of a second, by the time at which they were due. It allocates nothing while it records. */
public final class Timeline implements LoadGenerator.Observer {
    static final long DURATION_NS_MAX = TimeUnit.HOURS.toNanos(12);
    public static final int SLOTS_PER_SECOND = 10;
    private static final long SLOT_NS = TimeUnit.SECONDS.toNanos(1) / SLOTS_PER_SECOND;

    private final long[] slowestNs = new long[(int) (2 * DURATION_NS_MAX / SLOT_NS)];
    private final int[] failed = new int[slowestNs.length];
    private final long startNs;
    private long answeredCount;

    public Timeline(final long startNs) {
        this.startNs = startNs;
    }

    @Override
    public synchronized void onResponse(final long dueNs, final long answeredNs, final boolean isAccepted) {
        final int slot = slot(dueNs);
        slowestNs[slot] = Math.max(slowestNs[slot], answeredNs - dueNs);
        failed[slot] += isAccepted ? 0 : 1;
        answeredCount++;
    }

    public int slot(final long timeNs) {
        return (int) ((timeNs - startNs) / SLOT_NS);
    }

    synchronized long answeredCount() {
        return answeredCount;
    }

    public synchronized double slowestMs(final int fromSlot, final int toSlot) {
        return Arrays.stream(slowestNs, fromSlot, toSlot).max().orElse(0) / 1e6;
    }

    public synchronized int failedCount(final int fromSlot, final int toSlot) {
        return Arrays.stream(failed, fromSlot, toSlot).sum();
    }
}
