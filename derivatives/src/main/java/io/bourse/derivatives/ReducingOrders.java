package io.bourse.derivatives;

import io.bourse.engine.MarginOperations;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderIntent;
import io.bourse.engine.book.Side;

/** Keeps the reduce-only orders of a position within its size. */
class ReducingOrders {
    private static final int EXIT = OrderFlags.CLOSE_POSITION | OrderFlags.ENDS_WITH_POSITION;

    private final MarginOperations engine;

    ReducingOrders(final MarginOperations engine) {
        this.engine = engine;
    }

    boolean allows(final Position position, final OrderIntent it) {
        final long closableLots = position.closableLots(it.side);
        if (!isListed(it.flags)) {
            return it.isWaiting || closableLots > 0;
        }
        if (closableLots == 0) {
            return it.isWaiting && awaitsEntry(position, it.side, it.flags) && hasRoom(position, it);
        }
        if (!it.isWaiting && !it.isExact) {
            return true;
        }
        if (!hasRoom(position, it)) {
            return false;
        }
        return it.isWaiting || lotsAhead(position, it) + it.lots <= closableLots;
    }

    static boolean isListed(final Order order) {
        return isListed(order.flags());
    }

    private static boolean isListed(final int flags) {
        return (flags & (OrderFlags.REDUCE_ONLY | OrderFlags.ENDS_WITH_POSITION)) != 0;
    }

    static boolean hasRoomForExits(final Position position, final int count) {
        return position.reducingOrderCount() + count <= Position.REDUCING_ORDERS_MAX + Position.RESERVED_FOR_STOPS;
    }

    /** Whether an open order has no position to reduce, but an entry that can still open one. */
    boolean awaitsEntry(final Position position, final Order exit) {
        return position.closableLots(exit.side()) == 0 &&
            (engine.hasOpenEntry(exit) || awaitsEntry(position, exit.side(), exit.flags()));
    }

    /** Whether this is the exit of a position that resting orders have yet to open. */
    private static boolean awaitsEntry(final Position position, final Side side, final int flags) {
        final boolean isUnopened = position.lots == 0 && !position.hasNewFill;
        final long entryValue = side == Side.SELL ? position.bids : position.asks;
        return isUnopened && entryValue > 0 && (flags & EXIT) == EXIT;
    }

    private boolean hasRoom(final Position position, final OrderIntent it) {
        return it.original != null && isListed(it.original) || position.reducingOrderCount() < placeCount(it);
    }

    /** Waiting stops have places of their own, so that targets cannot take them all. */
    int placeCount(final OrderIntent it) {
        return Position.REDUCING_ORDERS_MAX + (it.isWaiting ? Position.RESERVED_FOR_STOPS : 0);
    }

    /** Cancels the orders that have no position left to reduce, and cuts the resting ones until the rest fits. */
    void fit(final Position position) {
        for (int i = position.reducingOrderCount() - 1; i >= 0; i--) {
            final Order order = engine.order(position.reducingOrderIds.getLong(i));
            if (awaitsEntry(position, order)) {
                continue;
            }
            if (position.closableLots(order.side()) == 0) {
                engine.cut(order, 0);
            } else if (order.listId() == 0) {
                engine.arm(order);
            }
        }
        position.hasNewFill = false;
        long excessLots = restingLots(position) - Math.abs(position.lots);
        while (excessLots > 0) {
            final Order order = nextToCut(position);
            final long lots = Math.min(excessLots, order.remainingLots());
            excessLots -= lots;
            engine.cut(order, order.remainingLots() - lots);
        }
    }

    /** The resting order that is furthest from trading, and the newest of several. */
    private Order nextToCut(final Position position) {
        Order last = null;
        for (int i = 0; i < position.reducingOrderCount(); i++) {
            final Order order = engine.order(position.reducingOrderIds.getLong(i));
            if (order.hasWorkingLimit() && (last == null || goesBefore(position, last, order.priceTicks()))) {
                last = order;
            }
        }
        return last;
    }

    private long lotsAhead(final Position position, final OrderIntent it) {
        long lots = 0;
        for (int i = 0; i < position.reducingOrderCount(); i++) {
            final Order order = engine.order(position.reducingOrderIds.getLong(i));
            final boolean isAhead = order != it.original && order.hasWorkingLimit() && goesBefore(position, order, it.priceTicks);
            lots += isAhead ? order.remainingLots() : 0;
        }
        return lots;
    }

    /** Whether an order keeps its lots against a newer one at a price. As at Binance, the price that trades first wins. */
    boolean goesBefore(final Position position, final Order order, final long priceTicks) {
        return position.better(order.priceTicks(), priceTicks) == priceTicks;
    }

    private long restingLots(final Position position) {
        long lots = 0;
        for (int i = 0; i < position.reducingOrderCount(); i++) {
            final Order order = engine.order(position.reducingOrderIds.getLong(i));
            lots += order.hasWorkingLimit() ? order.remainingLots() : 0;
        }
        return lots;
    }
}
