package io.bourse.load;

import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A line chart in SVG. Several charts can be stacked in one picture. */
public final class Chart {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 300;
    private static final int LEFT = 75;
    private static final int RIGHT = WIDTH - 190;
    private static final int TOP = 60;
    private static final int BOTTOM = HEIGHT - 30;
    private static final int TEXT_HEIGHT = 14;
    private static final List<String> COLOURS =
        List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000", "#999999", "#882255");

    private final StringBuilder svg = new StringBuilder();
    private final Axis horizontal;
    private final Axis vertical;
    private int lineCount;
    private int bandCount;

    /** The labelled values of an axis, and the function that spaces them evenly. */
    public record Axis(double[] ticks, DoubleUnaryOperator scale, DoubleFunction<String> label) {
        /** From zero to at least {@code max}, in whole numbers. */
        public static Axis linear(final double max, final String unit) {
            final double power = Math.pow(10, Math.floor(Math.log10(Math.max(1, max / 5))));
            final double step = Math.max(1, Math.ceil(max / 5 / power)) * power;
            return new Axis(DoubleStream.iterate(0, it -> it < Math.max(1, max) + step, it -> it + step).toArray(), it -> it,
                it -> String.format(Locale.ROOT, "%,.0f%s", it, unit));
        }

        /** The powers of ten around a range of positive values. */
        public static Axis logarithmic(final double min, final double max, final String unit) {
            final int lowest = (int) Math.floor(Math.log10(min));
            final int highest = Math.max(lowest + 1, (int) Math.ceil(Math.log10(max)));
            return new Axis(IntStream.rangeClosed(lowest, highest).mapToDouble(it -> Math.pow(10, it)).toArray(), Math::log10,
                it -> NumberFormat.getInstance(Locale.ROOT).format(it) + unit);
        }

        private double share(final double value) {
            final double from = scale.applyAsDouble(ticks[0]);
            return Math.clamp((scale.applyAsDouble(value) - from) / (scale.applyAsDouble(ticks[ticks.length - 1]) - from), 0, 1);
        }
    }

    /** Draws the title and the axes. */
    public Chart(final String title, final Axis horizontal, final Axis vertical) {
        this.horizontal = horizontal;
        this.vertical = vertical;
        text(LEFT, 20, "font-size='14'", title);
        for (final double tick : vertical.ticks) {
            add("<rect x='%d' y='%.1f' width='%d' height='1' fill='#ddd'/>", LEFT, y(tick), RIGHT - LEFT);
            text(LEFT - 6, y(tick) + 4, "text-anchor='end'", vertical.label.apply(tick));
        }
        for (final double tick : horizontal.ticks) {
            text(x(tick), BOTTOM + 18, "text-anchor='middle'", horizontal.label.apply(tick));
        }
    }

    /** Draws a line through numbered points. It has a gap where a value is NaN. */
    public Chart line(final String name, final int count, final IntToDoubleFunction places, final IntToDoubleFunction values) {
        final String colour = COLOURS.get(lineCount % COLOURS.size());
        add("<path fill='none' stroke='%s' stroke-width='2' d='", colour);
        boolean isDrawing = false;
        for (int i = 0; i < count; i++) {
            final double value = values.applyAsDouble(i);
            if (!Double.isNaN(value)) {
                add("%s%.1f %.1f", isDrawing ? "L" : "M", x(places.applyAsDouble(i)), y(value));
            }
            isDrawing = !Double.isNaN(value);
        }
        add("'/>");
        lineCount++;
        text(RIGHT + 10, TOP + lineCount * TEXT_HEIGHT, "fill='" + colour + "'", name);
        return this;
    }

    /** Draws a bar at each whole number from 0, with its value above it. */
    public Chart bars(final int count, final IntToDoubleFunction values) {
        for (int i = 0; i < count; i++) {
            final double top = y(values.applyAsDouble(i));
            add("<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s'/>", x(i - 0.3), top, x(i + 0.3) - x(i - 0.3),
                BOTTOM - top, COLOURS.getFirst());
            text(x(i), top - 4, "text-anchor='middle'", String.format(Locale.ROOT, "%.2f", values.applyAsDouble(i)));
        }
        return this;
    }

    /** Shades a range of the horizontal axis in red. Neighbouring labels are on different rows. */
    public void band(final double from, final double to, final String label) {
        add("<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='red' opacity='0.2'/>", x(from), TOP,
            Math.max(1, x(to) - x(from)), BOTTOM - TOP);
        text(x(from), TOP - 5 - bandCount % 2 * TEXT_HEIGHT, "text-anchor='middle'", label);
        bandCount++;
    }

    /** A picture with these charts from top to bottom. */
    public static String svg(final Chart... charts) {
        return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + WIDTH + " " + charts.length * HEIGHT +
            "' font-family='sans-serif' font-size='11'><rect width='100%' height='100%' fill='white'/>\n" +
            IntStream.range(0, charts.length)
                .mapToObj(i -> "<g transform='translate(0 " + i * HEIGHT + ")'>" + charts[i].svg + "</g>\n")
                .collect(Collectors.joining()) + "</svg>\n";
    }

    /** Escapes the content of an element of SVG or HTML. */
    public static String escape(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private double x(final double value) {
        return LEFT + horizontal.share(value) * (RIGHT - LEFT);
    }

    private double y(final double value) {
        return BOTTOM - vertical.share(value) * (BOTTOM - TOP);
    }

    private void text(final double x, final double y, final String attributes, final String text) {
        add("<text x='%.1f' y='%.1f' %s>%s</text>%n", x, y, attributes, escape(text));
    }

    private void add(final String format, final Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }
}
