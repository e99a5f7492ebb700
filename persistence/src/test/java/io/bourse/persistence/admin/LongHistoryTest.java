package io.bourse.persistence.admin;

import blue.strategic.parquet.ParquetReader;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.write.AgentSteps;
import io.bourse.persistence.write.EventLog;
import io.bourse.persistence.write.PersistenceAgent;
import io.bourse.persistence.write.SimulatedMarket;
import io.bourse.schema.CloseReason;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.testing.Seeds;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static io.bourse.persistence.database.TestPostgres.count;
import static io.bourse.persistence.database.TestPostgres.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Four months of trading: partitions, archiving, exports, and what is rebuilt and restored from them. */
@Tag("stores")
class LongHistoryTest {
    private static final long MARCH_NS = ns("2030-03-01T00:00:00Z");

    @TempDir
    private Path folder;
    private final EventLog log = new EventLog().at(ns("2030-01-31T23:59:55Z"));
    private final SimulatedMarket market = new SimulatedMarket(log, Seeds.seed(), 5);
    private Postgres database;

    @BeforeEach
    void trade() throws Exception {
        database = TestPostgres.shared().newDatabase();
        market.run(1_000);
        log.at(ns("2030-03-31T23:59:55Z"));
        market.run(1_000);
        AgentSteps.apply(database, log);
    }

    @Test
    void shouldFindTradesByTimeAcrossPartitions() throws Exception {
        assertEquals("trades_2030_01 trades_2030_02 trades_2030_03 trades_2030_04",
            text(database, "select string_agg(distinct tableoid::regclass::text, ' ') from trades"));
        try (History history = new History(database, InstantSource.system())) {
            for (final long timeNs : List.of(0L, ns("2030-01-31T23:59:58Z"), ns("2030-02-01T00:00:00Z"), MARCH_NS - 1, MARCH_NS,
                ns("2030-04-01T00:00:02Z"), Long.MAX_VALUE)) {
                assertEquals(count(database, "select 1 + count(*) from trades where timestamp_ns < " + timeNs),
                    history.firstTradeId(1, timeNs));
            }
        }
    }

    @Test
    void shouldArchiveEachOldRowOnceAndStillAddUp() throws Exception {
        final StoredState before = StoredState.read(database);

        assertEquals(2, archive());
        assertEquals(0, archive());

        final StoredState after = StoredState.read(database);
        assertTrue(after.consistency().holds(), after.consistency()::toString);
        assertEquals(before.trades(), after.trades());
        assertEquals(before.openOrders().rowCount(), after.openOrders().rowCount());
        assertEquals(0, count(database, "select count(*) from ledger_entries where timestamp_ns < " + MARCH_NS));
        assertTrue(archived("orders") > 0);
        assertEquals(market.orderCount(), archived("orders") + after.consistency().orderCount());
        assertEquals(market.tradeCount(), archived("trades") + after.consistency().tradeCount());
        assertEquals(before.consistency().ledgerEntryCount() - after.consistency().ledgerEntryCount(),
            archived("ledger_entries"));
        market.run(500);
        AgentSteps.apply(database, log);
        assertEquals(List.of(), rebuild(null, 0));
    }

    @Test
    void shouldRemoveNothingThatIsNotArchived() throws Exception {
        final String before = digest(database);
        Files.createDirectories(folder.resolve(Long.toHexString(log.checkpoint(1).epoch()) + "/2030-01/trades.parquet"));

        assertThrows(IOException.class, this::archive);
        assertThrows(IllegalArgumentException.class, () -> Retention.apply(database, 0, folder, step -> { }));
        assertEquals(before, digest(database));
    }

    @Test
    void shouldRebuildFromAnExportAndTheEventsAfterIt() throws Exception {
        final Path export = folder.resolve("export.zip");
        final long exported = DatabaseExport.write(database, export).eventSequence();
        assertEquals(List.of(), rebuild(export, exported));
        final long startMs = Instant.parse("2030-01-02T00:00:00Z").toEpochMilli();
        PastBars.importAll(database, "SOL_USDC",
            (_, _, _, store) -> store.accept(new History.KlineRow(startMs, 0, 1, 1, 1, 1, 1, 1, 1)));
        log.at(ns("2030-05-02T00:00:00Z"));
        market.run(500);
        AgentSteps.apply(database, log);
        archive();
        final String before = digest(database);
        TestPostgres.execute(database, "drop table trades_2030_04; delete from archived_ledger where account_id = 2");

        assertEquals(List.of("archived_ledger", "trades"), rebuild(export, exported));
        assertEquals(before, digest(database));

        TestPostgres.execute(database, "update consumer_checkpoint set epoch = epoch + 1");
        assertTrue(assertThrows(IllegalStateException.class, () -> rebuild(export, exported)).getMessage()
            .contains("of another exchange"));
    }

