package io.bourse.engine.oracle;

import java.math.BigInteger;
import java.util.Arrays;

/** An account of the oracle; number 0 collects the fees. */
final class NaiveAccount {
    static final int ASSETS_MAX = 16;

    long id;
    long externalHigh;
    long externalLow;
    /** The id of its master, or its own. */
    long family;
    boolean blocked;
    boolean frozen;
    boolean feesInQuote;
    int prevention;
    long group;
    int tier;
    int maxOrders;
    /** The number of reports so far. */
    long reports;
    long maxNotional;
    /** Deadline of the dead-man timer, or 0 if it is not set. */
    long deadlineNs;
    final BigInteger[] available = new BigInteger[ASSETS_MAX];
    final BigInteger[] locked = new BigInteger[ASSETS_MAX];

    NaiveAccount() {
        Arrays.fill(available, BigInteger.ZERO);
        Arrays.fill(locked, BigInteger.ZERO);
    }
}
