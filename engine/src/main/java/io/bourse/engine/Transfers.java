package io.bourse.engine;

import io.bourse.engine.collection.IdTable;
import io.bourse.engine.collection.IntrusiveList;

/** Deposits, withdrawals in two steps, and transfers between accounts. */
class Transfers {
    private final EngineListener listener;
    private final Ledger ledger;
    private final TransferWindow window;
    private final Limits limits;
    private final Shares shares;
    private final IdTable<Withdrawal> pendingById = new IdTable<>();
    /** Pending withdrawals, lowest id first. */
    private final IntrusiveList<Withdrawal> pending = new IntrusiveList<>();
    private Withdrawal free;
    long lastWithdrawalId;
    ExchangeKind exchangeKind = ExchangeKind.UNDECIDED;

    Transfers(
        final Limits limits, final EngineListener listener, final Ledger ledger, final TransferWindow window,
        final Shares shares) {
        this.listener = listener;
        this.ledger = ledger;
        this.window = window;
        this.shares = shares;
        this.limits = limits;
    }

    TransferWindow window() {
        return window;
    }

    Withdrawal firstPending() {
        return pending.first();
    }

    Account accountOfPending(final long withdrawalId) {
        final Withdrawal withdrawal = pendingById.get(withdrawalId);
        return withdrawal == null ? null : withdrawal.account;
    }

    int pendingCount() {
        return pendingById.size();
    }

    RejectReason declareKind(final int kindCode, final CommandResult result) {
        final ExchangeKind kind = ExchangeKind.of(kindCode);
        if (kind == null || kind == ExchangeKind.UNDECIDED) {
            return RejectReason.INVALID_SETTING;
        }
        if (exchangeKind == ExchangeKind.UNDECIDED) {
            exchangeKind = kind;
        }
        result.subjectId = exchangeKind.code();
        return exchangeKind == kind ? null : RejectReason.WRONG_EXCHANGE_KIND;
    }

    RejectReason deposit(
        final Account account, final int assetId, final long amount, final long high, final long low, final boolean isPlayMoney,
        final CommandResult result) {
        final RejectReason malformed = check(account, assetId, amount, high, low);
        if (malformed != null) {
            return malformed;
        }
        final Transfer known = window.find(account, high, low);
        if (known != null) {
            return repeat(known, known.isSameDeposit(assetId, amount), result);
        }
        if (isPlayMoney && exchangeKind == ExchangeKind.REAL) {
            return RejectReason.WRONG_EXCHANGE_KIND;
        }
        final RejectReason reason = window.check(account, high, low, isPlayMoney);
        if (reason != null) {
            return reason;
        }
        final Asset asset = ledger.asset(assetId);
        if (overflows(asset, amount)) {
            return RejectReason.OVERFLOW;
        }
        long held = amount;
        for (Account member = account.master; member != null; member = member.nextOfFamily) {
            held += member.available(assetId) + member.locked(assetId);
        }
        if (held > Ledger.SUPPLY_MAX / limits.of(Limit.SUPPLY_SHARES)) {
            return RejectReason.LIMIT_REACHED;
        }
        if (amount > Long.MAX_VALUE - asset.depositsTotal) {
            // Only the difference of the totals is money.
            asset.depositsTotal -= asset.withdrawalsTotal;
            asset.withdrawalsTotal = 0;
        }
        if (isPlayMoney) {
            window.countRecent(account);
        }
        asset.depositsTotal += amount;
        listener.onDepositApplied(account.accountId, assetId, amount, high, low);
        ledger.change(account, assetId, amount, 0, BalanceCause.DEPOSIT, 0, 0);
        remember(account, assetId, amount, high, low, result);
        return null;
    }

    boolean overflows(final Asset asset, final long amount) {
        return amount > Ledger.SUPPLY_MAX - (asset.depositsTotal - asset.withdrawalsTotal);
    }

