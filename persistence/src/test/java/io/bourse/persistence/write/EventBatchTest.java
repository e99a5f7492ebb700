package io.bourse.persistence.write;

import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.schema.BalanceCause;
import io.bourse.schema.CloseReason;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.schema.WithdrawalOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;

import static io.bourse.persistence.database.TestPostgres.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests the conversion of each event kind from frame to row. */
class EventBatchTest {
    private static final long TIME_NS = 1_700_000_000_123_456_789L;

    private final EventLog log = new EventLog().at(TIME_NS);
    private Postgres database;

    @BeforeEach
    void define() throws Exception {
        database = TestPostgres.shared().newDatabase();
        log.gatewayLoggedOn();
        log.asset(1, "SOL", 9).result();
        log.asset(2, "USDC", 6).result();
        log.instrument(1, "SOL_USDC", 1, 2).result();
        log.account(1, new UUID(1, 2)).result();
        log.account(2, new UUID(3, 4)).result();
    }

    @Test
    void shouldStoreAssetsInstrumentsAndAccounts() throws Exception {
        log.instrumentState(1, InstrumentState.HALT).result();

        AgentSteps.apply(database, log);

        assertRow("1,SOL,9|2,USDC,6", "select string_agg(concat_ws(',', asset_id, symbol, decimals), '|') from assets");
        assertRow("1,SOL_USDC,1,2,10000,1000000,10,1,1000000000,100000000,100,200,HALT",
            "select concat_ws(',', instrument_id, symbol, base_asset_id, quote_asset_id, tick_quote_units, lot_base_units," +
                " quote_units_per_tick_lot, min_quantity_lots, max_quantity_lots, max_price_ticks, maker_fee_ppm," +
                " taker_fee_ppm, state) from instruments");
        assertRow("-1|0|1,00000000-0000-0001-0000-000000000002|2,00000000-0000-0003-0000-000000000004",
            "select string_agg(concat_ws(',', account_id, external_id), '|' order by account_id) from accounts");
    }

    @Test
    void shouldStoreOrdersInTheirLastState() throws Exception {
        log.accepted(1, 1, "rests", 1, Side.SELL, 15_025, 100, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 1, "", 1, Side.SELL, 15_026, 100, 0, TimeInForce.GTC).orderResult(2, OrderStatus.NEW);
        AgentSteps.apply(database, log);
        log.at(TIME_NS + 1000);
        log.accepted(3, 2, "takes", 1, Side.BUY, 15_030, 130, 0, TimeInForce.GTC)
            .trade(1, 1, 15_025, 100, 1, 3, 0, 30, Side.BUY)
            .trade(1, 2, 15_026, 30, 2, 3, 70, 0, Side.BUY)
            .orderResult(3, OrderStatus.FILLED);
        log.cancelled(2, 1, 30, CloseReason.REQUESTED).result();

        AgentSteps.apply(database, log);

        assertOrder("1,rests,SELL,LIMIT,GTC,15025,100,0,100,15025000,FILLED", 1);
        assertOrder("2,,SELL,LIMIT,GTC,15026,100,0,30,4507800,CANCELLED,REQUESTED", 2);
        assertOrder("3,takes,BUY,LIMIT,GTC,15030,130,0,130,19532800,FILLED", 3);
        assertRow("1000", "select updated_ns - timestamp_ns from orders where order_id = 2");
    }

    @Test
    void shouldStoreWhyAnOrderExpired() throws Exception {
        log.accepted(1, 1, "ioc", 1, Side.SELL, 15_025, 100, 0, TimeInForce.IOC)
            .expired(1, 1, 0, CloseReason.IMMEDIATE_OR_CANCEL)
            .orderResult(1, OrderStatus.EXPIRED);

        AgentSteps.apply(database, log);

        assertOrder("1,ioc,SELL,LIMIT,IOC,15025,100,0,0,0,EXPIRED,IMMEDIATE_OR_CANCEL", 1);
    }

