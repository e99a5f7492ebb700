package io.bourse.engine.collection;

import java.util.Arrays;

/** An array of ints that grows without a long copy, see {@link Paging}. */
public final class IntPages {
    private int[][] pages = {};

    /** The element at a reserved index; 0 if it was never set. */
    public int get(final int index) {
        return pages[index >>> Paging.SHIFT][index & Paging.MASK];
    }

    /** Sets the element at a reserved index. */
    public void set(final int index, final int value) {
        pages[index >>> Paging.SHIFT][index & Paging.MASK] = value;
    }

    /** Whether an index can be used. */
    public boolean isReserved(final int index) {
        final int page = index >>> Paging.SHIFT;
        return page < pages.length && pages[page] != null && (index & Paging.MASK) < pages[page].length;
    }

    /** Makes an index usable, with the aligned group of 64 that contains it. It allocates at most one page. */
    public void reserve(final int index) {
        if (!isReserved(index)) {
            grow(index >>> Paging.SHIFT, Paging.lengthFor(index));
        }
    }

    private void grow(final int page, final int length) {
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * page + 1);
        }
        pages[page] = pages[page] == null ? new int[length] : Arrays.copyOf(pages[page], length);
    }
}
