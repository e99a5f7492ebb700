package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Checks the limits of the engine. An original that is to be replaced counts as gone. */
final class Capacity {
    private final Limits limits;
    private final OpenOrders orders;
    private final Rules rules;
    private final Shares shares;
    /** Orders of the same list that have been checked but not entered yet. */
    int listedOrders;
    /** The trailing stops among them. */
    int listedTrailing;

    Capacity(final Limits limits, final OpenOrders orders, final Rules rules, final Shares shares) {
        this.limits = limits;
        this.orders = orders;
        this.rules = rules;
        this.shares = shares;
    }

    /**
     * Whether an order that was accepted is sure of its place. Its level may then exceed the limit of levels, but there are never
     * more levels than open orders.
     */
    boolean isReserved() {
        return rules.since(RuleLevel.V0_9);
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
        if (trailing && isReserved()) {
            return hasTrailing(account, instrument, original);
        }
        if (trailing) {
            final boolean frees = original != null && original.location == OrderLocation.PARKED &&
                original.details.trailingDeltaBasisPoints != 0;
            final int others = listedOrders - (frees ? 1 : 0);
            return instrument.stops.trailingCount() + others < limits.of(Limit.TRAILING_ORDERS) &&
                instrument.stops.trailingCount(account.master) + others < limits.of(Limit.TRAILING_ORDERS_PER_ACCOUNT);
        }
        return hasRoom(account, original) || instrument.stops.parked.level(StopBook.side(rising), triggerTicks) != OrderBook.NONE;
    }

    /** Whether the instrument has a place for one more trailing stop. Pending ones hold theirs from their acceptance on. */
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
