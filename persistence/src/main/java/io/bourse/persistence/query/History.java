package io.bourse.persistence.query;

import com.zaxxer.hikari.HikariDataSource;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.StoreVersions;
import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.jooq.enums.OrderSide;
import io.bourse.persistence.jooq.tables.records.LedgerEntriesRecord;
import io.bourse.schema.OrderStatus;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.SortField;
import org.jooq.Table;
import org.jooq.impl.DSL;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.BALANCES;
import static io.bourse.persistence.jooq.Tables.LEDGER_ENTRIES;
import static io.bourse.persistence.jooq.Tables.LEDGER_PAGE;
import static io.bourse.persistence.jooq.Tables.PREVENTED_MATCHES;
import static io.bourse.persistence.jooq.Tables.TRADES;

/**
 * Reads history from PostgreSQL. Quantities are in ticks, lots and minor units. Every call may block on the database, so
 * call it on worker threads. If the database does not answer, a call throws
 * {@link org.jooq.exception.DataAccessException} after at most three seconds.
 */
public final class History implements AutoCloseable {
    /** Maximum number of rows or bars per call; higher limits are reduced to it. */
    public static final int LIMIT_MAX = 5_000;
    /** Names of the intervals of bars, shortest first. */
    public static final List<String> INTERVALS = Arrays.stream(KlineInterval.values()).map(KlineInterval::text).toList();

    /** The size of its pool. */
    public static final int CONNECTIONS_MAX = 8;

    /**
     * An order. Enum values are the names in the schema. {@code clientOrderId} is empty if there is none.
     * {@code closeReason} is null unless the order was cancelled or has expired. {@code triggeredNs} is 0 unless the
     * order is a triggered stop order.
     */
    public record OrderRow(
        long orderId, String clientOrderId, long accountId, int instrumentId, String side, String orderType,
        String timeInForce, long priceTicks, long quantityLots, long quoteAmount, long executedLots, long executedQuote,
        OrderStatus status, String closeReason, long timestampNs, long updatedNs, OrderTerms terms) {
        /** Whether the order has not ended. */
        public boolean isOpen() {
            return status == OrderStatus.NEW || status == OrderStatus.PARTIALLY_FILLED;
        }
    }

    /**
     * Optional terms of an order; 0 and NONE if absent. For a trailing stop, {@code stopPriceTicks} is the last known
     * stop price.
     */
    public record OrderTerms(
        long stopPriceTicks, int trailingDeltaBasisPoints, long triggeredNs, long displayLots, long expireTimeNs,
        String selfTradePrevention, long preventedLots, long orderListId, Map<OrderLabel, Long> labels, Set<OrderFlag> flags) {
    }

    /**
     * A list of contingent orders. {@code type} is a name in the schema; {@code clientListId} is empty if there is none.
     * The orders are in the order in which the client entered them.
     */
    public record OrderListRow(
        long orderListId, int instrumentId, String type, String clientListId, long timestampNs, List<OrderRow> orders) {
    }

    /** A public trade, without accounts. */
    public record TradeRow(
        long tradeId, int instrumentId, long priceTicks, long quantityLots, long quoteAmount, boolean buyerIsMaker,
        long timestampNs) {
    }

    /**
     * A trade from the view of one of its two accounts. The fee is in the asset that this account received;
     * {@code orderListId} is 0 if the order belongs to no list.
     */
    public record OwnTradeRow(
        long tradeId, long orderId, long orderListId, boolean isBuyer, boolean isMaker, long priceTicks, long quantityLots,
        long quoteAmount, long fee, int feeAssetId, long timestampNs) {
    }

    /**
     * Selects trades of an account.
     *
     * @param orderId       0 for all orders
     * @param fromTradeId   inclusive
     * @param beforeTradeId exclusive
     * @param fromNs        inclusive
     * @param toNs          inclusive
     * @param isOldestFirst sort order; if there are more trades than the limit, also selects the oldest or the newest
     */
    public record OwnTradesQuery(
        long accountId, int instrumentId, long orderId, long fromTradeId, long beforeTradeId, long fromNs, long toNs,
        boolean isOldestFirst) {
        /** Selects the newest trades with ids below {@code tradeId}. */
        public static OwnTradesQuery before(final long accountId, final int instrumentId, final long tradeId) {
            return new OwnTradesQuery(accountId, instrumentId, 0, 0, tradeId, 0, Long.MAX_VALUE, false);
        }
    }

