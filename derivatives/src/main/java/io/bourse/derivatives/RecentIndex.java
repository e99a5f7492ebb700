package io.bourse.derivatives;

import java.util.concurrent.TimeUnit;

/**
 * The highest and the lowest index of the present five minutes, and of the last such period before them that had an index.
 * Only {@link EarlierMarket} uses them, but they are part of the snapshot.
 */
final class RecentIndex {
    private static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(5);

    long period;
    long highTicks;
    long lowTicks;
    long formerHighTicks;
    long formerLowTicks;

    void add(final long indexTicks, final long nowNs) {
        final boolean isFirst = highTicks == 0;
        if (isFirst || nowNs / PERIOD_NS != period) {
            period = nowNs / PERIOD_NS;
            formerHighTicks = isFirst ? indexTicks : highTicks;
            formerLowTicks = isFirst ? indexTicks : lowTicks;
            highTicks = indexTicks;
            lowTicks = indexTicks;
        }
        highTicks = Math.max(highTicks, indexTicks);
        lowTicks = Math.min(lowTicks, indexTicks);
    }

    /** How far the index has moved against a position of these lots. */
    long adverseTicks(final long lots, final long indexTicks) {
        return lots > 0 ? Math.max(highTicks, formerHighTicks) - indexTicks : indexTicks - Math.min(lowTicks, formerLowTicks);
    }
}
