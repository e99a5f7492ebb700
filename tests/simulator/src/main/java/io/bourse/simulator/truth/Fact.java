package io.bourse.simulator.truth;

/** Something that a response or report can say about an order. Prices are in ticks, quantities in lots, money in minor units. */
public enum Fact {
    ORDER_ID, CLIENT_ORDER_ID, MARKET, SIDE, TYPE, TIME_IN_FORCE, PRICE,
    /** The total quantity, or 0 for an order by amount. */
    QUANTITY,
    /** The total quantity without what self-trade prevention has removed, as FIX reports it. */
    NET_QUANTITY,
    QUOTE_AMOUNT, DISPLAY_QUANTITY, EXPIRE_TIME_MS, SELF_TRADE_PREVENTION, LABELS, FLAGS, LIST_ID, STATUS, EXECUTED,
        EXECUTED_QUOTE,
    /** The quantity that is open, or was open when the order ended. */
    REMAINING,
    /** The number of the event behind a report. */
    EVENT_SEQUENCE,
    /** The kind of a report, a {@link ReportKind}. */
    REPORT, TRADE_ID, LAST_PRICE, LAST_QUANTITY, LAST_QUOTE, FEE, IS_MAKER
}
