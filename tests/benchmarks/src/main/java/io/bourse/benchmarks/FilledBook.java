package io.bourse.benchmarks;

import io.bourse.load.BookReports;

import java.util.SplittableRandom;

/** A book with many orders on both sides, and operations that keep their number constant. Deterministic. */
final class FilledBook implements BookReports {
    private static final long MIDDLE = 1_000_000;
    private static final long LOTS = 10;
    private static final int BUY = 0;
    private static final int SELL = 1;

    private final BareBook book = new BareBook(this);
    private final int prices;
    /** Ids of the resting orders, unordered. */
    private final long[] ids;
    /** Index of an id in {@link #ids}, by id modulo the length of this array. */
    private final int[] places;
    private final int mask;
    private long lastId;
    private long sequence;
    private final SplittableRandom random = new SplittableRandom(42);
    private long sum;
    private final long[] filledIds = new long[64];
    private int filledCount;

    FilledBook(final int resting, final int prices) {
        this.prices = prices;
        ids = new long[resting];
        mask = Integer.highestOneBit(resting) * 64 - 1;
        places = new int[mask + 1];
        for (int i = 0; i < resting; i++) {
            add(i);
        }
    }

    long addAndCancel() {
        final long id = nextId();
        final int side = (int) id & 1;
        book.enter(++sequence, side, id, price(side), LOTS, false);
        book.cancel(++sequence, id);
        return sum;
    }

    long replaceAny() {
        final int place = random.nextInt(ids.length);
        book.cancel(++sequence, ids[place]);
        add(place);
        return sum;
    }

    long amendAny() {
        final long id = ids[random.nextInt(ids.length)];
        // Even ids are buy orders, odd ids sell orders.
        final int side = (int) id & 1;
        book.modify(++sequence, id, price(side), LOTS);
        return sum;
    }

    /** Matches this number of resting orders with one order and adds as many. */
    long matchAndRefill(final int orders) {
        final int side = random.nextInt(2);
        final long limit = side == BUY ? Long.MAX_VALUE / 2 : 1;
        filledCount = 0;
        book.enter(++sequence, side, nextId(), limit, orders * LOTS, true);
        for (int i = 0; i < filledCount; i++) {
            add(places[(int) filledIds[i] & mask], 1 - side);
        }
        return sum;
    }

    long massCancelAndRefill(final int orders) {
        for (int i = 0; i < orders; i++) {
            book.cancel(++sequence, ids[i]);
        }
        for (int i = 0; i < orders; i++) {
            add(i);
        }
        return sum;
    }

    private void add(final int place) {
        add(place, random.nextInt(2));
    }

    private void add(final int place, final int side) {
        lastId += (lastId & 1) == side ? 2 : 1;
        ids[place] = lastId;
        places[(int) lastId & mask] = place;
        book.enter(++sequence, side, lastId, price(side), LOTS, false);
    }

    private long nextId() {
        return ++lastId;
    }

    private long price(final int side) {
        final int distance = 1 + random.nextInt(prices);
        return side == BUY ? MIDDLE - distance : MIDDLE + distance;
    }

    @Override
    public void onReport(
        final Kind kind, final long at, final int side, final long orderId, final long takerId, final long priceTicks,
        final long quantityLots) {
        if (kind == Kind.CANCEL_REJECT || kind == Kind.MODIFY_REJECT) {
            throw new IllegalStateException("order " + orderId + " does not rest");
        }
        if (kind == Kind.TRADE) {
            filledIds[filledCount++] = orderId;
        }
        sum += priceTicks;
    }
}
