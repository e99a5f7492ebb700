package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.api.rest.FundsResource;
import io.bourse.gateway.api.rest.NetworkResource;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.Payments;
import io.bourse.gateway.business.custody.Verdict;
import io.bourse.gateway.business.custody.Withdrawal;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.TransferHistory.TransferRow;
import io.bourse.schema.WithdrawalOutcome;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** Deposits and withdrawals, for operators and for custodians with a key of scope CUSTODY. */
public final class CustodyResource {
    private static final int WITHDRAWALS = 100;
    private static final int WITHDRAWALS_MAX = 1_000;
    private static final String PAUSE = "/api/v1/admin/withdrawal-pause";

    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final History history;
    private final Payments payments;
    private final ReadYourWrites readYourWrites;
    private final boolean isDemo;
    private final StrictControls controls;

    public CustodyResource(
        final Catalogue catalogue, final Registry registry, final Users users, final History history, final Payments payments,
        final ReadYourWrites readYourWrites, final boolean isDemo, final StrictControls controls) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.history = history;
        this.payments = payments;
        this.readYourWrites = readYourWrites;
        this.isDemo = isDemo;
        this.controls = controls;
    }

    public List<Route> routes() {
        return List.of(
            Route.post("/api/v1/admin/users/{id}/deposit", CUSTODY, one(Paid.class, call -> pay(call, false)),
                Field.text("asset"), Field.decimal("quantity"), Field.id("reference")).failing("Failed to Deposit"),
            Route.post("/api/v1/admin/users/{id}/fees", OPERATE, one(Paid.class, call -> pay(call, true)),
                Field.text("asset"), Field.decimal("quantity"), Field.id("reference")).failing("Failed to Transfer Fees"),
            Route.get("/api/v1/admin/withdrawals", CUSTODY,
                many(Pending.class, call -> pending(catalogue, registry, history, readYourWrites, call, false)),
                Field.id("after"), Field.integer("limit")),
            Route.post("/api/v1/admin/withdrawals/{id}", CUSTODY, one(NetworkResource.Finished.class, this::finish),
                Field.text("outcome"), Field.text("transaction_id"), Field.text("reason")),
            Route.post("/api/v1/admin/withdrawals/{id}/payment", OPERATE, one(NetworkResource.Finished.class, this::record),
                Field.text("transaction_id")),
            Route.get(PAUSE, INSPECT, one(Pause.class, this::pause)),
            Route.delete(PAUSE, OPERATE, one(Pause.class, this::resume)));
    }

    /**
     * Credits a deposit, or transfers fees that the exchange has earned to a user, who may withdraw them. The reference
     * identifies the payment, which is made once, to one user.
     */
    private Paid pay(final HttpCall call, final boolean isOfFees) {
        final String reference = reference(call);
        call.parameters().required("quantity");
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
        final Command.Pay pay = pay(call, asset, user, isOfFees);
        final Optional<TransferRow> earlier = payments.credit(call, asset, user, pay);
        return new Paid(isOfFees ? "Transferred Fees" : "Deposited", user.userId().toString(), asset.symbol(),
            asset.amountText(pay.amount()), reference,
            earlier.map(row -> TimeUnit.NANOSECONDS.toMillis(row.requestedNs())).orElse(null));
    }

    /** The payment with the reference and the quantity of a request. */
    static Command.Pay pay(final HttpCall call, final Asset asset, final Users.User user, final boolean isOfFees) {
        final String reference = reference(call);
        return new Command.Pay(IdempotencyIds.of(Command.Pay.kind(isOfFees), asset.symbol(), reference), isOfFees, user.userId(),
            asset.assetId(), FundsResource.amount(call, asset), reference, IdempotencyIds.plain(reference),
            call.principal().user().userId());
    }

    static String reference(final HttpCall call) {
        final String reference = IdempotencyIds.checked("reference", call.parameters().required("reference"));
        if (reference.isBlank()) {
            throw AccountCode.BAD_IDEMPOTENCY_KEY.error("The reference has only blanks.");
        }
        return reference;
    }

    private Pause pause(final HttpCall call) {
        final Instant since = registry.get(Row.Status.class, Index.STATUS.path()).orElseThrow().withdrawalsPaused();
        return since == null ? new Pause("Withdrawals Run", null) : new Pause("Withdrawals Are Paused", since.toEpochMilli());
    }

    private Pause resume(final HttpCall call) {
        controls.execute(call, new Command.ResumeWithdrawals());
        return pause(call);
    }

    /** Lists pending withdrawals: those that are held for approval, by a block or by a pause, or those that may be paid. */
    static List<Pending> pending(
        final Catalogue catalogue, final Registry registry, final History history, final ReadYourWrites readYourWrites,
        final HttpCall call, final boolean isHeld) {
        final int limit = call.parameters().count("limit", WITHDRAWALS, WITHDRAWALS_MAX);
        long after = OrdersResource.id(call, "after", 0);
        // A list from before a failover of PostgreSQL could show a withdrawal that was rejected since.
        readYourWrites.awaitAll();
        final List<Pending> found = new ArrayList<>();
        List<TransferRow> rows;
        do {
            rows = history.transfers().pendingWithdrawals(after, limit, isHeld);
            final LongFunction<Verdict> verdicts = Verdict.ofAll(registry, rows.stream().map(TransferRow::withdrawalId).toList());
            // One without an address cannot be paid by mistake, and must be found to be rejected.
            rows.stream().filter(row -> isHeld || row.target() == null || verdicts.apply(row.withdrawalId()).mayPay())
                .limit(limit - found.size())
                .forEach(row -> found.add(new Pending(Withdrawal.of(catalogue, row), verdicts.apply(row.withdrawalId()))));
            after = rows.isEmpty() ? after : rows.getLast().withdrawalId();
        } while (rows.size() == limit && found.size() < limit);
        return found;
    }

    private NetworkResource.Finished record(final HttpCall call) {
        final long id = NetworkResource.withdrawalId(call);
        payments.record(call, new Command.RecordPayment(id, call.parameters().required("transaction_id")));
        return new NetworkResource.Finished("Settled Withdrawal", Long.toString(id));
    }

    private NetworkResource.Finished finish(final HttpCall call) {
        final long id = NetworkResource.withdrawalId(call);
        final WithdrawalOutcome outcome = switch (call.parameters().required("outcome").toLowerCase(Locale.ROOT)) {
            case "settle" -> WithdrawalOutcome.SETTLED;
            case "reject" -> WithdrawalOutcome.REJECTED;
            default -> throw AccountCode.INVALID_OUTCOME.error("The outcome must be settle or reject.");
        };
        final boolean isSettled = outcome == WithdrawalOutcome.SETTLED;
        final String transactionId = call.parameters().text("transaction_id");
        final String reason = call.parameters().text("reason");
        if (reason != null && (isSettled || transactionId != null)) {
            throw RequestCode.UNKNOWN_FIELD.error("Only a rejection without a transaction_id has a reason.");
        }
        if (reason != null && reason.length() > Row.Rejection.REASON_LENGTH_MAX) {
            throw RequestCode.FIELD_TOO_LONG.error("A reason has at most 200 characters.");
        }
        final Result.Finishing done = reason == null
            ? payments.finish(call, new Command.Finish(id, isSettled, isDemo, transactionId))
            : payments.finish(call, new Command.Reject(id, reason));
        return new NetworkResource.Finished(
            isSettled ? "Settled Withdrawal" : done == Result.Finishing.ENDED ? "Rejected Withdrawal"
            : "Asked the Wallet to Cancel", Long.toString(id));
    }

    record Paid(String status, String userId, String asset, String quantity, String reference, @OrMissing Long creditedBefore) {
    }

    record Pending(@JsonUnwrapped Withdrawal withdrawal, @JsonUnwrapped Verdict verdict) {
    }

    record Pause(String status, @OrNull Long pausedSince) {
    }
}
