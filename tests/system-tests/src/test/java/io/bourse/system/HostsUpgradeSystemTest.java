package io.bourse.system;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Installs the previous release on three hosts by its own guide, and upgrades it under load by the present runbook. */
@Timeout(value = Hosts.MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
@Tag("upgrade")
final class HostsUpgradeSystemTest {
    @Test
    void shouldUpgradeAnInstallationOfTheLastReleaseAndLoseNothing() throws IOException, InterruptedException {
        Hosts.requireHosts("curl", "jq", "nft", "haproxy", "wg-quick", "wireguard-go", "tcpdump");
        final Path tree = Release.previous().tree();
        final Path earlier = Packages.file(Packages.of(tree), ".deb");

        final String said = Guide.follow(Hosts.TARGET.resolve("hosts-upgrade"), earlier, "",
            Files.readString(Guide.RESOURCES.resolve("upgrade.sh"))
                + new Guide(tree, Guide.INSTALLATION).steps()
                + new Guide(Hosts.ROOT, Guide.RUNBOOKS).steps(Guide.UPGRADE, Guide.AFTER_UPGRADE));

        assertTrue(said.contains("none lost, none doubled"), said);
    }
}
