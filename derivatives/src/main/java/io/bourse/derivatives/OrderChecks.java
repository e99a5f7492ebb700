package io.bourse.derivatives;

import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderIntent;
import io.bourse.engine.RejectReason;
import io.bourse.engine.book.Side;

/** Decides whether an order may enter the market of a perpetual. It changes nothing. */
final class OrderChecks {
    private final Positions positions;
    private final Watch watch;
    private final ReducingOrders reducing;

    OrderChecks(final Positions positions, final Watch watch, final ReducingOrders reducing) {
        this.positions = positions;
        this.watch = watch;
        this.reducing = reducing;
    }

    /** Whether the value of an order counts towards the exposure. */
    static boolean counts(final Order order) {
        return order.hasWorkingLimit() && !OrderFlags.onlyReduces(order.flags());
    }

    RejectReason check(final OrderIntent it) {
        if (it.account == positions.clearingAccount) {
            return RejectReason.NOT_AUTHORISED;
        }
        final Market market = positions.market(it.instrument.instrumentId());
        final Position position = positions.peek(it.account.accountId(), market);
        if (watch.isLiquidating(position)) {
            return RejectReason.IN_LIQUIDATION;
        }
        final RejectReason full = positions.checkRoom(it.account.accountId(), position, true);
        if (full != null) {
            return full;
        }
        if (OrderFlags.onlyReduces(it.flags)) {
            return reducing.allows(position, it) ? null : RejectReason.REDUCE_ONLY_REJECTED;
        }
        if (market.prices.isStale) {
            return RejectReason.STALE_INDEX;
        }
        return it.isWaiting ? null : checkExposure(position, it);
    }

    private static RejectReason checkExposure(final Position position, final OrderIntent it) {
        final long freed = it.original != null && counts(it.original) ? it.original.priceTicks() * it.original.remainingLots() :
            0;
        final long added = (it.priceTicks * it.lots - freed) * position.market.unit;
        final boolean buys = it.side == Side.BUY;
        final long before = position.exposure();
        final long after = position.exposure(position.bids + (buys ? added : 0), position.asks + (buys ? 0 : added));
        if (after <= before) {
            return null;
        }
        if (!position.market.terms.allows(after, position.leverage)) {
            return RejectReason.POSITION_ABOVE_BRACKET;
        }
        final long rise = Math.ceilDiv(after, position.leverage) - Math.ceilDiv(before, position.leverage);
        final long needed = rise + position.openLoss(buys ? it.lots : -it.lots, it.priceTicks);
        return position.wallet.available() < needed ? RejectReason.INSUFFICIENT_MARGIN : null;
    }
}
