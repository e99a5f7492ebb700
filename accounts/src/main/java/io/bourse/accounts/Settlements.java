package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.NetworkRows.Payout;
import io.bourse.accounts.data.PaymentRows.Rejection;
import io.bourse.accounts.data.PaymentRows.Target;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.PaymentStep;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Notice;
import io.bourse.engine.Account;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;
import io.bourse.engine.WithdrawalOutcome;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** How a pending withdrawal ends: it is settled, rejected, or cancelled by its owner. */
class Settlements {
    private final Rows rows;
    private final Owners owners;
    private final Notices notices;
    private final Clearances clearances;

    Settlements(final Rows rows, final Owners owners, final Notices notices, final Clearances clearances) {
        this.rows = rows;
        this.owners = owners;
        this.notices = notices;
        this.clearances = clearances;
    }

    /** Refuses an outcome that only a wallet can know, and the refund of what a custodian or a bank may have paid. */
    void requireOperatorMay(final Command.Finish it) {
        final Payout payout = payout(it.withdrawalId());
        final PaymentStep step = step(it);
        Refused.require(step.party() != PaymentStep.Party.WALLET, Refusal.WALLET_ONLY);
        Refused.require(step != PaymentStep.REFUND_EXPORTED, Refusal.LOOSENS);
        // Only a custodian itself may contradict a proposed rejection, or one operator could have a paid withdrawal refunded.
        if (it.isSettled()) {
            Refused.require(clearances.proposals().stream().noneMatch(each -> each.rejects(it.withdrawalId())),
                Refusal.REJECTION_WAITS);
        }
        if (step == PaymentStep.REJECT) {
            Refused.require(!isWithCustodian(target(it.withdrawalId())), Refusal.LOOSENS);
        }
        if (step == PaymentStep.SETTLE_UNSIGNED && isOnChain(payout)) {
            Refused.require(payout.status() != PaymentState.HELD, Refusal.APPROVAL_NEEDED);
            Refused.require(it.transactionId() != null, Refusal.TRANSACTION_NEEDED);
        }
    }

    /** A pause does not prevent it: after a restore, operators settle what the wallet has paid. */
    Result.Finishing finish(final Command.Finish it, final Funds funds) {
        Refused.require(funds.accountOfPending(it.withdrawalId()) != null, RejectReason.UNKNOWN_WITHDRAWAL);
        Networks.requireShort(Stream.ofNullable(it.transactionId()));
        final PaymentStep step = step(it);
        if (step == PaymentStep.CANCEL) {
            final Payout payout = payout(it.withdrawalId());
            rows.put(payout.with(step.target(), payout.slot(), payout.transactionIds(), payout.transactionId()));
            return Result.Finishing.CANCELLATION_REQUESTED;
        }
        // What a wallet has signed leaves, whatever has happened to the account since.
        if (step == PaymentStep.SETTLE_EXPORTED) {
            clearances.require(Clearances.Act.SETTLE, List.of(it.withdrawalId()));
        }
        if (step == PaymentStep.SETTLE_UNSIGNED) {
            clearances.require(Clearances.Act.CONFIRM, List.of(it.withdrawalId()));
            Refused.require(it.isPlay() || target(it.withdrawalId()) != null, Refusal.NO_ADDRESS);
        }
        end(List.of(it.withdrawalId()), step, it.transactionId(), funds);
        return Result.Finishing.ENDED;
    }

    void settle(final Command.SettleBatch it, final Funds funds) {
        final String asset = owners.symbol(it.assetId());
        final List<Long> ids = it.withdrawalIds().stream().distinct().toList();
        Networks.requireShort(Stream.concat(Stream.of(it.batch()), Stream.ofNullable(it.transactionId())));
        Refused.require(!it.batch().equals(Payout.NO_BATCH), RejectReason.MALFORMED);
        Refused.require(ids.stream().map(id -> rows.get(Payout.class, Index.BANK_PAYOUT.path(asset, it.batch(), id)))
            .allMatch(Objects::nonNull), RejectReason.UNKNOWN_WITHDRAWAL);
        clearances.require(Clearances.Act.SETTLE, ids);
        end(ids, PaymentStep.SETTLE_EXPORTED, it.transactionId(), funds);
    }

    void record(final Command.RecordPayment it, final Funds funds) {
        final PaymentStep step = step(new Command.Finish(it.withdrawalId(), true, false, it.transactionId()));
        Networks.requireShort(Stream.of(it.transactionId()));
        Refused.require(step.party() != PaymentStep.Party.WALLET, Refusal.WALLET_ONLY);
        clearances.require(Clearances.Act.RECORD, List.of(it.withdrawalId()));
        end(List.of(it.withdrawalId()), step, it.transactionId(), funds);
    }

    /** The reason is kept, because a signed payment ends only when its wallet has replaced it. */
    Result.Finishing reject(final Command.Reject it, final Funds funds) {
        Refused.require(it.reason().length() <= Rejection.REASON_LENGTH_MAX, RejectReason.MALFORMED);
        Refused.require(funds.accountOfPending(it.withdrawalId()) != null, RejectReason.UNKNOWN_WITHDRAWAL);
        keepReason(it.withdrawalId(), it.reason());
        return finish(it.finish(), funds);
    }

