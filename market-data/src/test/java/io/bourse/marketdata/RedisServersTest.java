package io.bourse.marketdata;

import io.bourse.testing.FreePorts;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import static io.bourse.marketdata.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Market data on other versions and topologies of Redis. {@code .ci/release} installs the servers. */
@Tag("stores")
class RedisServersTest {
    private static final String SERVERS = System.getenv("BOURSE_TEST_REDIS");
    private static final String NEWEST = "redis-server-8.8";

    @TempDir
    private Path directory;
    private final Map<Integer, Process> processes = new HashMap<>();
    private final Map<Long, String> truth = new ConcurrentHashMap<>();
    private final TestStream stream = TestStream.ofDemoMarkets(7, 1_760_000_040_000L);
    private final BookReplica replica = new BookReplica("SOL_USDC", truth);
    private final Random random = new Random(Seeds.seed());

    @BeforeEach
    void requireServers() {
        assumeTrue(SERVERS != null, "SKIPPED other Redis servers: BOURSE_TEST_REDIS is not set, see .ci/release");
    }

    @AfterEach
    void stop() {
        processes.keySet().forEach(this::kill);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-server-7.2", NEWEST, "valkey-server-9.1"})
    void shouldWorkWithTheDocumentedPermissions(final String server) throws IOException {
        final int port = start(server, "");
        final String permissions = Files.readString(Path.of("../docs/operate/stores.md"))
            .replaceAll("(?s).*(ACL SETUSER[^`]*)`.*", "$1").replace('\n', ' ').replace("PASSWORD", "p@ss+");
        assertEquals("+OK", TestRedis.command(port, permissions));

        assertFollows("redis://bourse:p%40ss+@127.0.0.1:" + port, () -> TestRedis.command(port, "FLUSHALL"));
    }

    @Test
    void shouldFollowTheMasterThatSentinelsPromote() throws IOException {
        final int master = start(NEWEST, "repl-diskless-sync-delay 0");
        final int standby = start(NEWEST, "replicaof 127.0.0.1 " + master);
        TestRedis.command(master, "SET copied 1");
        await("replication", () -> ":1".equals(TestRedis.command(standby, "EXISTS copied")));
        final int sentinel = start(NEWEST, "sentinel monitor prices 127.0.0.1 " + master + " 1\n" +
            "sentinel down-after-milliseconds prices 1500\nsentinel failover-timeout prices 2000", "--sentinel");
        await("the replica to be known", () -> "*1".equals(TestRedis.command(sentinel, "SENTINEL REPLICAS prices")));

        assertFollows("redis+sentinel://127.0.0.1:" + FreePorts.tcp() + ",127.0.0.1:" + sentinel + "/prices", () -> kill(master));
    }

    @Test
    void shouldWorkInACluster() throws IOException {
        final int bus = FreePorts.tcp();
        final int first = start(NEWEST, "cluster-enabled yes\ncluster-port " + bus);
        final int second = start(NEWEST, "cluster-enabled yes\ncluster-port " + FreePorts.tcp());
        TestRedis.command(first, "CLUSTER ADDSLOTSRANGE 0 8191");
        TestRedis.command(second, "CLUSTER ADDSLOTSRANGE 8192 16383");
        TestRedis.command(second, "CLUSTER MEET 127.0.0.1 " + first + " " + bus);
        await("the cluster", () -> Stream.of(first, second).noneMatch(port -> TestRedis.command(port, "GET a").contains("DOWN")));

        assertFollows("redis+cluster://127.0.0.1:" + first + ",127.0.0.1:" + second,
            () -> Stream.of(first, second).forEach(port -> TestRedis.command(port, "FLUSHALL")));
    }

    @Test
    void shouldUseTlsWithTrustedServersOnly() throws Exception {
        run(Path.of(SERVERS, NEWEST, "bin/openssl"), "req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem " +
            "-subj /CN=redis -addext subjectAltName=IP:127.0.0.1");
        final int tlsPort = FreePorts.tcp();
        final int port = start(NEWEST,
            "tls-port " + tlsPort + "\ntls-cert-file ../cert.pem\ntls-key-file ../key.pem\ntls-auth-clients no");
        final String url = "rediss://127.0.0.1:" + tlsPort;
        try (MarketDataReader reader = MarketDataReader.connect(url)) {
            assertThrows(MarketDataException.class, reader::assets);
        }

        assertFollows(RedisUrl.trusting(url, directory.resolve("cert.pem")), () -> TestRedis.command(port, "FLUSHALL"));
    }

    private void assertFollows(final String url, final Runnable fault) {
        truth.put(0L, BookReplica.text(stream, TestStream.SOL_USDC));
        try (RunningMarketData _ = new RunningMarketData(stream, url); MarketDataReader reader = MarketDataReader.connect(url)) {
            reader.subscribe(replica);
            awaitUpdates(reader);
            fault.run();
            awaitUpdates(reader);
        }
    }

    /** Trades until a reader has joined and applied updates, each of which it compares with the true book. */
    private void awaitUpdates(final MarketDataReader reader) {
        final long wanted = stream.updateId(TestStream.SOL_USDC) + 1;
        final int updateCount = replica.updateCount() + 20;
        await("updates of the book", () -> {
            stream.randomCommand(random, TestStream.SOL_USDC, () ->
                truth.put(stream.updateId(TestStream.SOL_USDC), BookReplica.text(stream, TestStream.SOL_USDC)));
            try {
                if (reader.isSubscribed()) {
                    synchronized (replica) {
                        replica.join(reader.depth("SOL_USDC", 5_000));
                    }
                }
                return replica.updateId() >= wanted && replica.updateCount() >= updateCount;
            } catch (final MarketDataException unavailable) {
                return false;
            }
        });
        replica.verify();
    }

    private int start(final String server, final String settings, final String... arguments) throws IOException {
        final int port = FreePorts.tcp();
        final Path folder = Files.createDirectory(directory.resolve("server-" + port));
        Files.writeString(folder.resolve("conf"), "bind 127.0.0.1\nport " + port + "\n" + settings + "\n");
        final Path program = Path.of(SERVERS, server, "bin", server.substring(0, server.lastIndexOf('-')));
        processes.put(port, new ProcessBuilder(Stream.concat(Stream.of(program + "", "conf"), Stream.of(arguments)).toList())
            .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile()).start());
        await(server, () -> {
            try {
                return "+PONG".equals(TestRedis.command(port, "PING"));
            } catch (final UncheckedIOException starting) {
                return false;
            }
        });
        return port;
    }

    private void kill(final int port) {
        processes.get(port).destroyForcibly().onExit().join();
    }

    private void run(final Path program, final String arguments) throws Exception {
        final Process process = new ProcessBuilder(Stream.concat(Stream.of(program + ""), Stream.of(arguments.split(" ")))
            .toList()).directory(directory.toFile()).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }
}
