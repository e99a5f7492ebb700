package io.bourse.engine;

/** Changes limits, and knows how much of the shared tables is in use. */
final class LimitCommands {
    private final Limits limits;
    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final Gateways gateways;
    private final Transfers transfers;
    private final BlockedSessions blockedSessions;
    private final ClientSessions clientSessions;
    private final QuoteSets quoteSets;

    LimitCommands(
        final Limits limits, final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders,
        final Gateways gateways, final Transfers transfers, final BlockedSessions blockedSessions,
        final ClientSessions clientSessions, final QuoteSets quoteSets) {
        this.limits = limits;
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.gateways = gateways;
        this.transfers = transfers;
        this.blockedSessions = blockedSessions;
        this.clientSessions = clientSessions;
        this.quoteSets = quoteSets;
    }

    RejectReason set(final int limitCode, final int value) {
        final Limit limit = Limit.of(limitCode);
        return limit != null && value >= used(limit) && limits.set(limit, value) ? null : RejectReason.INVALID_SETTING;
    }

    /** Entries of the table; -1 for a limit that has no single count. */
    int used(final Limit limit) {
        return switch (limit) {
            case ACCOUNTS -> ledger.accountCount();
            case ASSETS -> ledger.assetCount();
            case INSTRUMENTS -> instruments.count();
            case OPEN_ORDERS -> orders.count();
            case GATEWAYS -> gateways.count();
            case PENDING_WITHDRAWALS -> transfers.pendingCount();
            case BLOCKED_SESSIONS -> blockedSessions.count();
            case CLIENT_SESSIONS -> clientSessions.count();
            case QUOTE_SETS -> quoteSets.count();
            default -> -1;
        };
    }
}
