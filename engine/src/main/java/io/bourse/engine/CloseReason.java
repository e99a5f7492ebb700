package io.bourse.engine;

/** Why an order was cancelled or has expired. */
public enum CloseReason {
    /** Cancelled individually by request, or with its order list. */
    REQUESTED(1),
    /** Cancelled by a mass cancel. */
    CANCEL_ALL(2),
    /** Replaced by a new order. */
    REPLACED(3),
    /** The unfilled part of an IOC order, or of a market buy whose money does not cover another lot. */
    IMMEDIATE_OR_CANCEL(4),
    /** The unfilled part of a market order when the opposite side is empty. */
    NO_LIQUIDITY(5),
    /**
     * The unfilled part of a market order when the best price is outside the price range of the instrument; with volatility
     * interruptions, also of a limit order that meets an own order there.
     */
    PRICE_RANGE(6),
    /** A FOK order that could not be filled completely at once. */
    FILL_OR_KILL(7),
    /** A GTD order whose expiry time has been reached. */
    EXPIRY_TIME(8),
    /** A DAY order when the session of its instrument has ended. */
    SESSION_END(9),
    /** The order would have traded with one of its own account or trade group. */
    SELF_TRADE_PREVENTION(10),
    /** The account or session was blocked. */
    KILL_SWITCH(11),
    /** The client of its session disconnected. */
    DISCONNECT(12),
    /** The account did not renew its dead-man timer. */
    DEAD_MAN_TIMER(13),
    /** The unfilled part of an order whose limit is outside the price band. */
    PRICE_BAND(14),
    /** Amended to a total quantity that it had already reached. */
    AMENDED(15),
    /** By the rules of 0.8: a triggered limit order, or a pending stop, for which no level or place for stops was left. */
    CAPACITY(16),
    /** Another order of its list was filled or triggered, or has expired. */
    ORDER_LIST(17),
    /** A pending order for which the balance did not cover one lot when it was to enter. */
    INSUFFICIENT_BALANCE(18),
    /** A quote of a quote set whose protection was triggered. */
    PROTECTION(19),
    /** An IOC order that could not trade its minimum quantity. */
    MINIMUM_QUANTITY(20),
    /** The order does not meet the new rules of its instrument. */
    INSTRUMENT_CHANGED(21),
    /** Its instrument was delisted. */
    DELISTED(22),
    /** The position that the order could reduce has shrunk or is closed. */
    REDUCE_ONLY(23),
    /** The account lacked the margin for a fill, or for a stop when it was triggered. */
    INSUFFICIENT_MARGIN(24),
    /** The order would have exceeded its leverage bracket or a cap, or enlarged a position in a restricted market. */
    POSITION_LIMIT(25),
    /** The account was liquidated or deleveraged. */
    LIQUIDATION(26),
    /** An order that could enlarge a position was triggered or hit while the index price was stale. */
    STALE_INDEX(27);

    private static final CloseReason[] BY_CODE = new CloseReason[28];

    static {
        for (final CloseReason value : values()) {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    CloseReason(final int code) {
        this.code = code;
    }

    /** Stable code, as on the wire. */
    public int code() {
        return code;
    }

    /** The value of a code; null when there is none. */
    public static CloseReason of(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
