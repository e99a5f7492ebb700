package io.bourse.derivatives;

import io.bourse.engine.collection.Pages;

import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;

/** A list that grows without a long copy. Elements are added and removed only at its end. */
final class PagedList<E> extends AbstractList<E> implements RandomAccess {
    private final Pages<E> elements = new Pages<>();
    private int size;

    @Override
    public int size() {
        return size;
    }

    @Override
    public E get(final int index) {
        return elements.get(Objects.checkIndex(index, size));
    }

    @Override
    public E set(final int index, final E element) {
        final E previous = get(index);
        elements.set(index, element);
        return previous;
    }

    @Override
    public boolean add(final E element) {
        elements.reserve(size);
        elements.set(size, element);
        size++;
        return true;
    }

    @Override
    public E removeLast() {
        final E last = set(size - 1, null);
        size--;
        return last;
    }
}
