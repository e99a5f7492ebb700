package io.bourse.persistence.admin;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.jooq.tables.records.InstrumentsRecord;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.write.CopyRows;
import io.bourse.schema.InstrumentState;
import org.jooq.DSLContext;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static io.bourse.persistence.jooq.Tables.ASSETS;
import static io.bourse.persistence.jooq.Tables.IMPORTED_KLINES;
import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;
import static io.bourse.persistence.jooq.Tables.STORED_KLINES;

/**
 * Imported bars from before the first trade of a market, for an exchange that moves here and for demonstrations. They have no
 * trades, and no other table refers to them.
 */
public final class PastBars {
    private static final int ROWS_PER_WRITE = 10_000;

    /**
     * A bar of one minute, or of a longer interval that is stored at its first minute.
     *
     * @param startMs start in ms since 1970, a multiple of one minute
     */
    public record Bar(long startMs, long openTicks, long highTicks, long lowTicks, long closeTicks, long volumeLots) {
        private KlineRow priced(final long quoteUnitsPerTickLot) {
            return new KlineRow(startMs, 0, openTicks, highTicks, lowTicks, closeTicks, volumeLots,
                Math.multiplyExact(Math.multiplyExact(closeTicks, volumeLots), quoteUnitsPerTickLot), 1);
        }
    }

    private final CopyRows rows = new CopyRows(
        IMPORTED_KLINES.INSTRUMENT_ID, IMPORTED_KLINES.START_MS, IMPORTED_KLINES.OPEN_TICKS, IMPORTED_KLINES.HIGH_TICKS,
        IMPORTED_KLINES.LOW_TICKS, IMPORTED_KLINES.CLOSE_TICKS, IMPORTED_KLINES.VOLUME_LOTS, IMPORTED_KLINES.QUOTE_VOLUME,
        IMPORTED_KLINES.TRADE_COUNT);
    private final Connection connection;
    private final int instrumentId;
    private long firstMs = Long.MAX_VALUE;
    private long lastMs;

    private PastBars(final Connection connection, final int instrumentId) {
        this.connection = connection;
        this.instrumentId = instrumentId;
    }

    /**
     * Stores all bars, or none if the market already has bars.
     *
     * @param bars ordered by time
     * @return whether the market has bars now; false if {@link Persistence} has not stored the market yet
     * @throws IOException if the password file cannot be read
     */
    public static boolean insert(
        final String url, final String user, final Path passwordFile, final String symbol, final List<Bar> bars)
        throws IOException, SQLException {
        try (Connection connection = Postgres.of(url, user, passwordFile).openForLongWork("bourse-past-bars")) {
            connection.setAutoCommit(false);
            final DSLContext dsl = Postgres.dsl(connection);
            final Instrument market = market(dsl, symbol);
            if (market == null) {
                return false;
            }
            if (!dsl.fetchExists(STORED_KLINES, STORED_KLINES.INSTRUMENT_ID.eq(market.instrumentId()))) {
                store(connection, market.instrumentId(),
                    bars.stream().map(bar -> bar.priced(market.quoteUnitsPerTickLot())).toList());
            }
            connection.commit();
            return true;
        }
    }

    /** The bars of an import, in any order. */
    public interface Source {
        /**
         * Passes each bar to the store, and no two with one start. Whatever it throws ends the import without a change.
         *
         * @param endMs no bar may end later
         * @param why   the reason of that limit
         */
        void read(Instrument market, long endMs, String why, Consumer<KlineRow> store);
    }

    /**
     * Imports bars of one market that are older than all that it has: all of them, or none.
     *
     * @throws IllegalArgumentException if the market is unknown
     */
    public static void importAll(final Postgres postgres, final String symbol, final Source source) throws SQLException {
        change(postgres, symbol, (connection, market) -> {
            final DSLContext dsl = Postgres.dsl(connection);
            // Read first: every trade that is not in the bars yet is newer than this.
            final long completeUntilMs = TimeUnit.NANOSECONDS.toMillis(CheckpointTable.row(dsl).getCompleteUntilNs());
            final Long oldestMs = dsl.select(DSL.min(STORED_KLINES.START_MS)).from(STORED_KLINES)
                .where(STORED_KLINES.INSTRUMENT_ID.eq(market.instrumentId()))
                .and(STORED_KLINES.BAR_INTERVAL.eq(DSL.inline(KlineInterval.MINUTE_1.text())))
                .fetchSingle().value1();
            final PastBars past = new PastBars(connection, market.instrumentId());
            source.read(market, oldestMs == null ? KlineInterval.MINUTE_1.startMs(completeUntilMs) : oldestMs,
                oldestMs == null ? "the bar has not ended yet" :
                    symbol + " has bars from " + Instant.ofEpochMilli(oldestMs) + " on, and only older ones can be imported",
                bar -> {
                    try {
                        past.add(bar);
                    } catch (final SQLException failure) {
                        throw new DataAccessException(failure.getMessage(), failure);
                    }
                });
            past.end();
            return 0;
        });
    }

