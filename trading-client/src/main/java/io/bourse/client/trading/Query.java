package io.bourse.client.trading;

/** The queries that a client can send, see {@link TradingClient#query}. */
public enum Query {
    /** All open orders of the account, see {@link TradingListener#onOpenOrder}. */
    OPEN_ORDERS,
    /** All balances of the account, see {@link TradingListener#onBalance}. */
    BALANCES,
    /** All instruments, see {@link TradingListener#onInstrument}. From then on, changes of their state are sent, too. */
    INSTRUMENTS
}
