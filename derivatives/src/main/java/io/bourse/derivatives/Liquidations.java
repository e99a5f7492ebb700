package io.bourse.derivatives;

import io.bourse.engine.book.OrderBook;

/**
 * Closes unsafe positions through the book, the insurance fund, backstop makers and deleveraging, in that order. Each step starts
 * from the state as it is, so a liquidation can stop and go on between any two commands.
 */
class Liquidations {
    /** The cost of a step in units of due work, of which one is about the cost of a trade. */
    private static final int STEP_COST = 4;

    private final ForcedFills forced;
    private final Backstops backstops;
    private final Deleveraging deleveraging;

    Liquidations(final ForcedFills forced, final Backstops backstops, final Deleveraging deleveraging) {
        this.forced = forced;
        this.backstops = backstops;
        this.deleveraging = deleveraging;
    }

    /** The position to liquidate next; null if the margin must wait for fresh prices or an open market. */
    static Position candidate(final Margin margin) {
        Position largest = null;
        for (Position it = margin.first(); it != null; it = margin.after(it)) {
            if (it.market.liquidates(margin) && (largest == null || it.maintenance() > largest.maintenance())) {
                largest = it;
            }
        }
        return largest;
    }

    /** Takes one step for a queued margin, and returns its cost. */
    int step(final Margin margin, final int budget, final long nowNs) {
        forced.cost = STEP_COST;
        final Position position = margin.isUnsafe() ? candidate(margin) : null;
        if (position == null) {
            return forced.cost;
        }
        for (Position it = margin.trader.firstPosition; it != null; it = it.next) {
            if (it == position || it.wallet == margin) {
                forced.cancelOrders(it);
            }
        }
        liquidate(position, budget, nowNs);
        return forced.cost;
    }

    /** A solvent margin loses only the excess of a bracket, and a limited amount in each second. */
    void liquidate(final Position position, final int budget, final long nowNs) {
        final Market market = position.market;
        position.margin.beginDistress();
        final Distress distress = position.margin.distress;
        distress.onStep(nowNs);
        final long lotValue = market.markTicks() * market.unit;
        final long heldLots = Math.abs(position.lots);
        final long pacedLots = Math.ceilDiv(market.safeguards.get(Safeguard.LIQUIDATION_STEP_AMOUNT) - distress.closedAmount,
            lotValue);
        final long lots = position.margin.equity() < 0 ? heldLots : Math.min(position.excessLots(), pacedLots);
        if (lots <= 0) {
            distress.isWaiting = true;
            return;
        }
        final boolean mayWait = nowNs - distress.firstStepNs < market.safeguards.durationNs(Safeguard.LIQUIDATION_WAIT_MS);
        close(position, lots, mayWait, budget);
        distress.closedAmount += (heldLots - Math.abs(position.lots)) * lotValue;
    }

    /** Takes the first way that is open, from the best for the customers to the worst. */
    private void close(final Position position, final long lots, final boolean mayWait, final int budget) {
        final Market market = position.market;
        final long guaranteedTicks = position.guaranteedTicks();
        final long takeoverTicks = position.takeoverTicks();
        // The fund can pay the difference between the guaranteed price and this one.
        final long insuredTicks = position.worseBy(guaranteedTicks,
            Math.max(0, market.fund.margin.equity()) / (lots * market.unit));
        final long saleTicks = position.better(insuredTicks, market.insurance.insuredSaleTicks(position));
        final boolean isSolvent = position.margin.equity() >= 0;
        final boolean isAffordable = InsuranceFund.affords(position, lots, takeoverTicks);
        final long roomLots = InsuranceFund.roomLots(position);
        forced.prepare(position.bankruptcyTicks(), guaranteedTicks);
        final long firstTicks = firstOfferTicks(position);
        if (meetsOrder(position, firstTicks)) {
            forced.offer(position, firstTicks, lots);
        } else if (isSolvent && mayWait && !meetsOrder(position, guaranteedTicks)) {
            position.margin.distress.isWaiting = true;
        } else if (isAffordable && roomLots > 0) {
            forced.hand(position, market.fund, Math.min(lots, roomLots), takeoverTicks);
        } else {
            final long deleveragingTicks = isSolvent ? takeoverTicks : position.better(market.markTicks(), insuredTicks);
            final long lastTicks = lastOfferTicks(position, saleTicks);
            closeBeyondFund(position, lots, lastTicks, deleveragingTicks, isAffordable && mayWait, budget);
        }
    }

    /** An order with a worse price than a takeover comes after the fund and the backstop makers, but it ends the waiting. */
    long firstOfferTicks(final Position position) {
        return position.takeoverTicks();
    }

    /** The book is then tried down to the guaranteed price, or further if the fund pays for that. */
    long lastOfferTicks(final Position position, final long saleTicks) {
        return position.worse(saleTicks, position.guaranteedTicks());
    }

    /** Backstop makers get the fund's discount, but never cost the fund more than a sale in the book may. */
    private void closeBeyondFund(
        final Position position, final long lots, final long saleTicks, final long deleveragingTicks, final boolean mayWait,
        final int budget) {
        final long discountedTicks = position.worseBy(position.market.markTicks(), position.market.discountTicks());
        final boolean isTaken = backstops.take(position, lots, position.better(saleTicks, discountedTicks));
        if (isTaken) {
            return;
        }
        if (meetsOrder(position, saleTicks)) {
            forced.offer(position, saleTicks, lots);
        } else if (mayWait) {
            position.margin.distress.isWaiting = true;
        } else {
            deleveraging.step(position, lots, deleveragingTicks, budget);
        }
    }

    static boolean meetsOrder(final Position position, final long limitTicks) {
        return position.market.book().firstWithin(position.closingSide().opposite(), limitTicks) != OrderBook.NONE;
    }
}
