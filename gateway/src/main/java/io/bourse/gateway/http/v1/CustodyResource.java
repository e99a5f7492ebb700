package io.bourse.gateway.http.v1;

import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests.Balances;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.Field;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.HttpError;
import io.bourse.gateway.http.HttpErrors;
import io.bourse.gateway.http.Json;
import io.bourse.gateway.http.Route;
import io.bourse.persistence.History;
import io.bourse.persistence.PendingWithdrawals;
import io.bourse.persistence.Users;
import io.bourse.schema.ResultCode;
import io.bourse.schema.WithdrawalOutcome;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.http.HttpErrors.awaitOk;
import static io.bourse.gateway.http.Route.Access.CUSTODY;
import static io.bourse.gateway.http.Route.Access.OPERATE;

/** Deposits and withdrawals, for operators and for custodians with a key of scope CUSTODY. */
final class CustodyResource {
    static final AnswerSchema WITHDRAWAL =
        AnswerSchema.of("withdrawal_id", "asset", "quantity", "timestamp").optional("user_id", "address");

    /** Account for a query of the newest event; any would do. */
    private static final long OPERATOR = 0;
    private static final int WITHDRAWALS = 100;
    private static final int WITHDRAWALS_MAX = 1_000;
    private static final AnswerSchema PAID = AnswerSchema.of("status", "user_id", "asset", "quantity", "reference");

    private final Services services;
    private final IdempotentTransfers transfers;

    CustodyResource(final Services services) {
        this.services = services;
        this.transfers = new IdempotentTransfers(services);
    }

    List<Route> routes() {
        return List.of(
            Route.post("/api/v1/admin/users/{id}/deposit", CUSTODY, this::deposit, Field.text("asset"),
                Field.decimal("quantity"), Field.id("reference")).failing("Failed to Deposit").answering(PAID),
            Route.post("/api/v1/admin/users/{id}/fees", OPERATE, this::payFees, Field.text("asset"), Field.decimal("quantity"),
                Field.id("reference")).failing("Failed to Transfer Fees").answering(PAID),
            Route.get("/api/v1/admin/withdrawals", CUSTODY, call -> pending(services, call, false), Field.id("after"),
                Field.integer("limit")).answering(WITHDRAWAL.as(AnswerSchema.Form.LIST)),
            Route.post("/api/v1/admin/withdrawals/{id}", CUSTODY, this::finish, Field.text("outcome"))
                .answering(AnswerSchema.of("status", "withdrawal_id")));
    }

    /** The reference identifies the external payment. Each payment is credited once, to one user. */
    private HttpAnswer deposit(final HttpCall call) {
        return pay(call, "custody", "Deposited", (accountId, asset, amount, id) -> transfers.once(
            new IdempotentTransfers.Transfer(id, accountId, 0, asset, amount), () -> {
                requireApproved(call, asset, amount, id);
                return services.cluster().deposit(accountId, asset.assetId(), amount, id).join();
            }));
    }

    /** Counts the caller's request as an approval of a large deposit, and fails while it is the only one. */
    private void requireApproved(final HttpCall call, final Asset asset, final long amount, final UUID id) {
        final Long approvalAbove = services.users().withdrawalAddresses().limit(asset.symbol()).depositApprovalAbove();
        if (approvalAbove == null || amount <= approvalAbove) {
            return;
        }
        final UUID operator = call.principal().user().userId();
        final List<UUID> operators = services.users().paymentReferences().approve(id, amount, operator);
        if (operators.size() < PendingWithdrawals.APPROVALS) {
            throw HttpError.conflict("APPROVAL_NEEDED", "A deposit above " + asset.amountText(approvalAbove) + " " +
                asset.symbol() + " is credited when a second operator sends it with the same user, quantity and reference.");
        }
        ApprovalResource.auditOthers(call, operators);
    }

    /** Transfers fees that the exchange has earned to a user, who may withdraw them. */
    private HttpAnswer payFees(final HttpCall call) {
        return pay(call, "fees", "Transferred Fees", (accountId, asset, amount, id) ->
            awaitOk(services.cluster().operator().transferFees(accountId, asset.assetId(), amount, id)));
    }

