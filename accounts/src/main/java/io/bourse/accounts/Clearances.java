package io.bourse.accounts;

import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Clearance;
import io.bourse.accounts.data.NetworkRows.Payout;
import io.bourse.accounts.data.PaymentRows.Target;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Account;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.Engine;
import io.bourse.engine.RejectReason;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import static io.bourse.accounts.data.Hold.APPROVAL;
import static io.bourse.accounts.data.Hold.FROZEN;
import static io.bourse.accounts.data.Hold.NETWORK_CLOSED;
import static io.bourse.accounts.data.Hold.NETWORK_PAUSED;
import static io.bourse.accounts.data.Hold.NO_ADDRESS;
import static io.bourse.accounts.data.Hold.PAUSED;
import static io.bourse.accounts.data.Hold.REJECTION_WAITS;

/** The rule for what may be done with a pending withdrawal. Commands are refused by it, and gateways show its result. */
class Clearances {
    private final Rows rows;
    private final Owners owners;
    private final Register register;
    private final Engine engine;

    /** What brings a withdrawal nearer to its payment, with the holds that stop it. None stops a rejection. */
    enum Act {
        APPROVE(FROZEN, REJECTION_WAITS),
        /** It is exported, written into a file, reported to a custodian or paid by hand. */
        PAY(FROZEN, REJECTION_WAITS, NO_ADDRESS, APPROVAL, PAUSED, NETWORK_PAUSED, NETWORK_CLOSED),
        /** A wallet opens its network only after a round that has succeeded, and may sign in that round. */
        SIGN(FROZEN, REJECTION_WAITS, NO_ADDRESS, APPROVAL, PAUSED, NETWORK_PAUSED),
        /** One operator says that it was paid. That must be possible in a pause, in which operators compare the books. */
        SETTLE(FROZEN, REJECTION_WAITS, NO_ADDRESS, APPROVAL),
        /** A custodian says that it has paid, and so contradicts a proposed rejection. */
        CONFIRM(FROZEN, NO_ADDRESS, APPROVAL),
        /** Two operators say that it was paid, which may have happened before a block. */
        RECORD(REJECTION_WAITS, NO_ADDRESS, APPROVAL);

        private final Set<Hold> stoppedBy;

        Act(final Hold... stoppedBy) {
            this.stoppedBy = Set.of(stoppedBy);
        }
    }

    Clearances(final Rows rows, final Owners owners, final Register register, final Engine engine) {
        this.rows = rows;
        this.owners = owners;
        this.register = register;
        this.engine = engine;
    }

    /** The results for those of the withdrawals that are pending. */
    List<Clearance> of(final List<Long> withdrawalIds) {
        final List<Row.Proposal> proposals = proposals();
        return withdrawalIds.stream().filter(id -> engine.accounts().accountOfPending(id) != null)
            .map(id -> clearance(id, holds(id, proposals))).toList();
    }

    /** Tells whether a pending withdrawal is clear for an act, until the next change. */
    Predicate<Long> allowing(final Act act) {
        final List<Row.Proposal> proposals = proposals();
        return id -> obstacle(act, holds(id, proposals)).isEmpty();
    }

    /** Refuses the command unless all these withdrawals are pending and clear for the act. */
    void require(final Act act, final List<Long> withdrawalIds) {
        final List<Row.Proposal> proposals = proposals();
        for (final long id : withdrawalIds) {
            obstacle(act, holds(id, proposals)).ifPresent(hold -> {
                throw new Refused(hold.refusal());
            });
        }
    }

    /** Those that can concern a withdrawal. */
    List<Row.Proposal> proposals() {
        return rows.list(Row.Proposal.class, Index.PROPOSAL.path());
    }

    boolean stops(final Hold hold, final Act act) {
        return act.stoppedBy.contains(hold);
    }

    private Optional<Hold> obstacle(final Act act, final Set<Hold> holds) {
        return holds.stream().filter(hold -> stops(hold, act)).findFirst();
    }

    /** Once a wallet has signed, only the chain decides. */
    private Clearance clearance(final long withdrawalId, final Set<Hold> holds) {
        final Payout payout = payout(withdrawalId);
        final boolean isSigned = payout != null && payout.isOnChain() && payout.status().isSigned();
        final Predicate<Act> may = act -> !isSigned && obstacle(act, holds).isEmpty();
        return new Clearance(withdrawalId, List.copyOf(holds), holds.contains(APPROVAL) && may.test(Act.APPROVE),
            may.test(Act.PAY), may.test(Act.SETTLE), may.test(Act.RECORD));
    }

    private Set<Hold> holds(final long withdrawalId, final List<Row.Proposal> proposals) {
        final Account account = engine.accounts().accountOfPending(withdrawalId);
        Refused.require(account != null, RejectReason.UNKNOWN_WITHDRAWAL);
        final Target target = rows.get(Target.class, Index.TARGET_BY_WITHDRAWAL.path(withdrawalId));
        final Payout payout = payout(withdrawalId);
        final boolean isOnChain = payout != null && payout.isOnChain();
        final Set<Hold> holds = EnumSet.allOf(Hold.class);
        holds.removeIf(hold -> !switch (hold) {
            case FROZEN -> account.block() == AccountBlock.FROZEN;
            case REJECTION_WAITS -> proposals.stream().anyMatch(it -> it.rejects(withdrawalId));
            case NO_ADDRESS -> target == null && !owners.isDemo();
            case APPROVAL -> target != null && target.needsApproval();
            case PAUSED -> register.areWithdrawalsPaused();
            case NETWORK_PAUSED -> isOnChain && Wallets.instructions(rows, payout.network()).isPaused();
            case NETWORK_CLOSED -> isOnChain && !Networks.of(rows, payout.network(), payout.asset()).isOpen();
            case LEVEL_TOO_LOW -> false;
        });
        return holds;
    }

    private Payout payout(final long withdrawalId) {
        return rows.get(Payout.class, Index.PAYOUT.path(withdrawalId));
    }
}
