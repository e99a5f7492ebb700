package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.api.rest.WalletResponses.Deposit;
import io.bourse.gateway.api.rest.WalletResponses.Network;
import io.bourse.gateway.api.rest.WalletResponses.Payout;
import io.bourse.gateway.business.custody.Custody;
import io.bourse.gateway.business.custody.NetworkTerms;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.persistence.query.WalletHistory;
import io.bourse.schema.ResultCode;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.WITHDRAW;

/** The networks, and the caller's deposits and withdrawals with the state of their payment. */
public final class NetworkResource {
    private static final int ROWS = 100;
    private static final int ROWS_MAX = 1_000;

    private final Catalogue catalogue;
    private final Registry registry;
    private final Custody custody;

    public NetworkResource(final Catalogue catalogue, final Registry registry, final Custody custody) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.custody = custody;
    }

    public List<Route> routes() {
        final Field asset = Field.text("asset");
        final Field[] page = {asset, Field.integer("before_time"), Field.integer("offset"), Field.integer("limit")};
        return List.of(
            Route.get("/api/v1/networks", PUBLIC, many(Network.class, call -> networks())),
            Route.get("/api/v1/user/deposit-address", READ, one(Address.class, this::address), asset, Field.text("network")),
            Route.get("/api/v1/user/deposits", READ, many(Deposit.class, call ->
                custody.history().deposits(query(call)).stream().map(row -> Deposit.of(asset(row.asset()), row)).toList()), page),
            Route.get("/api/v1/user/withdrawals", READ, many(OwnPayout.class, this::withdrawals), page),
            Route.delete("/api/v1/user/withdrawals/{id}", WITHDRAW, one(Finished.class, this::cancel)));
    }

    private List<OwnPayout> withdrawals(final HttpCall call) {
        final List<Row.Payout> rows = custody.history().payouts(query(call));
        final Map<Long, String> reasons = registry
            .list(Row.Rejection.class, Index.REJECTION.path(call.principal().user().userId())).stream()
            .collect(Collectors.toMap(Row.Rejection::withdrawalId, Row.Rejection::reason));
        return rows.stream().map(row -> {
            final String reason = row.status() == PaymentState.REJECTED ? reasons.get(row.withdrawalId()) : null;
            final boolean isCancelled = Row.Rejection.BY_OWNER.equals(reason);
            return new OwnPayout(Payout.of(asset(row.asset()), row), row.isCancellable(), isCancelled,
                isCancelled ? null : reason, asset(row.asset()).amountText(row.amount() - row.fee()));
        }).toList();
    }

    private Finished cancel(final HttpCall call) {
        final long id = withdrawalId(call);
        registry.execute(new Command.CancelWithdrawal(call.principal().user().userId(), id));
        return new Finished("Cancelled Withdrawal", Long.toString(id));
    }

    private List<Network> networks() {
        final NetworkTerms terms = NetworkTerms.read(registry);
        return terms.all().stream().map(row -> Network.of(asset(row.asset()), row, terms.withdrawalMax(row))).toList();
    }

    private Address address(final HttpCall call) {
        final Asset asset = asset(call.parameters().required("asset"));
        final Row.DepositAddress own = custody.depositAddress(call.principal(), asset, call.parameters().text("network"));
        return new Address(asset.symbol(), own.network(), own.address());
    }

    private WalletHistory.Query query(final HttpCall call) {
        final Parameters parameters = call.parameters();
        return new WalletHistory.Query(call.principal().accountId(),
            parameters.text("asset") == null ? null : asset(parameters.text("asset")).symbol(), List.of(), Instant.EPOCH,
            Custody.time(parameters.number("before_time", Long.MAX_VALUE)),
            (int) Math.min(parameters.number("offset", 0), Integer.MAX_VALUE), parameters.count("limit", ROWS, ROWS_MAX));
    }

    private Asset asset(final String symbol) {
        return catalogue.asset(symbol);
    }

    public static long withdrawalId(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!id.matches("[1-9][0-9]{0,17}")) {
            throw RequestErrors.of(ResultCode.UNKNOWN_WITHDRAWAL);
        }
        return Long.parseLong(id);
    }

    public record Finished(String status, String withdrawalId) {
    }

    record Address(String asset, String network, String address) {
    }

    record OwnPayout(
        @JsonUnwrapped Payout payout, boolean isCancellable, boolean isCancelled, @OrMissing String reason, String netQuantity) {
    }
}
