package io.bourse.persistence.admin;

import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.database.Postgres;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Exports orders, trades, ledger entries and bars as CSV or Parquet. Values are those of the SQL views: decimal
 * numbers, names, and times in UTC.
 */
public final class Export {
    private static final String CSV_COLUMNS = """
        select format(case when atttypid = 'text'::regtype
            then $$case when %%1$I ~ '[=+@-]'
                then regexp_replace(%%1$I, '(?<![^;\\t\\r\\n])(?=[\\s"]*[=+@-])', '''', 'g') else %%1$I end as %%1$I$$
            else '%%I' end,
            attname)
        from pg_attribute where attrelid = '%s'::regclass and attnum > 0 order by attnum""";

    /** The data to export. */
    public enum Kind {
        /** Orders, sorted by order id. */
        ORDERS("orders_view", "orders_between", "symbol", "time", "order_id"),
        /** Trades, sorted by market and trade id. */
        TRADES("trades_view", null, "symbol", "time", "symbol", "trade_id"),
        /** Ledger entries, sorted by event. Account -1 holds the assets outside the exchange. */
        LEDGER("ledger_view", "ledger_between", "instrument", "time", "event_sequence", "account_id"),
        /** The entries of the futures ledger, sorted by event. */
        FUTURES("futures_entries_view", null, "symbol", "time", "event_sequence"),
        /** Bars, sorted by market and start. */
        BARS("klines_view", null, "symbol", "start", "symbol", "start");

        private final String view;
        /** The function that skips the blocks of other times; null if the view has no blocks. */
        private final String between;
        private final String market;
        private final String time;
        private final List<String> order;

        Kind(final String view, final String between, final String market, final String time, final String... order) {
            this.view = view;
            this.between = between;
            this.market = market;
            this.time = time;
            this.order = List.of(order);
        }
    }

    /**
     * The rows to export.
     *
     * @param symbol   symbol of a market; null for all
     * @param from     inclusive; null for no bound
     * @param to       exclusive; null for no bound
     * @param interval interval of bars, such as 1m
     */
    public record Selection(Kind kind, String symbol, Instant from, Instant to, String interval) {
        /** Throws {@link IllegalArgumentException} for an unknown interval. */
        public Selection {
            if (kind == Kind.BARS) {
                KlineInterval.of(interval);
            }
        }
    }

    private Export() {
    }

    /**
     * Writes the selected rows as CSV with a header line, read in one database snapshot, and returns their number. Text that a
     * spreadsheet would calculate gets an apostrophe in front, also after a semicolon, tab or line break within a value.
     */
    public static long writeCsv(final Postgres postgres, final Selection selection, final OutputStream out)
        throws IOException, SQLException {
        try (Connection connection = postgres.openForLongWork("bourse-export");
            Statement statement = connection.createStatement()) {
            statement.execute("set timezone = 'UTC'");
            final String columns = String.join(", ", Postgres.texts(statement, CSV_COLUMNS.formatted(selection.kind.view)));
            return connection.unwrap(PGConnection.class).getCopyAPI().copyOut("copy (select " + columns + " from (" +
                query(connection, selection) + ") sorted) to stdout (format csv, header)", out);
        }
    }

    /** Writes the selected rows as a Parquet file, read in one database snapshot, and returns their number. */
    public static long writeParquet(
        final Postgres postgres, final Selection selection, final Path file, final Runnable onRow)
        throws IOException, SQLException {
        try (Connection connection = postgres.openForLongWork("bourse-export");
            Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            return ParquetFile.write(
                connection, query(connection, selection), DecimalPlaces.read(statement)::of, file, onRow);
        }
    }

    /** It is plain text, because loading jOOQ would take longer than a small export. */
    private static String query(final Connection connection, final Selection selection) throws SQLException {
        final Kind kind = selection.kind;
        final PGConnection escaping = connection.unwrap(PGConnection.class);
        final List<String> wanted = new ArrayList<>(List.of("true"));
        if (selection.symbol != null) {
            wanted.add(kind.market + " = '" + escaping.escapeLiteral(selection.symbol) + "'");
        }
        if (selection.from != null) {
            wanted.add(kind.time + " >= " + bound(selection.from, ""));
        }
        if (selection.to != null) {
            wanted.add(kind.time + " < " + bound(selection.to, ""));
        }
        if (kind == Kind.BARS) {
            wanted.add("bar_interval = '" + escaping.escapeLiteral(selection.interval) + "'");
        }
        return "select * from " + source(selection) + " where " + String.join(" and ", wanted) + " order by " +
            String.join(", ", kind.order);
    }

    private static String source(final Selection selection) {
        final boolean isWhole = selection.from == null && selection.to == null;
        if (isWhole || selection.kind.between == null) {
            return selection.kind.view;
        }
        return selection.kind.between + "(" + bound(selection.from, "-infinity") + ", " + bound(selection.to, "infinity") + ")";
    }

    private static String bound(final Instant time, final String otherwise) {
        return "'" + (time == null ? otherwise : time) + "'::timestamptz";
    }
}
