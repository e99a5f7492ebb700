package io.bourse.persistence.write;

import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.query.History.KlineRow;
import org.jooq.DSLContext;

import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Aggregates trades into bars of every interval. Trades must be added in order of time and be newer than the stored ones.
 * Volumes saturate at {@link Long#MAX_VALUE}.
 */
public final class KlineRows {
    private static final KlineInterval SHORTEST = KlineInterval.values()[0];
    private static final Set<KlineInterval> LONGER = EnumSet.complementOf(EnumSet.of(SHORTEST, KlineInterval.MINUTE_1));

    /** Bars of the shortest interval, ordered by start within each instrument. */
    private final Map<Key, KlineRow> shortest = new LinkedHashMap<>();

    void clear() {
        shortest.clear();
    }

    public void addTrade(
        final int instrumentId, final long tradeId, final long timeMs, final long priceTicks, final long quantityLots,
        final long quoteAmount, final boolean isTakerBuy) {
        final KlineRow trade = new KlineRow(timeMs, timeMs + 1, priceTicks, priceTicks, priceTicks, priceTicks, quantityLots,
            quoteAmount, 1, isTakerBuy ? quantityLots : 0, isTakerBuy ? quoteAmount : 0, tradeId);
        shortest.merge(new Key(SHORTEST, instrumentId, SHORTEST.startMs(timeMs)), trade, KlineRows::merged);
    }

    /** Writes the bars in the current transaction. */
    public void write(final DSLContext dsl) {
        if (shortest.isEmpty()) {
            return;
        }
        final Map<Key, KlineRow> minutes = mergedTo(KlineInterval.MINUTE_1, shortest);
        final Map<Key, KlineRow> all = new LinkedHashMap<>(shortest);
        all.putAll(minutes);
        addToOpenMinutes(dsl, minutes).forEach(minutes::remove);
        if (!minutes.isEmpty()) {
            Routines.beginMinutes(dsl.configuration(), instrumentIds(minutes.keySet()), column(minutes.keySet(), Key::startMs));
            LONGER.forEach(interval -> all.putAll(mergedTo(interval, minutes)));
        }
        final Set<Key> keys = all.keySet();
        final Collection<KlineRow> bars = all.values();
        Routines.addBars(dsl.configuration(), keys.stream().map(key -> key.interval.text()).toArray(String[]::new),
            instrumentIds(keys), column(keys, Key::startMs),
            column(bars, KlineRow::openTicks), column(bars, KlineRow::highTicks), column(bars, KlineRow::lowTicks),
            column(bars, KlineRow::closeTicks), column(bars, KlineRow::volumeLots), column(bars, KlineRow::quoteVolume),
            column(bars, KlineRow::tradeCount), column(bars, KlineRow::takerBuyLots), column(bars, KlineRow::takerBuyQuote),
            column(bars, KlineRow::lastTradeId));
    }

    /** Returns the minutes that were open, and so need not be added to the longer candles now. */
    private static List<Key> addToOpenMinutes(final DSLContext dsl, final Map<Key, KlineRow> minutes) {
        final Collection<KlineRow> bars = minutes.values();
        return Routines.addToOpenMinutes(dsl.configuration(), instrumentIds(minutes.keySet()),
            column(minutes.keySet(), Key::startMs), column(bars, KlineRow::highTicks), column(bars, KlineRow::lowTicks),
            column(bars, KlineRow::closeTicks), column(bars, KlineRow::volumeLots), column(bars, KlineRow::quoteVolume),
            column(bars, KlineRow::tradeCount), column(bars, KlineRow::takerBuyLots), column(bars, KlineRow::takerBuyQuote),
            column(bars, KlineRow::lastTradeId))
            .map(row -> new Key(KlineInterval.MINUTE_1, row.getInstrumentId(), row.getStartMs()));
    }

    private static Map<Key, KlineRow> mergedTo(final KlineInterval interval, final Map<Key, KlineRow> shorter) {
        final Map<Key, KlineRow> bars = new LinkedHashMap<>();
        shorter.forEach((key, bar) ->
            bars.merge(new Key(interval, key.instrumentId, interval.startMs(key.startMs)), bar, KlineRows::merged));
        return bars;
    }

    private static Integer[] instrumentIds(final Set<Key> keys) {
        return keys.stream().map(Key::instrumentId).toArray(Integer[]::new);
    }

    private static <T> Long[] column(final Collection<T> rows, final Function<T, Long> field) {
        return rows.stream().map(field).toArray(Long[]::new);
    }

    private static KlineRow merged(final KlineRow older, final KlineRow newer) {
        return new KlineRow(older.startMs(), newer.endMs(), older.openTicks(), Math.max(older.highTicks(), newer.highTicks()),
            Math.min(older.lowTicks(), newer.lowTicks()), newer.closeTicks(),
            saturatedSum(older.volumeLots(), newer.volumeLots()), saturatedSum(older.quoteVolume(), newer.quoteVolume()),
            older.tradeCount() + newer.tradeCount(), saturatedSum(older.takerBuyLots(), newer.takerBuyLots()),
            saturatedSum(older.takerBuyQuote(), newer.takerBuyQuote()), newer.lastTradeId());
    }

    private static long saturatedSum(final long a, final long b) {
        final long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }

    private record Key(KlineInterval interval, int instrumentId, long startMs) {
    }
}
