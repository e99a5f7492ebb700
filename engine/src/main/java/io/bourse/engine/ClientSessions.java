package io.bourse.engine;

import io.bourse.engine.collection.IntrusiveList;

/**
 * Records which requests of clients have been executed, so that a client can resend any request without an answer, through any
 * gateway. See docs/contribute/engine.md#sessions-and-blocks.
 */
final class ClientSessions implements DueTask {
    /** After this time without use, a session can be replaced by a new one of its account. */
    static final long KEPT_NS = 86_400_000_000_000L;
    /** How long clients of a gateway that is gone have to connect to another one. */
    static final long RECONNECT_NS = 10_000_000_000L;

    private final Gateways gateways;
    private final MassCancels massCancels;
    private final IntrusiveList<ClientSession> byAge = new IntrusiveList<>();
    private final Shares shares;
    private final Limits limits;
    /** No session that is disconnected was last used before this time. Derived: it only saves searches. */
    private long unusedSinceNs;

    ClientSessions(final Gateways gateways, final MassCancels massCancels, final Shares shares, final Limits limits) {
        this.limits = limits;
        this.gateways = gateways;
        this.massCancels = massCancels;
        this.shares = shares;
    }

    int count() {
        return byAge.size();
    }

    ClientSession oldest() {
        return byAge.first();
    }

    /** Connects a session. Creates it if the account has none with this id. */
    RejectReason open(
        final Account account, final int sessionId, final int gatewayId, final long nowNs, final CommandResult result) {
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (sessionId < 1) {
            return RejectReason.MALFORMED;
        }
        ClientSession session = find(account, sessionId);
        if (session == null) {
            if (account.block == AccountBlock.FROZEN) {
                return RejectReason.ACCOUNT_BLOCKED;
            }
            if (!makeRoom(account, nowNs)) {
                return RejectReason.LIMIT_REACHED;
            }
            session = add(account, sessionId);
        }
        connect(session, gatewayId, nowNs);
        result.subjectId = session.lastRequest;
        result.count = sessionId;
        result.reportNumber = account.reportCount;
        return null;
    }

    /** Uses up the number of a request; null if the request must be executed. */
    RejectReason admit(
        final Account account, final int sessionId, final long request, final long nowNs) {
        final ClientSession session = account == null ? null : find(account, sessionId);
        if (session == null) {
            return RejectReason.UNKNOWN_SESSION;
        }
        if (request <= session.lastRequest) {
            return RejectReason.ALREADY_EXECUTED;
        }
        session.lastRequest = request;
        session.usedNs = nowNs;
        return null;
    }

    boolean isConnected(final Account account, final int sessionId, final int gatewayId) {
        final ClientSession session = account == null ? null : find(account, sessionId);
        return session != null && session.gatewayId == gatewayId;
    }

    /** Disconnects a client from a gateway. Returns false if it is connected to another one. */
    boolean disconnect(final Account account, final long sessionId, final int gatewayId) {
        final ClientSession session = find(account, sessionId);
        if (session == null) {
            return true;
        }
        if (session.gatewayId != 0 && session.gatewayId != gatewayId) {
            return false;
        }
        disconnect(session);
        return true;
    }

    /** Whether any session is connected to the gateway, including former processes of it. */
    boolean isAnyConnectedTo(final int gatewayId) {
        for (ClientSession session = byAge.first(); session != null; session = session.link.next()) {
            if (session.gatewayId == gatewayId) {
                return true;
            }
        }
        return false;
    }

    /** Starts the time to reconnect, if the gateway or its former process had clients. */
    void onGatewayGone(final int gatewayIndex, final long nowNs) {
        for (ClientSession session = byAge.first(); session != null; session = session.link.next()) {
            if (isOrphan(session, gatewayIndex)) {
                gateways.orphansDueNs(gatewayIndex, nowNs + RECONNECT_NS);
                return;
            }
        }
    }

    /** When clients of gateways that are gone are treated as disconnected, ns; Long.MAX_VALUE: never. */
    @Override
    public long nextDeadlineNs() {
        return gateways.firstOrphansDueNs();
    }

