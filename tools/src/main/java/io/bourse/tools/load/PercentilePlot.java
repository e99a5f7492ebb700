package io.bourse.tools.load;

import org.HdrHistogram.Histogram;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws latency by percentile as SVG. On the axis each additional nine (90 %, 99 %, 99.9 %) takes the same width. */
public final class PercentilePlot {
    private static final int WIDTH = 760;
    private static final int HEIGHT = 400;
    private static final int LEFT = 80;
    private static final int RIGHT = 30;
    private static final int TOP = 50;
    private static final int BOTTOM = 50;
    private static final double[] PERCENTILES = {0, 90, 99, 99.9, 99.99, 99.999};
    private static final int POINTS_PER_NINE = 40;
    private static final List<String> COLOURS =
        List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000", "#999999", "#882255");

    private PercentilePlot() {
    }

    /** Draws one named curve for each histogram of nanoseconds, on a logarithmic scale. */
    public static String svg(final String title, final Map<String, Histogram> curves) {
        final int lowest = (int) Math.log10(curves.values().stream().mapToLong(Histogram::getMinNonZeroValue).min().orElse(1));
        final int highest = 1 + (int) Math.log10(curves.values().stream().mapToLong(Histogram::getMaxValue).max().orElse(1));
        final StringBuilder svg = new StringBuilder(8_192);
        add(svg, "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" font-family=\"sans-serif\" " +
            "font-size=\"13\"><rect width=\"%d\" height=\"%d\" fill=\"white\"/>", WIDTH, HEIGHT, WIDTH, HEIGHT);
        add(svg, "<text x=\"%d\" y=\"26\" font-size=\"15\">%s</text>", LEFT, title);
        for (int power = lowest; power <= highest; power++) {
            final double y = y(power, lowest, highest);
            add(svg, "<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" stroke=\"#ddd\"/>", LEFT, WIDTH - RIGHT, y, y);
            add(svg, "<text x=\"%d\" y=\"%.1f\" text-anchor=\"end\">%s ms</text>", LEFT - 8, y + 4,
                BigDecimal.ONE.scaleByPowerOfTen(power - 6).toPlainString());
        }
        for (int nines = 0; nines < PERCENTILES.length; nines++) {
            add(svg, "<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\">%s %%</text>", x(nines), HEIGHT - BOTTOM + 22,
                PERCENTILES[nines]);
        }
        int index = 0;
        for (final Map.Entry<String, Histogram> curve : curves.entrySet()) {
            final String colour = COLOURS.get(index % COLOURS.size());
            index++;
            add(svg, "<polyline fill=\"none\" stroke=\"%s\" stroke-width=\"2\" points=\"%s\"/>", colour,
                points(curve.getValue(), lowest, highest));
            add(svg, "<text x=\"%d\" y=\"%d\" fill=\"%s\">%s</text>", LEFT + 10, TOP + 18 * index, colour, curve.getKey());
        }
        return svg.append("</svg>\n").toString();
    }

    private static String points(final Histogram latencyNs, final int lowest, final int highest) {
        final StringBuilder points = new StringBuilder();
        for (int i = 0; i <= POINTS_PER_NINE * (PERCENTILES.length - 1); i++) {
            final double nines = (double) i / POINTS_PER_NINE;
            final double power = Math.max(lowest, Math.log10(latencyNs.getValueAtPercentile(100 - 100 / Math.pow(10, nines))));
            points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(nines), y(power, lowest, highest)));
        }
        return points.toString().trim();
    }

    private static double x(final double nines) {
        return LEFT + nines / (PERCENTILES.length - 1) * (WIDTH - LEFT - RIGHT - 20);
    }

    private static double y(final double power, final int lowest, final int highest) {
        return HEIGHT - BOTTOM - (power - lowest) / (highest - lowest) * (HEIGHT - TOP - BOTTOM);
    }

    private static void add(final StringBuilder svg, final String format, final Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
