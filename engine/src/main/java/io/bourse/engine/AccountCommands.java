package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Commands for accounts and their sessions: settings, kill switch, disconnects, dead-man timers, mass cancels. */
final class AccountCommands implements DueTask {
    private static final long TIMEOUT_MAX_NS = 86_400_000_000_000L;

    private final EngineListener listener;
    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final MassCancels massCancels;
    private final BlockedSessions blockedSessions;
    private final DeadManTimers deadManTimers;
    private final ClientSessions clientSessions;
    private final Limits limits;

    AccountCommands(
        final EngineListener listener, final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders,
        final MassCancels massCancels, final BlockedSessions blockedSessions, final DeadManTimers deadManTimers,
        final ClientSessions clientSessions, final Limits limits) {
        this.listener = listener;
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.massCancels = massCancels;
        this.blockedSessions = blockedSessions;
        this.deadManTimers = deadManTimers;
        this.clientSessions = clientSessions;
        this.limits = limits;
    }

    RejectReason create(
        final long externalIdHigh, final long externalIdLow, final long masterAccountId, final CommandResult result) {
        if ((externalIdHigh | externalIdLow) == 0) {
            return RejectReason.MALFORMED;
        }
        final Account same = ledger.accountByExternalId(externalIdHigh, externalIdLow);
        if (same != null) {
            if (same.masterAccountId() != masterAccountId) {
                return RejectReason.IDEMPOTENCY_MISMATCH;
            }
            result.subjectId = same.accountId;
            return null;
        }
        final Account master = ledger.account(masterAccountId);
        if (masterAccountId != 0 && (master == null || master.master != master)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (master != null && master.isBlocked()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (ledger.isFullOfAccounts() || master != null && ledger.isFullOfSubAccounts(master)) {
            return RejectReason.LIMIT_REACHED;
        }
        final Account account = ledger.addAccount(externalIdHigh, externalIdLow);
        result.subjectId = account.accountId;
        if (master == null) {
            listener.onAccountCreated(account);
        } else {
            account.join(master);
            account.settings(master.tradeGroup, master.feeTier, master.maxOpenOrders, master.maxOpenNotional);
            listener.onAccountCreated(account);
            listener.onAccountChanged(account);
        }
        return null;
    }

    Account createClearingAccount() {
        final Account account = ledger.addAccount(0, 0);
        listener.onAccountCreated(account);
        return account;
    }

    RejectReason setFeeAsset(final long accountId, final int inQuote, final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!isFlag(inQuote)) {
            return RejectReason.INVALID_SETTING;
        }
        account.paysFeesInQuote = inQuote == 1;
        result.subjectId = accountId;
        listener.onAccountChanged(account);
        return null;
    }

    RejectReason setSelfTradePrevention(final long accountId, final int modeCode, final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final SelfTradePrevention mode = SelfTradePrevention.of(modeCode);
        if (mode == null) {
            return RejectReason.INVALID_SELF_TRADE_PREVENTION;
        }
        account.selfTradePrevention = mode;
        result.subjectId = accountId;
        listener.onSelfTradePreventionSet(account);
        return null;
    }

    RejectReason cancelAll(
        final long accountId, final int instrumentId, final int sideCode, final long sessionId, final CommandResult result) {
        if (instrumentId != 0 && instruments.get(instrumentId) == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final Side side = Side.of(sideCode);
        if (side == null && sideCode != Engine.ANY_SIDE) {
            return RejectReason.INVALID_SIDE;
        }
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subjectId = accountId;
        result.count = massCancels.some(account, instrumentId, side, sessionId, false, CloseReason.CANCEL_ALL);
        return null;
    }

    RejectReason cancelOrderList(final long accountId, final long listId, final CommandResult result) {
        if (listId <= 0) {
            return RejectReason.MALFORMED;
        }
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subjectId = listId;
        result.count = massCancels.ofList(account, listId);
        return result.count == 0 ? RejectReason.UNKNOWN_ORDER : null;
    }

    RejectReason endSession(
        final long accountId, final long sessionId, final int gatewayId, final CommandResult result) {
        if (sessionId == 0) {
            return RejectReason.MALFORMED;
        }
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subjectId = accountId;
        if (clientSessions.disconnect(account, sessionId, gatewayId)) {
            result.count = massCancels.ofSession(account, sessionId, true, CloseReason.DISCONNECT);
        }
        return null;
    }

    RejectReason setDeadManTimer(
        final long accountId, final long timeoutNs, final long timestampNs, final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (timeoutNs < 0 || timeoutNs > TIMEOUT_MAX_NS) {
            return RejectReason.INVALID_TIMEOUT;
        }
        // If the sum does not fit, the timer never fires.
        final long deadlineNs = timeoutNs == 0 ? DeadManTimers.NONE
            : timestampNs > Long.MAX_VALUE - timeoutNs ? Long.MAX_VALUE : timestampNs + timeoutNs;
        result.subjectId = accountId;
        deadManTimers.set(account, deadlineNs);
        listener.onDeadManTimerSet(accountId, deadlineNs);
        return null;
    }

    /**
     * Fires the dead-man timers that are due. The orders of one that waits can still trade, so it waits only if the command has
     * already cancelled as many orders as a single mass cancel may.
     */
    @Override
    public int runDue(final long nowNs, final int budget) {
        long ordersLeft = limits.openOrdersPerAccount;
        for (int count = 0; count < budget && ordersLeft > 0; count++) {
            final Account account = deadManTimers.popDue(nowNs);
            if (account == null) {
                return count;
            }
            listener.onDeadManTimerSet(account.accountId, DeadManTimers.NONE);
            ordersLeft -= massCancels.all(account, CloseReason.DEAD_MAN_TIMER);
        }
        return budget;
    }

    @Override
    public long nextDeadlineNs() {
        return deadManTimers.nextDeadlineNs();
    }

    RejectReason blockAccount(final long accountId, final int blockedCode, final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final AccountBlock block = AccountBlock.of(blockedCode);
        if (block == null) {
            return RejectReason.INVALID_SETTING;
        }
        result.subjectId = accountId;
        for (Account member = account.master; member != null; member = member.nextOfFamily) {
            if (block != member.block) {
                member.block = block;
                listener.onAccountChanged(member);
            }
            if (member.isBlocked()) {
                result.count += cancelBlocked(member, 0);
            }
        }
        return null;
    }

    RejectReason blockSession(
        final long accountId, final long sessionId, final int blockedCode, final CommandResult result) {
        if (sessionId == 0) {
            return RejectReason.MALFORMED;
        }
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!isFlag(blockedCode)) {
            return RejectReason.INVALID_SETTING;
        }
        final boolean blocked = blockedCode == 1;
        final boolean changes = blocked != blockedSessions.contains(accountId, sessionId);
        if (changes && blocked && blockedSessions.isFull()) {
            return RejectReason.LIMIT_REACHED;
        }
        result.subjectId = accountId;
        if (changes) {
            if (blocked) {
                blockedSessions.add(accountId, sessionId);
            } else {
                blockedSessions.remove(accountId, sessionId);
            }
            listener.onSessionBlocked(accountId, sessionId, blocked);
        }
        if (blocked) {
            result.count = cancelBlocked(account, sessionId);
        }
        return null;
    }

    RejectReason setSettings(
        final long accountId, final long tradeGroup, final int feeTier, final int maxOpenOrders, final long maxOpenNotional,
        final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (tradeGroup < 0 || !Fees.isTier(feeTier) || maxOpenOrders < 0 || maxOpenNotional < 0) {
            return RejectReason.INVALID_SETTING;
        }
        final boolean counted = account.maxOpenNotional != 0;
        for (Account member = account.master; member != null; member = member.nextOfFamily) {
            member.settings(tradeGroup, feeTier, maxOpenOrders, maxOpenNotional);
            listener.onAccountChanged(member);
        }
        if (!counted && maxOpenNotional != 0) {
            Exposures.restart(account, orders);
        }
        result.subjectId = accountId;
        return null;
    }

    /** A blocked account can still be liquidated, so its positions keep their protection. The session 0 stands for all. */
    private int cancelBlocked(final Account account, final long sessionId) {
        return massCancels.unprotective(account, 0, sessionId, CloseReason.KILL_SWITCH);
    }

    private static boolean isFlag(final int code) {
        return code == 0 || code == 1;
    }
}
