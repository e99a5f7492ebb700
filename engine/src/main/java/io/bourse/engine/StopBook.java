package io.bourse.engine;

import io.bourse.engine.book.BookListener;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.IndexedHeap;
import io.bourse.engine.collection.IntrusiveList;

/**
 * The open orders of one instrument that are not in its book. Parked stops are sorted by trigger price, so a trade visits only
 * those that it triggers. Trailing stops, whose trigger price changes with trades, are in lists that every trade visits.
 * Pending orders of lists wait for the end of their working order. All of them enter the market through a queue.
 */
final class StopBook {
    /** Stops with a fixed trigger price, by that price; see {@link #side}. */
    final OrderBook parked;
    /** The same for stops on the mark price. */
    final OrderBook parkedOnMark;
    /** The same two for stops with price protection, so that a trade which must not trigger them does not visit them. */
    final OrderBook protectedOnTrades;
    final OrderBook protectedOnMark;
    final IntrusiveList<Order> risingTrailing = new IntrusiveList<>();
    final IntrusiveList<Order> fallingTrailing = new IntrusiveList<>();
    final IntrusiveList<Order> waiting = new IntrusiveList<>();
    final IntrusiveList<Order> pending = new IntrusiveList<>();
    /** Trailing stops that are pending or about to enter. Each holds a place. */
    private final IntrusiveList<Order> pendingTrailing = new IntrusiveList<>();
    private final OpenOrders orders;
    /** Sorts the stops that one order has triggered. */
    private final IndexedHeap<Order> collected = new IndexedHeap<>();
    private int parkedCount;

    StopBook(final OpenOrders orders) {
        this.orders = orders;
        parked = orders.books.newBook();
        parkedOnMark = orders.books.newBook();
        protectedOnTrades = orders.books.newBook();
        protectedOnMark = orders.books.newBook();
    }

    int trailingCount() {
        return risingTrailing.size() + fallingTrailing.size();
    }

    /** Trailing stops of a master and its sub-accounts. */
    int trailingCount(final Account master) {
        return count(risingTrailing, master) + count(fallingTrailing, master);
    }

    int pendingTrailingCount() {
        return pendingTrailing.size();
    }

    int pendingTrailingCount(final Account master) {
        int count = 0;
        for (Order order = pendingTrailing.first(); order != null; order = order.details.pendingTrailingLink.next()) {
            count += order.account.master == master ? 1 : 0;
        }
        return count;
    }

    private void holdPlace(final Order order) {
        if (isPendingTrailing(order)) {
            pendingTrailing.append(order, order.details.pendingTrailingLink);
        }
    }

    private static boolean isPendingTrailing(final Order order) {
        return order.isPending() && order.details.trailingDeltaBasisPoints != 0;
    }

    private static int count(final IntrusiveList<Order> list, final Account master) {
        int count = 0;
        for (Order order = list.first(); order != null; order = order.details.link.next()) {
            count += order.account.master == master ? 1 : 0;
        }
        return count;
    }

    /** The side in which a stop is parked. Rising prices reach the lowest trigger price first, so those stops sort like asks. */
    static Side side(final boolean triggersRising) {
        return triggersRising ? Side.SELL : Side.BUY;
    }

    /** Parks a stop until it is triggered. */
    void park(final Order order) {
        order.location = OrderLocation.PARKED;
        parkedCount++;
        if (order.details.trailingDeltaBasisPoints != 0) {
            trailing(order).append(order, order.details.link);
        } else {
            bookOf(order).enter(order.slot, side(order.triggersRising()), order.details.stopPriceTicks, 0, 0, 0);
            bookOf(order).flush(BookListener.IGNORE);
        }
    }

    /** Removes an order, wherever it waits. */
    void remove(final Order order) {
        if (isPendingTrailing(order)) {
            pendingTrailing.remove(order.details.pendingTrailingLink);
        }
        if (order.location.isQueued()) {
            waiting.remove(order.details.link);
            return;
        }
        if (order.location == OrderLocation.PENDING) {
            pending.remove(order.details.link);
            return;
        }
        parkedCount--;
        if (order.details.trailingDeltaBasisPoints != 0) {
            trailing(order).remove(order.details.link);
        } else {
            removeFromLevel(order);
        }
    }

    /** Adds a pending order of a list, which waits for the end of its working order. */
    void hold(final Order order) {
        order.location = OrderLocation.PENDING;
        pending.append(order, order.details.link);
        holdPlace(order);
    }

