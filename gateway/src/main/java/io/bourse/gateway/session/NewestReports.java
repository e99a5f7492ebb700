package io.bourse.gateway.session;

import org.agrona.collections.Hashing;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * For each account the number of its newest report and the position of that in the {@link ReportLog}. One thread writes and any
 * read, without locks, and without allocation except to grow.
 */
final class NewestReports {
    private static final int INITIAL_SLOTS = 1_024;
    private static final int POSITION = 1;
    private static final int NUMBER = 2;
    private static final int WORDS = 3;

    /** A hash table with linear probing, at most half full. A slot begins with the account id; 0 if it is free. */
    private volatile AtomicLongArray slots = new AtomicLongArray(WORDS * INITIAL_SLOTS);
    private int count;

    /** 0 if it is not known. */
    long number(final long accountId) {
        return get(accountId, NUMBER);
    }

    /** 0 if the report is not kept. */
    long position(final long accountId) {
        return get(accountId, POSITION);
    }

    void set(final long accountId, final long position, final long number) {
        if (2 * WORDS * count >= slots.length()) {
            final AtomicLongArray larger = new AtomicLongArray(2 * slots.length());
            for (int i = 0; i < slots.length(); i += WORDS) {
                if (slots.get(i) != 0) {
                    put(larger, slots.get(i), slots.get(i + POSITION), slots.get(i + NUMBER));
                }
            }
            slots = larger;
        }
        count += put(slots, accountId, position, number) ? 1 : 0;
    }

    private long get(final long accountId, final int word) {
        final AtomicLongArray table = slots;
        final int index = indexOf(table, accountId);
        return table.get(index) == accountId ? table.get(index + word) : 0;
    }

    /** Returns whether the account is new. */
    private static boolean put(final AtomicLongArray table, final long accountId, final long position, final long number) {
        final int index = indexOf(table, accountId);
        table.setRelease(index + POSITION, position);
        table.setRelease(index + NUMBER, number);
        return table.getAndSet(index, accountId) == 0;
    }

    private static int indexOf(final AtomicLongArray table, final long accountId) {
        final int mask = table.length() / WORDS - 1;
        for (int slot = Hashing.hash(accountId, mask); ; slot = slot + 1 & mask) {
            final long id = table.get(WORDS * slot);
            if (id == accountId || id == 0) {
                return WORDS * slot;
            }
        }
    }
}
