package io.bourse.deploy.servers;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("tools")
class EmbeddedServersTest {
    @TempDir
    private Path temporary;
    private final ServerBinaries binaries = new ServerBinaries();
    private DataFolder folder;
    private Secrets secrets;

    @BeforeEach
    void prepareFolder() {
        folder = DataFolder.at(temporary.resolve("data"));
        folder.prepare(1);
        secrets = new Secrets(folder.secrets());
    }

    @Test
    void shouldKeepRowsOverARestart() throws SQLException {
        try (PostgresServer server = startPostgres()) {
            execute(server, "create table kept (id int)");
            execute(server, "insert into kept values (7)");
        }
        assertTrue(PostgresServer.running(folder.postgres()).isEmpty());
        try (PostgresServer server = startPostgres()) {
            assertEquals("7", query(server, "select id from kept"));
        }
    }

    @Test
    void shouldRunDurablyAndWithAPassword() throws SQLException {
        try (PostgresServer server = startPostgres()) {
            assertEquals("on", query(server, "show fsync"));
            assertEquals("on", query(server, "show synchronous_commit"));
            assertEquals("f",
                query(server, "select rolsuper or rolcreaterole or rolcreatedb from pg_roles where rolname = user"));
            assertThrows(SQLException.class,
                () -> DriverManager.getConnection(url(server), "postgres", Secrets.read(secrets.postgresPasswordFile())).close());
            assertTrue(query(server, "show server_version").startsWith("18."));
            assertThrows(
                SQLException.class, () -> DriverManager.getConnection(url(server), PostgresServer.USER, "guess").close());
        }
    }

    @Test
    void shouldTakeOverFromAServerThatOutlivedItsLauncher() throws SQLException {
        final PostgresServer orphan = startPostgres();
        execute(orphan, "create table kept (id int)");
        execute(orphan, "insert into kept values (7)");
        assertEquals(orphan.process().pid(), PostgresServer.running(folder.postgres()).orElseThrow().pid());
        try (PostgresServer server = startPostgres()) {
            assertFalse(orphan.process().isAlive());
            assertEquals("7", query(server, "select id from kept"));
        }
    }

    @Test
    void shouldStartAfterTheServerWasKilled() throws SQLException {
        final PostgresServer killed = startPostgres();
        execute(killed, "create table kept (id int)");
        execute(killed, "insert into kept values (7)");
        Processes.end(killed.process(), "KILL", 5_000);
        try (PostgresServer server = startPostgres()) {
            assertEquals("7", query(server, "select id from kept"));
        }
    }

    @Test
    void shouldNotTakeAnotherProcessForTheServer() throws Exception {
        startPostgres().close();
        // Simulate the stale pid file of a killed server whose pid was reused or that was not reaped.
        Files.writeString(folder.postgres().resolve("postmaster.pid"),
            ProcessHandle.current().pid() + "\n" + folder.postgres() + "\n");
        assertTrue(PostgresServer.running(folder.postgres()).isEmpty());
        try (PostgresServer server = startPostgres()) {
            assertEquals("on", query(server, "show fsync"));
        }
    }

    @Test
    void shouldEndARedisThatOutlivedItsLauncher() {
        final PidFile pidFile = folder.pidFile("redis");
        final RedisServer orphan = startRedis(pidFile);
        assertEquals(orphan.process().pid(), pidFile.process().orElseThrow().pid());
        try (RedisServer server = startRedis(pidFile)) {
            assertFalse(orphan.process().isAlive());
            assertNotEquals(orphan.process().pid(), server.process().pid());
        }
        assertTrue(pidFile.process().isEmpty());
    }

    @Test
    void shouldStartAnOlderFolderWhoseOwnerIsTheSuperuser() throws Exception {
        try (PostgresServer server = startPostgres(); Connection superuser =
            DriverManager.getConnection(url(server), "postgres", Secrets.read(secrets.superuserPasswordFile()))) {
            superuser.createStatement().execute("alter user bourse superuser; alter user postgres nologin");
        }
        Files.delete(folder.postgres().resolve("separate-superuser"));
        try (PostgresServer server = startPostgres()) {
            assertEquals("on", query(server, "show is_superuser"));
        }
    }

    @Test
    void shouldPreferAnInstalledServerUnlessItIsOld() throws IOException {
        final Path old = Files.writeString(temporary.resolve("redis-server"), "#!/bin/sh\necho Redis server v=6.0.16\n");
        assertTrue(old.toFile().setExecutable(true));
        assertEquals(binaries.redisServer(Map.of()), binaries.redisServer(Map.of("PATH", temporary.toString())));

        final String servers = System.getenv("BOURSE_TEST_REDIS");
        assumeTrue(servers != null, "SKIPPED installed Redis servers: BOURSE_TEST_REDIS is not set, see .ci/release");
        for (final String name : List.of("valkey-server-9.1/bin/valkey-server", "redis-server-8.8/bin/redis-server")) {
            final Path program = Path.of(servers, name);
            assertEquals(program, binaries.redisServer(Map.of("PATH", temporary + ":" + program.getParent())));
            RedisServer.start(program, folder.redis(), folder.log().resolve("redis.log"), folder.pidFile("redis"),
                FreePorts.tcp(), secrets.redisPasswordFile()).close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"micromamba", "apt-get"})
    void shouldRunADownloadedServer(final String tool) throws Exception {
        assumeTrue(System.getenv("BOURSE_TEST_REDIS") != null,
            "SKIPPED downloads: BOURSE_TEST_REDIS is not set, see .ci/release");
        final Path downloaded = temporary.resolve("a download");
        final Process download = new ProcessBuilder("bash", "src/download-redis.sh", tool, downloaded.toString())
            .redirectErrorStream(true).start();
        final String output = download.inputReader().readAllAsString();
        assumeFalse(output.contains("Failed to fetch"), "SKIPPED download: the package lists are outdated; run apt-get update");
        assertEquals(0, download.waitFor(), output);

        final Path program = binaries.redisServer(Map.of("PATH", downloaded.resolve("bin").toString()));
        assertTrue(program.startsWith(downloaded), program.toString());
        RedisServer.start(program, folder.redis(), folder.log().resolve("redis.log"), folder.pidFile("redis"),
            FreePorts.tcp(), secrets.redisPasswordFile()).close();
    }

    private PostgresServer startPostgres() {
        return PostgresServer.start(binaries.postgres(), folder.postgres(), folder.log().resolve("postgres.log"),
            FreePorts.tcp(), secrets);
    }

    private RedisServer startRedis(final PidFile pidFile) {
        return RedisServer.start(binaries.redisServer(), folder.redis(), folder.log().resolve("redis.log"), pidFile,
            FreePorts.tcp(), secrets.redisPasswordFile());
    }

    private void execute(final PostgresServer server, final String sql) throws SQLException {
        try (Connection connection = connect(server); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String query(final PostgresServer server, final String sql) throws SQLException {
        try (Connection connection = connect(server); Statement statement = connection.createStatement();
            ResultSet result = statement.executeQuery(sql)) {
            assertTrue(result.next());
            return result.getString(1);
        }
    }

    private Connection connect(final PostgresServer server) throws SQLException {
        return DriverManager.getConnection(
            url(server), PostgresServer.USER, Secrets.read(secrets.postgresPasswordFile()));
    }

    private static String url(final PostgresServer server) {
        return new ServerAddresses(server.port(), 0).postgresUrl();
    }
}
