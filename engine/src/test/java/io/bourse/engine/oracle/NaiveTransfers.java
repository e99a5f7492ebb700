package io.bourse.engine.oracle;

import io.bourse.engine.BalanceCause;
import io.bourse.engine.RejectReason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Deposits, withdrawals and transfers between accounts. */
final class NaiveTransfers {
    private static final int DEMO = 1;
    private static final int REAL = 2;
    private static final BigInteger SUPPLY_MAX = BigInteger.valueOf(Long.MAX_VALUE / 2);
    private static final BigInteger LONG_MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private final NaiveState state;
    private final NaiveLedger ledger;
    /** Commands with an id that had an effect, oldest first. */
    private final List<Known> known = new ArrayList<>();
    /** Account and id of commands whose results have been evicted. */
    private final Set<List<Long>> forgotten = new HashSet<>();
    final List<Pending> pending = new ArrayList<>();
    final BigInteger[] deposited = new BigInteger[NaiveAccount.ASSETS_MAX];
    final BigInteger[] withdrawn = new BigInteger[NaiveAccount.ASSETS_MAX];
    private long lastWithdrawalId;
    private int kind;
    /** Period of 30 days and account of each id that a user has used by the rules of 0.9. */
    private final List<long[]> usedByUsers = new ArrayList<>();

    /** A command and its answer. */
    private record Known(Command command, long subject, long available, long locked) {
        boolean hasId(final Command other) {
            final int at = idOf(command);
            final int otherAt = idOf(other);
            return owner(command) == owner(other) && command.field(at) == other.field(otherAt) &&
                command.field(at + 1) == other.field(otherAt + 1);
        }

        boolean isSame(final Command other) {
            return effect(command) == effect(other) && command.accountId() == other.accountId() &&
                java.util.Arrays.equals(command.fields(), other.fields());
        }
    }

    /** A withdrawal that is not yet settled or rejected. */
    record Pending(long id, NaiveAccount account, int asset, BigInteger amount) {
    }

    NaiveTransfers(final NaiveState state, final NaiveLedger ledger) {
        this.state = state;
        this.ledger = ledger;
        java.util.Arrays.fill(deposited, BigInteger.ZERO);
        java.util.Arrays.fill(withdrawn, BigInteger.ZERO);
    }

    RejectReason declare(final Command command, final NaiveResult result) {
        final int wanted = command.intField(0);
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (wanted != DEMO && wanted != REAL) {
            return RejectReason.INVALID_SETTING;
        }
        kind = kind == 0 ? wanted : kind;
        result.subject = kind;
        return kind == wanted ? null : RejectReason.WRONG_EXCHANGE_KIND;
    }

    private static CommandKind effect(final Command command) {
        return command.kind() == CommandKind.PLAY_MONEY ? CommandKind.DEPOSIT : command.kind();
    }

    RejectReason deposit(final Command command, final int assets, final NaiveResult result) {
        final NaiveAccount account = state.account(command.accountId());
        final int asset = command.intField(0);
        RejectReason reason = reject(command, account != null, asset, assets, command.field(1));
        if (reason != null || isRepeat(command, result)) {
            return reason;
        }
        reason = rejectId(command);
        if (reason != RejectReason.IDEMPOTENCY_MISMATCH && command.kind() == CommandKind.PLAY_MONEY && kind == REAL) {
            return RejectReason.WRONG_EXCHANGE_KIND;
        }
        if (reason != null) {
            return reason;
        }
        final BigInteger amount = BigInteger.valueOf(command.field(1));
        final boolean isTooLong = deposited[asset].add(amount).compareTo(LONG_MAX) > 0;
        if (deposited[asset].subtract(withdrawn[asset]).add(amount).compareTo(SUPPLY_MAX) > 0 ||
            isTooLong && !state.hasRulesOf9()) {
            return RejectReason.OVERFLOW;
        }
        final BigInteger held = state.family(account).stream().map(it -> it.available[asset].add(it.locked[asset]))
            .reduce(amount, BigInteger::add);
        if (held.multiply(BigInteger.valueOf(state.limits.supplyShares())).compareTo(SUPPLY_MAX) > 0) {
            return RejectReason.LIMIT_REACHED;
        }
        if (isTooLong) {
            deposited[asset] = deposited[asset].subtract(withdrawn[asset]);
            withdrawn[asset] = BigInteger.ZERO;
        }
        deposited[asset] = deposited[asset].add(amount);
        state.log.add(EventKind.DEPOSIT, account.id, asset, command.field(1), command.field(2), command.field(3));
        ledger.change(account, asset, amount, BigInteger.ZERO, BalanceCause.DEPOSIT, 0, 0);
        answer(command, account.id, account, asset, result);
        return null;
    }

