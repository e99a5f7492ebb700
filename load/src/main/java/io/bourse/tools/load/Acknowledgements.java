package io.bourse.tools.load;

import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

import java.util.Arrays;

/** All acknowledgements of a load test in order of arrival, with times of {@link System#nanoTime}. Thread-safe. */
public final class Acknowledgements {
    /**
     * Summary of the acknowledgements in an interval.
     *
     * @param count    number of acknowledgements
     * @param medianNs median time from when a request was due to its acknowledgement; 0 without acknowledgements
     * @param p99Ns    99th percentile of this time
     */
    public record Summary(int count, long medianNs, long p99Ns) {
    }

    private final LongArrayList dueNs = new LongArrayList();
    private final LongArrayList arrivedNs = new LongArrayList();
    private final LongHashSet orderIds = new LongHashSet();
    private long refused;

    synchronized void onAnswer(final long due, final long arrived, final boolean isAccepted, final long orderId) {
        if (!isAccepted) {
            refused++;
            return;
        }
        dueNs.addLong(due);
        arrivedNs.addLong(arrived);
        if (orderId != 0) {
            orderIds.add(orderId);
        }
    }

    /** Summary of the acknowledgements that arrived from {@code fromNs} (inclusive) to {@code toNs} (exclusive). */
    public synchronized Summary between(final long fromNs, final long toNs) {
        final int from = firstSince(fromNs);
        final int to = firstSince(toNs);
        if (from >= to) {
            return new Summary(0, 0, 0);
        }
        final long[] latencies = new long[to - from];
        for (int i = from; i < to; i++) {
            latencies[i - from] = arrivedNs.getLong(i) - dueNs.getLong(i);
        }
        Arrays.sort(latencies);
        return new Summary(latencies.length, latencies[latencies.length / 2], latencies[latencies.length * 99 / 100]);
    }

    /** Arrival of the first acknowledgement of a request that was due after a time; 0 if there is none yet. */
    public synchronized long firstToRequestAfter(final long timeNs) {
        for (int i = firstSince(timeNs); i < arrivedNs.size(); i++) {
            if (dueNs.getLong(i) - timeNs > 0) {
                return arrivedNs.getLong(i);
            }
        }
        return 0;
    }

    /** Longest time between two consecutive acknowledgements, of which the later one arrived since a time, in ns. */
    public synchronized long longestGapNs(final long fromNs) {
        long longestNs = 0;
        for (int i = Math.max(1, firstSince(fromNs)); i < arrivedNs.size(); i++) {
            longestNs = Math.max(longestNs, arrivedNs.getLong(i) - arrivedNs.getLong(i - 1));
        }
        return longestNs;
    }

    /** Number of rejected requests. */
    public synchronized long refused() {
        return refused;
    }

    /** Ids of the acknowledged orders. */
    synchronized LongHashSet orderIds() {
        final LongHashSet copy = new LongHashSet();
        copy.addAll(orderIds);
        return copy;
    }

    /** Index of the first acknowledgement that arrived at or after a time. */
    private int firstSince(final long timeNs) {
        int low = 0;
        int high = arrivedNs.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (arrivedNs.getLong(middle) - timeNs < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
