package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The newest report of each durability, and the tables of docs/reference/fault-results.md that follow from them. */
final class PublishedRuns {
    private static final String BEGIN = "<!-- generated from docs/chaos/*.json by ./bourse chaos --publish: begin -->";
    private static final String END = "<!-- generated: end -->";

    /** Default leader timeout of the members. */
    private static final int LEADER_TIMEOUT_MS = 600;

    private final Path root;

    /** @param root root folder of the project */
    PublishedRuns(final Path root) {
        this.root = root;
    }

    /** Replaces the report of the same durability and leader timeout, and regenerates the tables. */
    void publish(final ChaosReport report) throws IOException {
        Files.createDirectories(folder());
        final String name = report.durability() + "-" + report.leaderTimeoutMs() + "ms.json";
        Files.writeString(folder().resolve(name), report.toJson().toPrettyString() + "\n");
        Files.writeString(document(), renewed());
    }

    Path document() {
        return root.resolve("docs/reference/fault-results.md");
    }

    /** Returns the document with regenerated tables. */
    String renewed() throws IOException {
        final String text = Files.readString(document());
        final int begin = text.indexOf(BEGIN) + BEGIN.length();
        return text.substring(0, begin) + "\n" + tables() + text.substring(text.indexOf(END));
    }

    private Path folder() {
        return root.resolve("docs/chaos");
    }

    private String tables() throws IOException {
        if (!Files.exists(folder())) {
            return "No run is published yet.\n";
        }
        final List<JsonNode> runs = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder())) {
            for (final Path file : files.filter(path -> path.toString().endsWith(".json")).toList()) {
                runs.add(RestClient.JSON.readTree(file.toFile()));
            }
        }
        runs.sort(Comparator.comparing(run -> run.path("durability").asString() + leaderTimeoutMs(run)));
        return runTable(runs) + "\n" + kindTable(runs) + coldStarts(runs);
    }

    private static String runTable(final List<JsonNode> runs) {
        final StringBuilder table = new StringBuilder(4096).append(
            "| durability, leader timeout | seed | commit | faults | sent | acknowledged | rejected | unknown | trades | " +
            "p50 / p99 ms | violations |\n|---|---|---|--:|--:|--:|--:|--:|--:|--:|--:|\n");
        for (final JsonNode run : runs) {
            table.append(String.format("| %s, %d ms | %s | %s | %d | %d | %d | %d | %d | %d | %.1f / %.0f | %d |%n",
                run.path("durability").asString(), leaderTimeoutMs(run), run.path("seed").asString(),
                run.path("commit").asString(), run.path("faultCount").asLong(),
                run.path("sent").asLong(), run.path("acknowledged").asLong(), run.path("rejected").asLong(),
                run.path("unknown").asLong(), run.path("trades").asLong(), run.path("p50Ms").asDouble(),
                run.path("p99Ms").asDouble(), run.path("violations").size()));
        }
        return table.toString();
    }

    private static int leaderTimeoutMs(final JsonNode run) {
        return run.path("leaderTimeoutMs").asInt();
    }

    /** Runs with the same leader timeout share a row. Its label includes the timeout unless it is the default. */
    private static String kind(final String kind, final JsonNode run) {
        final int timeoutMs = leaderTimeoutMs(run);
        return timeoutMs == LEADER_TIMEOUT_MS ? kind : kind + ", " + timeoutMs + " ms";
    }

    private static String kindTable(final List<JsonNode> runs) {
        final Map<String, Map<String, List<Long>>> byKind = new TreeMap<>();
        for (final JsonNode run : runs) {
            for (final String figure : List.of("gapsMs", "healGapsMs", "wellAfterMs", "servedAfterMs")) {
                run.path(figure).properties().forEach(entry -> {
                    final List<Long> values = byKind.computeIfAbsent(kind(entry.getKey(), run), key -> new TreeMap<>())
                        .computeIfAbsent(figure, key -> new ArrayList<>());
                    entry.getValue().path("each").forEach(value -> values.add(value.asLong()));
                });
            }
        }
        final StringBuilder table = new StringBuilder(4096).append(
            "| fault | how often | median gap, ms | longest gap, ms | longest gap at healing, ms |" +
            " last trader served, median, ms | at most, ms | longest recovery, ms |\n|---|--:|--:|--:|--:|--:|--:|--:|\n");
        byKind.forEach((kind, figures) -> table.append(String.format("| %s | %d | %d | %d | %d | %d | %d | %d |%n", kind,
            figures.get("gapsMs").size(), median(figures.get("gapsMs")), most(figures.get("gapsMs")),
            most(figures.get("healGapsMs")), median(figures.get("servedAfterMs")), most(figures.get("servedAfterMs")),
            most(figures.get("wellAfterMs")))));
        return table.toString();
    }

    private static String coldStarts(final List<JsonNode> runs) {
        final Map<String, List<JsonNode>> byKind = new TreeMap<>();
        runs.forEach(run -> run.path("coldStarts").forEach(
            start -> byKind.computeIfAbsent(start.path("kind").asString(), kind -> new ArrayList<>()).add(start)));
        final StringBuilder table = new StringBuilder(byKind.isEmpty() ? "" :
            "\n| cold start by | how often | leader after the last member's start, median, ms | at most, ms |" +
            " all gateways later, median, ms | at most, ms |\n|---|--:|--:|--:|--:|--:|\n");
        byKind.forEach((kind, starts) -> {
            final List<Long> leader = starts.stream().map(start -> start.path("leaderMs").asLong()).toList();
            final List<Long> gateways = starts.stream().map(start -> start.path("gatewaysMs").asLong()).toList();
            table.append(String.format("| %s | %d | %d | %d | %d | %d |%n", kind, starts.size(), median(leader), most(leader),
                median(gateways), most(gateways)));
        });
        return table.toString();
    }

    private static long median(final List<Long> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(0L);
    }

    private static long most(final List<Long> values) {
        return values.stream().mapToLong(Long::longValue).max().orElse(0);
    }
}
