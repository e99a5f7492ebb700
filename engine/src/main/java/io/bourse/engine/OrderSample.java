package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;

/** Hashes the open orders of a round. They are chosen by their ids, because one account or level may hold most of them. */
final class OrderSample implements OrderBooks.SlotListener {
    private final StateHash hash;
    private final OpenOrders orders;
    private final OrderWriter writer;
    /** A sum does not depend on the order of the index. */
    private long sum;

    /** @param visitor passes the fields of an order on to the hash */
    OrderSample(final OpenOrders orders, final StateHash hash, final StateVisitor visitor) {
        this.hash = hash;
        this.orders = orders;
        writer = new OrderWriter(orders, visitor);
    }

    long hash(final long round) {
        sum = 0;
        orders.books.visit(Sampling.ORDERS.first(round, orders.count()), Sampling.ORDERS.stride(orders.count()), this);
        return sum;
    }

    @Override
    public void onSlot(final int slot) {
        final Order order = orders.order(slot);
        hash.reset();
        writer.order(order);
        if (order.location == OrderLocation.RESTING) {
            final int next = order.instrument.book.nextOrder(slot);
            hash.field("nextOrderId", next == OrderBook.NONE ? 0 : orders.books.orderId(next));
        }
        sum += hash.value();
    }
}
