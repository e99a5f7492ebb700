package io.bourse.gateway.trading.books;

/**
 * A map of longs, sorted as unsigned numbers, in which 0 stands for no key and no value. It is a crit-bit tree: each branch tests
 * the highest bit in which the keys below it differ. No search takes more than 64 steps, and nothing is rehashed or rebalanced.
 */
final class LongTree {
    // A leaf, which is referred to by its negated number.
    private static final int KEY = 0;
    private static final int VALUE = 1;
    // A branch. Record 0 is one that tests no bit, so that its low child is the root.
    private static final int BIT = 0;
    private static final int CHILDREN = 1;
    private static final int TOP = 0;
    /** Keys that lead to the low and to the high child of any branch. */
    private static final long LOW = 0;
    private static final long HIGH = -1;

    private final PagedRecords nodes;
    private int size;

    LongTree() {
        nodes = new PagedRecords(2);
    }

    private LongTree(final LongTree original) {
        nodes = original.nodes.frozen();
        size = original.size;
    }

    /** A copy that any thread may read. */
    LongTree frozen() {
        return new LongTree(this);
    }

    int size() {
        return size;
    }

    long get(final long key) {
        if (size == 0) {
            return 0;
        }
        final int leaf = leafBelow(TOP, key);
        return nodes.get(leaf, KEY) == key ? nodes.get(leaf, VALUE) : 0;
    }

    /** Adds a number other than 0 to the value of a key. A key whose value becomes 0 is removed. */
    void add(final long key, final long difference) {
        if (size == 0) {
            replaceChild(TOP, key, newLeaf(key, difference));
            return;
        }
        final int leaf = leafBelow(TOP, key);
        final long differentBits = nodes.get(leaf, KEY) ^ key;
        final long sum = nodes.get(leaf, VALUE) + difference;
        if (differentBits != 0) {
            insert(key, difference, Long.highestOneBit(differentBits));
        } else if (sum == 0) {
            remove(key);
        } else {
            nodes.set(leaf, VALUE, sum);
        }
    }

    /** Removes a key that the map has. */
    void remove(final long key) {
        int grandparent = TOP;
        int parent = TOP;
        int node = child(TOP, key);
        while (node > 0) {
            grandparent = parent;
            parent = node;
            node = child(node, key);
        }
        if (parent != TOP) {
            replaceChild(grandparent, key, child(parent, ~key));
            nodes.free(parent);
        }
        nodes.free(-node);
        size--;
    }

    long firstKey() {
        return size == 0 ? 0 : nodes.get(leafBelow(TOP, LOW), KEY);
    }

    /** The key after one that the map has. */
    long keyAfter(final long key) {
        int lastLowTurn = TOP;
        for (int node = child(TOP, key); node > 0; node = child(node, key)) {
            if (shift(node, key) == 0) {
                lastLowTurn = node;
            }
        }
        return lastLowTurn == TOP ? 0 : nodes.get(leafBelow(child(lastLowTurn, HIGH), LOW), KEY);
    }

    private void insert(final long key, final long value, final long bit) {
        int parent = TOP;
        int node = child(TOP, key);
        while (node > 0 && Long.compareUnsigned(nodes.get(node, BIT), bit) > 0) {
            parent = node;
            node = child(node, key);
        }
        final int branch = nodes.allocate();
        nodes.set(branch, BIT, bit);
        replaceChild(branch, key, newLeaf(key, value));
        replaceChild(branch, ~key, node);
        replaceChild(parent, key, branch);
    }

    private int newLeaf(final long key, final long value) {
        final int leaf = nodes.allocate();
        nodes.set(leaf, KEY, key);
        nodes.set(leaf, VALUE, value);
        size++;
        return -leaf;
    }

    private int leafBelow(final int start, final long key) {
        int node = start;
        while (node >= 0) {
            node = child(node, key);
        }
        return -node;
    }

    private int child(final int branch, final long key) {
        return (int) (nodes.get(branch, CHILDREN) >> shift(branch, key));
    }

    private void replaceChild(final int branch, final long key, final int child) {
        final int shift = shift(branch, key);
        final long other = nodes.get(branch, CHILDREN) & ~(0xFFFF_FFFFL << shift);
        nodes.set(branch, CHILDREN, other | Integer.toUnsignedLong(child) << shift);
    }

    /** The two children share a field. */
    private int shift(final int branch, final long key) {
        return (nodes.get(branch, BIT) & key) == 0 ? 0 : Integer.SIZE;
    }
}
