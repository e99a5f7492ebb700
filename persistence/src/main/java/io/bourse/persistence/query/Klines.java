package io.bourse.persistence.query;

import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.jooq.Tables;
import io.bourse.persistence.jooq.tables.records.BarsSinceRecord;
import io.bourse.persistence.query.History.BarsRequest;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.query.History.NewBars;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record2;
import org.jooq.impl.DSL;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

import static io.bourse.persistence.jooq.Tables.KLINES;
import static org.jooq.impl.DSL.max;
import static org.jooq.impl.DSL.min;

/** Reads bars of an instrument and fills gaps between and after the stored ones with empty bars. */
final class Klines {
    /** Maximum number of bars in a response of {@link #since}. */
    static final int NEW_BARS_MAX = 100;

    private final DSLContext dsl;
    private final InstantSource clock;

    Klines(final DSLContext dsl, final InstantSource clock) {
        this.dsl = dsl;
        this.clock = clock;
    }

    List<KlineRow> rows(
        final int instrumentId, final KlineInterval interval, final long startMs, final long endMs, final int limit) {
        // The interval is inlined in the statement, so that PostgreSQL plans for the one partition that holds it.
        final Condition wanted =
            KLINES.INSTRUMENT_ID.eq(instrumentId).and(KLINES.BAR_INTERVAL.eq(DSL.inline(interval.text())));
        // Only the ends of a table are found in its index. Those of the view would need a scan.
        final Record2<Long, Long> span = dsl.select(min(KLINES.START_MS), max(KLINES.START_MS))
            .from(Tables.STORED_KLINES.as(KLINES.getName())).where(wanted).fetchSingle();
        if (span.value1() == null || limit <= 0) {
            return List.of();
        }
        final long firstBarMs = span.value1();
        final long nowMs = Math.max(clock.millis(), span.value2());
        final long behindMs = Math.min(Math.min(endMs, KlineInterval.MS_MAX), nowMs + 1);
        if (behindMs <= firstBarMs) {
            return List.of();
        }
        final long lastBarMs = interval.startMs(behindMs - 1);
        final long fromMs;
        final long toMs;
        if (startMs > 0) {
            final long wantedMs = Math.min(startMs, KlineInterval.MS_MAX);
            final long alignedMs = interval.startMs(wantedMs);
            fromMs = Math.max(firstBarMs, alignedMs == wantedMs ? alignedMs : interval.plusMs(alignedMs, 1));
            toMs = Math.min(lastBarMs, interval.plusMs(fromMs, limit - 1));
        } else {
            toMs = lastBarMs;
            fromMs = Math.max(firstBarMs, interval.plusMs(lastBarMs, 1 - limit));
        }
        return fromMs > toMs ? List.of() : between(wanted, interval, fromMs, toMs);
    }

