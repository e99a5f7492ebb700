package io.bourse.system;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.servers.Servers;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Starts the roles of a host with every number of their options at its lowest value, and then at its highest. */
@Timeout(300)
@Tag("operations")
final class OptionRangesSystemTest {
    private static final List<HostRole> ROLES =
        List.of(HostRole.MEMBER, HostRole.GATEWAY, HostRole.PERSISTENCE, HostRole.MARKET_DATA);
    private static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final long MAX = Integer.MAX_VALUE;
    private static final long HISTORY = 16_777_216;
    /** Where 0 means never or the default, the lowest value is the next one. */
    private static final Map<String, long[]> RANGES = Map.ofEntries(
        range("leader-timeout", 250, 10_000), range("snapshot-interval", 10, 604_800), range("audit-interval", 10, 1_000_000_000),
        range("snapshot-log-length", 1, 65_536), range("housekeeping-interval", 1, 3_600), range("log-history", 0, HISTORY),
        range("log-history-max", 0, HISTORY), range("event-history", 0, HISTORY), range("event-history-max", 0, HISTORY),
        range("segment-length", 4, 1_024), range("storage-warning", 0, 99), range("storage-refusal", 0, 99),
        range("binary-requests-per-second", 1, 1_000_000), range("report-memory", 1, 1_024), range("address-delay", 0, 1_000),
        range("connections-per-address", 1, MAX), range("request-weight-per-minute", 1, MAX),
        range("orders-per-10-seconds", 1, MAX), range("sign-ups-per-hour", 1, MAX), range("batch-events", 1, 262_144),
        range("commit-interval-ms", 0, 1_000), range("event-loops", 1, 64), range("drain-seconds", 0, 120),
        range("background-snapshots-from", 0, 1_000_000_000), range("election-timeout", 50, 10_000));

    @Test
    void shouldKnowEveryNumberButPortsAndIds() {
        assertEquals(RANGES.keySet(), ROLES.stream().flatMap(role -> role.spec().options().stream())
            .filter(option -> Set.<Class<?>>of(int.class, long.class, Integer.class, Long.class).contains(option.type()))
            .map(option -> option.longestName().substring(2)).filter(name -> !name.matches(".*-(port|port-base|id)"))
            .collect(Collectors.toSet()));
    }

