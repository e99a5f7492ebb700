package io.bourse.engine.collection;

/**
 * The layout of {@link IntPages}, {@link LongPages} and {@link Pages}. The first elements are in one array that doubles,
 * because that is faster to read and most tables never outgrow it. The others are in pages, because copying an array of millions
 * of elements would stop the engine. Their test for a negative index lets the compiler drop its own bounds check.
 */
final class Paging {
    static final int HEAD_LENGTH_MAX = 1 << 19;
    static final int SHIFT = 15;
    static final int LENGTH = 1 << SHIFT;
    static final int MASK = LENGTH - 1;
    private static final int INITIAL_LENGTH = 64;

    private Paging() {
    }

    /** The length of the first array when it holds an index. */
    static int headLength(final int index) {
        return Math.clamp(2L * Integer.highestOneBit(index), INITIAL_LENGTH, HEAD_LENGTH_MAX);
    }
}
