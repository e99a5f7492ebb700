package io.bourse.system;

import io.bourse.Figures;
import io.bourse.deploy.servers.ServerBinaries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.system.Hosts.ROOT;
import static io.bourse.system.Hosts.TARGET;
import static io.bourse.system.Hosts.requireHosts;
import static io.bourse.system.Hosts.runOnHosts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs every command of the guide and the runbooks in docs/OPERATIONS.md, in order, on the specified hosts. */
@Timeout(value = Hosts.GUIDE_MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ThreeHostsSystemTest {
    private static final Pattern GUIDE = Pattern.compile("(?s)\n## Three hosts\n.*?\n## Runbooks\n.*?(?=\n## )");
    /** A block of commands with the hosts to run them on, or an action of the test between blocks. */
    private static final Pattern STEP = Pattern.compile("(?s)\n```sh\n# on ([^\n]*)\n(.*?)\n```|<!-- test: ([^>]*) -->");
    private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
    /** The first fields of an OTLP span in hexadecimal: trace id, span id, optional parent id, and the start of the name. */
    private static final Pattern SPAN = Pattern.compile("0a10(.{32})1208(.{16})(?:2208(.{16}))?2a..(.{14})");
    private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.\\d+");
    private static final List<String> HOSTS = List.of("10.0.0.11", "10.0.0.12", "10.0.0.13");

    @Test
    void shouldDoWhatTheGuideOfThreeHostsSays() throws IOException, InterruptedException {
        requireHosts("curl", "jq", "nft", "prometheus", "promtool", "prometheus-node-exporter", "haproxy", "wg-quick",
            "wireguard-go", "tcpdump");
        final String document = Files.readString(ROOT.resolve("docs/OPERATIONS.md"));
        final Path folder = Files.createDirectories(TARGET.resolve("three-hosts"));
        final Path resources = TARGET.resolve("test-classes");
        final Path script = Files.writeString(folder.resolve("guide.sh"), Files.readString(resources.resolve("three-hosts.sh"))
            + Files.readString(resources.resolve("runbooks.sh")) + steps(document));
        final ServerBinaries binaries = new ServerBinaries();
        final Path spans = folder.resolve("spans.txt");
        final Map<String, String> environment = Map.of(
            "WORK", Files.createDirectories(folder.resolve("work")).toString(), "SPANS", spans.toString(),
            "PACKAGE", Packages.file(".deb").toString(), "POSTGRES", binaries.postgres().toString(),
            "REDIS", binaries.redisServer().toString(), "JDK", System.getProperty("java.home"),
            "CLIENT_CLASS_PATH", resources + ":" + ROOT.resolve("deploy/target/lib/*"));
        final String said = runOnHosts("three-hosts", script, environment);
        said.lines().filter(line -> line.startsWith("figure: "))
            .forEach(line -> Figures.note(line.replace("figure:", "three hosts,")));
        assertTrue(said.contains("\"order_status\" : \"NEW\""), said);
        ALERT.matcher(Files.readString(ROOT.resolve("deploy/src/package/monitoring/bourse-alerts.yml"))).results()
            .map(match -> match.group(1)).forEach(alert -> {
                final int firedAt = said.indexOf("== fired " + alert + ",");
                assertTrue(firedAt >= 0 && said.indexOf("== cleared " + alert + ",") > firedAt, alert + " was not tested");
                assertTrue(document.contains("| `" + alert + "` |"), alert + " is not documented");
            });
        assertTraced(Files.readString(spans));
    }

    /** Checks that the spans of gateway and persistence form traces. Processes that are stopped lose their last spans. */
    private static void assertTraced(final String requests) {
        final List<MatchResult> spans = SPAN.matcher(requests).results().toList();
        final Map<String, MatchResult> byId =
            spans.stream().collect(Collectors.toMap(span -> span.group(1) + span.group(2), span -> span, (one, other) -> one));
        final Map<String, Long> paths = spans.stream().map(leaf ->
            Stream.iterate(leaf, Objects::nonNull, span -> byId.get(span.group(1) + span.group(3)))
                .map(span -> new String(HexFormat.of().parseHex(span.group(4)), StandardCharsets.UTF_8))
                .collect(Collectors.joining(" in "))).collect(Collectors.groupingBy(path -> path, Collectors.counting()));
        assertTrue(2 * paths.getOrDefault("transac in persist in command", 0L) > paths.getOrDefault("command", 0L),
            paths::toString);
    }

    private static String steps(final String document) {
        final String guide = GUIDE.matcher(document).results().map(MatchResult::group).findFirst().orElseThrow();
        final StringBuilder script = new StringBuilder("\n");
        int count = 0;
        for (final MatchResult step : STEP.matcher(guide).results().toList()) {
            if (step.group(3) != null) {
                script.append(step.group(3)).append('\n');
                continue;
            }
            final List<String> hosts = step.group(1).equals("every host") ? HOSTS
                : ADDRESS.matcher(step.group(1)).results().map(MatchResult::group).toList();
            assertTrue(!hosts.isEmpty(), () -> "which hosts? " + step.group());
            hosts.forEach(host -> script.append("on " + host + " <<'STEP'\n" + step.group(2) + "\nSTEP\n"));
            count++;
        }
        assertEquals(guide.split("\n```sh\n", -1).length - 1, count, "a block does not say on which host it is to run");
        return script.toString();
    }
}
