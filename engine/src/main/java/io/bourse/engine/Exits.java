package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * The order lists of a perpetual: an entry with its exits, or a pair of exits alone. Unlike on spot, a stop is armed by the first
 * fill of its entry, and an exit ends another order only by executing (docs/clients/perpetuals.md#an-entry-with-its-exits).
 */
final class Exits {
    private final OpenOrders orders;
    private final OrderLists lists;
    private final TriggeredStops triggered;
    private final OrderLifecycle lifecycle;

    Exits(final OpenOrders orders, final OrderLists lists, final TriggeredStops triggered, final OrderLifecycle lifecycle) {
        this.orders = orders;
        this.lists = lists;
        this.triggered = triggered;
        this.lifecycle = lifecycle;
    }

    /** Whether an order belongs to such a list. */
    static boolean govern(final Order order) {
        return order.details.listId != 0 && !order.instrument.clearing.isPrefunded();
    }

    /** Returns why the requests are no entry with exits, or null. An exit must not fire as soon as the entry has traded. */
    static RejectReason check(final OrderListType type, final OrderRequest[] requests, final Instrument instrument) {
        final OrderRequest entry = type.hasWorking() ? requests[0] : null;
        if (entry != null && OrderFlags.onlyReduces(entry.flags)) {
            return RejectReason.INVALID_ORDER_LIST;
        }
        for (int i = entry == null ? 0 : 1; i < type.orderCount(); i++) {
            final OrderRequest exit = requests[i];
            if (!isExit(exit)) {
                return RejectReason.INVALID_ORDER_LIST;
            }
            if (entry != null && exit.side == entry.side) {
                return RejectReason.INVALID_ORDER_LIST;
            }
            if (entry != null && firesAt(exit, expectedTicks(entry, instrument))) {
                return RejectReason.WOULD_TRIGGER_IMMEDIATELY;
            }
        }
        return null;
    }

    boolean hasOpenEntry(final Order exit) {
        return lists.working(exit) != null;
    }

    /** An entry has had a fill and stays open. A limit order could not grow with later fills, so it waits for the end. */
    void onFill(final Order order) {
        for (long id = order.details.listId; OrderLists.isWorking(order) && id < order.orderId; id++) {
            final Order exit = orders.get(id);
            if (exit != null && exit.orderType.isStop()) {
                letIn(exit);
            }
        }
    }

    /** The reason is null unless the order was cancelled. */
    void onEnded(final Order order, final CloseReason cancelled) {
        if (OrderLists.isWorking(order)) {
            for (long id = order.details.listId; id < order.orderId; id++) {
                fitToEntry(orders.get(id), order.executedLots, cancelled);
            }
            return;
        }
        final Order other = lists.other(order);
        if (other == null || order.executedLots == 0) {
            return;
        }
        if (other.remainingLots > order.executedLots) {
            lifecycle.resize(other, other.remainingLots - order.executedLots);
        } else {
            lifecycle.expire(other, CloseReason.ORDER_LIST);
        }
    }

    /** A triggered exit ends the rest of its entry and the other exit. A waiting stop loss stays until the lots are closed. */
    void onTriggered(final Order exit) {
        final Order entry = lists.working(exit);
        if (entry != null) {
            lifecycle.expire(entry, CloseReason.ORDER_LIST);
        }
        final Order other = lists.other(exit);
        if (other != null && !isWaitingStopLoss(other)) {
            lifecycle.expire(other, CloseReason.ORDER_LIST);
        }
    }

    /** Queues an exit that waits for a fill. The event reports that it is no longer pending. */
    void letIn(final Order exit) {
        if (exit.awaitsWorkingOrder()) {
            letIn(exit, exit.remainingLots);
        }
    }

    private void letIn(final Order exit, final long lots) {
        lifecycle.resize(exit, lots);
        triggered.onWorkingEnded(exit);
    }

    private void fitToEntry(final Order exit, final long executedLots, final CloseReason cancelled) {
        if (exit == null) {
            return;
        }
        if (executedLots == 0) {
            lifecycle.endOther(exit, cancelled);
            return;
        }
        final long lots = Math.min(executedLots, exit.remainingLots);
        if (exit.awaitsWorkingOrder()) {
            letIn(exit, lots);
        } else if (lots < exit.remainingLots) {
            lifecycle.resize(exit, lots);
        }
    }

    private static boolean isWaitingStopLoss(final Order order) {
        return order.awaitsTrigger() && order.orderType.withLimit() == OrderType.STOP_LOSS_LIMIT;
    }

    private static boolean isExit(final OrderRequest request) {
        return (request.flags & OrderFlags.REDUCE_ONLY) != 0 && request.orderType != OrderType.MARKET.code();
    }

    private static long expectedTicks(final OrderRequest entry, final Instrument instrument) {
        final long marketTicks = entry.stopPriceTicks == 0 ? instrument.reference.ticks() : entry.stopPriceTicks;
        if (entry.priceTicks == 0) {
            return marketTicks;
        }
        return entry.side == Side.BUY.code() ? Math.min(entry.priceTicks, marketTicks) : Math.max(entry.priceTicks, marketTicks);
    }

    private static boolean firesAt(final OrderRequest exit, final long priceTicks) {
        if (exit.trailingDeltaBasisPoints != 0) {
            return false;
        }
        final OrderType type = OrderType.of(exit.orderType);
        final Side side = Side.of(exit.side);
        final boolean isAbove = type.isStop() ? type.triggersRising(side, false) : side == Side.SELL;
        final long exitTicks = type.isStop() ? exit.stopPriceTicks : exit.priceTicks;
        return isAbove ? exitTicks <= priceTicks : exitTicks >= priceTicks;
    }
}
