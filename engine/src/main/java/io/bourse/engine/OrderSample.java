package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;

/** Hashes the open orders of a round. They are chosen by their ids, because one account or level may hold most of them. */
final class OrderSample implements OrderBooks.SlotListener {
    private final StateHash hash = new StateHash();
    private final OpenOrders orders;
    private final Rules rules;
    private final OrderWriter withLabels;
    private final OrderWriter withoutLabels;
    /** A sum does not depend on the order of the index. */
    private long sum;

    OrderSample(final OpenOrders orders, final Rules rules) {
        this.orders = orders;
        this.rules = rules;
        withLabels = new OrderWriter(orders, hash, true);
        withoutLabels = new OrderWriter(orders, hash, false);
    }

    long hash(final long round) {
        sum = 0;
        orders.books.visit(Sampling.ORDERS.first(round, orders.count()), Sampling.ORDERS.stride(orders.count()), this);
        return sum;
    }

    @Override
    public void onSlot(final int slot) {
        final Order order = orders.order(slot);
        final OrderWriter writer = rules.since(RuleLevel.V0_9) ? withLabels : withoutLabels;
        hash.reset();
        writer.order(order);
        if (order.location == OrderLocation.RESTING) {
            final int next = order.instrument.book.nextOrder(slot);
            hash.field("nextOrderId", next == OrderBook.NONE ? 0 : orders.books.orderId(next));
        }
        sum += hash.value();
    }
}
