package io.bourse.client.trading;

/** The queries that a client can send, see {@link TradingClient#query}. */
public enum Query {
    /** All open orders of the account, see {@link TradingListener#onOpenOrder}. */
    OPEN_ORDERS,
    /** All balances of the account, see {@link TradingListener#onBalance}. */
    BALANCES,
    /** All instruments, see {@link TradingListener#onInstrument}. From then on, changes of their state are sent, too. */
    INSTRUMENTS,
    /**
     * All futures wallets and positions, and then their changes. It is repeated after each logon, because changes may be missed.
     */
    POSITIONS,
    /** The instruments of all perpetuals, and then their mark prices. It is repeated after each logon. */
    PERPETUALS,
    /** The quote sets of the account, see {@link TradingListener#onProtectionStatus}. */
    PROTECTION
}
