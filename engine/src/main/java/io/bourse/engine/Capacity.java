package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/**
 * Checks the limits of the engine. An original that is to be replaced counts as gone. An accepted stop is sure of its later
 * level, which may exceed the limit of levels, but there are never more levels than open orders.
 */
class Capacity {
    private final Limits limits;
    private final OpenOrders orders;
    private final Shares shares;
    /** Orders of the same list that have been checked but not entered yet. */
    int listedOrders;
    /** The trailing stops among them. */
    int listedTrailing;

    Capacity(final Limits limits, final OpenOrders orders, final Shares shares) {
        this.limits = limits;
        this.orders = orders;
        this.shares = shares;
    }

    /** Whether the account may have one more open order. */
    boolean hasOrder(final Account account, final Order original) {
        final int limit = account.maxOpenOrders == 0
            ? limits.openOrdersPerAccount : Math.min(account.maxOpenOrders, limits.openOrdersPerAccount);
        return account.master.openOrderCount + listedOrders - (original == null ? 0 : 1) < limit;
    }

    /** Whether the exchange may hold one more open order of this account. */
    boolean hasOrderInTotal(final Account account, final Order original) {
        return original != null ? orders.count() - 1 < limits.openOrders
            : allows(account, orders.count() + listedOrders, limits.openOrders);
    }

    /** Whether the book has a level of this price, or a new one is possible. */
    boolean hasLevel(
        final Account account, final Instrument instrument, final Side side, final long priceTicks, final Order original) {
        return hasRoom(account, original) || instrument.book.level(side, priceTicks) != OrderBook.NONE;
    }

    /** Whether a stop with this trigger price can be parked. */
    boolean hasStop(
        final Account account, final Instrument instrument, final boolean rising, final long triggerTicks, final boolean trailing,
        final Order original) {
        if (trailing) {
            return hasTrailing(account, instrument, original);
        }
        return hasRoom(account, original) || instrument.stops.parked.level(StopBook.side(rising), triggerTicks) != OrderBook.NONE;
    }

    /** Whether a pending order of a list has room. A trailing stop holds its place from its acceptance on. */
    boolean hasPending(final Account account, final Instrument instrument, final boolean trailing) {
        return !trailing || hasTrailing(account, instrument, null);
    }

    /** Whether the instrument has a place for one more trailing stop. */
    boolean hasTrailing(final Account account, final Instrument instrument, final Order original) {
        final boolean frees = original != null && original.details.trailingDeltaBasisPoints != 0 &&
            (original.location == OrderLocation.PARKED || original.isPending());
        final StopBook stops = instrument.stops;
        final int others = listedTrailing - (frees ? 1 : 0);
        final int ofFamily = stops.trailingCount(account.master) + stops.pendingTrailingCount(account.master) + others;
        return ofFamily < limits.of(Limit.TRAILING_ORDERS_PER_ACCOUNT) &&
            shares.allows(stops.trailingCount() + stops.pendingTrailingCount() + others, limits.of(Limit.TRAILING_ORDERS),
                frees ? 0 : ofFamily, limits.of(Limit.TRAILING_ORDERS_PER_ACCOUNT));
    }

    /** A family's share of orders and of levels is measured by its open orders. */
    private boolean allows(final Account account, final int count, final int limit) {
        return shares.allows(count, limit, account.master.openOrderCount + listedOrders, limits.openOrdersPerAccount);
    }

    private boolean hasRoom(final Account account, final Order original) {
        return allows(account, orders.books.levelCount() + listedOrders, limits.levels) ||
            original != null && original.isInLevel() && isAloneInLevel(original);
    }

    private static boolean isAloneInLevel(final Order order) {
        final OrderBook book = order.location == OrderLocation.RESTING ? order.instrument.book : order.instrument.stops.parked;
        return book.orderCount(book.levelOf(order.slot)) == 1;
    }
}
