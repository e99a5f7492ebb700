package io.bourse.engine.collection;

import java.util.Arrays;

/** An array of references that grows without a long copy, see {@link Paging}. */
public final class Pages<E> {
    private Object[] head = {};
    private Object[][] pages = {};

    /** The element at a reserved index; null if it was never set. */
    @SuppressWarnings("unchecked")
    public E get(final int index) {
        return (E) (index >= 0 && index < head.length ? head[index] : page(index)[index & Paging.MASK]);
    }

    /** Sets the element at a reserved index. */
    public void set(final int index, final E value) {
        if (index >= 0 && index < head.length) {
            head[index] = value;
        } else {
            page(index)[index & Paging.MASK] = value;
        }
    }

    /** Whether an index can be used. */
    public boolean isReserved(final int index) {
        return index < head.length || index >>> Paging.SHIFT < pages.length && page(index) != null;
    }

    /** Makes an index usable, with the aligned group of 64 that contains it. */
    public void reserve(final int index) {
        if (!isReserved(index)) {
            grow(index);
        }
    }

    private Object[] page(final int index) {
        return pages[index >>> Paging.SHIFT];
    }

    private void grow(final int index) {
        if (index < Paging.HEAD_LENGTH_MAX) {
            head = Arrays.copyOf(head, Paging.headLength(index));
            return;
        }
        final int page = index >>> Paging.SHIFT;
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * page);
        }
        pages[page] = new Object[Paging.LENGTH];
    }
}
