package io.bourse.deploy.demo.scenes;

import io.bourse.load.Chart;
import io.bourse.schema.PositionCause;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** Draws the mark price, the closed positions and the insurance fund over time. */
final class LiquidationChart {
    private final List<CrashMarket.Sample> samples = new ArrayList<>();
    private final long startMs = System.currentTimeMillis();
    private long killedMs;

    void add(final CrashMarket.Sample sample) {
        samples.add(sample);
    }

    void markKill() {
        killedMs = System.currentTimeMillis();
    }

    String svg(final List<CrashMarket.Closing> closings, final String verdict) {
        final Chart price = chart("The price of a perpetual crashes. " + verdict, Map.of("mark price", CrashMarket.Sample::mark));
        final Chart closed = chart("Positions that the exchange has closed, in BTC", Map.of(
            "liquidated in the book", sample -> sum(closings, PositionCause.LIQUIDATION, sample),
            "taken at the bankruptcy price", sample -> sum(closings, PositionCause.TAKEOVER, sample),
            "shorts deleveraged", sample -> sum(closings, PositionCause.DELEVERAGING, sample)));
        return Chart.svg(price, closed, chart("The insurance fund, in USDC", Map.of("equity", CrashMarket.Sample::fund)));
    }

    private Chart chart(final String title, final Map<String, ToDoubleFunction<CrashMarket.Sample>> lines) {
        final double highest = lines.values().stream().flatMapToDouble(line -> samples.stream().mapToDouble(line)).max()
            .orElse(0);
        final Chart chart = new Chart(title, Chart.Axis.linear(second(samples.getLast().timeMs()), " s"),
            Chart.Axis.linear(highest, ""));
        new TreeMap<>(lines).forEach((name, line) -> chart.line(name, samples.size(), i -> second(samples.get(i).timeMs()), i ->
            line.applyAsDouble(samples.get(i))));
        final long servedMs = samples.stream().mapToLong(CrashMarket.Sample::timeMs).filter(ms -> ms > killedMs).min()
            .orElse(killedMs);
        chart.band(second(killedMs), second(servedMs), "leader killed");
        return chart;
    }

    private double second(final long timeMs) {
        return (timeMs - startMs) / 1e3;
    }

    private static double sum(
        final List<CrashMarket.Closing> closings, final PositionCause cause, final CrashMarket.Sample until) {
        return closings.stream().filter(it -> it.cause() == cause && it.timeMs() <= until.timeMs())
            .mapToDouble(CrashMarket.Closing::quantity).sum();
    }
}
