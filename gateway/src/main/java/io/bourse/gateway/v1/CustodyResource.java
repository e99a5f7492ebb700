package io.bourse.gateway.v1;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.Refusals;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.users.Registry;
import io.bourse.gateway.users.Users;
import io.bourse.persistence.query.History;
import io.bourse.schema.ResultCode;
import io.bourse.schema.WithdrawalOutcome;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.identity.Access.CUSTODY;
import static io.bourse.gateway.identity.Access.INSPECT;
import static io.bourse.gateway.identity.Access.OPERATE;

/** Deposits and withdrawals, for operators and for custodians with a key of scope CUSTODY. */
final class CustodyResource {
    static final AnswerSchema WITHDRAWAL =
        AnswerSchema.of("withdrawal_id", "asset", "quantity", "timestamp").optional("user_id", "address");

    private static final int WITHDRAWALS = 100;
    private static final int WITHDRAWALS_MAX = 1_000;
    private static final String PAUSE = "/api/v1/admin/withdrawal-pause";
    private static final AnswerSchema PAUSED = AnswerSchema.of("status").optional("paused_since");
    private static final AnswerSchema PAID = AnswerSchema.of("status", "user_id", "asset", "quantity", "reference");

    private final Services services;
    private final IdempotentTransfers transfers;

    CustodyResource(final Services services) {
        this.services = services;
        this.transfers = new IdempotentTransfers(services);
    }

    List<Route> routes() {
        return List.of(
            Route.post("/api/v1/admin/users/{id}/deposit", CUSTODY, call -> pay(call, false), Field.text("asset"),
                Field.decimal("quantity"), Field.id("reference")).failing("Failed to Deposit").answering(PAID),
            Route.post("/api/v1/admin/users/{id}/fees", OPERATE, call -> pay(call, true), Field.text("asset"),
                Field.decimal("quantity"), Field.id("reference")).failing("Failed to Transfer Fees").answering(PAID),
            Route.get("/api/v1/admin/withdrawals", CUSTODY, call -> pending(services, call, false), Field.id("after"),
                Field.integer("limit")).answering(WITHDRAWAL.as(AnswerSchema.Form.LIST)),
            Route.post("/api/v1/admin/withdrawals/{id}", CUSTODY, this::finish, Field.text("outcome"))
                .answering(AnswerSchema.of("status", "withdrawal_id")),
            Route.get(PAUSE, INSPECT, this::pause).answering(PAUSED),
            Route.delete(PAUSE, OPERATE, this::resume).answering(PAUSED));
    }

    /**
     * Credits a deposit, or transfers fees that the exchange has earned to a user, who may withdraw them. The reference
     * identifies the payment, which is made once, to one user.
     */
    private HttpAnswer pay(final HttpCall call, final boolean isOfFees) {
        final String reference = reference(call);
        call.parameters().required("quantity");
        final Asset asset = services.catalogue().asset(call.parameters().required("asset"));
        final Users.User user = UserLookup.byId(services, UserLookup.id(call.parameters().required("id")));
        final long amount = FundsResource.amount(call, asset);
        final Command.Pay pay =
            new Command.Pay(IdempotencyIds.of(Command.Pay.kind(isOfFees), asset.symbol(), reference), isOfFees,
            user.userId(), asset.assetId(), amount, reference, IdempotencyIds.plain(reference), call.principal().user().userId());
        if (isOfFees) {
            send(call, asset, pay);
        } else {
            transfers.once(new IdempotentTransfers.Transfer(pay.idempotencyId(), user.accountId(), 0, asset, amount),
                () -> send(call, asset, pay));
        }
        return HttpAnswer.ok(
            Json.object("status", isOfFees ? "Transferred Fees" : "Deposited", "user_id", user.userId().toString(),
            "asset", asset.symbol(), "quantity", asset.amountText(amount), "reference", reference));
    }

    /** The request counts as an approval of a large deposit, and fails while it is the only one. */
    private Outcome send(final HttpCall call, final Asset asset, final Command.Pay pay) {
        final Registry registry = services.registry();
        final AssetTerms terms = new AssetTerms(services, asset);
        final byte[] spelling = Index.SPELLING.path(Command.Pay.kind(pay.isOfFees()), asset.symbol(), pay.plain());
        final Outcome outcome = Refusals.explain(Refusal.OTHER_SPELLING, () -> RequestError.conflict("IDEMPOTENCY_MISMATCH",
            "This reference was already sent as '" + registry.get(Row.Spelling.class, spelling).orElseThrow().reference() +
                "'. Repeat that payment in the same spelling, or give another payment another reference."),
            () -> terms.credit(() -> registry.execute(pay)));
        if (outcome.count() > 0) {
            throw RequestError.conflict("APPROVAL_NEEDED", "A deposit above " +
                terms.coins(terms.limit().depositApprovalAbove()) +
                " is credited when a second operator sends it with the same user, quantity and reference.");
        }
        final List<UUID> operators = registry
            .list(Row.DepositApproval.class, Index.DEPOSIT_APPROVAL.path(pay.idempotencyId(), pay.amount())).stream()
            .map(Row::userId).toList();
        if (!operators.isEmpty()) {
            ApprovalResource.auditOthers(call, operators);
        }
        return outcome;
    }

    static String reference(final HttpCall call) {
        final String reference = IdempotencyIds.checked("reference", call.parameters().required("reference"));
        if (reference.isBlank()) {
            throw RequestError.badRequest("BAD_IDEMPOTENCY_KEY", "The reference has only blanks.");
        }
        return reference;
    }

    private HttpAnswer pause(final HttpCall call) {
        final Instant since = services.registry().get(Row.Status.class, Index.STATUS.path()).orElseThrow().withdrawalsPaused();
        return HttpAnswer.ok(Json.object("status", since == null ? "Withdrawals Run" : "Withdrawals Are Paused",
            "paused_since", since == null ? null : since.toEpochMilli()));
    }

    private HttpAnswer resume(final HttpCall call) {
        services.registry().execute(new Command.ResumeWithdrawals());
        return pause(call);
    }

    /** Lists pending withdrawals: those that are held for approval, by a block or by a pause, or those that may be paid. */
    static HttpAnswer pending(final Services services, final HttpCall call, final boolean isHeld) {
        final int limit = call.parameters().count("limit", WITHDRAWALS, WITHDRAWALS_MAX);
        final long after = OrdersResource.id(call, "after", 0);
        // A list from before a failover of PostgreSQL could show a withdrawal that was rejected since.
        ReadYourWrites.awaitAll(services);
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
            default -> throw RequestError.badRequest("INVALID_OUTCOME", "The outcome must be settle or reject.");
        };
        services.registry().execute(new Command.Finish(id, outcome == WithdrawalOutcome.SETTLED, services.isDemo()));
        return HttpAnswer.ok(Json.object(
            "status", outcome == WithdrawalOutcome.SETTLED ? "Settled Withdrawal" : "Rejected Withdrawal",
            "withdrawal_id", Long.toString(id)));
    }

    static long withdrawalId(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!id.matches("[1-9][0-9]{0,17}")) {
            throw RequestErrors.of(ResultCode.UNKNOWN_WITHDRAWAL);
        }
        return Long.parseLong(id);
    }
}
