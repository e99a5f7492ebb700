package io.bourse.gateway.transport.websocket;

import io.bourse.client.Instrument;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.BarsRequest;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.query.History.NewBars;
import io.bourse.persistence.query.History.Progress;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
    private final StreamHub hub;
    private Progress told;
    private long toldUntilMs;

    BarStreams(final History history, final StreamHub hub) {
        this.history = history;
        this.hub = hub;
    }

    /** A stream has a new reader, to whom the open bar is sent soon. */
    void follow(final String name, final Instrument instrument, final String interval, final BarFormat format) {
        final Stream stream =
            streams.computeIfAbsent(interval + '.' + instrument.instrumentId(), key -> new Stream(instrument, interval));
        stream.formatsByName.putIfAbsent(name, format);
        stream.isRequested = true;
    }

    /** Publishes what has changed; blocks. */
    void tell() {
        final List<Stream> wanted = new ArrayList<>();
        boolean isRequested = false;
        for (final Stream stream : streams.values()) {
            if (stream.formatsByName.keySet().stream().anyMatch(hub::hasReaders)) {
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
        final List<NewBars> responses =
            history.barsSince(wanted.stream().map(Stream::request).toList(), progress.completeUntilMs());
        for (int i = 0; i < responses.size(); i++) {
            wanted.get(i).tell(responses.get(i));
        }
        told = progress;
    }

    /** The bars of one market and interval. */
    private final class Stream {
        private final Map<String, BarFormat> formatsByName = new ConcurrentHashMap<>();
        private final Instrument instrument;
        private final String interval;
        /** Start of the bar that was told last; 0 without readers. */
        private long nextMs;
        private KlineRow newest;
        private volatile boolean isRequested;

        private Stream(final Instrument instrument, final String interval) {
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

        private void tell(final NewBars response) {
            for (final KlineRow bar : response.bars()) {
                final boolean isClosed = bar != response.bars().getLast();
                if (isClosed || !bar.equals(newest)) {
                    formatsByName.forEach((name, format) -> hub.onUpdate(name, format.text(bar, interval, isClosed)));
                }
                newest = bar;
            }
            nextMs = response.nextMs();
        }
    }
}
