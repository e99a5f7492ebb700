package io.bourse.persistence.admin;

import blue.strategic.parquet.ParquetReader;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.OrderHistory;
import io.bourse.persistence.write.BatchSteps;
import io.bourse.persistence.write.EventLog;
import io.bourse.persistence.write.MakerFlow;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

import static io.bourse.persistence.database.TestPostgres.count;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Stores the same random events as rows and as blocks. Whatever a user can read must be the same in both databases. */
@Tag("stores")
class PackedHistoryTest {
    private static final String OLD_UNFILLED = "executed_lots = 0 and status <> 'NEW' and updated_ns < " + ns("02-01T00:00:00");
    private static final String OLD_IDS = " in (select order_id from orders where " + OLD_UNFILLED + ")";
    /** What must leave with the unfilled orders of January. */
    private static final Map<String, String> LEAVING = Map.of("orders", OLD_UNFILLED, "order_amendments", "order_id" + OLD_IDS,
        "ledger_entries", "cause in ('ORDER_LOCKED', 'ORDER_RELEASED') and reference_id" + OLD_IDS);
    private static final String STATEMENTS = "(select s.* from generate_series(1, 3) a, statement_of(a, %d, %d) s)"
        .formatted(ns("01-31T23:59:59"), ns("02-01T00:00:01"));

    @TempDir
    private Path folder;
    private final Random random = new Random(Seeds.seed());
    private final EventLog log = new EventLog().at(ns("01-31T23:59:56"));
    private final MakerFlow flow = new MakerFlow(log, random.nextLong());
    private Postgres rows;
    private Postgres packed;

    @Test
    void shouldReadTheSameAcrossRestartsArchivingRestoreAndRebuild() throws Exception {
        rows = TestPostgres.shared().newDatabase();
        packed = TestPostgres.shared().newDatabase();
        try (BatchSteps single = new BatchSteps(rows, log); BatchSteps batches = new BatchSteps(packed, log)) {
            run(500, single, batches);
            sealUnderAnOldSnapshot(single, batches);
            run(100, single, batches);
            batches.restart();
            run(100, single, batches);
            flow.skipIds();
            log.at(ns("02-02T12:00:00"));
            run(200, single, batches);
            for (final String blocks : List.of("order_blocks", "ledger_blocks", "amendment_blocks", "open_blocks")) {
                assertEquals(0, count(rows, "select count(*) from " + blocks + " where account_id > 0"), blocks);
                assertTrue(count(packed, "select count(*) from " + blocks) > 0, blocks);
            }
            assertSame();

            archiveUnfilledOrders();
            run(100, single, batches);
            assertSame();
        }
        final Path export = folder.resolve("export.zip");
        DatabaseExport.write(packed, export);
        packed = TestPostgres.shared().newEmptyDatabase();
        DatabaseExport.restore(packed, export, export);
        log.at(ns("03-01T00:00:00"));
        try (BatchSteps single = new BatchSteps(rows, log); BatchSteps batches = new BatchSteps(packed, log)) {
            run(50, single, batches);
            assertRebuildAgrees();
            for (final Postgres database : List.of(rows, packed)) {
                assertEquals(1, Retention.apply(database, 1, folder, _ -> { }));
                assertEquals(2, Retention.applyToUnfilled(database, 1, folder, _ -> { }));
            }
            run(50, single, batches);
        }
        assertSame();
        assertRebuildAgrees();
    }

