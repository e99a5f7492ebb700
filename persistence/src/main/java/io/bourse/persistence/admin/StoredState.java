package io.bourse.persistence.admin;

import io.bourse.accounts.data.Row;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.Consistency;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record3;
import org.jooq.ResultQuery;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.bourse.persistence.jooq.Tables.ARCHIVED_TRADES;
import static io.bourse.persistence.jooq.Tables.ASSETS;
import static io.bourse.persistence.jooq.Tables.BALANCES;
import static io.bourse.persistence.jooq.Tables.FUTURES_ENTRIES;
import static io.bourse.persistence.jooq.Tables.FUTURES_WALLETS;
import static io.bourse.persistence.jooq.Tables.MONTHS;
import static io.bourse.persistence.jooq.Tables.POSITIONS;
import static io.bourse.persistence.jooq.Tables.TRADES;
import static io.bourse.persistence.jooq.Tables.UNSEALED_ORDERS;
import static io.bourse.persistence.jooq.Tables.WALLET_STATEMENTS;
import static io.bourse.persistence.jooq.enums.OrderStatus.NEW;
import static io.bourse.persistence.jooq.enums.OrderStatus.PARTIALLY_FILLED;

/**
 * The data in PostgreSQL that the engine also holds, at one event, for comparison.
 *
 * @param consistency consistency of the tables, with the event sequence
 * @param balances    non-zero balances; columns: account, asset, available, locked; sorted by account and asset
 * @param openOrders  open orders; columns: order, account, instrument, price, quantity and executed lots; sorted by order
 * @param trades      by instrument id
 * @param statements  the newest of each wallet, with the decimals of its asset
 */
