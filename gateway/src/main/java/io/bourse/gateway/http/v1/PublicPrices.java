package io.bourse.gateway.http.v1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.bourse.client.Instrument;
import io.bourse.gateway.http.HttpError;
import io.bourse.gateway.http.Json;
import io.bourse.persistence.History;
import io.bourse.persistence.History.KlineRow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;

/** Bars and tickers for both APIs. */
public final class PublicPrices {
    private static final Logger LOG = LoggerFactory.getLogger(PublicPrices.class);

    private PublicPrices() {
    }

    /**
     * Returns bars like {@link History#klines}.
     *
     * @throws HttpError 503 if PostgreSQL is stale and may lack trades of these bars
     */
    public static List<KlineRow> klines(
        final Services services, final Instrument instrument, final String interval, final long startMs, final long endMs,
        final int limit) {
        final History.Progress progress = services.history().progress();
        final boolean isFresh = services.freshness().isFresh(progress.eventSequence());
        final List<KlineRow> bars = services.history().klines(instrument.instrumentId(), interval, startMs, endMs, limit);
        if (!isFresh && (bars.isEmpty() ? endMs : bars.getLast().endMs()) > progress.completeUntilMs()) {
            throw ReadYourWrites.stale();
        }
        return bars;
    }

    /** The statistics of the last 24 hours. */
    public static JsonNode ticker(final Services services, final Instrument instrument) {
        final JsonNode ticker = Json.tree(services.reader().ticker(instrument.symbol()));
        addLastTrades(services, List.of(ticker));
        return ticker;
    }

    /** The same for all markets. */
    static JsonNode tickers(final Services services) {
        final JsonNode tickers = Json.tree(services.reader().tickers());
        addLastTrades(services, tickers);
        return tickers;
    }

    /** Redis has no price of a quiet market if it was filled after the members had removed the last trade of that market. */
    private static void addLastTrades(final Services services, final Iterable<JsonNode> tickers) {
        try {
            for (final JsonNode ticker : tickers) {
                if ("0".equals(ticker.path("lastPrice").asText())) {
                    addLastTrade(services, (ObjectNode) ticker);
                }
            }
        } catch (final RuntimeException unavailable) {
            // The tickers of the other markets must not fail with PostgreSQL.
            LOG.debug("no last trade from PostgreSQL: {}", unavailable.toString());
        }
    }

    private static void addLastTrade(final Services services, final ObjectNode ticker) {
        final Instrument instrument = services.catalogue().instrument(ticker.path("symbol").asText());
        for (final History.TradeRow trade : services.history().trades(instrument.instrumentId(), Long.MAX_VALUE, 1)) {
            final String price = instrument.priceText(trade.priceTicks());
            ticker.put("firstPrice", price).put("lastPrice", price).put("high", price).put("low", price)
                .put("lastQuantity", instrument.quantityText(trade.quantityLots()));
        }
    }
}
