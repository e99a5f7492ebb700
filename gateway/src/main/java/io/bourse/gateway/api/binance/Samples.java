package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.websocket.Sample;
import io.bourse.marketdata.MarketDataView;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Creates the polled streams, see {@link CompatibleStreams}. */
final class Samples {
    /** Binance's symbol type for contracts that are settled in their quote asset. */
    static final int LINEAR = 1;

    private final Catalogue catalogue;
    private final Futures futures;
    private final MarketDataView marketData;
    private final Tickers tickers;

    Samples(final Catalogue catalogue, final MarketDataView marketData, final Futures futures, final PublicBars publicBars) {
        this.futures = futures;
        this.catalogue = catalogue;
        this.marketData = marketData;
        this.tickers = new Tickers(marketData, publicBars);
    }

    Sample of(final Instrument instrument, final String kind) {
        if (kind.startsWith("depth")) {
            final int levels = Integer.parseInt(kind.split("@")[0].substring("depth".length()));
            return Sample.of(() -> top(instrument, levels), instrument.isPerpetual() ? chaining() : UnaryOperator.identity());
        }
        return Sample.of(switch (kind) {
            case "bookTicker" -> () -> instrument.isPerpetual() ? stamped("bookTicker", best(instrument)) : best(instrument);
            case "avgPrice" -> () -> average(instrument);
            default -> () -> ticker(instrument, kind);
        });
    }

    Sample ofAllMarkets(final Product product, final String kind) {
        return Sample.ofList(() -> product.all(catalogue).stream().map(each -> ticker(each, kind)).toList());
    }

    Sample ofAllBooks() {
        return Sample.ofEach(() -> catalogue.perpetuals().stream().map(each -> stamped("bookTicker", best(each))).toList());
    }

    Sample ofContracts() {
        return Sample.ofEach(() -> catalogue.perpetuals().stream().map(this::contract).toList());
    }

    private Map<String, Object> contract(final Instrument it) {
        final PerpetualTerms terms = futures.market(it).terms();
        final List<PerpetualTerms.Bracket> all = terms.brackets();
        final List<Map<String, Object>> brackets = IntStream.range(0, all.size()).mapToObj(i -> Json.object("bs", i + 1,
            "bnf", new BigDecimal(it.quoteText(all.get(i).floor())), "bnc", new BigDecimal(it.quoteText(terms.cap(i))),
            "mmr", BigDecimal.valueOf(all.get(i).maintenancePpm(), 6), "cf", new BigDecimal(it.quoteText(terms.deduction(i))),
            "mi", i + 1 < all.size() ? all.get(i + 1).leverageMax() + 1 : 1, "ma", all.get(i).leverageMax())).toList();
        return stamped("contractInfo", Json.object("s", MarketEndpoints.symbol(it), "ct", "PERPETUAL",
            "dt", FuturesMarketEndpoints.NEVER_MS, "ot", 0, "cs", FuturesMarketEndpoints.status(it), "bks", brackets));
    }

    /** Gives each event of a stream the update id of the one before it. */
    private static UnaryOperator<Map<String, Object>> chaining() {
        final AtomicReference<Object> previous = new AtomicReference<>(0);
        return event -> {
            final Object previousId = previous.getAndSet(event.get("u"));
            event.put("pu", previousId);
            return event;
        };
    }

    private Map<String, Object> top(final Instrument instrument, final int levels) {
        final JsonNode depth = MarketEndpoints.depth(marketData, instrument, levels);
        if (instrument.isPerpetual()) {
            return stamped("depthUpdate", Json.object("s", MarketEndpoints.symbol(instrument), "U", depth.path("lastUpdateId"),
                "u", depth.path("lastUpdateId"), "b", depth.path("bids"), "a", depth.path("asks")));
        }
        return Json.object("lastUpdateId", depth.path("lastUpdateId"), "bids", depth.path("bids"), "asks", depth.path("asks"));
    }

    private Map<String, Object> best(final Instrument instrument) {
        final JsonNode depth = MarketEndpoints.depth(marketData, instrument, 1);
        final JsonNode bid = depth.path("bids").path(0);
        final JsonNode ask = depth.path("asks").path(0);
        return Json.object("u", depth.path("lastUpdateId"), "s", MarketEndpoints.symbol(instrument),
            "b", bid.path(0).asString(Spelling.ZERO), "B", bid.path(1).asString(Spelling.ZERO),
            "a", ask.path(0).asString(Spelling.ZERO), "A", ask.path(1).asString(Spelling.ZERO));
    }

    private Map<String, Object> average(final Instrument instrument) {
        final Map<String, Object> average = tickers.average(instrument);
        return Json.object("e", "avgPrice", "E", System.currentTimeMillis(), "s", MarketEndpoints.symbol(instrument),
            "i", Tickers.AVERAGE_MINUTES + "m", "w", average.get("price"), "T", average.get("closeTime"));
    }

    /** @param kind ticker, miniTicker, or ticker_ and the length of a window */
    private Map<String, Object> ticker(final Instrument instrument, final String kind) {
        final int window = kind.indexOf('_');
        final Map<String, Object> from = window < 0 ? tickers.day(instrument) : tickers.since(instrument,
            System.currentTimeMillis() / Tickers.MINUTE_MS * Tickers.MINUTE_MS - switch (kind.substring(window + 1)) {
                case "1h" -> 59 * Tickers.MINUTE_MS;
                case "4h" -> 239 * Tickers.MINUTE_MS;
                default -> Tickers.DAY_MS - Tickers.MINUTE_MS;
            }, "1m");
        final boolean isMini = "miniTicker".equals(kind);
        final String name = window >= 0 ? kind.substring(window + 1) + "Ticker" : isMini ? "24hrMiniTicker" : "24hrTicker";
        final Map<String, Object> event = Json.object(
            "e", name, "E", System.currentTimeMillis(), "s", MarketEndpoints.symbol(instrument),
            "c", from.get("lastPrice"), "o", from.get("openPrice"), "h", from.get("highPrice"), "l", from.get("lowPrice"),
            "v", from.get("volume"), "q", from.get("quoteVolume"));
        if (!isMini) {
            event.putAll(Json.object(
                "p", from.get("priceChange"), "P", from.get("priceChangePercent"), "w", from.get("weightedAvgPrice"),
                "O", from.get("openTime"), "C", from.get("closeTime"), "F", from.get("firstId"), "L", from.get("lastId"),
                "n", from.get("count")));
        }
        if (window < 0 && !isMini) {
            event.putAll(Json.object("x", from.get("prevClosePrice"), "Q", from.get("lastQty"), "b", from.get("bidPrice"),
                "B", from.get("bidQty"), "a", from.get("askPrice"), "A", from.get("askQty")));
        }
        return instrument.isPerpetual() ? paired(event) : event;
    }

    /** The events of futures have a kind and times that those of spot lack. */
    private static Map<String, Object> stamped(final String kind, final Map<String, Object> event) {
        event.putAll(Json.object("e", kind, "E", System.currentTimeMillis(), "T", System.currentTimeMillis()));
        return paired(event);
    }

    private static Map<String, Object> paired(final Map<String, Object> event) {
        event.putAll(Json.object("ps", event.get("s"), "st", LINEAR));
        return event;
    }
}
