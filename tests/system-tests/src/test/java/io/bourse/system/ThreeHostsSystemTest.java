package io.bourse.system;

import org.junit.jupiter.api.BeforeAll;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.system.Hosts.ROOT;
import static io.bourse.system.Hosts.TARGET;
import static io.bourse.system.Hosts.requireHosts;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs docs/operate/install.md and docs/operate/runbooks.md in order. {@link HostsUpgradeSystemTest} runs the upgrade. */
@Timeout(value = Hosts.MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
final class ThreeHostsSystemTest {
    private static final String SECOND_SITE = "## Second site";
    private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
    /** These need hundreds of megabytes of state, or concern no runbook of this test. alerts-test.yml checks their rules. */
    private static final Set<String> OF_NO_RUNBOOK =
        Set.of("BourseMemberMemoryShort", "BourseVacuumBlocked", "BourseWraparoundNear", "BourseReplicaBehind",
            "BourseHeapLow", "BourseUserMemoryLow", "BoursePaymentMemoryHigh", "BourseProposalWaits", "BourseMemberPaused",
            "BourseSnapshotLate", "BourseHistoryConflict");
    /** The first fields of an OTLP span in hexadecimal: trace id, span id, optional parent id, and the start of the name. */
    private static final Pattern SPAN = Pattern.compile("0a10(.{32})1208(.{16})(?:2208(.{16}))?2a..(.{14})");

    @BeforeAll
    static void requireTools() {
        requireHosts("curl", "jq", "nft", "prometheus", "promtool", "prometheus-node-exporter", "haproxy", "wg-quick",
            "wireguard-go", "tcpdump");
    }

    @Test
    @Tag("packages")
    void shouldTradeOverATunnelAfterTheStepsOfTheGuide() throws IOException, InterruptedException {
        final String said = Guide.follow(TARGET.resolve("three-hosts"), Packages.file(".deb"), QuickStarts.OPTIONS,
            installation() + "assert_no_warning; assert_harmless; assert_safe\n");
        assertTrue(said.contains("\"order_status\" : \"NEW\""), said);
    }

    @Test
    @Tag("runbooks")
    void shouldDoWhatTheRunbooksSay() throws IOException, InterruptedException {
        final Guide guide = new Guide(ROOT, Guide.RUNBOOKS);
        final Path folder = TARGET.resolve("runbooks");
        final String said = Guide.follow(folder, Packages.file(".deb"), "",
            installation() + guide.steps("## Replace a host", Guide.UPGRADE) + guide.steps(Guide.AFTER_UPGRADE, SECOND_SITE));
        ALERT.matcher(Files.readString(ROOT.resolve("deploy/src/package/monitoring/bourse-alerts.yml"))).results()
            .map(match -> match.group(1)).filter(alert -> !OF_NO_RUNBOOK.contains(alert)).forEach(alert -> {
                final int firedAt = said.indexOf("== fired " + alert + ",");
                assertTrue(firedAt >= 0 && said.indexOf("== cleared " + alert + ",") > firedAt, alert + " was not tested");
            });
        assertTraced(Files.readString(folder.resolve("spans.txt")));
    }

    @Test
    @Tag("second-site")
    void shouldTakeOverAtASecondSiteAndReturn() throws IOException, InterruptedException {
        final Guide guide = new Guide(ROOT, Guide.RUNBOOKS);
        final String said = Guide.follow(TARGET.resolve("second-site"), Packages.file(".deb"), "",
            installation() + guide.steps(SECOND_SITE, "## Conflicting histories"));
        assertTrue(said.contains("figure: second site at "), said);
        assertTrue(said.contains("figure: the first site trades again"), said);
    }

    private static String installation() throws IOException {
        return new Guide(ROOT, Guide.INSTALLATION).steps();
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
}
