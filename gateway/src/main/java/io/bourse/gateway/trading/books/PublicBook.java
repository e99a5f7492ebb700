package io.bourse.gateway.trading.books;

import io.bourse.trading.BookAction;
import io.bourse.trading.Side;

import java.util.function.Consumer;

/**
 * The displayed orders of one instrument, derived from the events of orders. No event says that an order rests. An order that
 * enters the market is therefore held back until its matching is over, and only its unfilled part is displayed. Memory is
 * allocated only when the book grows, and for the pages that change after a snapshot.
 */
final class PublicBook {
    /** Receives each change of a displayed order. The order is valid during the call. */
    interface Listener {
        /** For a book that nobody sees. */
        Listener NOBODY = (_, _, _, _) -> { };

        void onOrder(PublicBook book, Order order, BookAction action, long tradeId);
    }

    /** The public fields of one order at a time. A new instance stands before the first displayed order. */
    static final class Order {
        long orderId;
        Side side;
        long priceTicks;
        /** 0 while the order is not in the book. */
        long shownLots;
        private final PagedRecords records;
        private int record = NONE;

        Order(final PagedRecords records) {
            this.records = records;
        }

        /** Moves to the next displayed order, and returns false after the last. Those of one price come by priority. */
        boolean advance() {
            moveTo((int) records.get(record, NEXT));
            return record != NONE;
        }

        private void moveTo(final int order) {
            record = order;
            orderId = records.get(order, ID);
            side = side(records, order);
            priceTicks = records.get(order, PRICE);
            shownLots = records.get(order, SHOWN);
        }
    }

    /** No order. Its record heads a circular list of the displayed orders, in the order in which they joined their queues. */
    private static final int NONE = 0;
    // The fields of an open order. One without a limit gets a price before it rests.
    private static final int ID = 0;
    private static final int SIDE = 1;
    private static final int PRICE = 2;
    private static final int SHOWN = 3;
    private static final int REMAINING = 4;
    private static final int SLICE = 5;
    private static final int PREVIOUS = 6;
    private static final int NEXT = 7;
    private static final int FIELD_COUNT = 8;

    final int instrumentId;
    /** Of the newest complete update. */
    long updateId;
    /** Of the newest change of a level. It is ahead of {@link #updateId} during an update. */
    long changeId;
    long timeNs;
    /** Whether a message of the next update was published. */
    boolean isInUpdate;
    Listener listener;

    private final BookLevels bids = new BookLevels(Side.BUY);
    private final BookLevels asks = new BookLevels(Side.SELL);
    private final PagedRecords orders = new PagedRecords(FIELD_COUNT);
    private final LongTree byId = new LongTree();
    private final Order changed = new Order(orders);
    private int entering = NONE;
    /** The list begins with the orders that were loaded since {@link #restartLoading} and have not moved. This is their last. */
    private int lastLoaded = NONE;

    PublicBook(final int instrumentId, final Listener listener) {
        this.instrumentId = instrumentId;
        this.listener = listener;
    }

    BookLevels levels(final Side side) {
        return side == Side.BUY ? bids : asks;
    }

    int orderCount() {
        return byId.size();
    }

    /** The orders as they are now, which any thread may read through an {@link Order}. */
    PagedRecords frozenOrders() {
        return orders.frozen();
    }

    /** Visits the displayed orders. Those of one price come in the order of their priority. */
    void forEach(final Consumer<Order> action) {
        final Order order = new Order(orders);
        while (order.advance()) {
            action.accept(order);
        }
    }

    /**
     * Registers an order without publishing it. {@code shownLots} is 0, except for a loaded order. That goes behind those loaded
     * before it, and ahead of those that events have brought.
     */
    void open(
        final long orderId, final Side side, final long priceTicks, final long remainingLots, final long sliceLots,
        final long shownLots) {
        final int order = orders.allocate();
        orders.set(order, ID, orderId);
        orders.set(order, SIDE, side.value());
        orders.set(order, PRICE, priceTicks);
        orders.set(order, SHOWN, 0);
        orders.set(order, REMAINING, remainingLots);
        orders.set(order, SLICE, sliceLots);
        byId.add(orderId, order);
        if (shownLots != 0) {
            link(order, shownLots, lastLoaded);
            lastLoaded = order;
        }
    }

