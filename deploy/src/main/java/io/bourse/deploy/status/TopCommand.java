package io.bourse.deploy.status;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Repeatedly shows the {@code status} with the change per second of each position. */
@Command(
    name = "top", mixinStandardHelpOptions = true,
    description = "Shows members, gateways and consumers until q or Ctrl-C is pressed: who leads, positions, rates, and how far "
        + "consumers are behind.")
public final class TopCommand implements Callable<Integer> {
    private static final List<String> CONSUMERS = List.of("market_data", "persistence");

    @Mixin
    private TargetOption target;

    @Option(names = "--interval", defaultValue = "2", paramLabel = "SECONDS",
        description = "Refresh interval, 1 to 3600. Default: ${DEFAULT-VALUE}")
    private int intervalSeconds;

    @Option(names = "--count", defaultValue = "0", paramLabel = "N", description = "Exit after this many refreshes. Default: " +
        "never")
    private int count;

    /** A status and the time at which it was taken. */
    private record Look(ObjectNode status, long timeNs) {
        private static Look at(final ObjectNode status) {
            return new Look(status, System.nanoTime());
        }
    }

    @Override
    public Integer call() {
        if (intervalSeconds < 1 || intervalSeconds > TimeUnit.HOURS.toSeconds(1) || count < 0) {
            throw new StartupException("--interval must be 1 to 3600 and --count 0 or more, not " + intervalSeconds + " and "
                + count);
        }
        final Optional<HostFile> host = target.host();
        if (host.isPresent()) {
            try (InstallationStatus installation = new InstallationStatus(host.get())) {
                return watch(installation::collect);
            }
        }
        final DataFolder folder = target.folder();
        return watch(() -> StatusCommand.collect(folder));
    }

    private int watch(final Supplier<ObjectNode> source) {
        final LiveScreen screen = new LiveScreen(System.out);
        final QuitKey quit = LiveScreen.isWatched() ? new QuitKey() : null;
        Look previous = Look.at(source.get());
        for (int shown = 0; count == 0 || shown < count; shown++) {
            final long pauseMs = TimeUnit.SECONDS.toMillis(intervalSeconds);
            if (quit == null ? !Processes.pause(pauseMs) : quit.await(pauseMs)) {
                break;
            }
            final Look now = Look.at(source.get());
            final List<String> lines = lines(previous.status, now.status, (now.timeNs - previous.timeNs) / 1e9);
            if (quit == null) {
                lines.forEach(System.out::println);
            } else {
                screen.show(lines);
            }
            previous = now;
        }
        return 0;
    }

    /** Formats the difference between two statuses that are {@code seconds} apart. */
    static List<String> lines(final JsonNode before, final JsonNode now, final double seconds) {
        final List<String> lines = new ArrayList<>();
        final String member = "%-8s %-10s %6s %16s %12s %16s %12s  %s";
        lines.add(String.format(member, "member", "role", "term", "log position", "per second", "event position", "per second",
            "").stripTrailing());
        for (int i = 0; i < now.path("members").size(); i++) {
            final JsonNode each = now.path("members").get(i);
            final JsonNode earlier = before.path("members").path(i);
            lines.add(String.format(member, each.path("member").asString(), each.path("role").asString(),
                each.path("term").asString(each.path("role").asString().equals("LEADER") ? now.path("term").asString("-") : "-"),
                number(each.path("commitPosition")), bytes(earlier, each, "commitPosition", seconds),
                number(each.path("eventPosition")), bytes(earlier, each, "eventPosition", seconds),
                each.path("host").asString() + " " + each.path("failure").asString()).stripTrailing());
        }
        lines.add("");
        final String gateway = "%-30s %-16s %14s %12s %22s %22s";
        lines.add(String.format(gateway, "gateway", "", "events", "per second", "market-data behind", "persistence behind"));
        for (int i = 0; i < now.path("gateways").size(); i++) {
            final JsonNode each = now.path("gateways").get(i);
            final JsonNode health = each.path("health");
            final JsonNode earlier = before.path("gateways").path(i).path("health");
            lines.add(String.format(gateway, each.path("httpUrl").asString(),
                each.path(StatusCommand.SERVING).asBoolean() ? "serves" : health.path("cluster").asString("does not respond"),
                number(health.path("event_sequence")), rate(earlier, health, "event_sequence", seconds, ""),
                lag(health, CONSUMERS.get(0)), lag(health, CONSUMERS.get(1))));
        }
        return lines;
    }

    private static String number(final JsonNode value) {
        return value.isNumber() ? String.format(Locale.ROOT, "%,d", value.asLong()) : "-";
    }

    private static String bytes(final JsonNode before, final JsonNode now, final String field, final double seconds) {
        return rate(before, now, field, seconds * 1000, " kB");
    }

    private static String rate(
        final JsonNode before, final JsonNode now, final String field, final double divisor, final String unit) {
        return before.path(field).isNumber() && now.path(field).isNumber() ? String.format(Locale.ROOT, "%,.0f%s",
            Math.max(0, now.path(field).asLong() - before.path(field).asLong()) / divisor, unit) : "-";
    }

    /** Number of events that a consumer has not stored yet, according to a gateway, or the status of the consumer. */
    private static String lag(final JsonNode health, final String consumer) {
        final JsonNode sequence = health.path(consumer).path("event_sequence");
        return sequence.isNumber()
            ? String.format(Locale.ROOT, "%,d events", Math.max(0, health.path("event_sequence").asLong() - sequence.asLong()))
            : health.path(consumer).path("status").asString("-");
    }
}
