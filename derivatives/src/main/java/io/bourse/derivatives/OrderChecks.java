package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderIntent;
import io.bourse.engine.RejectReason;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Decides whether an order may enter the market of a perpetual. It changes nothing. */
class OrderChecks {
    private final Positions positions;
    private final ReducingOrders reducing;

    OrderChecks(final Positions positions, final ReducingOrders reducing) {
        this.positions = positions;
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
        final boolean onlyReduces = onlyReduces(position, it);
        if (isInLiquidation(position, it)) {
            return RejectReason.IN_LIQUIDATION;
        }
        final RejectReason full = positions.checkRoom(it.account.accountId(), position, true);
        if (full != null) {
            return full;
        }
        if (OrderFlags.onlyReduces(it.flags)) {
            return reducing.allows(position, it) ? null : RejectReason.REDUCE_ONLY_REJECTED;
        }
        final boolean isTriggered = it.original != null && !it.isExact && !it.isWaiting;
        if (onlyReduces && isTriggered) {
            return null;
        }
        if (market.prices.isUnknown()) {
            return RejectReason.STALE_INDEX;
        }
        if (market.isReduceOnly && !onlyReduces) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (position.lacksIsolation() && !onlyReduces) {
            return RejectReason.NO_ISOLATED_POSITION;
        }
        return it.isWaiting ? null : checkExposure(position, it);
    }

    RejectReason checkExits(final Account account, final Instrument instrument, final int count) {
        final Position position = positions.peek(account.accountId(), positions.market(instrument.instrumentId()));
        return ReducingOrders.hasRoomForExits(position, count) ? null : RejectReason.REDUCE_ONLY_REJECTED;
    }

    /** Whether the position is at least as large as an order against it, whatever the flags of that order. */
    boolean onlyReduces(final Position position, final OrderIntent it) {
        return it.lots <= position.closableLots(it.side);
    }

    /** The owner of an unsafe margin may still reduce a position, as long as there is equity to save. */
    boolean isInLiquidation(final Position position, final OrderIntent it) {
        if (OrderFlags.onlyReduces(it.flags)) {
            return false;
        }
        final boolean isUnsafe = position.margin.isDistressed() || position.wallet.isDistressed();
        return isUnsafe && !(onlyReduces(position, it) && position.margin.equity() >= 0);
    }

    private RejectReason checkExposure(final Position position, final OrderIntent it) {
        final long priceTicks = valuedTicks(position, it);
        final long after = exposureAfter(position, it, priceTicks);
        final long needed = needed(position, it, priceTicks, after);
        if (after <= position.exposure()) {
            return needed == 0 ? null : checkAvailable(position, needed);
        }
        return isWithinCaps(it.account, position, after) ? checkAvailable(position, needed) : RejectReason.POSITION_ABOVE_BRACKET;
    }

    /** The available margin that an order needs to enter. */
    long needed(final Position position, final OrderIntent it) {
        final long priceTicks = valuedTicks(position, it);
        return needed(position, it, priceTicks, exposureAfter(position, it, priceTicks));
    }

    private long needed(final Position position, final OrderIntent it, final long priceTicks, final long after) {
        final long before = position.exposure();
        final long openLoss = position.openLoss(it.side == Side.BUY ? it.lots : -it.lots, priceTicks);
        if (after <= before) {
            return opensAtLoss(position, it, openLoss) ? openLoss : 0;
        }
        return Math.ceilDiv(after, position.leverage) - Math.ceilDiv(before, position.leverage) + openLoss;
    }

    private long valuedTicks(final Position position, final OrderIntent it) {
        return it.isMarket ? expectedTicks(position.market, it) : it.priceTicks;
    }

    private static long exposureAfter(final Position position, final OrderIntent it, final long priceTicks) {
        final long freed = it.original != null && counts(it.original) ? it.original.priceTicks() * it.original.remainingLots() :
            0;
        final long added = (priceTicks * it.lots - freed) * position.market.unit;
        final boolean buys = it.side == Side.BUY;
        return position.exposure(position.bids + (buys ? added : 0), position.asks + (buys ? 0 : added));
    }

    /** Orders on the other side cover the margin of such an order, but not its loss. */
    boolean opensAtLoss(final Position position, final OrderIntent it, final long openLoss) {
        return openLoss > 0 && position.closableLots(it.side) == 0;
    }

    boolean isWithinCaps(final Account account, final Position position, final long exposure) {
        return position.market.terms.allows(exposure, position.leverage) && positions.fitsFamily(account, position, exposure);
    }

    private static RejectReason checkAvailable(final Position position, final long needed) {
        return position.wallet.available() < needed ? RejectReason.INSUFFICIENT_MARGIN : null;
    }

    /** A market order is valued at the best opposite price. The check of each fill ends it if later ones cost too much. */
    long expectedTicks(final Market market, final OrderIntent it) {
        final boolean meetsOrder = market.book().firstWithin(it.side.opposite(), it.priceTicks) != OrderBook.NONE;
        return meetsOrder ? market.book().bestPriceTicks(it.side.opposite()) : market.markTicks();
    }
}
