package io.bourse.persistence.admin;

import io.bourse.config.FileSync;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static io.bourse.persistence.database.Postgres.texts;

/**
 * Moves history out of PostgreSQL into Parquet files: whole months, or the unfilled orders of days. Totals stay, so that balances
 * still equal the sum of the ledger, and so do the keys that tell an archived order from an unknown one. Persistence may keep
 * running.
 */
public final class Retention {
    /** Highest number of months to keep. */
    public static final int MONTHS_MAX = 1_200;
    /** Highest number of days to keep. */
    public static final int DAYS_MAX = 36_500;

    static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    /** Queries wait behind a drop that waits for a long reader. */
    static final int LOCK_WAIT_MS_MAX = 2_000;

    private Retention() {
    }

    /**
     * Archives each month in one transaction, oldest first, after its files are on disk. May be repeated after any failure.
     *
     * @param keptMonths complete months to keep before the current one, 1 to {@link #MONTHS_MAX}
     * @param archive    gets the files {@code EPOCH/YYYY-MM/TABLE.parquet}; the epoch identifies the exchange
     * @return the number of archived months
     * @throws IllegalArgumentException if the number of months is out of range
     * @throws IllegalStateException    if a rebuild or another archiving runs
     */
    public static int apply(final Postgres postgres, final int keptMonths, final Path archive, final Consumer<String> progress)
        throws IOException, SQLException {
        if (keptMonths < 1 || keptMonths > MONTHS_MAX) {
            throw new IllegalArgumentException("the months to keep must be 1 to " + MONTHS_MAX + ", not " + keptMonths);
        }
        try (Connection connection = postgres.openForLongWork("bourse-archive");
            Statement statement = connection.createStatement()) {
            Rebuild.lock(statement);
            final List<String> months = texts(statement, "select start_ns from months, consumer_checkpoint" +
                " where not is_archived and start_ns < month_start_ns(complete_until_ns, -" + keptMonths + ") order by 1");
            if (!months.isEmpty()) {
                closeOpenBlocks(statement);
            }
            connection.setAutoCommit(false);
            for (final String startNs : months) {
                final String endNs = "month_start_ns(" + startNs + ", 1)";
                statement.execute("select archive_choose_orders(" + endNs + ", false)");
                final Map<String, String> sources = new HashMap<>();
                for (final String parent : texts(statement, "select distinct parent from month_partitions()")) {
                    sources.put(Layout.contentsOf(parent), Layout.contentsOf(parent) + " where timestamp_ns < " + endNs);
                }
                write(statement, sources, archive, YearMonth.from(dayOf(Long.parseLong(startNs))), progress);
                statement.execute("select archive_order_keys(); select archive_month(" + startNs + ")");
                // Persistence locks the checkpoint before any table. The same order avoids a deadlock.
                statement.execute("select 1 from consumer_checkpoint for update");
                statement.execute("set local lock_timeout = " + LOCK_WAIT_MS_MAX);
                statement.execute("select update_partitions()");
                connection.commit();
            }
            return months.size();
        }
    }

    /**
     * Archives the orders that ended without a trade, with their amendments and reservations. It works and fails like
     * {@link #apply}, but for days, and returns the number of those that had such orders.
     *
     * @param keptDays complete days to keep before the current one, 1 to {@link #DAYS_MAX}
     * @param archive  gets the files {@code EPOCH/YYYY-MM-DD/TABLE.parquet}
     */
    public static int applyToUnfilled(
        final Postgres postgres, final int keptDays, final Path archive, final Consumer<String> progress)
        throws IOException, SQLException {
        requireDays(keptDays);
        try (Connection connection = postgres.openForLongWork("bourse-archive");
            Statement statement = connection.createStatement()) {
            Rebuild.lock(statement);
            final long today = Postgres.number(statement, "select complete_until_ns from consumer_checkpoint") / DAY_NS;
            closeOpenBlocks(statement);
            final List<String> days = texts(statement, "select distinct updated_ns / " + DAY_NS + " from archivable_orders(" +
                (today - keptDays) * DAY_NS + ") where executed_lots = 0 order by 1");
            connection.setAutoCommit(false);
            for (final String day : days) {
                final long startNs = Long.parseLong(day) * DAY_NS;
                // A day that is archived already fails here, before its files are replaced.
                statement.execute("insert into archived_days values (" + startNs + ")");
                statement.execute("select archive_choose_unfilled(" + (startNs + DAY_NS) + ")");
                write(statement, Map.of("ledger_entries", "leaving_ledger_entries", "order_amendments",
                    "leaving_order_amendments"), archive, dayOf(startNs), progress);
                statement.execute("select archive_order_keys(); select archive_unfilled()");
                connection.commit();
            }
            return days.size();
        }
    }

    /** Throws {@link IllegalArgumentException} if the number is out of range. */
    public static void requireDays(final int keptDays) {
        if (keptDays < 1 || keptDays > DAYS_MAX) {
            throw new IllegalArgumentException("the days to keep must be 1 to " + DAYS_MAX + ", not " + keptDays);
        }
    }

    /** Moves the open blocks to their tables, so that persistence will not write an archived record again. */
    static void closeOpenBlocks(final Statement statement) throws SQLException {
        statement.execute(
            "do $$ begin perform from consumer_checkpoint for update; perform claim_open_blocks(gen_random_uuid()); end $$");
    }

    /** Writes the chosen orders, the other sources by the names of their files, and the definitions that give their units. */
    private static void write(
        final Statement statement, final Map<String, String> others, final Path archive, final Temporal period,
        final Consumer<String> progress) throws IOException, SQLException {
        final Path root = archive.resolve(texts(statement, "select to_hex(epoch) from consumer_checkpoint").getFirst());
        final Path folder = Files.createDirectories(root.resolve(period.toString()));
        final Map<String, String> sources = new TreeMap<>(others);
        sources.putAll(Map.of("assets", "assets", "instruments", "instruments", "orders", "leaving_orders"));
        for (final Map.Entry<String, String> source : sources.entrySet()) {
            final Path file = folder.resolve(source.getKey() + ".parquet");
            final long rowCount =
                ParquetFile.write(statement.getConnection(), "select * from " + source.getValue(), _ -> 0, file, () -> { });
            FileSync.sync(file);
            progress.accept(String.format(Locale.ROOT, "%s: %,d rows", file, rowCount));
        }
        for (final Path parent : List.of(folder, root, archive, archive.resolve(".."))) {
            FileSync.sync(parent);
        }
    }

    private static LocalDate dayOf(final long timeNs) {
        return LocalDate.ofEpochDay(timeNs / DAY_NS);
    }
}