    /**
     * A bar; {@code startMs} inclusive, {@code endMs} exclusive.
     *
     * @param takerBuyLots  the part of {@code volumeLots} in which the taker was the buyer
     * @param takerBuyQuote the same part of {@code quoteVolume}
     * @param lastTradeId   0 if the bar has no trade of this exchange
     */
    public record KlineRow(
        long startMs, long endMs, long openTicks, long highTicks, long lowTicks, long closeTicks, long volumeLots,
        long quoteVolume, long tradeCount, long takerBuyLots, long takerBuyQuote, long lastTradeId) {
        /** A bar without trades of this exchange: an empty or an imported one. */
        public KlineRow(
            final long startMs, final long endMs, final long openTicks, final long highTicks, final long lowTicks,
            final long closeTicks, final long volumeLots, final long quoteVolume, final long tradeCount) {
            this(startMs, endMs, openTicks, highTicks, lowTicks, closeTicks, volumeLots, quoteVolume, tradeCount, 0, 0, 0);
        }

        /** Id of the first trade, or 0. Ids are consecutive but for a restore, and imported trades are older than trade 1. */
        public long firstTradeId() {
            return lastTradeId == 0 ? 0 : Math.max(1, lastTradeId - tradeCount + 1);
        }
    }

    /**
     * How current the tables are.
     *
     * @param eventSequence   the newest event whose rows are committed
     * @param completeUntilMs no later event has an earlier time, so bars that ended by then are final; in ms since 1970. Moves
     *                        back only if the system clock was set back.
     */
    public record Progress(long eventSequence, long completeUntilMs) {
    }

    /**
     * Bars of one market and interval that {@link #barsSince} returns.
     *
     * @param startMs start of the first bar; 0 for the bar that is open
     */
    public record BarsRequest(int instrumentId, String interval, long startMs) {
    }

    /**
     * New bars, oldest first. The last one may still change, all others are final.
     *
     * @param nextMs {@code startMs} of the request that continues here
     */
    public record NewBars(List<KlineRow> bars, long nextMs) {
    }

    /**
     * A ledger entry: a change of a balance, and the balance after it. {@code cause} is a name in the schema;
     * {@code referenceId} is the order, trade or withdrawal that caused the change, or 0.
     */
    public record LedgerRow(
        long eventSequence, int assetId, long availableDelta, long lockedDelta, long available, long locked, String cause,
        long referenceId, int instrumentId, long timestampNs) {
    }

    /** Account settings made by an operator. */
    public record AccountSettings(long tradeGroup, int feeTier, int maxOpenOrders, long maxOpenNotional) {
    }

    /** Two orders whose match was prevented by self-trade prevention. */
    public record PreventedMatchRow(
        long preventedMatchId, long priceTicks, long makerOrderId, long takerOrderId, long makerPreventedLots,
        long takerPreventedLots, String selfTradePrevention, long timestampNs) {
    }

    private final Postgres postgres;
    private final HikariDataSource pool;
    private final DSLContext dsl;
    private final Klines klines;
    private final OwnTrades ownTrades;

    /** Does not connect yet. */
    public History(final Postgres postgres, final InstantSource clock) {
        this.postgres = postgres;
        pool = postgres.pool("bourse-history", CONNECTIONS_MAX);
        dsl = Postgres.dsl(pool);
        klines = new Klines(dsl, clock);
        ownTrades = new OwnTrades(dsl);
    }

