package io.bourse.gateway.trading.books;

import io.bourse.trading.Side;

/** The displayed quantity at each price of one side of a book. A price of 0 stands for no level. */
final class BookLevels {
    final Side side;

    private final LongTree lotsByKey;
    private long publishedTicks;
    private long publishedLots;

    BookLevels(final Side side) {
        this(side, new LongTree());
    }

    private BookLevels(final Side side, final LongTree lotsByKey) {
        this.side = side;
        this.lotsByKey = lotsByKey;
    }

    /** The key of a price. Keys rise from the best bid to the worst, and then from the best ask to the worst. */
    static long key(final Side side, final long priceTicks) {
        return side == Side.BUY ? -priceTicks : priceTicks;
    }

    /** A copy that any thread may read. */
    BookLevels frozen() {
        return new BookLevels(side, lotsByKey.frozen());
    }

    /** Adds to the quantity at a price; a negative number subtracts. */
    void add(final long priceTicks, final long lots) {
        lotsByKey.add(key(side, priceTicks), lots);
    }

    long lots(final long priceTicks) {
        return lotsByKey.get(key(side, priceTicks));
    }

    long bestTicks() {
        return Math.abs(lotsByKey.firstKey());
    }

    /** The next worse price after that of a level. */
    long ticksAfter(final long priceTicks) {
        return Math.abs(lotsByKey.keyAfter(key(side, priceTicks)));
    }

    /** Whether the best price or its quantity has changed since the last call. */
    boolean pollBestChanged() {
        final long ticks = bestTicks();
        final long lots = lots(ticks);
        final boolean isChanged = ticks != publishedTicks || lots != publishedLots;
        publishedTicks = ticks;
        publishedLots = lots;
        return isChanged;
    }

    int count() {
        return lotsByKey.size();
    }
}