    private HttpAnswer pay(final HttpCall call, final String kind, final String status, final Payment payment) {
        final String reference = IdempotencyIds.checked("reference", call.parameters().required("reference"));
        if (reference.isBlank()) {
            throw HttpError.badRequest("BAD_IDEMPOTENCY_KEY", "The reference has only blanks.");
        }
        call.parameters().required("quantity");
        final Asset asset = services.catalogue().asset(call.parameters().required("asset"));
        final Users.User user = UserLookup.byId(services, UserLookup.id(call.parameters().required("id")));
        final long amount = FundsResource.amount(call, asset);
        final UUID id = IdempotencyIds.of(kind, asset.symbol(), reference);
        final String spelling = services.users().paymentReferences().spelling(kind, asset.symbol(), reference, id);
        if (!spelling.equals(reference)) {
            throw HttpError.conflict("IDEMPOTENCY_MISMATCH", "This reference was already sent as '" + spelling +
                "'. Repeat that payment in the same spelling, or give another payment another reference.");
        }
        if (!services.users().paymentReferences().claim(id, user.accountId())) {
            throw HttpError.conflict("IDEMPOTENCY_MISMATCH", "This reference was used for another user.");
        }
        payment.make(user.accountId(), asset, amount, id);
        return HttpAnswer.ok(Json.object("status", status, "user_id", user.userId().toString(),
            "asset", asset.symbol(), "quantity", asset.amountText(amount), "reference", reference));
    }

    /** A payment to a user; returns when it is executed. */
    private interface Payment {
        void make(long accountId, Asset asset, long amount, UUID idempotencyId);
    }

    /** Lists pending withdrawals: those that are held for approval or by a block, or those that may be paid. */
    static HttpAnswer pending(final Services services, final HttpCall call, final boolean isHeld) {
        final int limit = call.parameters().count("limit", WITHDRAWALS, WITHDRAWALS_MAX);
        final long after = OrdersResource.id(call, "after", 0);
        return HttpAnswer.ok(services.history()
            .pendingWithdrawals(after, limit, isHeld).stream().map(row -> withdrawal(services, row)).toList());
    }

    /** May block. */
    static Map<String, Object> withdrawal(final Services services, final History.TransferRow row) {
        final Asset asset = services.catalogue().requiredAsset(row.assetId());
        return Json.object(
            "withdrawal_id", Long.toString(row.withdrawalId()),
            "user_id", row.userId() == null ? null : row.userId().toString(),
            "asset", asset.symbol(),
            "quantity", asset.amountText(row.amount()),
            "address", row.target(),
            "timestamp", TimeUnit.NANOSECONDS.toMillis(row.requestedNs()));
    }

    private HttpAnswer finish(final HttpCall call) {
        final long id = withdrawalId(call);
        final WithdrawalOutcome outcome = switch (call.parameters().required("outcome").toLowerCase(Locale.ROOT)) {
            case "settle" -> WithdrawalOutcome.SETTLED;
            case "reject" -> WithdrawalOutcome.REJECTED;
            default -> throw HttpError.badRequest("INVALID_OUTCOME", "The outcome must be settle or reject.");
        };
        if (outcome == WithdrawalOutcome.SETTLED) {
            requirePayable(id);
        }
        awaitOk(services.cluster().operator().finishWithdrawal(id, outcome));
        return HttpAnswer.ok(Json.object(
            "status", outcome == WithdrawalOutcome.SETTLED ? "Settled Withdrawal" : "Rejected Withdrawal",
            "withdrawal_id", Long.toString(id)));
    }

    /**
     * Fails if a withdrawal is held or has no address. Waits until PostgreSQL contains every withdrawal of the engine.
     */
    private void requirePayable(final long id) {
        final Balances now = services.cluster().balances(OPERATOR).join();
        ReadYourWrites.await(services.history(), now.eventSequence());
        for (final History.TransferRow held : services.history().pendingWithdrawals(id - 1, 1, true)) {
            if (held.withdrawalId() == id) {
                throw held.userId() != null && UserLookup.byId(services, held.userId()).blocked()
                    ? HttpError.conflict("ACCOUNT_BLOCKED", "The user is blocked: lift the block, or reject the withdrawal.")
                    : HttpError.conflict("APPROVAL_NEEDED", "This withdrawal needs the approval of two operators.");
            }
        }
        // A withdrawal without an address was not checked against the limits.
        if (!services.isDemo() && services.history().pendingWithdrawals(id - 1, 1, false).stream()
            .anyMatch(row -> row.withdrawalId() == id && row.target() == null)) {
            throw HttpError.conflict("NO_ADDRESS", "This withdrawal has no address: reject it.");
        }
    }

    static long withdrawalId(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!id.matches("[1-9][0-9]{0,17}")) {
            throw HttpErrors.of(ResultCode.UNKNOWN_WITHDRAWAL);
        }
        return Long.parseLong(id);
    }
}
