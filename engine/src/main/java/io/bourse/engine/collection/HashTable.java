package io.bourse.engine.collection;

/**
 * Chained hash table whose links are part of the elements. It allocates only to grow, by two buckets at a time. The caller
 * compares the keys: {@code for (e = table.first(hash); e != null; e = table.next(e))} visits all elements of equal hash. The
 * table is never iterated, so its order is not visible.
 */
public final class HashTable<E extends Keyed> {
    private static final int INITIAL_BUCKETS = 1 << 6;

    private final Pages<Keyed> buckets = new Pages<>();
    private int bucketCount = INITIAL_BUCKETS;
    private int size;

    /** Creates an empty table. */
    public HashTable() {
        buckets.reserve(INITIAL_BUCKETS - 1);
    }

    /** The first element with this hash; null if there is none. */
    public E first(final long hash) {
        return match(buckets.get(Hashing.bucket(hash, bucketCount)), hash);
    }

    /** The next element with the same hash; null after the last. */
    public E next(final E element) {
        return match(element.nextInBucket, element.hash);
    }

    /** Adds an element that is in no table. */
    public void add(final E element, final long hash) {
        size++;
        if (bucketCount >> 1 < size) {
            reserve(size);
        }
        element.hash = hash;
        link(element);
    }

    /** Removes an element; throws IllegalStateException if it is not in the table. */
    public void remove(final E element) {
        final int bucket = Hashing.bucket(element.hash, bucketCount);
        Keyed previous = null;
        Keyed current = buckets.get(bucket);
        while (current != element) {
            if (current == null) {
                throw new IllegalStateException("element is not in the table: hash=" + element.hash);
            }
            previous = current;
            current = current.nextInBucket;
        }
        if (previous == null) {
            buckets.set(bucket, element.nextInBucket);
        } else {
            previous.nextInBucket = element.nextInBucket;
        }
        element.nextInBucket = null;
        size--;
    }

    /** Reserves buckets for this many elements. */
    public void reserve(final int count) {
        while (bucketCount >> 1 < count) {
            addBucket();
        }
    }

    /** Number of elements. */
    public int size() {
        return size;
    }

    @SuppressWarnings("unchecked")
    private E match(final Keyed from, final long hash) {
        Keyed current = from;
        while (current != null && current.hash != hash) {
            current = current.nextInBucket;
        }
        return (E) current;
    }

    private void link(final Keyed element) {
        final int bucket = Hashing.bucket(element.hash, bucketCount);
        element.nextInBucket = buckets.get(bucket);
        buckets.set(bucket, element);
    }

    private void addBucket() {
        final int parent = Hashing.parent(bucketCount);
        buckets.reserve(bucketCount);
        bucketCount++;
        Keyed current = buckets.get(parent);
        buckets.set(parent, null);
        while (current != null) {
            final Keyed next = current.nextInBucket;
            link(current);
            current = next;
        }
    }
}
