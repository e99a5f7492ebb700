package io.bourse.persistence.query;

import io.bourse.persistence.database.Layout;
import io.bourse.persistence.jooq.Routines;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;
import static io.bourse.persistence.jooq.Tables.MARKET_DAYS;
import static io.bourse.persistence.jooq.Tables.MONTHS;
import static io.bourse.persistence.jooq.Tables.TRADES;

/** Sums over periods, in lots and minor units. Days are those of UTC. Calls block and fail like those of {@link History}. */
public final class Reports {
    /** The number of trades that {@link #pairs} looks at. */
    public static final int PAIR_TRADES = 20_000;

    private static final String ASSET_DAYS = """
        with moved (day_ms, asset_id, revenue, volume, deposits, withdrawals, payouts) as (
            select day_ms, a.asset_id, a.fees, a.volume, 0, 0, 0 from market_days join instruments using (instrument_id),
                lateral (values (base_asset_id, base_fees, quantity_lots * lot_base_units),
                    (quote_asset_id, quote_fees, quote_amount)) a (asset_id, fees, volume)
            where day_ms >= {0}
            union all
            select finished_ns / 86400000000000 * 86400000, asset_id, 0, 0, amount * (kind = 'DEPOSIT')::integer,
                amount * (kind = 'WITHDRAWAL')::integer, amount * (account_id = 0)::integer
            from transfers where status = 'SETTLED' and finished_ns >= {0} * 1000000
            union all
            select {1} - 86400000, asset_id, 0, 0, 0, 0, 0 from assets),
        days as (
            select day_ms, asset_id, sum(revenue) as revenue, sum(volume) as volume, sum(deposits) as deposits,
                sum(withdrawals) as withdrawals, sum(deposits - withdrawals - revenue + payouts) as change
            from moved group by 1, 2),
        owed as (select asset_id, -sum(available + locked) as amount from balances where account_id in (0, {2}) group by 1)
        select * from (select day_ms, asset_id, revenue, volume, deposits, withdrawals,
                coalesce(amount, 0) + change - sum(change) over (partition by asset_id order by day_ms desc), change
            from days left join owed using (asset_id)) all_days
        where day_ms < {1} order by 1, 2""";
    private static final String PAIRS = """
        with newest as (
            select least(maker_account_id, taker_account_id) as low, greatest(maker_account_id, taker_account_id) as high,
                count(*) as trades, sum(quote_amount) as amount
            from (select * from trades where instrument_id = {0} and timestamp_ns < {1} and trade_id < {2}
                order by trade_id desc limit {3}) t group by 1, 2),
        own as (select account_id, sum(amount) as amount
            from (select low, amount from newest union all select high, amount from newest where high <> low)
                sides (account_id, amount) group by 1),
        pairs as (select n.*, l.amount as of_low, h.amount as of_high
            from newest n join own l on l.account_id = low join own h on h.account_id = high
            where trades >= {5} and 2 * n.amount > l.amount and 2 * n.amount > h.amount order by n.amount desc limit {4})
        select l.external_id, h.external_id, trades, amount, of_low, of_high
        from pairs join accounts l on l.account_id = low join accounts h on h.account_id = high order by amount desc""";
    /** Any single trade is all that two newcomers have done. */
    private static final int PAIR_TRADES_MIN = 3;

    private final DSLContext dsl;

    /** The balance of an asset before and after a period, and the changes between. Fees are negative, rebates positive. */
    public record StatementRow(
        int assetId, BigDecimal opening, BigDecimal deposits, BigDecimal withdrawals, BigDecimal transfers, BigDecimal trades,
        BigDecimal fees, BigDecimal closing) {
    }

    /**
     * An asset on a day.
     *
     * @param volume      traded in all markets, as base or as quote
     * @param liabilities the balances of all users at the end of the day
     * @param change      of the liabilities on this day
     */
    public record AssetDay(
        long dayMs, int assetId, BigDecimal revenue, BigDecimal volume, BigDecimal deposits, BigDecimal withdrawals,
        BigDecimal liabilities, BigDecimal change) {
    }

    /** The trades of a market in a period that begins on a day. */
    public record MarketSum(
        long dayMs, int instrumentId, long tradeCount, BigDecimal quantityLots, BigDecimal quoteAmount, BigDecimal baseFees,
        BigDecimal quoteFees) {
    }