    @Test
    void shouldLearnFromTheResultWhetherAnOrderByQuoteAmountIsFilled() throws Exception {
        log.accepted(1, 1, "", 1, Side.SELL, 100, 50, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 2, "all", 1, Side.BUY, 0, 0, 20_000, TimeInForce.IOC)
            .trade(1, 1, 100, 20, 1, 2, 30, 0, Side.BUY)
            .orderResult(2, OrderStatus.FILLED);
        log.accepted(3, 2, "part", 1, Side.BUY, 0, 0, 90_000, TimeInForce.IOC)
            .trade(1, 2, 100, 30, 1, 3, 0, 0, Side.BUY)
            .expired(3, 2, 30, CloseReason.NO_LIQUIDITY)
            .orderResult(3, OrderStatus.EXPIRED);

        AgentSteps.apply(database, log);

        assertOrder("2,all,BUY,MARKET,IOC,0,0,20000,20,20000,FILLED", 2);
        assertOrder("3,part,BUY,MARKET,IOC,0,0,90000,30,30000,EXPIRED,NO_LIQUIDITY", 3);
    }

    @Test
    void shouldStoreTradesWithBothSidesAndShowThemAsDecimals() throws Exception {
        log.accepted(1, 1, "", 1, Side.BUY, 15_025, 100, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 2, "", 1, Side.SELL, 15_025, 40, 0, TimeInForce.GTC)
            .trade(1, 1, 15_025, 40, 1, 2, 60, 0, Side.SELL)
            .orderResult(2, OrderStatus.FILLED);

        AgentSteps.apply(database, log);

        assertRow("1,1," + (log.eventSequence() - 1) + ",15025,40,6010000,1,2,1,2,3,5,SELL," + TIME_NS,
            "select concat_ws(',', instrument_id, trade_id, event_sequence, price_ticks, quantity_lots, quote_amount," +
                " maker_order_id, taker_order_id, maker_account_id, taker_account_id, maker_fee, taker_fee, taker_side," +
                " timestamp_ns) from trades");
        assertRow("SOL_USDC,150.250000,0.040000000,6.010000,0.000000003,0.000005,2023-11-14 22:13:20.123456",
            "select concat_ws(',', symbol, price, quantity, quote_amount, maker_fee, taker_fee, time at time zone 'UTC')" +
                " from trades_view");
        assertRow("PARTIALLY_FILLED,150.250000,0.100000000,0.040000000",
            "select concat_ws(',', status, price, quantity, executed_quantity) from orders_view where order_id = 1");
    }

    @Test
    void shouldKeepALedgerAndTheLastOfEachBalance() throws Exception {
        log.balance(1, 2, 100, 0, 100, 0, BalanceCause.DEPOSIT).result();
        log.balance(1, 2, 70, 30, -30, 30, BalanceCause.ORDER_LOCKED)
            .balance(0, 2, 7, 0, 7, 0, BalanceCause.FEE_COLLECTED).result();
        AgentSteps.apply(database, log);
        log.balance(1, 2, 100, 0, 30, -30, BalanceCause.ORDER_RELEASED).result();

        AgentSteps.apply(database, log);

        assertRow("1,2,100,0,100,0,DEPOSIT|-1,2,-100,0,-100,0,DEPOSIT|1,2,-30,30,70,30,ORDER_LOCKED" +
                "|0,2,7,0,7,0,FEE_COLLECTED|1,2,30,-30,100,0,ORDER_RELEASED",
            "select string_agg(concat_ws(',', account_id, asset_id, available_delta, locked_delta, available, locked, cause)," +
                " '|' order by event_sequence, account_id desc) from ledger_entries");
        assertRow("-1,2,-100,0|0,2,7,0|1,2,100,0",
            "select string_agg(concat_ws(',', account_id, asset_id, available, locked), '|'" +
            " order by account_id) from balances");
    }

    @Test
    void shouldPutManyEntriesOfABalanceIntoFewRows() throws Exception {
        log.balance(1, 2, 100, 0, 100, 0, BalanceCause.DEPOSIT).result();
        for (int locked = 1; locked <= 41; locked++) {
            log.balance(1, 2, 100 - locked, locked, -1, 1, BalanceCause.ORDER_LOCKED).result();
        }

        AgentSteps.apply(database, log);

        assertRow("1", "select count(*) from all_ledger_blocks");
        assertRow("0", "select count(*) from ledger_singles where account_id = 1");
        assertRow("42,42,DEPOSIT,59,41", "select concat_ws(',', count(*), count(distinct event_sequence), min(cause::text)," +
            " sum(available_delta), max(locked)) from ledger_entries where account_id = 1");
        assertRow("42", "select count(*) from ledger_view where account_id = 1");
    }

