package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Instrument;
import io.bourse.persistence.query.History;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

import java.util.concurrent.TimeUnit;

/** The responses of {@link MarketResource}. Some values have several names, by which released clients read them. */
final class MarketResponses {
    private MarketResponses() {
    }

    /** Each level is a price and a quantity. */
    record Depth(String[][] bids, String[][] asks, @JsonProperty("lastUpdateId") long lastUpdateId) {
    }

    record Book(String symbol, String tickSize, String stepSize, Depth depth) {
    }

    /** The last 24 hours, as market-data stores them. */
    @JsonNaming(LowerCamelCaseStrategy.class)
    record Statistics(
        String symbol, String firstPrice, String lastPrice, String high, String low, String priceChange,
        String priceChangePercent, String volume, String quoteVolume, String lastQuantity, long trades, long firstTradeId,
        long lastTradeId) {
    }

    @JsonNaming(LowerCamelCaseStrategy.class)
    record Ticker(
        @JsonUnwrapped Statistics statistics, String bidPrice, String bidQuantity, String askPrice, String askQuantity) {

        static Ticker of(final Instrument instrument, final Statistics statistics, final long[] best) {
            return new Ticker(statistics, instrument.priceText(best[0]), instrument.quantityText(best[1]),
                instrument.priceText(best[2]), instrument.quantityText(best[3]));
        }
    }

    /** Market-data writes the same fields. */
    record Trade(
        long tradeId, long id, String symbol, String price, String quantity, String qty,
        @JsonProperty("quote_quantity") String amount, @JsonProperty("quoteQuantity") String quote,
        @JsonProperty("quoteQty") String quoteQty, @JsonProperty("isBuyerMaker") boolean buyerMaker,
        @JsonProperty("is_buyer_maker") boolean makerBought, long timestamp, long time) {

        static Trade of(final Instrument instrument, final History.TradeRow trade) {
            final String quantity = instrument.quantityText(trade.quantityLots());
            final long timestampMs = TimeUnit.NANOSECONDS.toMillis(trade.timestampNs());
            final String quote = instrument.quoteText(trade.quoteAmount());
            return new Trade(trade.tradeId(), trade.tradeId(), instrument.symbol(), instrument.priceText(trade.priceTicks()),
                quantity, quantity, quote, quote, quote, trade.buyerIsMaker(), trade.buyerIsMaker(), timestampMs, timestampMs);
        }
    }

    record Bar(
        String open, String high, String low, String close, String volume, @JsonProperty("quote_volume") String amount,
        @JsonProperty("quoteVolume") String turnover, long trades, long tradeCount, long start, long startTime, long end,
        long endTime) {

        static Bar of(final Instrument instrument, final History.KlineRow bar) {
            final String quoteVolume = instrument.quoteText(bar.quoteVolume());
            return new Bar(instrument.priceText(bar.openTicks()), instrument.priceText(bar.highTicks()),
                instrument.priceText(bar.lowTicks()), instrument.priceText(bar.closeTicks()),
                instrument.quantityText(bar.volumeLots()), quoteVolume, quoteVolume, bar.tradeCount(), bar.tradeCount(),
                bar.startMs(), bar.startMs(), bar.endMs(), bar.endMs());
        }
    }
}
