package io.bourse.derivatives;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** The last observation of each source of a market, and the index on which they agree. Prices are ticks. */
class IndexSources {
    /** The results of {@link #index} that are no price. */
    static final long TOO_FEW = 0;
    static final long DISPUTED = -1;
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(10);
    /** Venues part in a crash. Beyond this distance between the two in the middle, nobody can tell which is right. */
    private static final long SPLIT_MAX_BASIS_POINTS = 500;
    /** Several sources can move the index at once by this many times as much as a lone one. */
    private static final int CONFIRMED_JUMP_FACTOR = 3;

    final long[] ticks = new long[Terms.SOURCES_MAX];
    final long[] timesNs = new long[Terms.SOURCES_MAX];

    private final long[] sorted = new long[Terms.SOURCES_MAX];

    /** A dispute gives no index. One that lasts makes the market stale, and a move of any size can then begin to last. */
    long index(final Market market, final long nowNs) {
        final Terms terms = market.terms;
        final int count = sortFresh(terms, nowNs);
        if (count < terms.get(Term.SOURCES_MIN)) {
            return TOO_FEW;
        }
        final long doubledMedian = sorted[(count - 1) / 2] + sorted[count / 2];
        final long doubledTolerance = doubledTolerance(market, doubledMedian);
        long sum = 0;
        long weight = 0;
        int nearCount = 0;
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            if (isFresh(terms, source, nowNs) && Math.abs(2 * ticks[source] - doubledMedian) <= doubledTolerance) {
                sum += ticks[source] * terms.weight(source);
                weight += terms.weight(source);
                nearCount++;
            }
        }
        final long index = count - nearCount > 1 ? Wide.nearest(doubledMedian, 1, 2) : Wide.nearest(sum, 1, weight);
        return confirm(market, index, count, nearCount);
    }

    /** Sources that round to neighbouring ticks agree, however coarse the ticks are. */
    long doubledTolerance(final Market market, final long doubledMedian) {
        return Math.max(1, market.safeguards.distanceTicks(Safeguard.INDEX_TOLERANCE_BASIS_POINTS, doubledMedian));
    }

    long confirm(final Market market, final long index, final int count, final int nearCount) {
        if (count == 1) {
            return isJump(market, market.prices.indexTicks, index, 1) ? DISPUTED : index;
        }
        final long confirmed = nearCount > 1 ? index : confirmedMove(market, sorted[(count - 1) / 2], sorted[count / 2]);
        return isJump(market, market.prices.agreedTicks, confirmed, CONFIRMED_JUMP_FACTOR) ? DISPUTED : confirmed;
    }

    /** The last index moves as far as a majority of the sources confirms. For an odd number of them, that is their median. */
    private static long confirmedMove(final Market market, final long lowMiddle, final long highMiddle) {
        final long last = market.prices.indexTicks;
        final long index = Math.clamp(last, lowMiddle, highMiddle);
        final boolean isSplit = highMiddle - lowMiddle > Math.max(1, lowMiddle * SPLIT_MAX_BASIS_POINTS / Wide.BASIS_POINTS);
        return isSplit && (index == last || last == 0) ? DISPUTED : index;
    }

    /** Reports count for 10 seconds, which must not make a moment of nonsense last. */
    void forget(final Market market) {
        Arrays.fill(ticks, 0);
    }

    boolean isFresh(final Terms terms, final int source, final long nowNs) {
        return terms.weight(source) > 0 && ticks[source] > 0 && nowNs - timesNs[source] <= FRESH_NS;
    }

    private int sortFresh(final Terms terms, final long nowNs) {
        int count = 0;
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            if (isFresh(terms, source, nowNs)) {
                sorted[count] = ticks[source];
                count++;
            }
        }
        Arrays.sort(sorted, 0, count);
        return count;
    }

    static boolean isJump(final Market market, final long last, final long index, final int factor) {
        final boolean isLimited = last != 0 && market.safeguards.get(Safeguard.INDEX_JUMP_BASIS_POINTS) != 0;
        return isLimited && Math.abs(index - last) > factor * Math.max(1,
            market.safeguards.distanceTicks(Safeguard.INDEX_JUMP_BASIS_POINTS, last));
    }
}
