package io.bourse.gateway.v1;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.core.OpenOrders;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The client order ids of an account's open orders, because the event of a trade has none. For any thread. */
final class ClientOrderIds {
    /** Null for an order without an id. */
    private final Map<Long, String> byOrderId = new HashMap<>();
    /** The orders that have ended while the open ones are read; null afterwards. */
    private Set<Long> ended = new HashSet<>();

    /** Reads the orders that are open already. If the cluster does not answer, their ids stay unknown. */
    CompletableFuture<Void> load(final ClusterRequests cluster, final long accountId) {
        return OpenOrders.all(cluster, accountId, 0).exceptionally(failure -> List.of()).thenAccept(this::onLoaded);
    }

    private synchronized void onLoaded(final List<ClusterRequests.OpenOrder> orders) {
        orders.stream().filter(order -> !ended.contains(order.orderId())).forEach(order -> byOrderId
            .putIfAbsent(order.orderId(), order.terms().clientOrderId().isEmpty() ? null : order.terms().clientOrderId()));
        ended = null;
    }

    synchronized void put(final long orderId, final String clientOrderId) {
        byOrderId.put(orderId, clientOrderId);
    }

    synchronized void remove(final long orderId) {
        byOrderId.remove(orderId);
        if (ended != null) {
            ended.add(orderId);
        }
    }

    /** Adds the id of an order to a report, unless it is not known. */
    synchronized void addTo(final Map<String, Object> report, final long orderId) {
        if (byOrderId.containsKey(orderId)) {
            report.put("client_order_id", byOrderId.get(orderId));
        }
    }
}
