package io.bourse.derivatives;

import io.bourse.engine.Engine;
import io.bourse.engine.MarginOperations;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.Trade;

/** Reduces a position without its owner, in the book or against another position, and counts the work that this takes. */
class ForcedFills {
    /** The work of the current step, in units of which one is about the cost of a trade. */
    int cost;

    private long bankruptcyTicks;
    private long guaranteedTicks;
    private final Engine engine;
    private final MarginOperations orders;
    private final Fills fills;

    ForcedFills(final Engine engine, final Fills fills) {
        this.engine = engine;
        this.fills = fills;
        orders = engine.extensions().margins();
    }

    /** Sets the prices of the next fills. The fund makes up for a fill that is worse than the guaranteed price. */
    void prepare(final long newBankruptcyTicks, final long newGuaranteedTicks) {
        bankruptcyTicks = newBankruptcyTicks;
        guaranteedTicks = newGuaranteedTicks;
    }

    /** Sends an IOC order, and returns the lots that it has traded. */
    long offer(final Position position, final long limitTicks, final long lots) {
        final long orderCount = engine.openOrderCount();
        final int costBefore = cost;
        final long tradedLots = orders.force(position.account(), position.market.instrument, position.closingSide(), limitTicks,
            lots);
        // Makers that expire are work too.
        cost = Math.max(cost, costBefore + (int) (orderCount - engine.openOrderCount()));
        return tradedLots;
    }

    /** Books a fill of that order. */
    void onFill(final Position position, final Trade trade) {
        close(PositionChange.Cause.LIQUIDATION, position, trade.taker.orderId(), trade.lots, trade.priceTicks);
        cost++;
    }

    /** Moves lots to the fund or to an opposite holder. */
    void hand(final Position position, final Position receiver, final long lots, final long priceTicks) {
        hand(position, receiver, receiver.isFund() ? PositionChange.Cause.INSURANCE : PositionChange.Cause.DELEVERAGING, lots,
            priceTicks);
    }

    /** Moves lots to any receiver, whose entry gets this cause. */
    void hand(
        final Position position, final Position receiver, final PositionChange.Cause cause, final long lots,
        final long priceTicks) {
        final long signedLots = Long.signum(position.lots) * lots;
        final long closingId = report(PositionChange.Cause.TAKEOVER, position, -signedLots, priceTicks);
        close(PositionChange.Cause.TAKEOVER, position, closingId, lots, priceTicks);
        if (receiver.isFund()) {
            position.market.insurance.onTakeover(position.market, signedLots);
        }
        final long receivingId = report(cause, receiver, signedLots, priceTicks);
        fills.execute(cause, receiver, receivingId, signedLots, priceTicks, 0);
    }

    /** Closes a position of a delisted market. Its part of a deficit must not be left to the other markets of its wallet. */
    void settle(final Position position) {
        final Market market = position.market;
        insureDeficit(position);
        final long lots = position.lots;
        final long orderId = report(PositionChange.Cause.SETTLEMENT, position, -lots, market.markTicks());
        fills.execute(PositionChange.Cause.SETTLEMENT, position, orderId, -lots, market.markTicks(), 0);
        fills.execute(PositionChange.Cause.INSURANCE, market.fund, 0, lots, market.markTicks(), 0);
    }

    void insureDeficit(final Position position) {
        if (position.margin.equity() < 0) {
            position.margin.beginDistress();
            insure(position, -position.equityShare());
        }
    }

    void cancelOrders(final Position position) {
        if (position.orderCount != 0) {
            cost += orders.cancelUnprotective(position.account(), position.market.instrument);
        }
    }

    /** Gives a customer an order for a fill outside the book, and returns its id; 0 for the fund. */
    long report(final PositionChange.Cause cause, final Position position, final long lots, final long priceTicks) {
        if (position.isFund()) {
            return 0;
        }
        final int flags = cause == PositionChange.Cause.INSURANCE ? 0 : OrderFlags.REDUCE_ONLY;
        return orders.fillOffBook(position.account(), position.market.instrument, lots, priceTicks, flags, cause.offBookKind());
    }

    private void close(
        final PositionChange.Cause cause, final Position position, final long orderId, final long lots, final long priceTicks) {
        final Market market = position.market;
        final long perTick = lots * market.unit;
        final long receivedTicks = position.better(priceTicks, guaranteedTicks);
        final long gain = Math.abs(receivedTicks - bankruptcyTicks) * perTick;
        final long fee = Math.min(gain, Wide.ceil(receivedTicks * perTick, market.terms.get(Term.LIQUIDATION_FEE_PPM), Wide.PPM));
        insure(position, Math.abs(receivedTicks - priceTicks) * perTick);
        fills.execute(cause, position, orderId, -Long.signum(position.lots) * lots, priceTicks, fee);
        fills.pay(PositionChange.Cause.INSURANCE, market.fund, fee);
    }

    private void insure(final Position position, final long amount) {
        fills.pay(PositionChange.Cause.INSURANCE, position.market.fund, -amount);
        fills.pay(PositionChange.Cause.INSURANCE, position, amount);
    }
}
