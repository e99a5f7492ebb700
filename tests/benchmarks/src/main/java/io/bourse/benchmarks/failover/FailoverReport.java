package io.bourse.benchmarks.failover;

import io.bourse.benchmarks.Median;
import io.bourse.benchmarks.failover.FailoverRun.Sample;
import io.bourse.benchmarks.pauses.Timeline;
import io.bourse.client.rest.RestClient;
import io.bourse.load.Chart;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of this tree, and of a release if one was measured, as a table, as JSON and as a picture. */
record FailoverReport(int rate, Series current, Optional<Series> release) {
    private static final int POINTS_MAX = 600;

    /** The samples of one exchange. */
    record Series(String name, List<Sample> samples, Timeline timeline, StoredOrders orders) {
        private List<Sample> of(final FailoverEvent event) {
            return samples.stream().filter(sample -> sample.event() == event).toList();
        }

        private double medianMs(final FailoverEvent event) {
            return Median.of(of(event).stream().mapToDouble(Sample::slowestMs));
        }

        private void summarise(final FailoverEvent event, final ObjectNode json) {
            json.put("slowestMs", medianMs(event)).put("failed", of(event).stream().mapToLong(Sample::failed).sum())
                .put("cancelledQuotes", of(event).stream().mapToLong(Sample::cancelledQuotes).sum())
                .put("elections", of(event).stream().mapToLong(Sample::elections).sum());
            of(event).stream().mapToDouble(Sample::slowestMs).forEach(json.putArray("slowestMsByRun")::add);
        }

        private Chart chart() {
            final int first = samples.getFirst().fromSlot();
            final int slotCount = samples.getLast().toSlot() - first;
            final int step = Math.ceilDiv(slotCount, POINTS_MAX);
            final Chart chart = new Chart("The slowest request over time: " + name,
                Chart.Axis.linear(seconds(slotCount), " s"), Chart.Axis.logarithmic(1, 10_000, " ms"));
            chart.line("slowest request", Math.ceilDiv(slotCount, step), i -> seconds(i * step),
                i -> Math.max(1, timeline.slowestMs(first + i * step, first + (i + 1) * step)));
            samples.forEach(it -> chart.band(seconds(it.fromSlot() - first), seconds(it.toSlot() - first), it.event().text()));
            return chart;
        }

        private static double seconds(final int slotCount) {
            return (double) slotCount / Timeline.SLOTS_PER_SECOND;
        }
    }

    ObjectNode json() {
        final ObjectNode json = RestClient.JSON.createObjectNode().put("requestsPerSecond", rate);
        release.ifPresent(series -> json.put("release", series.name()));
        json.set("orders", RestClient.JSON.valueToTree(current.orders()));
        final ObjectNode events = json.putObject("events");
        for (final FailoverEvent event : current.samples().stream().map(Sample::event).distinct().toList()) {
            final ObjectNode row = events.putObject(event.text());
            current.summarise(event, row.putObject("current"));
            release.ifPresent(series -> {
                series.summarise(event, row.putObject("release"));
                row.put("ratio", current.medianMs(event) / series.medianMs(event));
            });
        }
        return json;
    }

    void print(final PrintWriter out) {
        out.printf(Locale.ROOT,
            "The slowest of %,d requests/s as the median of the runs, and the other figures as their sums:%n%n", rate);
        out.printf("%-8s %-14s %12s %8s %17s %10s %7s%n", "", "", "slowest, ms", "failed", "cancelled quotes", "elections",
            release.isPresent() ? "ratio" : "");
        json().path("events").forEachEntry((name, row) -> {
            final String ratio = row.has("ratio") ? String.format(Locale.ROOT, "%.2f", row.path("ratio").asDouble()) : "";
            printRow(out, name, current.name(), row.path("current"), ratio);
            release.ifPresent(series -> printRow(out, "", series.name(), row.path("release"), ""));
        });
        out.printf("%n%s%n", current.orders());
        out.flush();
    }

    String svg() {
        return Chart.svg(Stream.concat(Stream.of(current), release.stream()).map(Series::chart).toArray(Chart[]::new));
    }

    private static void printRow(
        final PrintWriter out, final String event, final String name, final JsonNode figures, final String ratio) {
        out.printf(Locale.ROOT, "%-8s %-14s %,12.0f %,8d %,17d %10d %7s%n", event, name, figures.path("slowestMs").asDouble(),
            figures.path("failed").asLong(), figures.path("cancelledQuotes").asLong(), figures.path("elections").asLong(), ratio);
    }
}
