package io.bourse.persistence.admin;

import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.write.GeneratedOrders;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

import static io.bourse.persistence.database.Postgres.texts;

/**
 * Generated history of one year, of any size, for measuring queries: bars, and for each trade one order and three ledger
 * entries. A few accounts trade much and many trade little. The distribution is realistic, but balances and sums are not
 * consistent.
 *
 * @param trades        number of trades
 * @param accounts      number of accounts, with ids from 1; lower ids are more active
 * @param instruments   number of instruments, with ids from 1; lower ids are traded more
 * @param beginNs       start, in ns since 1970
 */
public record GeneratedHistory(long trades, long accounts, int instruments, long beginNs) {
    private static final long YEAR_NS = 365L * 24 * 3600 * 1_000_000_000;
    /** 2025-01-01. */
    private static final long BEGIN_NS = 1_735_689_600_000_000_000L;
    private static final int INSTRUMENTS = 4;
    private static final long TRADES_PER_ACCOUNT = 1_000;
    private static final long ACCOUNTS_MIN = 100;
    private static final long STEP_TRADES = 500_000;

    /** Returns a history with this number of trades, starting on 2025-01-01. */
    public static GeneratedHistory of(final long trades) {
        return of(trades, Math.max(ACCOUNTS_MIN, trades / TRADES_PER_ACCOUNT));
    }

    /** Returns such a history with a given number of accounts. Each has a balance. */
    public static GeneratedHistory of(final long trades, final long accounts) {
        return new GeneratedHistory(trades, accounts, INSTRUMENTS, BEGIN_NS);
    }

    /** Time of a trade, and of the order with the same number, in ns since 1970. */
    public long timeNs(final long tradeId) {
        return beginNs + tradeId * (YEAR_NS / trades);
    }

    /** A market maker that enters so many orders after this history. */
    public GeneratedOrders maker(final long orderCount) {
        return new GeneratedOrders(accounts, 4 * trades, orderCount, timeNs(trades + 1));
    }

    /** Maps a random number from 0 to 1 to an account. Accounts with low ids are more likely. */
    public long accountOf(final double random) {
        return 1 + (long) (accounts * random * random * random);
    }