    /**
     * Opens the history in a database that {@link Persistence} has prepared. Does not connect yet.
     *
     * @param url          jdbc:postgresql://...
     * @param user         role
     * @param passwordFile file whose first line is the password of the role, readable by its owner only; null for none
     * @throws IllegalArgumentException if the URL is not a PostgreSQL URL
     * @throws UncheckedIOException     if the file is missing or readable by others; the message says which
     */
    public static History connect(final String url, final String user, final Path passwordFile) {
        try {
            return new History(Postgres.of(url, user, passwordFile), InstantSource.system());
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /** Sequence of the newest event whose rows are committed. */
    public long appliedEventSequence() {
        return CheckpointTable.eventSequence(dsl);
    }

    /** Whether the rows of an event are committed. The epoch identifies the exchange. */
    public boolean hasEvent(final long epoch, final long eventSequence) {
        final EventCheckpoint stored = CheckpointTable.read(dsl);
        return stored.epoch() == epoch && stored.eventSequence() >= eventSequence;
    }

    /** How current the tables are. */
    public Progress progress() {
        final var row = CheckpointTable.row(dsl);
        return new Progress(row.getEventSequence(), TimeUnit.NANOSECONDS.toMillis(row.getCompleteUntilNs()));
    }

    /** Orders and order lists. */
    public OrderHistory orders() {
        return new OrderHistory(dsl);
    }

    /** Deposits, withdrawals and transfers. */
    public TransferHistory transfers() {
        return new TransferHistory(dsl);
    }

    /** The past of perpetuals. */
    public FuturesHistory futures() {
        return new FuturesHistory(dsl);
    }

    /** Creates the locks of one gateway, which the caller closes. Does not connect yet. */
    public ClientIdLocks clientIdLocks() {
        return new ClientIdLocks(postgres);
    }

    /** The id from which on the trades of an instrument are at or after a time. No trade needs to have it. */
    public long firstTradeId(final int instrumentId, final long fromNs) {
        return Routines.firstTradeId(dsl.configuration(), instrumentId, fromNs);
    }

    /** Id of the newest trade of an instrument up to an event; 0 if there is none. The duration grows with the later trades. */
    public long lastTradeId(final int instrumentId, final long eventSequence) {
        return dsl.select(TRADES.TRADE_ID).from(TRADES)
            .where(TRADES.INSTRUMENT_ID.eq(instrumentId)).and(TRADES.EVENT_SEQUENCE.le(eventSequence))
            .orderBy(TRADES.TRADE_ID.desc()).limit(1).fetchOptional(TRADES.TRADE_ID).orElse(0L);
    }

    /**
     * Returns trades of an instrument with ids below {@code beforeTradeId}, newest first.
     *
     * @param beforeTradeId {@link Long#MAX_VALUE} to start with the newest
     * @param limit         maximum number of rows, up to {@link #LIMIT_MAX}
     */
    public List<TradeRow> trades(final int instrumentId, final long beforeTradeId, final int limit) {
        return trades(instrumentId, TRADES.TRADE_ID.lt(beforeTradeId), TRADES.TRADE_ID.desc(), limit);
    }

    /** The same from an id on, oldest first. */
    public List<TradeRow> tradesFrom(final int instrumentId, final long fromTradeId, final int limit) {
        return trades(instrumentId, TRADES.TRADE_ID.ge(fromTradeId), TRADES.TRADE_ID.asc(), limit);
    }

    private List<TradeRow> trades(final int instrumentId, final Condition ids, final SortField<Long> order, final int limit) {
        return dsl.selectFrom(TRADES)
            .where(TRADES.INSTRUMENT_ID.eq(instrumentId))
            .and(ids)
            .orderBy(order)
            .limit(bounded(limit))
            .fetch(row -> new TradeRow(
                row.getTradeId(), row.getInstrumentId(), row.getPriceTicks(), row.getQuantityLots(), row.getQuoteAmount(),
                row.getTakerSide() == OrderSide.SELL, row.getTimestampNs()));
    }

    /**
     * Returns trades of an account. A trade of the account with itself has two rows, which are never separated.
     *
     * @param limit maximum number of rows, up to {@link #LIMIT_MAX}; there is one more if the last trade needs it
     */
    public List<OwnTradeRow> ownTrades(final OwnTradesQuery query, final int limit) {
        return ownTrades.rows(query, bounded(limit));
    }

    /**
     * Returns matches of an account's orders that self-trade prevention prevented, oldest first.
     *
     * @param orderId 0 for all orders
     * @param fromId  inclusive
     * @param limit   maximum number of rows, up to {@link #LIMIT_MAX}
     */
    public List<PreventedMatchRow> preventedMatches(
        final long accountId, final int instrumentId, final long orderId, final long fromId, final int limit) {
        return dsl.selectFrom(PREVENTED_MATCHES)
            .where(PREVENTED_MATCHES.TAKER_ACCOUNT_ID.eq(accountId).or(PREVENTED_MATCHES.MAKER_ACCOUNT_ID.eq(accountId)))
            .and(PREVENTED_MATCHES.INSTRUMENT_ID.eq(instrumentId))
            .and(orderId == 0 ? DSL.noCondition() :
                PREVENTED_MATCHES.TAKER_ORDER_ID.eq(orderId).or(PREVENTED_MATCHES.MAKER_ORDER_ID.eq(orderId)))
            .and(PREVENTED_MATCHES.PREVENTED_MATCH_ID.ge(fromId))
            .orderBy(PREVENTED_MATCHES.PREVENTED_MATCH_ID)
            .limit(bounded(limit))
            .fetch(row -> new PreventedMatchRow(row.getPreventedMatchId(), row.getPriceTicks(), row.getMakerOrderId(),
                row.getTakerOrderId(), row.getMakerPreventedLots(), row.getTakerPreventedLots(),
                row.getSelfTradePrevention().getLiteral(), row.getTimestampNs()));
    }

    /**
     * Returns ledger entries of an account with event sequences below {@code beforeEventSequence}, newest first.
     *
     * @param assetId             0 for all
     * @param beforeEventSequence {@link Long#MAX_VALUE} to start with the newest
     * @param limit               maximum number of rows, up to {@link #LIMIT_MAX}
     */
    public List<LedgerRow> ledger(
        final long accountId, final int assetId, final long beforeEventSequence, final int limit) {
        // Selects the newest entries of each asset of the account, then the newest of these.
        final Table<?> entries = LEDGER_PAGE.call(
            DSL.val(accountId), BALANCES.ASSET_ID, DSL.val(beforeEventSequence), DSL.val(bounded(limit))).as("entries");
        return dsl.select(entries.fields())
            .from(BALANCES)
            .crossJoin(DSL.lateral(entries))
            .where(BALANCES.ACCOUNT_ID.eq(accountId))
            .and(assetId == 0 ? DSL.noCondition() : BALANCES.ASSET_ID.eq(assetId))
            .orderBy(entries.field(LEDGER_PAGE.EVENT_SEQUENCE).desc())
            .limit(bounded(limit))
            .fetch(row -> ledgerRow(row.into(LEDGER_ENTRIES)));
    }

    /** The fee rates of an account's tier, by instrument id; empty if the account is not stored yet. */
    public Map<Integer, FeeRates> feeRates(final long accountId) {
        return FeeRates.byInstrument(dsl, accountId);
    }

    /** The name of the mode that an account's orders have unless they name one; empty if the account is not stored yet. */
    public Optional<String> selfTradePrevention(final long accountId) {
        return dsl.select(ACCOUNTS.SELF_TRADE_PREVENTION).from(ACCOUNTS).where(ACCOUNTS.ACCOUNT_ID.eq(accountId))
            .fetchOptional(row -> row.value1().getLiteral());
    }

    /** Settings of an account; empty if the account is not stored yet. */
    public Optional<AccountSettings> accountSettings(final long accountId) {
        return dsl.selectFrom(ACCOUNTS).where(ACCOUNTS.ACCOUNT_ID.eq(accountId)).fetchOptional(row -> new AccountSettings(
            row.getTradeGroup(), row.getFeeTier(), row.getMaxOpenOrders(), row.getMaxOpenNotional()));
    }

    /**
     * Returns bars, oldest first. A bar without trades repeats the previous close with zero volume. There are no bars
     * before the first trade and none that start in the future.
     *
     * @param interval one of 1s 1m 3m 5m 15m 30m 1h 2h 4h 6h 8h 12h 1d 3d 1w 1M 1y; UTC, weeks start on Monday
     * @param startMs  returns the first {@code limit} bars that start at or after this time; 0 for the newest
     *                 {@code limit} bars
     * @param endMs    returns only bars that start before this time; {@link Long#MAX_VALUE} for no bound
     * @param limit    maximum number of bars, up to {@link #LIMIT_MAX}
     * @throws IllegalArgumentException if the interval is unknown
     */
    public List<KlineRow> klines(
        final int instrumentId, final String interval, final long startMs, final long endMs, final int limit) {
        return klines.rows(instrumentId, KlineInterval.of(interval), startMs, endMs, bounded(limit));
    }

    /**
     * Returns the bars of several markets and intervals up to those that are open, like {@link #klines}: to follow them, ask
     * again from where the responses end. Each response has a limited number of bars.
     *
     * @param untilMs {@link Progress#completeUntilMs} of an earlier call
     * @return a response for each request, in the same order
     * @throws IllegalArgumentException if an interval is unknown
     */
    public List<NewBars> barsSince(final List<BarsRequest> requests, final long untilMs) {
        return klines.since(requests, untilMs);
    }

    /**
     * Reads the versions of the bars of some markets atomically.
     *
     * @param instrumentIds the id 0 stands for all tables, and has a new version after every transaction
     */
    public StoreVersions barVersions(final List<Integer> instrumentIds) {
        return dsl.connectionResult(connection -> BarVersions.read(connection, instrumentIds));
    }

    /** Checks the consistency of the tables and counts their rows. Scans all tables in one database snapshot. */
    public Consistency consistency() {
        return dsl.connectionResult(connection -> {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            try {
                return Consistency.read(Postgres.dsl(connection));
            } finally {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        });
    }

    @Override
    public void close() {
        pool.close();
    }

    static int bounded(final int limit) {
        return Math.clamp(limit, 0, LIMIT_MAX);
    }

    private static LedgerRow ledgerRow(final LedgerEntriesRecord row) {
        return new LedgerRow(row.getEventSequence(), row.getAssetId(), row.getAvailableDelta(), row.getLockedDelta(),
            row.getAvailable(), row.getLocked(), row.getCause().getLiteral(), row.getReferenceId(), row.getInstrumentId(),
            row.getTimestampNs());
    }
}
