package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.ExchangeRows.Proposal;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result.Approval;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** What one operator has begun and a second one has yet to agree to. It can be cancelled, and ends with its operator. */
class Proposals {
    private final Rows rows;
    private final Owners owners;

    Proposals(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
    }

    Approval propose(final Command.Propose it) {
        return agree(it, () -> { });
    }

    /** Runs the action when the approval is complete. The action may refuse the command, or end the proposal itself. */
    Approval agree(final Command.Propose it, final Runnable action) {
        owners.operator(it.operatorId());
        Refused.require(it.request().length() <= Proposal.REQUEST_LENGTH_MAX, RejectReason.MALFORMED);
        final Proposal first = rows.get(Proposal.class, Index.PROPOSAL.path(it.proposalId()));
        if (first == null) {
            add(it);
            return Approval.SECOND_OPERATOR_NEEDED;
        }
        Refused.require(first.request().equals(it.request()), RejectReason.IDEMPOTENCY_MISMATCH);
        final boolean isDue = first.due() != null && !first.due().isAfter(rows.now());
        if (!isDue && owners.isSamePerson(first.proposedBy(), it.operatorId())) {
            return Approval.SECOND_OPERATOR_NEEDED;
        }
        action.run();
        rows.list(Proposal.class, Index.PROPOSAL.path(it.proposalId())).forEach(rows::remove);
        return Approval.COMPLETE;
    }

    void retract(final Command.Retract it, final Funds funds) {
        final List<Row> waiting = waiting(funds, it.id()).toList();
        Refused.require(!waiting.isEmpty(), Refusal.UNKNOWN);
        waiting.forEach(this::end);
    }

    /** Ends all that waits of an operator who is removed, or whose key may have been stolen. */
    void endAll(final UUID userId, final Funds funds) {
        final Row.User user = rows.get(Row.User.class, Index.USER.path(userId));
        if (user != null && user.accountId() == 0) {
            waiting(funds).filter(row -> proposer(row).equals(userId)).toList().forEach(this::end);
        }
    }

    private void add(final Command.Propose it) {
        final List<Proposal> all = rows.list(Proposal.class, Index.PROPOSAL.path());
        final long ownCount = all.stream().filter(each -> each.proposedBy().equals(it.operatorId())).count();
        Refused.require(all.size() < Proposal.COUNT_MAX, Refusal.TOO_MANY);
        Refused.require(ownCount < Proposal.PER_OPERATOR_MAX, Refusal.TOO_MANY);
        rows.put(new Proposal(
            it.proposalId(), it.operatorId(), it.request(), rows.now(), it.mayWait() ? rows.now().plus(Proposal.DELAY) : null));
    }

    /** @param id one id, or none for all */
    private Stream<Row> waiting(final Funds funds, final Object... id) {
        return Stream.of(Index.PROPOSAL, Index.CORRECTION, Index.APPROVAL, Index.DEPOSIT_APPROVAL)
            .flatMap(index -> rows.list(Row.class, index.path(id)).stream()).filter(row -> switch (row) {
                case final Row.Correction it -> it.approved() == null;
                case final Row.Approval it -> isWaiting(it);
                case final Row.DepositApproval it -> isWaiting(it, funds);
                default -> true;
            });
    }

    private boolean isWaiting(final Row.Approval it) {
        final Row.Target target = rows.get(Row.Target.class, Index.TARGET.path(it.idempotencyId()));
        return target != null && target.status() == Row.Target.State.PENDING && target.needsApproval();
    }

    /** A wallet's approval of a held deposit says what the chain shows, and only the wallet takes it back. */
    private boolean isWaiting(final Row.DepositApproval it, final Funds funds) {
        final UUID id = it.idempotencyId();
        final Row.Deposit held = rows.get(Row.Deposit.class, Index.DEPOSIT.path(id));
        if (held != null && held.amount() == it.amount()) {
            return false;
        }
        final Row.Reference reference = rows.get(Row.Reference.class, Index.REFERENCE.path(id));
        if (reference == null) {
            return rows.get(Row.Payee.class, Index.PAYEE.path(id)) != null;
        }
        return !Payments.isUsed(funds, reference.accountId(), id);
    }

    private void end(final Row row) {
        rows.remove(row);
        if (row instanceof final Row.DepositApproval it) {
            final UUID id = it.idempotencyId();
            if (rows.list(Row.class, Index.DEPOSIT_APPROVAL.path(id)).isEmpty()) {
                rows.list(Row.class, Index.PAYEE.path(id)).forEach(rows::remove);
                // A stored approval may have bound the reference to its user already.
                rows.list(Row.class, Index.REFERENCE.path(id)).forEach(rows::remove);
            }
        }
    }

    private static UUID proposer(final Row row) {
        return switch (row) {
            case final Proposal it -> it.proposedBy();
            case final Row.Correction it -> it.proposedBy();
            default -> row.userId();
        };
    }
}
