package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.Mark;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualTerm;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.books.KlineInterval;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.cache.Inputs;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.limits.OrderCounts;
import io.bourse.gateway.transport.limits.RequestWeights;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.database.MarkSeries;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.History;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The public routes of {@code /fapi}. They are added after those of spot, whose books, trades and tickers they share. */
public final class FuturesMarketEndpoints {
    /** What Binance gives as the delivery date of a perpetual. */
    static final long NEVER_MS = 4_133_404_800_000L;
    static final int CANDLES_MAX = 1_500;

    private final Catalogue catalogue;
    private final Futures futures;
    private final MarketDataView marketData;
    private final History history;
    private final PublicBars publicBars;

    public FuturesMarketEndpoints(
        final Catalogue catalogue, final Futures futures, final MarketDataView marketData, final History history,
        final PublicBars publicBars) {
        this.catalogue = catalogue;
        this.futures = futures;
        this.marketData = marketData;
        this.history = history;
        this.publicBars = publicBars;
    }

    /** Adds its routes. */
    public void addTo(final Map<String, Endpoint> endpoints) {
        for (final String name : List.of("ping", "time", "klines", "ticker/24hr")) {
            endpoints.put("GET /fapi/v1/" + name, endpoints.get("GET /api/v3/" + name));
        }
        share(endpoints, trade -> trade.put("isRPITrade", false), "trades", "historicalTrades");
        share(endpoints, trade -> trade.set("nq", trade.get("q")), "aggTrades");
        share(endpoints, ticker -> ticker.put("time", Inputs.clock("time")), "ticker/price", "ticker/bookTicker");
        endpoints.put("GET /fapi/v2/ticker/price", endpoints.get("GET /fapi/v1/ticker/price"));
        final Endpoint klines = endpoints.get("GET /api/v3/klines");
        endpoints.put("GET /fapi/v1/continuousKlines", Endpoint.shared(klines.weight(), call -> {
            call.form().choice("contractType", "PERPETUAL");
            return klines.handler().handle(call.with(call.form().with("symbol", call.form().required("pair"))));
        }));
        endpoints.put("GET /fapi/v1/insuranceBalance", new Endpoint(1, null, this::insurance));
        endpoints.put("GET /fapi/v1/exchangeInfo", new Endpoint(1, null, this::exchangeInfo));
        endpoints.put("GET /fapi/v1/depth", Endpoint.shared(5, this::depth));
        endpoints.put("GET /fapi/v1/premiumIndex", new Endpoint(1, null, this::premiumIndex));
        endpoints.put("GET /fapi/v1/openInterest", new Endpoint(1, null, this::openInterest));
        endpoints.put("GET /fapi/v1/fundingInfo", new Endpoint(1, null, call -> HttpResponse.ok(each(call, this::fundingInfo))));
        endpoints.put("GET /fapi/v1/fundingRate", new Endpoint(5, null, this::fundingRates));
        endpoints.put("GET /fapi/v1/markPriceKlines", Endpoint.shared(5, call -> candles(call, "symbol", MarkSeries.MARK)));
        endpoints.put("GET /fapi/v1/indexPriceKlines", Endpoint.shared(5, call -> candles(call, "pair", MarkSeries.INDEX)));
        endpoints.put("GET /fapi/v1/premiumIndexKlines",
            Endpoint.shared(5, call -> candles(call, "symbol", MarkSeries.PREMIUM)));
        endpoints.put("GET /fapi/v1/leverageBracket", new Endpoint(1, Scope.READ, call ->
            HttpResponse.ok(each(call, this::brackets))));
    }

    /** Serves routes of spot, with the fields that futures add to the response or to each of its entries. */
    private static void share(final Map<String, Endpoint> endpoints, final Consumer<ObjectNode> addition, final String... names) {
        for (final String name : names) {
            final Endpoint spot = endpoints.get("GET /api/v3/" + name);
            endpoints.put("GET /fapi/v1/" + name, Endpoint.shared(spot.weight(), call -> {
                final JsonNode body = Json.tree(new String(spot.handler().handle(call).body(), StandardCharsets.UTF_8));
                (body.isArray() ? body : List.of(body)).forEach(entry -> addition.accept((ObjectNode) entry));
                return HttpResponse.ok(body);
            }));
        }
    }

    static String status(final Instrument it) {
        return switch (it.state()) {
            case TRADING -> "TRADING";
            case DELISTED -> "CLOSE";
            default -> "PENDING_TRADING";
        };
    }

