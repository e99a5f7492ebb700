package io.bourse.persistence.admin;

import io.bourse.persistence.database.Postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;

/**
 * The part of an export's selection that {@link Retention} has moved out of the database.
 *
 * @param files   relative to the folder of the archive, oldest first
 * @param isWhole whether all of the selected time lies in archived months
 */
public record ArchivedRows(List<String> files, boolean isWhole) {
    private static final String FILES = """
        select to_hex(epoch) || to_char(ns_time(start_ns) at time zone 'UTC', pattern) || '%s.parquet'
        from consumer_checkpoint, (
            select start_ns, month_start_ns(start_ns, 1) as end_ns, '/YYYY-MM/' as pattern from months
            where is_archived and start_ns > 0
            union all
            select start_ns, start_ns + %d, '/YYYY-MM-DD/' from archived_days where %b) periods
        where start_ns < %s and end_ns > %s order by start_ns, end_ns desc""";
    private static final String IS_BEFORE_KEPT_MONTHS =
        "select count(*) from months where is_archived and month_start_ns(start_ns, 1) >= %s";

    /** Looks the selection up. Candles are never archived. */
    public static ArchivedRows of(final Postgres postgres, final Export.Selection selection) throws SQLException {
        final String table = switch (selection.kind()) {
            case ORDERS -> "orders";
            case TRADES -> "trades";
            case LEDGER -> "ledger_entries";
            case FUTURES -> "futures_entries";
            case BARS -> null;
        };
        if (table == null) {
            return new ArchivedRows(List.of(), false);
        }
        final boolean isArchivedByDay = selection.kind() == Export.Kind.ORDERS || selection.kind() == Export.Kind.LEDGER;
        final String fromNs = ns(selection.from(), "-infinity");
        final String toNs = ns(selection.to(), "infinity");
        try (Connection connection = postgres.open("bourse-export"); Statement statement = connection.createStatement()) {
            final List<String> files =
                Postgres.texts(statement, FILES.formatted(table, Retention.DAY_NS, isArchivedByDay, toNs, fromNs));
            final boolean endsInArchive = Postgres.number(statement, IS_BEFORE_KEPT_MONTHS.formatted(toNs)) > 0;
            return new ArchivedRows(files, endsInArchive && !files.isEmpty());
        }
    }

    private static String ns(final Instant time, final String otherwise) {
        return "time_ns('" + (time == null ? otherwise : time.toString()) + "')";
    }
}
