package io.bourse.derivatives;

/** What the insurance fund of a market can take over, and how it sells. */
final class InsuranceFund {
    private InsuranceFund() {
    }

    /** The lots of a position for which the fund has room. */
    static long roomLots(final Position position) {
        final Position fund = position.market.fund;
        final long lotsMax = Math.max(Math.abs(fund.lots), position.market.terms.get(Term.FUND_MAX_LOTS));
        return position.isFund() ? 0 : lotsMax - Long.signum(position.lots) * fund.lots;
    }

    /** Whether its equity would last if it took lots of a position at a price. */
    static boolean affords(final Position position, final long lots, final long priceTicks) {
        return !position.isFund() && position.market.fund.equityAfter(Long.signum(position.lots) * lots, priceTicks) >= 0;
    }

    /**
     * The worst price at which the fund sells lots that it has got at a price. It gives away its discount, and beyond that only
     * as much as the index has moved against them. Traders cannot move the index, so they cannot make the fund sell at a loss.
     */
    static long worstTicks(final Position position, final long entryDistanceTicks) {
        final Market market = position.market;
        final long usualTicks = market.markTicks() * market.terms.get(Term.FUND_SALE_BASIS_POINTS) / Wide.BASIS_POINTS;
        final long movedTicks = Math.max(entryDistanceTicks,
            market.prices.recent.adverseTicks(position.lots, market.prices.indexTicks));
        final long rangeTicks = market.isGuarded() ?
            market.safeguards.distanceTicks(Safeguard.FUND_RANGE_BASIS_POINTS, market.markTicks()) : 0;
        return position.worseBy(market.markTicks(), Math.max(usualTicks, Math.min(movedTicks, rangeTicks)));
    }

    /** Offers a part of its position, but never at a price that would leave it in deficit. */
    static void sell(final Market market, final ForcedFills forced) {
        final Position fund = market.fund;
        if (Liquidations.candidate(fund.margin) == null || fund.margin.isUnsafe()) {
            return;
        }
        final Terms terms = market.terms;
        final long held = Math.abs(fund.lots);
        final long part = held <= terms.get(Term.FUND_SALE_ALL_LOTS) ? held :
            Wide.ceil(held, terms.get(Term.FUND_SALE_PPM), Wide.PPM);
        final long worstTicks = worstTicks(fund, Math.abs(fund.profit()) / (held * market.unit));
        forced.offer(fund, fund.better(worstTicks, fund.bankruptcyTicks()), Math.min(part, terms.get(Term.FUND_SALE_MAX_LOTS)));
    }
}