    /** Returns the account that owns the id. A fee payout uses an id of the payee. */
    private static long owner(final Command command) {
        return command.kind() == CommandKind.TRANSFER && command.accountId() == 0 ? command.field(0) : command.accountId();
    }

    RejectReason transfer(final Command command, final int assets, final NaiveResult result) {
        final NaiveAccount payer = command.accountId() == 0 ? state.fees() : state.account(command.accountId());
        final NaiveAccount payee = state.account(command.field(0));
        final int asset = command.intField(1);
        RejectReason reason = reject(
            command, payer != null && payee != null && payer != payee, asset, assets, command.field(2));
        if (reason != null || isRepeat(command, result)) {
            return reason;
        }
        reason = rejectId(command);
        if (reason != null) {
            return reason;
        }
        final BigInteger amount = BigInteger.valueOf(command.field(2));
        if (payer.frozen) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (amount.compareTo(payer.available[asset]) > 0) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        state.log.add(EventKind.TRANSFER, payer.id, payee.id, asset, command.field(2), command.field(3), command.field(4));
        ledger.change(payer, asset, amount.negate(), BigInteger.ZERO, BalanceCause.TRANSFER_OUT, 0, 0);
        ledger.change(payee, asset, amount, BigInteger.ZERO, BalanceCause.TRANSFER_IN, 0, 0);
        answer(command, payee.id, payer == state.fees() ? payee : payer, asset, result);
        return null;
    }

    RejectReason withdraw(final Command command, final int assets, final NaiveResult result) {
        final NaiveAccount account = state.account(command.accountId());
        final int asset = command.intField(0);
        final boolean settle = command.field(4) != 0;
        RejectReason reason = reject(command, account != null, asset, assets, command.field(1));
        if (reason != null || isRepeat(command, result)) {
            return reason;
        }
        reason = rejectId(command);
        if (reason != null) {
            return reason;
        }
        if (account.frozen) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final long ofFamily = pending.stream().filter(it -> it.account.family == account.family).count();
        final int most = state.limits.pendingWithdrawalsPerAccount();
        if (!settle && (ofFamily >= most || !state.hasShare(pending.size(), state.limits.pendingWithdrawals(), ofFamily, most))) {
            return RejectReason.LIMIT_REACHED;
        }
        final BigInteger amount = BigInteger.valueOf(command.field(1));
        if (amount.compareTo(account.available[asset]) > 0) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        final Pending withdrawal = new Pending(++lastWithdrawalId, account, asset, amount);
        state.log.add(EventKind.WITHDRAWAL, withdrawal.id, account.id, asset, command.field(1), command.field(2),
            command.field(3));
        ledger.change(account, asset, amount.negate(), amount, BalanceCause.WITHDRAWAL_REQUESTED, withdrawal.id, 0);
        if (settle) {
            settle(withdrawal);
        } else {
            pending.add(withdrawal);
        }
        answer(command, withdrawal.id, account, asset, result);
        return null;
    }

    RejectReason finish(final Command command, final NaiveResult result) {
        final int outcome = command.intField(1);
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (outcome != 1 && outcome != 2) {
            return RejectReason.INVALID_STATE;
        }
        Pending withdrawal = null;
        for (final Pending it : pending) {
            withdrawal = it.id == command.field(0) ? it : withdrawal;
        }
        if (withdrawal == null) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        pending.remove(withdrawal);
        if (outcome == 1) {
            settle(withdrawal);
        } else {
            state.log.add(EventKind.WITHDRAWAL_FINISHED, withdrawal.id, withdrawal.account.id, withdrawal.asset,
                withdrawal.amount.longValueExact(), 0);
            ledger.change(withdrawal.account, withdrawal.asset, withdrawal.amount, withdrawal.amount.negate(),
                BalanceCause.WITHDRAWAL_REJECTED, withdrawal.id, 0);
        }
        result.subject = withdrawal.id;
        showBalance(withdrawal.account, withdrawal.asset, result);
        return null;
    }

