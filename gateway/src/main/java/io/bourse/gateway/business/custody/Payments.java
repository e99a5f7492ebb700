package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Clearance;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.consent.Consents;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.TransferHistory.TransferRow;
import io.bourse.schema.ResultCode;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Credits deposits and fees, and ends withdrawals, for operators and custodians. */
public final class Payments {
    private final ClusterRequests cluster;
    private final Registry registry;
    private final History history;
    private final Overview overview;
    private final StrictControls controls;

    public Payments(
        final ClusterRequests cluster, final Registry registry, final History history, final Overview overview,
        final StrictControls controls) {
        this.cluster = cluster;
        this.registry = registry;
        this.history = history;
        this.overview = overview;
        this.controls = controls;
    }

    /** Makes a payment, unless it repeats the deposit that this method returns. */
    public Optional<TransferRow> credit(final UserRequest call, final Asset asset, final Users.User user, final Command.Pay pay) {
        final Optional<TransferRow> earlier = pay.isOfFees() ? Optional.empty() : earlier(pay, asset, user);
        if (earlier.isEmpty()) {
            Refusals.explain(Refusal.FROZEN, () -> AccountCode.ACCOUNT_BLOCKED.error(
                "The user is blocked: lift the block, or send the payment back."), () -> send(call, asset, pay));
        }
        return earlier;
    }

    /** Settles or rejects a withdrawal. Unlike an operator, a custodian never needs consent for that. */
    public <C extends Command.Returning<Result.Finishing> & Command.Controlled> Result.Finishing finish(
        final UserRequest call, final C command) {
        return StrictControls.isService(call.principal(), Users.Scope.CUSTODY)
            ? registry.execute(command) : controls.execute(call, command).of(command);
    }

    /** Settles a withdrawal with the consent of a second operator. What could not be executed does not become a proposal. */
    public void record(final UserRequest call, final Command.RecordPayment payment) {
        final Clearance clearance =
            Verdict.clearances(registry, List.of(payment.withdrawalId())).get(payment.withdrawalId());
        if (clearance == null) {
            throw RequestErrors.of(ResultCode.UNKNOWN_WITHDRAWAL);
        }
        if (!clearance.mayRecord()) {
            throw TradingCode.INVALID_STATE.error("The payment cannot be recorded, because " + clearance.holds().stream()
                .filter(hold -> hold != Hold.FROZEN).findFirst().map(Hold::text).orElse("its wallet settles it") + ".");
        }
        new Consents(controls).recordPayment(call, payment);
    }

    /** The deposit that this one repeats. If its reference has credited something else, the error says what. */
    private Optional<TransferRow> earlier(final Command.Pay pay, final Asset asset, final Users.User user) {
        final Optional<TransferRow> earlier = history.transfers().find(pay.idempotencyId());
        earlier.filter(row -> row.accountId() != user.accountId() || row.amount() != pay.amount()).ifPresent(row -> {
            final Overview.Person owner = overview.people(List.of(row.accountId())).get(row.accountId());
            throw TradingCode.IDEMPOTENCY_MISMATCH.error("This reference has credited " + asset.amountText(row.amount()) +
                " " + asset.symbol() + " to the user " + (owner == null ? "of account " + row.accountId() : owner.userId()) +
                " at " + Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(row.requestedNs())) + ".");
        });
        return earlier;
    }

    /** The request counts as an approval of a large deposit, and fails while it is the only one. */
    private Result.Approval send(final UserRequest call, final Asset asset, final Command.Pay pay) {
        final AssetTerms terms = new AssetTerms(cluster, registry, asset);
        final byte[] spelling = Index.SPELLING.path(Command.Pay.kind(pay.isOfFees()), asset.symbol(), pay.plain());
        final Result.Approval approval = Refusals.explain(Refusal.OTHER_SPELLING, () -> TradingCode.IDEMPOTENCY_MISMATCH.error(
            "This reference was already sent as '" + registry.get(Row.Spelling.class, spelling).orElseThrow().reference() +
                "'. Repeat that payment in the same spelling, or give another payment another reference."),
            () -> terms.credit(() -> controls.execute(call, pay).of(pay)));
        if (approval == Result.Approval.SECOND_OPERATOR_NEEDED) {
            final Long threshold = terms.limit().depositApprovalAbove();
            final String excess = controls.areOn() ? "What exceeds an operator's sum in 24 hours of " : "A deposit above ";
            throw AccountCode.APPROVAL_NEEDED.error(
                (threshold == null ? "A payment of an asset without deposit_approval_above" : excess + terms.coins(threshold)) +
                " is credited when a second operator sends it with the same user, quantity and reference.");
        }
        final List<UUID> operators = registry
            .list(Row.DepositApproval.class, Index.DEPOSIT_APPROVAL.path(pay.idempotencyId(), pay.amount())).stream()
            .map(Row::userId).toList();
        if (!operators.isEmpty()) {
            call.wasApprovedBy(operators);
        }
        return approval;
    }
}
