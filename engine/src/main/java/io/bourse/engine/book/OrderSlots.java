package io.bourse.engine.book;

import io.bourse.engine.collection.IntPages;
import io.bourse.engine.collection.LongPages;

/**
 * The fields of open orders that the book needs, in records of 16 bytes in one array; the engine has all other fields. So an
 * order that has not been used for a while costs the book one cache miss instead of three or four; with a hundred thousand
 * orders in a book this determines its speed (docs/contribute/benchmarks.md). A slot is the number of a record; 0 is none. Slots
 * are allocated by {@link OrderIndex}, which knows their order ids.
 *
 * <p>The records of an order's neighbours are only written, never read: a store does not wait for a cache miss, a load does.
 * For the same reason there is no check whether a neighbour exists: the record of slot 0 is written like any other.
 */
final class OrderSlots {
    static final int NONE = OrderBook.NONE;

    private static final int WORDS_LOG2 = 2;
    /** Word 0 is the previous order of the same level. */
    private static final int NEXT = 1;
    private static final int LEVEL = 2;
    /** Displayed open quantity, or the complement of its index in {@link #large}; not negative outside a level. */
    private static final int LOTS = 3;

    private final IntPages words = new IntPages();
    /** Hidden quantity and slice of each slot, lots; empty until there is an iceberg. */
    private final LongPages icebergs = new LongPages();
    /** Quantities of more than 31 bits, lots; a free place holds the index of the next free one. */
    private final LongPages large = new LongPages();
    private int largeCount;
    private int firstFreeLarge = -1;

    /** Ensures capacity for the run that begins with this slot. */
    void reserveRun(final int firstSlot) {
        words.reserve(firstSlot << WORDS_LOG2);
    }

    long hiddenLots(final int slot) {
        return icebergs.isReserved(2 * slot) ? icebergs.get(2 * slot) : 0;
    }

    /** Changes the hidden quantity of an order whose slice has been set. */
    void addHidden(final int slot, final long lots) {
        icebergs.set(2 * slot, icebergs.get(2 * slot) + lots);
    }

    long sliceLots(final int slot) {
        return icebergs.get(2 * slot + 1);
    }

    void sliceLots(final int slot, final long lots) {
        icebergs.reserve(2 * slot);
        icebergs.set(2 * slot + 1, lots);
    }

    /** The previous order of its level; {@link #NONE} for the first. */
    int previous(final int slot) {
        return words.get(slot << WORDS_LOG2);
    }

    /** The next order of its level; {@link #NONE} for the last. */
    int next(final int slot) {
        return words.get((slot << WORDS_LOG2) + NEXT);
    }

    /** Whether it is the only order of its level. Does not read the level. */
    boolean isAlone(final int slot) {
        return (previous(slot) | next(slot)) == NONE;
    }

    /** The level in which the order rests, see {@link PriceLevels}. */
    int level(final int slot) {
        return words.get((slot << WORDS_LOG2) + LEVEL);
    }

    /** Displayed open quantity, lots; 0 for an order that is in no level. */
    long lots(final int slot) {
        final int lots = words.get((slot << WORDS_LOG2) + LOTS);
        return lots >= 0 ? lots : large.get(~lots);
    }

    void lots(final int slot, final long lots) {
        clearLots(slot);
        words.set((slot << WORDS_LOG2) + LOTS, word(lots));
    }

    /** Adds the order at the end of a level. */
    void append(final int slot, final long lots, final int previous, final int level) {
        final int index = slot << WORDS_LOG2;
        words.set(index, previous);
        words.set(index + NEXT, NONE);
        words.set(index + LEVEL, level);
        words.set(index + LOTS, word(lots));
        words.set((previous << WORDS_LOG2) + NEXT, slot);
    }

    /** Removes the order from its level and links its neighbours. */
    void remove(final int slot) {
        final int index = slot << WORDS_LOG2;
        final int previous = words.get(index);
        final int next = words.get(index + NEXT);
        words.set((previous << WORDS_LOG2) + NEXT, next);
        words.set(next << WORDS_LOG2, previous);
        clearLots(slot);
    }

    private int word(final long lots) {
        return lots == (int) lots ? (int) lots : ~addLarge(lots);
    }

    private void clearLots(final int slot) {
        final int lots = words.get((slot << WORDS_LOG2) + LOTS);
        if (lots < 0) {
            large.set(~lots, firstFreeLarge);
            firstFreeLarge = ~lots;
            words.set((slot << WORDS_LOG2) + LOTS, 0);
        }
    }

    private int addLarge(final long lots) {
        if (firstFreeLarge < 0) {
            large.reserve(largeCount);
            large.set(largeCount, lots);
            return largeCount++;
        }
        final int place = firstFreeLarge;
        firstFreeLarge = (int) large.get(place);
        large.set(place, lots);
        return place;
    }
}