    /** The rows from the start time if there is one, and otherwise the newest. */
    static FuturesHistory.Window window(final Call call, final int limit, final int limitMax) {
        return new FuturesHistory.Window(PastEndpoints.fromNs(call), PastEndpoints.toNs(call),
            call.form().text("startTime") != null, call.form().limit(limit, limitMax));
    }

    static <T> List<T> oldestFirst(final List<T> rows, final FuturesHistory.Window window) {
        return window.isOldestFirst() ? rows : rows.reversed();
    }

    private List<Map<String, Object>> each(final Call call, final BiFunction<Instrument, Perpetual, Map<String, Object>> fields) {
        return MarketEndpoints.instruments(catalogue, call).stream().map(it -> {
            final Map<String, Object> object = Json.object("symbol", MarketEndpoints.symbol(it));
            object.putAll(fields.apply(it, futures.market(it)));
            return object;
        }).toList();
    }

    private HttpResponse exchangeInfo(final Call call) {
        final List<Map<String, Object>> symbols = each(call, FuturesMarketEndpoints::market);
        return HttpResponse.ok(Json.object("timezone", "UTC", "serverTime", System.currentTimeMillis(), "futuresType",
            "U_MARGINED",
            "rateLimits", List.of(LimitTexts.limit("REQUEST_WEIGHT", "MINUTE", 1, RequestWeights.WEIGHT_MAX),
                LimitTexts.limit("ORDERS", "SECOND", 10, OrderCounts.MAX_10S)),
            "exchangeFilters", List.of(), "symbols", symbols, "assets", catalogue.marginAssets().stream()
                .map(it -> Json.object("asset", it.symbol(), "marginAvailable", true, "autoAssetExchange", "0"))
                .toList()));
    }

    private static Map<String, Object> market(final Instrument it, final Perpetual market) {
        final PerpetualTerms.Bracket first = market.terms().brackets().getFirst();
        final String range = BigDecimal.valueOf(it.priceRangeBasisPoints(), 4).toPlainString();
        return Json.object("pair", MarketEndpoints.symbol(it), "contractType", "PERPETUAL", "deliveryDate", NEVER_MS,
            "onboardDate", 0, "status", status(it), "settlePlan", 0,
            "maintMarginPercent", BigDecimal.valueOf(first.maintenancePpm(), 4).toPlainString(),
            "requiredMarginPercent", BigDecimal.valueOf(1_000_000 / first.leverageMax(), 4).toPlainString(),
            "baseAsset", it.base().symbol(), "quoteAsset", it.quote().symbol(), "marginAsset", it.quote().symbol(),
            "pricePrecision", new BigDecimal(it.tickSizeText()).scale(),
            "quantityPrecision", new BigDecimal(it.stepSizeText()).scale(), "baseAssetPrecision", it.base().decimals(),
            "quotePrecision", it.quote().decimals(), "underlyingType", "COIN", "underlyingSubType", List.of(),
            "liquidationFee", BigDecimal.valueOf(market.terms().values().get(PerpetualTerm.LIQUIDATION_FEE_PPM), 6)
                .toPlainString(),
            "marketTakeBound", range, "triggerProtect", range, "filters", filters(it),
            "orderTypes", List.of(FuturesOrderType.values()), "timeInForce", List.of("GTC", "IOC", "FOK", "GTX", "GTD"));
    }

    private static List<Map<String, Object>> filters(final Instrument it) {
        final List<Map<String, Object>> filters = MarketEndpoints.filters(it, MarketEndpoints.OPEN_ORDERS_MAX);
        filters.removeIf(filter -> !Set.of("PRICE_FILTER", "LOT_SIZE", "MARKET_LOT_SIZE", "PERCENT_PRICE")
            .contains(filter.get("filterType")));
        filters.stream().filter(filter -> filter.containsKey("multiplierUp")).forEach(band -> band.put("multiplierDecimal", "4"));
        filters.add(Json.object("filterType", "MAX_NUM_ORDERS", "limit", MarketEndpoints.OPEN_ORDERS_MAX));
        filters.add(Json.object("filterType", "MIN_NOTIONAL", "notional", it.quoteText(it.minNotional())));
        return filters;
    }

    private HttpResponse depth(final Call call) {
        final ObjectNode depth = (ObjectNode) MarketEndpoints.depth(marketData, call.instrument(catalogue),
            call.form().limit(500, 1_000));
        return HttpResponse.ok(depth.put("E", Inputs.clock("E")).put("T", Inputs.clock("T")));
    }

