package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.IndexedHeap;
import org.agrona.collections.LongArrayList;

/** The lots, orders and settings of a trader in one market. Amounts are minor units at the mark price. */
final class Position {
    static final int REDUCING_ORDERS_MAX = 16;
    /** Only a new stop may exceed that number, by this many. */
    static final int RESERVED_FOR_STOPS = 8;

    Market market;
    /** The trader's futures wallet in the quote asset. */
    Margin wallet;
    /** What backs it: that wallet, or its own. */
    Margin margin;
    Position next;
    /** Both are negative for a short. */
    long lots;
    long cost;
    /** The values of the orders that can enlarge it, at their limits. */
    long bids;
    long asks;
    int leverage;
    int orderCount;
    int fundedRound;
    int holderIndex;
    /** What it has from the last time that its margin was unsafe; null before that. */
    private Fall fall;
    /** For a master account, the operator's cap on the notional of its family; 0 for none. */
    long notionalMax;
    /** The notional up to which its owner takes liquidated lots; 0 for none. */
    long backstopMax;
    /** The time of its last fill, and its fees less its realised profit since it was opened. */
    long filledNs;
    long spent;
    /** Its realised profit before fees since it last had no lots. */
    long realised;
    /** When its orders are cancelled unless its owner renews the countdown; 0 for never. */
    long countdownNs;
    IndexedHeap.Entry<Position> countdownEntry;
    /** The ids of its open reduce-only orders, oldest first; null before the first. */
    LongArrayList reducingOrderIds;
    /** Whether it has had a fill since those orders were fitted to it. It is false between commands. */
    boolean hasNewFill;
    /** The wake-up price in the direction of its losses. */
    final IndexedHeap.Entry<Position> lossEntry = new IndexedHeap.Entry<>();
    /** The wake-up price in the direction of its gains, and its place in a {@link Ranking}. Few positions ever need them. */
    IndexedHeap.Entry<Position> gainEntry;
    IndexedHeap.Entry<Position> rankEntry;

    /** Few positions ever need these numbers, so the others do not carry them. */
    private static final class Fall {
        private long safeTicks;
        private long safeNs;
        private long owedAmount;
    }

    Account account() {
        return wallet.trader.account;
    }

    boolean isIsolated() {
        return margin != wallet;
    }

    void isolate(final boolean isIsolated) {
        margin = isIsolated ? new Margin(wallet.trader, wallet.assetId, this) : wallet;
    }

    boolean isFund() {
        return this == market.fund;
    }

    boolean isActive() {
        return lots != 0 || orderCount != 0;
    }

    Side closingSide() {
        return lots > 0 ? Side.SELL : Side.BUY;
    }

    long closableLots(final Side side) {
        return Math.max(0, side == Side.SELL ? lots : -lots);
    }

    int reducingOrderCount() {
        return reducingOrderIds == null ? 0 : reducingOrderIds.size();
    }

    void addReducingOrder(final long orderId) {
        if (reducingOrderIds == null) {
            reducingOrderIds = new LongArrayList();
        }
        reducingOrderIds.addLong(orderId);
    }

    /** The notional with the sign of the lots. */
    long value() {
        return lots * market.markTicks() * market.unit;
    }

    long notional() {
        return Math.abs(value());
    }

    /** The value at which closing it would make up for its fees and for what it has realised, within the possible prices. */
    long breakEvenValue() {
        final int sign = Long.signum(lots);
        return sign * Math.clamp(sign * (cost + spent), 0, Math.abs(lots) * market.instrument.maxPriceTicks() * market.unit);
    }

    /** The unrealised profit. */
    long profit() {
        return value() - cost;
    }

    long profitTicks() {
        return profit() / (Math.abs(lots) * market.unit);
    }

    /** What it would lose against the mark if its reduce-only market were settled now. */
    long settlementLoss() {
        return market.expectedTicks == 0 ? 0 : openLoss(-lots, market.expectedTicks);
    }

    /** The part of its equity that it may never get, since the losers cannot be liquidated or the market is about to close. */
    long doubtful() {
        return market.rules.since(RuleLevel.V0_11) ? Math.max(market.isLive() ? 0 : profit(), settlementLoss()) : 0;
    }

    /** While its price is unknown it gets no leverage, so the rest of its value backs nothing else. */
    long unleveraged() {
        return market.prices.isUnknown() && market.rules.since(RuleLevel.V0_12) ? notional() - positionMargin() : 0;
    }

    void owe(final long amount) {
        if (amount != owedAmount()) {
            market.owedAmount += amount - owedAmount();
            fall().owedAmount = amount;
        }
    }

    /** What it has lost since its unsafe margin was safe. */
    long recentLoss() {
        return safeTicks() == 0 ? 0 : openLoss(lots, safeTicks());
    }

    /** While its margin is unsafe, the mark price of the second before it became so. */
    long safeTicks() {
        return fall == null ? 0 : fall.safeTicks;
    }

