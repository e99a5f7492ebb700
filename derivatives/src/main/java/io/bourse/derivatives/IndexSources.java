package io.bourse.derivatives;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** The last observation of each source of a market, and the index on which they agree. Prices are ticks. */
final class IndexSources {
    /** The results of {@link #index} that are no price. */
    static final long TOO_FEW = 0;
    static final long DISPUTED = -1;
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(10);

    final long[] ticks = new long[Terms.SOURCES_MAX];
    final long[] timesNs = new long[Terms.SOURCES_MAX];

    private final long[] sorted = new long[Terms.SOURCES_MAX];

    /** Like BitMEX, it gives no index if two sources disagree or a lone one jumps. */
    long index(final Market market, final long nowNs) {
        final Terms terms = market.terms;
        final int count = sortFresh(terms, nowNs);
        if (count < terms.get(Term.SOURCES_MIN)) {
            return TOO_FEW;
        }
        final long doubledMedian = sorted[(count - 1) / 2] + sorted[count / 2];
        // Sources that round to neighbouring ticks agree, however coarse the ticks are.
        final long doubledTolerance = Math.max(market.isGuarded() ? 1 : 0,
            market.safeguards.distanceTicks(Safeguard.INDEX_TOLERANCE_BASIS_POINTS, doubledMedian));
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
        final boolean isConfirmed = nearCount > 1 || nearCount == 1 && !isJump(market, index);
        return isConfirmed || !market.isGuarded() ? index : DISPUTED;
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

    private static boolean isJump(final Market market, final long index) {
        final long last = market.prices.indexTicks;
        final boolean isLimited = last != 0 && market.safeguards.get(Safeguard.INDEX_JUMP_BASIS_POINTS) != 0;
        return isLimited && Math.abs(index - last) > Math.max(1,
            market.safeguards.distanceTicks(Safeguard.INDEX_JUMP_BASIS_POINTS, last));
    }
}
