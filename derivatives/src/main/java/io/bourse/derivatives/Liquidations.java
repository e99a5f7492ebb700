package io.bourse.derivatives;

import io.bourse.engine.MarginOperations;
import io.bourse.engine.Trade;

/**
 * Closes unsafe positions through the book, the insurance fund and deleveraging, in that order. Each step starts from the state
 * as it is, so a liquidation can stop and go on between any two commands.
 */
final class Liquidations {
    /** The cost of a step in units of due work, of which one is about the cost of a trade. */
    private static final int STEP_COST = 4;

    /** The bankruptcy price of the position of the current step. */
    private long bankruptcyTicks;
    private int cost;
    private final MarginOperations engine;
    private final Fills fills;

    Liquidations(final MarginOperations engine, final Fills fills) {
        this.engine = engine;
        this.fills = fills;
    }

    /** The position to liquidate next; null if the margin must wait for fresh prices or an open market. */
    static Position candidate(final Margin margin) {
        if (margin.hasStalePrices()) {
            return null;
        }
        Position largest = null;
        for (Position it = margin.first(); it != null; it = margin.after(it)) {
            if (it.market.isTrading() && (largest == null || it.maintenance() > largest.maintenance())) {
                largest = it;
            }
        }
        return largest;
    }

    /** Takes one step for a queued margin, and returns its cost. */
    int step(final Margin margin, final int budget) {
        cost = STEP_COST;
        final Position position = margin.isUnsafe() ? candidate(margin) : null;
        if (position != null) {
            for (Position it = margin.trader.firstPosition; it != null; it = it.next) {
                if (it == position || it.wallet == margin) {
                    cancelOrders(it);
                }
            }
            bankruptcyTicks = position.bankruptcyTicks();
            liquidate(position, budget);
        }
        return cost;
    }

    /** Books a fill of a liquidation order, whose fee goes to the fund. */
    void onFill(final Position position, final Trade trade, final long lots) {
        final Market market = position.market;
        final long gain = Math.abs(trade.priceTicks - bankruptcyTicks) * trade.lots * market.unit;
        final long fee = Math.min(gain, Wide.ceil(trade.quoteAmount, market.terms.get(Term.LIQUIDATION_FEE_PPM), Wide.PPM));
        fills.execute(PositionChange.Cause.LIQUIDATION, position, trade.taker.orderId(), lots, trade.priceTicks, fee);
        fills.pay(PositionChange.Cause.INSURANCE, market.fund, fee);
        cost++;
    }

    /** Offers a part of the fund's position near the mark, but never at a price that would leave the fund in deficit. */
    void sellFromFund(final Market market) {
        final Position fund = market.fund;
        if (candidate(fund.margin) == null || fund.margin.isUnsafe()) {
            return;
        }
        final Terms terms = market.terms;
        final long held = Math.abs(fund.lots);
        final long part = held <= terms.get(Term.FUND_SALE_ALL_LOTS) ? held : Wide.ceil(held, terms.get(Term.FUND_SALE_PPM),
            Wide.PPM);
        final long distance = market.markTicks() * terms.get(Term.FUND_SALE_BASIS_POINTS) / Wide.BASIS_POINTS;
        bankruptcyTicks = fund.bankruptcyTicks();
        offer(fund, market.markTicks() - Long.signum(fund.lots) * distance, Math.min(part, terms.get(Term.FUND_SALE_MAX_LOTS)));
    }

    /** Moves a whole position to the fund. */
    void handToFund(final PositionChange.Cause cause, final Position position, final long priceTicks) {
        final long lots = position.lots;
        fills.execute(cause, position, 0, -lots, priceTicks, 0);
        fills.execute(PositionChange.Cause.INSURANCE, position.market.fund, 0, lots, priceTicks, 0);
    }

