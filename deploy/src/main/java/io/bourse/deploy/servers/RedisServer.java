package io.bourse.deploy.servers;

import io.bourse.config.BackgroundPriority;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.LogTail;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Redis server on the loopback address without persistence: market-data rebuilds its data from the event stream. */
public final class RedisServer implements AutoCloseable {
    private static final long START_TIMEOUT_MS = 10_000;
    private static final long STOP_TIMEOUT_MS = 3_000;
    private static final int PING_TIMEOUT_MS = 500;

    private final ProcessHandle process;
    private final PidFile pidFile;
    private final int port;

    private RedisServer(final ProcessHandle process, final PidFile pidFile, final int port) {
        this.process = process;
        this.pidFile = pidFile;
        this.port = port;
    }

    /**
     * Starts a server. Stops an orphaned server first.
     *
     * @param program      path of redis-server
     * @param folder       folder for the configuration file
     * @param logFile      log file of the server
     * @param pidFile      file that identifies the process after a restart of the launcher
     * @param port         TCP port
     * @param passwordFile file with the password of the clients
     */
    static RedisServer start(
        final Path program, final Path folder, final Path logFile, final PidFile pidFile, final int port,
        final Path passwordFile) {
        endOrphan(pidFile);
        final List<String> command = new ArrayList<>(BackgroundPriority.prefix());
        command.add(program.toString());
        command.add(configuration(folder, port, passwordFile).toString());
        try {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).directory(folder.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile())).start();
            final RedisServer server = new RedisServer(process.toHandle(), pidFile, port);
            pidFile.write(process.toHandle());
            final boolean ready = Processes.await(() -> !process.isAlive() || answers(port), START_TIMEOUT_MS);
            if (!ready || !process.isAlive()) {
                server.close();
                throw new StartupException("Redis did not start; last output: " + LogTail.of(logFile, 5)
                    + " (full log: " + logFile + ")");
            }
            return server;
        } catch (final IOException e) {
            throw new StartupException("cannot run " + command + ": " + e, e);
        }
    }

    int port() {
        return port;
    }

    ProcessHandle process() {
        return process;
    }

    /** Stops an orphaned server. */
    static void endOrphan(final PidFile pidFile) {
        pidFile.process().ifPresent(process -> Processes.end(process, "TERM", STOP_TIMEOUT_MS));
        pidFile.delete();
    }

    @Override
    public void close() {
        Processes.end(process, "TERM", STOP_TIMEOUT_MS);
        pidFile.delete();
    }

    /** Writes the configuration to a file, because command lines are visible to all users of the machine. */
    private static Path configuration(final Path folder, final int port, final Path passwordFile) {
        final Path file = folder.resolve("redis.conf");
        try {
            DataFolder.writeAtomically(file, String.join("\n",
                "bind 127.0.0.1", "protected-mode yes", "port " + port, "requirepass " + Secrets.read(passwordFile),
                "save \"\"", "appendonly no", "daemonize no", "hz 2", "maxclients 200", "databases 1",
                // Small sorted sets, such as the levels of a book, would otherwise be lists that each change searches.
                "zset-max-ziplist-entries 0", ""), "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + file + ": " + e, e);
        }
        return file;
    }

    private static boolean answers(final int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), PING_TIMEOUT_MS);
            socket.setSoTimeout(PING_TIMEOUT_MS);
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            final String response =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)).readLine();
            // The server asks for a password, so it is ready.
            return response != null && response.startsWith("-NOAUTH");
        } catch (final IOException e) {
            return false;
        }
    }
}
