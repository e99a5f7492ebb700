package io.bourse.deploy.admin.doctor;

import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.admin.TradeIndexes;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import static io.bourse.deploy.admin.doctor.Report.Level.FAILURE;
import static io.bourse.deploy.admin.doctor.Report.Level.WARNING;

/** PostgreSQL: its version and settings, its growth, and what keeps it from being vacuumed. */
final class DatabaseChecks {
    private static final long CLOCK_DIFFERENCE_MS_MAX = 500;
    private static final int CONNECTIONS_PER_GATEWAY = History.CONNECTIONS_MAX + Overview.CONNECTIONS_MAX;
    /** For two hosts with persistence and market-data, a backup, a standby and commands. */
    private static final int OTHER_CONNECTIONS = 14;
    /** The alerts have the same thresholds. */
    private static final long SNAPSHOT_AGE_MAX = 500_000;
    private static final long UNFROZEN_AGE_MAX = 500_000_000;
    private static final long SLOT_BYTES_MAX = 10_000_000_000L;
    private static final String BACKEND = "select pg_backend_pid()";
    private static final String GUIDE = "see docs/operate/postgresql.md#vacuum-and-replicas";

    private final Report report;

    /** Reads the addresses and passwords, which can fail like a connection. */
    interface Source {
        Stores get() throws IOException;
    }

    DatabaseChecks(final Report report) {
        this.report = report;
    }

    /** @param isOwner whether the role is that of persistence */
    void run(final Source stores, final boolean isOwner, final int gatewayCount) {
        try (Connection connection = stores.get().postgres().open("bourse-doctor");
            Statement statement = connection.createStatement()) {
            final String encoding = Postgres.texts(statement, "show server_encoding").getFirst();
            report.check("UTF8".equals(encoding), FAILURE, "PostgreSQL", "version " + connection.getMetaData()
                .getDatabaseProductVersion() + ", encoding " + encoding, "create the database with the encoding UTF8");
            final int version = connection.getMetaData().getDatabaseMajorVersion();
            if (version < Migrations.SERVER_VERSION_MIN) {
                report.check(false, FAILURE, "PostgreSQL", "version " + version, "upgrade to " + Migrations.SERVER_VERSION_MIN);
            }
            if (isOwner) {
                report.check(Postgres.number(statement, "select has_schema_privilege('public', 'create')::int") == 1, FAILURE,
                    "PostgreSQL", "the right to create tables", "make the role of persistence the owner of the database");
            }
            checkConnections(stores, connection, statement, gatewayCount);
            showGrowth(statement);
            checkBacklog(statement);
            final long beforeMs = System.currentTimeMillis();
            final long thereMs = Postgres.number(statement, "select (extract(epoch from clock_timestamp()) * 1000)::bigint");
            final long differenceMs = Math.abs(Math.clamp(thereMs, beforeMs, System.currentTimeMillis()) - thereMs);
            report.check(differenceMs <= CLOCK_DIFFERENCE_MS_MAX, WARNING, "clock", differenceMs + " ms from that of PostgreSQL",
                "signed requests fail when clocks differ; run NTP on all hosts");
        } catch (final IOException | SQLException e) {
            report.check(false, FAILURE, "PostgreSQL", String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                "check postgres-url, user, password, ca-file and pg_hba.conf");
        }
    }

    private void showGrowth(final Statement statement) throws SQLException {
        final boolean isMigrated = Postgres.exists(statement, "database_sizes");
        if (!isMigrated) {
            return;
        }
        final String size = Postgres.texts(statement, "select pg_size_pretty(pg_database_size(current_database()))").getFirst();
        final String growth = Postgres.texts(statement, "select pg_size_pretty(database_growth())").getFirst();
        report.remind("PostgreSQL", "the database has " + size +
            (growth == null ? ", and its growth is known after ten minutes" : ", and grows by " + growth + " a day"));
        final String views = Postgres.texts(statement, "select unconverted_views()").getFirst();
        if (views != null) {
            report.check(false, WARNING, "PostgreSQL", "orders are not packed, because these views would miss them: " + views,
                "create them again on orders and order_amendments, and restart persistence");
        }
        if (TradeIndexes.areWide(statement)) {
            report.remind("PostgreSQL", "run bourse rebuild indexes to halve the size of the indexes of trades");
        }
    }

    private void checkBacklog(final Statement statement) throws SQLException {
        final boolean isMigrated = Postgres.number(statement, "select count(to_regproc('slot_backlog_bytes'))") > 0;
        if (!isMigrated) {
            return;
        }
        final long snapshotAge = Postgres.number(statement, "select oldest_snapshot_age()");
        report.check(snapshotAge <= SNAPSHOT_AGE_MAX, WARNING, "vacuum",
            "the oldest reader or replica is " + snapshotAge + " transactions old", GUIDE);
        final long unfrozenAge = Postgres.number(statement, "select unfrozen_age()");
        report.check(unfrozenAge <= UNFROZEN_AGE_MAX, WARNING, "vacuum",
            "the oldest unfrozen row is " + unfrozenAge + " transactions old", GUIDE);
        final long slotBytes = Postgres.number(statement, "select slot_backlog_bytes()");
        report.check(slotBytes <= SLOT_BYTES_MAX, WARNING, "replicas", "slots keep " + (slotBytes >> 20) + " MB of log", GUIDE);
    }

    /** A pooler gives its clients another process id than the server's, and does not tell them the size of its pool. */
    private void checkConnections(
        final Source stores, final Connection connection, final Statement statement, final int gatewayCount)
        throws IOException, SQLException {
        final int needed = gatewayCount * CONNECTIONS_PER_GATEWAY + OTHER_CONNECTIONS;
        final String fact = "this exchange needs up to " + needed + " connections";
        final long allowed = Postgres.number(statement, "select current_setting('max_connections')::int");
        report.check(allowed >= needed, WARNING, "PostgreSQL", fact + ", and max_connections is " + allowed, "raise it");
        if (connection.unwrap(PGConnection.class).getBackendPID() != Postgres.number(statement, BACKEND)) {
            final boolean isShared = sharesServerProcess(stores, statement);
            report.check(!isShared, FAILURE, "PostgreSQL", "its pooler " + (isShared ? "shares sessions" : "keeps each session"),
                "two consumers could then write at once; set pool_mode = session");
            report.remind("PostgreSQL", "the pooler needs default_pool_size = " + needed + " or more");
        }
    }

    /** A pooler of transactions gives the process that has just served one client to the next. */
    private static boolean sharesServerProcess(final Source stores, final Statement first) throws IOException, SQLException {
        try (Connection other = stores.get().postgres().open("bourse-doctor"); Statement second = other.createStatement()) {
            return Postgres.number(first, BACKEND) == Postgres.number(second, BACKEND);
        }
    }
}
