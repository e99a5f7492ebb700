package io.bourse.persistence.admin;

import io.bourse.client.AeronConnection;
import io.bourse.client.ClusterEventSource;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventHandler;
import io.bourse.client.EventSource;
import io.bourse.client.EventsRemovedException;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.persistence.Persistence;
import io.bourse.persistence.PersistenceOptions;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.write.PersistenceAgent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SystemNanoClock;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import static io.bourse.persistence.database.Layout.CHECKPOINT;
import static io.bourse.persistence.database.Layout.TABLES;
import static io.bourse.persistence.database.Postgres.number;
import static io.bourse.persistence.database.Postgres.texts;

/**
 * Rebuilds all tables that are derived from events, from the first event or from an export on, in a separate schema,
 * and compares them with the existing ones row by row at the same event.
 * The existing tables are replaced only on request and only if any of
 * them differs, in one transaction; until then, and after any failure, nothing is changed. Persistence may keep running.
 */
public final class Rebuild {
    private static final List<String> WITH_ACCOUNTS = Stream.concat(TABLES.stream(), AccountTable.NAMES.stream()).toList();
    private static final String SCHEMA = "rebuild";
    private static final String DIGEST = "select sum(hashtextextended(t::text, 0)::numeric) from %s.%s t";
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final long LOCK_KEY = Layout.LOCK_KEY + 1;
    private static final int BATCH_EVENTS = 32_768;
    private static final long COMMIT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(2);
    /** The stream counts as ended if no event arrives for this long. */
    private static final long SILENCE_NS_MAX = TimeUnit.SECONDS.toNanos(15);

    private final Postgres postgres;
    private final EventSource.Opener opener;
    private final Consumer<String> progress;
    private final long silenceNsMax;

    /**
     * Result of the comparison of one table.
     *
     * @param rowCount       number of rows in the rebuilt table
     * @param differentCount number of missing rows or of surplus rows in the existing table, whichever is larger
     */
    public record Result(String table, long rowCount, long differentCount) {
    }

    Rebuild(
        final Postgres postgres, final EventSource.Opener opener, final Consumer<String> progress, final long silenceNsMax) {
        this.postgres = postgres;
        this.opener = opener;
        this.progress = progress;
        this.silenceNsMax = silenceNsMax;
    }

