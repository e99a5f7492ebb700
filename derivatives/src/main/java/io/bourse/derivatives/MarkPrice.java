package io.bourse.derivatives;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** The index and the mark price of a market, in ticks, with the observations and samples from which they follow. */
final class MarkPrice {
    static final int BASIS_SAMPLES = 30;
    static final int SETTLEMENT_MINUTES = 30;
    static final long FRESH_NS = TimeUnit.SECONDS.toNanos(10);
    /** A source is an outlier if it is further from the median than the median divided by this. */
    private static final int OUTLIER_DIVISOR = 20;

    final long[] sourceTicks = new long[Terms.SOURCES_MAX];
    final long[] sourceTimesNs = new long[Terms.SOURCES_MAX];
    /** Twice the distance of the middle price from the index, in a ring. */
    final long[] doubledBases = new long[BASIS_SAMPLES];
    /** The sum and the number of the index prices of each minute, in a ring. */
    final long[] minutes = new long[SETTLEMENT_MINUTES];
    final long[] minuteSums = new long[SETTLEMENT_MINUTES];
    final long[] minuteCounts = new long[SETTLEMENT_MINUTES];
    long basisCount;
    long indexTicks;
    long markTicks;
    /** Since when enough sources have been fresh; 0 while they are not. */
    long freshSinceNs;
    boolean isStale = true;

    private final long[] sorted = new long[Terms.SOURCES_MAX];

    /** Calculates the prices of a new second, unless they are stale. */
    void update(final Market market, final OrderBook book, final long nowNs) {
        final long index = index(market.terms, nowNs);
        if (index == 0) {
            isStale = true;
            freshSinceNs = 0;
            basisCount = 0;
            Arrays.fill(doubledBases, 0);
            return;
        }
        if (freshSinceNs == 0) {
            freshSinceNs = nowNs;
        }
        isStale &= nowNs - freshSinceNs < TimeUnit.MILLISECONDS.toNanos(market.terms.get(Term.RESUME_MS));
        if (!isStale) {
            indexTicks = index;
            sampleBasis(book);
            sampleIndex(TimeUnit.NANOSECONDS.toMinutes(nowNs));
            markTicks = mark(market, nowNs);
        }
    }

    /** Fixes the mark for ever at the mean index of the last 30 minutes. Without one, the last mark stays. */
    void settle(final long nowNs) {
        long sum = 0;
        long count = 0;
        for (int i = 0; i < SETTLEMENT_MINUTES; i++) {
            if (minutes[i] > TimeUnit.NANOSECONDS.toMinutes(nowNs) - SETTLEMENT_MINUTES) {
                sum += minuteSums[i];
                count += minuteCounts[i];
            }
        }
        markTicks = count == 0 ? markTicks : Wide.nearest(sum, 1, count);
        isStale = false;
    }

    /** Returns 0 if too few sources are fresh. */
    private long index(final Terms terms, final long nowNs) {
        int count = 0;
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            if (isFresh(terms, source, nowNs)) {
                sorted[count++] = sourceTicks[source];
            }
        }
        if (count < terms.get(Term.SOURCES_MIN)) {
            return 0;
        }
        Arrays.sort(sorted, 0, count);
        final long doubledMedian = sorted[(count - 1) / 2] + sorted[count / 2];
        long sum = 0;
        long weight = 0;
        int outlierCount = count;
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            final boolean isNear = Math.abs(2 * sourceTicks[source] - doubledMedian) * OUTLIER_DIVISOR <= doubledMedian;
            if (isNear && isFresh(terms, source, nowNs)) {
                sum += sourceTicks[source] * terms.weight(source);
                weight += terms.weight(source);
                outlierCount--;
            }
        }
        return outlierCount > 1 ? Wide.nearest(doubledMedian, 1, 2) : Wide.nearest(sum, 1, weight);
    }

    private boolean isFresh(final Terms terms, final int source, final long nowNs) {
        return terms.weight(source) > 0 && sourceTicks[source] > 0 && nowNs - sourceTimesNs[source] <= FRESH_NS;
    }

    private long mark(final Market market, final long nowNs) {
        long basisSum = 0;
        for (final long doubled : doubledBases) {
            basisSum += doubled;
        }
        final long byFunding = indexTicks + market.funding.basisTicks(market.terms, indexTicks, nowNs);
        final long byBook = indexTicks + Wide.nearest(basisSum, 1, 2 * Math.min(basisCount, BASIS_SAMPLES));
        final long lastTicks = market.instrument.lastTradePriceTicks();
        final long median = Math.clamp(lastTicks == 0 ? indexTicks : lastTicks, Math.min(byFunding, byBook),
            Math.max(byFunding, byBook));
        final long distance = indexTicks * market.terms.get(Term.MARK_CLAMP_BASIS_POINTS) / Wide.BASIS_POINTS;
        return Math.clamp(median, indexTicks - distance, Math.min(indexTicks + distance, market.instrument.maxPriceTicks()));
    }

    private void sampleBasis(final OrderBook book) {
        final boolean hasMiddle = book.best(Side.BUY) != OrderBook.NONE && book.best(Side.SELL) != OrderBook.NONE;
        doubledBases[(int) (basisCount % BASIS_SAMPLES)] = hasMiddle ? book.bestPriceTicks(Side.BUY) +
            book.bestPriceTicks(Side.SELL) - 2 * indexTicks : 0;
        basisCount++;
    }

    private void sampleIndex(final long minute) {
        final int slot = (int) (minute % SETTLEMENT_MINUTES);
        if (minutes[slot] != minute) {
            minutes[slot] = minute;
            minuteSums[slot] = 0;
            minuteCounts[slot] = 0;
        }
        minuteSums[slot] += indexTicks;
        minuteCounts[slot]++;
    }
}
