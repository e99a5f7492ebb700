package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.trading.books.KlineInterval;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.cache.Inputs;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.limits.OrderCounts;
import io.bourse.gateway.transport.limits.RequestWeights;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.InstrumentState;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Public market data. */
public final class MarketEndpoints {
    /** The engine's limit for an account with its sub-accounts, in one market or in all together. */
    static final int OPEN_ORDERS_MAX = 100_000;
    private static final int DEPTH_LEVELS_MAX = 5_000;
    private static final int ROWS = 500;
    private static final int ROWS_MAX = 1_000;
    /** Coins that fit into 63 bits with nine decimals, as some clients hold amounts. */
    private static final BigDecimal CLIENT_AMOUNT_MAX = BigDecimal.valueOf(Long.MAX_VALUE, 9);

    private final Catalogue catalogue;
    private final MarketDataView marketData;
    private final StoredOrders storedOrders;
    private final History history;
    private final PublicBars publicBars;
    private final boolean isDemo;

    public MarketEndpoints(
        final Catalogue catalogue, final MarketDataView marketData, final StoredOrders storedOrders, final History history,
        final PublicBars publicBars, final boolean isDemo) {
        this.catalogue = catalogue;
        this.marketData = marketData;
        this.storedOrders = storedOrders;
        this.history = history;
        this.publicBars = publicBars;
        this.isDemo = isDemo;
    }

    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /api/v3/ping", new Endpoint(1, null, call -> HttpResponse.ok(Map.of())));
        endpoints.put("GET /api/v3/time",
            new Endpoint(1, null, call -> HttpResponse.ok(Json.object("serverTime", System.currentTimeMillis()))));
        endpoints.put("GET /api/v3/exchangeInfo", Endpoint.shared(20, this::exchangeInfo));
        endpoints.put("GET /api/v3/executionRules", Endpoint.shared(2, call -> HttpResponse.ok(Json.object(
            "symbolRules", instruments(catalogue, call).stream().map(MarketEndpoints::executionRules).toList()))));
        endpoints.put("GET /api/v3/depth", Endpoint.shared(5, this::depth));
        endpoints.put("GET /api/v3/trades", Endpoint.shared(25, this::trades));
        endpoints.put("GET /api/v3/aggTrades", Endpoint.shared(4, this::aggregateTrades));
        endpoints.put("GET /api/v3/historicalTrades", Endpoint.shared(25, this::historicalTrades));
        endpoints.put("GET /api/v3/klines", Endpoint.shared(2, this::klines));
        endpoints.put("GET /api/v3/uiKlines", Endpoint.shared(2, this::klines));
        // Clients also request the markets of inverse futures and shares; there are none.
        for (final String others : List.of("dapi/v1", "sapi/v1/equity/market")) {
            endpoints.put("GET /" + others + "/exchangeInfo",
                new Endpoint(1, null, call -> HttpResponse.ok(Json.object("timezone", "UTC", "symbols", List.of()))));
        }
    }

    /** The symbol as this API writes it, without underscore. */
    static String symbol(final Instrument instrument) {
        return instrument.symbol().replace("_", "").replace(Instrument.PERPETUAL_SUFFIX, "");
    }

    private HttpResponse exchangeInfo(final Call call) {
        final String permissions = call.form().text("permissions");
        final boolean wantsSpot = permissions == null || List.of(permissions.split("\\W+")).contains("SPOT");
        final List<Instrument> instruments = wantsSpot ? instruments(catalogue, call) : List.of();
        final boolean showsSets = call.form().flag("showPermissionSets", true);
        return HttpResponse.ok(Json.object(
            "timezone", "UTC",
            "serverTime", Inputs.clock("serverTime"),
            "rateLimits", List.of(
                LimitTexts.limit("REQUEST_WEIGHT", "MINUTE", 1, RequestWeights.WEIGHT_MAX),
                LimitTexts.limit("ORDERS", "SECOND", 10, OrderCounts.MAX_10S),
                LimitTexts.limit("ORDERS", "DAY", 1, OrderCounts.MAX_DAY)),
            // XChange does not start if this list has an entry.
            "exchangeFilters", List.of(),
            "symbols", instruments.stream().map(instrument -> market(instrument, showsSets)).toList()));
    }

    private Map<String, Object> market(final Instrument instrument, final boolean showsPermissionSets) {
        final int baseDecimals = instrument.base().decimals();
        final int quoteDecimals = instrument.quote().decimals();
        return Json.object(
            "symbol", symbol(instrument),
            "status", status(instrument),
            "baseAsset", instrument.base().symbol(), "baseAssetPrecision", baseDecimals,
            "quoteAsset", instrument.quote().symbol(), "quotePrecision", quoteDecimals, "quoteAssetPrecision", quoteDecimals,
            "baseCommissionPrecision", baseDecimals, "quoteCommissionPrecision", quoteDecimals,
            "orderTypes", List.of("LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT",
                "TAKE_PROFIT_LIMIT"),
            "icebergAllowed", true, "ocoAllowed", true, "otoAllowed", true, "quoteOrderQtyMarketAllowed", true,
            "allowTrailingStop", true, "cancelReplaceAllowed", true, "amendAllowed", true, "pegInstructionsAllowed", true,
            "isSpotTradingAllowed", true, "isMarginTradingAllowed", false,
            "filters", filters(instrument, OPEN_ORDERS_MAX),
            "permissions", List.of("SPOT"), "permissionSets", showsPermissionSets ? List.of(List.of("SPOT")) : List.of(),
            "defaultSelfTradePreventionMode", isDemo ? "NONE" : "EXPIRE_MAKER",
            "allowedSelfTradePreventionModes",
            List.of("NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT"));
    }

    /** A band that refuses orders is a filter instead. */
    private static Map<String, Object> executionRules(final Instrument instrument) {
        final BigDecimal band = BigDecimal.valueOf(instrument.rules().get(InstrumentRule.PRICE_BAND_BASIS_POINTS), 4);
        final boolean isRange = band.signum() > 0 && instrument.rules().get(InstrumentRule.PRICE_BAND_MODE) != 0;
        return Json.object("symbol", symbol(instrument), "rules", !isRange ? List.of() : List.of(Json.object(
            "ruleType", "PRICE_RANGE", "bidLimitMultUp", BigDecimal.ONE.add(band).toPlainString(),
            "askLimitMultDown", BigDecimal.ONE.subtract(band).max(BigDecimal.ZERO).toPlainString())));
    }

    private static String status(final Instrument instrument) {
        return instrument.state() == InstrumentState.TRADING ? "TRADING" :
            instrument.state() == InstrumentState.HALT ? "HALT" : "BREAK";
    }

    private static boolean hasStatus(final Call call, final Instrument instrument) {
        final String wanted = call.form().choice("symbolStatus", "TRADING", "HALT", "BREAK");
        return wanted == null || wanted.equals(status(instrument));
    }

    private static void requireStatus(final Call call, final Instrument instrument) {
        if (!hasStatus(call, instrument)) {
            throw TradingCode.OTHER_STATUS.error("The symbol's status does not match the requested symbolStatus.");
        }
    }

    private static Map<String, Object> lotSize(final String filterType, final Instrument instrument) {
        return Json.object("filterType", filterType, "minQty", Spelling.quantity(instrument, instrument.minQuantityLots()),
            "maxQty", Spelling.quantity(instrument, instrument.maxQuantityLots()), "stepSize",
                Spelling.quantity(instrument, instrument.quantityStepLots()));
    }

    static List<Map<String, Object>> filters(final Instrument instrument, final int ordersMax) {
        final String minNotional = Spelling.quote(instrument, instrument.minNotional());
        final String maxNotional = Spelling.quote(instrument, instrument.maxNotional());
        final List<Map<String, Object>> filters = new ArrayList<>(List.of(
            Json.object("filterType", "PRICE_FILTER", "minPrice", Spelling.price(instrument, instrument.priceStepTicks()),
                "maxPrice", Spelling.price(instrument, instrument.maxPriceTicks()), "tickSize",
                    Spelling.price(instrument, instrument.priceStepTicks())),
            lotSize("LOT_SIZE", instrument),
            lotSize("MARKET_LOT_SIZE", instrument),
            Json.object("filterType", "MAX_NUM_ORDERS", "maxNumOrders", ordersMax),
            Json.object("filterType", "NOTIONAL", "minNotional", minNotional, "applyMinToMarket", false,
                "maxNotional", maxNotional, "applyMaxToMarket", false, "avgPriceMins", 0),
            Json.object("filterType", "ICEBERG_PARTS", "limit", OrderRules.ICEBERG_SLICES_MAX),
            Json.object("filterType", "TRAILING_DELTA",
                "minTrailingAboveDelta", 1, "maxTrailingAboveDelta", OrderRules.TRAILING_DELTA_MAX,
                "minTrailingBelowDelta", 1, "maxTrailingBelowDelta", OrderRules.TRAILING_DELTA_MAX)));
        final BigDecimal band = BigDecimal.valueOf(instrument.rules().get(InstrumentRule.PRICE_BAND_BASIS_POINTS), 4);
        // A band of the other mode refuses no order.
        if (band.signum() > 0 && instrument.rules().get(InstrumentRule.PRICE_BAND_MODE) == 0) {
            filters.add(Json.object("filterType", "PERCENT_PRICE", "multiplierUp", BigDecimal.ONE.add(band).toPlainString(),
                "multiplierDown", BigDecimal.ONE.subtract(band).max(BigDecimal.ZERO).toPlainString(),
                "avgPriceMins", TimeUnit.MILLISECONDS.toMinutes(instrument.rules().get(InstrumentRule.REFERENCE_WINDOW_MS))));
        }
        // Some clients drop a market with such a maximum, unless they find the older filter. ccxt then reads the maximum there.
        if (new BigDecimal(maxNotional).compareTo(CLIENT_AMOUNT_MAX) > 0) {
            filters.add(Json.object("filterType", "MIN_NOTIONAL", "minNotional", minNotional, "maxNotional", maxNotional,
                "applyToMarket", false, "avgPriceMins", 0));
        }
        return filters;
    }

    private HttpResponse depth(final Call call) {
        final int limit = call.form().limit(100, DEPTH_LEVELS_MAX);
        final Instrument instrument = instrument(call);
        requireStatus(call, instrument);
        return HttpResponse.ok(depth(marketData, instrument, limit));
    }

    static JsonNode depth(final MarketDataView marketData, final Instrument instrument, final int limit) {
        final JsonNode depth = Json.tree(marketData.depth(instrument.symbol(), limit));
        Spelling.levels(instrument, depth.path("bids"));
        Spelling.levels(instrument, depth.path("asks"));
        return depth;
    }

    private HttpResponse trades(final Call call) {
        final int limit = call.form().limit(ROWS, ROWS_MAX);
        final Instrument instrument = instrument(call);
        return HttpResponse.ok(newest(instrument, limit).stream().map(trade -> Json.object(
            "id", trade.path("id"), "price", trade.path("price"), "qty", trade.path("qty"),
            "quoteQty", trade.path("quoteQty"), "time", trade.path("time"),
            "isBuyerMaker", trade.path("isBuyerMaker"), "isBestMatch", true)).toList());
    }

    /** Trades from an id on, or without one the newest; oldest first. */
    private HttpResponse historicalTrades(final Call call) {
        final int limit = call.form().limit(ROWS, ROWS_MAX);
        final long fromId = call.form().number("fromId", 0);
        if (call.form().text("fromId") == null) {
            return trades(call);
        }
        final Instrument instrument = instrument(call);
        ReadYourWrites.await(storedOrders, marketData.appliedEventSequence());
        final var trades = history.tradesFrom(instrument.instrumentId(), fromId, limit);
        return HttpResponse.ok(trades.stream().map(row -> Json.object(
            "id", row.tradeId(), "price", Spelling.price(instrument, row.priceTicks()),
            "qty", Spelling.quantity(instrument, row.quantityLots()), "quoteQty", Spelling.quote(instrument, row.quoteAmount()),
            "time", TimeUnit.NANOSECONDS.toMillis(row.timestampNs()), "isBuyerMaker", row.buyerIsMaker(),
            "isBestMatch", true)).toList());
    }

    /** Trades are not aggregated: each one is returned separately. */
    private HttpResponse aggregateTrades(final Call call) {
        final int limit = call.form().limit(ROWS, ROWS_MAX);
        final long fromNs = PastEndpoints.fromNs(call);
        final long toNs = PastEndpoints.toNs(call);
        final boolean isFromStart = call.form().text("fromId") != null || call.form().text("startTime") != null;
        final long fromId = call.form().number("fromId", 0);
        final Instrument instrument = instrument(call);
        if (!isFromStart && toNs == Long.MAX_VALUE) {
            return HttpResponse.ok(newest(instrument, limit).stream().map(trade -> aggregate(trade.path("id"),
                trade.path("price"), trade.path("qty"), trade.path("time"), trade.path("isBuyerMaker"))).toList());
        }
        final int instrumentId = instrument.instrumentId();
        ReadYourWrites.await(storedOrders, marketData.appliedEventSequence());
        final long firstId = fromNs == 0 ? fromId : Math.max(fromId, history.firstTradeId(instrumentId, fromNs));
        final List<History.TradeRow> rows = isFromStart ? history.tradesFrom(instrumentId, firstId, limit) :
            history.trades(instrumentId, history.firstTradeId(instrumentId, toNs + 1), limit).reversed();
        return HttpResponse.ok(rows.stream().filter(row -> row.timestampNs() <= toNs)
            .map(row -> aggregate(row.tradeId(), Spelling.price(instrument, row.priceTicks()),
                Spelling.quantity(instrument, row.quantityLots()), TimeUnit.NANOSECONDS.toMillis(row.timestampNs()),
                row.buyerIsMaker())).toList());
    }

    private static Map<String, Object> aggregate(
        final Object id, final Object price, final Object quantity, final Object timeMs, final Object buyerIsMaker) {
        return Json.object(
            "a", id, "p", price, "q", quantity, "f", id, "l", id, "T", timeMs, "m", buyerIsMaker, "M", true);
    }

    /** The newest trades, oldest first. */
    private List<JsonNode> newest(final Instrument instrument, final int limit) {
        final List<JsonNode> trades = new ArrayList<>();
        for (final JsonNode trade : Json.tree(marketData.trades(instrument.symbol(), limit, Long.MAX_VALUE))) {
            trades.addFirst(((ObjectNode) trade).put("price", Spelling.price(instrument, trade.path("price").asString()))
                .put("qty", Spelling.quantity(instrument, trade.path("qty").asString()))
                .put("quoteQty", Spelling.padded(trade.path("quoteQty").asString(), instrument.quote().decimals())));
        }
        return trades;
    }

    private HttpResponse klines(final Call call) {
        requireUtc(call);
        final String interval = KlineInterval.parse(call.form().required("interval"), false);
        final int limit = call.form().limit(ROWS, call.product() == Product.SPOT ? ROWS_MAX : FuturesMarketEndpoints.CANDLES_MAX);
        final long fromMs = call.form().text("startTime") == null ? 0 : Math.max(1, call.form().timeMs("startTime", 0));
        final long toMs = Math.min(call.form().timeMs("endTime", Long.MAX_VALUE - 1), System.currentTimeMillis()) + 1;
        final Instrument instrument = instrument(call);
        return HttpResponse.ok(
            publicBars.klines(instrument, interval, fromMs, toMs, limit).stream().map(bar -> List.of(
                bar.startMs(), Spelling.price(instrument, bar.openTicks()), Spelling.price(instrument, bar.highTicks()),
                Spelling.price(instrument, bar.lowTicks()), Spelling.price(instrument, bar.closeTicks()),
                Spelling.quantity(instrument, bar.volumeLots()), bar.endMs() - 1, Spelling.quote(instrument, bar.quoteVolume()),
                bar.tradeCount(), Spelling.quantity(instrument, bar.takerBuyLots()),
                    Spelling.quote(instrument, bar.takerBuyQuote()),
                "0")).toList());
    }

    /** The requested instruments, or all. */
    static List<Instrument> instruments(final Catalogue catalogue, final Call call) {
        final List<String> symbols = call.form().symbols();
        if (symbols.isEmpty()) {
            catalogue.refreshIfIncomplete();
        }
        final List<Instrument> instruments = symbols.isEmpty() ?
            call.product().all(catalogue) : symbols.stream().map(symbol -> call.product().instrument(catalogue, symbol)).toList();
        if (call.form().text("symbol") != null) {
            requireStatus(call, instruments.getFirst());
        }
        return instruments.stream().filter(instrument -> hasStatus(call, instrument)).toList();
    }

    /** Refuses other time zones: days and weeks always begin in UTC. */
    static void requireUtc(final Call call) {
        final String timeZone = call.form().text("timeZone");
        if (timeZone != null && !timeZone.matches("[+-]?0{1,2}(:00)?")) {
            throw RequestCode.BAD_NUMBER.error("Only timeZone '0' is possible here.");
        }
    }

    private Instrument instrument(final Call call) {
        return call.instrument(catalogue);
    }
}
