package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.RejectReason;

/** Sessions, dead-man timers, the kill switch and the settings of accounts. */
final class NaiveAccountCommands {
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final int PPM_MAX = 1_000_000;
    private static final int REBATE_MAX = 100_000;

    private final NaiveState state;
    private final NaiveLifecycle lifecycle;
    private final NaiveSessions sessions;

    NaiveAccountCommands(final NaiveState state, final NaiveLifecycle lifecycle, final NaiveSessions sessions) {
        this.state = state;
        this.lifecycle = lifecycle;
        this.sessions = sessions;
    }

    RejectReason endSession(final Command command, final int gateway, final NaiveResult result) {
        final long session = command.field(0);
        if (session == 0) {
            return RejectReason.MALFORMED;
        }
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subject = account.id;
        if (sessions.isGone(account.id, session, gateway)) {
            result.count = lifecycle.cancelAll(order -> order.accountId == account.id && order.session == session &&
                order.onDisconnect, CloseReason.DISCONNECT);
        }
        return null;
    }

    RejectReason setDeadManTimer(final Command command, final NaiveResult result) {
        final long timeoutNs = command.field(0);
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (timeoutNs < 0 || timeoutNs > DAY_NS) {
            return RejectReason.INVALID_TIMEOUT;
        }
        account.deadlineNs = timeoutNs == 0 ? 0 : Math.min(timeoutNs, Long.MAX_VALUE - state.nowNs) + state.nowNs;
        state.log.add(EventKind.DEAD_MAN_TIMER, account.id, account.deadlineNs);
        result.subject = account.id;
        return null;
    }

    RejectReason blockAccount(final Command command, final NaiveResult result) {
        final int blocked = command.intField(1);
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        final NaiveAccount account = state.account(command.field(0));
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (blocked < 0 || blocked > 2) {
            return RejectReason.INVALID_SETTING;
        }
        result.subject = account.id;
        for (final NaiveAccount member : state.family(account)) {
            if (member.blocked != (blocked != 0) || member.frozen != (blocked == 1)) {
                member.blocked = blocked != 0;
                member.frozen = blocked == 1;
                state.logChanged(member);
            }
            if (member.blocked) {
                result.count += lifecycle.cancelAll(order -> order.accountId == member.id, CloseReason.KILL_SWITCH);
            }
        }
        return null;
    }

    RejectReason prevention(final Command command, final NaiveResult result) {
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (command.field(0) < 0 || command.field(0) > NaiveMatching.DECREMENT) {
            return RejectReason.INVALID_SELF_TRADE_PREVENTION;
        }
        account.prevention = command.intField(0);
        state.log.add(EventKind.DEFAULT_PREVENTION, account.id, account.prevention);
        result.subject = account.id;
        return null;
    }

    RejectReason feeAsset(final Command command, final NaiveResult result) {
        final NaiveAccount account = state.account(command.accountId());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (command.field(0) != 0 && command.field(0) != 1) {
            return RejectReason.INVALID_SETTING;
        }
        account.feesInQuote = command.field(0) == 1;
        state.logChanged(account);
        result.subject = account.id;
        return null;
    }

    RejectReason blockSession(final Command command, final NaiveResult result) {
        final long session = command.field(1);
        final int blocked = command.intField(2);
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (session == 0) {
            return RejectReason.MALFORMED;
        }
        final NaiveAccount account = state.account(command.field(0));
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (blocked != 0 && blocked != 1) {
            return RejectReason.INVALID_SETTING;
        }
        final boolean before = state.isSessionBlocked(account.id, session);
        if (blocked == 1 && !before && state.blockedSessions.size() >= state.limits.blockedSessions()) {
            return RejectReason.LIMIT_REACHED;
        }
        result.subject = account.id;
        if (before != (blocked == 1)) {
            if (before) {
                state.blockedSessions.removeIf(it -> it[0] == account.id && it[1] == session);
            } else {
                state.blockedSessions.add(new long[] {account.id, session});
            }
            state.log.add(EventKind.SESSION_BLOCKED, account.id, session, blocked);
        }
        if (blocked == 1) {
            result.count = lifecycle.cancelAll(
                order -> order.accountId == account.id && order.session == session, CloseReason.KILL_SWITCH);
        }
        return null;
    }

    RejectReason settings(final Command command, final NaiveResult result) {
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        final NaiveAccount account = state.account(command.field(0));
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final int tier = command.intField(2);
        if (command.field(1) < 0 || tier < 0 || tier >= NaiveInstrument.TIERS || command.intField(3) < 0 ||
            command.field(4) < 0) {
            return RejectReason.INVALID_SETTING;
        }
        for (final NaiveAccount member : state.family(account)) {
            member.group = command.field(1);
            member.tier = tier;
            member.maxOrders = command.intField(3);
            member.maxNotional = command.field(4);
            state.logChanged(member);
        }
        result.subject = account.id;
        return null;
    }

    static boolean isMakerRate(final int ppm) {
        return ppm >= -REBATE_MAX && ppm <= PPM_MAX;
    }

    static boolean isTakerRate(final int ppm) {
        return ppm >= 0 && ppm <= PPM_MAX;
    }
}