    /** See {@link History#barsSince}. */
    List<NewBars> since(final List<BarsRequest> requests, final long untilMs) {
        final int count = requests.size();
        final Integer[] instrumentIds = new Integer[count];
        final String[] intervals = new String[count];
        final Long[] startMss = new Long[count];
        final List<List<KlineRow>> stored = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final BarsRequest request = requests.get(i);
            instrumentIds[i] = request.instrumentId();
            intervals[i] = request.interval();
            startMss[i] = startMs(request, untilMs);
            stored.add(new ArrayList<>());
        }
        for (final BarsSinceRecord row
            : dsl.selectFrom(Tables.BARS_SINCE(instrumentIds, intervals, startMss, NEW_BARS_MAX)).fetch()) {
            final int request = (int) (row.getRequest() - 1);
            stored.get(request).add(new KlineRow(
                row.getStartMs(), KlineInterval.of(intervals[request]).plusMs(row.getStartMs(), 1), row.getOpenTicks(),
                row.getHighTicks(), row.getLowTicks(), row.getCloseTicks(), row.getVolumeLots(), row.getQuoteVolume(),
                row.getTradeCount(), row.getTakerBuyLots(), row.getTakerBuyQuote(), row.getLastTradeId()));
        }
        final List<NewBars> responses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            responses.add(newBars(stored.get(i), KlineInterval.of(intervals[i]), startMss[i], untilMs));
        }
        return responses;
    }

    private static long startMs(final BarsRequest request, final long untilMs) {
        final long openMs = KlineInterval.of(request.interval()).startMs(untilMs);
        return request.startMs() == 0 ? openMs : request.startMs();
    }

    /** @param stored bars from {@code startMs} on, and the last one before it if there is one */
    private static NewBars newBars(
        final List<KlineRow> stored, final KlineInterval interval, final long startMs, final long untilMs) {
        final long openMs = Math.max(startMs, interval.startMs(untilMs));
        if (stored.isEmpty()) {
            return new NewBars(List.of(), openMs);
        }
        final boolean hasEarlier = stored.getFirst().startMs() < startMs;
        final long fromMs = hasEarlier ? startMs : stored.getFirst().startMs();
        final List<KlineRow> bars = filled(stored.subList(hasEarlier ? 1 : 0, stored.size()), interval, fromMs,
            Math.min(openMs, interval.plusMs(fromMs, NEW_BARS_MAX - 1)), stored.getFirst().closeTicks());
        return new NewBars(bars, bars.isEmpty() ? openMs : bars.getLast().startMs());
    }

    /** The bars that start from {@code fromMs} to {@code toMs}, both inclusive. */
    private List<KlineRow> between(
        final Condition wanted, final KlineInterval interval, final long fromMs, final long toMs) {
        final List<KlineRow> stored = dsl
            .select(KLINES.START_MS, KLINES.OPEN_TICKS, KLINES.HIGH_TICKS, KLINES.LOW_TICKS, KLINES.CLOSE_TICKS,
                KLINES.VOLUME_LOTS, KLINES.QUOTE_VOLUME, KLINES.TRADE_COUNT, KLINES.TAKER_BUY_LOTS, KLINES.TAKER_BUY_QUOTE,
                KLINES.LAST_TRADE_ID)
            .from(KLINES)
            .where(wanted)
            .and(KLINES.START_MS.between(fromMs, toMs))
            .orderBy(KLINES.START_MS)
            .fetch(row -> new KlineRow(row.value1(), interval.plusMs(row.value1(), 1), row.value2(), row.value3(),
                row.value4(), row.value5(), row.value6(), row.value7(), row.value8(), row.value9(), row.value10(),
                row.value11()));
        final boolean isFirstStored = !stored.isEmpty() && stored.getFirst().startMs() == fromMs;
        return filled(stored, interval, fromMs, toMs, isFirstStored ? 0 : closeBefore(wanted, fromMs));
    }

    /** Adds the bars without trades. */
    private static List<KlineRow> filled(
        final List<KlineRow> stored, final KlineInterval interval, final long fromMs, final long toMs, final long closeBefore) {
        final List<KlineRow> bars = new ArrayList<>();
        int next = 0;
        for (long barMs = fromMs; barMs <= toMs; barMs = bars.getLast().endMs()) {
            if (next < stored.size() && stored.get(next).startMs() == barMs) {
                bars.add(stored.get(next++));
            } else {
                final long closeTicks = bars.isEmpty() ? closeBefore : bars.getLast().closeTicks();
                bars.add(new KlineRow(
                    barMs, interval.plusMs(barMs, 1), closeTicks, closeTicks, closeTicks, closeTicks, 0, 0, 0));
            }
        }
        return bars;
    }

    private long closeBefore(final Condition wanted, final long barMs) {
        return dsl.select(KLINES.CLOSE_TICKS)
            .from(KLINES)
            .where(wanted)
            .and(KLINES.START_MS.lt(barMs))
            .orderBy(KLINES.START_MS.desc())
            .limit(1)
            .fetchSingle()
            .value1();
    }
}