    /** At the highest values PostgreSQL is behind a PgBouncer with its default settings, if that is installed. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldServe(final int end) throws IOException {
        try (ExchangeProcess host = ExchangeProcess.allInOne("option-ranges-" + end)) {
            final DataFolder folder = DataFolder.at(host.data());
            folder.prepare(1);
            try (Servers servers = new Servers(folder)) {
                servers.startPostgres();
                servers.startRedis();
                final Secrets secrets = new Secrets(folder.secrets());
                final String url = servers.addresses().postgresUrl();
                host.bourse("cluster", "init", "--members", "127.0.0.1", "--http-port", Integer.toString(host.httpPort()),
                    "--operator-port", "-1", "--cluster-port-base", Integer.toString(host.clusterPortBase()), "--postgres-url",
                    end == 1 && Processes.onPath("pgbouncer") ? startPgBouncer(host, url, secrets) : url,
                    "--postgres-password-file", secrets.postgresPasswordFile().toString(),
                    "--postgres-gateway-password-file", secrets.gatewayPasswordFile().toString(),
                    "--postgres-reader-password-file", secrets.readerPasswordFile().toString(),
                    "--redis-url", servers.addresses().redisUrl(), "--unsafe-no-backups",
                    "--redis-password-file", secrets.redisPasswordFile().toString(),
                    "--data-dir", host.data().toString(), "--out", host.data().resolve("hosts").toString()).ok();
                final Path config = host.data().resolve("hosts/127.0.0.1/bourse.conf");
                if (end == 1 && Processes.onPath("pgbouncer")) {
                    assertRefusesSharedSessions(host, config);
                }
                assertServes(host, configure(config, end));
            }
        }
    }

    private static void assertRefusesSharedSessions(final ExchangeProcess host, final Path config) throws IOException {
        final Path shared = Files.writeString(config.resolveSibling("shared.conf"),
            Files.readString(config).replaceAll("(jdbc:.*)/bourse", "$1/shared"));
        final String said = host.bourse("check", "setup", "--config", shared.toString()).output();
        assertTrue(said.lines().anyMatch(line -> line.matches("FAILURE .* its pooler shares sessions.*")), said);
    }

    private static String configure(final Path file, final int end) throws IOException {
        Files.writeString(file, Files.readString(file).replaceAll("metrics-port.*", ""));
        return Files.writeString(file, RANGES.entrySet().stream().map(it -> it.getKey() + " = " + it.getValue()[end] + "\n")
            .collect(Collectors.joining("", "[all]\nbinary-port = 0\nfix-port = 0\n", "")), StandardOpenOption.APPEND).toString();
    }

    private static void assertServes(final ExchangeProcess host, final String config) {
        host.bourse("check", "setup", "--config", config).ok();
        for (final HostRole role : ROLES) {
            start(host, role.toString(), "bash ./bourse run " + role + " --config '" + config + "'");
        }
        // The lowest request weight allows one request a minute, so the logs say when to send it.
        Map.of("gateway", "the kind of the exchange is", "persistence", "writing to PostgreSQL",
            "market-data", "wrote everything").forEach((role, line) ->
                Await.until(role + " in " + host.data(), START_LIMIT, () -> log(host, role).contains(line)));
        host.bourse("operator", "add", "alice", "--out", host.data() + "/alice.json", "--config", config).ok();
        host.bourse("api", "POST", "/api/v1/admin/assets", "{\"symbol\":\"TIN\",\"decimals\":2}", "--key",
            host.data() + "/alice.json", "--url", host.url()).ok();
        Await.until("the asset in PostgreSQL", START_LIMIT,
            () -> host.bourse("sql", "select symbol from assets", "--config", config).ok().output().contains("TIN"));
        host.bourse("snapshot", "--config", config).ok();
        host.bourse("check", "stores", "--config", config).ok();
        ROLES.forEach(role -> assertFalse(log(host, role.toString()).contains(" ERROR ["), () -> log(host, role.toString())));
    }

    private static String startPgBouncer(final ExchangeProcess host, final String url, final Secrets secrets) throws IOException {
        final int port = FreePorts.tcp();
        final Path users = Files.writeString(host.data().resolve("users.txt"), """
            "bourse" "%s"
            "bourse_gateway" "%s"
            "bourse_reader" "%s"
            """.formatted(Secrets.read(secrets.postgresPasswordFile()), Secrets.read(secrets.gatewayPasswordFile()),
            Secrets.read(secrets.readerPasswordFile())));
        final Path settings = Files.writeString(host.data().resolve("pgbouncer.ini"), """
            [databases]
            bourse = host=127.0.0.1 port=%1$d
            shared = host=127.0.0.1 port=%1$d dbname=bourse pool_mode=transaction
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %2$d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = %3$s
            """.formatted(URI.create(url.substring("jdbc:".length())).getPort(), port, users));
        // It refuses to run as root.
        start(host, "pgbouncer", "unshare -U pgbouncer '" + settings + "'");
        Await.until("PgBouncer", START_LIMIT, () -> log(host, "pgbouncer").contains("process up"));
        return "jdbc:postgresql://127.0.0.1:" + port + "/bourse";
    }

    private static void start(final ExchangeProcess host, final String name, final String command) {
        host.run(List.of("sh", "-c", "touch \"$0\"; " + command + " >> \"$0\" 2>&1 &", host.data() + "/" + name + ".log")).ok();
    }

    private static String log(final ExchangeProcess host, final String name) {
        return Shell.run("cat", host.data() + "/" + name + ".log");
    }

    private static Map.Entry<String, long[]> range(final String option, final long lowest, final long highest) {
        return Map.entry(option, new long[] {lowest, highest});
    }
}
