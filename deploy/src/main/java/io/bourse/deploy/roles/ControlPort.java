package io.bourse.deploy.roles;

import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The TCP port at which a member of an installation takes the commands of operators. It does not use Aeron, so it also works
 * without a leader and after the member has refused its data.
 *
 * <p>A connection carries one command. The member sends a random challenge. The client sends its name, the action, and an HMAC
 * of challenge, member id and action under its {@code admin-N} key, then the content of the command. The member answers with
 * the reason of a refusal, or with an empty text and the result.
 */
public final class ControlPort implements AutoCloseable {
    /** The refusal of a member that still executes an earlier command. */
    public static final String BUSY = "it is restarting or being replaced; try again later";
    /** Time limit for connecting and for authentication. */
    static final int HANDSHAKE_TIMEOUT_MS = 3_000;
    static final int CONNECTIONS_PER_ADDRESS_MAX = 8;
    /** Longest pause of a client within the content of a command. */
    private static final int SILENCE_MS_MAX = 60_000;
    private static final int CONNECTIONS_MAX = 64;
    private static final long ACCEPT_RETRY_MS = 1_000;
    private static final Logger LOGGER = LoggerFactory.getLogger(ControlPort.class);

    /** What an operator can request. */
    public enum Action { STATE, RESTART, KILL, REPLACE, RECORDINGS, RECEIVE_BACKUP, STOP, RESTORE, HANDOVER }

    /** Executes the commands of authenticated operators, each on its own thread. */
    public interface Listener {
        /** Reads the content of the command, and returns the result. Throws {@link StartupException} to refuse it. */
        Content onCommand(Action action, DataInputStream content) throws IOException;
    }

    /** Writes the content of a command or of its result. */
    public interface Content {
        /** No content. */
        Content NONE = out -> { };

        void write(DataOutputStream out) throws IOException;
    }

    /** Reads the result of a command. */
    interface ResultReader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private final SecureRandom random = new SecureRandom();
    private final List<InetAddress> clients = new CopyOnWriteArrayList<>();
    private final Counter refusals = Counter.builder("bourse.control.refusals")
        .description("Commands at the control port without a valid operator key").register(Metrics.globalRegistry);
    private final ServerSocket server = new ServerSocket();
    private final int memberId;
    private final ClusterKey key;
    private final Listener listener;

    /** Starts to listen. */
    public ControlPort(final ClusterEndpoints endpoints, final int memberId, final ClusterKey key, final Listener listener)
        throws IOException {
        this.memberId = memberId;
        this.key = key;
        this.listener = listener;
        server.bind(endpoints.controlAddress(memberId));
        Thread.ofPlatform().daemon().name("control-port").start(this::accept);
    }

    /**
     * Sends a command to a member.
     *
     * @param timeoutMs longest silence of the member while it executes the command
     * @throws StartupException if the member refuses the command
     */
    static <T> T call(
        final ClusterEndpoints endpoints, final int memberId, final PrincipalKey key, final Action action, final int timeoutMs,
        final Content content, final ResultReader<T> result) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(endpoints.controlAddress(memberId), HANDSHAKE_TIMEOUT_MS);
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
            final DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            final byte[] proof = key.answer(signedText(in.readUTF(), memberId, action.name()));
            out.writeUTF(key.name());
            out.writeUTF(action.name());
            out.writeByte(proof.length);
            out.write(proof);
            out.flush();
            content.write(out);
            out.flush();
            socket.setSoTimeout(timeoutMs);
            final String refusal = in.readUTF();
            if (!refusal.isEmpty()) {
                throw new StartupException("member " + memberId + ": " + refusal);
            }
            return result.read(in);
        }
    }

    static byte[] signedText(final String challenge, final int memberId, final String action) {
        return ("control " + challenge + " " + memberId + " " + action + " ").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                final Socket socket = server.accept();
                if (clients.size() >= CONNECTIONS_MAX
                    || Collections.frequency(clients, socket.getInetAddress()) >= CONNECTIONS_PER_ADDRESS_MAX) {
                    socket.close();
                } else {
                    clients.add(socket.getInetAddress());
                    Thread.ofPlatform().daemon().name("control-command").start(() -> serve(socket));
                }
            } catch (final IOException closedOrOutOfDescriptors) {
                Processes.pause(ACCEPT_RETRY_MS);
            }
        }
    }

    /** Catches every exception, because the death of a thread terminates the member. */
    private void serve(final Socket socket) {
        final CompletableFuture<Void> handshake = new CompletableFuture<>();
        handshake.orTimeout(HANDSHAKE_TIMEOUT_MS, TimeUnit.MILLISECONDS).exceptionally(late -> {
            CloseHelper.quietClose(socket);
            return null;
        });
        boolean isOperator = false;
        try (socket; DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()))) {
            try {
                socket.setSoTimeout(SILENCE_MS_MAX);
                final DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
                final Action action = authenticate(socket, in, out);
                isOperator = handshake.complete(null);
                if (isOperator) {
                    final Content result = listener.onCommand(action, in);
                    out.writeUTF("");
                    result.write(out);
                }
            } catch (final StartupException refused) {
                out.writeUTF(refused.getMessage());
            }
        } catch (final IOException | RuntimeException e) {
            LOGGER.atLevel(isOperator ? Level.WARN : Level.DEBUG).log("command from {} failed", socket.getInetAddress(), e);
        } finally {
            clients.remove(socket.getInetAddress());
        }
    }

    private Action authenticate(final Socket socket, final DataInputStream in, final DataOutputStream out) throws IOException {
        final byte[] nonce = new byte[PrincipalKey.CHALLENGE_LENGTH];
        random.nextBytes(nonce);
        final String challenge = HexFormat.of().formatHex(nonce);
        out.writeUTF(challenge);
        out.flush();
        final String name = in.readUTF();
        final String request = in.readUTF();
        final byte[] proof = in.readNBytes(in.readUnsignedByte());
        if (Principal.kindOf(name.getBytes(StandardCharsets.UTF_8)) != Principal.ADMIN
            || !key.isProof(name, signedText(challenge, memberId, request), proof)) {
            refusals.increment();
            throw new StartupException("the key is not an admin-N key of this cluster; check principal-key-file in [operator]");
        }
        final Action action = Stream.of(Action.values()).filter(each -> each.name().equals(request)).findFirst()
            .orElseThrow(() -> new StartupException("its version does not have this command; upgrade it first"));
        if (action != Action.STATE) {
            LOGGER.info("{} at {} requests {}", name, socket.getInetAddress().getHostAddress(), action);
        }
        return action;
    }
}
