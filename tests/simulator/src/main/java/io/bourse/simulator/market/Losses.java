package io.bourse.simulator.market;

import io.bourse.derivatives.PositionChange;

import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Bounds what a fund gives away in each sale, and what a deleveraged holder pays, by the prices that they have lived through. */
final class Losses {
    /** The discount of a takeover, with room for rounding. */
    private static final double DISCOUNT = 0.004_7;

    /** By account and market: for a customer the mark prices since its last fill, and for a fund the index at its takeovers. */
    private final Map<List<Long>, LongSummaryStatistics> seen = new HashMap<>();
    private final Venue venue;

    Losses(final Venue venue) {
        this.venue = venue;
    }

    /** A restored position has a past that is not known. */
    void onRestored() {
        seen.values().forEach(it -> it.combine(LongStream.of(1, Integer.MAX_VALUE).summaryStatistics()));
    }

    void onSecond() {
        seen.forEach((key, prices) -> {
            if (key.getFirst() != venue.perpetuals.views().clearingAccountId()) {
                prices.accept(venue.market(key.getLast().intValue()).markTicks());
            }
        });
    }

    /** Judges a fill. */
    Optional<Finding> judge(final PositionChange it) {
        final LongSummaryStatistics prices =
            seen.computeIfAbsent(List.of(it.accountId, (long) it.instrumentId), _ -> new LongSummaryStatistics());
        final boolean isFund = it.accountId == venue.perpetuals.views().clearingAccountId();
        final Optional<Finding> found = isFund ? judgeFund(it, prices) : judgeCustomer(it, prices);
        // Several fills of one deleveraging pay for the same gap.
        if (it.lots == 0 || !isFund && it.cause != PositionChange.Cause.DELEVERAGING) {
            seen.put(List.of(it.accountId, (long) it.instrumentId), isFund ? new LongSummaryStatistics() :
                LongStream.of(it.markTicks).summaryStatistics());
        }
        return found;
    }

    private Optional<Finding> judgeFund(final PositionChange it, final LongSummaryStatistics indexes) {
        final long indexTicks = venue.market(it.instrumentId).indexTicks();
        if (it.cause != PositionChange.Cause.TRADE) {
            indexes.accept(indexTicks);
            return Optional.empty();
        }
        final long movedTicks = it.filledLots < 0 ? indexes.getMax() - indexTicks : indexTicks - indexes.getMin();
        final boolean isCheap = lossTicks(it) > Math.max(DISCOUNT * it.markTicks, movedTicks) + 1;
        return isCheap ? Optional.of(Finding.FUND_SOLD_CHEAPLY) : Optional.empty();
    }

    private static Optional<Finding> judgeCustomer(final PositionChange it, final LongSummaryStatistics marks) {
        final long gainTicks = it.filledLots > 0 ? marks.getMax() - it.markTicks : it.markTicks - marks.getMin();
        final boolean paysPrincipal = it.cause == PositionChange.Cause.DELEVERAGING && it.amount < -1;
        return paysPrincipal && lossTicks(it) > Math.max(0, gainTicks) ? Optional.of(Finding.NEWCOMER_PAID) : Optional.empty();
    }

    private static long lossTicks(final PositionChange it) {
        return Long.signum(it.filledLots) * (it.priceTicks - it.markTicks);
    }
}