    private HttpResponse premiumIndex(final Call call) {
        final List<Map<String, Object>> all = each(call, (it, market) -> {
            final Mark mark = market.mark();
            final String index = Spelling.price(it, mark.indexTicks());
            // Despite its name, Binance's lastFundingRate is the estimate for the next round.
            return Json.object("markPrice", Spelling.price(it, mark.markTicks()), "indexPrice", index,
                "estimatedSettlePrice", index, "lastFundingRate", Mark.rateText(mark.nextRate()), "interestRate", "0.00010000",
                "nextFundingTime", Spelling.ms(mark.nextRoundNs()), "time", Spelling.ms(mark.timestampNs()));
        });
        return HttpResponse.ok(call.form().text("symbol") == null ? all : all.getFirst());
    }

    private HttpResponse insurance(final Call call) {
        final List<Map<String, Object>> all = each(call, (it, market) -> Json.object(
            "symbols", List.of(MarketEndpoints.symbol(it)), "assets", List.of(Json.object("asset", it.quote().symbol(),
                "marginBalance", it.quoteText(market.mark().fund().equity()),
                "updateTime", Spelling.ms(market.mark().timestampNs())))));
        return HttpResponse.ok(call.form().text("symbol") == null ? all : all.getFirst());
    }

    private HttpResponse openInterest(final Call call) {
        call.form().required("symbol");
        return HttpResponse.ok(each(call, (it, market) -> Json.object("time", Spelling.ms(market.mark().timestampNs()),
            "openInterest", it.quantityText(market.mark().openInterestLots()))).getFirst());
    }

    private Map<String, Object> fundingInfo(final Instrument it, final Perpetual market) {
        final long cap = 75L * market.terms().brackets().getFirst().maintenancePpm();
        return Json.object("adjustedFundingRateCap", Mark.rateText(cap), "adjustedFundingRateFloor", Mark.rateText(-cap),
            "fundingIntervalHours", market.terms().values().get(PerpetualTerm.FUNDING_HOURS), "disclaimer", false);
    }

    private Map<String, Object> brackets(final Instrument it, final Perpetual market) {
        final PerpetualTerms terms = market.terms();
        return Json.object("notionalCoef", 1, "brackets", IntStream.range(0, terms.brackets().size()).mapToObj(i -> Json.object(
            "bracket", i + 1, "initialLeverage", terms.brackets().get(i).leverageMax(),
            "notionalCap", Json.raw(it.quoteText(terms.cap(i))),
            "notionalFloor", Json.raw(it.quoteText(terms.brackets().get(i).floor())),
            "maintMarginRatio", BigDecimal.valueOf(terms.brackets().get(i).maintenancePpm(), 6),
            "cum", Json.raw(it.quoteText(terms.deduction(i))))).toList());
    }

    private HttpResponse fundingRates(final Call call) {
        final FuturesHistory.Window window = window(call, 100, 1_000);
        return HttpResponse.ok(oldestFirst(history.futures().rounds(call.instrumentIdOrAll(catalogue), window), window).stream()
            .flatMap(round -> Stream.ofNullable(catalogue.instrument(round.instrumentId())).map(it -> Json.object(
                "symbol", MarketEndpoints.symbol(it), "fundingTime", Spelling.ms(round.timestampNs()), "rateType", "Regular",
                "fundingRate", Mark.rateText(round.rate()), "markPrice", Spelling.price(it, round.markTicks())))).toList());
    }

    private HttpResponse candles(final Call call, final String parameter, final MarkSeries series) {
        final Instrument it = call.product().instrument(catalogue, call.form().required(parameter));
        final String interval = KlineInterval.parse(call.form().required("interval"), false);
        if ("1s".equals(interval)) {
            throw RequestCode.UNKNOWN_INTERVAL.error("The shortest interval is 1m.");
        }
        final LongFunction<String> text = series == MarkSeries.PREMIUM ? Mark::rateText : ticks -> Spelling.price(it, ticks);
        return HttpResponse.ok(publicBars.candles(it, series, interval, window(call, 500, CANDLES_MAX)).stream()
            .map(bar -> List.of(bar.startMs(), text.apply(bar.open()), text.apply(bar.high()), text.apply(bar.low()),
                text.apply(bar.close()), "0", bar.endMs() - 1, "0", 0, "0", "0", "0")).toList());
    }
}