public record StoredState(
    Consistency consistency, Columns balances, Columns openOrders, Map<Integer, Trades> trades,
    Map<Row.Statement, Integer> statements, Futures futures) {
    private static final int FETCH_ROWS = 10_000;
    private static final int PARALLEL_WORKERS = 2;

    /** Number of trades of an instrument, and the id of the newest. */
    public record Trades(long count, long lastTradeId) {
    }

    /** Rows of numbers, stored by column. */
    public static final class Columns {
        private long[][] columns;
        private int rowCount;

        private Columns(final int columnCount) {
            columns = new long[columnCount][FETCH_ROWS];
        }

        /** Number of rows. */
        public int rowCount() {
            return rowCount;
        }

        /** Returns a value; rows and columns are numbered from 0. */
        public long get(final int row, final int column) {
            return columns[column][row];
        }

        /** All values of a row. */
        public List<Long> row(final int row) {
            return Arrays.stream(columns).map(column -> column[row]).toList();
        }

        /** Returns the row with this value in the first column, by which the rows must be sorted; negative if there is none. */
        public int find(final long first) {
            return Arrays.binarySearch(columns[0], 0, rowCount, first);
        }

        private static Columns read(final ResultQuery<?> query) throws SQLException {
            try (ResultSet rows = query.fetchSize(FETCH_ROWS).fetchResultSet()) {
                final Columns result = new Columns(rows.getMetaData().getColumnCount());
                while (rows.next()) {
                    if (result.rowCount == result.columns[0].length) {
                        result.columns = Arrays.stream(result.columns)
                            .map(column -> Arrays.copyOf(column, 2 * column.length)).toArray(long[][]::new);
                    }
                    for (int i = 0; i < result.columns.length; i++) {
                        result.columns[i][result.rowCount] = rows.getLong(i + 1);
                    }
                    result.rowCount++;
                }
                return result;
            }
        }
    }

    /** Reads every table once in one database snapshot. Persistence may keep writing. */
    public static StoredState read(final Postgres postgres) throws SQLException {
        try (Connection connection = postgres.openForLongWork("bourse-reconcile")) {
            Postgres.beginSnapshot(connection);
            final DSLContext dsl = Postgres.dsl(connection);
            dsl.setLocal(DSL.name("max_parallel_workers_per_gather"), DSL.val(PARALLEL_WORKERS)).execute();
            final Columns balances = Columns.read(dsl
                .select(BALANCES.ACCOUNT_ID, BALANCES.ASSET_ID, BALANCES.AVAILABLE, BALANCES.LOCKED)
                .from(BALANCES)
                .where(BALANCES.AVAILABLE.ne(0L).or(BALANCES.LOCKED.ne(0L)))
                .orderBy(BALANCES.ACCOUNT_ID, BALANCES.ASSET_ID));
            final Columns openOrders = Columns.read(dsl
                .select(UNSEALED_ORDERS.ORDER_ID, UNSEALED_ORDERS.ACCOUNT_ID, UNSEALED_ORDERS.INSTRUMENT_ID,
                    UNSEALED_ORDERS.PRICE_TICKS, UNSEALED_ORDERS.QUANTITY_LOTS, UNSEALED_ORDERS.EXECUTED_LOTS)
                .from(UNSEALED_ORDERS)
                .where(UNSEALED_ORDERS.STATUS.in(NEW, PARTIALLY_FILLED))
                .orderBy(UNSEALED_ORDERS.ORDER_ID));
            final Map<Integer, Trades> trades = new HashMap<>();
            for (final Record3<Integer, Integer, Long> row : dsl
                .select(TRADES.INSTRUMENT_ID, DSL.count(), DSL.max(TRADES.TRADE_ID))
                .from(TRADES).groupBy(TRADES.INSTRUMENT_ID).fetch()) {
                trades.put(row.value1(), new Trades(row.value2(), row.value3()));
            }
            dsl.fetch(ARCHIVED_TRADES).forEach(month -> trades.merge(
                month.getInstrumentId(), new Trades(month.getTradeCount(), month.getLastTradeId()),
                (one, other) -> new Trades(one.count + other.count, Math.max(one.lastTradeId, other.lastTradeId))));
            return new StoredState(Consistency.read(dsl), balances, openOrders, trades,
                dsl.select(WALLET_STATEMENTS.fields()).select(ASSETS.DECIMALS).from(WALLET_STATEMENTS)
                    .join(ASSETS).on(ASSETS.SYMBOL.eq(WALLET_STATEMENTS.ASSET))
                    .fetchMap(row -> AccountTable.read(Row.Statement.class, row), row -> row.get(ASSETS.DECIMALS, int.class)),
                futures(dsl));
        } catch (final DataAccessException failure) {
            throw Postgres.plain(failure);
        }
    }

    /**
     * The rows of the tables futures_wallets and positions that are not empty.
     *
     * @param booked account, asset and the sum of its futures ledger; null if a month of the ledger is archived
     */
    public record Futures(Columns wallets, Columns positions, Columns booked) {
    }

    private static Futures futures(final DSLContext dsl) throws SQLException {
        final Field<BigDecimal> booked = DSL.sum(FUTURES_ENTRIES.AMOUNT.minus(FUTURES_ENTRIES.FEE));
        return new Futures(
            Columns.read(dsl.selectFrom(FUTURES_WALLETS).where(FUTURES_WALLETS.BALANCE.ne(0L))),
            Columns.read(dsl.selectFrom(POSITIONS).where(POSITIONS.LOTS.ne(0L).or(POSITIONS.COST.ne(0L))
                .or(POSITIONS.ISOLATED_BALANCE.ne(0L)))),
            dsl.fetchExists(MONTHS, MONTHS.IS_ARCHIVED.isTrue()) ? null : Columns.read(dsl
                .select(FUTURES_ENTRIES.ACCOUNT_ID, FUTURES_ENTRIES.ASSET_ID, booked).from(FUTURES_ENTRIES)
                .groupBy(FUTURES_ENTRIES.ACCOUNT_ID, FUTURES_ENTRIES.ASSET_ID).having(booked.ne(BigDecimal.ZERO))));
    }
}
