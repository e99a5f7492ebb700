package io.bourse.engine.book;

import io.bourse.engine.collection.Hashing;

/**
 * The memory that all books of an engine share. It assigns each open order a slot: a small positive number by which an
 * {@link OrderBook} knows the order. A slot is in at most one book at a time.
 */
public final class OrderBooks {
    private final OrderSlots slots = new OrderSlots();
    private final OrderIndex index = new OrderIndex(slots);
    private final PriceLevels levels;
    /** Keeps the compiler from dropping the loads of {@link #prefetch}. */
    private int prefetched;

    /** Prices are chosen by clients, so they are hashed with the salted function of the engine. */
    public OrderBooks(final Hashing hashing) {
        levels = new PriceLevels(slots, hashing);
    }

    /** Creates an empty book. */
    public OrderBook newBook() {
        return new OrderBook(slots, levels);
    }

    /** Assigns a slot to an order id that has none. Consecutive ids need the least memory. */
    public int allocate(final long orderId) {
        return index.put(orderId);
    }

    /** Frees a slot that is in no book; throws IllegalStateException if it is not allocated. */
    public void free(final int slot) {
        index.remove(slot);
    }

    /** The slot of an order id; {@link OrderBook#NONE} if it has none. */
    public int slot(final long orderId) {
        return index.get(orderId);
    }

    /**
     * Starts to load the records of a slot and of its level, for a caller that is about to change the order. Their cache misses
     * then overlap with those of the caller's own record, instead of following them.
     */
    public void prefetch(final int slot) {
        prefetched = levels.first(slots.level(slot));
    }

    /** The order id of an allocated slot. */
    public long orderId(final int slot) {
        return index.orderId(slot);
    }

    /** Number of allocated slots. */
    public int orderCount() {
        return index.size();
    }

    /** Number of price levels that hold orders, over all books. */
    public int levelCount() {
        return levels.occupiedLevels();
    }

    /**
     * Visits the slots of the ids for which {@code id / 16 % partCount} is the part, in an order that differs between members.
     *
     * @param partCount 1, or a power of two up to a sixteenth of {@link #orderCount}
     */
    public void visit(final int part, final int partCount, final SlotListener listener) {
        index.visit(part, partCount, listener);
    }

    /** See {@link #visit}. */
    public interface SlotListener {
        /** It must neither allocate nor free a slot. */
        void onSlot(int slot);
    }
}