    /**
     * Rebuilds from the cluster's event stream.
     *
     * @param options     options of the persistence process
     * @param export      file of {@link DatabaseExport} to begin with; null to begin with the first event
     * @param isReplacing whether to replace the tables if any of them differs
     * @param progress    receives progress messages
     * @throws IllegalStateException if the rebuild fails; the message says why, and what to do
     */
    public static List<Result> run(
        final PersistenceOptions options, final Path export, final boolean isReplacing, final Consumer<String> progress)
        throws IOException, SQLException {
        final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.PERSISTENCE.prefix());
        try (AeronConnection aeron = AeronConnection.connect(options.aeronDir(), options.endpoints())) {
            final EventSource.Opener opener = ClusterEventSource.impatientOpener(aeron.aeron(), options.endpoints(), key);
            return new Rebuild(
                Postgres.of(options.postgresUrl(), options.postgresUser(), options.postgresPasswordFile()), opener, progress,
                SILENCE_NS_MAX).run(export, isReplacing);
        }
    }

    /** Takes the lock that a rebuild and archiving hold until their connection closes. */
    static void lock(final Statement statement) throws SQLException {
        try {
            // The server releases the lock of a connection a moment after that has closed.
            executeBriefly(statement, "select pg_advisory_lock(" + (LOCK_KEY + 1) + ")");
        } catch (final SQLException failure) {
            if (!LOCK_NOT_AVAILABLE.equals(failure.getSQLState())) {
                throw failure;
            }
            throw new IllegalStateException(
                "another rebuild, archiving or an import runs on this database: wait for its end", failure);
        }
    }

    /** Executes a statement that fails if it has to wait long for a lock. */
    static void executeBriefly(final Statement statement, final String sql) throws SQLException {
        statement.execute("set lock_timeout = " + Retention.LOCK_WAIT_MS_MAX + "; " + sql + "; reset lock_timeout");
    }

    /** Keeps a rebuild and archiving from starting until the transaction ends; false if one of them runs. */
    static boolean exclude(final DSLContext dsl) {
        return dsl.fetchValue(
            DSL.function(DSL.name("pg_try_advisory_xact_lock_shared"), SQLDataType.BOOLEAN, DSL.val(LOCK_KEY + 1)));
    }

    private Connection openStaged() throws SQLException {
        final Connection connection = postgres.open("bourse-rebuild");
        try (Statement statement = connection.createStatement()) {
            statement.execute("set search_path = " + SCHEMA + ", public");
        }
        return connection;
    }

    List<Result> run(final Path export, final boolean isReplacing) throws IOException, SQLException {
        try (Connection connection = postgres.openForLongWork("bourse-rebuild");
            Statement statement = connection.createStatement()) {
            lock(statement);
            prepare(statement);
            final LimitedSource source = new LimitedSource();
            final PersistenceAgent agent = new PersistenceAgent(this::openStaged, source::open,
                SystemNanoClock.INSTANCE, BATCH_EVENTS, COMMIT_INTERVAL_NS, LOCK_KEY);
            try {
                if (export != null) {
                    load(statement, export);
                }
                addImportedBars(statement);
                follow(agent, source, storedSequence(statement, ""));
                removeArchived(statement);
                final List<Result> results = compare(connection, statement, sequence -> follow(agent, source, sequence));
                final boolean isDifferent = results.stream().anyMatch(result -> result.differentCount > 0);
                if (isReplacing && isDifferent) {
                    // The row lock on the checkpoint stops persistence, so that both sets of tables are at the same event.
                    connection.setAutoCommit(false);
                    follow(agent, source, storedSequence(statement, " for update"));
                    replace(statement, tables(statement));
                    connection.commit();
                    connection.setAutoCommit(true);
                    // Persistence caches balances that may have been replaced. It reconnects and reads them again.
                    statement.execute("select pg_terminate_backend(pid) from pg_stat_activity" +
                        " where datname = current_database() and application_name = '" + Persistence.APPLICATION_NAME + "'");
                }
                return results;
            } finally {
                agent.onClose();
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                    connection.setAutoCommit(true);
                }
                statement.execute("drop schema " + SCHEMA + " cascade");
            }
        }
    }

    private static void prepare(final Statement statement) throws SQLException {
        statement.execute("set client_min_messages = warning");
        statement.execute("drop schema if exists " + SCHEMA + " cascade");
        statement.execute("create schema " + SCHEMA);
        final List<String> byMonth =
            texts(statement, "select partrelid::regclass from pg_partitioned_table where partstrat = 'r'");
        final List<String> views = texts(statement, "select format('create view " + SCHEMA + ".%s as %s', v, pg_get_viewdef(v))" +
            " from unnest('{" + String.join(",", Layout.VIEWS) + "}'::regclass[]) v");
        statement.execute("set search_path = " + SCHEMA + ", public");
        for (final String table : WITH_ACCOUNTS) {
            createLike(statement, table, byMonth.contains(table));
        }
        statement.execute(String.join("", views));
        createLike(statement, "database_sizes", false);
        createLike(statement, CHECKPOINT, false);
        statement.execute("insert into " + CHECKPOINT + " values ('persistence', 0, 0, 0, 0, 0)");
        statement.execute("insert into accounts select * from public.accounts where account_id <= 0");
    }

    /** Publications and replicas leave out unlogged tables. A partitioned table has no rows itself. */
    private static void createLike(final Statement statement, final String table, final boolean isByMonth) throws SQLException {
        final String definition = SCHEMA + "." + table + " (like public." + table + " including all)";
        statement.execute(isByMonth ? "create table " + definition + " partition by range (timestamp_ns)"
            : "create unlogged table " + definition);
    }

    private void load(final Statement statement, final Path export) throws IOException, SQLException {
        DatabaseExport.load(statement, export, Stream.concat(WITH_ACCOUNTS.stream(), Stream.of(CHECKPOINT)).toList());
        if (number(statement, "select count(*) from " + CHECKPOINT + " e join public." + CHECKPOINT + " p" +
            " on e.epoch = p.epoch and e.event_sequence <= p.event_sequence") == 0) {
            throw new IllegalStateException("the export is of another exchange, or newer than the database. Nothing was " +
                "changed. ./bourse cluster restore --only postgres replaces the whole database by an export");
        }
        progress.accept("loaded " + export);
    }

    /** Adds the imported bars that the new tables lack. Imports are always older than all bars that were there. */
    private static void addImportedBars(final Statement statement) throws SQLException {
        statement.execute("select add_earlier_bars(instrument_id, 0, coalesce((select min(start_ms) - 1" +
            " from stored_klines k where k.instrument_id = i.instrument_id and bar_interval = '1m'), max(i.start_ms)))" +
            " from imported_klines i group by instrument_id");
    }

    private static void removeArchived(final Statement statement) throws SQLException {
        Retention.closeOpenBlocks(statement);
        for (final String startNs : texts(statement, "select start_ns from months m join public.months p using (start_ns)" +
            " where p.is_archived and not m.is_archived order by 1")) {
            statement.execute(("do $$ begin perform archive_choose_orders(month_start_ns(%1$s, 1), false);" +
                " perform archive_month(%1$s); perform update_partitions(); end $$").formatted(startNs));
        }
        for (final String startNs : texts(statement, "select start_ns from archived_days order by 1 desc limit 1")) {
            statement.execute("do $$ begin perform archive_choose_unfilled(%s + %s); perform archive_unfilled(); end $$"
                .formatted(startNs, Retention.DAY_NS));
        }
    }

    private static long storedSequence(final Statement statement, final String suffix) throws SQLException {
        return number(
            statement, "select event_sequence from public." + CHECKPOINT + " where consumer = 'persistence'" + suffix);
    }

    /** Lets the agent write all events up to {@code sequence}, which must end a command. */
    private void follow(final PersistenceAgent agent, final LimitedSource source, final long sequence) {
        source.limit = sequence;
        long reached = source.handedOver;
        long progressNs = System.nanoTime();
        long eventNs = progressNs;
        while (!agent.hasCommitted(sequence)) {
            final int work;
            try {
                work = agent.doWork();
            } catch (final AgentTerminationException ended) {
                throw refusal(ended.getCause());
            }
            final long nowNs = System.nanoTime();
            if (source.handedOver > reached || work > 0) {
                reached = source.handedOver;
                eventNs = nowNs;
            } else if (nowNs - eventNs > silenceNsMax) {
                throw new IllegalStateException("PostgreSQL has seen event " + sequence + ", the members have none after " +
                    reached + ": it is of another exchange, or ahead of this one. Nothing was changed. Restore members and " +
                    "PostgreSQL to the same point in time");
            } else {
                LockSupport.parkNanos(100_000);
            }
            if (nowNs - progressNs > PROGRESS_NS) {
                progressNs = nowNs;
                progress.accept(String.format(Locale.ROOT, "%,d of %,d events", source.handedOver, sequence));
            }
        }
    }

    private static IllegalStateException refusal(final Throwable cause) {
        return new IllegalStateException((cause instanceof EventsRemovedException ?
            "the members have removed the first events, see --event-history; begin with a recent export (--from), or " +
                "restore a backup of PostgreSQL" : "the events cannot be stored") +
            ". Nothing was changed: " + cause.getMessage(), cause);
    }

    /** Before the import, the users of an earlier release are in no event. */
    private static List<String> tables(final Statement statement) throws SQLException {
        return number(statement, "select count(opened) from " + SCHEMA + ".accounts_status") > 0 ? WITH_ACCOUNTS : TABLES;
    }

    /**
     * Compares a snapshot of the existing tables with the new ones at its event, while persistence keeps writing. That snapshot
     * is older than the last new rows, so a second connection reads those.
     */
    private List<Result> compare(final Connection connection, final Statement existing, final LongConsumer followTo)
        throws SQLException {
        final Map<String, Long> rowCounts = new LinkedHashMap<>();
        final Set<String> different = new HashSet<>();
        connection.setAutoCommit(false);
        existing.execute("set transaction isolation level repeatable read");
        followTo.accept(storedSequence(existing, ""));
        try (Connection second = postgres.openForLongWork("bourse-rebuild"); Statement rebuilt = second.createStatement()) {
            for (final String table : tables(rebuilt).stream().map(Layout::contentsOf).distinct().toList()) {
                rowCounts.put(table, number(rebuilt, "select count(*) from " + SCHEMA + "." + table));
                if (!texts(existing, DIGEST.formatted("public", table)).equals(texts(rebuilt, DIGEST.formatted(SCHEMA, table)))) {
                    different.add(table);
                    existing.execute("create unlogged table " + SCHEMA + ".former_" + table + " as table public." + table);
                }
                progress.accept(String.format(Locale.ROOT, "%s: %,d rows compared", table, rowCounts.get(table)));
            }
        }
        connection.commit();
        connection.setAutoCommit(true);
        final List<Result> results = new ArrayList<>();
        for (final Map.Entry<String, Long> table : rowCounts.entrySet()) {
            final String name = table.getKey();
            results.add(new Result(name, table.getValue(), different.contains(name) ? differentCount(existing, name) : 0));
        }
        return results;
    }

    private static long differentCount(final Statement statement, final String table) throws SQLException {
        final String surplus = "select count(*) from (table " + SCHEMA + ".%s except all table " + SCHEMA + ".%s) d";
        return Math.max(number(statement, surplus.formatted("former_" + table, table)),
            number(statement, surplus.formatted(table, "former_" + table)));
    }

    private void replace(final Statement statement, final List<String> tables) throws SQLException {
        statement.execute("set local search_path = public");
        statement.execute("set local " + AccountTable.WRITER + " = on");
        statement.execute("truncate public." + String.join(", public.", tables));
        for (final String table : tables) {
            statement.execute("insert into public." + table + " select * from " + SCHEMA + "." + table);
            statement.execute("select update_partitions()");
            progress.accept(table + ": replaced");
        }
    }

    /** An event source with a limit that can be raised. It confirms nothing, so it does not affect what the members keep. */
    private final class LimitedSource {
        private long limit;
        private long handedOver;

        private EventSource open(final EventCheckpoint from, final EventHandler handler) {
            handedOver = from.eventSequence();
            final EventSource source = opener.open(from, (buffer, offset, length, checkpoint) -> {
                handler.onEvent(buffer, offset, length, checkpoint);
                handedOver = checkpoint.eventSequence();
            });
            return new EventSource() {
                @Override
                public int poll(final int count) {
                    return source.poll((int) Math.min(count, limit - handedOver));
                }

                @Override
                public void close() {
                    source.close();
                }
            };
        }
    }
}
