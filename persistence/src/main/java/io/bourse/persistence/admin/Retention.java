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
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import static io.bourse.persistence.database.Postgres.texts;

/**
 * Moves old months out of PostgreSQL into Parquet files: trades, ledger entries, amendments and ended orders. Their totals
 * stay, so that balances still equal the sum of the ledger. Persistence may keep running.
 */
public final class Retention {
    /** Highest number of months to keep. */
    public static final int MONTHS_MAX = 1_200;

    /** Queries wait behind a drop that waits for a long reader. */
    private static final int LOCK_WAIT_MS_MAX = 2_000;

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
            connection.setAutoCommit(false);
            final Path root = archive.resolve(texts(statement, "select to_hex(epoch) from consumer_checkpoint").getFirst());
            final List<String> months = texts(statement, "select start_ns from months, consumer_checkpoint" +
                " where not is_archived and start_ns < month_start_ns(complete_until_ns, -" + keptMonths + ") order by 1");
            for (final String startNs : months) {
                final Path folder = root.resolve(
                    YearMonth.from(Instant.ofEpochSecond(0, Long.parseLong(startNs)).atOffset(ZoneOffset.UTC)).toString());
                write(statement, startNs, Files.createDirectories(folder), progress);
                for (final Path parent : List.of(folder, root, archive, archive.resolve(".."))) {
                    FileSync.sync(parent);
                }
                statement.execute("select archive_month(" + startNs + ")");
                // Persistence locks the checkpoint before any table. The same order avoids a deadlock.
                statement.execute("select 1 from consumer_checkpoint for update");
                statement.execute("set local lock_timeout = " + LOCK_WAIT_MS_MAX);
                statement.execute("select update_partitions()");
                connection.commit();
            }
            return months.size();
        }
    }

    private static void write(final Statement statement, final String startNs, final Path folder, final Consumer<String> progress)
        throws IOException, SQLException {
        // The definitions give the units of the other files.
        final Map<String, String> conditions = new TreeMap<>(Map.of("assets", "true", "instruments", "true",
            "orders", "order_id in (select * from archivable_orders(" + startNs + "))"));
        for (final String table : texts(statement, "select distinct parent from month_partitions()")) {
            conditions.put(Layout.contentsOf(table), "timestamp_ns < month_start_ns(" + startNs + ", 1)");
        }
        for (final Map.Entry<String, String> table : conditions.entrySet()) {
            final Path file = folder.resolve(table.getKey() + ".parquet");
            final long rowCount = ParquetFile.write(
                statement.getConnection(), "select * from " + table.getKey() + " where " + table.getValue(), file, () -> { });
            FileSync.sync(file);
            progress.accept(String.format(Locale.ROOT, "%s: %,d rows", file, rowCount));
        }
    }
}
