package io.bourse.deploy.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics that the sources register, and the alert rules of the package. */
final class MonitoringPages {
    private static final List<String> MODULES = List.of("deploy", "gateway", "index", "market-data", "persistence", "wallet");
    /** A chain of calls that builds a meter, up to its registration. */
    private static final Pattern BUILDER = Pattern.compile("(?s)(\\w+)\\.builder\\(\"(bourse\\.[a-z.]+)\".*\\.register");
    private static final Pattern DESCRIPTION = Pattern.compile("\\.description\\(\"([^\"]*)\"");
    private static final Pattern LABEL = Pattern.compile("(?:\\.tags?\\(|, )\"([a-z]+)\", ");
    private static final Pattern RUNBOOK = Pattern.compile("Runbook: ([^.]+)\\.");

    private MonitoringPages() {
    }

    static String metrics(final Path root) throws IOException {
        final Map<String, List<String>> rows = new TreeMap<>();
        final List<Path> folders = MODULES.stream().map(module -> root.resolve(module).resolve("src/main/java")).toList();
        Sources.calls(folders, "\"bourse.").stream().flatMap(MonitoringPages::metric)
            .forEach(row -> rows.put(row.getFirst(), row));
        return new Page("Metrics", "the meters that the sources register").paragraph("""
            [Monitoring](../operate/monitoring.md) says where each role serves its metrics. A timer has the series `_count` and
            `_sum`, and those of requests, commands and pauses also have `_bucket`.""")
            .table(List.copyOf(rows.values()), "Metric", "Type", "Labels", "Meaning").paragraph("""
            Every role also exports Aeron's counters of traffic and lost packets as `bourse_aeron_*`, and the usual `jvm_*`,
            `process_*`, `disk_*` and `logback_*` metrics. With `--metrics-file`, `bourse check stores` writes
            `bourse_reconcile_differences` and `bourse_reconcile_timestamp_seconds`, `bourse cluster backup` writes
            `bourse_backup_timestamp_seconds`, and `check backups` writes `bourse_backup_faults` and
            `bourse_backup_verified_timestamp_seconds`. The members serve these three values as `bourse_counter` too, with
            labels that begin with `backup`.""").toString();
    }

    private static Stream<List<String>> metric(final Sources.Call call) {
        if (call.target().equals("gauge")) {
            return Stream.of(row("Gauge", call.arguments().get(1), "", call.arguments().get(2)));
        }
        final Matcher builder = BUILDER.matcher(call.target());
        if (!builder.matches()) {
            return Stream.empty();
        }
        final Matcher description = DESCRIPTION.matcher(call.target());
        if (!description.find()) {
            throw new IllegalStateException("the metric " + builder.group(2) + " needs a description for the reference");
        }
        final String labels =
            LABEL.matcher(call.target()).results().map(label -> Page.code(label.group(1))).collect(Collectors.joining(", "));
        return Stream.of(row(builder.group(1), builder.group(2), labels, description.group(1)));
    }

    private static List<String> row(final String meter, final String name, final String labels, final String description) {
        final String exported = name.replace('.', '_');
        return switch (meter) {
            case "Timer" -> List.of(Page.code(exported + "_seconds"), "timer", labels, description);
            case "Counter", "FunctionCounter" -> List.of(Page.code(exported + "_total"), "counter", labels, description);
            default -> List.of(Page.code(exported), "gauge", labels, description);
        };
    }

    static String alerts(final Path root) throws IOException {
        final Page page = new Page("Alerts", "the rules in deploy/src/package/monitoring").paragraph("""
            The package has these Prometheus rules in its folder `monitoring`. An alert fires when its expression has held for the
            stated time. The severity `page` needs action now, and `ticket` needs action within a day.""");
        addAlerts(page, root, "bourse-alerts.yml", "Load these rules for every installation.");
        addAlerts(page, root, "optional-alerts.yml",
            "Load these rules if you use the wallet, email, perpetuals or a second site.");
        return page.toString();
    }

    private static void addAlerts(final Page page, final Path root, final String file, final String purpose) throws IOException {
        final String[] rules =
            Files.readString(root.resolve("deploy/src/package/monitoring").resolve(file)).split("(?=- alert: )");
        final List<List<String>> rows = new ArrayList<>();
        for (final String rule : List.of(rules).subList(1, rules.length)) {
            final String advice = RUNBOOK.matcher(value(rule, "description")).replaceAll(runbook ->
                "See [$1](../operate/runbooks.md#" + runbook.group(1).toLowerCase(Locale.ROOT).replace(' ', '-') + ").");
            rows.add(List.of(Page.code(value(rule, "alert")), value(rule, "severity"), Page.sentence(value(rule, "summary")),
                advice, Page.code(value(rule, "expr")) + " for " + value(rule, "for")));
        }
        page.heading(2, file).paragraph(purpose).table(rows, "Alert", "Severity", "Meaning", "What to do", "Condition");
    }

    /** The value of a key of a rule, with its continuation lines, and with names in place of Prometheus' templates. */
    private static String value(final String rule, final String key) {
        final Matcher value =
            Pattern.compile("(?s)[ {]" + key + ": (?:[>|]-?\n)?(.*?)(?=\n *(?:- |#|[a-z]+: ?)|\\s*\\z)").matcher(rule);
        if (!value.find()) {
            throw new IllegalStateException("this alert has no " + key + ": " + rule);
        }
        return value.group(1).strip().replaceAll("(?s)^'(.*)'$", "$1").replaceAll("^(\\w+)}$", "$1")
            .replaceAll("\\{\\{ \\$(?:labels\\.)?(\\w+) }}", "*$1*");
    }
}
