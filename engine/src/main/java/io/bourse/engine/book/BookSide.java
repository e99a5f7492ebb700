package io.bourse.engine.book;

import io.bourse.engine.collection.HashTable;

/**
 * One side of a book: pages of sixteen adjacent prices, each with a bitmap, in blocks of 64 pages, each with a bitmap, in a
 * tree. Prices are mapped to keys that rise from the best price to worse ones: the price itself for asks, its complement for
 * bids. So the same code serves both sides.
 *
 * <p>The best level and the next one are found by bit scans. Existing blocks are found in a cache that holds the last block
 * used for each value of the low bits of the block number, and after a miss in a hash table. The cache never misses while all
 * prices are within 65,536 ticks, and rarely otherwise. The tree is needed only to add and remove blocks. The cost depends
 * neither on the number of orders nor on the distance between prices.
 */
final class BookSide {
    private static final int RECENT_BLOCKS = 1 << 6;
    /** Shared by all sides that never had an order, because there may be many. */
    private static final PriceBlock[] NO_BLOCKS = new PriceBlock[RECENT_BLOCKS];

    private final Side side;
    private final long keyMask;
    private final PriceLevels levels;
    private final BlockTree blocks = new BlockTree();
    private final HashTable<PriceBlock> blocksByNumber = new HashTable<>();
    private int best;
    /** Key of the best level; Long.MAX_VALUE when the side is empty. */
    private long bestKey = Long.MAX_VALUE;
    private PriceBlock[] recent = NO_BLOCKS;

    BookSide(final Side side, final PriceLevels levels) {
        this.side = side;
        this.levels = levels;
        keyMask = side.keyMask();
    }

    /** The level with the best price that holds orders; {@link PriceLevels#NONE} when the side is empty. */
    int best() {
        return best;
    }

    /** Price of the best level, ticks. */
    long bestPriceTicks() {
        return bestKey ^ keyMask;
    }

    /** Whether the side has a best price at or better than the limit. Comparing keys works for both sides. */
    boolean isBestWithin(final long limitTicks) {
        return best != PriceLevels.NONE && bestKey <= key(limitTicks);
    }

    /** The next worse occupied level; {@link PriceLevels#NONE} after the last. */
    int next(final int level) {
        final PricePage page = levels.page(level);
        final int behind = page.behind(level);
        return behind == PriceLevels.NONE ? lowestBehind(page) : behind;
    }

    /** The best occupied level at a price or a worse one, or {@link PriceLevels#NONE}. It searches at most one block. */
    int from(final long priceTicks) {
        final long key = key(priceTicks);
        final PriceBlock below = blocks.below(PriceBlock.numberOf(key));
        int level = below == null ? best : lowestBehind(below);
        while (level != PriceLevels.NONE && levels.page(level).key(level) < key) {
            level = next(level);
        }
        return level;
    }

    /** The level of a price if it holds orders; else {@link PriceLevels#NONE}. */
    int find(final long priceTicks) {
        final long key = key(priceTicks);
        final PricePage page = page(key);
        return page != null && page.isOccupied(page.level(key)) ? page.level(key) : PriceLevels.NONE;
    }

    /** Marks the level of a price as occupied and returns it. The caller must add an order to it at once. */
    int occupy(final long priceTicks) {
        final long key = key(priceTicks);
        PricePage page = page(key);
        if (page == null) {
            page = addPage(key);
        }
        final int level = page.level(key);
        if (!page.isOccupied(level)) {
            page.occupy(level);
            levels.levelOccupied();
            if (key < bestKey || best == PriceLevels.NONE) {
                best = level;
                bestKey = key;
            }
        }
        return level;
    }

    /**
     * Marks a level as empty after its last order has gone. Its page stays until {@link #discard}, so that it can be found if
     * it is used again.
     *
     * @return whether its page has no orders any more
     */
    boolean vacate(final int level) {
        final PricePage page = levels.page(level);
        page.vacate(level);
        levels.levelEmptied();
        if (level == best) {
            best = next(level);
            bestKey = best == PriceLevels.NONE ? Long.MAX_VALUE : levels.page(best).key(best);
        }
        return page.occupied == 0;
    }

    /** Returns a page without orders to the pool, unless that was done before. */
    void discard(final PricePage page) {
        final PriceBlock block = page.block;
        if (block != null) {
            block.remove(page);
            levels.giveBack(page);
            if (!block.hasPages()) {
                discard(block);
            }
        }
    }

    private void discard(final PriceBlock block) {
        blocks.remove(block);
        blocksByNumber.remove(block);
        final int index = recentIndex(block.number);
        if (recent[index] == block) {
            recent[index] = null;
        }
        levels.giveBack(block);
    }

    private static int lowestBehind(final PricePage from) {
        final PricePage page = from.block.behind(from);
        return page == null ? lowestBehind(from.block) : page.lowest();
    }

    private static int lowestBehind(final PriceBlock from) {
        PriceBlock block = from.next;
        while (block != null && !block.isOccupied()) {
            block = block.next;
        }
        return block == null ? PriceLevels.NONE : block.lowest().lowest();
    }

    private PricePage page(final long key) {
        final PriceBlock block = block(PriceBlock.numberOf(key));
        return block == null ? null : block.page(key);
    }

    private PriceBlock block(final long number) {
        final PriceBlock block = recent[recentIndex(number)];
        return block != null && block.number == number ? block : blockByHash(number);
    }

    private PriceBlock blockByHash(final long number) {
        PriceBlock found = blocksByNumber.first(levels.hash(number));
        while (found != null && found.number != number) {
            found = blocksByNumber.next(found);
        }
        if (found != null) {
            recent[recentIndex(number)] = found;
        }
        return found;
    }

    private PricePage addPage(final long key) {
        final long number = PriceBlock.numberOf(key);
        final PriceBlock existing = block(number);
        final PriceBlock block = existing == null ? addBlock(number) : existing;
        final PricePage page = levels.takePage();
        page.number = PricePage.numberOf(key);
        page.side = side;
        block.add(page);
        return page;
    }

    private PriceBlock addBlock(final long number) {
        if (recent == NO_BLOCKS) {
            recent = new PriceBlock[RECENT_BLOCKS];
        }
        final PriceBlock block = levels.takeBlock();
        block.number = number;
        blocks.add(block);
        blocksByNumber.add(block, levels.hash(number));
        recent[recentIndex(number)] = block;
        return block;
    }

    private static int recentIndex(final long number) {
        return (int) number & RECENT_BLOCKS - 1;
    }

    private long key(final long priceTicks) {
        return priceTicks ^ keyMask;
    }
}
