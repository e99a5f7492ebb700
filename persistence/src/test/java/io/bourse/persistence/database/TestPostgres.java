package io.bourse.persistence.database;

import io.bourse.testing.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.jooq.DSLContext;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;

/** A PostgreSQL server that creates fresh, migrated databases on request. */
public final class TestPostgres {
    private static final AtomicInteger DATABASE = new AtomicInteger();
    private static TestPostgres shared;

    private final EmbeddedPostgres server;

    private TestPostgres(final EmbeddedPostgres.Builder builder) throws IOException {
        server = builder.setPort(FreePorts.tcp()).start();
        Migrations.run(of("template1"));
    }

    /**
     * Returns the server shared by all tests in this JVM. It syncs nothing, because deleting the synced files of a hundred
     * databases can take longer than Maven waits for the JVM to end.
     */
    public static synchronized TestPostgres shared() throws IOException {
        if (shared == null) {
            shared = new TestPostgres(builder());
        }
        return shared;
    }

    /** Starts a server with the durability of production, which ends with this JVM. */
    public static TestPostgres durable() throws IOException {
        return new TestPostgres(durableBuilder());
    }

    /** A server of its own, for tests that stop it. */
    public static EmbeddedPostgres start(final Path folder, final int port) throws IOException {
        return durableBuilder().setDataDirectory(folder).setCleanDataDirectory(false).setPort(port).start();
    }

    public static Postgres of(final EmbeddedPostgres server) {
        return new Postgres(server.getJdbcUrl("postgres", "postgres"), "postgres", null);
    }

    /** A new database with all tables, empty. */
    public Postgres newDatabase() throws SQLException {
        final String name = "test" + DATABASE.incrementAndGet();
        execute("create database " + name);
        return of(name);
    }

    /** A new database with nothing in it. */
    public Postgres newEmptyDatabase() throws SQLException {
        final String name = "test" + DATABASE.incrementAndGet();
        execute("create database " + name + " template template0");
        return of(name);
    }

    /** Ends every connection to a database, as an operator or a failover does. */
    public static void killConnections(final Postgres database) throws SQLException {
        try (Connection connection = open(database); Statement statement = connection.createStatement()) {
            statement.execute("select pg_terminate_backend(pid) from pg_stat_activity" +
                " where datname = current_database() and pid <> pg_backend_pid()");
        }
    }

    public static Connection open(final Postgres database) throws SQLException {
        return DriverManager.getConnection(database.url(), database.user(), "");
    }

    public static void execute(final Postgres database, final String sql) throws SQLException {
        try (Connection connection = open(database); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    public static long count(final Postgres database, final String sql) throws SQLException {
        return Long.parseLong(text(database, sql));
    }

    public static String text(final Postgres database, final String sql) throws SQLException {
        try (Connection connection = open(database)) {
            final DSLContext dsl = Postgres.dsl(connection);
            return String.valueOf(dsl.fetchValue(sql));
        }
    }

    private Postgres of(final String name) {
        return new Postgres(server.getJdbcUrl("postgres", name), "postgres", null);
    }

    private void execute(final String sql) throws SQLException {
        execute(of("postgres"), sql);
    }

    private static EmbeddedPostgres.Builder builder() {
        // A test that kills it must leave nothing in /dev/shm.
        return EmbeddedPostgres.builder().setServerConfig("dynamic_shared_memory_type", "mmap");
    }

    private static EmbeddedPostgres.Builder durableBuilder() {
        return builder()
            .setServerConfig("fsync", "on")
            .setServerConfig("synchronous_commit", "on")
            .setServerConfig("full_page_writes", "on");
    }
}
