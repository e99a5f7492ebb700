package io.bourse.system;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Follows the runbook "Conflicting histories" on three hosts. */
@Timeout(value = Hosts.MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
@Tag("conflicts")
final class HostsConflictSystemTest {
    private static final String CONFIGURED = "\nconfigure_hosts\n";
    /** The pauses in which the folders are copied must cause no election. */
    private static final String PATIENT = """
        for file in "$ADMIN"/hosts/*/bourse.conf; do printf '%s\\n' '[member]' 'leader-timeout = 5000' >> "$file"; done
        """;

    @BeforeAll
    static void requireTools() {
        Hosts.requireHosts("curl", "jq", "nft", "prometheus", "promtool", "prometheus-node-exporter", "haproxy", "wg-quick",
            "wireguard-go", "tcpdump");
    }

    @Test
    void shouldRaiseAnAlertAndKeepTheCommandsOfAMemberThatHasStopped() throws IOException, InterruptedException {
        final String said = follow("hosts-conflict", Packages.file(".deb"), installation(Hosts.ROOT),
            "expect HistoryConflict; split_history; fired; assert_conflict_waits", runbook("### Keep one history"),
            "assert_accounted_for; cleared HistoryConflict; grep -w User \"$GIVEN_UP\"");

        assertTrue(said.contains("figure: 0 orders and 0 deposits given up"), said);
    }

    @Test
    void shouldListTheCommandsThatAnEarlierReleaseHasCut() throws IOException, InterruptedException {
        final Path tree = Release.V0_12_0.tree();

        final String said = follow("hosts-cut", Packages.file(Packages.of(tree), ".deb"),
            Files.readString(Guide.RESOURCES.resolve("upgrade.sh")), installation(tree), "split_history; await_cut",
            runbook("### After a cut by an earlier release"), "assert_accounted_for");

        assertTrue(Pattern.compile("figure: \\d{3,} orders and 1 deposits given up").matcher(said).find(), said);
    }

    private static String installation(final Path tree) throws IOException {
        return new Guide(tree, Guide.INSTALLATION).steps().replace(CONFIGURED, CONFIGURED + PATIENT);
    }

    private static String runbook(final String heading) throws IOException {
        return new Guide(Hosts.ROOT, Guide.RUNBOOKS).stepsFrom(heading);
    }

    private static String follow(final String name, final Path debianPackage, final String... steps)
        throws IOException, InterruptedException {
        return Guide.follow(Hosts.TARGET.resolve(name), debianPackage, QuickStarts.OPTIONS,
            Files.readString(Guide.RESOURCES.resolve("conflict.sh")) + String.join("\n", steps));
    }
}