    private void liquidate(final Position position, final int budget) {
        final long lots = lotsToLowerBracket(position);
        final long worstTicks = engine.rangeEnd(position.market.instrument, position.closingSide());
        final long tradedLots = position.margin.equity() > 0 ? offer(position, worstTicks, lots) : 0;
        if (tradedLots == lots || !position.margin.isUnsafe()) {
            return;
        }
        if (!position.isFund() && fitsFund(position)) {
            handToFund(PositionChange.Cause.TAKEOVER, position, bankruptcyTicks);
        } else if (tradedLots == 0) {
            deleverage(position, budget);
        }
    }

    private long offer(final Position position, final long worstTicks, final long lots) {
        final long limitTicks = position.lots > 0 ? Math.max(worstTicks, bankruptcyTicks) : Math.min(worstTicks, bankruptcyTicks);
        return engine.force(position.account(), position.market.instrument, position.closingSide(), limitTicks, lots);
    }

    private static long lotsToLowerBracket(final Position position) {
        final Market market = position.market;
        final long floor = market.terms.bracket(market.terms.bracketOf(position.notional())).floor();
        return Math.abs(position.lots) - Math.max(0, floor - 1) / (market.markTicks() * market.unit);
    }

    private boolean fitsFund(final Position position) {
        final Position fund = position.market.fund;
        final long lotsMax = Math.max(Math.abs(fund.lots), position.market.terms.get(Term.FUND_MAX_LOTS));
        return Math.abs(fund.lots + position.lots) <= lotsMax && equityAfter(fund, position.lots) >= 0;
    }

    /** The equity behind a position after it has taken signed lots at the bankruptcy price. */
    private long equityAfter(final Position position, final long lots) {
        return position.margin.equity() + lots * (position.market.markTicks() - bankruptcyTicks) * position.market.unit;
    }

    private void deleverage(final Position bankrupt, final int budget) {
        final Market market = bankrupt.market;
        final Ranking ranking = bankrupt.lots > 0 ? market.shorts : market.longs;
        if (ranking.unvisitedCount > 0) {
            rank(ranking, bankrupt, budget);
        } else if (ranking.candidates.size() > 0) {
            closeAgainstFirst(ranking, bankrupt);
        } else if (ranking.builtFor != bankrupt.account().accountId()) {
            ranking.builtFor = bankrupt.account().accountId();
            ranking.unvisitedCount = market.holders.size();
        } else {
            ranking.clear();
            if (!bankrupt.isFund()) {
                handToFund(PositionChange.Cause.TAKEOVER, bankrupt, bankruptcyTicks);
            }
            market.awaitsOperator = true;
            engine.halt(market.instrument);
        }
    }

    private void rank(final Ranking ranking, final Position bankrupt, final int budget) {
        do {
            ranking.unvisitedCount--;
            final Position holder = bankrupt.market.holders.get(ranking.unvisitedCount);
            if (holder.closingSide() != bankrupt.closingSide()) {
                ranking.add(holder, Ranking.score(holder));
            }
            cost += 2;
        } while (ranking.unvisitedCount > 0 && cost < budget);
    }

    private void closeAgainstFirst(final Ranking ranking, final Position bankrupt) {
        final Position holder = ranking.candidates.first();
        final long lots = Long.signum(bankrupt.lots) * Math.min(Math.abs(bankrupt.lots), Math.abs(holder.lots));
        if (Math.min(holder.margin.equity(), equityAfter(holder, lots)) < 0) {
            ranking.candidates.remove(holder.rankEntry);
            return;
        }
        ranking.builtFor = 0;
        cancelOrders(holder);
        fills.execute(PositionChange.Cause.TAKEOVER, bankrupt, 0, -lots, bankruptcyTicks, 0);
        fills.execute(PositionChange.Cause.DELEVERAGING, holder, 0, lots, bankruptcyTicks, 0);
    }

    private void cancelOrders(final Position position) {
        if (position.orderCount > 0) {
            cost += engine.cancelAll(position.account(), position.market.instrument);
        }
    }
}
