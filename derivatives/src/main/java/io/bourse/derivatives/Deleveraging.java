package io.bourse.derivatives;

import io.bourse.engine.MarginOperations;

/** Reduces a position against opposite holders if neither the book nor the fund takes it, one bounded step at a time. */
class Deleveraging {
    private final MarginOperations engine;
    private final ForcedFills forced;

    Deleveraging(final MarginOperations engine, final ForcedFills forced) {
        this.engine = engine;
        this.forced = forced;
    }

    void step(final Position position, final long lots, final long priceTicks, final int budget) {
        final Market market = position.market;
        final Ranking ranking = position.lots > 0 ? market.shorts : market.longs;
        if (ranking.unvisitedCount > 0) {
            rank(ranking, position, budget);
        } else if (ranking.candidates.size() > 0) {
            closeAgainstFirst(ranking, position, lots, priceTicks);
        } else if (ranking.builtFor != position.account().accountId()) {
            ranking.builtFor = position.account().accountId();
            ranking.unvisitedCount = market.holders.size();
        } else {
            ranking.clear();
            leaveToFund(position, lots, priceTicks);
        }
    }

    private void rank(final Ranking ranking, final Position position, final int budget) {
        do {
            ranking.unvisitedCount--;
            final Position holder = position.market.holders.get(ranking.unvisitedCount);
            if (holder.closingSide() != position.closingSide()) {
                ranking.add(holder, Ranking.score(holder));
            }
            forced.cost += 2;
        } while (ranking.unvisitedCount > 0 && forced.cost < budget);
    }

    private void closeAgainstFirst(
        final Ranking ranking, final Position position, final long wantedLots, final long wantedTicks) {
        final Position holder = ranking.candidates.first();
        final long priceTicks = withinGain(holder, position, wantedTicks);
        final long lots = Math.min(wantedLots, Math.abs(holder.lots));
        if (Math.min(holder.margin.equity(), holder.equityAfter(Long.signum(position.lots) * lots, priceTicks)) < 0) {
            ranking.candidates.remove(holder.rankEntry);
            return;
        }
        if (priceTicks != wantedTicks && Liquidations.meetsOrder(position, priceTicks)) {
            forced.offer(position, priceTicks, lots);
            return;
        }
        ranking.builtFor = 0;
        forced.cancelOrders(holder);
        forced.hand(position, holder, lots, priceTicks);
    }

    /**
     * A holder pays at most its unrealised profit, or the gap if it has held its lots since the debtor was safe. A newcomer
     * therefore keeps its principal, and the fund bears the rest.
     */
    long withinGain(final Position holder, final Position debtor, final long wantedTicks) {
        final long gapTicks = holder.filledNs <= debtor.safeNs() ? debtor.recentLossTicks() : 0;
        final long gainTicks = Math.max(gapTicks, holder.profitTicks());
        return holder.better(wantedTicks, holder.worseBy(holder.market.markTicks(), gainTicks));
    }

    private void leaveToFund(final Position position, final long lots, final long priceTicks) {
        final Market market = position.market;
        if (!position.isFund()) {
            forced.hand(position, market.fund, lots, priceTicks);
        }
        if (needsOperator(market)) {
            market.awaitsOperator = true;
            engine.halt(market.instrument);
        }
    }

    boolean needsOperator(final Market market) {
        return market.fund.margin.equity() < 0;
    }
}
