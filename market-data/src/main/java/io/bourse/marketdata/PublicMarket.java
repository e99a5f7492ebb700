package io.bourse.marketdata;

import io.bourse.client.Instrument;
import io.bourse.schema.Side;
import io.bourse.wire.RestoreGap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Public state of one instrument, with the changes since the last write. */
final class PublicMarket {
    /** Number of trades that are kept. */
    static final int TRADES_KEPT = 1_000;
    /** Maximum number of trades published in one write. Beyond it readers are told to start again from snapshots. */
    static final int NEW_TRADES_MAX = 20_000;

    private final BookSide bids = new BookSide(Comparator.reverseOrder());
    private final BookSide asks = new BookSide(Comparator.naturalOrder());
    private final MinuteBars bars = new MinuteBars();
    private final ArrayDeque<PublicTrade> trades = new ArrayDeque<>();
    private final List<PublicTrade> newTrades = new ArrayList<>();
    private Instrument instrument;
    private long firstTradeId;
    private long lastUpdateId;
    private long writtenUpdateId;
    private boolean definitionChanged = true;
    private boolean tradesOverflown;
    private boolean tickerStale = true;

    PublicMarket(final Instrument instrument) {
        this.instrument = instrument;
    }

    void instrument(final Instrument newInstrument) {
        instrument = newInstrument;
        definitionChanged = true;
    }

    void onBookDelta(final long updateId, final Side side, final long priceTicks, final long quantityLots) {
        if (!RestoreGap.isNext(lastUpdateId, updateId)) {
            throw new InconsistentEventsException("updateId=" + updateId + " after " + lastUpdateId +
                " symbol=" + symbol());
        }
        lastUpdateId = updateId;
        (side == Side.BUY ? bids : asks).put(priceTicks, quantityLots);
    }

    void onTrade(final PublicTrade trade) {
        if (firstTradeId == 0) {
            firstTradeId = trade.tradeId();
        }
        keep(trade);
        bars.add(trade);
        if (newTrades.size() < NEW_TRADES_MAX) {
            newTrades.add(trade);
        } else {
            tradesOverflown = true;
        }
        tickerStale = true;
    }

    /** A minute has begun: the window of the ticker has moved. */
    void onMinute(final long minuteMs) {
        bars.expire(minuteMs);
        tickerStale |= !bars.isEmpty();
    }

    void restoreLevel(final Side side, final long priceTicks, final long quantityLots) {
        (side == Side.BUY ? bids : asks).put(priceTicks, quantityLots);
    }

    void restoreTrade(final PublicTrade trade) {
        if (!trades.isEmpty() && lastTrade().tradeId() >= trade.tradeId()) {
            throw new MarketDataException("trades in Redis out of order: " + trade.text());
        }
        keep(trade);
    }

    /** Adds what happened before {@link #firstTradeId}. It is not tracked as a change. */
    void prepend(final PastTrades.Past past) {
        past.trades().reversed().stream().limit(TRADES_KEPT - trades.size()).forEachOrdered(trades::addFirst);
        bars.prepend(past.bars());
    }

    /** Completes a restore. The restored state counts as written, but the ticker is published again. */
    void restored(final long updateId) {
        lastUpdateId = updateId;
        clearChanges();
        tickerStale = true;
    }

    /** Marks all changes as written or obsolete. */
    void clearChanges() {
        bids.clearChanges();
        asks.clearChanges();
        bars.clearChanges();
        newTrades.clear();
        tradesOverflown = false;
        definitionChanged = false;
        writtenUpdateId = lastUpdateId;
    }

    void clearTickerStale() {
        tickerStale = false;
    }

    Instrument instrument() {
        return instrument;
    }

    String symbol() {
        return instrument.symbol();
    }

    BookSide bids() {
        return bids;
    }

    BookSide asks() {
        return asks;
    }

    MinuteBars bars() {
        return bars;
    }

    /** Newest {@link #TRADES_KEPT} trades, oldest first. */
    Collection<PublicTrade> trades() {
        return trades;
    }

    /** Id of the first trade that came from an event; 0 before it. */
    long firstTradeId() {
        return firstTradeId;
    }

    /** Newest trade; null before the first one. */
    PublicTrade lastTrade() {
        return trades.peekLast();
    }

    /** Trades that are not written yet, oldest first. */
    List<PublicTrade> newTrades() {
        return newTrades;
    }

    long lastUpdateId() {
        return lastUpdateId;
    }

    /** Id of the newest book update that is written. */
    long writtenUpdateId() {
        return writtenUpdateId;
    }

    boolean isDefinitionChanged() {
        return definitionChanged;
    }

    boolean isTradesOverflown() {
        return tradesOverflown;
    }

    boolean isTickerStale() {
        return tickerStale;
    }

    private void keep(final PublicTrade trade) {
        if (trades.size() == TRADES_KEPT) {
            trades.removeFirst();
        }
        trades.addLast(trade);
    }
}
