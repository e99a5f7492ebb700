package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.RejectReason;

import java.util.ArrayList;
import java.util.List;

/** Client sessions: deduplication of numbered requests and cancel on disconnect. */
final class NaiveSessions {
    private static final long SECOND_NS = 1_000_000_000L;

    /** The state of a gateway as of its last logon. */
    static final class Gateway {
        int id;
        long epoch;
        long lastInSequence;
        boolean closed;
        /** The reconnect deadline of its disconnected clients, or 0 if there are none. */
        long giveUpNs;
    }

    final List<Gateway> gateways = new ArrayList<>();
    private final NaiveState state;
    private final NaiveLifecycle lifecycle;

    NaiveSessions(final NaiveState state, final NaiveLifecycle lifecycle) {
        this.state = state;
        this.lifecycle = lifecycle;
    }

    Gateway gateway(final int id) {
        for (final Gateway gateway : gateways) {
            if (gateway.id == id) {
                return gateway;
            }
        }
        return null;
    }

    RejectReason open(final Command command, final int gateway, final NaiveResult result) {
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (command.intField(0) < 1) {
            return RejectReason.MALFORMED;
        }
        NaiveSession session = find(account.id, command.field(0));
        if (session == null) {
            if (account.frozen) {
                return RejectReason.ACCOUNT_BLOCKED;
            }
            if (!hasRoom(account.id)) {
                return RejectReason.LIMIT_REACHED;
            }
            session = new NaiveSession();
            session.accountId = account.id;
            session.id = command.field(0);
            state.sessions.add(session);
        }
        session.gateway = gateway;
        session.epoch = gateway(gateway).epoch;
        session.usedNs = state.nowNs;
        result.subject = session.lastRequest;
        result.count = session.id;
        result.report = account.reports;
        return null;
    }

    private boolean hasRoom(final long accountId) {
        final List<NaiveSession> own = state.sessions.stream().filter(it -> it.accountId == accountId).toList();
        final long ofFamily = state.sessions.stream().filter(it -> state.isFamily(it.accountId, accountId)).count();
        if (own.size() < state.sessionsOfAccountMax &&
            state.hasFreeShare(state.sessions.size(), state.sessionsMax, accountId, ofFamily < 4)) {
            return true;
        }
        final NaiveSession unused = own.stream().min((one, other) -> Long.compare(one.usedNs, other.usedNs)).orElse(null);
        if (unused == null || unused.gateway != 0 || state.nowNs - unused.usedNs < 86_400 * SECOND_NS) {
            return false;
        }
        state.sessions.remove(unused);
        return true;
    }

    /** Returns the reject reason, or null if the request may be executed. */
    RejectReason admit(final Command command) {
        final NaiveSession session = find(command.accountId(), command.session());
        if (session == null) {
            return RejectReason.UNKNOWN_SESSION;
        }
        if (command.request() <= session.lastRequest) {
            return RejectReason.ALREADY_EXECUTED;
        }
        session.lastRequest = command.request();
        session.usedNs = Math.max(state.nowNs, command.timestampNs());
        return null;
    }

    /** Returns whether a client that left this gateway is disconnected, rather than connected to another gateway. */
    boolean isGone(final long accountId, final long sessionId, final int gateway) {
        final NaiveSession session = find(accountId, sessionId);
        if (session == null) {
            return true;
        }
        if (session.gateway != 0 && session.gateway != gateway) {
            return false;
        }
        session.gateway = 0;
        return true;
    }

    void close(final int id, final long timestampNs) {
        final Gateway gateway = gateway(id);
        if (gateway != null && state.sessions.stream().anyMatch(it -> it.gateway == id)) {
            state.nowNs = Math.max(state.nowNs, timestampNs);
            gateway.closed = true;
            lose(gateway);
        }
    }

    /** Gives the clients of the gateway, or of its previous process, ten seconds to reconnect. */
    void lose(final Gateway gateway) {
        if (!lost(gateway).isEmpty()) {
            gateway.giveUpNs = state.nowNs + 10 * SECOND_NS;
        }
    }

    long nextDeadlineNs() {
        return gateways.stream().mapToLong(it -> it.giveUpNs).filter(ns -> ns != 0).min().orElse(Long.MAX_VALUE);
    }

    /** Returns what is left of the budget. */
    int giveUp(final int budget) {
        int left = budget;
        for (final Gateway gateway : gateways.stream().sorted((one, other) -> Integer.compare(one.id, other.id)).toList()) {
            if (gateway.giveUpNs == 0 || gateway.giveUpNs > state.nowNs) {
                continue;
            }
            for (final NaiveSession session : lost(gateway)) {
                if (left <= 0) {
                    return 0;
                }
                left -= state.rules >= 11 ? Math.max(1, state.openCount(session.accountId)) : 1;
                session.gateway = 0;
                lifecycle.cancelAll(order -> order.accountId == session.accountId && order.session == session.id &&
                    order.onDisconnect, CloseReason.DISCONNECT);
            }
            gateway.giveUpNs = 0;
        }
        return Math.max(0, left);
    }

    private List<NaiveSession> lost(final Gateway gateway) {
        return state.sessions.stream()
            .filter(it -> it.gateway == gateway.id && (gateway.closed || it.epoch != gateway.epoch)).toList();
    }

    private NaiveSession find(final long accountId, final long sessionId) {
        for (final NaiveSession session : state.sessions) {
            if (session.accountId == accountId && session.id == sessionId) {
                return session;
            }
        }
        return null;
    }
}
