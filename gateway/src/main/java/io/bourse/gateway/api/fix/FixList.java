package io.bourse.gateway.api.fix;

import java.util.List;

/** Orders that depend on each other, in the order of their request. {@code listId} is the ListID of the client. */
record FixList(long orderListId, String listId, List<FixOrder> orders) {
    boolean has(final long orderId) {
        return orders.stream().anyMatch(order -> order.orderId == orderId);
    }

    boolean hasEnded() {
        return orders.stream().allMatch(FixOrder::hasEnded);
    }
}