    /**
     * Adds a triggered stop ({@link OrderLocation#WAITING}) or a pending order ({@link OrderLocation#ENTERING}) to the end of
     * the queue.
     */
    void queue(final Order order, final OrderLocation location) {
        order.location = location;
        waiting.append(order, order.details.link);
        holdPlace(order);
    }

    /**
     * Queues the stops that the trades of one order have triggered, lowest id first. Prices rise or fall monotonically from the
     * first to the last trade.
     *
     * @return the number of stops
     */
    int trigger(final long firstTicks, final long lastTicks, final Instrument instrument) {
        if (parkedCount == 0) {
            return 0;
        }
        final long lowest = Math.min(firstTicks, lastTicks);
        final long highest = Math.max(firstTicks, lastTicks);
        collect(parked, side(true), highest);
        collect(parked, side(false), lowest);
        if (instrument.clearing.setsReferencePrice()) {
            collectProtected(false, lastTicks, instrument);
        }
        trail(risingTrailing, false, firstTicks, lastTicks);
        trail(fallingTrailing, false, firstTicks, lastTicks);
        return queueCollected();
    }

    /** Queues the stops that a mark price triggers, and returns their number. */
    int triggerOnMark(final long markTicks, final Instrument instrument) {
        collect(parkedOnMark, side(true), markTicks);
        collect(parkedOnMark, side(false), markTicks);
        collectProtected(true, markTicks, instrument);
        // The mark price may have caught up with a trade that was too far from it.
        collectProtected(false, instrument.lastTradePriceTicks, instrument);
        trail(risingTrailing, true, markTicks, markTicks);
        trail(fallingTrailing, true, markTicks, markTicks);
        return queueCollected();
    }

    private void collectProtected(final boolean isOnMark, final long priceTicks, final Instrument instrument) {
        final OrderBook book = isOnMark ? protectedOnMark : protectedOnTrades;
        if (priceTicks != 0 && pricesAgree(instrument, isOnMark)) {
            collect(book, side(true), priceTicks);
            collect(book, side(false), priceTicks);
        }
    }

    /** An old trade says nothing against the mark price. It stays a false price for the stops that watch trades. */
    private static boolean pricesAgree(final Instrument instrument, final boolean isOnMark) {
        if (isOnMark && !instrument.clearing.hasRecentTrade(instrument)) {
            return true;
        }
        final long lastTicks = instrument.lastTradePriceTicks;
        final long markTicks = instrument.reference.ticks();
        return lastTicks == 0 ||
            Math.abs(lastTicks - markTicks) <= ExactMath.basisPoints(markTicks, instrument.priceRangeBasisPoints);
    }

    private static boolean isSuspended(final Order order) {
        return OrderFlags.isPriceProtected(order.flags()) &&
            !pricesAgree(order.instrument, OrderFlags.triggersOnMark(order.flags()));
    }

    private OrderBook bookOf(final Order order) {
        if (OrderFlags.isPriceProtected(order.flags())) {
            return OrderFlags.triggersOnMark(order.flags()) ? protectedOnMark : protectedOnTrades;
        }
        return OrderFlags.triggersOnMark(order.flags()) ? parkedOnMark : parked;
    }

    private int queueCollected() {
        final int count = collected.size();
        for (Order order = collected.first(); order != null; order = collected.first()) {
            collected.remove(order.details.triggerEntry);
            queue(order, OrderLocation.WAITING);
        }
        parkedCount -= count;
        return count;
    }

    private void collect(final OrderBook book, final Side side, final long priceTicks) {
        for (int slot = book.firstWithin(side, priceTicks); slot != OrderBook.NONE;
            slot = book.firstWithin(side, priceTicks)) {
            final Order order = orders.order(slot);
            removeFromLevel(order);
            collect(order);
        }
    }

    private void collect(final Order order) {
        collected.add(order, order.details.triggerEntry, 0, order.orderId);
    }

    private void removeFromLevel(final Order order) {
        bookOf(order).cancel(order.slot);
        bookOf(order).flush(BookListener.IGNORE);
    }

    private void trail(final IntrusiveList<Order> list, final boolean isMark, final long firstTicks, final long lastTicks) {
        Order order = list.first();
        while (order != null) {
            final Order next = order.details.link.next();
            final boolean watches = OrderFlags.triggersOnMark(order.flags()) == isMark && !isSuspended(order);
            if (watches && TrailingStops.follow(order, firstTicks, lastTicks, order.instrument.maxPriceTicks)) {
                list.remove(order.details.link);
                collect(order);
            }
            order = next;
        }
    }

    private IntrusiveList<Order> trailing(final Order order) {
        return order.triggersRising() ? risingTrailing : fallingTrailing;
    }
}
