package io.bourse.benchmarks;

import io.bourse.benchmarks.ClusterMeasurement.Results;
import io.bourse.benchmarks.ProcessorTime.PerMessage;
import io.bourse.load.PercentilePlot;
import org.HdrHistogram.Histogram;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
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
        out.printf("%n%-15s%-17s%14s%15s  %-18s%14s%n", "subject", "role", "us per message", "to the load's",
            "busiest thread", "us per message");
        runs.keySet().forEach(subject -> roles(subject).forEach((role, cpu) ->
            out.printf(Locale.ROOT, "%-15s%-17s%14.1f%15.2f  %-18s%14.1f%n", subject.text(), role, cpu.totalUs(),
                relativeCpu(subject, role), cpu.busiestThread(), cpu.busiestUs())));
    }

    /** Draws the latencies of all runs of each subject. */
    String plot() {
        final Map<String, Histogram> curves = new LinkedHashMap<>();
        runs.forEach((subject, all) -> all.forEach(run ->
            curves.computeIfAbsent(subject.text(), _ -> new Histogram(run.latencyNs())).add(run.latencyNs())));
        return PercentilePlot.svg("Latency by percentile at 1,000 requests/s", curves);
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
            figures.set("cpuPerMessageByRole", new ObjectMapper().valueToTree(roles(subject)));
            final ObjectNode relative = figures.putObject("cpuToLoadGeneratorByRole");
            roles(subject).keySet().forEach(role -> relative.put(role, relativeCpu(subject, role)));
        }
        return report;
    }

    /** A role's processor time relative to the load generator's in the same window, which removes the speed of the host. */
    private double relativeCpu(final ClusterSubject subject, final String role) {
        return median(subject, run -> relativeCpu(run, role));
    }

    private static double relativeCpu(final Results run, final String role) {
        return run.cpuByRole().get(role).totalUs() / run.cpuByRole().get(ClusterProcesses.LOAD_GENERATOR).totalUs();
    }

    /** For each role that has worked, the run in which its processor time is the median. */
    private Map<String, PerMessage> roles(final ClusterSubject subject) {
        final List<Results> all = runs.get(subject);
        final Map<String, PerMessage> medians = new LinkedHashMap<>();
        for (final String role : all.getFirst().cpuByRole().keySet()) {
            medians.put(role, all.stream().map(run -> run.cpuByRole().get(role))
                .sorted(Comparator.comparingDouble(PerMessage::totalUs)).toList().get(all.size() / 2));
        }
        medians.values().removeIf(cpu -> cpu.busiestUs() == 0);
        return medians;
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

    /** NaN if no run has the figure. */
    private double median(final ClusterSubject subject, final Function<Results, Double> figure) {
        return Median.of(
            runs.getOrDefault(subject, List.of()).stream().map(figure).filter(Objects::nonNull).mapToDouble(Double::doubleValue));
    }
}