    @Test
    void shouldKeepTheRowsViewsAndRightsOfAnEarlierRelease() throws Exception {
        packed = TestPostgres.shared().newEmptyDatabase();
        Migrations.migrate(packed, "650");
        TestPostgres.execute(packed, """
            create user analyst; grant select on orders to analyst;
            create view mine as select order_id from orders;
            create materialized view daily as select count(*) from orders;
            insert into months values (0); select update_partitions();
            insert into orders values (900000, 9, 1, 'old', 'BUY', 'LIMIT', 'GTC', 1, 1, 0, 0, 0, 'CANCELLED', 'REQUESTED', 1, 2);
            insert into order_amendments values (900000, 2, 1, 1, 1);
            insert into ledger_runs values (9, 1, 1, 1, '{1,2,3}', '{-5,9,5}', '{5,0,-5}', '{0,9,14}', '{5,5,0}',
                '{ORDER_LOCKED,DEPOSIT,ORDER_RELEASED}', '{900000,0,900000}', '{1,0,1}', '{1,1,2}')""");
        final long file = count(packed, "select pg_relation_filenode('orders')::bigint");
        final List<String> before = texts(packed, "orders");

        Migrations.run(packed);

        assertEquals(file, count(packed, "select pg_relation_filenode('order_rows')::bigint"));
        assertEquals(before, texts(packed, "orders"));
        try (BatchSteps batches = new BatchSteps(packed, log)) {
            IntStream.range(0, 100).forEach(_ -> flow.next());
            batches.write();
            TestPostgres.execute(packed, "refresh materialized view daily");
            assertEquals(count(packed, "select count(*) from orders"), count(packed, "table daily"));
            assertEquals("daily", TestPostgres.text(packed, "select unconverted_views()"));

            TestPostgres.execute(packed, "drop materialized view daily");
            batches.restart();
            IntStream.range(0, 100).forEach(_ -> flow.next());
            batches.write();
        }
        final long orderCount = count(new Postgres(packed.url(), "analyst", null), "select count(*) from orders");
        assertTrue(orderCount > count(packed, "select count(*) from order_rows"));
        assertEquals(orderCount, count(packed, "select count(*) from mine"));

        TestPostgres.execute(packed, "delete from open_blocks; delete from order_rows where account_id <> 9");
        assertEquals(1, Retention.applyToUnfilled(packed, 1, folder, _ -> { }));
        assertEquals(List.of("(2,9,1,9,0,9,5,DEPOSIT,0,0,1)"),
            texts(packed, "(select * from ledger_entries where account_id = 9)"));
        assertEquals(0, count(packed, "select count(*) from order_amendments where order_id = 900000"));
    }

    /** A writer that restarts after each command never finds an account busy, and so writes only rows. */
    private void run(final int commandCount, final BatchSteps single, final BatchSteps batches) throws SQLException {
        for (int i = 0; i < commandCount; i++) {
            flow.next();
            single.restart();
            single.write();
            if (random.nextInt(12) == 0) {
                batches.write();
            }
        }
        batches.write();
    }

    private void sealUnderAnOldSnapshot(final BatchSteps single, final BatchSteps batches) throws SQLException {
        try (Connection backup = packed.openForLongWork("test"); Statement statement = backup.createStatement()) {
            Postgres.beginSnapshot(backup);
            assertTrue(Postgres.number(statement, "select count(*) from open_blocks") > 0);
            run(220, single, batches);
            assertEquals(0, count(packed, "select count(*) from open_blocks"));
            backup.rollback();
        }
    }

    private void archiveUnfilledOrders() throws Exception {
        final List<OrderRow> before = allOrders();
        final List<String> statements = texts(packed, STATEMENTS);
        final ExportHeader header = ExportHeader.of(packed);
        final Path day = folder.resolve(Long.toHexString(log.checkpoint(1).epoch())).resolve("2030-01-31");
        final Path obstacle = Files.createDirectories(day.resolve("orders.parquet"));
        assertThrows(IOException.class, () -> Retention.applyToUnfilled(packed, 1, folder, _ -> { }));
        assertThrows(IllegalArgumentException.class, () -> Retention.applyToUnfilled(packed, 0, folder, _ -> { }));
        Files.delete(obstacle);

        assertEquals(1, Retention.applyToUnfilled(packed, 1, folder, _ -> { }));
        assertEquals(0, Retention.applyToUnfilled(packed, 1, folder, _ -> { }));

        for (final String view : LEAVING.keySet()) {
            final String condition = LEAVING.get(view);
            assertIterableEquals(texts(rows, "(select * from " + view + " where not (" + condition + "))"), texts(packed, view));
            assertEquals(count(rows, "select count(*) from " + view + " where " + condition),
                ParquetReader.readMetadata(day.resolve(view + ".parquet").toFile()).getBlocks().getFirst().getRowCount());
        }
        assertEquals(statements, texts(packed, STATEMENTS));
        assertFalse(ExportHeader.of(packed).follows(header, Long.MAX_VALUE), "the next backup must be a full one");
        try (History history = new History(packed, InstantSource.system())) {
            final OrderHistory orders = history.orders();
            for (final OrderRow order : before) {
                final boolean isGone = orders.find(order.accountId(), order.orderId(), "").isEmpty();
                assertEquals(isGone, orders.isArchived(order.accountId(), order.orderId(), ""));
                if (order.clientOrderId().startsWith("order-")) {
                    assertEquals(isGone, orders.isArchived(order.accountId(), 0, order.clientOrderId()));
                    assertFalse(orders.isArchived(order.accountId() + 1, 0, order.clientOrderId()));
                }
            }
        }
        Retention.applyToUnfilled(rows, 1, folder, _ -> { });
    }

