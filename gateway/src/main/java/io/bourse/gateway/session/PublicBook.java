package io.bourse.gateway.session;

import io.bourse.trading.BookAction;
import io.bourse.trading.Side;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * The displayed orders of one instrument, derived from the events of orders. No event says that an order rests. An order that
 * enters the market is therefore held back until its matching is over, and only its unfilled part is displayed. Memory is
 * allocated only when the book grows.
 */
final class PublicBook {
    /** Receives each change of a displayed order. */
    interface Listener {
        void onOrder(PublicBook book, Order order, BookAction action, long tradeId);
    }

    /** An open order. One without a limit gets a price before it rests. */
    static final class Order {
        long orderId;
        Side side;
        long priceTicks;
        /** 0 while the order is not in the book. */
        long shownLots;
        private long remainingLots;
        private long sliceLots;
        private Order previous = this;
        private Order next = this;
    }

    final int instrumentId;
    /** Of the newest complete update. */
    long updateId;
    /** Of the newest change of a level. It is ahead of {@link #updateId} during an update. */
    long changeId;
    long timeNs;
    /** Whether a message of the next update was published. */
    boolean isInUpdate;

    private final BookLevels bids = new BookLevels(Side.BUY);
    private final BookLevels asks = new BookLevels(Side.SELL);
    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();
    private final ArrayDeque<Order> pool = new ArrayDeque<>();
    /** Head of a circular list of the displayed orders, in the order in which they joined their queues. */
    private final Order displayed = new Order();
    private final Listener listener;
    private Order entering;

    PublicBook(final int instrumentId, final Listener listener) {
        this.instrumentId = instrumentId;
        this.listener = listener;
    }

    BookLevels levels(final Side side) {
        return side == Side.BUY ? bids : asks;
    }

    /** Visits the displayed orders. Those of one price come in the order of their priority. */
    void forEach(final Consumer<Order> action) {
        for (Order order = displayed.next; order != displayed; order = order.next) {
            action.accept(order);
        }
    }

    /** Registers an order without publishing it. {@code shownLots} is 0, except for an order of a snapshot. */
    void open(
        final long orderId, final Side side, final long priceTicks, final long remainingLots, final long sliceLots,
        final long shownLots) {
        if (remainingLots == 0) {
            // An order by amount never rests.
            return;
        }
        final Order order = pool.isEmpty() ? new Order() : pool.pop();
        order.orderId = orderId;
        order.side = side;
        order.priceTicks = priceTicks;
        order.remainingLots = remainingLots;
        order.sliceLots = sliceLots;
        orders.put(orderId, order);
        if (shownLots != 0) {
            link(order, shownLots);
        }
    }

    /** An order enters the market, so the matching of the one before is over. */
    void enter(final long orderId) {
        settle();
        entering = orders.get(orderId);
    }

    /** Displays the unfilled part of the order that has entered last. */
    void settle() {
        if (entering != null) {
            show(entering);
            entering = null;
        }
    }

    void amend(final long orderId, final long priceTicks, final long remainingLots, final boolean keepsPriority) {
        final Order order = orders.get(orderId);
        if (order == null) {
            return;
        }
        if (order.shownLots != 0 && !keepsPriority) {
            enter(orderId);
            lower(order, order.shownLots, BookAction.DELETE, 0);
        } else if (order.shownLots > remainingLots) {
            lower(order, order.shownLots - remainingLots, BookAction.REDUCE, 0);
        }
        order.priceTicks = priceTicks;
        order.remainingLots = remainingLots;
    }

    /** An order loses quantity in a trade or, with {@code tradeId} 0, to self-trade prevention. */
    void consume(final long orderId, final long lots, final long tradeId) {
        final Order order = orders.get(orderId);
        if (order == null || lots == 0) {
            return;
        }
        order.remainingLots -= lots;
        if (order.shownLots != 0) {
            final BookAction withoutTrade = lots < order.shownLots ? BookAction.REDUCE : BookAction.DELETE;
            lower(order, Math.min(lots, order.shownLots), tradeId == 0 ? withoutTrade : BookAction.EXECUTE, tradeId);
            if (order.shownLots == 0 && order.remainingLots != 0) {
                show(order);
            }
        }
        if (order.remainingLots == 0) {
            close(orderId);
        }
    }

    void close(final long orderId) {
        final Order order = orders.remove(orderId);
        if (order == null) {
            return;
        }
        if (order == entering) {
            entering = null;
        } else if (order.shownLots != 0) {
            lower(order, order.shownLots, BookAction.DELETE, 0);
        }
        pool.push(order);
    }

    private void show(final Order order) {
        link(order, order.sliceLots == 0 ? order.remainingLots : Math.min(order.sliceLots, order.remainingLots));
        listener.onOrder(this, order, BookAction.ADD, 0);
    }

    private void link(final Order order, final long lots) {
        order.shownLots = lots;
        order.previous = displayed.previous;
        order.next = displayed;
        order.previous.next = order;
        displayed.previous = order;
        levels(order.side).add(order.priceTicks, lots);
    }

    private void lower(final Order order, final long lots, final BookAction action, final long tradeId) {
        order.shownLots -= lots;
        if (order.shownLots == 0) {
            order.previous.next = order.next;
            order.next.previous = order.previous;
        }
        levels(order.side).add(order.priceTicks, -lots);
        listener.onOrder(this, order, action, tradeId);
    }
}
