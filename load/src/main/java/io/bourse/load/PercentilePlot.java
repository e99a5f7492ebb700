package io.bourse.load;

import org.HdrHistogram.Histogram;

import java.util.Map;
import java.util.function.IntToDoubleFunction;

/** Draws latency by percentile as SVG. On the axis each additional nine (90 %, 99 %, 99.9 %) takes the same width. */
public final class PercentilePlot {
    private static final double[] PERCENTILES = {0, 90, 99, 99.9, 99.99, 99.999};
    private static final int POINTS_PER_NINE = 40;

    private PercentilePlot() {
    }

    /** Draws one named curve for each histogram of nanoseconds, on a logarithmic scale. */
    public static String svg(final String title, final Map<String, Histogram> curves) {
        final long minNs = curves.values().stream().mapToLong(Histogram::getMinNonZeroValue).min().orElse(1);
        final long maxNs = curves.values().stream().mapToLong(Histogram::getMaxValue).max().orElse(1);
        final Chart chart = new Chart(title, new Chart.Axis(PERCENTILES, it -> -Math.log10(100 - it), it -> it + " %"),
            Chart.Axis.logarithmic(minNs / 1e6, maxNs / 1e6, " ms"));
        final IntToDoubleFunction percentile = i -> 100 - 100 / Math.pow(10, (double) i / POINTS_PER_NINE);
        curves.forEach((name, latencyNs) -> chart.line(name, POINTS_PER_NINE * (PERCENTILES.length - 1) + 1, percentile,
            i -> latencyNs.getValueAtPercentile(percentile.applyAsDouble(i)) / 1e6));
        return Chart.svg(chart);
    }
}