    /** When that mark price was calculated. */
    long safeNs() {
        return fall == null ? 0 : fall.safeNs;
    }

    void setSafe(final long ticks, final long timeNs) {
        if (ticks != safeTicks() || timeNs != safeNs()) {
            fall().safeTicks = ticks;
            fall().safeNs = timeNs;
        }
    }

    /** Its part of the negative equity of its margin, as counted in {@link Market#owedAmount}. */
    long owedAmount() {
        return fall == null ? 0 : fall.owedAmount;
    }

    private Fall fall() {
        if (fall == null) {
            fall = new Fall();
        }
        return fall;
    }

    long recentLossTicks() {
        return recentLoss() / (Math.abs(lots) * market.unit);
    }

    long capped(final long cap) {
        return notionalMax == 0 ? cap : Math.min(cap, notionalMax);
    }

    /** Whether it is a cross position in a market that allows only isolated ones. */
    boolean lacksIsolation() {
        return market.safeguards.get(Safeguard.ISOLATED_ONLY) != 0 && !isIsolated();
    }

    /** The price that is a distance worse for closing it than another. */
    long worseBy(final long priceTicks, final long distanceTicks) {
        return Math.clamp(priceTicks - Long.signum(lots) * distanceTicks, 1, market.instrument.maxPriceTicks());
    }

    /** The better of two prices for closing it. */
    long better(final long oneTicks, final long otherTicks) {
        return lots > 0 ? Math.max(oneTicks, otherTicks) : Math.min(oneTicks, otherTicks);
    }

    long worse(final long oneTicks, final long otherTicks) {
        return oneTicks + otherTicks - better(oneTicks, otherTicks);
    }

    /** The equity behind it after it has taken signed lots at a price. */
    long equityAfter(final long signedLots, final long priceTicks) {
        return margin.equity() + signedLots * (market.markTicks() - priceTicks) * market.unit;
    }

    /** The lots that it must lose to reach the next lower bracket; all of them in the first. */
    long excessLots() {
        final long floor = market.terms.bracket(market.terms.bracketOf(notional())).floor();
        return Math.abs(lots) - Math.max(0, floor - 1) / (market.markTicks() * market.unit);
    }

    long maintenance() {
        return market.terms.maintenance(notional());
    }

    long owedFunding() {
        final Funding funding = market.funding;
        return fundedRound == funding.round ? 0 : Wide.ceil(lots * funding.markTicks * market.unit, funding.rateOf(this),
            Funding.RATE_SCALE);
    }

    long exposure() {
        return exposure(bids, asks);
    }

    long exposure(final long withBids, final long withAsks) {
        return Math.max(Math.abs(value() + withBids), Math.abs(value() - withAsks));
    }

    long positionMargin() {
        return Math.ceilDiv(notional(), leverage);
    }

    long orderMargin() {
        return Math.ceilDiv(exposure(), leverage) - positionMargin();
    }

    /** The initial margin that the futures wallet must provide. */
    long required(final long exposure, final int atLeverage) {
        return Math.ceilDiv(exposure, atLeverage) - (isIsolated() ? Math.ceilDiv(notional(), atLeverage) : 0);
    }

    /** What signed lots at a price lose at once against the mark. */
    long openLoss(final long signedLots, final long priceTicks) {
        return Math.max(0, signedLots * (priceTicks - market.markTicks())) * market.unit;
    }

    /** The notional of signed lots that it opens. A sale below the mark opens a short that is larger than its price says. */
    long openedNotional(final long signedLots, final long priceTicks) {
        final boolean isAtMark = signedLots < 0 && priceTicks < market.markTicks() && market.rules.since(RuleLevel.V0_11);
        return Math.abs(signedLots) * (isAtMark ? market.markTicks() : priceTicks) * market.unit;
    }

    /** Its share of the equity of its margin. A deficit goes to the positions that have caused it, and so to their markets. */
    long equityShare() {
        final long equity = margin.equity();
        final long losses = equity < 0 && margin.isDistressed() ? margin.recentLoss() : 0;
        final long caused = Math.clamp(-equity, 0, losses);
        final long ownPart = caused == 0 ? 0 : Wide.ceil(caused, recentLoss(), losses);
        return Wide.floor(equity + caused, maintenance(), margin.maintenance()) - ownPart;
    }

    /** The price at which that share is used up, rounded in favour of its owner. */
    long bankruptcyTicks() {
        return worseBy(market.markTicks(), Math.floorDiv(equityShare(), Math.abs(lots) * market.unit));
    }

    /** The price that its owner gets at least in a liquidation. */
    long guaranteedTicks() {
        return better(bankruptcyTicks(), worseBy(market.markTicks(), market.slippageTicks()));
    }

    /** The price at which the fund takes it over. */
    long takeoverTicks() {
        return better(bankruptcyTicks(), worseBy(market.markTicks(), market.discountTicks()));
    }
}
