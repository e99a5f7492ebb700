package io.bourse.persistence.database;

import io.bourse.accounts.data.Row;
import io.bourse.persistence.query.EarlierAccounts;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MigrationsTest {
    @Test
    void shouldPrepareAnEmptyDatabaseOnce() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();

        Migrations.run(database);
        TestPostgres.execute(database, "update consumer_checkpoint set event_sequence = 5");
        Migrations.run(database);

        assertEquals(5, TestPostgres.count(database, "select event_sequence from consumer_checkpoint"));
    }

    @Test
    @Tag("stores")
    void shouldRepeatEveryMigrationWhoseRecordWasNotCommitted() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        final String recorded = "select count(*) from flyway_schema_history";
        final long all = TestPostgres.count(TestPostgres.shared().newDatabase(), recorded);
        Migrations.migrate(database, "1");
        // Every second commit of a record ends its connection, as a kill at that moment would.
        TestPostgres.execute(database, """
            create sequence commits;
            create function interrupt() returns trigger language plpgsql as $$ begin
                if nextval('commits') % 2 = 1 then
                    perform pg_terminate_backend(pg_backend_pid()), pg_sleep(10);
                end if;
                return null;
            end $$;
            create constraint trigger interrupt after insert on flyway_schema_history initially deferred
                for each row execute function interrupt()""");

        for (long applied = 1; applied < all; applied++) {
            final IllegalStateException failure = assertThrows(IllegalStateException.class, () -> Migrations.run(database));
            assertEquals(applied, TestPostgres.count(database, recorded), failure.getMessage());
        }
        Migrations.run(database);

        assertEquals(all, TestPostgres.count(database, recorded));
    }

    @Test
    void shouldMoveExistingTradesIntoPartitions() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        Migrations.migrate(database, "321");
        TestPostgres.execute(database, "insert into trades select 1, g, g, 1, 1, 1, 1, 2, 1, 2, 0, 0, 'BUY'," +
            " 1735689600000000000 + g * 86400000000000 from generate_series(1, 60) g");

        Migrations.run(database);

        assertEquals(60, TestPostgres.count(database, "select count(*) from trades"));
        assertEquals(28, TestPostgres.count(database, "select count(*) from trades_2025_02"));
    }

    @Test
    @Tag("stores")
    void shouldAddTakerVolumesToExistingBars() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        Migrations.migrate(database, "9");
        TestPostgres.execute(database, """
            insert into assets values (1, 'SOL', 9, 0), (2, 'USDC', 6, 0);
            insert into instruments values (1, 'SOL_USDC', 1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0);
            insert into trades values (1, 1, 1, 10, 2, 20, 1, 2, 1, 2, 0, 0, 'BUY', 1735689600000000000),
                (1, 2, 2, 10, 3, 30, 1, 2, 1, 2, 0, 0, 'SELL', 1735689600000000001);
            insert into klines_1m values (1, 1735689600000, 10, 10, 10, 10, 5, 50, 2)""");

        Migrations.run(database);

        assertEquals(KlineInterval.values().length, TestPostgres.count(database,
            "select count(*) from klines where (taker_buy_lots, taker_buy_quote, last_trade_id) = (2, 20, 2)"));
    }

    @Test
    void shouldKnowTheReferencesOfEarlierPaymentsInEverySpelling() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        final UUID paidTwice = new UUID(0, 2);
        Migrations.migrate(database, "470");
        TestPostgres.execute(database, """
            insert into audit_log (address, action, request)
                select '', 'POST /api/v1/admin/users/{id}/deposit', jsonb_build_object('asset', 'usdc', 'reference', each)
                from unnest(array['BANK-1', 'bank-1 ', ' bank-1', null]) each;
            insert into audit_outcomes (entry_id, outcome) values (1, 'INVALID_AMOUNT'), (2, 'OK'), (3, 'OK');
            insert into users (user_id, account_id, role, demo) values (gen_random_uuid(), 1, 'USER', false);
            set session_replication_role = replica;
            insert into transfers (event_sequence, kind, idempotency_id, account_id, asset_id, amount, status, requested_ns,
                finished_ns) values (1, 'DEPOSIT', '%s', 1, 1, 5, 'SETTLED', 1, 1)""".formatted(paidTwice));

        Migrations.run(database);

        final List<Row> rows = new ArrayList<>();
        new EarlierAccounts(database).read(rows::add);
        assertEquals(List.of(new Row.Reference(paidTwice, 1), new Row.Spelling("custody", "USDC", "bank-1", "bank-1 ")),
            rows.stream().filter(row -> row instanceof Row.Reference || row instanceof Row.Spelling).toList());
    }

    @Test
    void shouldOfferWhatAnEarlierReleaseKeptAndRefuseItsLaterChanges() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        Migrations.migrate(database, "490");
        TestPostgres.execute(database, """
            set session_replication_role = replica;
            insert into users (user_id, account_id, role, demo, session_epoch) values ('%1$s', 1, 'USER', false, 1);
            insert into sessions select sha256(g::text::bytea), gen_random_uuid(), '%1$s', g, '', '' from generate_series(0, 1) g;
            insert into withdrawal_targets (idempotency_id, user_id, address_id, asset, amount, needs_approval)
                values ('%1$s', '%1$s', 3, 'BTC', 5, true);
            insert into transfers (event_sequence, kind, withdrawal_id, idempotency_id, account_id, asset_id, amount, status,
                requested_ns) values (1, 'WITHDRAWAL', 9, '%1$s', 1, 1, 5, 'PENDING', 1)""".formatted(new UUID(0, 1)));
        final EarlierAccounts earlier = new EarlierAccounts(database);
        assertFalse(earlier.areFrozen());

        Migrations.run(database);

        assertTrue(earlier.areFrozen());
        final List<Row> rows = new ArrayList<>();
        earlier.read(rows::add);
        assertEquals(3, rows.size(), rows::toString);
        assertEquals(1, ((Row.Session) rows.get(1)).sessionEpoch(), "the other session had ended");
        final Row.Target target = (Row.Target) rows.getLast();
        assertEquals(List.of(9L, "PENDING", true), List.of(target.withdrawalId(), target.status().name(),
            target.needsApproval()));
        for (final String change : List.of("update api_keys set revoked = now()", "delete from audit_outcomes",
            "truncate audit_log", "insert into recovery_codes table recovery_codes")) {
            assertTrue(assertThrows(SQLException.class, () -> TestPostgres.execute(database, change)).getMessage()
                .contains("only persistence writes it"), change);
        }
    }

    @Test
    void shouldTellWhereUsersHaveSignedUpBeforeAndAfterAMigration() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        final String user = "insert into users (user_id, account_id, role, demo) values (gen_random_uuid(), %d, '%s', %s)";
        try (Connection connection = database.open("test")) {
            final DSLContext dsl = DSL.using(connection);
            assertEquals(SignUps.NONE, SignUps.read(dsl));
            Migrations.migrate(database, "3");
            dsl.execute(user.formatted(0, "OPERATOR", false));
            assertEquals(SignUps.NONE, SignUps.read(dsl));
            dsl.execute(user.formatted(1, "USER", false));
            assertEquals(SignUps.REAL, SignUps.read(dsl));
            dsl.execute(user.formatted(2, "USER", true));
            assertEquals(SignUps.BOTH, SignUps.read(dsl));
            Migrations.run(database);
            dsl.execute("set bourse.projection = on");
            dsl.execute("update users set sub_account_name = 'desk', master_user_id = (select user_id from users where demo)" +
                " where account_id = 1");
            assertEquals(SignUps.DEMO, SignUps.read(dsl));
        }
    }

    @Test
    void shouldRefuseADatabaseOfANewerVersion() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        Migrations.run(database);
        TestPostgres.execute(database, "insert into flyway_schema_history select 999, '999', 'future', type," +
            " 'V999__future.sql'," +
            " 1, installed_by, now(), 1, true from flyway_schema_history where version = '1'");

        final IllegalStateException refused = assertThrows(IllegalStateException.class, () -> Migrations.run(database));

        assertTrue(refused.getMessage().contains("version 999, newer than this program knows"), refused.getMessage());
    }

    @Test
    void shouldRefuseADatabaseWhoseMigrationStoppedHalfWay() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        Migrations.run(database);
        TestPostgres.execute(database, "update flyway_schema_history set success = false where version = '3'");

        final IllegalStateException refused = assertThrows(IllegalStateException.class, () -> Migrations.run(database));

        assertTrue(refused.getMessage().contains("to version 3 stopped half-way: restore"), refused.getMessage());
    }

    @Test
    void shouldRefuseAMigrationThatWasChanged() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        Migrations.run(database);
        TestPostgres.execute(database, "update flyway_schema_history set checksum = 1 where version = '1'");

        assertThrows(IllegalStateException.class, () -> Migrations.run(database));
    }

    @Test
    void shouldKeepNoStatisticsOfArraysInEarlierAndLaterMonths() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        final String addMonth = "insert into months (start_ns) values (month_start_ns(0, %d)); select update_partitions()";
        Migrations.migrate(database, "620");
        TestPostgres.execute(database, addMonth.formatted(1));
        Migrations.run(database);
        TestPostgres.execute(database, addMonth.formatted(2));

        assertEquals(2 * 9, TestPostgres.count(database, "select count(*) from pg_attribute join pg_inherits" +
            " on inhrelid = attrelid where attstattarget = 0 and attnum > 0 and inhparent = 'ledger_runs'::regclass"));
    }
}
