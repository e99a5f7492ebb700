package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * Cancels several open orders of an account, lowest id first, including parked stops. An order of a list is cancelled with its
 * whole list.
 */
class MassCancels {
    private final OpenOrders orders;
    private final OrderLifecycle lifecycle;

    MassCancels(final OpenOrders orders, final OrderLifecycle lifecycle) {
        this.orders = orders;
        this.lifecycle = lifecycle;
    }

    /** Cancels all orders of the account and returns their number. */
    int all(final Account account, final CloseReason reason) {
        return some(account, 0, null, 0, false, reason);
    }

    /**
     * Cancels the orders of a session (not 0) and returns their number. flaggedOnly: only those with the cancel-on-disconnect
     * flag.
     */
    int ofSession(final Account account, final long sessionId, final boolean flaggedOnly, final CloseReason reason) {
        return some(account, 0, null, sessionId, flaggedOnly, reason);
    }

    /** Cancels the orders of an instrument (0: all) and session (0: all) that protect no position, and returns their number. */
    int unprotective(final Account account, final int instrumentId, final long sessionId, final CloseReason reason) {
        final long before = lifecycle.cancelledCount();
        final long filter = OrderFilter.instrument(instrumentId) | OrderFilter.session(sessionId);
        for (int i = account.orderIds.next(0, filter); i < account.orderIds.size(); i = account.orderIds.next(i + 1, filter)) {
            final Order order = orders.get(account.orderIds.get(i));
            if (isOf(order, instrumentId, sessionId) && !order.protectsPosition()) {
                lifecycle.cancel(order, reason);
            }
        }
        return (int) (lifecycle.cancelledCount() - before);
    }

    void exceptStops(final Account account, final int instrumentId, final CloseReason reason) {
        final long filter = OrderFilter.instrument(instrumentId);
        for (int i = account.orderIds.next(0, filter); i < account.orderIds.size(); i = account.orderIds.next(i + 1, filter)) {
            final Order order = orders.get(account.orderIds.get(i));
            if (isOf(order, instrumentId, 0) && !order.orderType.isStop()) {
                lifecycle.cancel(order, reason);
            }
        }
    }

    /** Cancels the orders of an order list and returns their number. */
    int ofList(final Account account, final long listId) {
        final long before = lifecycle.cancelledCount();
        for (int i = 0; i < OrderListType.ORDERS_MAX; i++) {
            final Order order = orders.get(listId + i);
            if (order != null && order.account == account && order.details.listId == listId) {
                lifecycle.cancel(order, CloseReason.REQUESTED);
            }
        }
        return (int) (lifecycle.cancelledCount() - before);
    }

    /** Cancels the quotes of a quote set whose protection was triggered. */
    void ofQuoteSet(final Account account, final int quoteSetId) {
        final long filter = OrderFilter.QUOTES;
        for (int i = account.orderIds.next(0, filter); i < account.orderIds.size(); i = account.orderIds.next(i + 1, filter)) {
            final Order order = orders.get(account.orderIds.get(i));
            if (order != null && order.details.quoteSetId == quoteSetId) {
                lifecycle.cancel(order, CloseReason.PROTECTION);
            }
        }
    }

    /** Cancels the orders of an instrument (0: all), side (null: both) and session (0: all) and returns their number. */
    int some(
        final Account account, final int instrumentId, final Side side, final long sessionId, final boolean flaggedOnly,
        final CloseReason reason) {
        final long before = lifecycle.cancelledCount();
        final long filter = OrderFilter.instrument(instrumentId) | OrderFilter.side(side) | OrderFilter.session(sessionId) |
            (flaggedOnly ? OrderFilter.CANCELLED_ON_DISCONNECT : OrderFilter.ALL);
        for (int i = account.orderIds.next(0, filter); i < account.orderIds.size(); i = account.orderIds.next(i + 1, filter)) {
            final Order order = orders.get(account.orderIds.get(i));
            if (isOf(order, instrumentId, sessionId) && (side == null || order.side == side) &&
                (!flaggedOnly || order.cancelOnDisconnect)) {
                lifecycle.cancel(order, reason);
            }
        }
        return (int) (lifecycle.cancelledCount() - before);
    }

    private static boolean isOf(final Order order, final int instrumentId, final long sessionId) {
        return order != null && (instrumentId == 0 || order.instrument.instrumentId == instrumentId) &&
            (sessionId == 0 || order.sessionId == sessionId);
    }
}