    void cancel(final Command.CancelWithdrawal it, final Funds funds) {
        final Account account = funds.accountOfPending(it.withdrawalId());
        Refused.require(account != null, RejectReason.UNKNOWN_WITHDRAWAL);
        Refused.require(account.accountId() == owners.trader(it.userId()).accountId(), RejectReason.UNKNOWN_WITHDRAWAL);
        final Payout payout = Refused.found(payout(it.withdrawalId()), Refusal.NOT_CANCELLABLE);
        Refused.require(payout.isCancellable(), Refusal.NOT_CANCELLABLE);
        // The log that a restore has lost may have had its export.
        final Row.Restore restore = rows.last(Row.Restore.class, Index.RESTORE);
        Refused.require(restore == null || it.withdrawalId() > restore.skippedId(), Refusal.NOT_CANCELLABLE);
        end(List.of(it.withdrawalId()), PaymentStep.RETRACT, null, funds);
        markCancelled(it.withdrawalId());
    }

    void markCancelled(final long withdrawalId) {
        keepReason(withdrawalId, Rejection.BY_OWNER);
    }

    private void keepReason(final long withdrawalId, final String reason) {
        final Target target = target(withdrawalId);
        if (target != null) {
            final List<Rejection> earlier = rows.list(Rejection.class, Index.REJECTION.path(target.userId()));
            if (earlier.size() >= Rejection.PER_USER_MAX) {
                rows.remove(earlier.getFirst());
            }
            rows.put(new Rejection(target.userId(), withdrawalId, reason, rows.now()));
        }
    }

    private void end(final List<Long> withdrawalIds, final PaymentStep step, final String transactionId, final Funds funds) {
        final List<Row.Proposal> proposals = clearances.proposals();
        withdrawalIds.forEach(id -> end(id, step, transactionId, proposals, funds));
    }

    private void end(
        final long withdrawalId, final PaymentStep step, final String transactionId, final List<Row.Proposal> proposals,
        final Funds funds) {
        final boolean isSettled = step.target() == PaymentState.SETTLED;
        final Target target = target(withdrawalId);
        final Payout payout = payout(withdrawalId);
        final String finalId = transactionId == null && payout != null ? payout.transactionId() : transactionId;
        Refused.requireDone(
            funds.finishWithdrawal(withdrawalId, isSettled ? WithdrawalOutcome.SETTLED : WithdrawalOutcome.REJECTED));
        proposals.stream().filter(it -> it.rejects(withdrawalId) || it.records(withdrawalId)).forEach(rows::remove);
        if (target != null) {
            rows.put(target.with(target.needsApproval(), target.reportAttempts(), target.nextReport(),
                isSettled ? Target.State.SETTLED : Target.State.REJECTED));
            announce(target, step, finalId, announcedFee(payout));
        }
        if (payout != null) {
            rows.put(payout.with(step.target(), payout.slot(), payout.transactionIds(), finalId));
        }
        if (isOnChain(payout)) {
            Networks.add(rows, Networks.of(rows, payout.network(), payout.asset()), isSettled ? -payout.amount() : 0);
        }
    }

    long announcedFee(final Payout payout) {
        return payout == null ? 0 : payout.fee();
    }

    private void announce(final Target target, final PaymentStep step, final String transactionId, final long fee) {
        final String coins = owners.coins(target.asset(), target.amount());
        final String reference = Objects.toString(transactionId, "");
        if (step.target() == PaymentState.SETTLED && fee > 0) {
            notices.announce(target.userId(), Notice.Kind.PAID, coins, target.asset(), reference,
                owners.coins(target.asset(), fee), owners.coins(target.asset(), target.amount() - fee));
        } else if (step.target() == PaymentState.SETTLED) {
            notices.announce(target.userId(), Notice.Kind.PAID, coins, target.asset(), reference);
        } else if (step == PaymentStep.RETRACT) {
            notices.announce(target.userId(), Notice.Kind.CANCELLED, coins, target.asset());
        } else {
            final Rejection why = rows.get(Rejection.class, Index.REJECTION.path(target.userId(), target.withdrawalId()));
            notices.announce(target.userId(), Notice.Kind.REJECTED, coins, target.asset(), why == null ? "" : why.reason());
        }
    }

    private PaymentStep step(final Command.Finish it) {
        final Payout payout = payout(it.withdrawalId());
        final PaymentState state = payout == null ? PaymentState.WAITING : payout.status();
        if (state == PaymentState.PAYING && payout.isByBank()) {
            return it.isSettled() ? PaymentStep.SETTLE_EXPORTED : PaymentStep.REFUND_EXPORTED;
        }
        return PaymentStep.ofOutcome(state, it.isSettled(), it.transactionId() != null);
    }

    private static boolean isOnChain(final Payout payout) {
        return payout != null && payout.isOnChain();
    }

    private static boolean isWithCustodian(final Target target) {
        return target != null && target.status() == Target.State.PENDING && target.reportAttempts() > 0;
    }

    private Payout payout(final long withdrawalId) {
        return rows.get(Payout.class, Index.PAYOUT.path(withdrawalId));
    }

    private Target target(final long withdrawalId) {
        return rows.get(Target.class, Index.TARGET_BY_WITHDRAWAL.path(withdrawalId));
    }
}
