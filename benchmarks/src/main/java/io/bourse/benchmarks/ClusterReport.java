package io.bourse.benchmarks;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The table that {@code ./bourse bench cluster} prints: medians and their ratios to the bare cluster. */
final class ClusterReport {
    private final Map<ClusterSubject, List<ClusterMeasurement>> runs;

    ClusterReport(final Map<ClusterSubject, List<ClusterMeasurement>> runs) {
        this.runs = runs;
    }

    void print(final PrintWriter out) {
        out.printf("%n%-28s", "median of " + runs.values().iterator().next().size());
        runs.keySet().forEach(subject -> out.printf("%22s", subject.text()));
        out.println();
        row(out, "messages/s", run -> run.highest().rate());
        row(out, "  until all are stored", ClusterMeasurement::storedRate);
        row(out, "at that rate: p50 us", run -> run.highest().percentileUs(50));
        row(out, "at that rate: p99 us", run -> run.highest().percentileUs(99));
        row(out, "at 1,000/s: p50 us", run -> run.slow().percentileUs(50));
        row(out, "at 1,000/s: p99 us", run -> run.slow().percentileUs(99));
        row(out, "at 1,000/s: longest us", run -> run.slow().percentileUs(100));
        row(out, "at 10,000/s: p50 us", run -> run.fast().percentileUs(50));
        row(out, "at 10,000/s: p99 us", run -> run.fast().percentileUs(99));
        row(out, "CPU us per message", ClusterMeasurement::totalCpuUs);
        runs.values().stream().flatMap(list -> list.getFirst().cpuUsPerMessage().keySet().stream()).distinct().forEach(role ->
            row(out, "  " + role, run -> run.cpuUsPerMessage().getOrDefault(role, 0.0)));
        row(out, "persistence behind, s", ClusterMeasurement::catchUpSeconds);
        runs.forEach((subject, list) -> {
            if (!list.stream().allMatch(run -> run.fast().isRateReached())) {
                out.println(subject.text() + " did not reach 10,000 messages/s: its latency there is that of a growing queue");
            }
        });
    }

    private void row(final PrintWriter out, final String name, final ToDoubleFunction<ClusterMeasurement> figure) {
        out.printf("%-28s", name);
        final List<ClusterMeasurement> echo = runs.get(ClusterSubject.ECHO);
        final double reference = echo == null ? 0 : ClusterCommand.median(echo, figure);
        runs.forEach((subject, list) -> {
            final double value = ClusterCommand.median(list, figure);
            final String ratio = subject == ClusterSubject.ECHO || reference == 0 ? "" :
                String.format(Locale.ROOT, " (%.2f x)", value / reference);
            out.printf(Locale.ROOT, value < 100 ? "%,13.1f%-9s" : "%,13.0f%-9s", value, ratio);
        });
        out.println();
    }
}
