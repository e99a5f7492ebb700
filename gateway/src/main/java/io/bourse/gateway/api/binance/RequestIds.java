package io.bourse.gateway.api.binance;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ids of the cancels or amends that this gateway has sent, until the reports of their orders show them. The members
 * do not store these ids. Thread-safe.
 */
final class RequestIds {
    /** The oldest ids are dropped, such as those of accounts whose reports nobody reads. */
    private static final int COUNT_MAX = 10_000;

    private final Map<Long, String> byOrderId = new LinkedHashMap<>();

    /** Called before a request is sent. {@code requestId} is null if it has none. */
    void begin(final List<OpenOrder> orders, final String requestId) {
        if (requestId != null) {
            orders.forEach(order -> put(order.orderId(), requestId));
        }
    }

    /** The request has not changed the orders. */
    void onRefused(final List<OpenOrder> orders) {
        orders.forEach(order -> take(order.orderId()));
    }

    /** Removes and returns the id of the request for an order; null for none. */
    synchronized String take(final long orderId) {
        return byOrderId.remove(orderId);
    }

    private synchronized void put(final long orderId, final String requestId) {
        byOrderId.put(orderId, requestId);
        if (byOrderId.size() > COUNT_MAX) {
            byOrderId.remove(byOrderId.keySet().iterator().next());
        }
    }
}
