package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.IndexedHeap;
import org.agrona.collections.LongArrayList;

/** The lots, orders and settings of a trader in one market. Amounts are minor units at the mark price. */
final class Position {
    static final int REDUCING_ORDERS_MAX = 16;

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
    /** The ids of its open reduce-only orders, oldest first; null before the first. */
    LongArrayList reducingOrderIds;
    /** The wake-up price in the direction of its losses. */
    final IndexedHeap.Entry<Position> lossEntry = new IndexedHeap.Entry<>();
    /** The wake-up price in the direction of its gains, and its place in a {@link Ranking}. Few positions ever need them. */
    IndexedHeap.Entry<Position> gainEntry;
    IndexedHeap.Entry<Position> rankEntry;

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

    /** The unrealised profit. */
    long profit() {
        return value() - cost;
    }

    long maintenance() {
        return market.terms.maintenance(notional());
    }

    long owedFunding() {
        final Funding funding = market.funding;
        return fundedRound == funding.round ? 0 : Wide.ceil(lots * funding.markTicks * market.unit, funding.rate,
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

    /** Its share of the equity of its margin. */
    long equityShare() {
        return Wide.floor(margin.equity(), maintenance(), margin.maintenance());
    }

    /** The price at which that share is used up, rounded in favour of its owner. */
    long bankruptcyTicks() {
        final long distance = Math.floorDiv(equityShare(), Math.abs(lots) * market.unit);
        return Math.clamp(market.markTicks() - Long.signum(lots) * distance, 1, market.instrument.maxPriceTicks());
    }
}
