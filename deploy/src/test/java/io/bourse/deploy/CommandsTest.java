package io.bourse.deploy;

import com.sun.net.httpserver.HttpServer;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.recovery.store.BackupStore;
import io.bourse.deploy.roles.ControlPort;
import io.bourse.deploy.roles.MemberState;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that a failing command prints one sentence, exits with status 1 and changes nothing. */
class CommandsTest {
    @TempDir
    private Path temporary;
    private final PrintStream formerError = System.err;
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(error, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreErrors() {
        System.setErr(formerError);
    }

    @Test
    void shouldRefuseWrongNumbers() {
        assertRefused("--members must be 1, 3 or 5, not 2", "up", "--members", "2", "--data", data());
        assertRefused("--http-port must be 1 to 65535, not 70000", "up", "--http-port", "70000", "--data", data());
        assertRefused("--cluster-port-base must be 1024 to 65000, not 80",
            "cluster", "up", "--cluster-port-base", "80", "--data", data());
        assertRefused("--leader-timeout must be 250 to 10000 ms, not 20",
            "cluster", "up", "--leader-timeout", "20", "--data", data());
        assertFalse(Files.exists(Path.of(data())));
    }

    @Test
    void shouldNotRestartAMemberIntoAVersionThatCannotRunBesideTheOthers() throws IOException {
        final int portBase = FreePorts.clusterBlock(1);
        assertEquals(0, Bourse.execute("cluster", "init", "--members", "127.0.0.1", "--cluster-port-base", "" + portBase,
            "--postgres-url", "jdbc:postgresql://127.0.0.1:1/none", "--redis-url", "redis://:secret@127.0.0.1:1",
            "--out", data(), "--unsafe-no-backups",
            "--postgres-password-file", Files.writeString(temporary.resolve("password"), "secret").toString()));
        final Path host = Path.of(data(), "127.0.0.1");
        try (ControlPort _ = new ControlPort(new ClusterEndpoints(List.of("127.0.0.1"), portBase), 0,
            ClusterKey.read(host.resolve("secrets/cluster-key")), (action, content) -> {
                assertEquals(ControlPort.Action.STATE, action);
                return new MemberState("0.1.0", 1, true, true, 0, "", true, 0, Optional.empty(), Optional.empty())::write;
            })) {
            assertRefused("run version 0.1.0, which cannot run beside", "cluster", "restart", "--config", host + "/bourse.conf");
        }
    }

    @Test
    void shouldWriteTheKeyOfAProcessElsewhere() {
        final String clusterKey = temporary.resolve("cluster-key").toString();
        final Path key = temporary.resolve("gw-7-key");
        assertEquals(0, Bourse.execute("cluster", "key", "gw-7", "--cluster-key-file", clusterKey, "--out", key.toString()));
        assertEquals("gw-7", PrincipalKey.read(key, "gw-7").name());
        for (final String name : new String[]{"gw-0", "root", "member-0"}) {
            assertRefused("not for " + name,
                "cluster", "key", name, "--cluster-key-file", clusterKey, "--out", key.toString());
        }
        assertRefused("--gateways must be 1 to 9", "cluster", "up", "--gateways", "10", "--data", data());
        assertFalse(Files.exists(Path.of(data())));
    }

    @Test
    void shouldSendTheNumbersOfARequestAsTyped() throws IOException {
        final String body = "{\"quantity\":184467440737.09551617,\"price\":0.00000001}";
        final List<String> received = new CopyOnWriteArrayList<>();
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", request -> {
            received.add(new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            request.sendResponseHeaders(200, -1);
            request.close();
        });
        server.start();
        try {
            final String url = "http://127.0.0.1:" + server.getAddress().getPort();
            assertEquals(0, Bourse.execute("api", "POST", "/api/v1/order", body, "--url", url), errorText());
            assertRefused("not a JSON object", "api", "POST", "/api/v1/order", "[1]", "--url", url);
        } finally {
            server.stop(0);
        }
        assertEquals(List.of(body), received);
    }

    @Test
    void shouldRefuseUnknownOptionsAndCommands() {
        assertEquals(2, Bourse.execute("up", "--nonsense"));
        assertTrue(errorText().contains("--nonsense"), errorText());
        assertEquals(2, Bourse.execute("cluster"));
        assertTrue(errorText().contains("a command is missing"), errorText());
    }

