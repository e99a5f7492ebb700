package io.bourse.gateway.http.v3;

import io.bourse.client.Instrument;
import io.bourse.gateway.http.Json;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.BarsRequest;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.query.History.NewBars;
import io.bourse.persistence.query.History.Progress;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * The streams of bars, such as {@code kline_5m.SOL_USDC} and {@code solusdc@kline_5m}. Persistence computes all bars, in the
 * transactions that store their trades. One query reads those of all streams with readers, so the streams equal the history
 * of bars whatever was restarted or rebuilt. Each bar is closed once, also without trades.
 */
final class BarStreams {
    /** First part of the names of our streams, and of the second part of the others. */
    static final String KIND = "kline_";

    private final Map<String, Stream> streams = new ConcurrentHashMap<>();
    private final History history;
    private final Predicate<String> hasReaders;
    private final BiConsumer<String, String> publisher;
    private Progress told;
    private long toldUntilMs;

    BarStreams(final History history, final Predicate<String> hasReaders, final BiConsumer<String, String> publisher) {
        this.history = history;
        this.hasReaders = hasReaders;
        this.publisher = publisher;
    }

    /** A stream has a new reader, to whom the open bar is sent soon. */
    void onSubscribed(final Instrument instrument, final String interval) {
        streams.computeIfAbsent(KIND + interval + '.' + instrument.symbol(), name -> new Stream(name, instrument, interval))
            .isRequested = true;
    }

    /** Publishes what has changed; blocks. */
    void tell() {
        final List<Stream> wanted = new ArrayList<>();
        boolean isRequested = false;
        for (final Stream stream : streams.values()) {
            if (hasReaders.test(stream.name) || hasReaders.test(stream.compatibleName)) {
                wanted.add(stream);
                isRequested |= stream.isRequested;
            } else {
                stream.nextMs = 0;
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        final Progress progress = history.progress();
        if (progress.completeUntilMs() == 0 || progress.equals(told) && !isRequested) {
            return;
        }
        told = null;
        if (progress.completeUntilMs() < toldUntilMs) {
            // The system clock was set back, or an older state of PostgreSQL was restored: begins again with the open bars.
            wanted.forEach(stream -> stream.nextMs = 0);
        }
        toldUntilMs = progress.completeUntilMs();
        final List<NewBars> answers =
            history.barsSince(wanted.stream().map(Stream::request).toList(), progress.completeUntilMs());
        for (int i = 0; i < answers.size(); i++) {
            wanted.get(i).tell(answers.get(i));
        }
        told = progress;
    }

    /** The bars of one market and interval. */
    private final class Stream {
        private final String name;
        private final String compatibleName;
        private final Instrument instrument;
        private final String interval;
        /** Start of the bar that was told last; 0 without readers. */
        private long nextMs;
        private KlineRow newest;
        private volatile boolean isRequested;

        private Stream(final String name, final Instrument instrument, final String interval) {
            this.name = name;
            this.compatibleName = MarketEndpoints.symbol(instrument).toLowerCase(Locale.ROOT) + '@' + KIND + interval;
            this.instrument = instrument;
            this.interval = interval;
        }

        private BarsRequest request() {
            if (isRequested) {
                isRequested = false;
                newest = null;
            }
            return new BarsRequest(instrument.instrumentId(), interval, nextMs);
        }

        private void tell(final NewBars answer) {
            for (final KlineRow bar : answer.bars()) {
                final boolean isClosed = bar != answer.bars().getLast();
                if (isClosed || !bar.equals(newest)) {
                    publish(name, bar, isClosed);
                    publish(compatibleName, bar, isClosed);
                }
                newest = bar;
            }
            nextMs = answer.nextMs();
        }

        private void publish(final String stream, final KlineRow bar, final boolean isClosed) {
            if (!hasReaders.test(stream)) {
                return;
            }
            final boolean isCompatible = stream.equals(compatibleName);
            final String symbol = isCompatible ? MarketEndpoints.symbol(instrument) : instrument.symbol();
            final LongFunction<String> price = isCompatible ? ticks -> Spelling.price(instrument, ticks) : instrument::priceText;
            final LongFunction<String> quantity =
                isCompatible ? lots -> Spelling.quantity(instrument, lots) : instrument::quantityText;
            final LongFunction<String> quote = isCompatible ? units -> Spelling.quote(instrument, units) : instrument::quoteText;
            final Map<String, Object> fields = Json.object(
                "t", bar.startMs(), "T", bar.endMs() - 1, "s", symbol, "i", interval,
                "o", price.apply(bar.openTicks()), "c", price.apply(bar.closeTicks()),
                "h", price.apply(bar.highTicks()), "l", price.apply(bar.lowTicks()),
                "v", quantity.apply(bar.volumeLots()), "q", quote.apply(bar.quoteVolume()),
                "n", bar.tradeCount(), "x", isClosed);
            final boolean hasTrades = bar.lastTradeId() != 0;
            final long noTradeId = isCompatible ? -1 : 0;
            fields.putAll(Json.object(
                "f", hasTrades ? bar.firstTradeId() : noTradeId, "L", hasTrades ? bar.lastTradeId() : noTradeId,
                "V", quantity.apply(bar.takerBuyLots()), "Q", quote.apply(bar.takerBuyQuote())));
            if (isCompatible) {
                fields.put("B", "0");
            }
            publisher.accept(stream,
                Json.text(Json.object("e", "kline", "E", System.currentTimeMillis(), "s", symbol, "k", fields)));
        }
    }
}
