package io.bourse.engine;

/** A two-sided quote on one instrument as received, not validated. Reused by the caller. */
public final class Quote {
    /** Instrument id. */
    public int instrumentId;
    /** Price of the buy side, ticks. */
    public long bidPriceTicks;
    /** Open quantity of the buy side, lots; 0: cancelled. */
    public long bidQuantityLots;
    /** Price of the sell side, ticks. */
    public long askPriceTicks;
    /** Open quantity of the sell side, lots; 0: cancelled. */
    public long askQuantityLots;
}
