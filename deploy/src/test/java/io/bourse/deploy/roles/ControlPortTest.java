package io.bourse.deploy.roles;

import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.StartupException;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
final class ControlPortTest {
    private static final int TIMEOUT_MS = 30_000;

    private final List<ControlPort.Action> executed = new CopyOnWriteArrayList<>();
    private ClusterEndpoints endpoints;
    @TempDir
    private Path folder;
    private ClusterKey key;
    private ControlPort port;

    @BeforeEach
    void listen() throws IOException {
        endpoints = new ClusterEndpoints(List.of(Settings.HOST), FreePorts.clusterBlock(1));
        key = ClusterKey.readOrCreate(folder.resolve("key"));
        port = new ControlPort(endpoints, 0, key, (action, content) -> {
            executed.add(action);
            return out -> out.writeUTF("done");
        });
    }

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    @Test
    void shouldObeyOnlyOperatorsOfThisCluster() throws IOException {
        for (final PrincipalKey other : List.of(key.principal("gw-1"), key.principal("member-1"),
            ClusterKey.readOrCreate(folder.resolve("other")).principal("admin-1"))) {
            assertThrows(StartupException.class, () -> kill(other));
        }
        assertEquals(List.of(), executed);
        assertEquals("done", kill(key.principal("admin-1")));
    }

    @Test
    void shouldBindAProofToConnectionMemberAndAction() throws IOException {
        final List<String> challenges = new ArrayList<>();
        assertEquals("", sendKill(challenge -> {
            challenges.add(challenge);
            return ControlPort.signedText(challenge, 0, "KILL");
        }));
        assertTrue(sendKill(challenge -> ControlPort.signedText(challenges.getFirst(), 0, "KILL")).contains("key"));
        assertTrue(sendKill(challenge -> ControlPort.signedText(challenge, 1, "KILL")).contains("key"));
        assertTrue(sendKill(challenge -> ControlPort.signedText(challenge, 0, "STATE")).contains("key"));
        assertEquals(List.of(ControlPort.Action.KILL), executed);
    }

    @Test
    void shouldLimitAndCloseSilentConnections() throws IOException {
        final List<Socket> silent = new ArrayList<>();
        for (int i = 0; i <= ControlPort.CONNECTIONS_PER_ADDRESS_MAX; i++) {
            silent.add(connect());
        }
        for (final Socket socket : silent) {
            try (socket) {
                assertEquals(socket == silent.getLast(), socket.getInputStream().readAllBytes().length == 0);
            }
        }
    }

    private String kill(final PrincipalKey principal) throws IOException {
        return ControlPort.call(
            endpoints, 0, principal, ControlPort.Action.KILL, TIMEOUT_MS, ControlPort.Content.NONE, in -> in.readUTF());
    }

    private String sendKill(final Function<String, byte[]> signedText) throws IOException {
        try (Socket socket = connect()) {
            final DataInputStream in = new DataInputStream(socket.getInputStream());
            final DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            final byte[] proof = key.principal("admin-1").answer(signedText.apply(in.readUTF()));
            out.writeUTF("admin-1");
            out.writeUTF("KILL");
            out.writeByte(proof.length);
            out.write(proof);
            return in.readUTF();
        }
    }

    private Socket connect() throws IOException {
        final Socket socket = new Socket();
        socket.connect(endpoints.controlAddress(0));
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }
}
