package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.transport.cache.Inputs;
import io.bourse.gateway.transport.request.Json;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.KlineRow;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Prices and statistics of a market for published client libraries. Every method may block. */
final class Tickers {
    static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    static final int AVERAGE_MINUTES = 5;

    private static final int AVERAGE_PLACES = 8;
    private static final int PERCENT_PLACES = 3;

    private final MarketDataView marketData;
    private final PublicBars publicBars;

    Tickers(final MarketDataView marketData, final PublicBars publicBars) {
        this.marketData = marketData;
        this.publicBars = publicBars;
    }

    Map<String, Object> price(final Instrument instrument) {
        return Json.object("symbol", MarketEndpoints.symbol(instrument), "price",
            Spelling.price(instrument, ticker(instrument).path("lastPrice").asString("0")));
    }

    Map<String, Object> best(final Instrument instrument) {
        final JsonNode depth = MarketEndpoints.depth(marketData, instrument, 1);
        final JsonNode bid = depth.path("bids").path(0);
        final JsonNode ask = depth.path("asks").path(0);
        return Json.object("symbol", MarketEndpoints.symbol(instrument),
            "bidPrice", bid.path(0).asString(Spelling.ZERO), "bidQty", bid.path(1).asString(Spelling.ZERO),
            "askPrice", ask.path(0).asString(Spelling.ZERO), "askQty", ask.path(1).asString(Spelling.ZERO));
    }

    /** The last 24 hours. */
    Map<String, Object> day(final Instrument instrument) {
        final JsonNode ticker = ticker(instrument);
        final long nowMs = System.currentTimeMillis();
        final Map<String, Object> response = Json.object(
            "symbol", MarketEndpoints.symbol(instrument),
            "priceChange", ticker.path("priceChange"), "priceChangePercent", ticker.path("priceChangePercent"),
            "weightedAvgPrice", average(ticker.path("quoteVolume").asString("0"), ticker.path("volume").asString("0"), "0"),
            "prevClosePrice", ticker.path("firstPrice"),
            "lastPrice", ticker.path("lastPrice"), "lastQty", ticker.path("lastQuantity"));
        response.putAll(best(instrument));
        response.putAll(Json.object(
            "openPrice", ticker.path("firstPrice"), "highPrice", ticker.path("high"), "lowPrice", ticker.path("low"),
            "volume", ticker.path("volume"), "quoteVolume", ticker.path("quoteVolume"),
            "openTime", Inputs.clock("openTime", nowMs, -DAY_MS), "closeTime", Inputs.clock("closeTime", nowMs, 0),
            "firstId", ticker.path("firstTradeId"), "lastId", ticker.path("lastTradeId"), "count", ticker.path("trades")));
        return spelled(instrument, response);
    }

    /**
     * Statistics from {@code fromMs} until now.
     *
     * @param interval of the bars that are combined; {@code fromMs} is the start of one
     */
    Map<String, Object> since(final Instrument instrument, final long fromMs, final String interval) {
        final List<KlineRow> bars =
            publicBars.klines(instrument, interval, fromMs, Long.MAX_VALUE, History.LIMIT_MAX);
        final List<KlineRow> traded = bars.stream().filter(bar -> bar.tradeCount() > 0).toList();
        final long closeTicks = bars.isEmpty() ? 0 : bars.getLast().closeTicks();
        final long openTicks = traded.isEmpty() ? closeTicks : traded.getFirst().openTicks();
        final String volume = instrument.quantityText(traded.stream().mapToLong(KlineRow::volumeLots).sum());
        final String quoteVolume = instrument.quoteText(traded.stream().mapToLong(KlineRow::quoteVolume).sum());
        final long count = traded.stream().mapToLong(KlineRow::tradeCount).sum();
        final List<KlineRow> own = bars.stream().filter(bar -> bar.lastTradeId() != 0).toList();
        return spelled(instrument, Json.object(
            "symbol", MarketEndpoints.symbol(instrument),
            "priceChange", instrument.priceText(closeTicks - openTicks),
            "priceChangePercent", openTicks == 0 ? "0" : BigDecimal.valueOf(closeTicks - openTicks).movePointRight(2)
                .divide(BigDecimal.valueOf(openTicks), PERCENT_PLACES, RoundingMode.HALF_UP).toPlainString(),
            "weightedAvgPrice", average(quoteVolume, volume, instrument.priceText(closeTicks)),
            "openPrice", instrument.priceText(openTicks),
            "highPrice", instrument.priceText(traded.stream().mapToLong(KlineRow::highTicks).max().orElse(closeTicks)),
            "lowPrice", instrument.priceText(traded.stream().mapToLong(KlineRow::lowTicks).min().orElse(closeTicks)),
            "lastPrice", instrument.priceText(closeTicks), "volume", volume, "quoteVolume", quoteVolume,
            "openTime", fromMs, "closeTime", Inputs.clock("closeTime"),
            "firstId", own.isEmpty() ? -1 : own.getFirst().firstTradeId(),
            "lastId", own.isEmpty() ? -1 : own.getLast().lastTradeId(), "count", count));
    }

    private static Map<String, Object> spelled(final Instrument instrument, final Map<String, Object> ticker) {
        ticker.replaceAll((name, value) -> {
            final String text = value instanceof final JsonNode node ? node.asString("0") : value.toString();
            return name.endsWith("Price") || "priceChange".equals(name) ? Spelling.price(instrument, text) :
                name.endsWith("Qty") || "volume".equals(name) ? Spelling.quantity(instrument, text) :
                "quoteVolume".equals(name) ? Spelling.padded(text, instrument.quote().decimals()) : value;
        });
        return ticker;
    }

    /** Average price of the last minutes, weighted by quantity; the last price if there were no trades. */
    Map<String, Object> average(final Instrument instrument) {
        final long minuteMs = System.currentTimeMillis() / MINUTE_MS * MINUTE_MS;
        final Map<String, Object> last = since(instrument, minuteMs - (AVERAGE_MINUTES - 1) * MINUTE_MS, "1m");
        return Json.object("mins", AVERAGE_MINUTES, "price", last.get("weightedAvgPrice"), "closeTime", last.get("closeTime"));
    }

    private JsonNode ticker(final Instrument instrument) {
        return Json.tree(marketData.ticker(instrument.symbol()));
    }

    private static String average(final String quoteVolume, final String volume, final String otherwise) {
        final BigDecimal quantity = new BigDecimal(volume);
        return quantity.signum() == 0 ? otherwise : new BigDecimal(quoteVolume)
            .divide(quantity, AVERAGE_PLACES, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
    }
}