    @Test
    void shouldEnterWhatComesInAndLeavesTwiceSoThatAllAddsUpToZero() throws Exception {
        log.balance(1, 2, 100, 0, 100, 0, BalanceCause.DEPOSIT).balance(1, 1, 5, 0, 5, 0, BalanceCause.DEPOSIT).result();
        AgentSteps.apply(database, log);
        log.balance(2, 2, 30, 0, 30, 0, BalanceCause.DEPOSIT)
            .balance(1, 2, 60, 40, -40, 40, BalanceCause.WITHDRAWAL_REQUESTED).result();
        log.balance(1, 2, 60, 0, 0, -40, BalanceCause.WITHDRAWAL_SETTLED).result();

        AgentSteps.apply(database, log);

        assertRow("-100|-130|-90", "select string_agg(available::text, '|' order by event_sequence) from ledger_entries" +
            " where account_id = -1 and asset_id = 2");
        assertRow("-1,1,-5|-1,2,-90", "select string_agg(concat_ws(',', account_id, asset_id, available), '|'" +
            " order by asset_id) from balances where account_id = -1");
        assertRow("0", "select sum(available_delta + locked_delta) from ledger_entries");
    }

    @Test
    void shouldKeepBarsOfEveryIntervalAndStopVolumesAtTheLargestNumber() throws Exception {
        final long hourNs = 1_699_999_200_000_000_000L;
        log.accepted(1, 1, "", 1, Side.SELL, 1, 0, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 1, "", 1, Side.SELL, 1, 0, 0, TimeInForce.GTC).orderResult(2, OrderStatus.NEW);
        log.accepted(3, 2, "", 1, Side.BUY, 1, 0, 0, TimeInForce.GTC).accepted(4, 2, "", 1, Side.BUY, 1, 0, 0, TimeInForce.GTC);
        final long lots = Long.MAX_VALUE / 1500;
        log.at(hourNs).trade(1, 1, 100, lots, 1, 3, 9, 9, Side.BUY);
        log.at(hourNs + 999_999_999L).trade(1, 2, 90, lots, 2, 4, 9, 9, Side.BUY);
        log.at(hourNs + 1_000_000_000L).trade(1, 3, 110, 1, 1, 3, 9, 9, Side.BUY).result();
        AgentSteps.apply(database, log);
        log.at(hourNs + 1_000_000_000L).trade(1, 4, 95, 1, 1, 3, 9, 9, Side.BUY).result();

        AgentSteps.apply(database, log);

        assertRow("1699999200000,100,90,90,2|1699999201000,110,95,95,2",
            "select string_agg(concat_ws(',', start_ms, open_ticks, low_ticks, close_ticks, trade_count), '|'" +
                " order by start_ms) from klines where bar_interval = '1s'");
        assertRow("1m,3m,5m,15m,30m,1h,2h,4h,6h,8h,12h,1d,3d,1w,1M,1y;1;4;100;95;" +
                Long.MAX_VALUE,
            "select concat_ws(';', string_agg(bar_interval, ',' order by array_position(" +
                "'{1m,3m,5m,15m,30m,1h,2h,4h,6h,8h,12h,1d,3d,1w,1M,1y}'::text[], bar_interval))," +
                " count(distinct trade_count), max(trade_count), max(open_ticks), min(close_ticks), max(quote_volume))" +
                " from klines where bar_interval <> '1s'");
    }

    @Test
    void shouldAddTradesUpToMinuteBarsAcrossBatches() throws Exception {
        final long minuteNs = 1_700_000_040_000_000_000L;
        log.accepted(1, 1, "", 1, Side.SELL, 1, 1_000, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 2, "", 1, Side.BUY, 1, 1_000, 0, TimeInForce.GTC);
        log.at(minuteNs).trade(1, 1, 100, 1, 1, 2, 999, 999, Side.BUY);
        log.at(minuteNs + 59_999_999_999L).trade(1, 2, 120, 2, 1, 2, 997, 997, Side.BUY).result();
        AgentSteps.apply(database, log);
        log.trade(1, 3, 90, 3, 1, 2, 994, 994, Side.BUY);
        log.at(minuteNs + 60_000_000_000L).trade(1, 4, 95, 4, 1, 2, 990, 990, Side.BUY).result();

        AgentSteps.apply(database, log);

        assertRow("1700000040000,100,120,90,90,6,6100,3|1700000100000,95,95,95,95,4,3800,1",
            "select string_agg(concat_ws(',', start_ms, open_ticks, high_ticks, low_ticks, close_ticks, volume_lots," +
                " quote_volume, trade_count), '|' order by start_ms) from klines_1m");
    }

