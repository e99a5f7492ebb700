package io.bourse.persistence.write;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.jooq.enums.UserRole;
import io.bourse.schema.BalanceCause;
import io.bourse.schema.OrderListType;
import io.bourse.schema.PositionCause;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.WithdrawalOutcome;
import org.jooq.JSONB;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import static io.bourse.persistence.database.TestPostgres.count;
import static io.bourse.persistence.database.TestPostgres.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whatever users can cause many of is written with a number of statements that does not grow with the batch. */
final class BulkWritesTest {
    private final EventLog log = new EventLog();
    private Postgres database;
    private long written;

    @BeforeEach
    void define() throws Exception {
        database = TestPostgres.shared().newDatabase();
        log.asset(1, "SOL", 9).asset(2, "USDC", 6).instrument(1, "SOL_USDC", 1, 2).account(1, new UUID(1, 1));
        writeBatch();
    }

    @Test
    void shouldNeedAsManyStatementsForAHundredCustomersAsForOne() throws SQLException {
        TestPostgres.execute(database, """
            create sequence statements;
            create function count_statement() returns trigger language plpgsql as
                'begin perform nextval(''statements''); return null; end';
            do $$ declare name text; begin
                for name in select tablename from pg_tables where schemaname = 'public' loop
                    execute format('create trigger counted after insert or update or delete on %I'
                        ' for each statement execute function count_statement()', name);
                end loop;
            end $$""");
        addCustomer(2);
        writeBatch();
        final long forOne = count(database, "select last_value from statements");

        IntStream.range(3, 103).forEach(this::addCustomer);
        writeBatch();

        assertTrue(forOne > 10, "the statements are not counted");
        assertEquals(2 * forOne, count(database, "select last_value from statements"));
        for (final String rows : List.of("users", "audit_log", "order_lists", "positions where lots = 7",
            "futures_wallets where balance = 99", "transfers where status = 'REJECTED'", "transfers where to_account_id = 0")) {
            assertEquals(101, count(database, "select count(*) from " + rows), rows);
        }
    }

    @Test
    void shouldNotScanTablesThatWereSmallAtTheirLastAnalysis() throws SQLException {
        TestPostgres.execute(database, "analyze");
        try (Connection connection = database.open("test")) {
            connection.setAutoCommit(false);
            IntStream.range(2, 20).forEach(this::addCustomer);
            nextBatch().write(connection, Postgres.dsl(connection), new BlockStore());

            assertEquals(List.of(), Postgres.dsl(connection).fetchValues("select relname from pg_stat_xact_user_tables" +
                " where seq_scan > 0 and relname in ('accounts', 'transfers', 'users', 'audit_log', 'positions')"));
        }
    }

    @Test
    void shouldKeepEveryVersionOfAnAccountThatChangesOftenInABatch() throws SQLException {
        log.deadManTimer(1, 5).accountChanged(1, false, 1, 0);
        writeBatch();
        log.selfTradePrevention(1, SelfTradePrevention.DECREMENT).deadManTimer(1, 0).accountChanged(1, true, 2, Long.MAX_VALUE)
            .deadManTimer(1, 7).selfTradePrevention(1, SelfTradePrevention.NONE);
        writeBatch();

        assertEquals("1,NONE,5,f|1,DECREMENT,5,f|2,DECREMENT,0,t|2,NONE,7,t", text(database, """
            select string_agg(concat_ws(',', fee_tier, self_trade_prevention, dead_man_deadline_ns, blocked), '|'
                order by event_sequence)
            from definition_history, jsonb_populate_record(null::accounts, definition) where table_name = 'accounts'"""));
        assertEquals(text(database, "select to_jsonb(accounts)::text from accounts where account_id = 1"),
            text(database, "select definition::text from definition_history order by event_sequence desc limit 1"));
    }

    @Test
    void shouldStoreReplaceAndRemoveEveryKindOfRow() throws SQLException {
        for (final boolean isRemoved : List.of(false, false, true)) {
            AccountTable.ALL.forEach(table -> log.row(row(table, table.type() == Row.Erasure.class ? 2 : 1), isRemoved));
            writeBatch();
            try (Connection connection = TestPostgres.open(database)) {
                for (final AccountTable<?> table : AccountTable.ALL) {
                    final Row row = row(table, table.type() == Row.Erasure.class ? 2 : 1);
                    final long count = Postgres.dsl(connection).fetch(table.table()).stream()
                        .filter(stored -> Arrays.equals(Codec.encode(row), Codec.encode(table.row(stored)))).count();
                    assertEquals(isRemoved ? 0 : 1, count, row::toString);
                }
            }
        }
    }

    @Test
    void shouldRejectChangesOfWhatIsNotStored() {
        log.deadManTimer(2, 5);
        assertThrows(InconsistentEventsException.class, this::writeBatch);
        log.withdrawal(new UUID(1, 1), 1, 1, 2, 10).withdrawalFinished(1, 1, WithdrawalOutcome.SETTLED)
            .withdrawalFinished(1, 1, WithdrawalOutcome.REJECTED);
        assertThrows(InconsistentEventsException.class, this::writeBatch);
    }

    private void addCustomer(final int id) {
        log.account(id, new UUID(1, id)).deposit(new UUID(2, id), id, 2, 100).transfer(new UUID(3, id), id, 0, 2, 1)
            .balance(id, 2, 100, 0, 100, 0, BalanceCause.TRADE)
            .withdrawal(new UUID(4, id), id, id, 2, 1).withdrawalFinished(id, id, WithdrawalOutcome.REJECTED)
            .deadManTimer(id, 5).accountChanged(id, false, 1, 0).selfTradePrevention(id, SelfTradePrevention.DECREMENT)
            .orderList(2L * id, id, "list", OrderListType.OCO, 2)
            .position(id, PositionCause.TRADE, 7, 100).position(id, PositionCause.FUNDING, 7, 99);
        AccountTable.ALL.stream().filter(table -> List.of(Row.User.class, Row.AuditEntry.class).contains(table.type()))
            .forEach(table -> log.row(row(table, id), false));
    }

    /** A row whose texts need every kind of escape. */
    private static Row row(final AccountTable<?> table, final int id) {
        final String text = "\"{é,\\N}'\t😀" + id;
        final Map<Class<?>, Object> byColumn = Map.of(JSONB.class, "{\"a\": \"é\"}", UserRole.class, "USER");
        final Map<Class<?>, Object> byComponent = Map.of(String.class, text, long.class, (long) id, Long.class, (long) id,
            int.class, id, boolean.class, true, UUID.class, new UUID(-1, id), byte[].class, new byte[] {0, -1, (byte) id},
            Instant.class, Instant.parse("2999-01-02T03:04:05.678901Z"), List.class, List.of(text, ""));
        return Codec.create(table.type(), IntStream.range(0, table.columns().size()).mapToObj(i -> {
            final Class<?> type = table.type().getRecordComponents()[i].getType();
            return type.isEnum() ? type.getEnumConstants()[0] :
                byColumn.getOrDefault(table.columns().get(i).getType(), byComponent.get(type));
        }).toArray());
    }

    private void writeBatch() throws SQLException {
        try (Connection connection = database.open("test")) {
            connection.setAutoCommit(false);
            nextBatch().write(connection, Postgres.dsl(connection), new BlockStore());
            connection.commit();
        }
    }

    private EventBatch nextBatch() {
        final EventBatch batch = new EventBatch(new Custody());
        batch.begin(log.checkpoint(written));
        log.open(log.checkpoint(written), batch).poll(Integer.MAX_VALUE);
        written = log.eventSequence();
        assertNull(batch.failure());
        return batch;
    }
}
