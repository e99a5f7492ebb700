package io.bourse.engine;

import static io.bourse.engine.RecordReader.require;

/** The records of gateways, client sessions, quote sets and nonces. */
final class SessionRecords implements StatePart {
    private final Gateways gateways;
    private final BlockedSessions blockedSessions;
    private final ClientSessions clientSessions;
    private final QuoteSets quoteSets;
    private final Nonces nonces;
    private final Ledger ledger;

    SessionRecords(
        final Gateways gateways, final BlockedSessions blockedSessions, final ClientSessions clientSessions,
        final QuoteSets quoteSets, final Nonces nonces, final Ledger ledger) {
        this.gateways = gateways;
        this.blockedSessions = blockedSessions;
        this.clientSessions = clientSessions;
        this.quoteSets = quoteSets;
        this.nonces = nonces;
        this.ledger = ledger;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        switch (kind) {
            case GATEWAY -> writeGateways(visitor);
            case BLOCKED_SESSION -> writeBlockedSessions(visitor);
            case CLIENT_SESSION -> writeClientSessions(visitor);
            case QUOTE_SET -> writeQuoteSets(visitor);
            case NONCE -> writeNonces(visitor);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        switch (kind) {
            case GATEWAY -> readGateway(in);
            case BLOCKED_SESSION -> readBlockedSession(in);
            case CLIENT_SESSION -> readClientSession(in);
            case QUOTE_SET -> readQuoteSet(in);
            case NONCE -> readNonce(in);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void sample(final long round, final StateVisitor visitor) {
        final int count = gateways.count();
        for (int i = Sampling.DEFINITIONS.first(round, count); i < count; i += Sampling.DEFINITIONS.stride(count)) {
            writeGateway(i, visitor);
        }
    }

    @Override
    public void sampleAccount(final Account account, final StateVisitor visitor) {
        for (ClientSession session = account.firstClientSession; session != null; session = session.nextOfAccount) {
            writeClientSession(session, visitor);
        }
        writeQuoteSets(account, visitor);
    }

    @Override
    public long recordCount() {
        return gateways.count() + blockedSessions.count() + clientSessions.count() + quoteSets.count() + nonces.count();
    }

    private void writeGateways(final StateVisitor visitor) {
        for (int i = 0; i < gateways.count(); i++) {
            writeGateway(i, visitor);
        }
    }

    private void writeGateway(final int index, final StateVisitor visitor) {
        visitor.record(RecordKind.GATEWAY);
        visitor.field("gatewayId", gateways.gatewayId(index));
        visitor.field("gatewayEpoch", gateways.epoch(index));
        visitor.field("lastInSequence", gateways.lastInSequence(index));
        visitor.field("isClosed", gateways.isClosed(index) ? 1 : 0);
        visitor.field("orphansDueNs", gateways.orphansDueNs(index));
    }

    private void readGateway(final RecordReader in) {
        final int gatewayId = in.nextInt();
        require(gateways.indexOf(gatewayId) < 0 && gateways.insert(gatewayId, in.next(), in.next()),
            "gatewayId=" + gatewayId + " is there twice, or there are more gateways than the limit");
        final int index = gateways.indexOf(gatewayId);
        gateways.closed(index, in.next() != 0);
        gateways.orphansDueNs(index, in.next());
        require(gateways.orphansDueNs(index) >= 0, "gatewayId=" + gatewayId + " has a negative time");
    }

    private void writeBlockedSessions(final StateVisitor visitor) {
        for (BlockedSession session = blockedSessions.oldest(); session != null; session = session.link.next()) {
            visitor.record(RecordKind.BLOCKED_SESSION);
            visitor.field("accountId", session.accountId);
            visitor.field("sessionId", session.sessionId);
        }
    }

    private void readBlockedSession(final RecordReader in) {
        final long accountId = in.nextAccount().accountId;
        final long sessionId = in.next();
        require(!blockedSessions.isFull() && !blockedSessions.contains(accountId, sessionId),
            "session of accountId=" + accountId + " is blocked twice, or there are more than the limit");
        blockedSessions.add(accountId, sessionId);
    }

    private void writeClientSessions(final StateVisitor visitor) {
        for (ClientSession session = clientSessions.oldest(); session != null; session = session.link.next()) {
            writeClientSession(session, visitor);
        }
    }

    private static void writeClientSession(final ClientSession session, final StateVisitor visitor) {
        visitor.record(RecordKind.CLIENT_SESSION);
        visitor.field("accountId", session.account.accountId);
        visitor.field("sessionId", session.sessionId);
        visitor.field("lastRequest", session.lastRequest);
        visitor.field("usedNs", session.usedNs);
        visitor.field("gatewayId", session.gatewayId);
        visitor.field("gatewayEpoch", session.gatewayEpoch);
    }

    private void readClientSession(final RecordReader in) {
        final Account account = in.nextAccount();
        final int sessionId = in.nextInt();
        final ClientSession session = sessionId < 1 ? null : clientSessions.restore(account, sessionId);
        require(session != null,
            "a client session of accountId=", account.accountId, " is not possible, there twice, or there are too many");
        session.lastRequest = in.next();
        session.usedNs = in.next();
        session.gatewayId = in.nextInt();
        session.gatewayEpoch = in.next();
        require(session.lastRequest >= 0 && (session.gatewayId == 0 || gateways.indexOf(session.gatewayId) >= 0),
            "a client session of accountId=", account.accountId, " has a negative number or an unknown gateway");
    }

    private void writeQuoteSets(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            writeQuoteSets(ledger.accountAt(i), visitor);
        }
    }

    private void writeQuoteSets(final Account account, final StateVisitor visitor) {
        for (QuoteSet set = account.firstQuoteSet; set != null; set = set.nextOfAccount) {
            visitor.record(RecordKind.QUOTE_SET);
            visitor.field("accountId", account.accountId);
            visitor.field("quoteSetId", set.quoteSetId);
            visitor.field("windowNs", set.windowNs);
            visitor.field("maxLots", set.maxLots);
            visitor.field("maxFills", set.maxFills);
            visitor.field("startNs", set.startNs);
            visitor.field("lots", set.lots);
            visitor.field("fills", set.fills);
            visitor.field("isEnabled", set.isEnabled ? 1 : 0);
            visitor.field("usedNs", set.usedNs);
            visitor.field("maxNetLots", set.maxNetLots);
            visitor.field("netLots", set.netLots);
        }
    }

    private void readQuoteSet(final RecordReader in) {
        final Account account = in.nextAccount();
        final int quoteSetId = in.nextInt();
        final QuoteSet set = QuoteSets.find(account, quoteSetId) == null ? quoteSets.add(account, quoteSetId) : null;
        require(set != null, "a quote set of accountId=", account.accountId, " is there twice, or there are too many");
        set.windowNs = in.next();
        set.maxLots = in.next();
        set.maxFills = in.nextInt();
        set.startNs = in.next();
        set.lots = in.next();
        set.fills = in.next();
        set.isEnabled = in.next() != 0;
        set.usedNs = in.next();
        set.maxNetLots = in.next();
        set.netLots = in.next();
        require(set.maxNetLots >= 0 && set.netLots != Long.MIN_VALUE, "a quote set of accountId=", account.accountId,
            " has a net limit or sum that is not possible");
        require(quoteSetId >= 1 && set.windowNs >= 1 && set.windowNs <= QuoteSets.WINDOW_MAX_NS && set.maxLots >= 0 &&
            set.maxFills >= 0 && set.startNs >= 0 && set.startNs <= in.timestampNs && set.lots >= 0 && set.fills >= 0 &&
            set.usedNs >= 0 && set.usedNs <= in.timestampNs,
            "a quote set of accountId=", account.accountId, " has limits or sums that are not possible");
    }

    private void writeNonces(final StateVisitor visitor) {
        for (Nonces.Nonce nonce = nonces.oldest(); nonce != null; nonce = nonce.link.next()) {
            visitor.record(RecordKind.NONCE);
            visitor.field("accountId", nonce.window.accountId);
            visitor.field("nonce", nonce.value);
            visitor.field("timestampMs", nonce.timestampMs);
        }
    }

    private void readNonce(final RecordReader in) {
        require(nonces.restore(in.next(), in.next(), in.next()), "a nonce is not possible, or there twice");
    }
}
