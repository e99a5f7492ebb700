package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.listings.ListingFields;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.ResultCode;
import io.bourse.wire.PackedAscii;

import java.math.BigDecimal;
import java.util.List;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.OPERATE;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;

/** Defines and removes assets, and says what can be held and moved of one. */
public final class AssetResource {
    private static final int DECIMALS_MAX = 18;
    /** Enough for tick x step of all markets of large venues. */
    private static final int FINE_DECIMALS = 10;
    /** Enough for most markets, and for a supply of 46 billion coins. */
    private static final int USUAL_DECIMALS = 8;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;

    public AssetResource(final ClusterRequests cluster, final Catalogue catalogue, final Registry registry) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/assets/{symbol}", PUBLIC, one(Terms.class, call -> terms(named(call)))),
            Route.post("/api/v1/admin/assets", OPERATE, one(Defined.class, this::define), Field.text("symbol"),
            Field.integer("decimals"),
                Field.integer("chain_decimals"), Field.decimal("expected_supply")),
            Route.delete("/api/v1/admin/assets/{symbol}", OPERATE, one(Removed.class, this::remove)));
    }

    private Defined define(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final String symbol = ListingFields.symbol(parameters, "[A-Z0-9]{1,12}");
        final int chainDecimals = decimals(parameters, parameters.text("chain_decimals") == null ? "decimals" : "chain_decimals");
        final int decimals = ledgerDecimals(parameters, symbol);
        final long step = BigDecimal.ONE.movePointRight(Math.max(0, decimals - chainDecimals)).longValueExact();
        final long assetId = registry
            .execute(new Command.DefineAsset(PackedAscii.pack(symbol, 0), PackedAscii.pack(symbol, 1), decimals, step))
            .id();
        final Asset asset = new Asset((int) assetId, symbol, decimals);
        catalogue.add(asset);
        return new Defined("Defined Asset", terms(asset));
    }

    /** Those that are given, or the most with which the exchange can hold the expected supply. */
    private static int ledgerDecimals(final Parameters parameters, final String symbol) {
        final String text = parameters.text("expected_supply", "0");
        if (!text.matches("[0-9]{1,40}([.][0-9]{1,18})?")) {
            throw TradingCode.INVALID_DEFINITION.error("The field expected_supply must be a number of coins.");
        }
        final BigDecimal supply = new BigDecimal(text);
        final boolean isGiven = parameters.text("decimals") != null;
        int decimals = isGiven ? decimals(parameters, "decimals") : supply.signum() > 0 ? FINE_DECIMALS : USUAL_DECIMALS;
        while (supply.compareTo(BigDecimal.valueOf(AssetTerms.EXCHANGE_HOLDING_MAX, decimals)) > 0) {
            if (isGiven || decimals == 0) {
                throw TradingCode.INVALID_DEFINITION.error("The expected_supply is too large for " + decimals +
                    " decimals. " + AssetTerms.exchangeHolding(new Asset(0, symbol, decimals)) +
                    (isGiven ? " Give chain_decimals in place of decimals." : " List a multiple of the coin."));
            }
            decimals--;
        }
        return decimals;
    }

    private static int decimals(final Parameters parameters, final String name) {
        parameters.required(name);
        final long decimals = parameters.number(name, 0);
        if (decimals > DECIMALS_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The field " + name + " must be 0 to " + DECIMALS_MAX + ".");
        }
        return (int) decimals;
    }

    private Removed remove(final HttpCall call) {
        final Asset asset = named(call);
        call.was("decimals", asset.decimals());
        try {
            registry.execute(new Command.RemoveAsset(asset.assetId()));
        } catch (final RefusedException refused) {
            throw refused.code() != ResultCode.INVALID_STATE ? refused : TradingCode.INVALID_STATE.error(
                "Only an asset that was never deposited, and that no market names, can be removed.");
        }
        catalogue.removeAsset(asset.assetId());
        return new Removed("Removed Asset", asset.symbol(), asset.assetId());
    }

    private Asset named(final HttpCall call) {
        return catalogue.asset(call.parameters().required("symbol"));
    }

    private Terms terms(final Asset asset) {
        final AssetTerms terms = new AssetTerms(cluster, registry, asset);
        return new Terms(asset.symbol(), asset.assetId(), asset.decimals(), asset.amountText(terms.limit().step()),
            asset.amountText(terms.userHoldingMax()), asset.amountText(AssetTerms.EXCHANGE_HOLDING_MAX));
    }

    record Terms(
        String symbol, int assetId, int decimals, String transferStep, String maxUserHolding, String maxExchangeHolding) {
    }

    record Defined(String status, @JsonUnwrapped Terms terms) {
    }

    record Removed(String status, String symbol, int assetId) {
    }
}
