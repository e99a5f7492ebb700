package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;

import java.util.Arrays;

/**
 * Ids of the orders of an account, lowest first. Ids of ended orders may stay in the list until space is needed, so ending an
 * order costs nothing; links between neighbours would cost a cache miss for each of them. Before the array is full, each new
 * order checks a few ids and removes those of ended orders; if more than half of the array is then still in use, it is doubled.
 */
final class OrderIdList {
    private static final int INITIAL_LENGTH = 8;
    private static final int CHECKS_PER_APPEND = 64;
    private static final long[] NONE = {};

    private long[] ids = NONE;
    /** See {@link OrderFilter}. */
    private int[] tags;
    private int size;
    /** While ended orders are being removed, a gap separates the ids that were checked and kept from the others. */
    private int keptCount;
    private int gapLength;

    /** Number of ids, including some of ended orders. */
    int size() {
        return size;
    }

    long get(final int index) {
        return ids[index < keptCount ? index : index + gapLength];
    }

    /** The first index from this one on whose order may pass an {@link OrderFilter}; the size if there is none. */
    int next(final int fromIndex, final long filter) {
        final int kept = next(fromIndex, keptCount, filter);
        return kept < keptCount ? kept : next(Math.max(fromIndex, keptCount) + gapLength, size + gapLength, filter) - gapLength;
    }

    private int next(final int from, final int to, final long filter) {
        for (int i = from; i < to; i++) {
            if (OrderFilter.passes(filter, tags[i])) {
                return i;
            }
        }
        return to;
    }

    /** Index of the first id above this one. */
    int above(final long orderId) {
        return keptCount > 0 && orderId < ids[keptCount - 1] ? above(orderId, 0, keptCount) :
            above(orderId, keptCount + gapLength, size + gapLength) - gapLength;
    }

    private int above(final long orderId, final int from, final int to) {
        final int found = Arrays.binarySearch(ids, from, to, orderId);
        return found < 0 ? ~found : found + 1;
    }

    /** Appends the id of a new order; it must be the highest so far. */
    void append(final long orderId, final int tag, final OrderBooks open) {
        // The checks begin early enough to end before the array is full.
        if (size + gapLength >= ids.length - ids.length / CHECKS_PER_APPEND) {
            makeRoom(open);
        }
        ids[size + gapLength] = orderId;
        tags[size + gapLength] = tag;
        size++;
    }

    /**
     * Called when an order has ended. The newest id is removed at once: market makers often replace the order that they entered
     * last.
     */
    void remove(final long orderId) {
        if (size > keptCount && ids[size + gapLength - 1] == orderId) {
            size--;
        }
    }

    private void makeRoom(final OrderBooks open) {
        for (int i = 0; i < CHECKS_PER_APPEND && keptCount < size; i++) {
            final long orderId = ids[keptCount + gapLength];
            if (open.slot(orderId) == OrderBook.NONE) {
                gapLength++;
                size--;
            } else {
                ids[keptCount] = orderId;
                tags[keptCount] = tags[keptCount + gapLength];
                keptCount++;
            }
        }
        if (keptCount < size) {
            return;
        }
        keptCount = 0;
        gapLength = 0;
        if (size > ids.length / 2 || ids == NONE) {
            ids = Arrays.copyOf(ids, Math.max(INITIAL_LENGTH, 2 * ids.length));
            tags = tags == null ? new int[ids.length] : Arrays.copyOf(tags, ids.length);
        }
    }
}