    RejectReason request(
        final Account account, final int assetId, final long amount, final long high, final long low,
        final boolean settleAtOnce, final boolean isByUser, final CommandResult result) {
        final RejectReason malformed = check(account, assetId, amount, high, low);
        if (malformed != null) {
            return malformed;
        }
        final Transfer known = window.find(account, high, low);
        if (known != null) {
            return repeat(known, known.isSameWithdrawal(assetId, amount, settleAtOnce), result);
        }
        final RejectReason reason = window.check(account, high, low, isByUser);
        if (reason != null) {
            return reason;
        }
        if (isByUser && account.block == AccountBlock.FROZEN) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final int ofFamily = account.master.pendingWithdrawalCount;
        if (!settleAtOnce && (ofFamily >= limits.of(Limit.PENDING_WITHDRAWALS_PER_ACCOUNT) ||
            !shares.allows(pendingById.size(), limits.of(Limit.PENDING_WITHDRAWALS), ofFamily,
                limits.of(Limit.PENDING_WITHDRAWALS_PER_ACCOUNT)))) {
            return RejectReason.LIMIT_REACHED;
        }
        if (amount > account.available(assetId)) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        window.countRecent(account);
        final long withdrawalId = ++lastWithdrawalId;
        listener.onWithdrawalRequested(withdrawalId, account.accountId, assetId, amount, high, low);
        ledger.lock(account, assetId, amount, BalanceCause.WITHDRAWAL_REQUESTED, withdrawalId, 0);
        if (settleAtOnce) {
            settle(account, assetId, amount, withdrawalId);
        } else {
            addPending(withdrawalId, account, assetId, amount);
        }
        result.subjectId = withdrawalId;
        final Transfer transfer = remember(account, assetId, amount, high, low, result);
        transfer.withdrawalId = withdrawalId;
        transfer.settledAtOnce = settleAtOnce;
        return null;
    }

    /** Moves money from payer to payee. The owner is one of them: the id and the balance in the result are its own. */
    RejectReason transfer(
        final Account owner, final Account payer, final Account payee, final int assetId, final long amount, final long high,
        final long low, final boolean passesFreeze, final CommandResult result) {
        // Unknown and equal accounts are the same check, so a null account stands for both.
        final boolean two = payer != null && payee != null && payer != payee;
        final RejectReason malformed = check(two ? payer : null, assetId, amount, high, low);
        if (malformed != null) {
            return malformed;
        }
        final Transfer known = window.find(owner, high, low);
        if (known != null) {
            return repeat(known, known.isSameTransfer(payee.accountId, assetId, amount), result);
        }
        final RejectReason reason = window.check(owner, high, low, true);
        if (reason != null) {
            return reason;
        }
        if (owner.block == AccountBlock.FROZEN && !passesFreeze) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (amount > payer.available(assetId)) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        window.countRecent(owner);
        listener.onTransferApplied(payer.accountId, payee.accountId, assetId, amount, high, low);
        ledger.change(payer, assetId, -amount, 0, BalanceCause.TRANSFER_OUT, 0, 0);
        ledger.change(payee, assetId, amount, 0, BalanceCause.TRANSFER_IN, 0, 0);
        result.subjectId = payee.accountId;
        remember(owner, assetId, amount, high, low, result).toAccountId = payee.accountId;
        return null;
    }

    /** Moves collected fees to an account. The id is one of the payee's, and the result shows the payee's balance. */
    RejectReason transferFees(
        final Account payee, final int assetId, final long amount, final long high, final long low,
        final CommandResult result) {
        final RejectReason malformed = check(payee, assetId, amount, high, low);
        if (malformed != null) {
            return malformed;
        }
        final Transfer known = window.find(payee, high, low);
        if (known != null) {
            return repeat(known, known.isSameTransfer(payee.accountId, assetId, amount), result);
        }
        final RejectReason reason = window.check(payee, high, low, false);
        if (reason != null) {
            return reason;
        }
        if (amount > ledger.asset(assetId).feesCollected) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        listener.onTransferApplied(Ledger.FEE_ACCOUNT, payee.accountId, assetId, amount, high, low);
        ledger.payFees(assetId, amount);
        ledger.change(payee, assetId, amount, 0, BalanceCause.TRANSFER_IN, 0, 0);
        remember(payee, assetId, amount, high, low, result).toAccountId = payee.accountId;
        return null;
    }

