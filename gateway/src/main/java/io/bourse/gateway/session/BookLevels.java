package io.bourse.gateway.session;

import io.bourse.trading.Side;
import io.netty.util.internal.DefaultPriorityQueue;
import io.netty.util.internal.PriorityQueueNode;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;

/** The displayed quantity at each price of one side of a book. Memory is allocated only when the side grows. */
final class BookLevels {
    /** A price with orders. */
    static final class Level implements PriorityQueueNode {
        long priceTicks;
        long lots;
        private int index = INDEX_NOT_IN_QUEUE;

        @Override
        public int priorityQueueIndex(final DefaultPriorityQueue<?> queue) {
            return index;
        }

        @Override
        public void priorityQueueIndex(final DefaultPriorityQueue<?> queue, final int newIndex) {
            index = newIndex;
        }
    }

    private static final Level NONE = new Level();

    private final Long2ObjectHashMap<Level> byPrice = new Long2ObjectHashMap<>();
    private final ArrayDeque<Level> pool = new ArrayDeque<>();
    private final Comparator<Level> bestFirst;
    /** Unlike the heap of the JDK, it removes any element in logarithmic time. */
    private final DefaultPriorityQueue<Level> heap;
    private long publishedTicks;
    private long publishedLots;

    BookLevels(final Side side) {
        bestFirst = Comparator.comparingLong(level -> side == Side.BUY ? -level.priceTicks : level.priceTicks);
        heap = new DefaultPriorityQueue<>(bestFirst, 0);
    }

    /** Adds to the quantity at a price; a negative number subtracts. */
    void add(final long priceTicks, final long lots) {
        Level level = byPrice.get(priceTicks);
        if (level == null) {
            level = pool.isEmpty() ? new Level() : pool.pop();
            level.priceTicks = priceTicks;
            byPrice.put(priceTicks, level);
            heap.add(level);
        }
        level.lots += lots;
        if (level.lots == 0) {
            byPrice.remove(priceTicks);
            heap.removeTyped(level);
            pool.push(level);
        }
    }

    long lots(final long priceTicks) {
        return byPrice.getOrDefault(priceTicks, NONE).lots;
    }

    /** The best level; price and quantity are 0 if the side is empty. */
    Level best() {
        return heap.isEmpty() ? NONE : heap.peek();
    }

    /** Whether the best price or its quantity has changed since the last call. */
    boolean pollBestChanged() {
        final Level best = best();
        final boolean isChanged = best.priceTicks != publishedTicks || best.lots != publishedLots;
        publishedTicks = best.priceTicks;
        publishedLots = best.lots;
        return isChanged;
    }

    int count() {
        return heap.size();
    }

    List<Level> sorted() {
        return heap.stream().sorted(bestFirst).toList();
    }
}
