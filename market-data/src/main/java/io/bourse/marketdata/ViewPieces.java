package io.bourse.marketdata;

import io.bourse.client.MarketCursor;
import io.bourse.client.MarketPiece;
import io.bourse.schema.MarketPart;

import java.util.NavigableMap;

/** How far a {@link PublicView} has got with its pieces: first the assets, then the instruments, then the levels of each book. */
final class ViewPieces {
    private final NavigableMap<Integer, PublicMarket> markets;
    /** Null after the last piece. */
    private MarketCursor cursor;
    private long lastEventSequence;

    ViewPieces(final NavigableMap<Integer, PublicMarket> markets) {
        this.markets = markets;
    }

    void begin() {
        cursor = MarketCursor.DEFINITIONS;
    }

    void cancel() {
        cursor = null;
    }

    MarketCursor cursor() {
        return cursor;
    }

    /** Whether events may name assets and instruments that a later piece will bring. */
    boolean lacksDefinitions() {
        return cursor != null && cursor.part() != MarketPart.LEVELS;
    }

    /** Levels may be ahead of the events, so the books are consistent only from the event of the last piece on. */
    boolean isCompleteAt(final long eventSequence) {
        return cursor == null && eventSequence >= lastEventSequence;
    }

    /** Takes the levels of the piece at the cursor, and moves on. */
    void onPiece(final MarketPiece piece) {
        final PublicMarket market = markets.get(cursor.instrumentId());
        if (market != null) {
            piece.levels().forEach(level -> market.restoreLevel(level.side(), level.priceTicks(), level.quantityLots()));
        }
        lastEventSequence = Math.max(lastEventSequence, piece.eventSequence());
        cursor = piece.next().isEnd() ? nextBook() : piece.next();
    }

    private MarketCursor nextBook() {
        final Integer instrumentId = markets.higherKey(cursor.instrumentId());
        return instrumentId == null ? null : MarketCursor.levels(instrumentId);
    }
}
