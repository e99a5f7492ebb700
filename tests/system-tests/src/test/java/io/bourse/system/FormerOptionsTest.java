package io.bourse.system;

import io.bourse.config.Durability;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.ExchangeOptions;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.gateway.GatewayOptions;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.marketdata.MarketDataOptions;
import io.bourse.node.BackupOptions;
import io.bourse.node.ClusterNode;
import io.bourse.node.NodeOptions;
import io.bourse.persistence.PersistenceOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The options of release 0.4.0, and those that restore its behaviour. */
final class FormerOptionsTest {
    private static final String MEMBER = "--member-id=0 --cluster-key-file=k --data-dir=d";

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource({"dev,process,power", "fast,process,power", "durable,power,process"})
    void shouldMapAProfileToTheDurabilityOfAMember(final String profile, final String durability, final String other)
        throws IOException {
        final Path file = Files.writeString(temporary.resolve("member-0.conf"), MEMBER + "\n--profile=" + profile + "\n");
        assertEquals(List.of("--durability=" + durability), ClusterNode.parse("@" + file).members().given());
        assertEquals(List.of("--durability=" + durability),
            ClusterNode.parse("@" + file, "--durability", durability).members().given());
        assertEquals("--profile " + profile + " means --durability " + durability + " and contradicts --durability " + other +
            ": remove --profile",
            assertThrows(IllegalArgumentException.class, () -> ClusterNode.parse("@" + file, "--durability", other))
                .getMessage());
    }

    @Test
    void shouldSayInOneLineWhatAProfileMeansInEveryRole() {
        Map.of(new NodeOptions(), MEMBER, new BackupOptions(), "--principal-key-file=k --data-dir=d",
            new GatewayOptions(), "--principal-key-file=k --master-key-file=m --postgres-url=u",
            new MarketDataOptions(), "--principal-key-file=k",
            new PersistenceOptions(), "--principal-key-file=k --postgres-url=u",
            new ChaosCommand(), "--faults=1").forEach((options, arguments) -> {
                final StringWriter said = new StringWriter();
                final CommandLine command = new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true)
                    .setErr(new PrintWriter(said, true));
                command.parseArgs((arguments + " --profile fast").split(" "));
                assertEquals(List.of("--profile fast is the former name of --durability process, an option of the members"),
                    said.toString().lines().toList(), command.getCommandName());
            });
        assertThrows(IllegalArgumentException.class, () -> ClusterNode.parse((MEMBER + " --profile=slow").split(" ")));
    }

    @Test
    void shouldReadTheStoredSettingsOfTheFirstRelease() throws IOException {
        final DataFolder folder = DataFolder.at(temporary);
        Files.createDirectories(folder.run());
        Files.writeString(folder.run().resolve("cluster-settings"), "5\n8081\n9100\nfalse\n2\ntrue\nFAST\n--audit-interval=20\n");
        final Settings settings = Settings.ofRunningCluster(folder);
        assertEquals(List.of(5, 8081, 9100, false, 2, true, Durability.PROCESS), List.of(settings.members(), settings.httpPort(),
            settings.clusterPortBase(), settings.demoBot(), settings.gateways(), settings.hasStandby(), settings.durability()));
        assertEquals(List.of("--durability=process", "--audit-interval=20"), settings.memberOptions());
    }

    @Test
    void shouldPassTheOptionsOfTheLauncherAndOfAHostFileToTheGateway() throws IOException {
        final List<String> arguments = List.of("--month-interval=1m", "--client-order-ids=once");
        final ExchangeOptions options = new ExchangeOptions();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true)
            .parseArgs("--data=" + temporary.resolve("data"), arguments.get(0), arguments.get(1));
        options.folder().prepare(3);
        options.folder().markIdentity(Optional.of(Identity.DEMO));
        options.settings(options.folder()).remember();
        final Settings settings = Settings.ofRunningCluster(options.folder());
        final Path file = RoleConfiguration.gateway(settings, 1, new ServerAddresses(5432, 6379), null).write(settings.folder());
        assertTrue(Files.readAllLines(file).containsAll(arguments));
        assertTrue(settings.memberOptions().stream().noneMatch(arguments::contains));

        final Path host = Files.writeString(temporary.resolve("bourse.conf"), "[gateway]\nclient-order-ids = once\n");
        assertEquals(List.of("--client-order-ids", "once"), List.of(HostFile.read(host).arguments(HostRole.GATEWAY)));
    }
}
