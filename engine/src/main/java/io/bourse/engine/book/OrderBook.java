package io.bourse.engine.book;

import java.util.Arrays;

/**
 * Resting orders of one instrument in price-time priority. An order is identified by its slot, see {@link OrderBooks}; a price
 * level by a number that is valid while the level holds orders. The caller matches: it asks for {@link #firstWithin} a limit and
 * calls {@link #fill}. Memory is allocated only when the pools grow.
 *
 * <p>The book records the levels that a command changes. {@link #flush} reports each of them once, with its final total, at the
 * end of the command.
 */
public final class OrderBook {
    /** No order, or no level. */
    public static final int NONE = 0;

    private static final int INITIAL_CHANGED = 16;

    final OrderSlots slots;
    final PriceLevels levels;
    private final BookSide bids;
    private final BookSide asks;
    private int[] changed = new int[INITIAL_CHANGED];
    private int changedCount;
    /** A page has lost its last order since the last flush; it may have orders again. */
    private boolean hasEmptyPages;

    OrderBook(final OrderSlots slots, final PriceLevels levels) {
        this.slots = slots;
        this.levels = levels;
        bids = new BookSide(Side.BUY, levels);
        asks = new BookSide(Side.SELL, levels);
    }

    /**
     * Adds an order behind the others of its price, without matching.
     *
     * @param hiddenLots quantity of an iceberg in addition to displayedLots; else 0
     * @param sliceLots how much of the hidden quantity is displayed at a time
     */
    public void enter(
        final int slot, final Side side, final long priceTicks, final long displayedLots, final long hiddenLots,
        final long sliceLots) {
        final int level = side(side).occupy(priceTicks);
        if (levels.append(level, slot, displayedLots)) {
            addChanged(level);
        }
        if (hiddenLots != 0) {
            slots.sliceLots(slot, sliceLots);
            addHidden(level, slot, hiddenLots);
        }
    }

    /** Removes a resting order. */
    public void cancel(final int slot) {
        final int level = slots.level(slot);
        final boolean isAlone = slots.isAlone(slot);
        if (levels.hiddenLots(level) != 0) {
            addHidden(level, slot, -slots.hiddenLots(slot));
        }
        if (levels.remove(level, slot)) {
            addChanged(level);
        }
        if (isAlone) {
            vacate(level);
        }
    }

    /** Reduces a resting order, hidden quantity first. It keeps its priority. Some quantity must be left. */
    public void reduce(final int slot, final long lots) {
        final long hidden = Math.min(lots, slots.hiddenLots(slot));
        addHidden(slots.level(slot), slot, -hidden);
        if (lots != hidden) {
            fill(slot, lots - hidden);
        }
    }

    /**
     * Takes at most the displayed quantity from a resting order. When that is used up, an iceberg shows its next slice behind
     * the other orders, and an order with nothing left is removed.
     */
    public void fill(final int slot, final long lots) {
        final int level = slots.level(slot);
        final long left = slots.lots(slot) - lots;
        slots.lots(slot, left);
        if (levels.lower(level, lots)) {
            addChanged(level);
        }
        if (left == 0) {
            useUp(level, slot);
        }
    }

    /** The order of a side with the highest priority, if its price is the limit or better; else {@link #NONE}. */
    public int firstWithin(final Side side, final long limitTicks) {
        final BookSide orders = side(side);
        return orders.isBestWithin(limitTicks) ? levels.first(orders.best()) : NONE;
    }

    /** Best price of a side, ticks; if it is empty, Long.MIN_VALUE for bids and Long.MAX_VALUE for asks. */
    public long bestPriceTicks(final Side side) {
        return side(side).bestPriceTicks();
    }

    /** Best level of a side; {@link #NONE} if the side is empty. */
    public int best(final Side side) {
        return side(side).best();
    }

    /** The next worse level; {@link #NONE} after the last. */
    public int next(final int level) {
        return side(levels.side(level)).next(level);
    }

    /** The level of a price if it holds orders; else {@link #NONE}. */
    public int level(final Side side, final long priceTicks) {
        return side(side).find(priceTicks);
    }

    /** The best level at a price or a worse one; {@link #NONE} if there is none. */
    public int levelFrom(final Side side, final long priceTicks) {
        return side(side).from(priceTicks);
    }

    /** Displayed quantity of a level, lots. */
    public long levelLots(final int level) {
        return levels.quantityLots(level);
    }

    /** The level of a resting order. */
    public int levelOf(final int slot) {
        return slots.level(slot);
    }

    /** Side of a level. */
    public Side sideOf(final int level) {
        return levels.side(level);
    }

    /** Price of a level, ticks. */
    public long priceTicks(final int level) {
        return levels.priceTicks(level);
    }

    /** Displayed and hidden quantity of a level, lots. */
    public long totalLots(final int level) {
        return levels.quantityLots(level) + levels.hiddenLots(level);
    }

    /** Number of orders in a level. */
    public int orderCount(final int level) {
        return levels.orderCount(level);
    }

    /** The order of a level with the highest priority. */
    public int firstOrder(final int level) {
        return levels.first(level);
    }

    /** The next order of the same level; {@link #NONE} after the last. */
    public int nextOrder(final int slot) {
        return slots.next(slot);
    }

    /** Displayed quantity of a resting order, lots; 0 after its last fill. */
    public long displayedLots(final int slot) {
        return slots.lots(slot);
    }

    /** Hidden quantity of an order, lots; 0 if it does not rest. */
    public long hiddenLots(final int slot) {
        return slots.hiddenLots(slot);
    }

    /** Whether levels have changed since the last flush. */
    public boolean isChanged() {
        return changedCount != 0;
    }

    /** Reports the levels changed since the last flush, in the order in which they first changed. */
    public void flush(final BookListener listener) {
        final int count = changedCount;
        changedCount = 0;
        for (int i = 0; i < count; i++) {
            final int level = changed[i];
            levels.settle(level);
            final PricePage page = levels.page(level);
            listener.onLevelChanged(
                page.side, page.priceTicks(level), levels.quantityLots(level), levels.orderCount(level));
        }
        if (hasEmptyPages) {
            discardEmptyPages(count);
        }
    }

    private void useUp(final int level, final int slot) {
        levels.remove(level, slot);
        if (levels.hiddenLots(level) != 0 && slots.hiddenLots(slot) != 0) {
            final long lots = Math.min(slots.sliceLots(slot), slots.hiddenLots(slot));
            addHidden(level, slot, -lots);
            levels.append(level, slot, lots);
        } else if (levels.isEmpty(level)) {
            vacate(level);
        }
    }

    private void addHidden(final int level, final int slot, final long lots) {
        if (lots != 0) {
            slots.addHidden(slot, lots);
            levels.addHidden(level, lots);
        }
    }

    private void vacate(final int level) {
        hasEmptyPages |= side(levels.side(level)).vacate(level);
    }

    private void discardEmptyPages(final int count) {
        hasEmptyPages = false;
        for (int i = 0; i < count; i++) {
            final PricePage page = levels.page(changed[i]);
            if (page.occupied == 0) {
                side(page.side).discard(page);
            }
        }
    }

    private void addChanged(final int level) {
        if (changedCount == changed.length) {
            changed = Arrays.copyOf(changed, 2 * changedCount);
        }
        changed[changedCount++] = level;
    }

    private BookSide side(final Side side) {
        return side == Side.BUY ? bids : asks;
    }
}
