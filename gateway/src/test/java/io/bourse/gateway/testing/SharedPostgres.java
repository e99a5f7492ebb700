package io.bourse.gateway.testing;

import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.testing.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The PostgreSQL server of all exchanges in this JVM, with which it ends. Creating a server and its tables is most of the
 * start of an exchange, so each gets a copy of one migrated database instead.
 */
final class SharedPostgres {
    private static final String USER = "postgres";

    private static SharedPostgres instance;

    private final Path folder = Files.createTempDirectory("bourse-gateway-postgres");
    private final EmbeddedPostgres server;
    private int databaseCount;

    private SharedPostgres() throws IOException {
        server = EmbeddedPostgres.builder().setPort(FreePorts.tcp()).setDataDirectory(folder).start();
        Migrations.run(new Postgres(server.getJdbcUrl(USER, "template1"), USER, null));
    }

    static synchronized SharedPostgres instance() throws IOException {
        if (instance == null) {
            instance = new SharedPostgres();
        }
        return instance;
    }

    /** Creates a database with all tables, empty, and returns its URL. */
    String newDatabase() throws SQLException {
        return server.getJdbcUrl(USER, copy("template1"));
    }

    /** Copies a database, whose connections end, and returns the name of the copy. */
    String copy(final String source) throws SQLException {
        final String name = "exchange" + ++databaseCount;
        execute("alter database " + source + " allow_connections false",
            "select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = '" + source + "'",
            "create database " + name + " template " + source, "alter database " + source + " allow_connections true");
        return name;
    }

    /** Replaces a database, whose connections end, by a copy of another one. */
    void replace(final String name, final String source) throws SQLException {
        execute("drop database " + name + " with (force)", "create database " + name + " template " + source);
    }

    private void execute(final String... commands) throws SQLException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
            Statement statement = connection.createStatement()) {
            for (final String command : commands) {
                statement.execute(command);
            }
        }
    }

    /** Sends a signal to all processes of the server. */
    void signal(final String signal) throws IOException, InterruptedException {
        final ProcessHandle postmaster = ProcessHandle.of(
            Long.parseLong(Files.readAllLines(folder.resolve("postmaster.pid")).getFirst().trim())).orElseThrow();
        final List<String> command = new ArrayList<>(List.of("kill", "-" + signal, Long.toString(postmaster.pid())));
        postmaster.descendants().forEach(backend -> command.add(Long.toString(backend.pid())));
        new ProcessBuilder(command).start().waitFor();
    }
}