    /**
     * Fills an empty database that {@link Persistence} or {@link #createTables} has prepared.
     *
     * @param connection with autocommit
     * @param progress   receives progress messages
     * @throws IllegalStateException if the database already contains orders
     */
    public void fill(final Connection connection, final Consumer<String> progress) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!texts(statement, "select order_id::text from orders limit 1").isEmpty()) {
                throw new IllegalStateException("the database has orders already; generated history requires an empty database");
            }
            statement.execute("set synchronous_commit = off");
            statement.execute("set work_mem = '128MB'");
            definitions(statement);
            final List<String> indexes = LargeIndexes.drop(statement);
            for (long from = 1; from <= trades; from += STEP_TRADES) {
                final long to = Math.min(trades, from + STEP_TRADES - 1);
                rows(statement, from, to);
                progress.accept(String.format(Locale.ROOT, "%,d of %,d trades, %,d ledger entries", to, trades, 3 * to));
            }
            for (final String index : indexes) {
                statement.execute(index);
                progress.accept(index.replaceAll("(?s) USING.*| ADD", ""));
            }
            statement.execute("insert into balances select account_id, asset_id, 1000, 0, max(event_sequence)" +
                " from ledger_entries group by account_id, asset_id");
            statement.execute("insert into balances select account_id, 1, 1000, 0, 0 from accounts on conflict do nothing");
            bars(statement, progress);
            statement.execute("select add_market_days(instrument_id, 0, 0) from instruments");
            statement.execute("vacuum analyze");
            progress.accept("vacuum and statistics");
        }
    }

    /** Creates the tables of this version in an empty database. */
    public static void createTables(final String url, final String user, final String password) {
        Migrations.run(new Postgres(url, user, password));
    }

    private void definitions(final Statement statement) throws SQLException {
        statement.execute("insert into months select month_start_ns(" + beginNs + ", g) from generate_series(0, 12) g");
        statement.execute("select update_partitions()");
        statement.execute("insert into assets select g, 'A' || g, 6, 0 from generate_series(1, " + (instruments + 1) + ") g");
        statement.execute("insert into instruments select g, 'A' || g + 1 || '_A1', g + 1, 1, 1, 1, 1, 1, 1000000, 1000000, 1," +
            " 1000000000, 0, 0, 0, 'TRADING', 0 from generate_series(1, " + instruments + ") g");
        statement.execute("insert into accounts (account_id, external_id, created_ns)" +
            " select g, md5(g::text)::uuid, 0 from generate_series(1, " + accounts + ") g");
        statement.execute("set " + AccountTable.WRITER + " = on");
        statement.execute(
            "insert into users (user_id, username, username_key, account_id, role, demo) select md5(g::text)::uuid," +
            " 'u' || g, 'u' || g, g, 'USER', false from generate_series(1, " + accounts + ") g");
        statement.execute("insert into transfers (event_sequence, kind, idempotency_id, account_id, asset_id, amount, status," +
            " requested_ns, finished_ns) select g, 'DEPOSIT', md5(g::text)::uuid, g, 1, 1000, 'SETTLED', " + beginNs + ", " +
            beginNs + " from generate_series(1, " + accounts + ") g");
    }

    private void rows(final Statement statement, final long from, final long to) throws SQLException {
        // Pseudo-random numbers derived from the order number, so that account and price are reproducible.
        final String random = "((hashint8extended(%s, %d) & 1048575) / 1048576.0)";
        final String account = "(1 + floor(" + accounts + " * power(" + random + ", 3)))::bigint";
        final String instrument = "case when g % 10 < 5 then 1 else least(" + instruments + ", g % 10 - 3) end";
        final String time = "(" + beginNs + " + g * " + YEAR_NS / trades + ")";
        final String price = "(15000 + 3000 * sin(g * 20.0 / " + trades + ") + 100 * " + random.formatted("g", 3) + ")::bigint";
        final String series = " from generate_series(" + from + "::bigint, " + to + ") g";
        // The maker order is one of the last thousand or so in the same instrument.
        final String maker = "greatest(g % 10 + 1, g - 10 * (1 + floor(100 * " + random.formatted("g", 2) + ")::bigint))";
        final String taker = account.formatted("g", 1);
        final String makerAccount = account.formatted(maker, 1);
        statement.execute("insert into order_rows (order_id, account_id, instrument_id, client_order_id, side, order_type," +
            " time_in_force, price_ticks, quantity_lots, quote_amount, executed_lots, executed_quote, status, timestamp_ns," +
            " updated_ns) select g, " + taker + ", " + instrument + ", case when g % 2 = 0 then 'order-' || g end, 'BUY'," +
            " 'LIMIT', 'GTC', " + price + ", 10, 0, 10, 150000, 'FILLED', " + time + ", " + time + " + 3600000000000" + series);
        statement.execute("insert into trades select " + instrument + ", g, 3 * g, " + price + ", 10, 150000, " + maker +
            ", g, " + makerAccount + ", " + taker + ", 1, 1, 'BUY', " + time + series);
        for (int entry = 0; entry < 3; entry++) {
            statement.execute("insert into ledger_singles select 3 * g + " + entry + ", " + (entry == 2 ? makerAccount : taker) +
                ", " + (entry == 1 ? "1 + " + instrument : "1") + ", 1, 0, 1000, 0, 'TRADE', g, " + instrument + ", " + time +
                series);
        }
    }

    private void bars(final Statement statement, final Consumer<String> progress) throws SQLException {
        statement.execute("insert into stored_klines" +
            " select instrument_id, '1s', timestamp_ns / 1000000000 * 1000, min(price_ticks)," +
            " max(price_ticks), min(price_ticks), max(price_ticks), sum(quantity_lots), sum(quote_amount), count(*)," +
            " sum(quantity_lots), sum(quote_amount), max(trade_id)" +
            " from trades group by instrument_id, timestamp_ns / 1000000000 order by 1, 3");
        progress.accept("bars of 1s");
        statement.execute("select make_bars('1s', '1m')");
        statement.execute("select make_longer_bars()");
        progress.accept("bars of every longer interval");
    }
}
