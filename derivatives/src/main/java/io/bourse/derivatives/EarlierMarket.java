package io.bourse.derivatives;

import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.book.OrderBook;

import static io.bourse.engine.RuleLevel.V0_11;
import static io.bourse.engine.RuleLevel.V0_12;
import static io.bourse.engine.RuleLevel.V0_13;

/**
 * A market that overrides today's rules for its prices, its funding and its fund while the log of an earlier release is
 * replayed (docs/reference/earlier-rules.md). What the snapshots of that release lack stays 0.
 */
final class EarlierMarket extends Market {
    /** A market of 0.10 keeps its tolerance, so that the upgrade does not move its index. */
    private static final int TOLERANCE_OF_0_10 = 500;

    EarlierMarket(final Engine engine, final Instrument instrument) {
        super(engine, instrument, new Prices(), new Rounds(), new Fund());
    }

    @Override
    void configure(final Terms newTerms, final Safeguards newSafeguards) {
        super.configure(newTerms, rules.since(V0_11) ? newSafeguards :
            Safeguards.standard(newTerms).with(Safeguard.INDEX_TOLERANCE_BASIS_POINTS, TOLERANCE_OF_0_10));
    }

    @Override
    boolean awaits(final int source, final long keyId) {
        return rules.since(V0_13) && super.awaits(source, keyId);
    }

    @Override
    boolean liquidates(final Margin margin) {
        return rules.since(V0_11) ? super.liquidates(margin) : isLive() && !margin.hasStalePrices();
    }

    @Override
    void reopen(final long nowNs) {
        if (rules.since(V0_12)) {
            super.reopen(nowNs);
        } else if (rules.since(V0_11)) {
            reopenedNs = reopeningEndNs(nowNs);
        }
    }

    private static final class Sources extends IndexSources {
        @Override
        long doubledTolerance(final Market market, final long doubledMedian) {
            return market.rules.since(V0_11) ? super.doubledTolerance(market, doubledMedian) :
                market.safeguards.distanceTicks(Safeguard.INDEX_TOLERANCE_BASIS_POINTS, doubledMedian);
        }

        @Override
        long confirm(final Market market, final long index, final int count, final int nearCount) {
            if (market.rules.since(V0_12)) {
                return super.confirm(market, index, count, nearCount);
            }
            final boolean isConfirmed = nearCount > 1 || nearCount == 1 && !isJump(market, market.prices.indexTicks, index, 1);
            return isConfirmed || !market.rules.since(V0_11) ? index : DISPUTED;
        }

        @Override
        void forget(final Market market) {
            if (market.rules.since(V0_12)) {
                super.forget(market);
            }
        }
    }

    private static final class Prices extends MarkPrice {
        private Prices() {
            super(new Sources());
        }

        @Override
        void update(final Market market, final OrderBook book, final long nowNs) {
            super.update(market, book, nowNs);
            if (!market.rules.since(V0_12)) {
                formerIndexNs = 0;
                agreedTicks = 0;
                isDisputed = false;
            }
            if (!market.rules.since(V0_11)) {
                formerMarkTicks = 0;
                indexNs = 0;
            } else if (indexNs == nowNs) {
                recent.add(indexTicks, nowNs);
            }
        }

        @Override
        long settlementTicks(final Market market, final long nowNs) {
            return market.rules.since(V0_11) ? super.settlementTicks(market, nowNs) : meanTicks(nowNs, markTicks);
        }
    }

    private static final class Rounds extends Funding {
        @Override
        boolean isFundExempt(final Market market) {
            return market.rules.since(V0_11) && super.isFundExempt(market);
        }

        @Override
        long nextRate(final Market market, final long nowNs) {
            return market.rules.since(V0_11) ? super.nextRate(market, nowNs) : fullRate(market.terms);
        }
    }

    private static final class Fund extends InsuranceFund {
        @Override
        void onTakeover(final Market market, final long signedLots) {
            if (market.rules.since(V0_12)) {
                super.onTakeover(market, signedLots);
            }
        }

        @Override
        long insuredSaleTicks(final Position position) {
            return position.market.rules.since(V0_12) ? super.insuredSaleTicks(position) :
                concede(position, position.market.markTicks() - position.takeoverTicks());
        }

        @Override
        long ownSaleTicks(final Market market) {
            return market.rules.since(V0_12) ? super.ownSaleTicks(market) : concede(market.fund, market.fund.profitTicks());
        }

        /** The fund of 0.11 concedes the moves of the last minutes, and that of 0.10 none. */
        private static long concede(final Position position, final long entryDistanceTicks) {
            final MarkPrice prices = position.market.prices;
            final long adverseTicks = prices.recent.adverseTicks(position.lots, prices.indexTicks);
            final long movedTicks = Math.max(Math.abs(entryDistanceTicks), adverseTicks);
            return worstTicks(position, position.market.rules.since(V0_11) ? movedTicks : 0);
        }
    }
}
