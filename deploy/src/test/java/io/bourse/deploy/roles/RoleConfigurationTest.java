package io.bourse.deploy.roles;

import io.bourse.deploy.ClusterCommand;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.marketdata.MarketDataOptions;
import io.bourse.node.ClusterNode;
import io.bourse.node.NodeOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RoleConfigurationTest {
    @TempDir
    private Path temporary;
    private Settings settings;

    @BeforeEach
    void prepareFolder() {
        final DataFolder folder = DataFolder.at(temporary.resolve("a folder"));
        folder.prepare(3);
        settings = new Settings(folder, 3, 8080, 9080, 9000, true);
    }

    @Test
    void shouldGiveAMemberWhatItUnderstands() {
        final NodeOptions options = ClusterNode.parse(RoleConfiguration.member(settings, 2).arguments());
        assertEquals(2, options.memberId());
        assertEquals(List.of("127.0.0.1", "127.0.0.1", "127.0.0.1"), options.endpoints().hosts());
        assertEquals(settings.folder().member(2), options.dataDir());
        assertEquals(Set.of("--leader-timeout=2000", "--durability=process"), Set.copyOf(options.members().given()));
    }

    @Test
    void shouldTellMembersWhatTheCommandWasTold() {
        final Settings asked = settings.with(1, false, true, "900m", List.of("--audit-interval=20", "--log-history-max=2048"));
        asked.remember();
        final Settings remembered = Settings.ofRunningCluster(asked.folder());
        assertEquals(asked, remembered);
        final Path file = RoleConfiguration.member(remembered, 0).write(asked.folder());
        assertEquals(20, ClusterNode.parse("@" + file).members().auditInterval());
        settings.with(1, false, true, "900m", List.of()).remember();
        assertEquals(List.of(), Settings.ofRunningCluster(asked.folder()).memberOptions());
    }

    @Test
    void shouldTellTheGatewayWhoMayBeAnybody() {
        final ServerAddresses servers = new ServerAddresses(5432, 6379);
        final List<String> demo = List.of(RoleConfiguration.gateway(settings, 1, servers, null).arguments());
        assertEquals("demo", demo.get(demo.indexOf("--identity") + 1));
        assertEquals("true", demo.get(demo.indexOf("--auto-settle") + 1));
        settings.with(Identity.SIGNED).remember();
        final Settings remembered = Settings.ofRunningCluster(settings.folder());
        final List<String> signed = List.of(RoleConfiguration.gateway(remembered, 1, servers, null).arguments());
        assertEquals("signed", signed.get(signed.indexOf("--identity") + 1));
        assertEquals("false", signed.get(signed.indexOf("--auto-settle") + 1));
    }

    @Test
    void shouldGiveMarketDataAFileThatItReadsWithBlanksInPaths() {
        final Path file = RoleConfiguration.marketData(
            settings, 1, new ServerAddresses(5432, 6379), null).write(settings.folder());
        assertTrue(MarketDataOptions.parse("@" + file).principalKeyFile().startsWith(temporary.resolve("a folder")));
    }

    @Test
    void shouldWriteAnArgumentFileThatReadsTheSame() throws IOException {
        final Path file = RoleConfiguration.member(settings.with(1, false, true, "900m", List.of()), 1).write(settings.folder());
        final NodeOptions options = ClusterNode.parse("@" + file);
        assertEquals(1, options.memberId());
        assertEquals(9000, options.endpoints().portBase());
        assertEquals(settings.folder().member(1), options.dataDir());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void shouldGiveTheJvmOfARoleWhatTheUserChose() {
        final Map<String, String> environment =
            Map.of("BOURSE_JAVA_OPTS", " -Xmx1g  -Dall=1", "BOURSE_JAVA_OPTS_MARKET_DATA", "-Xmx2g");
        assertEquals(List.of("-Xmx1g", "-Dall=1", "-Xmx2g"), JvmCommand.chosen("market-data-2", environment));
        assertEquals(List.of("-Xmx1g", "-Dall=1"), JvmCommand.chosen("member-0", environment));
        assertEquals(List.of(), JvmCommand.chosen("gateway", Map.of()));
    }

    @Test
    void shouldSurviveTheLossOfPowerUnlessAskedOtherwise() {
        final CommandLine up = new CommandLine(new ClusterCommand()).getSubcommands().get("up");
        assertEquals("power", up.getCommandSpec().findOption("--durability").defaultValue());
    }
}
