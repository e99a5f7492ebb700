package io.bourse.derivatives;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** The index and the mark price of a market, in ticks, with the observations and samples from which they follow. */
class MarkPrice {
    static final int BASIS_SAMPLES = 30;
    static final int SETTLEMENT_MINUTES = 30;
    /** Sources report at different moments, so the last index stands this long before a dispute makes it stale. */
    private static final long DISPUTE_NS = TimeUnit.SECONDS.toNanos(3);

    final IndexSources sources;
    final RecentIndex recent = new RecentIndex();
    /** Twice the distance of the middle price from the index, in a ring. */
    final long[] doubledBases = new long[BASIS_SAMPLES];
    /** The sum and the number of the index prices of each minute, in a ring. */
    final long[] minutes = new long[SETTLEMENT_MINUTES];
    final long[] minuteSums = new long[SETTLEMENT_MINUTES];
    final long[] minuteCounts = new long[SETTLEMENT_MINUTES];
    long basisCount;
    /** The price on which the sources have last agreed, even if it is not the index yet; 0 after they have failed. */
    long agreedTicks;
    long indexTicks;
    long markTicks;
    /** Since when enough sources have been fresh; 0 while they are not. */
    long freshSinceNs;
    boolean isStale = true;
    /** Whether the last index only stands because its sources are in dispute. */
    boolean isDisputed;
    /** When the index was last calculated, and the mark price before the present second. */
    long indexNs;
    long formerMarkTicks;
    /** When the index of that former mark price was calculated. */
    long formerIndexNs;

    MarkPrice(final IndexSources sources) {
        this.sources = sources;
    }

    /** Calculates the prices of a new second, unless they are stale. */
    void update(final Market market, final OrderBook book, final long nowNs) {
        final long index = sources.index(market, nowNs);
        formerMarkTicks = markTicks;
        formerIndexNs = indexNs;
        isDisputed = index == IndexSources.DISPUTED;
        if (index == IndexSources.DISPUTED && nowNs - indexNs <= DISPUTE_NS) {
            return;
        }
        if (index == IndexSources.DISPUTED || index == IndexSources.TOO_FEW) {
            if (isDisputed && !isStale) {
                sources.forget(market);
            }
            agreedTicks = 0;
            isStale = true;
            freshSinceNs = 0;
            basisCount = 0;
            Arrays.fill(doubledBases, 0);
            return;
        }
        agreedTicks = index;
        if (freshSinceNs == 0) {
            freshSinceNs = nowNs;
        }
        isStale &= nowNs - freshSinceNs < TimeUnit.MILLISECONDS.toNanos(market.terms.get(Term.RESUME_MS));
        if (!isStale) {
            indexTicks = index;
            sampleBasis(book);
            sampleIndex(TimeUnit.NANOSECONDS.toMinutes(nowNs));
            indexNs = nowNs;
            markTicks = mark(market, nowNs);
        }
    }

    /** Whether the true price may be far from the mark price. */
    boolean isUnknown() {
        return isStale || isDisputed;
    }

    /** Fixes the mark for ever. The former mark stays, because a move of this second may not have been reviewed yet. */
    void settle(final Market market, final long nowNs) {
        markTicks = settlementTicks(market, nowNs);
        isStale = false;
        isDisputed = false;
    }

    /**
     * The approved price, or else the mean index of the last 30 minutes. Only the time counts in which nobody could open a
     * position, because a known mean would be a sure profit. Without such a time it is the last index.
     */
    long settlementTicks(final Market market, final long nowNs) {
        if (market.approvedTicks != 0) {
            return market.approvedTicks;
        }
        return market.isReduceOnly ? meanTicks(nowNs, indexTicks) : indexTicks;
    }

    long meanTicks(final long nowNs, final long ticksWithoutSamples) {
        long sum = 0;
        long count = 0;
        for (int i = 0; i < SETTLEMENT_MINUTES; i++) {
            if (minutes[i] > TimeUnit.NANOSECONDS.toMinutes(nowNs) - SETTLEMENT_MINUTES) {
                sum += minuteSums[i];
                count += minuteCounts[i];
            }
        }
        return count == 0 ? ticksWithoutSamples : Wide.nearest(sum, 1, count);
    }

    void restartMean() {
        Arrays.fill(minuteSums, 0);
        Arrays.fill(minuteCounts, 0);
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