    private void assertRebuildAgrees() throws Exception {
        assertEquals(List.of(), new Rebuild(packed, log::open, _ -> { }, TimeUnit.MINUTES.toNanos(1)).run(null, false).stream()
            .filter(result -> result.differentCount() > 0).toList());
    }

    private void assertFindsByTime() throws SQLException {
        final List<String> times = new ArrayList<>(List.of("'-infinity'", "'infinity'"));
        times.addAll(texts(rows, "(select time from orders_view union all select time from ledger_view)").stream()
            .map(row -> row.replaceAll("\\(\"|\"\\)", "'")).toList());
        for (int i = 0; i < 10; i++) {
            final String from = times.get(i == 0 ? 0 : random.nextInt(times.size()));
            final String to = times.get(i == 0 ? 1 : random.nextInt(times.size()));
            for (final String name : List.of("orders", "ledger")) {
                final String call = "%s_between(%s, %s)".formatted(name, from, to);
                assertIterableEquals(
                    texts(rows, "(select * from %s_view where time >= %s and time < %s)".formatted(name, from, to)),
                    texts(packed, call), call);
            }
            final int count = random.nextInt(200);
            assertIterableEquals(texts(rows, "(select * from orders_view order by order_id desc limit " + count + ")"),
                texts(packed, "newest_orders(" + count + ")"));
        }
    }

    private void assertSame() throws SQLException {
        for (final String view : List.of("orders", "order_amendments", "ledger_entries", "orders_view", "ledger_view",
            "order_events_view", "archived_ledger", STATEMENTS,
            "(select account_of_order(order_id), first_order_id(timestamp_ns) from orders where order_id % 20 = 0)")) {
            assertIterableEquals(texts(rows, view), texts(packed, view), view);
        }
        assertFindsByTime();
        final List<OrderRow> all = allOrders();
        try (History expected = new History(rows, InstantSource.system());
            History actual = new History(packed, InstantSource.system())) {
            assertTrue(actual.consistency().holds());
            assertEquals(expected.consistency(), actual.consistency());
            for (int i = 0; i < 25; i++) {
                final Function<History, List<?>> queries = queriesAround(all.get(random.nextInt(all.size())), all);
                assertIterableEquals(queries.apply(expected), queries.apply(actual));
            }
        }
    }

    private Function<History, List<?>> queriesAround(final OrderRow order, final List<OrderRow> all) {
        final OrderRow successor = all.stream().filter(it -> it.timestampNs() == order.updatedNs())
            .filter(it -> it.orderId() > order.orderId()).findFirst().orElse(all.getFirst());
        final long account = order.accountId();
        final int limit = 1 + random.nextInt(1 + random.nextInt(150));
        final int instrument = random.nextInt(3);
        final boolean isOldest = random.nextBoolean();
        final long sequence = random.nextLong(log.eventSequence());
        return history -> {
            final OrderHistory orders = history.orders();
            return List.of(orders.find(account, order.orderId(), ""), orders.find(account + 1, order.orderId(), ""),
                orders.find(account, 0, order.clientOrderId()), orders.find(account + 1, 0, order.clientOrderId()),
                orders.entry(order), orders.hasReplaced(successor, order.orderId(), ""),
                orders.hasReplaced(successor, 0, "order-" + order.orderId()),
                orders.newest(account, instrument, order.orderId(), limit), orders.newest(account, 0, Long.MAX_VALUE, limit),
                orders.inOrder(account, 1, order.orderId(), 0, Long.MAX_VALUE, isOldest, limit, instrument == 0),
                orders.inOrder(account, order.instrumentId(), 0, order.timestampNs(), order.updatedNs(), isOldest, limit),
                history.ledger(account, 0, sequence, limit), history.ledger(account, 1, Long.MAX_VALUE, limit));
        };
    }

    private List<OrderRow> allOrders() {
        final List<OrderRow> all = new ArrayList<>();
        try (History history = new History(rows, InstantSource.system())) {
            for (int account = 1; account <= MakerFlow.ACCOUNTS; account++) {
                all.addAll(history.orders().newest(account, 0, Long.MAX_VALUE, History.LIMIT_MAX));
            }
        }
        return all;
    }

    private static List<String> texts(final Postgres database, final String source) throws SQLException {
        try (Connection connection = database.open("test"); Statement statement = connection.createStatement()) {
            return Postgres.texts(statement, "select t::text from " + source + " t order by 1");
        }
    }

    private static long ns(final String time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse("2030-" + time + "Z"));
    }
}