    /** The trades of two users, or of one with itself, and the value of all trades of each. */
    public record Pair(UUID first, UUID second, long tradeCount, BigDecimal amount, BigDecimal ofFirst, BigDecimal ofSecond) {
    }

    Reports(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** Whether a month that ends after this time has been archived, so that no statement can begin there. */
    public boolean isArchived(final long timeNs) {
        return dsl.fetchExists(MONTHS, MONTHS.IS_ARCHIVED.isTrue(), DSL.condition("month_start_ns(start_ns, 1) > {0}", timeNs));
    }

    /** A row for each asset that the account has ever had. The end is exclusive. */
    public List<StatementRow> statement(final long accountId, final long fromNs, final long toNs) {
        return dsl.fetch("select * from statement_of(?, ?, ?)", accountId, fromNs, toNs).into(StatementRow.class);
    }

    /** The markets in which an account has trades. */
    public List<Integer> tradedInstruments(final long accountId) {
        return dsl.select(INSTRUMENTS.INSTRUMENT_ID).from(INSTRUMENTS)
            .where(DSL.or(List.of(TRADES.MAKER_ACCOUNT_ID, TRADES.TAKER_ACCOUNT_ID).stream().map(side -> DSL.field(
                DSL.selectOne().from(TRADES).where(side.eq(accountId), TRADES.INSTRUMENT_ID.eq(INSTRUMENTS.INSTRUMENT_ID))
                    .orderBy(TRADES.TRADE_ID).limit(1)).isNotNull()).toList()))
            .orderBy(INSTRUMENTS.INSTRUMENT_ID).fetch(INSTRUMENTS.INSTRUMENT_ID);
    }

    /** The days on which an asset has moved, and the last day of every asset, oldest first. The end is exclusive. */
    public List<AssetDay> assetDays(final long fromMs, final long toMs) {
        // The liabilities are counted back from the present balances, so they need no archived month.
        return dsl.resultQuery(ASSET_DAYS, DSL.val(fromMs), DSL.val(toMs), DSL.inline(Layout.CUSTODY_ACCOUNT_ID))
            .fetch().into(AssetDay.class);
    }

    /** The days of one market, or for instrument 0 the whole period of each market. The end is exclusive. */
    public List<MarketSum> marketSums(final int instrumentId, final long fromMs, final long toMs) {
        return dsl.select(DSL.min(MARKET_DAYS.DAY_MS), DSL.min(MARKET_DAYS.INSTRUMENT_ID), DSL.sum(MARKET_DAYS.TRADE_COUNT),
                DSL.sum(MARKET_DAYS.QUANTITY_LOTS), DSL.sum(MARKET_DAYS.QUOTE_AMOUNT), DSL.sum(MARKET_DAYS.BASE_FEES),
                DSL.sum(MARKET_DAYS.QUOTE_FEES))
            .from(MARKET_DAYS).where(MARKET_DAYS.DAY_MS.ge(fromMs), MARKET_DAYS.DAY_MS.lt(toMs))
            .and(instrumentId == 0 ? DSL.noCondition() : MARKET_DAYS.INSTRUMENT_ID.eq(instrumentId))
            .groupBy(instrumentId == 0 ? MARKET_DAYS.INSTRUMENT_ID : MARKET_DAYS.DAY_MS).orderBy(1, 2)
            .fetch(row -> new MarketSum(row.value1(), row.value2(), row.value3().longValueExact(), row.value4(), row.value5(),
                row.value6(), row.value7()));
    }

    /** Among the newest trades of a market before a time: pairs whose trades are more than half of each one's, by value. */
    public List<Pair> pairs(final int instrumentId, final long beforeNs, final int limit) {
        final long beforeId = Routines.firstTradeId(dsl.configuration(), instrumentId, beforeNs);
        return dsl.resultQuery(PAIRS, DSL.val(instrumentId), DSL.val(beforeNs), DSL.val(beforeId), DSL.inline(PAIR_TRADES),
            DSL.inline(limit), DSL.inline(PAIR_TRADES_MIN)).fetch(row -> new Pair(row.get(0, UUID.class), row.get(1, UUID.class),
                row.get(2, Long.class), row.get(3, BigDecimal.class), row.get(4, BigDecimal.class),
                row.get(5, BigDecimal.class)));
    }
}
