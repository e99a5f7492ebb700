package io.bourse.gateway.trading.books;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.cache.Inputs;
import io.bourse.gateway.transport.cache.WatchedStore;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.database.MarkSeries;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.KlineRow;

import java.util.List;

/** Bars for both APIs. Each read is reported to the {@link Inputs} of the response that is being encoded. */
public final class PublicBars {
    /** See {@link History#barVersions}. */
    private static final int ALL_TABLES = 0;

    private final History history;
    private final Freshness freshness;
    private final WatchedStore<Integer> store;

    public PublicBars(final History history, final Freshness freshness, final Workers workers) {
        store = new WatchedStore<>(
            Integer.class, ids -> workers.submit(() -> history.barVersions(ids)), applied -> freshness.isFresh(applied));
        this.history = history;
        this.freshness = freshness;
    }

    /**
     * Returns bars like {@link History#klines}.
     *
     * @throws RequestError if PostgreSQL is stale and may lack trades of these bars
     */
    public List<KlineRow> klines(
        final Instrument instrument, final String interval, final long startMs, final long endMs, final int limit) {
        final KlineInterval period = KlineInterval.of(interval);
        store.onRead(instrument.instrumentId());
        Inputs.onPeriod(timeMs -> period.plusMs(period.startMs(timeMs), 1));
        final History.Progress progress = history.progress();
        final boolean isFresh = freshness.isFresh(progress.eventSequence());
        final List<KlineRow> bars = history.klines(instrument.instrumentId(), interval, startMs, endMs, limit);
        if (!isFresh && (bars.isEmpty() ? endMs : bars.getLast().endMs()) > progress.completeUntilMs()) {
            throw ReadYourWrites.stale();
        }
        return bars;
    }

    /** Returns the candles of a perpetual like {@link FuturesHistory#candles}. */
    public List<FuturesHistory.Candle> candles(
        final Instrument instrument, final MarkSeries series, final String interval, final FuturesHistory.Window window) {
        store.onRead(ALL_TABLES);
        return history.futures().candles(instrument.instrumentId(), series, interval, window);
    }
}
