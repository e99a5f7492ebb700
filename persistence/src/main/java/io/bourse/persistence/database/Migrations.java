package io.bourse.persistence.database;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Migrates the tables of a database to the version of this program. */
public final class Migrations {
    /** The oldest supported major version of PostgreSQL, which has MERGE. */
    public static final int SERVER_VERSION_MIN = 15;

    private static final Logger LOGGER = LoggerFactory.getLogger(Migrations.class);
    private static final int CONNECT_RETRIES = 10;
    private static final int RETRY_PAUSE_SECONDS_MAX = 3;
    private static final long GRANT_LOCK_KEY = Layout.LOCK_KEY + 3;

    private Migrations() {
    }

    /**
     * Migrates the database. Waits up to half a minute for a server that is not running yet.
     *
     * @throws IllegalStateException if the database has a newer version, was changed by hand, or cannot be reached
     */
    public static void run(final Postgres postgres) {
        migrate(postgres, "latest");
        try (Connection connection = postgres.open("bourse-grants"); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            grant(statement);
            connection.commit();
        } catch (final SQLException failure) {
            throw new IllegalStateException("cannot grant privileges in " + postgres + ": " + failure.getMessage(), failure);
        }
    }

    /** Opens a connection. A database that was replaced by an empty or an older one in the meantime is migrated first. */
    public static Connection openMigrated(final Postgres postgres, final String applicationName) throws SQLException {
        final Connection connection = postgres.open(applicationName);
        try {
            if (!hasNewestFunction(connection)) {
                run(postgres);
            }
            return connection;
        } catch (final IllegalStateException | SQLException failure) {
            connection.close();
            throw new SQLException(failure.getMessage(), failure);
        }
    }

    /** Migrates the database to a version, and throws like {@link #run}. */
    public static void migrate(final Postgres postgres, final String version) {
        try {
            final FluentConfiguration configuration = Flyway.configure(Migrations.class.getClassLoader())
                .dataSource(postgres.url(), postgres.user(), postgres.password())
                .locations("classpath:db/migration")
                .connectRetries(CONNECT_RETRIES)
                .connectRetriesInterval(RETRY_PAUSE_SECONDS_MAX)
                .target(version)
                .cleanDisabled(true);
            // With a transactional lock, a second connection records a migration after its commit, and a kill between the two
            // leaves tables that no later start can migrate.
            configuration.getConfigurationExtension(PostgreSQLConfigurationExtension.class).setTransactionalLock(false);
            final Flyway flyway = configuration.load();
            refuse(flyway, postgres);
            requireVersion(flyway, postgres);
            final int count = flyway.migrate().migrationsExecuted;
            if (count > 0) {
                LOGGER.info("applied {} migrations to {}", count, postgres);
            }
        } catch (final FlywayException failure) {
            // Flyway lays its message out over many lines.
            throw new IllegalStateException("cannot prepare the database " + postgres + ": " +
                failure.getMessage().strip().replaceAll("\\s*\\R[-\\s]*", "; "), failure);
        }
    }

    private static boolean hasNewestFunction(final Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return Postgres.number(statement, "select count(to_regproc('newest_orders'))") > 0;
        }
    }

    private static void requireVersion(final Flyway flyway, final Postgres postgres) {
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            final int version = connection.getMetaData().getDatabaseMajorVersion();
            if (version < SERVER_VERSION_MIN) {
                throw new IllegalStateException("the database " + postgres + " runs on PostgreSQL " + version +
                    ": upgrade it to " + SERVER_VERSION_MIN + " or later");
            }
        } catch (final SQLException failure) {
            throw new IllegalStateException("cannot prepare the database " + postgres + ": " + failure.getMessage(), failure);
        }
    }

    /** Gives the roles OWNER_gateway and OWNER_reader their privileges, if they exist. Neither may change anything. */
    private static void grant(final Statement statement) throws SQLException {
        // Concurrent grants on one table fail.
        statement.execute("select pg_advisory_xact_lock(" + GRANT_LOCK_KEY + ")");
        final String role = "select quote_ident(rolname) from pg_roles where rolname = current_user || '_%s'";
        final List<String> gateway = Postgres.texts(statement, role.formatted("gateway"));
        final List<String> all = new ArrayList<>(gateway);
        all.addAll(Postgres.texts(statement, role.formatted("reader")));
        final List<String> history = new ArrayList<>(Layout.TABLES);
        history.addAll(Layout.VIEWS);
        history.addAll(List.of(Layout.CHECKPOINT, "imported_klines", "archived_days", "archived_order_keys", "database_sizes",
            "flyway_schema_history"));
        history.addAll(Postgres.texts(statement, "select quote_ident(viewname) from pg_views where schemaname = 'public'" +
            " and viewname like '%_view' and pg_has_role(viewowner, 'usage')"));
        for (final String grantee : all) {
            statement.execute("grant select on " + String.join(", ", history) + " to " + grantee);
        }
        for (final String grantee : gateway) {
            final String accounts = String.join(", ", AccountTable.NAMES);
            statement.execute("revoke all on " + accounts + " from " + grantee);
            statement.execute("grant select on " + accounts + " to " + grantee);
        }
    }

    /** Throws if the tables have a newer version or a migration failed half-way. */
    private static void refuse(final Flyway flyway, final Postgres postgres) {
        for (final MigrationInfo info : flyway.info().all()) {
            final MigrationState state = info.getState();
            if (state == MigrationState.FUTURE_SUCCESS || state == MigrationState.FUTURE_FAILED) {
                throw new IllegalStateException("the database " + postgres + " has tables of version " + info.getVersion() +
                    ", newer than this program knows: start the newer program, or restore the backup from before the upgrade");
            }
            if (state == MigrationState.FAILED) {
                throw new IllegalStateException("the migration of the database " + postgres + " to version " +
                    info.getVersion() + " stopped half-way: restore the backup from before it. Do not start with an " +
                    "empty database: releases up to 0.8.0 keep users and keys only there");
            }
        }
    }
}
