package io.bourse.client;

/**
 * A reader of the event stream that gets the earlier state of the markets in pieces. A leader of release 0.10 or earlier writes a
 * market snapshot into the stream instead, so a loader must accept that too. The thread of the events calls all methods.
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
