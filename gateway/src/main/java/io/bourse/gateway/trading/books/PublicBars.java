package io.bourse.gateway.trading.books;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.KlineRow;

import java.util.List;

/** Bars for both APIs. */
public final class PublicBars {
    private final History history;
    private final Freshness freshness;

    public PublicBars(final History history, final Freshness freshness) {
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
        final History.Progress progress = history.progress();
        final boolean isFresh = freshness.isFresh(progress.eventSequence());
        final List<KlineRow> bars = history.klines(instrument.instrumentId(), interval, startMs, endMs, limit);
        if (!isFresh && (bars.isEmpty() ? endMs : bars.getLast().endMs()) > progress.completeUntilMs()) {
            throw ReadYourWrites.stale();
        }
        return bars;
    }
}
