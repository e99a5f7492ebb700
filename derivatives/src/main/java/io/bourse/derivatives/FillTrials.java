package io.bourse.derivatives;

import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.List;

/** Checks fills by booking them, and keeps what is needed to take them back. */
final class FillTrials {
    private final List<Position> positions = new ArrayList<>();
    private final LongArrayList numbers = new LongArrayList();

    int count() {
        return positions.size();
    }

    private void book(final Position position, final long lots, final long priceTicks, final long fee) {
        positions.add(position);
        numbers.pushLong(position.lots);
        numbers.pushLong(position.cost);
        numbers.pushLong(position.margin.balance);
        numbers.pushLong(position.wallet.balance);
        numbers.pushLong(position.market.openInterestLots);
        Fills.apply(position, lots, priceTicks, fee, false);
    }

    /** Books a fill of signed lots, and returns whether its owner may have it. */
    boolean attempt(final Position position, final long lots, final long priceTicks, final long fee) {
        final Margin margin = position.margin;
        final boolean reduces = Fills.closedLots(position, lots) == Math.abs(lots);
        final long equityBefore = reduces ? margin.equity() : 0;
        final long maintenanceBefore = reduces ? margin.maintenance() : 0;
        final boolean carriesLoss = !reduces && wouldCarryLoss(position, lots, priceTicks);
        book(position, lots, priceTicks, fee);
        final long equity = margin.equity();
        final long maintenance = margin.maintenance();
        if (equity < maintenance) {
            return reduces && equity >= 0 && !Wide.isLess(equity, maintenanceBefore, equityBefore, maintenance);
        }
        if (reduces || !position.isIsolated()) {
            return true;
        }
        return !carriesLoss && position.wallet.spare() >= 0;
    }

    /** Takes back the newest fills until this number is left. */
    void undo(final int count) {
        while (positions.size() > count) {
            final Position position = positions.removeLast();
            position.market.openInterestLots = numbers.popLong();
            position.wallet.balance = numbers.popLong();
            position.margin.balance = numbers.popLong();
            position.cost = numbers.popLong();
            position.lots = numbers.popLong();
        }
    }

    /** Whether a fill through zero would lose more than the margin has, so that new money had to pay for the old position. */
    private static boolean wouldCarryLoss(final Position position, final long lots, final long priceTicks) {
        return Fills.closedLots(position, lots) > 0 &&
            position.margin.balance + position.lots * priceTicks * position.market.unit < position.cost;
    }
}
