package io.bourse.persistence.admin;

import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.write.AgentSteps;
import io.bourse.persistence.write.BatchSteps;
import io.bourse.persistence.write.EventLog;
import io.bourse.persistence.write.MakerFlow;
import io.bourse.testing.Seeds;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.persistence.database.TestPostgres.count;
import static io.bourse.persistence.database.TestPostgres.execute;
import static io.bourse.persistence.database.TestPostgres.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Does what docs/operate/postgresql.md allows, on the oldest and the newest supported server, also across an upgrade. */
@Tag("stores")
@Timeout(240)
class OrdinarySchemaTest {
    private static final String REPORTS = """
        create materialized view reports.of_orders as select * from orders_view;
        create materialized view reports.of_ledger as select * from ledger_view;
        create materialized view reports.of_lives as select * from order_events_view""";
    private static final String OWN_OBJECTS = """
        create view own_view as select order_id from orders_view;
        create table own_sums (day date, total numeric) partition by range (day);
        create table own_notes (asset_id integer, note text)""";
    private static final String DIGEST = "select md5(string_agg(t::text, '|' order by t::text)) from %s t";
    private static final List<String> CALLS = List.of("orders_between('2030-01-01', 'infinity')", "newest_orders(5)",
        "ledger_between('2030-01-01', 'infinity')", "find_order(1, order_id_of(1, 'bid'))");

    @TempDir
    private Path folder;
    private Path installation;

    private final EventLog log = new EventLog().at(ns("2030-01-31T23:59:56Z"));
    private final MakerFlow flow = new MakerFlow(log, Seeds.seed());

    /** The tables of version 650 are those of 0.10.0, and the tables of version 711 those of 0.11.0. */
    @ParameterizedTest
    @CsvSource({"15, 650", "15, latest", "18, 650", "18, latest"})
    void shouldKeepStoringWhateverAdministratorsAndReportingToolsDo(final String server, final String tables) throws Exception {
        installation = Path.of(System.getenv().getOrDefault("BOURSE_TEST_POSTGRES", "none"), server);
        assumeTrue(Files.exists(installation), "SKIPPED: BOURSE_TEST_POSTGRES names no folder with the servers 15 and 18");
        try (InstalledPostgres primary = InstalledPostgres.start(installation, folder.resolve("primary"))) {
            execute(primary.as("postgres", "postgres"), "create user bourse; create user bourse_reader; create user analyst");
            execute(primary.as("postgres", "postgres"), "create database bourse owner bourse");
            final Postgres owner = primary.as("bourse", "bourse");
            final Postgres administrator = primary.as("postgres", "bourse");
            Migrations.migrate(owner, tables);
            execute(administrator, "create publication everything for all tables; create schema reports;" +
                " grant all on schema public, reports to analyst; grant select on all tables in schema public to analyst");
            execute(primary.as("analyst", "bourse"), REPORTS + ";" + OWN_OBJECTS);
            Migrations.migrate(owner, "latest".equals(tables) ? tables : "711");
            Migrations.run(owner);

            storeArchiveAndRebuild(owner);
            assertReportsAreCurrent(administrator);
            assertReadsEverything(primary.as("bourse_reader", "bourse"));
            assertThrows(DataAccessException.class,
                () -> count(primary.as("bourse_reader", "bourse"), "select count(*) from users"));
            DatabaseExport.write(owner, folder.resolve("export.zip"));
            for (final String care : List.of("vacuum full", "vacuum freeze analyze", "reindex schema public")) {
                execute(administrator, care);
            }
            assertRestoresADump(primary, owner);
            assertReplicates(primary, owner);
        }
    }

    private void storeArchiveAndRebuild(final Postgres owner) throws Exception {
        store(owner, 400);
        log.at(ns("2030-02-03T12:00:00Z"));
        store(owner, 200);
        assertTrue(Retention.applyToUnfilled(owner, 1, folder, _ -> { }) > 0);
        log.at(ns("2030-03-01T00:00:00Z"));
        store(owner, 400);
        assertEquals(1, Retention.apply(owner, 1, folder, _ -> { }));
        assertEquals(List.of(), new Rebuild(owner, log::open, _ -> { }, TimeUnit.SECONDS.toNanos(20)).run(null, false).stream()
            .filter(result -> result.differentCount() > 0).toList());
        store(owner, 200);
        assertTrue(count(owner, "select count(*) from all_order_blocks") > 0, "no orders are packed");
    }

