package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.History.KlineRow;

import java.util.Map;
import java.util.function.LongFunction;

/**
 * How a protocol spells the bars of a market.
 *
 * @param noTradeId stands for the first and last trade of a bar without trades
 * @param more      fields that every bar has
 * @param envelope  fields that are added to the event around the bar, or replace its own
 */
public record BarFormat(
    String symbol, LongFunction<String> price, LongFunction<String> quantity, LongFunction<String> quote, long noTradeId,
    Map<String, Object> more, Map<String, Object> envelope) {
    /** A format with the usual event. */
    public BarFormat(
        final String symbol, final LongFunction<String> price, final LongFunction<String> quantity,
        final LongFunction<String> quote, final long noTradeId, final Map<String, Object> more) {
        this(symbol, price, quantity, quote, noTradeId, more, Map.of());
    }

    String text(final KlineRow bar, final String interval, final boolean isClosed) {
        final boolean hasTrades = bar.lastTradeId() != 0;
        final Map<String, Object> fields = Json.object(
            "t", bar.startMs(), "T", bar.endMs() - 1, "s", symbol, "i", interval,
            "o", price.apply(bar.openTicks()), "c", price.apply(bar.closeTicks()),
            "h", price.apply(bar.highTicks()), "l", price.apply(bar.lowTicks()),
            "v", quantity.apply(bar.volumeLots()), "q", quote.apply(bar.quoteVolume()),
            "n", bar.tradeCount(), "x", isClosed,
            "f", hasTrades ? bar.firstTradeId() : noTradeId, "L", hasTrades ? bar.lastTradeId() : noTradeId,
            "V", quantity.apply(bar.takerBuyLots()), "Q", quote.apply(bar.takerBuyQuote()));
        fields.putAll(more);
        final Map<String, Object> event = Json.object("e", "kline", "E", System.currentTimeMillis(), "s", symbol, "k", fields);
        event.putAll(envelope);
        return Json.text(event);
    }
}