    @Test
    void shouldRestoreAllTablesIntoAnEmptyDatabaseOnly() throws Exception {
        final String entry = "set bourse.projection = on; insert into audit_log (entry_id, address, action, request)" +
            " values (1, '', E'a,\"\\n\\\\.\\n', '{}');";
        TestPostgres.execute(database, entry + "insert into audit_outcomes (entry_id, outcome) values (1, 'OK')");
        archive();
        final Path export = folder.resolve("export.zip");
        DatabaseExport.write(database, export);
        final byte[] damaged = Files.readAllBytes(export);
        final int orders = new String(damaged, StandardCharsets.ISO_8859_1).indexOf("order_rows.csv");
        Arrays.fill(damaged, orders + 20, orders + 120, (byte) 1);
        final Postgres restored = TestPostgres.shared().newEmptyDatabase();

        assertThrows(IOException.class, () ->
            DatabaseExport.restore(restored, Files.write(folder.resolve("bad"), damaged), export));
        assertEquals(log.eventSequence(), DatabaseExport.restore(restored, export, export));
        assertThrows(IllegalStateException.class, () -> DatabaseExport.restore(restored, export, export));

        assertEquals(digest(database), digest(restored));
        final String indexes = "select array_agg(indexdef order by indexdef)::text from pg_indexes where schemaname = 'public'" +
            " and tablename !~ '_2030_'";
        assertEquals(text(database, indexes), text(restored, indexes));
        assertEquals(text(database, "select action from audit_log"), text(restored, "select action from audit_log"));
        market.run(500);
        AgentSteps.apply(restored, log);
        assertTrue(StoredState.read(restored).consistency().holds());
    }

    @Test
    void shouldRestoreAgainAfterAnInterruptionBetweenMigrations() throws Exception {
        final Path export = folder.resolve("export.zip");
        DatabaseExport.write(database, export);
        final Postgres restored = TestPostgres.shared().newEmptyDatabase();
        Migrations.migrate(restored, "2");

        DatabaseExport.restore(restored, export, export);

        assertEquals(digest(database), digest(restored));
    }

    @Test
    void shouldRestoreAndMigrateAnExportOfAnEarlierVersion() throws Exception {
        final Postgres earlier = TestPostgres.shared().newEmptyDatabase();
        Migrations.migrate(earlier, "490");
        TestPostgres.execute(earlier, """
            insert into months values (1735689600000000000);
            select update_partitions();
            insert into trades values (1, 1, 1, 10, 2, 20, 1, 2, 1, 2, 0, 0, 'BUY', 1735689600000000000);
            insert into klines values (1, '1m', 1735689600000, 10, 10, 10, 10, 2, 20, 1)""");
        DatabaseExport.write(earlier, folder.resolve("earlier"));
        TestPostgres.execute(earlier,
            "delete from klines; insert into audit_log (address, action, request) values ('', '', '{}')");
        DatabaseExport.write(earlier, folder.resolve("later users"));
        final Postgres restored = TestPostgres.shared().newEmptyDatabase();

        DatabaseExport.restore(restored, folder.resolve("earlier"), folder.resolve("later users"));
        Migrations.run(restored);

        assertEquals(1, TestPostgres.count(restored, "select count(*) from audit_log"));
        assertEquals(2, TestPostgres.count(restored, "select taker_buy_lots from klines"));
    }

    @Test
    void shouldRestoreFromAFullExportAndLaterEvents() throws Exception {
        final ExportHeader full = DatabaseExport.write(database, folder.resolve("full"));
        market.run(500);
        AgentSteps.apply(database, log);
        final ExportHeader later = DatabaseExport.writeHeader(database, folder.resolve("users"));
        assertEquals(Optional.of(later), ExportHeader.of(folder.resolve("users")));
        assertTrue(later.follows(full, Long.MAX_VALUE));
        assertFalse(later.follows(full, 500));

        final Postgres restored = TestPostgres.shared().newEmptyDatabase();
        DatabaseExport.restore(restored, folder.resolve("full"), folder.resolve("users"));
        AgentSteps.apply(restored, log);

        assertEquals(digest(database), digest(restored));
        assertNotEquals(full.origin(), DatabaseExport.writeHeader(restored, folder.resolve("restored")).origin());
        archive();
        assertFalse(DatabaseExport.writeHeader(database, folder.resolve("archived")).follows(full, Long.MAX_VALUE));
    }