    @Test
    void shouldRefuseToStartWhenTheHttpPortIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            final String port = Integer.toString(taken.getLocalPort());
            assertRefused("port " + port, "up", "--http-port", port, "--data", data());
            assertRefused("--http-port", "up", "--detach", "--http-port", port, "--data", data());
        }
    }

    @Test
    void shouldRefuseToStartOnAFolderOfAnotherVersion() throws IOException {
        Files.createDirectories(Path.of(data()));
        Files.writeString(Path.of(data(), "VERSION"), "bourse-data 99\nmembers 3\n");
        assertRefused("data format 'bourse-data 99'", "up", "--data", data());
        assertRefused("data format 'bourse-data 99'", "status", "--data", data());
    }

    @Test
    void shouldRefuseToStartOnAFolderInUse() throws Exception {
        final DataFolder folder = DataFolder.at(Path.of(data()));
        folder.prepare(3);
        try (AutoCloseable lock = folder.lock()) {
            assertRefused("is in use by process " + ProcessHandle.current().pid(), "up", "--data", data());
            assertTrue(lock != null);
        }
        folder.pidFile("member-1").write(ProcessHandle.current());
        assertRefused("member-1 runs as process", "up", "--data", data());
    }

    @Test
    void shouldRefuseToStartAFolderAsTheOtherKind() {
        final DataFolder folder = DataFolder.at(Path.of(data()));
        final String port = Integer.toString(FreePorts.tcp());
        folder.prepare(1);
        folder.markIdentity(Optional.of(Identity.DEMO));
        assertRefused("cannot become a production exchange", "up", "--identity", "signed", "--http-port", port, "--data", data());
        folder.markIdentity(Optional.of(Identity.SIGNED));
        assertRefused("cannot become a demo", "cluster", "up", "--identity", "demo", "--http-port", port, "--data", data());
        assertEquals(Optional.of(Identity.SIGNED), folder.identity());
    }

    @Test
    void shouldNotResetAForeignFolder() throws IOException {
        Files.createDirectories(Path.of(data()));
        Files.writeString(Path.of(data(), "letter.txt"), "dear");
        assertRefused("nothing was removed", "up", "--reset", "--data", data());
        assertTrue(Files.exists(Path.of(data(), "letter.txt")));
    }

    @Test
    void shouldSayThatThereIsNoExchangeInAFolder() {
        assertRefused("there is no exchange in", "status", "--data", data());
        assertRefused("there is no exchange in", "down", "--data", data());
        assertRefused("there is no exchange in", "cluster", "kill-leader", "--data", data());
        assertRefused("is not a Bourse data folder", "status", "--data", temporary.toString());
    }

    @Test
    void shouldEmptyAMemberOnlyWhenThatLosesNothing() throws IOException {
        final DataFolder folder = DataFolder.at(Path.of(data()));
        folder.prepare(3);
        Files.createDirectories(folder.member(2));
        assertRefused("there is no member 3, members are 0 to 2", "cluster", "replace", "3", "--data", data());
        assertRefused("nothing was changed: member 0 does not run", "cluster", "replace", "2", "--data", data());
        folder.pidFile(PidFile.ALL_IN_ONE).write(ProcessHandle.current());
        assertRefused("was started by ./bourse up", "cluster", "replace", "2", "--data", data());
        assertTrue(Files.exists(folder.member(2)));
        assertRefused("no member has recorded anything", "check", "members", "--data", data());
        final DataFolder single = DataFolder.at(temporary.resolve("single"));
        single.prepare(1);
        assertRefused("has nobody to copy from", "cluster", "replace", "0", "--data", single.root().toString());
    }

    @Test
    void shouldNotBeginAStoreWithoutAKey() throws IOException {
        final Path store = temporary.resolve("store");
        final Path copy = temporary.resolve("copy");
        final String[] backup = {"cluster", "backup", "--data", data(), "--to", copy.toString(), "--store", store.toString()};
        assertRefused("a new store needs a key: make one with (umask 077; openssl rand -hex 32", backup);
        assertFalse(Files.exists(store) || Files.exists(copy));

        // With the option, or with an earlier backup, the command gets as far as looking for the exchange.
        assertRefused(data(), Stream.concat(Stream.of(backup), Stream.of("--unsafe-unencrypted")).toArray(String[]::new));
        new BackupStore(store.toString(), Map.of(), null, null).add(Files.createDirectory(copy), Instant.EPOCH, "earlier");
        assertRefused(data(), backup);
    }

    private void assertRefused(final String expected, final String... arguments) {
        error.reset();
        assertEquals(1, Bourse.execute(arguments), errorText());
        assertTrue(errorText().startsWith("bourse: ") && errorText().contains(expected), errorText());
        assertEquals(1, errorText().strip().lines().count(), errorText());
    }

    private String data() {
        return temporary.resolve("data").toString();
    }

    private String errorText() {
        return error.toString(StandardCharsets.UTF_8);
    }
}