    /** Removes all imported bars of a market, and returns their number. Throws like {@link #importAll}. */
    public static long removeAll(final Postgres postgres, final String symbol) throws SQLException {
        return change(postgres, symbol, (connection, market) -> {
            // Persistence waits, because it adds to the longer bars that are made again.
            Postgres.dsl(connection).execute("select 1 from " + Layout.CHECKPOINT + " for update");
            Routines.closeMinutes(Postgres.dsl(connection).configuration(), new Integer[] {market.instrumentId()});
            return Routines.removeEarlierBars(Postgres.dsl(connection).configuration(), market.instrumentId());
        });
    }

    private interface Change {
        long make(Connection connection, Instrument market) throws SQLException;
    }

    private static long change(final Postgres postgres, final String symbol, final Change change) throws SQLException {
        try (Connection connection = postgres.openForLongWork("bourse-import")) {
            connection.setAutoCommit(false);
            final DSLContext dsl = Postgres.dsl(connection);
            final Instrument market = market(dsl, symbol);
            if (market == null) {
                throw new IllegalArgumentException("there is no market " + symbol);
            }
            if (!Rebuild.exclude(dsl)) {
                throw new SQLException("a rebuild or archiving runs on this database: wait for its end");
            }
            final long result = change.make(connection, market);
            connection.commit();
            return result;
        } catch (final DataAccessException failure) {
            throw Postgres.plain(failure);
        }
    }

    /** Stores bars, which are older than all bars of the market, in the current transaction. */
    public static void store(final Connection connection, final int instrumentId,
        final Iterable<KlineRow> bars) throws SQLException {
        final PastBars past = new PastBars(connection, instrumentId);
        for (final KlineRow bar : bars) {
            past.add(bar);
        }
        past.end();
    }

    private void add(final KlineRow bar) throws SQLException {
        firstMs = Math.min(firstMs, bar.startMs());
        lastMs = Math.max(lastMs, bar.startMs());
        rows.row().putInt(instrumentId).putLong(bar.startMs()).putLong(bar.openTicks()).putLong(bar.highTicks())
            .putLong(bar.lowTicks()).putLong(bar.closeTicks()).putLong(bar.volumeLots()).putLong(bar.quoteVolume())
            .putLong(bar.tradeCount());
        if (rows.rowCount() == ROWS_PER_WRITE) {
            rows.write(connection);
            rows.clear();
        }
    }

    private void end() throws SQLException {
        rows.write(connection);
        Routines.addEarlierBars(Postgres.dsl(connection).configuration(), instrumentId, firstMs, lastMs);
    }

    private static Instrument market(final DSLContext dsl, final String symbol) {
        final InstrumentsRecord row = dsl.fetchOne(INSTRUMENTS, INSTRUMENTS.SYMBOL.eq(symbol));
        return row == null ? null : new Instrument(row.getInstrumentId(), symbol, asset(dsl, row.getBaseAssetId()),
            asset(dsl, row.getQuoteAssetId()), row.getTickQuoteUnits(), row.getLotBaseUnits(), row.getQuoteUnitsPerTickLot(),
            row.getMaxPriceTicks(), InstrumentState.valueOf(row.getState().getLiteral()), Map.of(), null, null);
    }

    private static Asset asset(final DSLContext dsl, final int assetId) {
        return dsl.fetchSingle(ASSETS, ASSETS.ASSET_ID.eq(assetId))
            .map(row -> new Asset(assetId, row.get(ASSETS.SYMBOL), row.get(ASSETS.DECIMALS)));
    }
}
