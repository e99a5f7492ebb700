package io.bourse.gateway.v1;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.Balance;
import io.bourse.client.cluster.ClusterRequests.Balances;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.limits.TransferLimit;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.Refusals;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.users.RefusedException;
import io.bourse.gateway.v1.IdempotentTransfers.Result;
import io.bourse.gateway.v1.IdempotentTransfers.Transfer;
import io.bourse.persistence.query.History;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import static io.bourse.gateway.identity.Access.READ;
import static io.bourse.gateway.identity.Access.TRADE;
import static io.bourse.gateway.identity.Access.WITHDRAW;

/** Deposits, withdrawals, transfers and balances of the caller. */
final class FundsResource {
    private static final int TRANSFERS = 100;
    private static final int TRANSFERS_MAX = 1_000;
    private static final AnswerSchema MOVED =
        AnswerSchema.of("status", "user_id", "asset", "quantity", "available", "locked");

    private final TransferLimit transferLimit = new TransferLimit();
    private final Services services;
    private final IdempotentTransfers transfers;

    FundsResource(final Services services) {
        this.services = services;
        this.transfers = new IdempotentTransfers(services);
    }

    List<Route> routes() {
        final Field asset = Field.text("asset");
        final Field quantity = Field.decimal("quantity");
        final Field key = Field.id("idempotency_key");
        return List.of(
            Route.post("/api/v1/user/deposit", TRADE, this::deposit, asset, quantity, key).failing("Failed to Deposit")
                .answering(MOVED),
            Route.post("/api/v1/user/withdraw", WITHDRAW, this::withdraw, asset, quantity, key, Field.id("address_id"))
                .failing("Failed to Withdraw").answering(MOVED.and("withdrawal_id")),
            Route.post("/api/v1/user/transfer", WITHDRAW, this::transfer, Field.text("to_user_id"), asset, quantity, key,
                Route.SUB_ACCOUNT).failing("Failed to Transfer").answering(MOVED.and("to_user_id")),
            Route.get("/api/v1/user/transfers", READ, this::list, Field.id("before"), Field.integer("limit"))
                .answering(AnswerSchema.listOf("transfer_id", "transfer_type", "transfer_status", "asset", "quantity",
                    "timestamp").optional("withdrawal_id")),
            Route.get("/api/v1/user/balances", READ, call -> balancesOf(call.principal().accountId()))
                .answering(AnswerSchema.listOf("asset", "available", "locked")));
    }

    /** Deposits play money. Real money is credited through {@link CustodyResource}. */
    private HttpAnswer deposit(final HttpCall call) {
        if (!services.isDemo()) {
            throw RequestError.forbidden("OPERATOR_ONLY", "Deposits are credited by an operator or a custodian.");
        }
        final Transfer deposit = read("deposit", call, 0);
        final Asset asset = deposit.asset();
        final Result result = transfers.once(deposit, () -> {
            final AssetTerms terms = new AssetTerms(services, asset);
            if (deposit.amount() % terms.limit().step() != 0) {
                throw terms.offStep();
            }
            final Balance held = services.cluster().balances(deposit.accountId()).join().of(asset.assetId());
            if (deposit.amount() > PlayMoney.AMOUNT_MAX - held.available() - held.locked()) {
                throw RequestError.of(422, "LIMIT_REACHED", "A user of a demo instance can hold at most " +
                    asset.amountText(PlayMoney.AMOUNT_MAX) + " " + asset.symbol() + ".");
            }
            return services.cluster()
                .depositPlayMoney(deposit.accountId(), asset.assetId(), deposit.amount(), deposit.id()).join();
        });
        return HttpAnswer.ok(answer("Deposited", call, deposit, result));
    }

    private HttpAnswer withdraw(final HttpCall call) {
        final String addressId =
            services.isDemo() ? call.parameters().text("address_id") : call.parameters().required("address_id");
        // On a demo instance an address chooses the way of real money, through the play wallet.
        final AtomicBoolean isSettled = new AtomicBoolean(services.isAutoSettle() && !(services.isDemo() && addressId != null));
        final Transfer withdrawal = read("withdrawal", call, 0);
        final long address = addressId == null ? 0 : WithdrawalAddressResource.id(addressId);
        final Result result = transfers.once(withdrawal, address, () -> {
            final Outcome outcome =
                send(withdrawal.asset(), new Command.Withdraw(withdrawal.id(), call.principal().user().userId(),
                withdrawal.asset().assetId(), withdrawal.amount(), address, isSettled.get()));
            isSettled.set(outcome.count() == 1);
            return outcome;
        });
        final Map<String, Object> answer =
            answer(isSettled.get() ? "Withdrawn" : "Requested Withdrawal", call, withdrawal, result);
        answer.put("withdrawal_id", Long.toString(result.withdrawalId()));
        return HttpAnswer.ok(answer);
    }