    private void settle(final Pending withdrawal) {
        withdrawn[withdrawal.asset] = withdrawn[withdrawal.asset].add(withdrawal.amount);
        state.log.add(EventKind.WITHDRAWAL_FINISHED, withdrawal.id, withdrawal.account.id, withdrawal.asset,
            withdrawal.amount.longValueExact(), 1);
        ledger.change(withdrawal.account, withdrawal.asset, BigInteger.ZERO, withdrawal.amount.negate(),
            BalanceCause.WITHDRAWAL_SETTLED, withdrawal.id, 0);
    }

    private RejectReason reject(
        final Command command, final boolean accounts, final int asset, final int assets, final long amount) {
        final int id = idOf(command);
        return (command.field(id) | command.field(id + 1)) == 0 ? RejectReason.MALFORMED
            : !accounts ? RejectReason.UNKNOWN_ACCOUNT
            : asset < 1 || asset > assets || state.removedAssets.contains((long) asset) ? RejectReason.UNKNOWN_ASSET
            : amount <= 0 ? RejectReason.INVALID_AMOUNT : null;
    }

    private boolean isRepeat(final Command command, final NaiveResult result) {
        for (final Known it : known) {
            if (it.hasId(command) && it.isSame(command)) {
                result.subject = it.subject;
                result.available = it.available;
                result.locked = it.locked;
                return true;
            }
        }
        return false;
    }

    private RejectReason rejectId(final Command command) {
        for (final Known it : known) {
            if (it.hasId(command)) {
                return RejectReason.IDEMPOTENCY_MISMATCH;
            }
        }
        if (forgotten.contains(key(command))) {
            return RejectReason.ALREADY_EXECUTED;
        }
        if (state.hasRulesOf9()) {
            final List<long[]> recent = usedByUsers.stream().filter(it -> it[0] == period()).toList();
            final long held = recent.stream().filter(it -> state.isFamily(it[1], owner(command))).count();
            final int most = state.limits.transferIdsPerAccount();
            return !isByUser(command) || held < most && state.hasShare(recent.size(), state.limits.transferIds(), held, most)
                ? null : RejectReason.LIMIT_REACHED;
        }
        final long ofAccount = known.stream().filter(it -> state.isFamily(owner(it.command), owner(command))).count() +
            forgotten.stream().filter(key -> state.isFamily(key.get(0), owner(command))).count();
        return ofAccount >= state.limits.transferIdsPerAccount() ||
            known.size() + forgotten.size() >= state.limits.transferIds() ? RejectReason.LIMIT_REACHED : null;
    }

    private long period() {
        return TimeUnit.NANOSECONDS.toDays(state.nowNs) / 30;
    }

    private static boolean isByUser(final Command command) {
        return command.kind() != CommandKind.DEPOSIT && command.accountId() != 0;
    }

    private long knownOf(final long accountId) {
        return known.stream().filter(it -> owner(it.command) == accountId).count();
    }

    private static List<Long> key(final Command command) {
        final int id = idOf(command);
        return List.of(owner(command), command.field(id), command.field(id + 1));
    }

    private void answer(
        final Command command, final long subject, final NaiveAccount account, final int asset, final NaiveResult result) {
        result.subject = subject;
        showBalance(account, asset, result);
        if (state.hasRulesOf9() && isByUser(command)) {
            usedByUsers.add(new long[] {period(), account.id});
        }
        known.add(new Known(command, subject, result.available, result.locked));
        if (knownOf(account.id) > state.limits.rememberedTransfersPerAccount()) {
            forget(known.stream().filter(it -> owner(it.command) == account.id).findFirst().orElseThrow());
        } else if (known.size() > state.limits.rememberedTransfers()) {
            forget(known.get(0));
        }
    }

    private void forget(final Known transfer) {
        known.remove(transfer);
        forgotten.add(key(transfer.command));
    }

    private static void showBalance(final NaiveAccount account, final int asset, final NaiveResult result) {
        result.available = account.available[asset].longValueExact();
        result.locked = account.locked[asset].longValueExact();
    }

    private static int idOf(final Command command) {
        return command.kind() == CommandKind.TRANSFER ? 3 : 2;
    }
}
