package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Command;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.business.consent.Consents;
import io.bourse.gateway.business.listings.ListingFields;
import io.bourse.gateway.business.listings.MarketBounds;
import io.bourse.gateway.business.listings.PriceProtection;
import io.bourse.gateway.business.listings.SpotListing;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.marketdata.MarketFields;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.ResultCode;
import io.bourse.wire.PackedAscii;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.business.listings.ListingFields.PPM_MAX;
import static io.bourse.gateway.business.listings.ListingFields.bounded;
import static io.bourse.gateway.business.listings.ListingFields.effectiveNs;
import static io.bourse.gateway.business.listings.ListingFields.instrumentState;
import static io.bourse.gateway.business.listings.ListingFields.makerFeePpm;
import static io.bourse.gateway.business.listings.ListingFields.symbol;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Routes of operators for markets, totals and the state of the engine. */
public final class AdminResource {
    private static final int FEE_TIER_MAX = 7;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;
    private final Consents consents;

    public AdminResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final Consents consents) {
        this.registry = registry;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.consents = consents;
    }

    public List<Route> routes() {
        return List.of(
            Route.post("/api/v1/admin/markets", OPERATE, one(Changed.class, this::defineMarket), Field.text("symbol"),
                Field.text("base"), Field.text("quote"), Field.decimal("tick_size"), Field.decimal("step_size"),
                Field.decimal("min_quantity"), Field.decimal("max_quantity"), Field.decimal("max_price"),
                Field.decimal("min_notional"), Field.decimal("max_notional"), Field.decimal("maker_fee_ppm"),
                Field.integer("taker_fee_ppm"), Field.integer("price_range_bps"), Field.integer("price_band_bps"),
                Field.text("price_band_mode"), Field.decimal("reference_price"), Field.integer("reference_window_ms"),
                Field.text("state"), PriceProtection.waiver()),
            Route.delete("/api/v1/admin/markets/{symbol}", OPERATE, one(Changed.class, this::removeMarket)),
            Route.post("/api/v1/admin/markets/{symbol}/state", OPERATE, one(Changed.class, this::changeState),
                Field.text("state")),
            Route.post("/api/v1/admin/markets/{symbol}/rules", OPERATE, one(Changed.class, this::changeRules),
                Field.integer("effective_time"),
                Field.decimal("tick_size"), Field.decimal("step_size"), Field.decimal("min_quantity"),
                Field.decimal("max_quantity"), Field.decimal("min_notional"), Field.decimal("max_notional"),
                Field.decimal("maker_fee_ppm"), Field.integer("taker_fee_ppm"), Field.integer("price_range_bps"),
                Field.integer("price_band_bps"), Field.text("price_band_mode"), Field.integer("reference_window_ms"),
                Field.integer("interruption_ms"), Field.decimal("max_price"), PriceProtection.waiver()),
            Route.post("/api/v1/admin/markets/{symbol}/reference-price", OPERATE, one(Changed.class, this::setReferencePrice),
                Field.decimal("price")),
            Route.post("/api/v1/admin/markets/{symbol}/fees", OPERATE, one(Fees.class, this::setFees), Field.integer("fee_tier"),
                Field.decimal("maker_fee_ppm"), Field.integer("taker_fee_ppm")),
            Route.post("/api/v1/admin/markets/{symbol}/fees-in-quote", OPERATE, one(Changed.class, this::moveFeesToQuote))
                .optionalBody(),
            Route.get("/api/v1/admin/totals", INSPECT, one(Totals.class, this::totals), Field.text("asset")),
            Route.get("/api/v1/admin/state", OPERATE, one(EngineState.class, this::state)));
    }

    private Changed defineMarket(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final String symbol = symbol(parameters, "[A-Z0-9_]{1," + PackedAscii.SYMBOL_MAX_LENGTH + "}");
        final Asset base = catalogue.asset(parameters.required("base"));
        final Asset quote = catalogue.asset(parameters.required("quote"));
        SpotListing.checkSymbol(catalogue, symbol, base, quote);
        final OperatorRequests.InstrumentDefinition definition = SpotListing.definition(parameters, symbol, base, quote);
        if (isProduction(cluster)) {
            PriceProtection.require(parameters);
        }
        final Outcome outcome = cluster.operator().defineInstrument(definition).join();
        if (outcome.code() == ResultCode.INVALID_DEFINITION) {
            final MarketBounds bounds =
                new MarketBounds(SpotListing.market(definition, base, quote), definition.maxPriceTicks(), Map.of());
            bounds.check(parameters.text("max_price") != null);
            bounds.checkReference(definition.band().referencePriceTicks());
        }
        final Changed response = done(outcome, "Defined Market", symbol);
        catalogue.awaitInstrument(outcome.instrumentId());
        return response;
    }

    private Changed removeMarket(final HttpCall call) {
        final Instrument instrument = catalogue.instrument(call.parameters().required("symbol"));
        final Outcome outcome = cluster.operator().removeInstrument(instrument.instrumentId()).join();
        if (outcome.code() == ResultCode.INVALID_STATE) {
            throw TradingCode.INVALID_STATE.error(
                "Only a market that has never accepted an order can be removed; set the state DELISTED.");
        }
        final Changed response = done(outcome, "Removed Market", instrument.symbol());
        catalogue.removeInstrument(instrument.instrumentId());
        return response;
    }

    private Changed changeState(final HttpCall call) {
        final InstrumentState state = instrumentState(call.parameters().required("state"));
        final Instrument instrument = catalogue.instrument(call.parameters().required("symbol"));
        call.was("state", instrument.state().name());
        consents.changeState(call, instrument, state);
        final Outcome outcome = cluster.operator().setInstrumentState(instrument.instrumentId(), state).join();
        return done(outcome, "Changed State", instrument.symbol());
    }

    private Changed changeRules(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final Instrument instrument = catalogue.instrument(parameters.required("symbol"));
        final Map<String, Object> before = MarketFields.of(instrument);
        final Map<InstrumentRule, Long> rules = new EnumMap<>(InstrumentRule.class);
        for (final InstrumentRule rule : InstrumentRule.values()) {
            if (parameters.text(rule.field()) != null) {
                rules.put(rule, ListingFields.rule(rule, parameters, instrument));
                call.was(rule.field(), before.get(rule.field()));
            }
        }
        if (isProduction(cluster)) {
            PriceProtection.require(parameters);
        }
        final long effectiveNs = effectiveNs(parameters);
        consents.changeRules(call, instrument, rules.getOrDefault(InstrumentRule.MAKER_FEE_PPM, 0L),
            rules.getOrDefault(InstrumentRule.TAKER_FEE_PPM, 0L));
        final Outcome outcome = parameters.text("max_price") == null
            ? change(instrument, effectiveNs, rules) : changeWithMaxPrice(call, instrument, rules);
        final String status = effectiveNs > outcome.timestampNs() ? "Announced Rules" : "Changed Rules";
        return done(outcome, status, instrument.symbol());
    }

    private Outcome change(final Instrument instrument, final long effectiveNs, final Map<InstrumentRule, Long> rules) {
        final Outcome outcome =
            cluster.operator().changeInstrument(instrument.instrumentId(), effectiveNs, rules).join();
        if (outcome.code() == ResultCode.INVALID_DEFINITION) {
            new MarketBounds(instrument, instrument.maxPriceTicks(), rules).check(false);
        }
        return outcome;
    }

    private Outcome changeWithMaxPrice(final HttpCall call, final Instrument instrument, final Map<InstrumentRule, Long> rules) {
        if (call.parameters().text("effective_time") != null) {
            throw TradingCode.INVALID_DEFINITION.error("The field max_price changes at once: leave out effective_time.");
        }
        final long maxTicks =
            call.parameters().units(TradingCode.INVALID_DEFINITION, "max_price", instrument::parsePrice);
        call.was("max_price", instrument.priceText(instrument.maxPriceTicks()));
        final Outcome outcome = cluster.operator().changeMaxPrice(instrument.instrumentId(), maxTicks, rules).join();
        if (outcome.code() == ResultCode.INVALID_DEFINITION) {
            new MarketBounds(instrument, maxTicks, rules).check(true);
        } else if (outcome.code() == ResultCode.PRICE_ABOVE_MAXIMUM) {
            throw TradingCode.INVALID_DEFINITION.error("The field max_price must be at least " +
                instrument.priceText(outcome.lowestMaxPriceTicks()) + ", the higher of the last price and the reference price.");
        }
        return outcome;
    }

    private Changed setReferencePrice(final HttpCall call) {
        final Instrument instrument = catalogue.instrument(call.parameters().required("symbol"));
        final long priceTicks = OrderForm.price(new BigDecimal(call.parameters().required("price")), instrument);
        final Outcome outcome = cluster.operator().setReferencePrice(instrument.instrumentId(), priceTicks).join();
        return done(outcome, "Set Reference Price", instrument.symbol());
    }

    private Fees setFees(final HttpCall call) {
        final Parameters parameters = call.parameters();
        for (final String name : List.of("fee_tier", "maker_fee_ppm", "taker_fee_ppm")) {
            parameters.required(name);
        }
        final int feeTier = bounded(parameters, "fee_tier", FEE_TIER_MAX);
        final int makerFeePpm = makerFeePpm(parameters);
        final int takerFeePpm = bounded(parameters, "taker_fee_ppm", PPM_MAX);
        final Instrument instrument = catalogue.instrument(parameters.required("symbol"));
        if (feeTier == 0) {
            call.was("maker_fee_ppm", instrument.makerFeePpm());
            call.was("taker_fee_ppm", instrument.takerFeePpm());
        }
        consents.changeRules(call, instrument, makerFeePpm, takerFeePpm);
        awaitOk(cluster.operator().setFeeRates(instrument.instrumentId(), feeTier, makerFeePpm, takerFeePpm));
        return new Fees("Set Fees", instrument.symbol(), feeTier, makerFeePpm, takerFeePpm);
    }

    private Changed moveFeesToQuote(final HttpCall call) {
        final Instrument instrument = catalogue.instrument(call.parameters().required("symbol"));
        final boolean isMoved = registry.execute(new Command.MoveFeesToQuote(instrument.instrumentId(), false)).wereUnsafe();
        return new Changed(isMoved ? "Moved Fees" : "Changed Nothing", instrument.symbol(), instrument.instrumentId());
    }

    private Totals totals(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        final var totals = cluster.assetTotals(asset.assetId()).join();
        RequestErrors.requireOk(totals.code());
        return new Totals(asset.symbol(), asset.amountText(totals.accountsTotal()), asset.amountText(totals.feesCollected()),
            asset.amountText(totals.depositsTotal()), asset.amountText(totals.withdrawalsTotal()),
            totals.accountsTotal() + totals.feesCollected() == totals.depositsTotal() - totals.withdrawalsTotal(),
            totals.eventSequence());
    }

    private EngineState state(final HttpCall call) {
        final var state = cluster.stateHash().join();
        return new EngineState(String.format("%016x", state.stateHash()), state.eventSequence(), state.logPosition(),
            state.openOrderCount(), state.accountCount());
    }

    /** An exchange whose kind is not declared yet may become one. */
    static boolean isProduction(final ClusterRequests cluster) {
        return cluster.exchangeKind().join() != ExchangeKind.DEMO;
    }

    static Changed done(final Outcome outcome, final String status, final String symbol) {
        RequestErrors.requireOk(outcome.code());
        return new Changed(status, symbol, outcome.instrumentId());
    }

    record Changed(String status, String symbol, long marketId) {
    }

    record Fees(String status, String symbol, int feeTier, int makerFeePpm, int takerFeePpm) {
    }

    record Totals(
        String asset, String accountsTotal, String feesCollected, String depositsTotal, String withdrawalsTotal,
        boolean isBalanced, long eventSequence) {
    }

    record EngineState(String stateHash, long eventSequence, long logPosition, long openOrderCount, long accountCount) {
    }
}
