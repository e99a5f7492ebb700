package io.bourse.benchmarks;

import io.bourse.persistence.admin.DatabaseExport;
import io.bourse.persistence.admin.GeneratedHistory;
import io.bourse.persistence.admin.HistoryQueries;
import io.bourse.persistence.admin.StoredState;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.write.GeneratedOrders;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;

/** Measures the duration of the API queries on a generated history of any size, and its disk space. */
@Command(
    name = "history", mixinStandardHelpOptions = true,
    description = "Fill a separate PostgreSQL with a year of generated history (three ledger entries per trade), and measure " +
        "each query of the APIs. 10 million trades need about 20 GB of disk.")
final class HistoryCommand implements Callable<Integer> {
    private static final String USER = "postgres";
    private static final double NS_PER_MS = 1e6;
    private static final long MEBIBYTE = 1 << 20;
    private static final int ROUNDS = 5;

    @Option(names = "--trades", defaultValue = "10000000", description = "Default: ${DEFAULT-VALUE}.")
    private long trades;

    @Option(names = "--accounts", description = "Default: one for each 1,000 trades.")
    private long accounts;

    @Option(names = "--maker-orders", defaultValue = "100000",
        description = "Unfilled orders of one market maker, which are stored in blocks. Default: ${DEFAULT-VALUE}.")
    private long makerOrders;

    @Option(names = "--runs", defaultValue = "200",
        description = "Runs of each query in each of " + ROUNDS + " rounds; a tenth as many for bars. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(names = "--data", paramLabel = "DIR", description = "Folder in which to keep the database for later runs. Default: " +
        "a temporary folder")
    private Path data;

    @Option(names = "--backup", description = "Measures a full and an incremental backup of the database and its restore, " +
        "instead of the queries. Needs twice the disk space.")
    private boolean isBackup;

    @Spec
    private CommandSpec spec;

    private PrintWriter out;
    private long beginNs;

    @Override
    public Integer call() throws IOException, SQLException {
        if (trades < 1_000 || runs < 10) {
            throw new BenchException("--trades must be 1000 or more, --runs 10 or more");
        }
        if (makerOrders < 1_000) {
            throw new BenchException("--maker-orders must be 1000 or more");
        }
        out = spec.commandLine().getOut();
        beginNs = System.nanoTime();
        final Path folder = data == null ? Files.createTempDirectory("bourse-history-") : data.toAbsolutePath();
        try (EmbeddedPostgres server = start(folder)) {
            final GeneratedHistory past = accounts > 0 ? GeneratedHistory.of(trades, accounts) : GeneratedHistory.of(trades);
            final String url = server.getJdbcUrl(USER, "postgres");
            fill(past, url);
            step("PostgreSQL runs and its tables are ready");
            sizes(url);
            if (isBackup) {
                backUpAndRestore(Postgres.of(url, USER, null), Postgres.of(server.getJdbcUrl(USER, "restored"), USER, null));
            } else {
                measure(past, url);
            }
        } finally {
            if (data == null) {
                IoUtil.delete(folder.toFile(), true);
            }
        }
        return 0;
    }

    /** Starts PostgreSQL with the same durability and memory settings as {@code ./bourse up}. */
    private static EmbeddedPostgres start(final Path folder) throws IOException {
        return EmbeddedPostgres.builder()
            .setDataDirectory(folder)
            .setCleanDataDirectory(false)
            .setOverrideWorkingDirectory(new File(
                System.getProperty("java.io.tmpdir"), "bourse-embedded-postgres-" + System.getProperty("user.name")))
            .setServerConfig("dynamic_shared_memory_type", "mmap")
            .setServerConfig("shared_buffers", "128MB")
            .setServerConfig("max_wal_size", "2GB")
            .setServerConfig("fsync", "on")
            .setServerConfig("synchronous_commit", "on")
            .setServerConfig("full_page_writes", "on")
            .start();
    }

    private void fill(final GeneratedHistory past, final String url) throws SQLException {
        GeneratedHistory.createTables(url, USER, null);
        try (Connection connection = DriverManager.getConnection(url, USER, "");
            Statement statement = connection.createStatement()) {
            final long there = number(statement, "select coalesce(max(trade_id), 0) from trades");
            if (there == 0) {
                past.fill(connection, this::step);
            } else if (there != trades) {
                throw new BenchException("the database in " + data + " has " + there + " trades: say --trades " + there +
                    ", or take another folder");
            }
            final GeneratedOrders maker = past.maker(makerOrders);
            final long lastId = number(statement, "select coalesce(max(last_id), 0) from all_order_blocks");
            if (lastId == 0) {
                maker.fill(connection, this::step);
                statement.execute("vacuum analyze");
            } else if (lastId != maker.firstId() + makerOrders - 1) {
                throw new BenchException("the database in " + data + " needs --maker-orders " + (lastId + 1 - maker.firstId()));
            }
        }
    }

