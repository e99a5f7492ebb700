package io.bourse.simulator.loader;

/** What a run tests. */
public enum Subject {
    /** Orders through all four protocols. */
    PROTOCOLS,
    /** Deposits and withdrawals through the wallet. */
    WALLET,
    /** What perpetuals do to customers in crashes, outages and attacks. */
    MARKET
}
