package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

import java.util.Arrays;

/**
 * Ids of an account's deposits, withdrawals and transfers whose answers are no longer stored, 8 bytes each. They are kept for
 * ever, because a request that is repeated after years must not move money again. An id is never 0, so 0 marks a free place of
 * the table.
 */
final class UsedIds {
    private static final int INITIAL_LENGTH = 16;

    private final Hashing hashing;
    private long[] table = new long[INITIAL_LENGTH];
    private int count;

    UsedIds(final Hashing hashing) {
        this.hashing = hashing;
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
        return table[place(id)] == id;
    }

    /** Adds an id that is not in the table yet. */
    void add(final long id) {
        // The table stays between half and three quarters full, so an id takes at most 16 bytes.
        if (4L * count >= 3L * table.length) {
            final long[] old = table;
            table = new long[old.length + old.length / 2];
            for (final long other : old) {
                if (other != 0) {
                    table[place(other)] = other;
                }
            }
        }
        table[place(id)] = id;
        count++;
    }

    /** All ids, lowest first, so that the order of the table is not visible. */
    long[] sorted() {
        final long[] ids = new long[count];
        int length = 0;
        for (final long id : table) {
            if (id != 0) {
                ids[length++] = id;
            }
        }
        Arrays.sort(ids);
        return ids;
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
