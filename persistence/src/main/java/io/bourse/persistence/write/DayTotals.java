package io.bourse.persistence.write;

import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.jooq.Routines;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import org.jooq.DSLContext;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;

/** What the trades of a batch add to the daily totals of their markets. */
final class DayTotals {
    private final Map<Key, Sums> totals = new LinkedHashMap<>();

    /** The database knows the quote asset, and decides by these fields which fees are in it. */
    private record Key(long dayMs, int instrumentId, int makerFeeAssetId, int takerFeeAssetId, boolean isTakerBuy) {
    }

    private record Sums(long tradeCount, BigDecimal lots, BigDecimal amount, BigDecimal makerFees, BigDecimal takerFees) {
        Sums plus(final Sums other) {
            return new Sums(tradeCount + other.tradeCount, lots.add(other.lots), amount.add(other.amount),
                makerFees.add(other.makerFees), takerFees.add(other.takerFees));
        }
    }

    void clear() {
        totals.clear();
    }

    void onTrade(final TradeDecoder trade, final long timeMs) {
        // The null value of older events is negative.
        final Key key = new Key(KlineInterval.DAY_1.startMs(timeMs), trade.instrumentId(), Math.max(0, trade.makerFeeAssetId()),
            Math.max(0, trade.takerFeeAssetId()), trade.takerSide() == Side.BUY);
        totals.merge(key, new Sums(1, BigDecimal.valueOf(trade.quantityLots()), BigDecimal.valueOf(trade.quoteAmount()),
            BigDecimal.valueOf(trade.makerFee()), BigDecimal.valueOf(trade.takerFee())), Sums::plus);
    }

    void write(final DSLContext dsl) {
        if (!totals.isEmpty()) {
            Routines.addDayTotals(dsl.configuration(), keys(Key::dayMs, Long[]::new), keys(Key::instrumentId, Integer[]::new),
                keys(Key::makerFeeAssetId, Integer[]::new), keys(Key::takerFeeAssetId, Integer[]::new),
                keys(Key::isTakerBuy, Boolean[]::new), totals.values().stream().map(Sums::tradeCount).toArray(Long[]::new),
                sums(Sums::lots), sums(Sums::amount), sums(Sums::makerFees), sums(Sums::takerFees));
        }
    }

    private <T> T[] keys(final Function<Key, T> field, final IntFunction<T[]> array) {
        return totals.keySet().stream().map(field).toArray(array);
    }

    private BigDecimal[] sums(final Function<Sums, BigDecimal> field) {
        return totals.values().stream().map(field).toArray(BigDecimal[]::new);
    }
}
