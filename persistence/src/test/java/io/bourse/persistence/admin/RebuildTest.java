package io.bourse.persistence.admin;

import io.bourse.client.EventsRemovedException;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.write.AgentSteps;
import io.bourse.persistence.write.EventLog;
import io.bourse.persistence.write.SimulatedMarket;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("stores")
class RebuildTest {
    /** Tables that are not derived from events. */
    private static final List<String> NOT_OF_EVENTS =
        List.of("consumer_checkpoint", "flyway_schema_history", "imported_klines",
            "archived_days", "archived_order_keys", "database_sizes");
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);

    private final EventLog log = new EventLog();
    private Postgres database;
    private SimulatedMarket market;

    @BeforeEach
    void fill() throws Exception {
        database = TestPostgres.shared().newDatabase();
        market = new SimulatedMarket(log, Seeds.seed(), 5);
        AgentSteps.apply(database, log);
        final long minuteMs = Instant.ofEpochSecond(0, log.timeNs()).toEpochMilli() / 60_000 * 60_000;
        assertTrue(PastBars.insert(database.url(), database.user(), null, "SOL_USDC", List.of(
            new PastBars.Bar(minuteMs - 90_000_000, 10, 12, 9, 11, 5), new PastBars.Bar(minuteMs - 60_000, 11, 11, 10, 10, 7))));
        market.run(3_000);
        log.withdrawal(new UUID(7, 8), 1, 1, 2, 10).result();
        log.withdrawalFinished(1, 1, io.bourse.schema.WithdrawalOutcome.REJECTED).result();
        AgentSteps.apply(database, log);
    }

    @Test
    void shouldFindThatEveryTableIsWhatTheEventsLeadTo() throws Exception {
        final List<Rebuild.Result> results = rebuild(false);

        assertEquals(Layout.contents(), results.stream().map(Rebuild.Result::table).toList());
        assertEquals(List.of(), results.stream().filter(result -> result.differentCount() > 0).toList());
        assertTrue(results.stream().filter(result -> result.rowCount() > 100).count() >= 3, results::toString);
        assertEquals("0", TestPostgres.text(database, "select count(*) from pg_namespace where nspname = 'rebuild'"));
    }

    @Test
    void shouldPutBackWhatIsMissingOrWrongRowForRow() throws Exception {
        final String before = digest();
        TestPostgres.execute(database, "delete from trades where trade_id % 7 = 0; update order_rows set executed_lots = 0" +
            " where order_id = (select min(taker_order_id) from trades);" +
            " update balances set available = available + 1 where account_id = -1;" +
            " delete from stored_klines where bar_interval = '1h'; delete from ledger_singles where account_id = 2;" +
            " delete from ledger_blocks where account_id = 2");
        final List<Rebuild.Result> found = rebuild(false);
        assertEquals(List.of("orders", "trades", "ledger_entries", "balances", "klines"),
            found.stream().filter(result -> result.differentCount() > 0).map(Rebuild.Result::table).toList());
        assertTrue(!before.equals(digest()), "only a look changes nothing");

        rebuild(true);

        assertEquals(before, digest());
    }

    @Test
    void shouldChangeNothingWhenTheFirstEventsAreGoneOrTheStreamEndsBefore() throws Exception {
        TestPostgres.execute(database, "delete from trades where trade_id = 3");
        final String before = digest();
        final IllegalStateException gone = assertThrows(IllegalStateException.class, () -> new Rebuild(
            database, (from, handler) -> {
                throw new EventsRemovedException("the first event is 77");
            }, step -> { }, SILENCE_NS).run(null, true));
        assertTrue(gone.getMessage().contains("restore a backup"), gone.getMessage());

        final EventLog shorter = new EventLog();
        new SimulatedMarket(shorter, Seeds.seed(), 5);
        final IllegalStateException ahead = assertThrows(IllegalStateException.class,
            () -> new Rebuild(database, shorter::open, step -> { }, SILENCE_NS).run(null, true));
        assertTrue(ahead.getMessage().contains("of another exchange, or ahead"), ahead.getMessage());

        assertEquals(before, digest());
    }

    @Test
    void shouldLetPersistenceWriteWhileItCompares() throws Exception {
        final long before = log.eventSequence();

        final List<Rebuild.Result> results = new Rebuild(database, log::open, step -> {
            if (step.startsWith("trades: ")) {
                market.run(100);
                AgentSteps.apply(database, log);
            }
        }, SILENCE_NS).run(null, false);

        assertTrue(TestPostgres.count(database, "select event_sequence from consumer_checkpoint") > before);
        assertEquals(List.of(), results.stream().filter(result -> result.differentCount() > 0).toList());
    }

    @Test
    void shouldKnowEveryTable() throws Exception {
        final TreeSet<String> known = new TreeSet<>(Layout.TABLES);
        known.addAll(AccountTable.NAMES);
        known.addAll(NOT_OF_EVENTS);
        assertEquals(String.join(",", known), TestPostgres.text(database, "select string_agg(relname::text, ',' order by" +
            " relname::text collate \"C\") from pg_class where relnamespace = 'public'::regnamespace and relkind in ('r', 'p')" +
            " and not relispartition"));
    }

    private List<Rebuild.Result> rebuild(final boolean isReplacing) throws Exception {
        return new Rebuild(database, log::open, step -> { }, SILENCE_NS).run(null, isReplacing);
    }

    private String digest() throws SQLException {
        final List<String> digests = new ArrayList<>();
        for (final String table : Layout.contents()) {
            digests.add(table + "=" + TestPostgres.text(
                database, "select md5(string_agg(t::text, '|' order by t::text)) from " + table + " t"));
        }
        return String.join("\n", digests);
    }
}
