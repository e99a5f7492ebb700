package io.bourse.benchmarks.pauses;

import io.bourse.benchmarks.Median;
import io.bourse.benchmarks.pauses.PauseRun.Sample;
import io.bourse.client.rest.RestClient;
import io.bourse.load.Chart;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The results of a run as a table, as JSON and as a picture. */
record PauseReport(List<Sample> empty, List<Sample> large, Timeline timeline, long peakMemoryBytes) {
    private static final int POINTS_MAX = 600;

    ObjectNode json() {
        final ObjectNode json = RestClient.JSON.createObjectNode().put("accounts", large.getFirst().accounts())
            .put("requestsPerSecond", PauseRun.RATE).put("memberPeakMemoryBytes", peakMemoryBytes);
        final ObjectNode events = json.putObject("events");
        for (final PauseEvent event : large.stream().map(Sample::event).distinct().toList()) {
            final List<Sample> reference = of(empty, event.reference());
            final List<Sample> measured = of(large, event);
            final ObjectNode row = events.putObject(event.text());
            summarise(reference, row.putObject("empty"));
            summarise(measured, row.putObject("large"));
            row.put("ratio", median(measured, this::slowestMs) / median(reference, this::slowestMs));
        }
        if (!of(large, PauseEvent.QUIET).isEmpty()) {
            json.put("membersUsPerRequest", median(of(large, PauseEvent.QUIET), Sample::membersUs));
        }
        return json;
    }

    void print(final PrintWriter out) {
        final ObjectNode json = json();
        out.printf(Locale.ROOT, "The slowest of %,d requests/s with %,d accounts, as the median of the runs:%n%n", PauseRun.RATE,
            json.path("accounts").asInt());
        out.printf("%-14s %10s %10s %7s %8s %10s %12s%n", "", "empty, ms", "large, ms", "ratio", "failed", "elections",
            "duration, s");
        json.path("events").forEachEntry((name, row) -> out.printf(Locale.ROOT, "%-14s %,10.0f %,10.0f %7.1f %,8d %10d %,12.0f%n",
            name, row.at("/empty/slowestMs").asDouble(), row.at("/large/slowestMs").asDouble(), row.path("ratio").asDouble(),
            row.at("/large/failed").asInt(), row.at("/large/elections").asInt(), row.at("/large/seconds").asDouble()));
        out.printf(Locale.ROOT, "%nGrowth is compared with a snapshot. A member with its helpers used at most %,d MiB.%n",
            peakMemoryBytes >> 20);
        if (json.has("membersUsPerRequest")) {
            out.printf(Locale.ROOT, "In quiet times, the members used %,.0f us of processor time per request.%n",
                json.path("membersUsPerRequest").asDouble());
        }
        out.flush();
    }

    String svg() {
        return Chart.svg(chart(empty), chart(large));
    }

    /** Each kind of event has a colour. The restarts between the events are left out. */
    private Chart chart(final List<Sample> samples) {
        final int first = samples.getFirst().fromSlot();
        final int slotCount = samples.getLast().toSlot() - first;
        final int step = Math.ceilDiv(slotCount, POINTS_MAX);
        final Chart chart = new Chart(
            String.format(Locale.ROOT, "The slowest request over time, with %,d accounts", samples.getFirst().accounts()),
            Chart.Axis.linear((double) slotCount / Timeline.SLOTS_PER_SECOND, " s"), Chart.Axis.logarithmic(1, 10_000, " ms"));
        for (final PauseEvent event : PauseEvent.values()) {
            chart.line(event.text(), Math.ceilDiv(slotCount, step), i -> (double) i * step / Timeline.SLOTS_PER_SECOND,
                i -> slowestMs(of(samples, event), first + i * step, first + (i + 1) * step));
        }
        return chart;
    }

    private double slowestMs(final List<Sample> samples, final int fromSlot, final int toSlot) {
        return samples.stream().filter(it -> it.fromSlot() < toSlot && it.toSlot() > fromSlot)
            .mapToDouble(it -> timeline.slowestMs(Math.max(fromSlot, it.fromSlot()), Math.min(toSlot, it.toSlot()))).max()
            .orElse(Double.NaN);
    }

    private double slowestMs(final Sample sample) {
        return timeline.slowestMs(sample.fromSlot(), sample.toSlot());
    }

    private void summarise(final List<Sample> samples, final ObjectNode json) {
        json.put("slowestMs", median(samples, this::slowestMs))
            .put("failed", samples.stream().mapToInt(it -> timeline.failedCount(it.fromSlot(), it.toSlot())).sum())
            .put("elections", samples.stream().mapToLong(Sample::elections).sum())
            .put("seconds", median(samples, it -> it.toSlot() - it.fromSlot()) / Timeline.SLOTS_PER_SECOND);
        samples.stream().mapToDouble(this::slowestMs).forEach(json.putArray("slowestMsByRun")::add);
    }

    private static List<Sample> of(final List<Sample> samples, final PauseEvent event) {
        return samples.stream().filter(sample -> sample.event() == event).toList();
    }

    private static double median(final List<Sample> samples, final ToDoubleFunction<Sample> figure) {
        return Median.of(samples.stream().mapToDouble(figure));
    }
}
