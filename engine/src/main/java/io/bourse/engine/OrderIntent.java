package io.bourse.engine;

import io.bourse.engine.book.Side;

/** What a new, amended or triggered order would add to the market, for {@link Margining#check}. It is reused. */
public final class OrderIntent {
    public Account account;
    public Instrument instrument;
    public Side side;
    /** The limit, or the end of the price range. */
    public long priceTicks;
    public long lots;
    /** The bits of {@link OrderFlags}. */
    public int flags;
    /** Whether it is a stop that will wait for its trigger. */
    public boolean isWaiting;
    /** Whether its owner has chosen a limit and a quantity that must fit as they are. */
    public boolean isExact;
    /** Whether it has no limit of its own. */
    public boolean isMarket;
    /** The open order whose place it takes, or null. */
    public Order original;

    /** Creates one that its user fills in. */
    public OrderIntent() {
    }
}
