package io.bourse.system;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Installs 0.8.0 on three hosts by its own guide, and upgrades it under load by the runbook of this release. */
@Timeout(value = Hosts.MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
@Tag("slow")
final class HostsUpgradeSystemTest {
    @Test
    @ResourceLock(Hosts.MACHINE)
    @Tag("alone")
    void shouldUpgradeAnInstallationOfTheLastReleaseAndLoseNothing() throws IOException, InterruptedException {
        Hosts.requireHosts("curl", "jq", "nft", "haproxy");
        final Path tree = Release.V0_8_0.tree();
        final Path earlier = Packages.file(Packages.of(tree), ".deb");

        final String said = Guide.follow(Hosts.TARGET.resolve("hosts-upgrade"), earlier, "",
            Files.readString(Guide.RESOURCES.resolve("upgrade.sh"))
                + new Guide(tree, "docs/OPERATIONS.md").steps("## Three hosts", "### Tools")
                + new Guide(Hosts.ROOT, Guide.RUNBOOKS).steps(Guide.UPGRADE, Guide.AFTER_UPGRADE));

        assertTrue(said.contains("none lost, none doubled"), said);
    }
}
