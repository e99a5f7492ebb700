package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.websocket.StreamHub;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Publishes the streams {@code mark} and {@code liquidation} of each perpetual. */
public final class MarkStreams implements Futures.Listener {
    private final StreamHub hub;

    public MarkStreams(final StreamHub hub) {
        this.hub = hub;
    }

    @Override
    public void onMark(final Instrument instrument, final Mark mark) {
        publish("mark", instrument, () -> Json.fields(FuturesResponses.Prices.of(instrument, mark)));
    }

    @Override
    public void onLiquidation(final Instrument instrument, final FuturesEntry entry) {
        final FuturesEntry.Fill fill = entry.fill();
        publish("liquidation", instrument, () -> Json.object("side", fill.lots() > 0 ? "BUY" : "SELL",
            "price", instrument.priceText(fill.priceTicks()), "quantity", instrument.quantityText(Math.abs(fill.lots())),
            "timestamp", TimeUnit.NANOSECONDS.toMillis(entry.timestampNs())));
    }

    private void publish(final String kind, final Instrument instrument, final Supplier<Map<String, Object>> fields) {
        final String stream = kind + '.' + instrument.symbol();
        if (hub.hasReaders(stream)) {
            final Map<String, Object> event = Json.object("e", kind, "s", instrument.symbol());
            event.putAll(fields.get());
            hub.onUpdate(stream, Json.text(event));
        }
    }
}
