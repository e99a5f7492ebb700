package io.bourse.benchmarks;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.bourse.benchmarks.ClusterMeasurement.Results;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** What {@code ./bourse bench cluster} prints: medians, and their ratios to the reference of each subject. */
final class ClusterReport {
    private final Map<ClusterSubject, List<Results>> runs;

    ClusterReport(final Map<ClusterSubject, List<Results>> runs) {
        this.runs = runs;
    }

    void print(final PrintWriter out) {
        out.printf("%n%-32s", "median of " + runs.values().iterator().next().size());
        runs.keySet().forEach(subject -> out.printf("%13s%9s", subject.text(), ""));
        out.println();
        for (final Figure figure : Figure.values()) {
            // The reference has no consumers that could hold it back.
            final Figure compared = figure == Figure.SUSTAINED_RATE ? Figure.STORED_RATE : figure;
            row(out, figure.title, run -> run.figures().get(figure),
                run -> figure.isCompared ? run.figures().get(compared) : null);
        }
        runs.values().stream().flatMap(list -> list.getFirst().cpuUsByRole().keySet().stream()).distinct().forEach(role ->
            row(out, "  " + role, run -> run.cpuUsByRole().get(role), run -> run.cpuUsByRole().get(role)));
    }

    ObjectNode json() {
        final ObjectNode report = JsonNodeFactory.instance.objectNode();
        for (final ClusterSubject subject : runs.keySet()) {
            final ObjectNode figures = report.putObject(subject.text());
            for (final Figure figure : Figure.values()) {
                final double value = median(subject, run -> run.figures().get(figure));
                if (value >= 100) {
                    figures.put(figure.key, Math.round(value));
                } else if (!Double.isNaN(value)) {
                    figures.put(figure.key, Math.round(10 * value) / 10.0);
                }
            }
        }
        return report;
    }

    private void row(
        final PrintWriter out, final String title, final Function<Results, Double> figure,
        final Function<Results, Double> ofReference) {
        if (runs.keySet().stream().allMatch(subject -> Double.isNaN(median(subject, figure)))) {
            return;
        }
        out.printf("%-32s", title);
        for (final ClusterSubject subject : runs.keySet()) {
            final double value = median(subject, figure);
            final double ratio = subject.reference() == subject ? Double.NaN : value / median(subject.reference(), ofReference);
            out.printf("%13s%-9s", Double.isNaN(value) ? "" : String.format(Locale.ROOT, value < 100 ? "%.1f" : "%,.0f", value),
                Double.isNaN(ratio) ? "" : String.format(Locale.ROOT, " (%.2f x)", ratio));
        }
        out.println();
    }

    /** Of two middle values the higher one; NaN if no run has the figure. */
    private double median(final ClusterSubject subject, final Function<Results, Double> figure) {
        final List<Double> sorted =
            runs.getOrDefault(subject, List.of()).stream().map(figure).filter(Objects::nonNull).sorted().toList();
        return sorted.isEmpty() ? Double.NaN : sorted.get(sorted.size() / 2);
    }
}