    private static void assertReportsAreCurrent(final Postgres administrator) throws SQLException {
        for (final String name : List.of("of_orders orders_view", "of_ledger ledger_view", "of_lives order_events_view")) {
            final String[] reportAndView = name.split(" ");
            execute(administrator, "refresh materialized view reports." + reportAndView[0]);
            assertEquals(text(administrator, DIGEST.formatted(reportAndView[1])),
                text(administrator, DIGEST.formatted("reports." + reportAndView[0])));
        }
        final List<String> sources = new ArrayList<>(CALLS);
        sources.addAll(views(administrator, "true"));
        for (int i = 0; i < sources.size(); i++) {
            execute(administrator, "create materialized view reports.m" + i + " as select * from " + sources.get(i));
        }
    }

    private static void assertReadsEverything(final Postgres reader) throws SQLException {
        for (final String view : views(reader, "viewowner = 'bourse'")) {
            assertNotNull(text(reader, DIGEST.formatted(view)));
        }
        for (final String call : CALLS.subList(0, 3)) {
            assertTrue(count(reader, "select count(*) from " + call) > 0, call);
        }
    }

    private void assertRestoresADump(final InstalledPostgres primary, final Postgres owner) throws Exception {
        final String dump = folder.resolve("dump").toString();
        primary.run("pg_dump", "--format=custom", "--file=" + dump, "bourse");
        execute(primary.as("postgres", "postgres"), "create database restored owner bourse");
        primary.run("pg_restore", "--exit-on-error", "--dbname=restored", dump);
        final Postgres restored = primary.as("bourse", "restored");
        Migrations.run(restored);
        store(owner, 50);
        AgentSteps.apply(restored, log);
        assertSameHistory(owner, restored);
    }

    private void assertReplicates(final InstalledPostgres primary, final Postgres owner) throws Exception {
        primary.run("pg_basebackup", "--pgdata=" + folder.resolve("replica"), "--write-recovery-conf", "--create-slot",
            "--slot=replica", "--checkpoint=fast");
        try (InstalledPostgres replica = InstalledPostgres.start(installation, folder.resolve("replica"))) {
            final Postgres copy = replica.as("bourse_reader", "bourse");
            store(owner, 50);
            awaitCount(copy, "select count(*) from consumer_checkpoint where event_sequence = " + log.eventSequence());
            assertSameHistory(owner, copy);
            assertReadsEverything(copy);
            awaitCount(owner, "select count(xmin) from pg_replication_slots");
        }
        // The slot of the stopped replica holds back the vacuum and the log.
        store(owner, 200);
        assertTrue(count(owner, "select oldest_snapshot_age()") >= 20);
        awaitCount(owner, "select slot_backlog_bytes()");
    }

    private void store(final Postgres owner, final int commandCount) throws SQLException {
        try (BatchSteps batches = new BatchSteps(owner, log)) {
            for (int i = 1; i <= commandCount; i++) {
                flow.next();
                if (i % 10 == 0) {
                    batches.write();
                }
            }
        }
    }

    private static void assertSameHistory(final Postgres expected, final Postgres actual) throws SQLException {
        for (final String view : List.of("orders_view", "ledger_view", "trades_view")) {
            assertEquals(text(expected, DIGEST.formatted(view)), text(actual, DIGEST.formatted(view)), view);
        }
    }

    private static void awaitCount(final Postgres database, final String query) throws Exception {
        while (count(database, query) == 0) {
            Thread.sleep(50);
        }
    }

    private static List<String> views(final Postgres database, final String condition) throws SQLException {
        try (Connection connection = database.open("test"); Statement statement = connection.createStatement()) {
            return Postgres.texts(statement, "select viewname from pg_views where schemaname = 'public' and " + condition);
        }
    }

    private static long ns(final String time) {
        return TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond());
    }
}
