package io.bourse.engine;

/**
 * Finds the orders of the same list on which an order depends. Their ids are consecutive, so the id and type of the list, which
 * are stored in each order, are sufficient. Orders that have ended are not found, and nothing depends on them any more.
 */
final class OrderLists {
    private final OpenOrders orders;

    OrderLists(final OpenOrders orders) {
        this.orders = orders;
    }

    /** The other order of its pair, if that is open; else null. */
    Order other(final Order order) {
        final OrderDetails details = order.details;
        final long place = order.orderId - details.listId;
        return details.listId != 0 && details.listType.hasPair() && place < 2 ? orders.get(details.listId + 1 - place) : null;
    }

    /** The working order for which this pending order waits; else null. */
    Order working(final Order order) {
        final OrderDetails details = order.details;
        if (details.listId == 0 || !details.listType.hasWorking()) {
            return null;
        }
        final long workingId = workingId(details);
        return order.orderId == workingId ? null : orders.get(workingId);
    }

    /** The first pending order that waits for the end of this one; else null. */
    Order pending(final Order order) {
        return isWorking(order) ? orders.get(order.orderId - 1) : null;
    }

    /** Whether it is the working order of a list. */
    static boolean isWorking(final Order order) {
        final OrderDetails details = order.details;
        return details.listId != 0 && details.listType.hasWorking() && order.orderId == workingId(details);
    }

    /** Whether it depends on other open orders, or they on it. */
    boolean isLinked(final Order order) {
        if (isWorking(order)) {
            return pending(order) != null || orders.get(order.details.listId) != null;
        }
        return order.details.listId != 0 && (other(order) != null || working(order) != null);
    }

    private static long workingId(final OrderDetails details) {
        return details.listId + details.listType.orderCount() - 1;
    }
}
