package io.bourse.engine.collection;

/**
 * The layout of {@link IntPages}, {@link LongPages} and {@link Pages}. They grow by one page at a time, because copying an array
 * of millions of elements would stop the engine. Only the first page starts small and doubles, as most tables stay small.
 */
final class Paging {
    static final int SHIFT = 15;
    static final int LENGTH = 1 << SHIFT;
    static final int MASK = LENGTH - 1;
    private static final int INITIAL_LENGTH = 64;

    private Paging() {
    }

    /** The length of the page that holds an index. */
    static int lengthFor(final int index) {
        return Math.clamp(2L * Integer.highestOneBit(index), INITIAL_LENGTH, LENGTH);
    }
}