    RejectReason finish(final long withdrawalId, final int outcomeCode, final CommandResult result) {
        final WithdrawalOutcome outcome = WithdrawalOutcome.of(outcomeCode);
        if (outcome == null) {
            return RejectReason.INVALID_STATE;
        }
        final Withdrawal withdrawal = pendingById.get(withdrawalId);
        if (withdrawal == null) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        final Account account = withdrawal.account;
        if (outcome == WithdrawalOutcome.SETTLED) {
            settle(account, withdrawal.assetId, withdrawal.amount, withdrawalId);
        } else {
            listener.onWithdrawalFinished(withdrawalId, account.accountId, withdrawal.assetId, withdrawal.amount, false);
            ledger.release(
                account, withdrawal.assetId, withdrawal.amount, BalanceCause.WITHDRAWAL_REJECTED, withdrawalId, 0);
        }
        result.subjectId = withdrawalId;
        result.available = account.available(withdrawal.assetId);
        result.locked = account.locked(withdrawal.assetId);
        removePending(withdrawal);
        return null;
    }

    /** Adds a pending withdrawal; its id must be the highest so far. */
    void addPending(final long withdrawalId, final Account account, final int assetId, final long amount) {
        final Withdrawal withdrawal = free == null ? new Withdrawal() : free;
        free = withdrawal.nextFree;
        withdrawal.withdrawalId = withdrawalId;
        withdrawal.account = account;
        withdrawal.assetId = assetId;
        withdrawal.amount = amount;
        withdrawal.nextFree = null;
        pending.append(withdrawal, withdrawal.link);
        account.master.pendingWithdrawalCount++;
        pendingById.add(withdrawalId, withdrawal);
    }

    private RejectReason check(
        final Account account, final int assetId, final long amount, final long high, final long low) {
        if ((high | low) == 0) {
            return RejectReason.MALFORMED;
        }
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (ledger.asset(assetId) == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        return amount <= 0 ? RejectReason.INVALID_AMOUNT : null;
    }

    private static RejectReason repeat(final Transfer known, final boolean same, final CommandResult result) {
        if (!same) {
            return RejectReason.IDEMPOTENCY_MISMATCH;
        }
        result.subjectId = known.withdrawalId != 0 ? known.withdrawalId
            : known.toAccountId != 0 ? known.toAccountId : known.account.accountId;
        result.available = known.available;
        result.locked = known.locked;
        return null;
    }

    private Transfer remember(
        final Account account, final int assetId, final long amount, final long high, final long low,
        final CommandResult result) {
        if (result.subjectId == 0) {
            result.subjectId = account.accountId;
        }
        result.available = account.available(assetId);
        result.locked = account.locked(assetId);
        final Transfer transfer = window.remember(account, high, low);
        transfer.assetId = assetId;
        transfer.amount = amount;
        transfer.available = result.available;
        transfer.locked = result.locked;
        transfer.withdrawalId = 0;
        transfer.toAccountId = 0;
        transfer.settledAtOnce = false;
        return transfer;
    }

    private void settle(final Account account, final int assetId, final long amount, final long withdrawalId) {
        ledger.asset(assetId).withdrawalsTotal += amount;
        listener.onWithdrawalFinished(withdrawalId, account.accountId, assetId, amount, true);
        ledger.change(account, assetId, 0, -amount, BalanceCause.WITHDRAWAL_SETTLED, withdrawalId, 0);
    }

    private void removePending(final Withdrawal withdrawal) {
        pendingById.remove(withdrawal.withdrawalId);
        pending.remove(withdrawal.link);
        withdrawal.account.master.pendingWithdrawalCount--;
        withdrawal.account = null;
        withdrawal.nextFree = free;
        free = withdrawal;
    }
}
