package io.bourse.persistence.query;

import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.History.TradeRow;
import io.bourse.persistence.write.AgentSteps;
import io.bourse.persistence.write.EventLog;
import io.bourse.persistence.write.SimulatedMarket;
import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HistoryTest {
    private static final long TIME_NS = 1_700_000_000_000_000_000L;
    private static Postgres database;
    private static History history;
    private static EventLog log;

    @BeforeAll
    static void writeSomeHistory() throws Exception {
        database = TestPostgres.shared().newDatabase();
        history = new History(database, InstantSource.system());
        log = new EventLog().at(TIME_NS);
        log.asset(1, "SOL", 9).result();
        log.asset(2, "USDC", 6).result();
        log.instrument(1, "SOL_USDC", 1, 2).result();
        log.instrument(2, "SOL2_USDC", 1, 2).result();
        log.accepted(1, 1, "a", 1, Side.SELL, 100, 10, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.accepted(2, 1, "b", 2, Side.SELL, 100, 10, 0, TimeInForce.GTC).orderResult(2, OrderStatus.NEW);
        log.accepted(3, 2, "x", 1, Side.BUY, 100, 10, 0, TimeInForce.GTC)
            .trade(1, 1, 100, 10, 1, 3, 0, 0, Side.BUY).orderResult(3, OrderStatus.FILLED);
        log.at(TIME_NS + 1);
        log.accepted(4, 1, "a", 1, Side.BUY, 99, 5, 0, TimeInForce.GTC).orderResult(4, OrderStatus.NEW);
        log.accepted(5, 1, "run7-m1", 1, Side.BUY, 98, 5, 0, TimeInForce.GTC).orderResult(5, OrderStatus.NEW);
        log.accepted(6, 2, "run7-t1", 1, Side.SELL, 98, 7, 0, TimeInForce.GTC)
            .trade(1, 2, 99, 5, 4, 6, 0, 2, Side.SELL)
            .trade(1, 3, 98, 2, 5, 6, 3, 0, Side.SELL).orderResult(6, OrderStatus.FILLED);
        log.accepted(7, 2, "run8-t1", 1, Side.SELL, 98, 1, 0, TimeInForce.GTC)
            .trade(1, 4, 98, 1, 5, 7, 2, 0, Side.SELL).orderResult(7, OrderStatus.FILLED);
        log.accepted(8, 3, "other", 2, Side.BUY, 100, 1, 0, TimeInForce.GTC)
            .trade(2, 1, 100, 1, 2, 8, 9, 0, Side.BUY).orderResult(8, OrderStatus.FILLED);
        log.cancelled(5, 1, 3, CloseReason.CANCEL_ALL).result();
        AgentSteps.apply(database, log);
    }

    @AfterAll
    static void close() {
        history.close();
    }

    @Test
    void shouldSayUpToWhichEventItIsCurrent() {
        assertEquals(log.eventSequence(), history.appliedEventSequence());
    }

    @Test
    void shouldTellAnAccountItsOwnTradesWithItsFees() {
        final List<History.OwnTradeRow> newest = history.ownTrades(History.OwnTradesQuery.before(1, 1, Long.MAX_VALUE), 10);
        assertEquals(List.of(4L, 3L, 2L, 1L), newest.stream().map(History.OwnTradeRow::tradeId).toList());
        assertEquals(new History.OwnTradeRow(1, 1, 0, false, true, 100, 10, 10_000, 3, 0, TIME_NS),
            newest.getLast());
        assertEquals(List.of(3L, 2L), history.ownTrades(History.OwnTradesQuery.before(1, 1, 4), 2).stream()
            .map(History.OwnTradeRow::tradeId).toList());
        final List<History.OwnTradeRow> ofTaker = history.ownTrades(
            new History.OwnTradesQuery(2, 1, 6, 0, Long.MAX_VALUE, 0, Long.MAX_VALUE, true), 10);
        assertEquals(List.of(2L, 3L), ofTaker.stream().map(History.OwnTradeRow::tradeId).toList());
        assertEquals(5, ofTaker.getFirst().fee());
        assertEquals(List.of(), history.ownTrades(History.OwnTradesQuery.before(3, 1, Long.MAX_VALUE), 10));
        assertEquals(1, history.ownTrades(
            new History.OwnTradesQuery(1, 1, 0, 0, Long.MAX_VALUE, 0, TIME_NS, true), 10).size());
    }

    @Test
    void shouldFindTheFirstTradeOfATime() {
        assertEquals(1, history.firstTradeId(1, 0));
        assertEquals(1, history.firstTradeId(1, TIME_NS));
        assertEquals(2, history.firstTradeId(1, TIME_NS + 1));
        assertEquals(5, history.firstTradeId(1, TIME_NS + 2));
        assertEquals(1, history.firstTradeId(99, 0));
    }

    @Test
    void shouldTellOrdersInTheirOrder() {
        assertEquals(List.of(1L, 4L, 5L), ids(history.orders().inOrder(1, 1, 0, 0, Long.MAX_VALUE, true, 10)));
        assertEquals(List.of(4L, 5L), ids(history.orders().inOrder(1, 1, 0, 0, Long.MAX_VALUE, false, 2)));
        assertEquals(List.of(1L, 4L), ids(history.orders().inOrder(1, 1, 0, 0, Long.MAX_VALUE, true, 2)));
        assertEquals(List.of(5L), ids(history.orders().inOrder(1, 1, 5, 0, Long.MAX_VALUE, true, 10)));
        assertEquals(List.of(1L), ids(history.orders().inOrder(1, 1, 0, 0, TIME_NS, true, 10)));
    }

    @Test
    void shouldFindAnOrderByItsId() {
        final OrderRow order = history.orders().find(1, 5, null).orElseThrow();

        assertEquals(new OrderRow(5, "run7-m1", 1, 1, "BUY", "LIMIT", "GTC", 98, 5, 0, 3, 2940, OrderStatus.CANCELLED,
            "CANCEL_ALL",
            TIME_NS + 1, TIME_NS + 1, new History.OrderTerms(0, 0, 0, 0, 0, "NONE", 0, 0, Map.of(), Set.of())), order);
    }

    @Test
    void shouldFindTheNewestUseOfAClientOrderId() {
        assertEquals(4, history.orders().find(1, 0, "a").orElseThrow().orderId());
        assertEquals(1, history.orders().find(1, 1, "a").orElseThrow().orderId());
    }

    @Test
    void shouldNotFindOrdersOfOthersOrNone() {
        assertEquals(Optional.empty(), history.orders().find(2, 1, null));
        assertEquals(Optional.empty(), history.orders().find(2, 0, "a"));
        assertEquals(Optional.empty(), history.orders().find(1, 0, ""));
        assertEquals(Optional.empty(), history.orders().find(1, 0, null));
        assertEquals(Optional.empty(), history.orders().find(1, 0, "\0"));
        assertEquals(Optional.empty(), history.orders().find(1, 0, "' or '1'='1"));
    }

    @Test
    void shouldPageThroughOrdersNewestFirst() {
        assertEquals(List.of(5L, 4L, 2L, 1L), ids(history.orders().newest(1, 0, Long.MAX_VALUE, 10)));
        assertEquals(List.of(5L, 4L), ids(history.orders().newest(1, 0, Long.MAX_VALUE, 2)));
        assertEquals(List.of(2L, 1L), ids(history.orders().newest(1, 0, 4, 10)));
        assertEquals(List.of(2L), ids(history.orders().newest(1, 2, Long.MAX_VALUE, 10)));
        assertEquals(List.of(), history.orders().newest(99, 0, Long.MAX_VALUE, 10));
        assertEquals(List.of(), history.orders().newest(1, 0, Long.MAX_VALUE, -1));
    }

    @Test
    void shouldPageThroughTradesNewestFirst() {
        assertEquals(List.of(
            new TradeRow(4, 1, 98, 1, 980, true, TIME_NS + 1), new TradeRow(3, 1, 98, 2, 1960, true, TIME_NS + 1)),
            history.trades(1, Long.MAX_VALUE, 2));
        assertEquals(List.of(
            new TradeRow(2, 1, 99, 5, 4950, true, TIME_NS + 1), new TradeRow(1, 1, 100, 10, 10_000, false, TIME_NS)),
            history.trades(1, 3, 10));
    }

    @Test
    void shouldPageThroughTheLedgerOfAnAccountNewestFirst() throws Exception {
        final Postgres other = TestPostgres.shared().newDatabase();
        final EventLog otherLog = new EventLog();
        new SimulatedMarket(otherLog, Seeds.seed(), 3).run(500);
        AgentSteps.apply(other, otherLog);
        try (History otherHistory = new History(other, InstantSource.system())) {
            final List<History.LedgerRow> all = otherHistory.ledger(1, 0, Long.MAX_VALUE, 1_000);
            assertEquals(TestPostgres.count(other, "select count(*) from ledger_entries where account_id = 1"), all.size());
            final List<History.LedgerRow> paged = new ArrayList<>();
            long before = Long.MAX_VALUE;
            for (List<History.LedgerRow> page = otherHistory.ledger(1, 0, before, 7); !page.isEmpty();
                page = otherHistory.ledger(1, 0, before, 7)) {
                paged.addAll(page);
                before = page.getLast().eventSequence();
            }
            assertEquals(all, paged);
            assertEquals(all.stream().filter(row -> row.assetId() == 2).toList(),
                otherHistory.ledger(1, 2, Long.MAX_VALUE, 1_000));
            assertEquals(List.of(), otherHistory.ledger(99, 0, Long.MAX_VALUE, 10));
        }
    }

    @Test
    void shouldSeeThatTablesDisagree() throws Exception {
        final Postgres other = TestPostgres.shared().newDatabase();
        final EventLog otherLog = new EventLog();
        new SimulatedMarket(otherLog, Seeds.seed(), 3).run(500);
        AgentSteps.apply(other, otherLog);
        try (History otherHistory = new History(other, InstantSource.system())) {
            assertTrue(otherHistory.consistency().holds());
            TestPostgres.execute(other, "update balances set available = available + 1 where account_id = 1 and asset_id = 1");
            assertEquals(1, otherHistory.consistency().balanceMismatches());
            TestPostgres.execute(other, "update balances set available = available - 1 where account_id = 1 and asset_id = 1");
            assertTrue(otherHistory.consistency().holds());
            TestPostgres.execute(other, "delete from trades where trade_id = 3");
            assertFalse(otherHistory.consistency().holds());
        }
    }

    private static List<Long> ids(final List<OrderRow> orders) {
        return orders.stream().map(OrderRow::orderId).toList();
    }
}
