package io.bourse.engine;

/** The limits that {@link MarketOperations#setLimit} changes. {@link EngineLimits} has their first values. */
public enum Limit {
    /** Accounts, including sub-accounts. */
    ACCOUNTS,
    /** Assets that were ever defined. A reply has room for 380 balances. */
    ASSETS(380),
    /** Instruments that were ever defined. */
    INSTRUMENTS(16_384),
    /** Open orders. */
    OPEN_ORDERS,
    /** Open orders of a family. */
    OPEN_ORDERS_PER_ACCOUNT,
    /** Price levels. */
    LEVELS,
    /** Gateways that have ever logged on. */
    GATEWAYS(1_024),
    /** Stored results of deposits, withdrawals and transfers. */
    REMEMBERED_TRANSFERS,
    /** Stored results of deposits, withdrawals and transfers of one account. */
    REMEMBERED_TRANSFERS_PER_ACCOUNT,
    /** Ids of withdrawals, transfers and play money in 30 days. */
    TRANSFER_IDS,
    /** Ids of withdrawals, transfers and play money of a family in 30 days. */
    TRANSFER_IDS_PER_ACCOUNT,
    /** Pending withdrawals. */
    PENDING_WITHDRAWALS,
    /** Blocked sessions. */
    BLOCKED_SESSIONS,
    /** Trailing stops of an instrument. */
    TRAILING_ORDERS,
    /** Steps of due work, such as expired orders, fired timers and cancels of a delisting, at the start of a command. */
    EXPIRIES_PER_COMMAND,
    /** Stops and pending orders that one command activates. */
    TRIGGERS_PER_COMMAND,
    /** Sub-accounts of an account. */
    SUB_ACCOUNTS,
    /** Pending withdrawals of a family. */
    PENDING_WITHDRAWALS_PER_ACCOUNT,
    /** Trailing stops of a family in an instrument. */
    TRAILING_ORDERS_PER_ACCOUNT,
    /** The maximum supply of an asset divided by what a family may deposit. */
    SUPPLY_SHARES,
    /** Used nonces. */
    NONCES,
    /** Used nonces of a family. */
    NONCES_PER_ACCOUNT,
    /** Client sessions. */
    CLIENT_SESSIONS,
    /** Quote sets. */
    QUOTE_SETS,
    /** Client sessions of an account. Each request searches them. */
    CLIENT_SESSIONS_PER_ACCOUNT(256),
    /** Quote sets of an account. */
    QUOTE_SETS_PER_ACCOUNT(256);

    static final Limit[] ALL = values();

    private final int max;

    Limit() {
        this(50_000_000);
    }

    Limit(final int max) {
        this.max = max;
    }

    /** Stable code, as on the wire: limits are only added at the end. */
    public int code() {
        return ordinal() + 1;
    }

    /** The highest value that can be set. */
    public int max() {
        return max;
    }

    /** The value of a code; null when there is none. */
    public static Limit of(final int code) {
        return code >= 1 && code <= ALL.length ? ALL[code - 1] : null;
    }
}
