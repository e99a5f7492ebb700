package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Result;
import io.bourse.client.Asset;
import io.bourse.client.Decimals;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.Balances;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.custody.Funds;
import io.bourse.gateway.business.custody.IdempotentTransfers.Transfer;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.TransferHistory.TransferEntry;
import io.bourse.persistence.query.TransferHistory.TransferRow;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.identity.Access.WITHDRAW;

/** Deposits, withdrawals, transfers and balances of the caller. */
public final class FundsResource {
    private static final int TRANSFERS = 100;
    private static final int TRANSFERS_MAX = 1_000;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Users users;
    private final History history;
    private final ReadYourWrites readYourWrites;
    private final boolean isDemo;
    private final Funds funds;

    public FundsResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Users users, final History history,
        final ReadYourWrites readYourWrites, final Funds funds, final boolean isDemo) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.users = users;
        this.history = history;
        this.readYourWrites = readYourWrites;
        this.isDemo = isDemo;
        this.funds = funds;
    }

    public List<Route> routes() {
        final Field asset = Field.text("asset");
        final Field quantity = Field.decimal("quantity");
        final Field key = Field.id("idempotency_key");
        return List.of(
            Route.post("/api/v1/user/deposit", TRADE, one(Moved.class, this::deposit), asset, quantity, key)
            .failing("Failed to Deposit"),
            Route.post("/api/v1/user/withdraw", WITHDRAW, one(Withdrawn.class, this::withdraw), asset, quantity, key,
            Field.id("address_id"), Field.decimal("max_fee"))
                .failing("Failed to Withdraw"),
            Route.post("/api/v1/user/transfer", WITHDRAW, one(Transferred.class, this::transfer), Field.text("to_user_id"), asset,
                quantity, key,
                Route.SUB_ACCOUNT).failing("Failed to Transfer"),
            Route.get("/api/v1/user/transfers", READ, many(PastTransfer.class, this::list), Field.id("before"),
                Field.integer("limit")),
            Route.get("/api/v1/user/balances", READ, many(Holding.class, call -> balancesOf(call.principal().accountId()))));
    }

    /** Deposits play money. Real money is credited by an operator or a custodian. */
    private Moved deposit(final HttpCall call) {
        if (!isDemo) {
            throw AccessCode.OPERATOR_ONLY.error("Deposits are credited by an operator or a custodian.");
        }
        final Transfer deposit = read("deposit", call, 0);
        return response("Deposited", call, deposit, funds.depositPlayMoney(deposit));
    }

    private Withdrawn withdraw(final HttpCall call) {
        final String addressId =
            isDemo ? call.parameters().text("address_id") : call.parameters().required("address_id");
        final Transfer withdrawal = read("withdrawal", call, 0);
        final long address = addressId == null ? 0 : WithdrawalAddressResource.id(addressId);
        final Result.Withdrawn result = funds.withdraw(
            call.principal(), withdrawal, address, AssetTerms.amount(call.parameters(), withdrawal.asset(), "max_fee"));
        final String status = result.isSettled() ? "Withdrawn" : "Requested Withdrawal";
        return new Withdrawn(response(status, call, withdrawal, result.balance()), Long.toString(result.withdrawalId()));
    }

    private Transferred transfer(final HttpCall call) {
        final UUID toUserId = UserLookup.id(call.parameters().required("to_user_id"));
        final Transfer transfer = read("transfer", call, UserLookup.byId(users, toUserId).accountId());
        final Result.Balance result = funds.transfer(call.principal(), transfer, toUserId);
        return new Transferred(response("Transferred", call, transfer, result), toUserId.toString());
    }

    private Transfer read(final String kind, final HttpCall call, final long toAccountId) {
        final String key = IdempotencyIds.checked("idempotency_key", call.parameters().required("idempotency_key"));
        final UUID id = IdempotencyIds.of(kind, call.principal().userId(), key);
        call.parameters().required("quantity");
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        return new Transfer(id, call.principal().accountId(), toAccountId, asset, amount(call, asset));
    }

    private List<PastTransfer> list(final HttpCall call) {
        final long accountId = call.principal().accountId();
        final long before = OrdersResource.id(call, "before", Long.MAX_VALUE);
        final int limit = call.parameters().count("limit", TRANSFERS, TRANSFERS_MAX);
        readYourWrites.awaitAccount(accountId);
        final List<TransferEntry> entries = history.transfers().newest(accountId, before, limit);
        final Map<Long, Long> fees = history.transfers()
            .withdrawalFees(entries.stream().map(it -> it.transfer().withdrawalId()).filter(id -> id != 0).toList());
        return entries.stream().map(entry -> {
            final TransferRow row = entry.transfer();
            final Asset asset = catalogue.requiredAsset(row.assetId());
            final String direction = row.toAccountId() == 0 ? "" : row.toAccountId() == accountId ? "_IN" : "_OUT";
            return new PastTransfer(Long.toString(entry.transferId()), entry.kind() + direction, entry.status(), asset.symbol(),
                asset.amountText(row.amount()), row.withdrawalId() == 0 ? null : Long.toString(row.withdrawalId()),
                TimeUnit.NANOSECONDS.toMillis(row.requestedNs()), entry.isOfMargin() ? true : null,
                WithdrawalCost.of(asset, row.amount(), fees.get(row.withdrawalId())));
        }).toList();
    }

    public List<Holding> balancesOf(final long accountId) {
        final Balances balances = cluster.balances(accountId).join();
        RequestErrors.requireOk(balances.code());
        if (balances.balances().stream().anyMatch(balance -> catalogue.asset(balance.assetId()) == null)) {
            catalogue.refreshSoon().join();
        }
        return balances.balances().stream().map(this::balance).filter(Objects::nonNull).toList();
    }

    private Holding balance(final ClusterRequests.Balance balance) {
        final Asset asset = catalogue.asset(balance.assetId());
        return asset == null ? null
            : new Holding(asset.symbol(), asset.amountText(balance.available()), asset.amountText(balance.locked()));
    }

    /** The quantity in minor units; 400 unless it is above zero and within the range. */
    public static long amount(final HttpCall call, final Asset asset) {
        try {
            final long amount = asset.parseAmount(call.parameters().required("quantity"));
            if (amount <= 0) {
                throw TradingCode.INVALID_AMOUNT.error("The quantity must be above zero.");
            }
            return amount;
        } catch (final NumberFormatException ex) {
            throw TradingCode.INVALID_AMOUNT.error("The quantity is invalid: " + ex.getMessage() + "." +
                (ex instanceof Decimals.TooLargeException ? " " + AssetTerms.exchangeHolding(asset) : ""));
        }
    }

    private static Moved response(final String status, final HttpCall call, final Transfer transfer,
        final Result.Balance result) {
        final Asset asset = transfer.asset();
        return new Moved(status, call.principal().userId(), asset.symbol(), asset.amountText(transfer.amount()),
            asset.amountText(result.available()), asset.amountText(result.locked()));
    }

    record Moved(String status, String userId, String asset, String quantity, String available, String locked) {
    }

    record Withdrawn(@JsonUnwrapped Moved moved, String withdrawalId) {
    }

    record Transferred(@JsonUnwrapped Moved moved, String toUserId) {
    }

    record PastTransfer(
        String transferId, String transferType, String transferStatus, String asset, String quantity,
        @OrNull String withdrawalId, long timestamp, @OrMissing Boolean isOfMargin, @JsonUnwrapped WithdrawalCost cost) {
    }

    public record Holding(String asset, String available, String locked) {
    }
}