    private HttpAnswer transfer(final HttpCall call) {
        final UUID toUserId = UserLookup.id(call.parameters().required("to_user_id"));
        final Transfer transfer = read("transfer", call, UserLookup.byId(services, toUserId).accountId());
        final Result result = transfers.once(transfer, () -> {
            if (!services.isDemo()) {
                transferLimit.onTransfer(call.principal().accountId());
            }
            final Command command = new Command.Transfer(transfer.id(), call.principal().user().userId(), toUserId,
                transfer.asset().assetId(), transfer.amount(), services.isDemo());
            final AssetTerms terms = new AssetTerms(services, transfer.asset());
            try {
                return send(transfer.asset(), command);
            } catch (final RefusedException refused) {
                throw switch (refused.refusal()) {
                    case UNKNOWN_ADDRESS -> RequestError.notFound("UNKNOWN_ADDRESS", "Save the address " + Row.Address.OF_USER +
                        toUserId + " for this asset first: POST " + WithdrawalAddressResource.PATH +
                        ". A sub-account transfers to other users through its master.");
                    case APPROVAL_NEEDED -> RequestError.conflict("APPROVAL_NEEDED", "More than " +
                        terms.coins(terms.limit().approvalAbove()) + " needs the approval of operators: withdraw it.");
                    case null, default -> refused;
                };
            }
        });
        final Map<String, Object> answer = answer("Transferred", call, transfer, result);
        answer.put("to_user_id", toUserId.toString());
        return HttpAnswer.ok(answer);
    }

    private Outcome send(final Asset asset, final Command command) {
        return Refusals.explain(Refusal.TOO_MANY, () -> RequestError.of(422, "LIMIT_REACHED", "A user can have at most " +
            Row.Target.PER_USER_MAX + " withdrawals and transfers to others that are pending or less than 24 hours old."),
            () -> new AssetTerms(services, asset).debit(() -> services.registry().execute(command)));
    }

    private Transfer read(final String kind, final HttpCall call, final long toAccountId) {
        final String key = IdempotencyIds.checked("idempotency_key", call.parameters().required("idempotency_key"));
        final UUID id = IdempotencyIds.of(kind, call.principal().userId(), key);
        call.parameters().required("quantity");
        final Asset asset = services.catalogue().asset(call.parameters().required("asset"));
        return new Transfer(id, call.principal().accountId(), toAccountId, asset, amount(call, asset));
    }

    private HttpAnswer list(final HttpCall call) {
        final long accountId = call.principal().accountId();
        final long before = OrdersResource.id(call, "before", Long.MAX_VALUE);
        final int limit = call.parameters().count("limit", TRANSFERS, TRANSFERS_MAX);
        ReadYourWrites.awaitAccount(services, accountId);
        return HttpAnswer.ok(services.history().transfers(accountId, before, limit).stream().map(entry -> {
            final History.TransferRow row = entry.transfer();
            final Asset asset = services.catalogue().requiredAsset(row.assetId());
            final String direction = row.toAccountId() == 0 ? "" : row.toAccountId() == accountId ? "_IN" : "_OUT";
            return Json.object(
                "transfer_id", Long.toString(entry.transferId()),
                "transfer_type", entry.kind() + direction,
                "transfer_status", entry.status(),
                "asset", asset.symbol(),
                "quantity", asset.amountText(row.amount()),
                "withdrawal_id", row.withdrawalId() == 0 ? null : Long.toString(row.withdrawalId()),
                "timestamp", TimeUnit.NANOSECONDS.toMillis(row.requestedNs()));
        }).toList());
    }

    HttpAnswer balancesOf(final long accountId) {
        final Balances balances = services.cluster().balances(accountId).join();
        RequestErrors.requireOk(balances.code());
        if (balances.balances().stream().anyMatch(balance -> services.catalogue().asset(balance.assetId()) == null)) {
            services.catalogue().refreshSoon().join();
        }
        return HttpAnswer.ok(balances.balances().stream().map(this::balance).filter(Objects::nonNull).toList());
    }

    private Map<String, Object> balance(final ClusterRequests.Balance balance) {
        final Asset asset = services.catalogue().asset(balance.assetId());
        return asset == null ? null : Json.object(
            "asset", asset.symbol(),
            "available", asset.amountText(balance.available()),
            "locked", asset.amountText(balance.locked()));
    }

    /** The quantity in minor units; 400 unless it is above zero and within the range. */
    static long amount(final HttpCall call, final Asset asset) {
        try {
            final long amount = asset.parseAmount(call.parameters().required("quantity"));
            if (amount <= 0) {
                throw RequestError.badRequest("INVALID_AMOUNT", "The quantity must be above zero.");
            }
            return amount;
        } catch (final NumberFormatException ex) {
            throw RequestError.badRequest("INVALID_AMOUNT", "The quantity is invalid: " + ex.getMessage() + "." +
                (ex.getMessage().contains("large") ? " " + AssetTerms.exchangeHolding(asset) : ""));
        }
    }

    private static Map<String, Object> answer(
        final String status, final HttpCall call, final Transfer transfer, final Result result) {
        final Asset asset = transfer.asset();
        return Json.object(
            "status", status,
            "user_id", call.principal().userId(),
            "asset", asset.symbol(),
            "quantity", asset.amountText(transfer.amount()),
            "available", asset.amountText(result.available()),
            "locked", asset.amountText(result.locked()));
    }
}
