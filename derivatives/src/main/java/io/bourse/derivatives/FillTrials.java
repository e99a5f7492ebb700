package io.bourse.derivatives;

import io.bourse.engine.CloseReason;
import io.bourse.engine.book.Side;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.List;

/** Checks fills by booking them, and keeps what is needed to take them back. */
class FillTrials {
    /** An order is margined at its limit and a position at the mark, so a fill may lack this part of the initial margin. */
    private static final int SHORTFALL_DIVISOR = 100;

    private final List<Position> changed = new ArrayList<>();
    private final LongArrayList numbers = new LongArrayList();
    private final Positions positions;
    private final Fills fills;

    FillTrials(final Positions positions, final Fills fills) {
        this.positions = positions;
        this.fills = fills;
    }

    int count() {
        return changed.size();
    }

    /** Books a fill of signed lots. Returns why its owner may not have it, or null. */
    CloseReason attempt(final Position position, final long lots, final long priceTicks, final long fee) {
        save(position);
        return Fills.closedLots(position, lots) == Math.abs(lots) ? reduce(position, lots, priceTicks, fee) :
            enlarge(position, lots, priceTicks, fee);
    }

    /** The same for an order without a counterparty, with the usual fee. A refused fill is taken back at once. */
    CloseReason attemptAlone(final Position position, final Side side, final long lots, final long priceTicks) {
        if (lots == 0) {
            return null;
        }
        fills.settleFunding(position);
        final int count = count();
        final long fee = position.market.usualFee(lots * priceTicks * position.market.unit);
        final CloseReason refusal = attempt(position, side == Side.BUY ? lots : -lots, priceTicks, fee);
        if (refusal != null) {
            undo(count);
        }
        return refusal;
    }

    /** The same for a trade of an account with itself, which only costs fees. */
    CloseReason attemptOwn(final Position position, final long fees) {
        save(position);
        final Margin payer = Fills.ownFeePayer(position);
        payer.balance -= fees;
        return payer.equity() < payer.maintenance() ? CloseReason.INSUFFICIENT_MARGIN : null;
    }

    /** Takes back the newest fills until this number is left. */
    void undo(final int count) {
        while (changed.size() > count) {
            final Position position = changed.removeLast();
            position.market.openInterestLots = numbers.popLong();
            position.wallet.balance = numbers.popLong();
            position.margin.balance = numbers.popLong();
            position.cost = numbers.popLong();
            position.lots = numbers.popLong();
        }
    }

    private void save(final Position position) {
        changed.add(position);
        numbers.pushLong(position.lots);
        numbers.pushLong(position.cost);
        numbers.pushLong(position.margin.balance);
        numbers.pushLong(position.wallet.balance);
        numbers.pushLong(position.market.openInterestLots);
    }

    private CloseReason reduce(final Position position, final long lots, final long priceTicks, final long fee) {
        final Margin margin = position.margin;
        final long equityBefore = margin.equity();
        final long maintenanceBefore = margin.maintenance();
        Fills.apply(position, lots, priceTicks, fee, false);
        final long maintenance = margin.maintenance();
        final long firmEquity = margin.firmEquity();
        final long unleveraged = margin.unleveraged();
        if (firmEquity - unleveraged >= maintenance) {
            return null;
        }
        final long equity = margin.equity();
        final long lossTicks = Long.signum(lots) * (priceTicks - position.market.markTicks());
        final boolean isFarFromMark = lossTicks > position.market.slippageTicks();
        final boolean spendsDoubtfulProfit = isFarFromMark && firmEquity < Math.min(equity, maintenance);
        if (spendsDoubtfulProfit) {
            return CloseReason.INSUFFICIENT_MARGIN;
        }
        final long rounding = rounding(position);
        final boolean isNoLessSafe = equity >= 0 &&
            !Wide.isLess(equity + 2 * rounding, maintenanceBefore, equityBefore, Math.max(0, maintenance - rounding));
        final boolean drainsStaleMargin = isFarFromMark && unleveraged > 0;
        return equity >= maintenance && !drainsStaleMargin || isNoLessSafe ? null : CloseReason.INSUFFICIENT_MARGIN;
    }

    /** A fill that reduces an isolated position takes its share of the margin, so only rounding changes the rest's ratio. */
    long rounding(final Position position) {
        return position.isIsolated() ? 1 : 0;
    }

    private CloseReason enlarge(final Position position, final long lots, final long priceTicks, final long fee) {
        final boolean carriesLoss = wouldCarryLoss(position, lots, priceTicks) || position.margin.isDistressed();
        Fills.apply(position, lots, priceTicks, fee, false);
        if (position.margin.equity() < position.margin.maintenance()) {
            return CloseReason.INSUFFICIENT_MARGIN;
        }
        final boolean lacksOwnMargin = position.isIsolated() && (carriesLoss || position.wallet.spare() < 0);
        if (lacksOwnMargin) {
            return CloseReason.INSUFFICIENT_MARGIN;
        }
        return drainsStaleWallet(position) ? CloseReason.STALE_INDEX : checkEnlarged(position);
    }

    boolean drainsStaleWallet(final Position position) {
        return position.isIsolated() && position.wallet.hasStalePrices() && position.wallet.surplus() < 0;
    }

    /** The check at entry is not enough: limits can be far from the mark, and prices and terms change while an order rests. */
    CloseReason checkEnlarged(final Position position) {
        final Market market = position.market;
        if (market.isReduceOnly || position.lacksIsolation()) {
            return CloseReason.POSITION_LIMIT;
        }
        if (position.account().isBlocked()) {
            return CloseReason.KILL_SWITCH;
        }
        final long notional = position.notional();
        if (!market.terms.allows(notional, position.leverage)) {
            return CloseReason.POSITION_LIMIT;
        }
        if (!positions.fitsFamily(position.account(), position, notional)) {
            return CloseReason.POSITION_LIMIT;
        }
        final long ownMargin = position.positionMargin();
        final long surplus = position.margin.surplus();
        if (market.prices.isUnknown()) {
            // Nobody knows the price, so the position gets no leverage.
            return surplus + position.unleveraged() + ownMargin < notional ? CloseReason.STALE_INDEX : null;
        }
        // An isolated position has just received the initial margin of its new lots.
        final boolean isCovered = position.isIsolated() || surplus + market.usualFee(notional) +
            ownMargin / SHORTFALL_DIVISOR >= 0;
        return isCovered ? null : CloseReason.INSUFFICIENT_MARGIN;
    }

    /** Whether a fill through zero would lose more than the margin has, so that new money had to pay for the old position. */
    private static boolean wouldCarryLoss(final Position position, final long lots, final long priceTicks) {
        return Fills.closedLots(position, lots) > 0 &&
            position.margin.balance + position.lots * priceTicks * position.market.unit < position.cost;
    }
}
