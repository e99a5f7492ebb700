package io.bourse.tools.load;

import org.HdrHistogram.Histogram;

import java.util.Locale;

/** Draws latency by percentile as SVG. On the axis each additional nine (90 %, 99 %, 99.9 %) takes the same width. */
final class PercentilePlot {
    private static final int WIDTH = 760;
    private static final int HEIGHT = 400;
    private static final int LEFT = 80;
    private static final int RIGHT = 30;
    private static final int TOP = 50;
    private static final int BOTTOM = 50;
    private static final double[] PERCENTILES = {0, 90, 99, 99.9, 99.99, 99.999};
    private static final int POINTS_PER_NINE = 40;

    private PercentilePlot() {
    }

    /** Returns the complete picture. */
    static String svg(final String title, final Histogram latencyNs) {
        final double top = Math.max(1, latencyNs.getMaxValue() / 1e6);
        final StringBuilder svg = new StringBuilder(8_192);
        add(svg, "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" font-family=\"sans-serif\" " +
            "font-size=\"13\"><rect width=\"%d\" height=\"%d\" fill=\"white\"/>", WIDTH, HEIGHT, WIDTH, HEIGHT);
        add(svg, "<text x=\"%d\" y=\"26\" font-size=\"15\">%s</text>", LEFT, title);
        for (int i = 0; i <= 4; i++) {
            final double y = y(top * i / 4, top);
            add(svg, "<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" stroke=\"#ddd\"/>", LEFT, WIDTH - RIGHT, y, y);
            add(svg, "<text x=\"%d\" y=\"%.1f\" text-anchor=\"end\">%.1f ms</text>", LEFT - 8, y + 4, top * i / 4);
        }
        for (int nines = 0; nines < PERCENTILES.length; nines++) {
            add(svg, "<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\">%s %%</text>", x(nines), HEIGHT - BOTTOM + 22,
                PERCENTILES[nines]);
        }
        final StringBuilder points = new StringBuilder();
        for (int i = 0; i <= POINTS_PER_NINE * (PERCENTILES.length - 1); i++) {
            final double nines = (double) i / POINTS_PER_NINE;
            final double ms = latencyNs.getValueAtPercentile(100 - 100 / Math.pow(10, nines)) / 1e6;
            points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(nines), y(ms, top)));
        }
        add(svg, "<polyline fill=\"none\" stroke=\"#1f77b4\" stroke-width=\"2\" points=\"%s\"/>", points.toString().trim());
        return svg.append("</svg>\n").toString();
    }

    private static double x(final double nines) {
        return LEFT + nines / (PERCENTILES.length - 1) * (WIDTH - LEFT - RIGHT - 20);
    }

    private static double y(final double ms, final double top) {
        return HEIGHT - BOTTOM - ms / top * (HEIGHT - TOP - BOTTOM);
    }

    private static void add(final StringBuilder svg, final String format, final Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