    private void sizes(final String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, USER, "");
            Statement statement = connection.createStatement();
            ResultSet rows = statement.executeQuery("select coalesce(parent.relname, c.relname), sum(c.reltuples)::bigint," +
                " sum(pg_table_size(c.oid))::bigint, sum(pg_indexes_size(c.oid))::bigint from pg_class c" +
                " left join pg_inherits i on i.inhrelid = c.oid left join pg_class parent on parent.oid = i.inhparent" +
                " where c.relkind = 'r' and c.relnamespace = 'public'::regnamespace group by 1 having sum(c.reltuples) > 1000" +
                " order by 3 desc")) {
            out.printf("%n%-20s %14s %12s %12s %22s%n", "table", "rows", "MiB", "indexes MiB", "MiB per million trades");
            while (rows.next()) {
                final double table = (double) rows.getLong(3) / MEBIBYTE;
                final double indexes = (double) rows.getLong(4) / MEBIBYTE;
                out.printf(Locale.ROOT, "%-20s %,14d %,12.0f %,12.0f %,22.0f%n", rows.getString(1), rows.getLong(2), table,
                    indexes, (table + indexes) * 1e6 / trades);
            }
        }
    }

    private void measure(final GeneratedHistory past, final String url) throws IOException, SQLException {
        out.printf("%n%-28s %8s %9s %9s %16s%n", "query", "runs", "p50 ms", "p99 ms", "p99 ms, quietest");
        try (History history = History.connect(url, USER, null);
            Overview overview = new Overview(Postgres.of(url, USER, null))) {
            final Map<String, Runnable> queries = HistoryQueries.of(history, past, new Random(1));
            queries.putAll(HistoryQueries.ofBackOffice(history, overview, past, new Random(1)));
            queries.putAll(HistoryQueries.ofMaker(history, past.maker(makerOrders), new Random(1)));
            final Map<String, long[][]> times = new LinkedHashMap<>();
            // Other load on the machine disturbs some rounds and not others. The first round is a warm-up.
            for (int round = -1; round < ROUNDS; round++) {
                for (final Map.Entry<String, Runnable> query : queries.entrySet()) {
                    final long[] each =
                        new long[query.getKey().matches("(klines|page|statement).*") ? Math.max(10, runs / 10) : runs];
                    for (int i = 0; i < each.length; i++) {
                        final long begin = System.nanoTime();
                        query.getValue().run();
                        each[i] = System.nanoTime() - begin;
                    }
                    Arrays.sort(each);
                    if (round >= 0) {
                        times.computeIfAbsent(query.getKey(), name -> new long[ROUNDS][])[round] = each;
                    }
                }
            }
            times.forEach((name, rounds) -> {
                final double[] medians = percentiles(rounds, 0.5);
                final double[] slow = percentiles(rounds, 0.99);
                out.printf(Locale.ROOT, "%-28s %8d %9.2f %9.2f %16.2f%n", name, ROUNDS * rounds[0].length, medians[ROUNDS / 2],
                    slow[ROUNDS / 2], slow[0]);
            });
        }
        final long begin = System.nanoTime();
        StoredState.read(Postgres.of(url, USER, null));
        out.printf(Locale.ROOT, "%nall tables read and compared, as reconcile does: %.1f s%n", (System.nanoTime() - begin) / 1e9);
    }

    private void backUpAndRestore(final Postgres source, final Postgres target) throws IOException, SQLException {
        final Path folder = Files.createTempDirectory("bourse-history-backup-");
        final Path full = folder.resolve("postgres.zip");
        final Path users = folder.resolve("users.zip");
        try (Connection connection = DriverManager.getConnection(source.url(), USER, "");
            Statement statement = connection.createStatement()) {
            statement.execute("drop database if exists restored");
            statement.execute("create database restored");
            beginNs = System.nanoTime();
            DatabaseExport.write(source, full);
            step("full backup, " + Files.size(full) / MEBIBYTE + " MiB");
            beginNs = System.nanoTime();
            DatabaseExport.writeHeader(source, users);
            step("incremental backup");
            beginNs = System.nanoTime();
            DatabaseExport.verify(full);
            DatabaseExport.restore(target, full, users);
            step("restore");
            statement.execute("drop database restored");
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** Returns the percentile of each round, in ms, sorted. */
    private static double[] percentiles(final long[][] rounds, final double fraction) {
        return Arrays.stream(rounds).mapToDouble(each -> each[(int) (each.length * fraction)] / NS_PER_MS).sorted().toArray();
    }

    private void step(final String text) {
        out.printf(Locale.ROOT, "%7.1f s  %s%n", (System.nanoTime() - beginNs) / 1e9, text);
    }

    private static long number(final Statement statement, final String sql) throws SQLException {
        try (ResultSet rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }
}
