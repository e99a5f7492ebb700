package io.bourse.derivatives;

import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.collection.IndexedHeap;

import java.util.List;

/** A perpetual: its instrument, prices, funding, insurance fund and holders. */
final class Market {
    final Instrument instrument;
    final int instrumentId;
    /** The money of one tick times one lot. */
    final long unit;
    final MarkPrice prices = new MarkPrice();
    final Funding funding = new Funding();
    /**
     * The positions with lots, except for the fund's. Sweeps go from the last to the first, so a removal hides none from them.
     */
    final List<Position> holders = new PagedList<>();
    /** The wake-up prices below the mark, with their signs reversed, and those above it. */
    final IndexedHeap<Position> falls = new IndexedHeap<>();
    final IndexedHeap<Position> rises = new IndexedHeap<>();
    final Ranking longs = new Ranking();
    final Ranking shorts = new Ranking();
    Terms terms;
    /** The insurance fund, which is an isolated position of the clearing account. */
    Position fund;
    long openInterestLots;
    /** The number of holders that the sweep has yet to visit. */
    int sweepCount;
    /** The number of positions of any size, which includes mere settings. */
    int positionCount;
    boolean isSaleDue;
    /** Whether it was halted because nobody could take a bankrupt position. */
    boolean awaitsOperator;

    Market(final Instrument instrument, final Terms terms) {
        this.instrument = instrument;
        this.terms = terms;
        instrumentId = instrument.instrumentId();
        unit = instrument.quoteUnitsPerTickLot();
    }

    long markTicks() {
        return prices.markTicks;
    }

    int assetId() {
        return instrument.quoteAssetId();
    }

    boolean isTrading() {
        return instrument.state() == InstrumentState.TRADING;
    }

    boolean isDelisted() {
        return instrument.state() == InstrumentState.DELISTED;
    }

    boolean isInDeficit() {
        return awaitsOperator || fund.margin.equity() < 0;
    }

    void addHolder(final Position position) {
        position.holderIndex = holders.size();
        holders.add(position);
    }

    void removeHolder(final Position position) {
        final Position last = holders.removeLast();
        if (last != position) {
            last.holderIndex = position.holderIndex;
            holders.set(last.holderIndex, last);
        }
        position.holderIndex = 0;
        sweepCount = Math.min(sweepCount, holders.size());
        longs.onRemoved(position, holders.size());
        shorts.onRemoved(position, holders.size());
    }

    /** Withdraws a wake-up price, if the entry has one. */
    void unwatch(final IndexedHeap.Entry<Position> entry) {
        falls.discard(entry);
        rises.discard(entry);
    }

    /** A position whose wake-up price the mark has passed, or null. */
    Position firstWoken() {
        if (falls.firstKey() < -markTicks()) {
            return falls.first();
        }
        return rises.firstKey() < markTicks() ? rises.first() : null;
    }
}
