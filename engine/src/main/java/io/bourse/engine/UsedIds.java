package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

import java.util.Arrays;

/**
 * Ids of an account's deposits, withdrawals and transfers whose answers are no longer stored, 8 bytes each. They are kept for
 * ever, because a request that is repeated after years must not move money again. An id is never 0, so 0 marks a free place of
 * the table. A large table is split in two by a bit of the hash, so that growth never moves many ids at once.
 */
final class UsedIds {
    private static final int INITIAL_LENGTH = 16;
    private static final int SPLIT_LENGTH = 8_192;

    private final Hashing hashing;
    /** The number of leading bits that the hashes of its ids have in common. */
    private final int depth;
    /** Null after the split, when the two halves hold the ids. */
    private long[] table;
    private UsedIds[] halves;
    private int count;

    UsedIds(final Hashing hashing) {
        this(hashing, 0, INITIAL_LENGTH);
    }

    private UsedIds(final Hashing hashing, final int depth, final int length) {
        this.hashing = hashing;
        this.depth = depth;
        table = new long[length];
    }

    /**
     * The 64 bits that are stored for a 128-bit id. They are part of the state, so they depend only on the id. If two ids of an
     * account collide, the second request is rejected and no money moves.
     */
    static long of(final long high, final long low) {
        final long id = Hashing.mix(Hashing.mix(high) + low);
        return id == 0 ? 1 : id;
    }

    int count() {
        return count;
    }

    boolean contains(final long id) {
        return table == null ? half(id).contains(id) : table[place(id)] == id;
    }

    /** Adds an id that is not in the table yet. */
    void add(final long id) {
        // The table stays between half and three quarters full, so an id takes at most 16 bytes.
        if (table != null && 4L * count >= 3L * table.length) {
            grow();
        }
        store(id);
        count++;
    }

    /** All ids, lowest first, so that the order of the table is not visible. */
    long[] sorted() {
        final long[] ids = new long[count];
        copyTo(ids, 0);
        Arrays.sort(ids);
        return ids;
    }

    private void copyTo(final long[] ids, final int offset) {
        if (table == null) {
            halves[0].copyTo(ids, offset);
            halves[1].copyTo(ids, offset + halves[0].count);
            return;
        }
        int index = offset;
        for (final long id : table) {
            if (id != 0) {
                ids[index] = id;
                index++;
            }
        }
    }

    private void grow() {
        final long[] old = table;
        if (old.length < SPLIT_LENGTH) {
            table = new long[old.length + old.length / 2];
        } else {
            final int length = old.length * 3 / 4;
            table = null;
            halves = new UsedIds[] {new UsedIds(hashing, depth + 1, length), new UsedIds(hashing, depth + 1, length)};
        }
        for (final long id : old) {
            if (id != 0) {
                store(id);
            }
        }
    }

    private void store(final long id) {
        if (table == null) {
            half(id).add(id);
        } else {
            table[place(id)] = id;
        }
    }

    private UsedIds half(final long id) {
        return halves[hashing.hash(id) << depth < 0 ? 1 : 0];
    }

    /** Index of an id, or of the free place where it would be added. */
    private int place(final long id) {
        int place = Math.floorMod(hashing.hash(id), table.length);
        while (table[place] != 0 && table[place] != id) {
            place = (place + 1) % table.length;
        }
        return place;
    }
}
