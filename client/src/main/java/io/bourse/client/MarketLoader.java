package io.bourse.client;

/**
 * A reader of the event stream that gets the earlier state of the markets in pieces. If it has no recorded event to begin with, a
 * consumer gets a market snapshot in the stream instead. The thread of the events calls all methods.
 */
public interface MarketLoader {
    /** The piece to ask for now; null if none is needed. */
    MarketCursor nextQuery();

    /**
     * Takes a piece right after the event that it names. A piece of levels may come earlier, because the events up to it repeat
     * its totals. The loader must check the cursor: a piece may be repeated, or meant for another loader.
     */
    void onPiece(MarketPiece piece);
}
