package io.bourse.engine.book;

import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IntPages;
import io.bourse.engine.collection.LongPages;
import io.bourse.engine.collection.Pages;

/**
 * The price levels of all books, grouped in pages of sixteen adjacent prices: finding a level by its price costs one cache miss
 * in these arrays, and reading its price costs no other. Fields that every change uses are in records of 16 bytes, four to a
 * cache line. The order counts, and the hidden quantities that few levels have, are in separate arrays. A level is identified
 * by its record number, which consists of its page and its place in the page; 0 is none.
 */
final class PriceLevels {
    static final int NONE = OrderBook.NONE;

    private static final int WORDS_LOG2 = 2;
    /** Words 0 and 1 are the sum of the displayed open quantities, low half first. It is at most the base supply, which fits. */
    private static final int FIRST = 2;
    private static final int LAST = 3;
    private static final long LOW_HALF = 0xFFFF_FFFFL;
    /** Flag in the order count: the level has changed since {@link #settle}. */
    private static final int CHANGED = 1 << 31;

    private final OrderSlots slots;
    private final Hashing hashing;
    private final IntPages words = new IntPages();
    private final IntPages counts = new IntPages();
    /** Sums of the hidden open quantities; empty until a level has any. */
    private final LongPages hidden = new LongPages();
    private final Pages<PricePage> pages = new Pages<>();
    /** Number of pages ever created, including page 0, which is none. */
    private int pageCount = 1;
    private PricePage freePages;
    private PriceBlock freeBlocks;
    private int occupiedLevels;

    PriceLevels(final OrderSlots slots, final Hashing hashing) {
        this.slots = slots;
        this.hashing = hashing;
        reserve(NONE);
    }

    /** Sum of the displayed open quantities, lots. */
    long quantityLots(final int level) {
        final int index = level << WORDS_LOG2;
        return words.get(index) & LOW_HALF | (long) words.get(index + 1) << Integer.SIZE;
    }

    /** Sum of the hidden open quantities, lots. */
    long hiddenLots(final int level) {
        return hidden.isReserved(level) ? hidden.get(level) : 0;
    }

    int orderCount(final int level) {
        return counts.get(level) & ~CHANGED;
    }

    /** The order with the best priority. */
    int first(final int level) {
        return words.get((level << WORDS_LOG2) + FIRST);
    }

    boolean isEmpty(final int level) {
        return first(level) == OrderSlots.NONE;
    }

    PricePage page(final int level) {
        return pages.get(level >>> PricePage.KEYS_LOG2);
    }

    long priceTicks(final int level) {
        return page(level).priceTicks(level);
    }

    Side side(final int level) {
        return page(level).side;
    }

    /**
     * Adds an order behind the others.
     *
     * @return whether this is the first change since {@link #settle}
     */
    boolean append(final int level, final int slot, final long displayed) {
        final int index = level << WORDS_LOG2;
        final int first = words.get(index + FIRST);
        slots.append(slot, displayed, words.get(index + LAST), level);
        words.set(index + FIRST, first == OrderSlots.NONE ? slot : first);
        words.set(index + LAST, slot);
        return change(level, displayed, 1);
    }

    /** Removes an order. Returns the same as {@link #append}. */
    boolean remove(final int level, final int slot) {
        final int index = level << WORDS_LOG2;
        final int previous = slots.previous(slot);
        final int next = slots.next(slot);
        final long lots = slots.lots(slot);
        slots.remove(slot);
        final int first = words.get(index + FIRST);
        final int last = words.get(index + LAST);
        words.set(index + FIRST, first == slot ? next : first);
        words.set(index + LAST, last == slot ? previous : last);
        return change(level, -lots, -1);
    }

    /** Reduces the displayed quantity of a level. Returns the same as {@link #append}. */
    boolean lower(final int level, final long displayed) {
        return change(level, -displayed, 0);
    }

    /** Changes the hidden quantity of a level, which is not a visible change. */
    void addHidden(final int level, final long hiddenLots) {
        hidden.reserve(level);
        hidden.set(level, hidden.get(level) + hiddenLots);
    }

    /** Marks the changes of a level as reported. */
    void settle(final int level) {
        counts.set(level, counts.get(level) & ~CHANGED);
    }

    void levelOccupied() {
        occupiedLevels++;
    }

    void levelEmptied() {
        occupiedLevels--;
    }

    /** Number of levels that hold orders, over all books. */
    int occupiedLevels() {
        return occupiedLevels;
    }

    /** Hash of a block number. */
    long hash(final long blockNumber) {
        return hashing.hash(blockNumber);
    }

    /** Takes a page with empty levels from the pool. */
    PricePage takePage() {
        final PricePage page = freePages;
        if (page == null) {
            return newPage();
        }
        freePages = page.nextFree;
        return page;
    }

    void giveBack(final PricePage page) {
        page.nextFree = freePages;
        freePages = page;
    }

    /** Takes a block without pages from the pool. Its links are undefined until it is added to a tree. */
    PriceBlock takeBlock() {
        final PriceBlock block = freeBlocks;
        if (block == null) {
            return new PriceBlock();
        }
        freeBlocks = block.left;
        return block;
    }

    void giveBack(final PriceBlock block) {
        block.left = freeBlocks;
        freeBlocks = block;
    }

    private boolean change(final int level, final long displayed, final int orders) {
        final int index = level << WORDS_LOG2;
        final long lots = quantityLots(level) + displayed;
        words.set(index, (int) lots);
        words.set(index + 1, (int) (lots >>> Integer.SIZE));
        final int count = counts.get(level);
        counts.set(level, count + orders | CHANGED);
        return count >= 0;
    }

    private PricePage newPage() {
        reserve(pageCount);
        final PricePage page = new PricePage(pageCount << PricePage.KEYS_LOG2);
        pages.set(pageCount++, page);
        return page;
    }

    private void reserve(final int page) {
        pages.reserve(page);
        words.reserve(page << PricePage.KEYS_LOG2 + WORDS_LOG2);
        counts.reserve(page << PricePage.KEYS_LOG2);
    }
}
