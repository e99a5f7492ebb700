package io.bourse.marketdata;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** One-minute bars of one instrument, oldest first. Minutes without trades are not stored. */
final class MinuteBars {
    /** One minute in ms. */
    static final long MINUTE_MS = 60_000;
    /** Retention of bars: the 24 hours of the ticker and one hour for slow readers. */
    static final long RETENTION_MS = 25 * 60 * MINUTE_MS;

    private final ArrayDeque<Bar> bars = new ArrayDeque<>();
    private final List<Bar> touched = new ArrayList<>();

    void add(final PublicTrade trade) {
        final long minuteMs = minute(trade.timestampMs());
        Bar bar = bars.peekLast();
        // Engine time is monotonic, so a trade belongs to the newest bar or to a newer one.
        if (bar == null || bar.minuteMs() < minuteMs) {
            bar = new Bar(minuteMs);
            bars.addLast(bar);
        }
        if (touched.isEmpty() || touched.getLast() != bar) {
            touched.add(bar);
        }
        bar.add(trade);
    }

    /** Restores a stored bar. Bars must be restored from oldest to newest. */
    void restore(final Bar bar) {
        if (!bars.isEmpty() && bars.getLast().minuteMs() >= bar.minuteMs() || bar.minuteMs() % MINUTE_MS != 0) {
            throw new MarketDataException("one-minute bars in Redis out of order: " + bar.text());
        }
        bars.addLast(bar);
    }

    /** Adds the bars, oldest first, of trades that precede all known ones. */
    void prepend(final List<Bar> earlier) {
        for (final Bar bar : earlier.reversed()) {
            if (!bars.isEmpty() && bars.getFirst().minuteMs() == bar.minuteMs()) {
                bars.getFirst().prepend(bar);
            } else {
                bars.addFirst(bar);
            }
        }
    }

    /** Removes the bars that are expired at the start of a minute. */
    void expire(final long minuteMs) {
        while (!bars.isEmpty() && bars.peekFirst().minuteMs() <= minuteMs - RETENTION_MS) {
            bars.removeFirst();
        }
    }

    Collection<Bar> all() {
        return bars;
    }

    boolean isEmpty() {
        return bars.isEmpty();
    }

    /** Bars with trades since the last write. */
    List<Bar> touched() {
        return touched;
    }

    void clearChanges() {
        touched.clear();
    }

    static long minute(final long timeMs) {
        return timeMs - timeMs % MINUTE_MS;
    }
}
