package io.bourse.deploy;

import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.config.HostRole;
import io.bourse.persistence.database.Postgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The configuration of hosts, as {@code ./bourse cluster init} writes and {@code ./bourse run} reads it. */
class HostFileTest {
    @TempDir
    private Path temporary;

    @Test
    void shouldGiveEachHostWhatItNeedsAndNoMore() throws IOException {
        final Path out = temporary.resolve("hosts");
        assertEquals(0, init(out, "a.example,b.example,c.example"));
        assertEquals(List.of("bourse.conf", "secrets", "secrets/admin-3-key", "secrets/cluster-key", "secrets/gw-3-key",
            "secrets/master-key", "secrets/postgres-gateway-password", "wireguard.conf"), files(out.resolve("c.example")));
        assertEquals(List.of("a.example", "b.example", "c.example"), names(out));

        final HostFile host = HostFile.read(out.resolve("b.example/bourse.conf"));
        final List<String> member = List.of(host.arguments(HostRole.MEMBER));
        assertTrue(member.toString().contains("--member-id, 1,"), member::toString);
        assertTrue(member.contains(out.resolve("b.example/secrets/cluster-key").toString()), member::toString);
        assertFalse(member.toString().contains("postgres"), member::toString);
        final List<String> gateway = List.of(host.arguments(HostRole.GATEWAY));
        assertTrue(gateway.contains("rediss://cache:p%40ss%20word@redis.example"), gateway::toString);
        assertTrue(gateway.toString().contains("--gateway-id, 2,"), gateway::toString);

        final ClusterKey key = ClusterKey.read(out.resolve("a.example/secrets/cluster-key"));
        final byte[] challenge = new byte[32];
        assertArrayEquals(key.principal("md-2").answer(challenge),
            PrincipalKey.read(out.resolve("b.example/secrets/md-2-key"), "md-2").answer(challenge));
        for (final String name : files(out.resolve("b.example"))) {
            final Path file = out.resolve("b.example").resolve(name);
            assertTrue(Files.isDirectory(file) || "rw-------".equals(PosixFilePermissions.toString(
                Files.getPosixFilePermissions(file))), name);
        }
        assertEquals(1, init(out, "a.example"), "keys that are there are never replaced");
    }

    @Test
    void shouldWriteNothingWhenAnythingIsWrong() throws IOException {
        final Path out = temporary.resolve("hosts");
        assertEquals(1, init(out, "a.example,b.example"));
        assertEquals(1, init(out, "a.example,a.example,b.example"));
        assertEquals(1, init(out, "a b"));
        assertEquals(1, init(out, "a.example", "--cluster-port-base", "80"));
        assertEquals(1, init(out, "a.example", "--http-port", "700000"));
        assertFalse(Files.exists(out));
    }

    @Test
    void shouldGiveTheAuthoritiesToEachConnectionAlsoInAFileOfAnEarlierRelease() throws IOException {
        final String url = "jdbc:postgresql://p/b?sslmode=verify-full";
        final String java = "&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory";
        final HostFile host = HostFile.read(Files.writeString(temporary.resolve("host.conf"),
            "[all]\nca-file = /a b.pem\nredis-url = rediss://r\npostgres-url = " + url + java));
        assertEquals(url + "&sslrootcert=%2Fa+b.pem", host.value(HostRole.GATEWAY, "postgres-url").orElseThrow());
        assertEquals("rediss://r?ca-file=%2Fa%20b.pem", host.value(HostRole.GATEWAY, "redis-url").orElseThrow());
        assertEquals(url + java, new Postgres(url, "u", null).url());
    }

    @Test
    void shouldNameAHostThatIsLoopbackOnlyHere() throws IOException {
        final HostFile host = HostFile.read(
            Files.writeString(temporary.resolve("host.conf"), "[all]\ncluster-hosts = localhost,192.0.2.2,192.0.2.3"));
        final String message = assertThrows(IllegalArgumentException.class, () -> HostNames.requireOneNetwork(host)).getMessage();
        assertTrue(message.matches("localhost is .* /etc/hosts.*"), message);
    }

    @Test
    void shouldNameTheLineThatIsWrong() throws IOException {
        assertWrong("line 2: member has no option member-idd", "[member]\nmember-idd = 1\n");
        assertWrong("line 1: must be option = value, below a [section]", "member-id = 1\n");
        assertWrong("line 1: there is no section [members]", "[members]\n");
        assertWrong("no section [gateway]", "[member]\n");
        assertEquals(2, Bourse.execute("run", "gateway", "--config", temporary.resolve("none").toString()));
        assertEquals(2, Bourse.execute("run", "broker"));
    }

