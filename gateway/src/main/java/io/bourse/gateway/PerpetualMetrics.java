package io.bourse.gateway;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.schema.InstrumentState;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The metrics of each perpetual, from its events. */
final class PerpetualMetrics implements Futures.Listener {
    private final Map<String, Mark> marks = new ConcurrentHashMap<>();
    private volatile int unsafeCount;

    PerpetualMetrics() {
        Gauge.builder("bourse.perpetual.unsafe", this, it -> it.unsafeCount).description(
            "Margins that are below their maintenance margin and wait for liquidation").register(Metrics.globalRegistry);
    }

    @Override
    public void onMark(final Instrument it, final Mark mark) {
        unsafeCount = mark.unsafeCount();
        if (it.state() == InstrumentState.DELISTED) {
            Metrics.globalRegistry.find("bourse.perpetual.stale").tag("market", it.symbol()).meters()
                .forEach(Metrics.globalRegistry::remove);
        }
        final boolean isFirst = marks.put(it.symbol(), mark) == null;
        if (isFirst) {
            register(it, () -> marks.get(it.symbol()));
        }
    }

    @Override
    public void onLiquidation(final Instrument instrument, final FuturesEntry entry) {
        liquidations(instrument).increment();
    }

    private static void register(final Instrument it, final Supplier<Mark> mark) {
        liquidations(it);
        Gauge.builder("bourse.perpetual.stale", () -> mark.get().isStale() ? 1 : 0)
            .tag("market", it.symbol()).description("1 while the index of a perpetual is stale").register(Metrics.globalRegistry);
        Gauge.builder("bourse.perpetual.deficit", () -> mark.get().fund().isInDeficit() ? 1 : 0)
            .tag("market", it.symbol()).description("1 while an insurance fund has a deficit").register(Metrics.globalRegistry);
        Gauge.builder("bourse.perpetual.fund.equity", () -> Double.valueOf(it.quoteText(mark.get().fund().equity())))
            .tag("market", it.symbol()).description("The equity of an insurance fund, in the quote asset")
            .register(Metrics.globalRegistry);
        Gauge.builder("bourse.perpetual.open.interest", () -> Double.valueOf(it.quantityText(mark.get().openInterestLots())))
            .tag("market", it.symbol()).description("The sum of all long positions, in the base asset")
            .register(Metrics.globalRegistry);
        Gauge.builder("bourse.perpetual.positions", () -> mark.get().holderCount())
            .tag("market", it.symbol()).description("The number of open positions").register(Metrics.globalRegistry);
        Gauge.builder("bourse.perpetual.funding.rate", () -> Double.valueOf(Mark.rateText(mark.get().nextRate())))
            .tag("market", it.symbol()).description("The estimated rate of the next funding round")
            .register(Metrics.globalRegistry);
    }

    private static Counter liquidations(final Instrument it) {
        return Counter.builder("bourse.perpetual.liquidations").tag("market", it.symbol())
            .description("Fills and takeovers that have closed liquidated positions").register(Metrics.globalRegistry);
    }
}
