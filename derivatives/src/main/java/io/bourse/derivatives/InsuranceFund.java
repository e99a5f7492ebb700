package io.bourse.derivatives;

/** What the insurance fund of a market can take over, and how it sells. */
class InsuranceFund {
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

    /** Notes the index at which it is about to take over signed lots. */
    void onTakeover(final Market market, final long signedLots) {
        final long heldLots = Long.signum(signedLots) * market.fund.lots;
        final long totalLots = heldLots + Math.abs(signedLots);
        if (totalLots <= 0) {
            return;
        }
        final long indexTicks = market.prices.indexTicks;
        final long distance = heldLots <= 0 || market.fundIndexTicks == 0 ? 0 : market.fundIndexTicks - indexTicks;
        market.fundIndexTicks = indexTicks + Long.signum(distance) * Wide.floor(Math.abs(distance), Math.max(0, heldLots),
            totalLots);
    }

    /** The worst price in the book down to which the fund pays for a liquidation that it cannot take over. */
    long insuredSaleTicks(final Position position) {
        return worstTicks(position, Math.max(position.market.discountTicks(), position.recentLossTicks()));
    }

    /**
     * The fund gives away what is left of its discount, and beyond that only as much as the index has moved against its lots
     * since it got them. Traders cannot move the index, so they cannot make the fund sell at a loss.
     */
    long ownSaleTicks(final Market market) {
        final Position fund = market.fund;
        if (market.fundIndexTicks == 0) {
            market.fundIndexTicks = market.prices.indexTicks;
        }
        final long movedTicks = Long.signum(fund.lots) * (market.fundIndexTicks - market.prices.indexTicks);
        return worstTicks(fund, Math.max(Math.min(fund.profitTicks(), market.discountTicks()), movedTicks));
    }

    static long worstTicks(final Position position, final long movedTicks) {
        final Market market = position.market;
        final long usualTicks = market.markTicks() * market.terms.get(Term.FUND_SALE_BASIS_POINTS) / Wide.BASIS_POINTS;

        final long rangeTicks = market.safeguards.distanceTicks(Safeguard.FUND_RANGE_BASIS_POINTS, market.markTicks());
        return position.worseBy(market.markTicks(), Math.max(usualTicks, Math.min(movedTicks, rangeTicks)));
    }

    /** Offers a part of its position, but never at a price that would leave it in deficit. */
    void sell(final Market market, final ForcedFills forced) {
        final Position fund = market.fund;
        if (Liquidations.candidate(fund.margin) == null || fund.margin.isUnsafe()) {
            return;
        }
        final Terms terms = market.terms;
        final long held = Math.abs(fund.lots);
        final long part = held <= terms.get(Term.FUND_SALE_ALL_LOTS) ? held :
            Wide.ceil(held, terms.get(Term.FUND_SALE_PPM), Wide.PPM);
        final long worstTicks = ownSaleTicks(market);
        forced.offer(fund, fund.better(worstTicks, fund.bankruptcyTicks()), Math.min(part, terms.get(Term.FUND_SALE_MAX_LOTS)));
    }
}
