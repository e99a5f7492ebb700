package io.bourse.engine.collection;

/**
 * Binary heap by (key, id), lowest first. The {@link Entry} of an element holds its index, so removing any element costs
 * O(log size).
 */
public final class IndexedHeap<E> {
    /** The position of an element in a heap. Reusable after its removal. */
    public static final class Entry<E> {
        private E element;
        private long key;
        private long id;
        private int index;

        /** The key with which it was last added. */
        public long key() {
            return key;
        }

        private boolean isBefore(final Entry<E> other) {
            return key < other.key || key == other.key && id < other.id;
        }
    }

    private final Pages<Entry<E>> heap = new Pages<>();
    private int size;

    /** The lowest element; null if the heap is empty. */
    public E first() {
        return size == 0 ? null : heap.get(0).element;
    }

    /** The lowest key; Long.MAX_VALUE if the heap is empty. */
    public long firstKey() {
        return size == 0 ? Long.MAX_VALUE : heap.get(0).key;
    }

    /** Whether an entry, which may be null, is in this heap. */
    public boolean contains(final Entry<E> entry) {
        return entry != null && entry.index < size && heap.get(entry.index) == entry;
    }

    /** Removes an entry if it is in this heap. */
    public void discard(final Entry<E> entry) {
        if (contains(entry)) {
            remove(entry);
        }
    }

    /** Removes all elements in constant time. */
    public void clear() {
        size = 0;
    }

    /**
     * An element by its place; lower elements tend to come first. The order may differ between members, so it is only for
     * display.
     */
    public E peek(final int index) {
        return heap.get(index).element;
    }

    /** Number of elements. */
    public int size() {
        return size;
    }

    /** Adds an element. The entry must be in no heap. The id orders elements of equal key and must be unique. */
    public void add(final E element, final Entry<E> entry, final long key, final long id) {
        heap.reserve(size);
        entry.element = element;
        entry.key = key;
        entry.id = id;
        siftUp(entry, size++);
    }

    /** Removes the element of an entry; throws IllegalStateException if it is not in this heap. */
    public void remove(final Entry<E> entry) {
        final int index = entry.index;
        if (index >= size || heap.get(index) != entry) {
            throw new IllegalStateException("element is not in the heap: id=" + entry.id);
        }
        final Entry<E> last = heap.get(--size);
        heap.set(size, null);
        if (last.isBefore(entry)) {
            siftUp(last, index);
        } else if (last != entry) {
            siftDown(last, index);
        }
    }

    private void siftUp(final Entry<E> entry, final int from) {
        int index = from;
        while (index > 0 && entry.isBefore(heap.get((index - 1) / 2))) {
            put(heap.get((index - 1) / 2), index);
            index = (index - 1) / 2;
        }
        put(entry, index);
    }

    private void siftDown(final Entry<E> entry, final int from) {
        int index = from;
        for (int child = lowerChild(index); child < size && heap.get(child).isBefore(entry); child = lowerChild(index)) {
            put(heap.get(child), index);
            index = child;
        }
        put(entry, index);
    }

    /** Index of the lower child; at or above the size if there is none. */
    private int lowerChild(final int index) {
        final int left = 2 * index + 1;
        return left + 1 < size && heap.get(left + 1).isBefore(heap.get(left)) ? left + 1 : left;
    }

    private void put(final Entry<E> entry, final int index) {
        heap.set(index, entry);
        entry.index = index;
    }
}