    @Test
    void shouldExportTextAsTextWithEitherSeparator() throws Exception {
        TestPostgres.execute(database, "update instruments set symbol = '=a-b;+1; @c;d' || instrument_id");
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        Export.writeCsv(database, new Export.Selection(Export.Kind.TRADES, null, null, null, "1m"), out);
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("'=a-b;'+1;' @c;d"));
    }

    @Test
    void shouldExportExactDecimalsAsParquet() throws Exception {
        final Path file = folder.resolve("out.parquet");
        for (final Export.Kind kind : Export.Kind.values()) {
            final Export.Selection all = new Export.Selection(kind, null, null, null, "1m");
            Export.writeParquet(database, all, file, () -> { });
            assertEquals(Export.writeCsv(database, all, OutputStream.nullOutputStream()), rowCount(file));
        }
        final Map<String, String> highest = ParquetReader.readMetadata(file.toFile()).getBlocks().getFirst().getColumns().stream()
            .collect(Collectors.toMap(column -> column.getPath().toDotString(), column -> column.getStatistics().maxAsString()));
        assertEquals(text(database, "select round(max(price), 2) from trades_view"), highest.get("high"));
        assertEquals("2030-04-01T00:00:00.000000+0000", highest.get("start"));
    }

    @Test
    void shouldShowAllPlacesOfALargeAmount() throws Exception {
        assertEquals("9.223372036854775807", text(database, "select decimal_amount(9223372036854775807, 18)"));
    }

    @Test
    void shouldKeepEveryVersionOfOrdersAndDefinitions() throws Exception {
        log.accepted(9_000, 1, "life", 1, Side.SELL, 100, 5_000, 0, TimeInForce.GTC).result().amended(9_000, 1, 200, 4_000)
            .result().amended(9_000, 1, 300, 4_000).result().cancelled(9_000, 1, 0, CloseReason.REQUESTED).result();
        log.instrumentState(1, InstrumentState.HALT).result().feeRates(1, 5, 6).result().feeRates(1, 7, 8).result();
        AgentSteps.apply(database, log);

        assertEquals("ACCEPTED 1 5,AMENDED 2 4,AMENDED 3 4,CANCELLED", text(database, "select string_agg(concat_ws(' ', event," +
            " price::int, quantity::int), ',' order by step) from order_events_view where order_id = 9000"));
        assertEquals("TRADING HALT 5 7", text(database, "select string_agg(coalesce(definition ->> 'state'," +
            " definition ->> 'maker_fee_ppm'), ' ' order by event_sequence) from definition_history"));
    }

    @Test
    void shouldStopAtAnEventOfANewerSchema() {
        final PersistenceAgent agent = AgentSteps.agent(database, log.newer());
        final Exception stopped = assertThrows(AgentTerminationException.class, () -> AgentSteps.drain(agent, database, log));
        agent.onClose();
        assertTrue(stopped.getCause().getMessage().contains("start the version that the members run"), stopped::toString);
    }

    @Test
    void shouldNeedNoSuperuserAndLetNoOtherRoleChangeHistory() throws Exception {
        TestPostgres.execute(database, "create user venue; create user venue_gateway; create user venue_reader");
        TestPostgres.execute(database, "create database venue owner venue template template0");
        final String url = database.url().replaceAll("/test.*", "/venue");
        database = new Postgres(url, "venue", null);
        Migrations.run(database);
        AgentSteps.apply(database, log);
        archive();
        TestPostgres.execute(database, "delete from trades");
        assertEquals(List.of("trades"), rebuild(null, 0));

        final Postgres gateway = new Postgres(url, "venue_gateway", null);
        final Postgres reader = new Postgres(url, "venue_reader", null);
        try (History history = new History(gateway, InstantSource.system())) {
            HistoryQueries.of(history, GeneratedHistory.of(100), new Random(Seeds.seed())).values().forEach(Runnable::run);
        }
        assertEquals(0, count(gateway, "select count(*) from audit_log"));
        assertTrue(count(reader, "select count(*) from trades_view") > 0);
        Map.of("update balances set locked = 0", gateway, "delete from trades_2030_04", gateway, "drop table audit_log", gateway,
            "select archive_month(0)", gateway, "table api_keys", reader, "delete from order_rows", reader,
            "set bourse.projection = on; delete from api_keys", gateway).forEach((sql, role) ->
            assertEquals("42501", assertThrows(SQLException.class, () -> TestPostgres.execute(role, sql)).getSQLState(), sql));
    }

    private int archive() throws Exception {
        return Retention.apply(database, 1, folder, step -> { });
    }

    /** Returns the tables that differed. */
    private List<String> rebuild(final Path export, final long removedEvents) throws Exception {
        return new Rebuild(database, (from, handler) -> {
            assertTrue(from.eventSequence() >= removedEvents);
            return log.open(from, handler);
        }, step -> { }, TimeUnit.MINUTES.toNanos(1)).run(export, true).stream()
            .filter(result -> result.differentCount() > 0).map(Rebuild.Result::table).toList();
    }

    private long archived(final String table) throws IOException {
        final Path root = folder.resolve(Long.toHexString(log.checkpoint(1).epoch()));
        return rowCount(root.resolve("2030-01/" + table + ".parquet")) + rowCount(root.resolve("2030-02/" + table + ".parquet"));
    }

    private static long rowCount(final Path file) throws IOException {
        return ParquetReader.readMetadata(file.toFile()).getBlocks().stream().mapToLong(block -> block.getRowCount()).sum();
    }

    private static String digest(final Postgres postgres) throws SQLException {
        final StringBuilder digest = new StringBuilder();
        try (Connection connection = TestPostgres.open(postgres); Statement statement = connection.createStatement()) {
            for (final String table : DatabaseExport.tables(statement).stream().map(Layout::contentsOf).distinct().toList()) {
                digest.append(table).append(
                    Postgres.texts(statement, "select md5(string_agg(t::text, '|' order by t::text)) from " + table + " t"));
            }
        }
        return digest.toString();
    }

    private static long ns(final String time) {
        return TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond());
    }
}
