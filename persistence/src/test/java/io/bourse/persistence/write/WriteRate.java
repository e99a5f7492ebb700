package io.bourse.persistence.write;

import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.testing.Seeds;
import org.agrona.concurrent.SystemNanoClock;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;

/** Measures how fast events become committed rows. The baseline is a plain COPY of the same rows without packing. */
final class WriteRate {
    /** What users read, and the table that has the columns and indexes for its rows. */
    private static final Map<String, String> TABLES =
        Map.of("orders", "order_rows", "ledger_entries", "ledger_singles", "trades", "trades", "balances", "balances");
    private static final int BATCH_EVENTS = 32_768;
    private static final long COMMIT_INTERVAL_NS = 20_000_000;
    private static final int ACCOUNTS = 1_000;
    private static final int OPEN_ORDERS = 10_000;

    private WriteRate() {
    }

    /** Rates of one run. */
    record Result(long events, long rows, double eventsPerSecond, double rowsPerSecond, double copyRowsPerSecond) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT,
                "persistence: %,d events -> %,d rows: %,.0f events/s, %,.0f rows/s; COPY of the same rows %,.0f rows/s: %.0f %%",
                events, rows, eventsPerSecond, rowsPerSecond, copyRowsPerSecond, 100 * rowsPerSecond / copyRowsPerSecond);
        }
    }

    static Result measure(final int events) throws SQLException, IOException {
        final EventLog log = new EventLog();
        final SimulatedMarket market = new SimulatedMarket(log, Seeds.seed(), ACCOUNTS);
        final Postgres database = TestPostgres.durable().newDatabase();
        final PersistenceAgent agent = new PersistenceAgent(
            () -> database.open("rate"), log::open, SystemNanoClock.INSTANCE, BATCH_EVENTS, COMMIT_INTERVAL_NS,
            Layout.LOCK_KEY);
        AgentSteps.awaitWith(agent, log::isConfirmed);
        final long eventsBefore = log.eventSequence();
        market.runOrderFlow(events, OPEN_ORDERS);
        final long beganNs = System.nanoTime();
        AgentSteps.awaitWith(agent, log::isConfirmed);
        final double seconds = (System.nanoTime() - beganNs) / 1e9;
        agent.onClose();
        try (History history = new History(database, InstantSource.system())) {
            if (!history.consistency().holds()) {
                throw new IllegalStateException("the tables disagree: " + history.consistency());
            }
        }
        try (Connection connection = database.open("rate")) {
            long rows = 0;
            double copySeconds = 0;
            for (final String table : TABLES.keySet()) {
                final byte[] content = copyOut(connection, table);
                try (Statement statement = connection.createStatement()) {
                    statement.execute("create table copy_of_" + table + " (like " + TABLES.get(table) + " including all)");
                }
                final long copyBeganNs = System.nanoTime();
                rows += copyIn(connection, "copy_of_" + table, content);
                copySeconds += (System.nanoTime() - copyBeganNs) / 1e9;
            }
            final long written = log.eventSequence() - eventsBefore;
            return new Result(written, rows, written / seconds, rows / seconds, rows / copySeconds);
        }
    }

    private static byte[] copyOut(final Connection connection, final String table) throws SQLException, IOException {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        copies(connection).copyOut("COPY (TABLE " + table + ") TO STDOUT (FORMAT BINARY)", content);
        return content.toByteArray();
    }

    private static long copyIn(final Connection connection, final String table, final byte[] content)
        throws SQLException, IOException {
        return copies(connection).copyIn(
            "COPY " + table + " FROM STDIN (FORMAT BINARY)", new ByteArrayInputStream(content), 1 << 16);
    }

    private static CopyManager copies(final Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }
}
