package io.bourse.engine.book;

import java.util.Arrays;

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

    private int[] words = new int[OrderIndex.RUN_LENGTH << WORDS_LOG2];
    /** Hidden quantity and slice of each slot, lots; empty until there is an iceberg. */
    private long[] icebergs = {};
    /** Quantities of more than 31 bits, lots; a free place holds the index of the next free one. */
    private long[] large = {};
    private int largeCount;
    private int firstFreeLarge = -1;

    /** Ensures capacity for slots below this one. */
    void reserve(final int end) {
        if (end << WORDS_LOG2 > words.length) {
            words = Arrays.copyOf(words, Math.max(end << WORDS_LOG2, 2 * words.length));
        }
    }

    long hiddenLots(final int slot) {
        return 2 * slot < icebergs.length ? icebergs[2 * slot] : 0;
    }

    /** Changes the hidden quantity of an order whose slice has been set. */
    void addHidden(final int slot, final long lots) {
        icebergs[2 * slot] += lots;
    }

    long sliceLots(final int slot) {
        return icebergs[2 * slot + 1];
    }

    void sliceLots(final int slot, final long lots) {
        if (2 * slot >= icebergs.length) {
            icebergs = Arrays.copyOf(icebergs, 2 * (words.length >> WORDS_LOG2));
        }
        icebergs[2 * slot + 1] = lots;
    }

    /** The previous order of its level; {@link #NONE} for the first. */
    int previous(final int slot) {
        return words[slot << WORDS_LOG2];
    }

    /** The next order of its level; {@link #NONE} for the last. */
    int next(final int slot) {
        return words[(slot << WORDS_LOG2) + NEXT];
    }

    /** Whether it is the only order of its level. Does not read the level. */
    boolean isAlone(final int slot) {
        return (previous(slot) | next(slot)) == NONE;
    }

    /** The level in which the order rests, see {@link PriceLevels}. */
    int level(final int slot) {
        return words[(slot << WORDS_LOG2) + LEVEL];
    }

    /** Displayed open quantity, lots; 0 for an order that is in no level. */
    long lots(final int slot) {
        final int lots = words[(slot << WORDS_LOG2) + LOTS];
        return lots >= 0 ? lots : large[~lots];
    }

    void lots(final int slot, final long lots) {
        clearLots(slot);
        words[(slot << WORDS_LOG2) + LOTS] = word(lots);
    }

    /** Adds the order at the end of a level. */
    void append(final int slot, final long lots, final int previous, final int level) {
        final int index = slot << WORDS_LOG2;
        words[index] = previous;
        words[index + NEXT] = NONE;
        words[index + LEVEL] = level;
        words[index + LOTS] = word(lots);
        words[(previous << WORDS_LOG2) + NEXT] = slot;
    }

    /** Removes the order from its level and links its neighbours. */
    void remove(final int slot) {
        final int index = slot << WORDS_LOG2;
        final int previous = words[index];
        final int next = words[index + NEXT];
        words[(previous << WORDS_LOG2) + NEXT] = next;
        words[next << WORDS_LOG2] = previous;
        clearLots(slot);
    }

    private int word(final long lots) {
        return lots == (int) lots ? (int) lots : ~addLarge(lots);
    }

    private void clearLots(final int slot) {
        final int lots = words[(slot << WORDS_LOG2) + LOTS];
        if (lots < 0) {
            large[~lots] = firstFreeLarge;
            firstFreeLarge = ~lots;
            words[(slot << WORDS_LOG2) + LOTS] = 0;
        }
    }

    private int addLarge(final long lots) {
        if (firstFreeLarge < 0) {
            if (largeCount == large.length) {
                large = Arrays.copyOf(large, Math.max(OrderIndex.RUN_LENGTH, 2 * large.length));
            }
            large[largeCount] = lots;
            return largeCount++;
        }
        final int place = firstFreeLarge;
        firstFreeLarge = (int) large[place];
        large[place] = lots;
        return place;
    }
}
