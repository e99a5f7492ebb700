package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentRows.Address;
import io.bourse.accounts.data.PaymentRows.Limit;
import io.bourse.accounts.data.Refusal;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.custody.WithdrawalAddresses;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import static io.bourse.gateway.business.custody.AssetTerms.amount;
import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.LOGIN;
import static io.bourse.gateway.transport.identity.Access.OPERATE;
import static io.bourse.gateway.transport.identity.Access.WITHDRAW;

/**
 * Withdrawal addresses and daily limits. New addresses are usable after a delay, which protects against stolen keys and
 * sessions.
 */
public final class WithdrawalAddressResource {
    private static final String PATH = "/api/v1/user/addresses";

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;
    private final WithdrawalAddresses addresses;
    private final StrictControls controls;

    public WithdrawalAddressResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final WithdrawalAddresses addresses,
        final StrictControls controls) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.addresses = addresses;
        this.controls = controls;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(PATH, WITHDRAW, many(Saved.class, this::list)),
            Route.post(PATH, LOGIN, one(Saved.class, this::add), Field.text("asset"), Field.text("address"), Field.text("name"),
                Field.text("network"), Field.text("memo")),
            Route.delete(PATH + "/{id}", LOGIN, one(Removed.class, this::remove)),
            Route.post("/api/v1/admin/assets/{symbol}/withdrawal-limit", OPERATE, one(LimitsSet.class, this::limit),
            Field.decimal("per_day"),
                Field.decimal("approval_above"), Field.decimal("deposit_approval_above"), Field.decimal("transfer_step")),
            Route.get("/api/v1/admin/withdrawal-limits", INSPECT, many(Limits.class, this::limits)));
    }

    private List<Saved> list(final HttpCall call) {
        return registry.list(Address.class, Index.ADDRESS.path(call.principal().user().userId()))
            .stream().map(WithdrawalAddressResource::text).toList();
    }

    private Saved add(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        final Parameters it = call.parameters();
        return text(addresses.add(call.principal().user().userId(), asset, it.required("address"), it.text("name", ""),
            it.text("network"), it.text("memo")));
    }

    private Removed remove(final HttpCall call) {
        final long addressId = id(call.parameters().required("id"));
        registry.execute(new Command.RemoveAddress(call.principal().user().userId(), addressId));
        return new Removed("Removed Address", Long.toString(addressId));
    }

    private LimitsSet limit(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("symbol"));
        final Parameters given = call.parameters();
        final Command.SetLimit changes = new Command.SetLimit(asset.assetId(), amount(given, asset, "per_day"),
            amount(given, asset, "approval_above"), amount(given, asset, "deposit_approval_above"),
            amount(given, asset, "transfer_step"));
        if (changes.perDay() == null && changes.approvalAbove() == null && changes.depositApprovalAbove() == null &&
            changes.transferStep() == null) {
            throw RequestCode.MISSING_FIELD.error("Give per_day, approval_above, deposit_approval_above or transfer_step.");
        }
        final Map<?, ?> before = Json.convert(text(asset, new AssetTerms(cluster, registry, asset).limit()), Map.class);
        before.forEach((name, value) -> call.was(name.toString(), value));
        controls.execute(call, changes);
        return new LimitsSet("Set Withdrawal Limit", text(asset, new AssetTerms(cluster, registry, asset).limit()));
    }

    private List<Limits> limits(final HttpCall call) {
        return registry.list(Limit.class, Index.LIMIT.path()).stream().sorted(Comparator.comparing(Limit::asset))
            .map(limit -> text(catalogue.asset(limit.asset()), limit)).toList();
    }

    private static Limits text(final Asset asset, final Limit limit) {
        final Function<Long, String> text = amount -> amount == null ? null : asset.amountText(amount);
        return new Limits(asset.symbol(), text.apply(limit.perDay()), text.apply(limit.approvalAbove()),
            text.apply(limit.depositApprovalAbove()), text.apply(limit.transferStep()));
    }

    /** Parses the id of an address; 404 if the text is not one. */
    static long id(final String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw Refusals.of(Refusal.UNKNOWN_ADDRESS);
        }
        return Long.parseLong(text);
    }

    private static Saved text(final Address address) {
        return new Saved(Long.toString(address.addressId()), address.asset(), address.address(), address.name(),
            address.usable().toEpochMilli(), address.network(), address.memo());
    }

    record Saved(
        String addressId, String asset, String address, String name, long usable, @OrMissing String network,
        @OrMissing String memo) {
    }

    record Removed(String status, String addressId) {
    }

    record Limits(
        String asset, @OrNull String perDay, @OrNull String approvalAbove, @OrNull String depositApprovalAbove,
        @OrNull String transferStep) {
    }

    record LimitsSet(String status, @JsonUnwrapped Limits limits) {
    }
}
