package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.websocket.StreamHub;
import io.bourse.gateway.transport.websocket.Update;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Publishes Binance's streams of mark prices and liquidations. */
public final class FuturesMarkStreams implements Futures.Listener {
    static final Pattern NAMES = Pattern.compile("[^!@]+@(markPrice(@1s)?|forceOrder)|!markPrice@arr(@1s)?|!forceOrder@arr");

    private static final List<String> SPEEDS = List.of("", "@1s");

    /** The events of the current command, by instrument. */
    private final Map<Integer, Map<String, Object>> marks = new TreeMap<>();
    private final StreamHub hub;

    public FuturesMarkStreams(final StreamHub hub) {
        this.hub = hub;
    }

    @Override
    public void onMark(final Instrument it, final Mark mark) {
        final String index = Spelling.price(it, mark.indexTicks());
        final Map<String, Object> event = Json.object("e", "markPriceUpdate", "E", Spelling.ms(mark.timestampNs()),
            "s", MarketEndpoints.symbol(it), "p", Spelling.price(it, mark.markTicks()), "i", index, "P", index,
            "r", Mark.rateText(mark.nextRate()), "T", Spelling.ms(mark.nextRoundNs()),
            "ap", Spelling.price(it, mark.markTicks()), "st", Samples.LINEAR);
        SPEEDS.forEach(speed -> publish(prefix(it) + "@markPrice" + speed, event));
        marks.put(it.instrumentId(), event);
    }

    @Override
    public void onMarksComplete() {
        if (!marks.isEmpty()) {
            SPEEDS.forEach(speed -> publish("!markPrice@arr" + speed, marks.values()));
            marks.clear();
        }
    }

    @Override
    public void onLiquidation(final Instrument it, final FuturesEntry entry) {
        final String quantity = it.quantityText(Math.abs(entry.fill().lots()));
        final String price = it.priceText(entry.fill().priceTicks());
        final long timeMs = Spelling.ms(entry.timestampNs());
        final Map<String, Object> event = Json.object("e", "forceOrder", "E", timeMs, "o", Json.object(
            "s", MarketEndpoints.symbol(it), "S", entry.fill().lots() > 0 ? "BUY" : "SELL", "o", "LIMIT", "f", "IOC",
            "q", quantity, "p", price, "ap", price, "X", "FILLED", "l", quantity, "z", quantity, "T", timeMs),
            "ps", MarketEndpoints.symbol(it), "st", Samples.LINEAR);
        publish(prefix(it) + "@forceOrder", event);
        publish("!forceOrder@arr", event);
    }

    private static String prefix(final Instrument it) {
        return MarketEndpoints.symbol(it).toLowerCase(Locale.ROOT);
    }

    private void publish(final String name, final Object event) {
        if (hub.hasReaders(Update.FUTURES + name)) {
            hub.onUpdate(Update.FUTURES + name, Json.text(event));
        }
    }
}