    /** Disconnects clients that have not reconnected in time. Each takes a step for every order that it may have to search. */
    @Override
    public int runDue(final long nowNs, final int limit) {
        int steps = 0;
        for (int i = 0; i < gateways.count(); i++) {
            final long dueNs = gateways.orphansDueNs(i);
            if (dueNs == Gateways.NO_ORPHANS || dueNs > nowNs) {
                continue;
            }
            for (ClientSession session = byAge.first(); session != null; session = session.link.next()) {
                if (isOrphan(session, i)) {
                    if (steps == limit) {
                        return steps;
                    }
                    steps += Math.clamp(session.account.master.openOrderCount, 1, limit - steps);
                    disconnect(session);
                    massCancels.ofSession(session.account, session.sessionId, true, CloseReason.DISCONNECT);
                }
            }
            gateways.orphansDueNs(i, Gateways.NO_ORPHANS);
        }
        return steps;
    }

    /** If the table is half full, removes the sessions that are disconnected and were not used after a time. */
    void reclaim(final long untilNs) {
        if (count() < limits.clientSessions >> 1 || unusedSinceNs > untilNs) {
            return;
        }
        unusedSinceNs = Long.MAX_VALUE;
        ClientSession session = byAge.first();
        while (session != null) {
            final ClientSession next = session.link.next();
            if (session.gatewayId == 0 && session.usedNs <= untilNs) {
                remove(session);
            } else if (session.gatewayId == 0) {
                unusedSinceNs = Math.min(unusedSinceNs, session.usedNs);
            }
            session = next;
        }
    }

    /** Adds a session from a snapshot behind all others; null if it exists already or there are too many. */
    ClientSession restore(final Account account, final int sessionId) {
        return count() == limits.of(Limit.CLIENT_SESSIONS) || countOf(account) == Limit.CLIENT_SESSIONS_PER_ACCOUNT.max() ||
            find(account, sessionId) != null
            ? null : add(account, sessionId);
    }

    private void connect(final ClientSession session, final int gatewayId, final long nowNs) {
        session.gatewayId = gatewayId;
        session.gatewayEpoch = gateways.epoch(gateways.indexOf(gatewayId));
        session.usedNs = nowNs;
    }

    private void disconnect(final ClientSession session) {
        session.gatewayId = 0;
        unusedSinceNs = Math.min(unusedSinceNs, session.usedNs);
    }

    private boolean isOrphan(final ClientSession session, final int gatewayIndex) {
        return session.gatewayId == gateways.gatewayId(gatewayIndex) &&
            (gateways.isClosed(gatewayIndex) || session.gatewayEpoch != gateways.epoch(gatewayIndex));
    }

    private static ClientSession find(final Account account, final long sessionId) {
        ClientSession session = account.firstClientSession;
        while (session != null && session.sessionId != sessionId) {
            session = session.nextOfAccount;
        }
        return session;
    }

    private static int countOf(final Account account) {
        int sessions = 0;
        for (ClientSession session = account.firstClientSession; session != null; session = session.nextOfAccount) {
            sessions++;
        }
        return sessions;
    }

    /**
     * Makes room for a new session. If a limit is reached, removes the least recently used session of the account, provided
     * that it is disconnected and has been unused for long enough.
     */
    private boolean makeRoom(final Account account, final long nowNs) {
        int ofFamily = 0;
        for (Account member = account.master; member != null; member = member.nextOfFamily) {
            ofFamily += countOf(member);
        }
        if (countOf(account) < limits.of(Limit.CLIENT_SESSIONS_PER_ACCOUNT) &&
            shares.allowsFree(count(), limits.of(Limit.CLIENT_SESSIONS), account, ofFamily < Shares.FEW)) {
            return true;
        }
        ClientSession unused = account.firstClientSession;
        for (ClientSession session = unused; session != null; session = session.nextOfAccount) {
            if (session.usedNs < unused.usedNs) {
                unused = session;
            }
        }
        if (unused == null || unused.gatewayId != 0 || nowNs - unused.usedNs < KEPT_NS) {
            return false;
        }
        remove(unused);
        return true;
    }

    private ClientSession add(final Account account, final int sessionId) {
        final ClientSession session = new ClientSession(account, sessionId);
        if (account.firstClientSession == null) {
            account.firstClientSession = session;
        } else {
            ClientSession last = account.firstClientSession;
            while (last.nextOfAccount != null) {
                last = last.nextOfAccount;
            }
            last.nextOfAccount = session;
        }
        byAge.append(session, session.link);
        return session;
    }

    private void remove(final ClientSession session) {
        final Account account = session.account;
        if (account.firstClientSession == session) {
            account.firstClientSession = session.nextOfAccount;
        } else {
            ClientSession before = account.firstClientSession;
            while (before.nextOfAccount != session) {
                before = before.nextOfAccount;
            }
            before.nextOfAccount = session.nextOfAccount;
        }
        byAge.remove(session.link);
    }
}
