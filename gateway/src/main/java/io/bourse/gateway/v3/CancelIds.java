package io.bourse.gateway.v3;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The client order ids of cancels that this gateway has sent, until the reports of their orders show them. The members do not
 * store these ids. Thread-safe.
 */
final class CancelIds {
    /** The oldest ids are dropped, such as those of accounts whose reports nobody reads. */
    private static final int COUNT_MAX = 10_000;

    private final Map<Long, String> byOrderId = new LinkedHashMap<>();

    /** Called before a cancel is sent. {@code cancelId} is null if it has none. */
    void begin(final List<OpenOrder> orders, final String cancelId) {
        if (cancelId != null) {
            orders.forEach(order -> put(order.orderId(), cancelId));
        }
    }

    /** The cancel has left the orders open. */
    void onRefused(final List<OpenOrder> orders) {
        orders.forEach(order -> take(order.orderId()));
    }

    /** Removes and returns the id of the cancel of an order; null for none. */
    synchronized String take(final long orderId) {
        return byOrderId.remove(orderId);
    }

    private synchronized void put(final long orderId, final String cancelId) {
        byOrderId.put(orderId, cancelId);
        if (byOrderId.size() > COUNT_MAX) {
            byOrderId.remove(byOrderId.keySet().iterator().next());
        }
    }
}
