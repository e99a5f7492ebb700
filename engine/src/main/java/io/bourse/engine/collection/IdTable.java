package io.bourse.engine.collection;

/** Elements by an id that the engine has given. {@link Hashing#mix} is one-to-one, so equal hashes mean equal ids. */
public final class IdTable<E extends Keyed> {
    private final HashTable<E> table = new HashTable<>();

    /** The element with this id, or null. */
    public E get(final long id) {
        return table.first(Hashing.mix(id));
    }

    /** Adds an element that is in no table, under an id that is not in use. */
    public void add(final long id, final E element) {
        table.add(element, Hashing.mix(id));
    }

    /** Removes the element with this id and returns it; null if there is none. */
    public E remove(final long id) {
        final E element = get(id);
        if (element != null) {
            table.remove(element);
        }
        return element;
    }

    /** Number of elements. */
    public int size() {
        return table.size();
    }
}