    @Test
    void shouldStoreDepositsAndWithdrawalsWithTheirOutcome() throws Exception {
        log.deposit(new UUID(5, 6), 1, 2, 1_000_000).result();
        log.withdrawal(new UUID(7, 8), 1, 1, 2, 10).result();
        log.withdrawal(new UUID(7, 9), 2, 1, 2, 20).withdrawalFinished(2, 1, WithdrawalOutcome.SETTLED).result();
        log.withdrawal(new UUID(7, 10), 3, 1, 2, 30).result();
        AgentSteps.apply(database, log);
        log.withdrawalFinished(3, 1, WithdrawalOutcome.REJECTED).result();

        AgentSteps.apply(database, log);

        assertRow("DEPOSIT,1000000,SETTLED|WITHDRAWAL,1,10,PENDING|WITHDRAWAL,2,20,SETTLED|WITHDRAWAL,3,30,REJECTED",
            "select string_agg(concat_ws(',', kind, withdrawal_id, amount, status), '|' order by event_sequence)" +
                " from transfers");
        assertRow("1.000000", "select amount from transfers_view where kind = 'DEPOSIT'");
    }

    @Test
    void shouldStoreHostileClientOrderIdsAsTheyAre() throws Exception {
        final String[] hostile = {"'; drop table orders; --", "\\.\t\n\"{},", "%_\u0001\u007f", "${jndi:x}\\N"};
        for (int i = 0; i < hostile.length; i++) {
            log.accepted(i + 1, 1, hostile[i], 1, Side.SELL, 1, 1, 0, TimeInForce.GTC).orderResult(i + 1, OrderStatus.NEW);
        }

        AgentSteps.apply(database, log);

        try (History history = new History(database, java.time.InstantSource.system())) {
            for (int i = 0; i < hostile.length; i++) {
                assertEquals(hostile[i], history.orders().find(1, i + 1, null).orElseThrow().clientOrderId());
                assertEquals(i + 1, history.orders().find(1, 0, hostile[i]).orElseThrow().orderId());
            }
        }
    }

    @Test
    void shouldReadOnlyTheNewTradesForTheTotalsOfADayThatBeganWithFew() throws Exception {
        log.accepted(1, 1, "", 1, Side.SELL, 100, 1, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 2, "", 1, Side.BUY, 100, 1, 0, TimeInForce.GTC)
            .trade(1, 1, 100, 1, 1, 2, 0, 0, Side.BUY).orderResult(2, OrderStatus.FILLED);
        AgentSteps.apply(database, log);
        try (Connection connection = TestPostgres.open(database); Statement statement = connection.createStatement()) {
            // PostgreSQL keeps a plan from its sixth use on.
            statement.execute("analyze trades; select add_market_days(1, 1, 0) from generate_series(1, 10)");
            connection.setAutoCommit(false);
            statement.execute("insert into trades select (jsonb_populate_record(t, jsonb_build_object('trade_id', n))).*" +
                " from trades t, generate_series(2, 1000) n");
            final String read =
                "select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables where relname like 'trades_2%'";
            final long before = Long.parseLong(Postgres.texts(statement, read).getFirst());

            statement.execute("select add_market_days(1, 996, 0)");

            assertEquals(List.of(Long.toString(before + 5)), Postgres.texts(statement, read));
        }
    }

    private void assertOrder(final String expected, final long orderId) throws SQLException {
        assertRow(expected, "select concat_ws(',', order_id, coalesce(client_order_id, ''), side, order_type, time_in_force," +
            " price_ticks, quantity_lots, quote_amount, executed_lots, executed_quote, status, close_reason)" +
            " from orders where order_id = " + orderId);
    }

    private void assertRow(final String expected, final String sql) throws SQLException {
        assertEquals(expected, text(database, sql));
    }
}
