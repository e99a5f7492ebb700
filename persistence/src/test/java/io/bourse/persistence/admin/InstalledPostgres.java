package io.bourse.persistence.admin;

import io.bourse.persistence.database.Postgres;
import io.bourse.testing.FreePorts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** A server of an installed version, which unlike the embedded one has the client programs. */
record InstalledPostgres(Path installation, Path folder, int port) implements AutoCloseable {
    private static final String SETTINGS = "-c wal_level=logical -c hot_standby_feedback=on -c wal_receiver_status_interval=1" +
        " -c fsync=off -c dynamic_shared_memory_type=mmap -c listen_addresses=127.0.0.1 -c unix_socket_directories=";

    /** Starts a server on a folder, which it creates unless that exists. */
    static InstalledPostgres start(final Path installation, final Path folder) {
        final InstalledPostgres server = new InstalledPostgres(installation, folder, FreePorts.tcp());
        if (Files.notExists(folder)) {
            server.run("initdb", "--pgdata=" + folder, "--auth=trust", "--username=postgres", "--encoding=UTF8", "--no-sync");
        }
        server.run("pg_ctl", "start", "--pgdata=" + folder, "--log=" + folder + ".log", "-o", SETTINGS);
        return server;
    }

    Postgres as(final String role, final String database) {
        return new Postgres("jdbc:postgresql://127.0.0.1:" + port + "/" + database, role, null);
    }

    /** Runs one of its programs. They refuse root, which is another user in a namespace of its own. */
    void run(final String program, final String... arguments) {
        final boolean isRoot = "root".equals(System.getProperty("user.name"));
        final List<String> command = new ArrayList<>(isRoot ? List.of("unshare", "-U") : List.of());
        command.add(installation.resolve("bin").resolve(program).toString());
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of("PGHOST", "127.0.0.1", "PGPORT", Integer.toString(port), "PGUSER", "postgres"));
        try {
            final Process process = builder.start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.onExit().join().exitValue(), output);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        run("pg_ctl", "stop", "--pgdata=" + folder, "--mode=fast");
    }
}
