package io.bourse.engine.book;

import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IntPages;
import io.bourse.engine.collection.LongPages;

/**
 * Open orders by id. Sixteen consecutive ids share a run of sixteen slots of {@link OrderSlots}; each id has a fixed place in
 * its run. So only the run must be looked up, in tables that are small enough to stay in the cache, and the first cache miss of
 * a lookup is the record itself, which the caller is about to use. A run exists while any of its orders is open: if orders end
 * in random order, there are three to four slots per open order, in the worst case sixteen.
 *
 * <p>Runs are hashed by the low bits of their number; collisions are chained. Ids are consecutive, so the runs of recent orders
 * do not collide. The table grows and shrinks by a few buckets at a time, and its order is not visible.
 */
final class OrderIndex {
    private static final int RUN_LOG2 = 4;
    static final int RUN_LENGTH = 1 << RUN_LOG2;

    private static final int RUN_MASK = RUN_LENGTH - 1;
    private static final int BUCKETS_MIN = 1 << 8;
    private static final int BUCKETS_PER_RUN_MIN = 2;
    /** This bounds the empty buckets that {@link #visit} reads after most orders have ended. */
    private static final int BUCKETS_PER_RUN_MAX = 8;
    /** The run of {@link OrderSlots#NONE}. */
    private static final int NONE = 0;

    private final OrderSlots slots;
    /** First run of each chain, by the low bits of the run number. A run is its first slot divided by sixteen. */
    private final IntPages buckets = new IntPages();
    /** By run: its number, which is the order id divided by sixteen. */
    private final LongPages numbers = new LongPages();
    /** By run: the next run of its chain; for a free run the next free one. */
    private final IntPages next = new IntPages();
    /** By run: bit i is set if the order at place i is open. */
    private final IntPages open = new IntPages();
    /** Number of runs ever created, including {@link #NONE}. */
    private int madeRuns;
    private int bucketCount = BUCKETS_MIN;
    private int usedRuns;
    private int firstFree;
    private int size;

    OrderIndex(final OrderSlots slots) {
        this.slots = slots;
        buckets.reserve(BUCKETS_MIN - 1);
        makeRun();
    }

    /** The slot of an order id; {@link OrderSlots#NONE} if the order is not open. */
    int get(final long orderId) {
        final int run = find(orderId >>> RUN_LOG2);
        final int slot = slot(run, orderId);
        return isOpen(slot) ? slot : OrderSlots.NONE;
    }

    /** Allocates the slot of an order id that has none. */
    int put(final long orderId) {
        final long number = orderId >>> RUN_LOG2;
        final int found = find(number);
        final int run = found == NONE ? addRun(number) : found;
        open.set(run, open.get(run) | 1 << ((int) orderId & RUN_MASK));
        size++;
        return slot(run, orderId);
    }

    /** Frees the slot of an order. */
    void remove(final int slot) {
        if (!isOpen(slot)) {
            throw new IllegalStateException("no order is open there: slot=" + slot);
        }
        final int run = slot >>> RUN_LOG2;
        open.set(run, open.get(run) & ~(1 << (slot & RUN_MASK)));
        size--;
        if (open.get(run) == 0) {
            removeRun(run);
        }
    }

    /** The order id of a used slot. */
    long orderId(final int slot) {
        return numbers.get(slot >>> RUN_LOG2) << RUN_LOG2 | slot & RUN_MASK;
    }

    int size() {
        return size;
    }

    /** See {@link OrderBooks#visit}. */
    void visit(final int part, final int partCount, final OrderBooks.SlotListener listener) {
        for (int bucket = part; bucket < bucketCount; bucket += partCount) {
            for (int run = buckets.get(bucket); run != NONE; run = next.get(run)) {
                for (int left = open.get(run); left != 0; left &= left - 1) {
                    listener.onSlot(slot(run, Integer.numberOfTrailingZeros(left)));
                }
            }
        }
    }

    private static int slot(final int run, final long orderId) {
        return run << RUN_LOG2 | (int) orderId & RUN_MASK;
    }

    private int bucket(final long number) {
        return Hashing.bucket(number, bucketCount);
    }

    private boolean isOpen(final int slot) {
        return (open.get(slot >>> RUN_LOG2) >>> (slot & RUN_MASK) & 1) != 0;
    }

    /** The run of a number; {@link #NONE}, which has no open orders, if there is none. */
    private int find(final long number) {
        int run = buckets.get(bucket(number));
        while (run != NONE && numbers.get(run) != number) {
            run = next.get(run);
        }
        return run;
    }

    private int addRun(final long number) {
        while (bucketCount <= BUCKETS_PER_RUN_MIN * usedRuns) {
            buckets.reserve(bucketCount);
            bucketCount++;
            relink(Hashing.parent(bucketCount - 1));
        }
        final int run = firstFree == NONE ? makeRun() : firstFree;
        firstFree = next.get(run);
        numbers.set(run, number);
        link(run);
        usedRuns++;
        return run;
    }

    private void removeRun(final int run) {
        final int bucket = bucket(numbers.get(run));
        if (buckets.get(bucket) == run) {
            buckets.set(bucket, next.get(run));
        } else {
            int previous = buckets.get(bucket);
            while (next.get(previous) != run) {
                previous = next.get(previous);
            }
            next.set(previous, next.get(run));
        }
        next.set(run, firstFree);
        firstFree = run;
        usedRuns--;
        while (bucketCount > BUCKETS_MIN + BUCKETS_PER_RUN_MAX * usedRuns) {
            bucketCount--;
            relink(bucketCount);
        }
    }

    private void link(final int run) {
        final int bucket = bucket(numbers.get(run));
        next.set(run, buckets.get(bucket));
        buckets.set(bucket, run);
    }

    private int makeRun() {
        final int run = madeRuns++;
        numbers.reserve(run);
        next.reserve(run);
        open.reserve(run);
        slots.reserveRun(run << RUN_LOG2);
        return run;
    }

    /** Moves the runs of a bucket to where they belong after the number of buckets has changed. */
    private void relink(final int bucket) {
        int run = buckets.get(bucket);
        buckets.set(bucket, NONE);
        while (run != NONE) {
            final int following = next.get(run);
            link(run);
            run = following;
        }
    }
}
