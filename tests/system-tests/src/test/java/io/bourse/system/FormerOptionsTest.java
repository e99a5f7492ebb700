package io.bourse.system;

import io.bourse.deploy.config.ExchangeOptions;
import io.bourse.deploy.config.FormerSettings;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.node.ClusterNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Stored settings of earlier releases, and the options that restore the behaviour of 0.4.0. */
final class FormerOptionsTest {
    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource({"dev,process", "FAST,process", "durable,power"})
    void shouldOpenAHostFileWithFormerSettings(final String profile, final String durability) throws IOException {
        final HostFile host = HostFile.read(Files.writeString(temporary.resolve("bourse.conf"),
            "[all]\nprofile = " + profile + "\n[member]\nfirst-event-format = compact\n[gateway]\n"));

        assertEquals(List.of("--durability", durability), List.of(host.arguments(HostRole.MEMBER)));
        assertEquals(List.of(), List.of(host.arguments(HostRole.GATEWAY)));
    }

    @Test
    void shouldRestartAMemberThatThePreviousReleaseStartedWithAnEventFormat() throws IOException {
        final ExchangeOptions options = CommandLine.populateCommand(new ExchangeOptions(), "--data=" + temporary.resolve("data"));
        options.folder().prepare(3);
        options.folder().markIdentity(Optional.of(Identity.DEMO));
        final Settings stored = options.settings(options.folder())
            .with(1, false, true, Settings.DEFAULT_HEAP, List.of("--first-event-format=compact", "--audit-interval=20"));
        stored.remember();
        final Path file = RoleConfiguration.member(stored, 0).write(stored.folder());
        assertThrows(IllegalArgumentException.class, () -> ClusterNode.parse("@" + file));

        FormerSettings.migrate(file);

        assertEquals(20, ClusterNode.parse("@" + file).members().auditInterval());
        assertEquals(List.of("--audit-interval=20"), Settings.ofRunningCluster(stored.folder()).memberOptions());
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