    /** The next loaded order is the first of its level. */
    void restartLoading() {
        lastLoaded = NONE;
    }

    /** The id of the last order that was loaded into the level with this key and still has its place; 0 if there is none. */
    long lastLoadedId(final long key) {
        return BookLevels.key(side(orders, lastLoaded), orders.get(lastLoaded, PRICE)) == key ? orders.get(lastLoaded, ID) : 0;
    }

    /** An order enters the market, so the matching of the one before is over. */
    void enter(final long orderId) {
        settle();
        entering = find(orderId);
    }

    /** Displays the unfilled part of the order that has entered last. */
    void settle() {
        if (entering != NONE) {
            show(entering);
            entering = NONE;
        }
    }

    void amend(final long orderId, final long priceTicks, final long remainingLots, final boolean keepsPriority) {
        final int order = find(orderId);
        if (order == NONE) {
            if (!keepsPriority) {
                // An order that is not loaded yet enters the market.
                settle();
            }
            return;
        }
        final long shownLots = orders.get(order, SHOWN);
        if (shownLots != 0 && !keepsPriority) {
            enter(orderId);
            lower(order, shownLots, BookAction.DELETE, 0);
        } else if (shownLots > remainingLots) {
            lower(order, shownLots - remainingLots, BookAction.REDUCE, 0);
        }
        orders.set(order, PRICE, priceTicks);
        orders.set(order, REMAINING, remainingLots);
    }

    /** An order loses quantity in a trade or, with {@code tradeId} 0, to self-trade prevention. */
    void consume(final long orderId, final long lots, final long tradeId) {
        final int order = find(orderId);
        if (order == NONE || lots == 0) {
            return;
        }
        final long shownLots = orders.get(order, SHOWN);
        final long remainingLots = orders.get(order, REMAINING) - lots;
        orders.set(order, REMAINING, remainingLots);
        if (shownLots != 0) {
            final BookAction withoutTrade = lots < shownLots ? BookAction.REDUCE : BookAction.DELETE;
            lower(order, Math.min(lots, shownLots), tradeId == 0 ? withoutTrade : BookAction.EXECUTE, tradeId);
            if (lots >= shownLots && remainingLots != 0) {
                show(order);
            }
        }
        if (remainingLots == 0) {
            close(orderId);
        }
    }

    void close(final long orderId) {
        final int order = find(orderId);
        if (order == NONE) {
            return;
        }
        if (order == entering) {
            entering = NONE;
        } else if (orders.get(order, SHOWN) != 0) {
            lower(order, orders.get(order, SHOWN), BookAction.DELETE, 0);
        }
        byId.remove(orderId);
        orders.free(order);
    }

    private int find(final long orderId) {
        return (int) byId.get(orderId);
    }

    private void show(final int order) {
        final long sliceLots = orders.get(order, SLICE);
        final long remainingLots = orders.get(order, REMAINING);
        link(order, sliceLots == 0 ? remainingLots : Math.min(sliceLots, remainingLots), (int) orders.get(NONE, PREVIOUS));
        publish(order, BookAction.ADD, 0);
    }

    private void link(final int order, final long lots, final int previous) {
        join(order, (int) orders.get(previous, NEXT));
        join(previous, order);
        addShown(order, lots);
    }

    private void lower(final int order, final long lots, final BookAction action, final long tradeId) {
        addShown(order, -lots);
        if (orders.get(order, SHOWN) == 0) {
            final int previous = (int) orders.get(order, PREVIOUS);
            join(previous, (int) orders.get(order, NEXT));
            if (order == lastLoaded) {
                lastLoaded = previous;
            }
        }
        publish(order, action, tradeId);
    }

    private void join(final int previous, final int next) {
        orders.set(previous, NEXT, next);
        orders.set(next, PREVIOUS, previous);
    }

    private void addShown(final int order, final long lots) {
        orders.set(order, SHOWN, orders.get(order, SHOWN) + lots);
        levels(side(orders, order)).add(orders.get(order, PRICE), lots);
    }

    private void publish(final int order, final BookAction action, final long tradeId) {
        changed.moveTo(order);
        listener.onOrder(this, changed, action, tradeId);
    }

    private static Side side(final PagedRecords records, final int order) {
        return records.get(order, SIDE) == Side.BUY.value() ? Side.BUY : Side.SELL;
    }
}
