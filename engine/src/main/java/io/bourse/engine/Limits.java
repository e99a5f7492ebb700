package io.bourse.engine;

/** The limits in force: those with which the engine was created, unless a command has set them. */
final class Limits {
    /** First value of the limits of client sessions and of quote sets. */
    static final int SESSIONS = 65_536;
    /** The same for one account. */
    private static final int SESSIONS_PER_ACCOUNT = 16;

    private final int[] values;
    /** Only these are state, so that a snapshot still loads into an engine that is created with higher limits. */
    private final boolean[] isSet = new boolean[Limit.ALL.length];
    /** Copies of those that every order reads. */
    int openOrders;
    int openOrdersPerAccount;
    int levels;
    int triggersPerCommand;
    int clientSessions;
    int quoteSets;

    Limits(final EngineLimits first) {
        values = new int[] {first.accounts(), first.assets(), first.instruments(), first.openOrders(),
            first.openOrdersPerAccount(), first.levels(), first.gateways(), first.rememberedTransfers(),
            first.rememberedTransfersPerAccount(), first.transferIds(), first.transferIdsPerAccount(), first.pendingWithdrawals(),
            first.blockedSessions(), first.trailingOrders(), first.expiriesPerCommand(), first.triggersPerCommand(),
            first.subAccounts(), first.pendingWithdrawalsPerAccount(), first.trailingOrdersPerAccount(), first.supplyShares(),
            first.nonces(), first.noncesPerAccount(), SESSIONS, SESSIONS, SESSIONS_PER_ACCOUNT, SESSIONS_PER_ACCOUNT};
        copy();
    }

    int of(final Limit limit) {
        return values[limit.ordinal()];
    }

    boolean isSet(final Limit limit) {
        return isSet[limit.ordinal()];
    }

    /** Returns false, without a change, if the value is out of the range of the limit. */
    boolean set(final Limit limit, final int value) {
        if (value < 1 || value > limit.max()) {
            return false;
        }
        values[limit.ordinal()] = value;
        isSet[limit.ordinal()] = true;
        copy();
        return true;
    }

    private void copy() {
        openOrders = of(Limit.OPEN_ORDERS);
        openOrdersPerAccount = of(Limit.OPEN_ORDERS_PER_ACCOUNT);
        levels = of(Limit.LEVELS);
        triggersPerCommand = of(Limit.TRIGGERS_PER_COMMAND);
        clientSessions = of(Limit.CLIENT_SESSIONS);
        quoteSets = of(Limit.QUOTE_SETS);
    }
}