    @Test
    void shouldFindFilesBesideTheConfiguration() throws IOException {
        final Path file = temporary.resolve("host.conf");
        Files.writeString(file, "[all]\nredis-url = redis://r\nbinary-tls = chain.pem /etc/key.pem\n[gateway]\nhttp-port=1\n");
        assertArrayEquals(new String[]{"--redis-url", "redis://r", "--binary-tls", temporary.resolve("chain.pem").toString(),
            "/etc/key.pem", "--http-port", "1"}, HostFile.read(file).arguments(HostRole.GATEWAY));
    }

    @Test
    void shouldReadAFileAsPeopleSaveItOrNameTheCause() throws IOException {
        final Path file = temporary.resolve("host.conf");
        final String text = "\uFEFF# ours\r\n[gateway] # the first\r\nredis-url = redis://:a#b@r\t# fast\r\n"
            + "http-tls = /a\t/b\r\n";
        assertArrayEquals(new String[]{"--redis-url", "redis://:a#b@r", "--http-tls", "/a", "/b"},
            HostFile.read(Files.writeString(file, text)).arguments(HostRole.GATEWAY));

        Files.writeString(file, text, StandardCharsets.UTF_16LE);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> HostFile.read(file)).getMessage().contains("UTF-16"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        data-dir     | ` "/var/lib/bourse"`     | /var/lib/bourse
        data-dir     | ` '/disk #2' # ours`     | /disk #2
        data-dir     | ` “/var/lib/bourse”`     | /var/lib/bourse
        data-dir     | `\u00a0/var/lib/bourse` | /var/lib/bourse
        brand-colour | ` #7a3cff # violet`      | #7a3cff
        brand-name   | ` Exchange #1 # ours`    | Exchange #1
        http-port    | ` 8081 #2nd`             | 8081
        mail-from    | ` "A, B" <a@b.example>`  | "A, B" <a@b.example>""")
    void shouldTakeThePlainMeaningOfAValue(final String option, final String text, final String value) throws IOException {
        final Path file = Files.writeString(temporary.resolve("host.conf"), "[all]\n" + option + " =" + text);

        assertEquals(value, HostFile.read(file).value(HostRole.GATEWAY, option).orElseThrow());
    }

    @Test
    void shouldRefuseAValueWithTwoMeaningsButLetALaterSectionReplaceOne() throws IOException {
        assertWrong("line 3: http-port has another value in line 2", "[gateway]\nhttp-port = 1\nhttp-port = 2\n");
        assertWrong("line 2: quotes must enclose the whole value", "[all]\ndata-dir = \"/var/lib\n");
        assertWrong("line 2: the # may be part of the path", "[all]\ndata-dir = /disk #2\n");
        final Path file = Files.writeString(temporary.resolve("host.conf"), "[all]\nhttp-port = 1\n[all]\nhttp-port = 2\n");

        assertEquals("2", HostFile.read(file).value(HostRole.GATEWAY, "http-port").orElseThrow());
    }

    private void assertWrong(final String message, final String text) throws IOException {
        final Path file = temporary.resolve("host.conf");
        Files.writeString(file, text);
        final IllegalArgumentException wrong =
            assertThrows(IllegalArgumentException.class, () -> HostFile.read(file).arguments(HostRole.GATEWAY));
        assertTrue(wrong.getMessage().contains(message), wrong::getMessage);
    }

    private int init(final Path out, final String members, final String... more) throws IOException {
        final Path password = temporary.resolve("password");
        Files.writeString(password, "p@ss word\n");
        return Bourse.execute(Stream.concat(Stream.of("cluster", "init", "--members", members, "--out", out.toString(),
            "--postgres-url", "jdbc:postgresql://a.example/bourse", "--postgres-password-file", password.toString(),
            "--backup-store", "/mnt/backups", "--tunnel-network", "10.0.0.0/24",
            "--redis-url", "rediss://cache@redis.example", "--redis-password-file", password.toString()),
            Stream.of(more)).toArray(String[]::new));
    }

    private static List<String> names(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static List<String> files(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> !file.equals(folder)).map(file -> folder.relativize(file).toString()).sorted().toList();
        }
    }
}
