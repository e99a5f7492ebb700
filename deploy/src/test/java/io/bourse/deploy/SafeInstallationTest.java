package io.bourse.deploy;

import io.bourse.deploy.config.BackupSchedule;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.StartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code cluster init} and {@code cluster secure} choose for the operator, and what they refuse. */
class SafeInstallationTest {
    private static final String UNSAFE = "--unsafe-no-tunnel --unsafe-plain-text --unsafe-no-backups --backup-store= "
        + "--tunnel-network=";

    @TempDir
    private Path temporary;

    @Test
    void shouldMakeTheTunnelTheRolesAndTheBackups() throws IOException {
        final Path out = init("hosts", "--trusted-proxies=192.0.2.1 --peers=198.51.100.11");

        assertSafe(out);
        assertEquals("10.0.0.1", value(out, "192.0.2.13", HostRole.GATEWAY, "trusted-proxies"));
        assertTrue(tunnel(out, "198.51.100.11").contains("Address = 10.0.0.2/24"), "its own number is taken");
        assertTrue(tunnel(out, "192.0.2.20").contains("AllowedIPs = 10.0.0.13/32\nEndpoint = 192.0.2.13:51820"));
        assertNotEquals(Secrets.read(out.resolve("192.0.2.13/secrets/postgres-gateway-password")),
            Secrets.read(init("other", "").resolve("192.0.2.13/secrets/postgres-gateway-password")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --backup-store=                                                           | name a place for backups
        --backup-store=backups                                                    | absolute path
        --backup-store=/tmp/backups                                               | lasting folder
        --backup-store=s3://Bad_Name                                              | s3://BUCKET
        --unsafe-no-backups                                                       | exclude each other
        --redis-password-file=                                                    | Redis needs a password
        --redis-url=redis+sentinel://192.0.2.20/main                              | needs TLS
        --unsafe-no-tunnel --tunnel-network=                                      | needs TLS
        --postgres-url=jdbc:postgresql://db/b?sslmode=require                     | sslmode=verify-full
        --postgres-url=jdbc:postgresql://db/b?sslmode=verify-ca                   | sslmode=verify-full
        --postgres-url=jdbc:postgresql://db/b?sslmode=verify-full&sslmode=disable | sslmode=verify-full
        --postgres-url=jdbc:postgresql://db/b?ssl=true&sslfactory=org.postgresql.ssl.NonValidatingFactory | sslmode=verify-full
        --postgres-url=jdbc:postgresql://10.0.0.99/b                              | in the tunnel's network
        --members=10.0.0.11                                                       | in the tunnel's network
        --members=127.0.0.1,192.0.2.12,192.0.2.13                                 | loopback
        --members=a.example,A.example,b.example                                   | twice
        --members=2001:db8::1 --unsafe-no-tunnel --tunnel-network=                | only through the tunnel
        --tunnel-network=10.0.0.0/8                                               | --tunnel-network must""")
    void shouldSayWhatToGiveAndWriteNothing(final String changes, final String advice) {
        final String message = assertThrows(StartupException.class, () -> init("hosts", changes)).getMessage();

        assertTrue(message.contains(advice), message);
        assertFalse(Files.exists(temporary.resolve("hosts")));
    }

    @Test
    void shouldVerifyAStoreOutsideTheTunnel() throws IOException {
        final String managed = "jdbc:postgresql://db.example/b?sslmode=verify-full";
        final Path out = init("hosts", "--postgres-url=" + managed + " --trusted-proxies=192.0.2.0/29");
        final Path open = init("open", "--postgres-url=jdbc:postgresql://db.example/b --redis-url=rediss://r.example "
            + "--unsafe-no-tunnel --tunnel-network=");

        assertEquals(managed, value(out, "192.0.2.11", HostRole.GATEWAY, "postgres-url"));
        assertFalse(Files.exists(out.resolve("db.example")));
        assertEquals("0.0.0.0", value(out, "192.0.2.11", HostRole.GATEWAY, "http-host"));
        assertEquals(managed, value(open, "192.0.2.11", HostRole.GATEWAY, "postgres-url"));
        assertEquals("false", value(open, "192.0.2.11", HostRole.GATEWAY, HostFile.UNSAFE_PLAIN_TEXT));
    }

    @Test
    void shouldJoinHostsByNameAndOverIpv6() throws IOException {
        final Path out = init("hosts", "--members=2001:db8::1,b.example,[2001:db8::3] --redis-url=redis://[2001:DB8::1]:7000 "
            + "--postgres-url=jdbc:postgresql://b.example:5433,c.example/b");

        assertEquals("10.0.0.1,10.0.0.2,10.0.0.3", value(out, "b.example", HostRole.MEMBER, "cluster-hosts"));
        assertEquals("jdbc:postgresql://10.0.0.2:5433,10.0.0.4/b", value(out, "b.example", HostRole.GATEWAY, "postgres-url"));
        assertEquals("redis://:owner@10.0.0.1:7000", value(out, "b.example", HostRole.GATEWAY, "redis-url"));
        assertTrue(tunnel(out, "b.example").matches("(?s).*MTU = 1420.*Endpoint = \\[2001:db8:0:0:0:0:0:3]:51820.*"));
    }

    @Test
    void shouldChooseANetworkThatHidesNoHost() throws IOException {
        try {
            assertFalse(Tunnel.avoiding(List.of("10.200.0.5", "a.example")).network().startsWith("10."));
        } catch (final StartupException onAMachineWithBothOtherBlocks) {
            assertTrue(onAMachineWithBothOtherBlocks.getMessage().contains("--tunnel-network"));
        }
        assertThrows(StartupException.class, () -> Tunnel.avoiding(List.of("10.1.1.1", "172.17.0.1", "192.168.0.1")));
    }

    @Test
    void shouldKeepKeysAndPeersForAnotherGateway() throws IOException {
        final Path first = init("first", "");
        final Path more = init("more", "--keys-from=" + first + " --backup-store= --gateways=192.0.2.11,192.0.2.14");

        for (final String file : List.of("secrets/postgres-gateway-password", BackupSchedule.KEY, BackupSchedule.FILE)) {
            assertEquals(-1, Files.mismatch(first.resolve("192.0.2.11/" + file), more.resolve("192.0.2.11/" + file)), file);
        }
        assertTrue(tunnel(more, "192.0.2.12").startsWith(tunnel(first, "192.0.2.12")));
        Tunnel.addPeers(first.resolve("192.0.2.12"), List.of(tunnel(more, "192.0.2.11")));
        assertEquals(tunnel(more, "192.0.2.12"), tunnel(first, "192.0.2.12"));
        assertThrows(StartupException.class, () -> init("wrong", "--keys-from=" + first + " --members=192.0.2.11"));
    }

    @Test
    void shouldPutASecondSiteIntoTheTunnelOfTheFirst() throws IOException {
        final Path first = init("first", "");
        final String site = "--standby-of=" + first + " --members=192.0.2.21 --backup-store=/mnt/second";
        final String database = " --postgres-url=jdbc:postgresql://192.0.2.21/bourse";
        assertThrows(StartupException.class, () -> init("second", site), "the same database");
        assertThrows(StartupException.class, () -> init("second", site + database + " --backup-store=/mnt/backups"));

        final Path second = init("second", site + database);

        assertTrue(tunnel(second, "192.0.2.11").startsWith(tunnel(first, "192.0.2.11")));
        assertTrue(host(second, "192.0.2.21").isSecondSite());
        assertEquals("10.0.0.11,10.0.0.12,10.0.0.13", value(second, "192.0.2.21", HostRole.STANDBY, "cluster-hosts"));
        assertEquals("9406", value(second, "192.0.2.21", HostRole.STANDBY, HostFile.METRICS_PORT));
    }

    @Test
    void shouldSecureAnUnsafeInstallationAndKeepItsOtherLines() throws IOException {
        final Path out = init("hosts", UNSAFE);
        final Path file = HostFile.in(out.resolve("192.0.2.12"));
        final String edited = Files.readString(Files.writeString(file, Files.readString(file) + "[all]\nleader-timeout = 900"));
        assertEquals(1, Bourse.execute("cluster", "secure", out.toString(), "--no-install", "--tunnel-network=10.0.0.0/24"));
        assertEquals(edited, Files.readString(file));

        final String[] secure = {"cluster", "secure", "" + out, "--no-install", "--backup-store=/mnt/backups",
            "--tunnel-network=10.0.0.0/24"};
        assertEquals(0, Bourse.execute(secure));

        assertSafe(out);
        final String secured = Files.readString(file);
        assertTrue(secured.startsWith(edited));
        final String keys = tunnel(out, "192.0.2.12");
        assertEquals(0, Bourse.execute(secure));
        assertEquals(List.of(secured, keys), List.of(Files.readString(file), tunnel(out, "192.0.2.12")));
    }

    @Test
    void shouldLetOnlyTheFileOfAnEarlierReleaseTakePlainTextUnasked() throws IOException {
        final String header = "# Bourse on a. Written by bourse cluster init; yours to edit. Each role reads it when it starts:";
        final Path file = temporary.resolve("bourse.conf");

        assertEquals(List.of("--unsafe-plain-text", "true"),
            List.of(HostFile.read(Files.writeString(file, header + "\n[gateway]")).arguments(HostRole.GATEWAY)));
        assertEquals(List.of(), List.of(HostFile.read(Files.writeString(file, "[gateway]")).arguments(HostRole.GATEWAY)));
        assertFalse(
            HostFile.read(Files.writeString(file, header + "\n[all]\nunsafe-plain-text = false")).takesPlainTextUnasked());
    }

    private static void assertSafe(final Path out) throws IOException {
        final HostFile first = host(out, "192.0.2.11");
        assertEquals(List.of("10.0.0.11,10.0.0.12,10.0.0.13", "10.0.0.11", "10.0.0.11", "10.0.0.0/24", "false", "10.0.0.11",
                "jdbc:postgresql://10.0.0.20/bourse", "redis://:owner@10.0.0.20"),
            Stream.of("cluster-hosts", "http-host", HostFile.METRICS_HOST, HostFile.TUNNEL, HostFile.UNSAFE_PLAIN_TEXT,
                HostFile.BACKUP_HOST, "postgres-url", "redis-url").map(it -> first.value(HostRole.GATEWAY, it).orElse(it))
                .toList());
        assertEquals(List.of("bourse_gateway false", "bourse true", "bourse_reader false"), Stream
            .of(HostRole.GATEWAY, HostRole.PERSISTENCE, HostRole.MARKET_DATA).map(role -> first.value(role, "postgres-user")
                .orElseThrow() + " " + "owner".equals(Secrets.read(first.file(role, "postgres-password-file")))).toList());
        try (Stream<Path> secrets = Files.list(out.resolve("192.0.2.13/secrets"))) {
            assertEquals(List.of("admin-3-key", "cluster-key", "gw-3-key", "master-key", "postgres-gateway-password"),
                secrets.map(secret -> secret.getFileName().toString()).sorted().toList());
        }
        assertEquals("/mnt/backups", BackupSchedule.in(out.resolve("192.0.2.11")).orElseThrow().store());
        assertTrue(Secrets.read(out.resolve("192.0.2.11").resolve(BackupSchedule.KEY)).matches("\\p{XDigit}{64}"));
    }

    /** Runs the command of the guide with changed options. An option without a value is left out. */
    private Path init(final String name, final String changes) throws IOException {
        final Path out = temporary.resolve(name);
        final String password = Files.writeString(temporary.resolve("password"), "owner").toString();
        final Map<String, String> options = new HashMap<>(Map.of("--members", "192.0.2.11,192.0.2.12,192.0.2.13",
            "--postgres-url", "jdbc:postgresql://192.0.2.20/bourse", "--postgres-password-file", password,
            "--redis-url", "redis://192.0.2.20", "--redis-password-file", password, "--backup-store", "/mnt/backups",
            "--tunnel-network", "10.0.0.0/24", "--out", out.toString()));
        final List<String> arguments = new ArrayList<>();
        for (final String change : changes.isEmpty() ? new String[0] : changes.split(" ")) {
            final String[] parts = change.split("=", 2);
            if (parts.length == 1) {
                arguments.add(change);
            } else {
                options.compute(parts[0], (_, _) -> parts[1].isEmpty() ? null : parts[1]);
            }
        }
        options.forEach((option, value) -> arguments.add(option + "=" + value));
        CommandLine.populateCommand(new InitCommand(), arguments.toArray(String[]::new)).call();
        return out;
    }

    private static HostFile host(final Path out, final String host) {
        return HostFile.read(HostFile.in(out.resolve(host)));
    }

    private static String value(final Path out, final String host, final HostRole role, final String option) {
        return host(out, host).value(role, option).orElseThrow();
    }

    private static String tunnel(final Path out, final String host) throws IOException {
        return Files.readString(out.resolve(host).resolve(Tunnel.FILE));
    }
}
