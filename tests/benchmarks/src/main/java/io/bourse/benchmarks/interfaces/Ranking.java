package io.bourse.benchmarks.interfaces;

import io.bourse.benchmarks.Median;
import io.bourse.client.rest.RestClient;
import io.bourse.load.Chart;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The medians of all calls on an exchange of one size, beginning with the call that is furthest from its reference. */
record Ranking(String size, List<Row> rows) {
    /**
     * Each ratio is the median of the ratios within the runs. A figure that was not measured is NaN.
     *
     * @param p50ToRelease below 1 if this build responds sooner
     */
    record Row(
        UserCall call, double perSecond, double toReference, double p50Us, double gatewayUs, double releasePerSecond,
        double toRelease, double toReleaseLowest, double toReleaseHighest, double p50ToRelease) {
    }

    /** One run of a call. The release has only NaN if it has not taken part. */
    record Run(Turn own, double referencePerSecond, Turn release) {
    }

    static Ranking of(final String size, final Map<UserCall, List<Run>> runs) {
        return new Ranking(size, runs.entrySet().stream().map(it -> row(it.getKey(), it.getValue()))
            .sorted(Comparator.comparingDouble(Row::toReference)).toList());
    }

    private static Row row(final UserCall call, final List<Run> runs) {
        final ToDoubleFunction<Run> toRelease = run -> run.own.perSecond() / run.release.perSecond();
        final DoubleSummaryStatistics range = runs.stream().mapToDouble(toRelease).summaryStatistics();
        return new Row(call, median(runs, run -> run.own.perSecond()),
            median(runs, run -> run.own.perSecond() / run.referencePerSecond), median(runs, run -> run.own.p50Us()),
            median(runs, run -> run.own.gatewayUs()), median(runs, run -> run.release.perSecond()), median(runs, toRelease),
            range.getMin(), range.getMax(), median(runs, run -> run.own.p50Us() / run.release.p50Us()));
    }

    private static double median(final List<Run> runs, final ToDoubleFunction<Run> figure) {
        return Median.of(runs.stream().mapToDouble(figure));
    }

    void print(final PrintWriter out) {
        final String format = "%-10s %11s %-32s %6s %-20s %7s %11s %21s %15s%n";
        out.printf("%n%s%n", size);
        out.printf(format, "call", "per second", "", "ratio", "to", "p50 us", "gateway us", "rate to release", "p50 to release");
        for (final Row row : rows) {
            out.printf(format, row.call.text(), text(row.perSecond), row.call.kind.unit, text(row.toReference),
                row.call.kind.reference, text(row.p50Us), text(row.gatewayUs), Double.isNaN(row.toRelease) ? "" :
                    "%s (%s to %s)".formatted(text(row.toRelease), text(row.toReleaseLowest), text(row.toReleaseHighest)),
                text(row.p50ToRelease));
        }
        out.flush();
    }

    /** The rows by their calls, without the figures that they lack. */
    ObjectNode json() {
        final ObjectNode json = RestClient.JSON.createObjectNode();
        for (final Row row : rows) {
            final ObjectNode figures = RestClient.JSON.valueToTree(row);
            json.set(row.call.text(), figures.removeIf(it -> !it.isNumber() || Double.isNaN(it.doubleValue()))
                .put("unit", row.call.kind.unit).put("reference", row.call.kind.reference));
        }
        return json;
    }

    Chart chart() {
        final List<Row> ranked = rows.stream().filter(row -> !Double.isNaN(row.toReference)).toList();
        final DoubleSummaryStatistics range = DoubleStream.concat(DoubleStream.of(0.1, 1),
            ranked.stream().mapToDouble(Row::toReference)).summaryStatistics();
        final Chart.Axis calls = new Chart.Axis(IntStream.range(-1, ranked.size() + 1).asDoubleStream().toArray(), it -> it,
            it -> it < 0 || it == ranked.size() ? "" : ranked.get((int) it).call.text());
        return new Chart("The rate of each call to that of its reference, on " + size, calls,
            Chart.Axis.logarithmic(range.getMin(), range.getMax(), ""))
            .bars(ranked.size(), i -> ranked.get(i).toReference);
    }

    private static String text(final double value) {
        return Double.isNaN(value) ? "" : String.format(Locale.ROOT, value < 10 ? "%.2f" : "%,.0f", value);
    }
}
