package io.bourse.persistence.admin;

import io.bourse.persistence.admin.PastBars.Bar;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.write.KlineRows;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PastBarsTest {
    private static final long MINUTE_MS = 60_000;
    private static final long START_MS = 60 * MINUTE_MS;

    @Test
    void shouldGiveAMarketAPastOnce() throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        final List<Bar> bars = List.of(
            new Bar(START_MS, 10, 12, 9, 11, 5), new Bar(START_MS + MINUTE_MS, 11, 11, 10, 10, 7));
        assertFalse(insert(database, bars), "there is no such market yet");

        TestPostgres.execute(database, "insert into assets values (1, 'SOL', 9, 0), (2, 'USDC', 6, 0);" +
            "insert into instruments values (1, 'SOL_USDC', 1, 2, 1, 1, 3, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0)");
        assertTrue(insert(database, bars));
        assertTrue(insert(database, List.of(new Bar(0, 1, 1, 1, 1, 1))), "nothing more is stored");

        final Instant now = Instant.ofEpochMilli(START_MS + 2 * MINUTE_MS - 1);
        try (History history = new History(database, InstantSource.fixed(now))) {
            assertEquals(List.of(new KlineRow(START_MS, 2 * START_MS, 10, 12, 9, 10, 12, 3 * (11 * 5 + 10 * 7), 2)),
                history.klines(1, "1h", 0, Long.MAX_VALUE, 10));
        }
    }

    @Test
    void shouldImportWhatWasExportedNewestFileFirstAndNextToTrades() throws Exception {
        final List<KlineRow> minutes = new ArrayList<>();
        final Random random = new Random(Seeds.seed());
        long startMs = Instant.parse("2025-10-30T20:00:00Z").toEpochMilli();
        for (int i = 0; i < 25_000; i++) {
            final long open = 1_000 + random.nextInt(100);
            final long close = 1_000 + random.nextInt(100);
            minutes.add(new KlineRow(startMs, startMs + MINUTE_MS, open, Math.max(open, close) + 3, Math.min(open, close) - 5,
                close, 1 + random.nextInt(100), 1 + random.nextInt(9), 1 + random.nextInt(5)));
            startMs += MINUTE_MS * (1 + random.nextInt(10));
        }
        final Postgres old = withMarket();
        try (Connection connection = old.open("test")) {
            PastBars.store(connection, 1, minutes);
        }
        final long tradeMs = startMs;
        final Postgres database = withMarket();
        trade(old, tradeMs);
        trade(database, tradeMs);
        final Instant middle = Instant.ofEpochMilli(minutes.get(20_000).startMs());

        assertEquals(5_000, importCsv(database, export(old, middle, Instant.ofEpochMilli(tradeMs))));
        final String older = export(old, null, middle);
        assertEquals(20_000, importCsv(database, older));

        assertEquals(digest(old), digest(database));
        final IllegalArgumentException again =
            assertThrows(IllegalArgumentException.class, () -> importCsv(database, older));
        assertEquals("line 2: SOL_USDC has bars from 2025-10-30T20:00:00Z on, and only older ones can be imported",
            again.getMessage());
        assertEquals(digest(old), digest(database));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "SOL_USDC,1m,2026-01-01 00:00:00+00,1,1,1,1,1,1 | line 3: expected 10 fields, found 9",
        "BTC_USDC,1m,2026-01-01 00:01:00+00,1,1,1,1,1,1,1 | line 3: a bar of BTC_USDC after those of X",
        "X,1h,2026-01-01 00:01:00+00,1,1,1,1,1,1,1 | line 3: a bar of 1h; only bars of 1m",
        "X,1m,2026-01-01 00:01:30+00,1,1,1,1,1,1,1 | line 3: a bar of 1m must start at a full minute",
        "X,1m,2026-01-01 00:00:00+00,1,1,1,1,1,1,1 | line 3: the bar does not start after the one before it",
        "X,1m,yesterday,1,1,1,1,1,1,1 | line 3: Text 'yesterday' could not be parsed",
        "X,1m,2026-01-01 00:01:00+00,1,1,1,1.0000001,1,1,1 | line 3: ",
        "X,1m,2026-01-01 00:01:00+00,1,2,1.5,1.7,1,1,1 | line 3: open and close must be from low to high",
        "X,1m,2026-01-01 00:01:00+00,1,1,1,1,0,1,1 | line 3: volume, quote_volume and trade_count must be above 0",
        "X,1m,2026-01-01 00:01:00+00,1,1,1,1,1,1,one | line 3: ",
        "X,1m,2026-01-01 00:10:00+00,1,1,1,1,1,1,1 | line 3: the bar has not ended yet"})
    void shouldImportNothingIfALineIsWrong(final String line, final String reason) throws Exception {
        final Postgres database = withMarket();
        final String good = BarLines.HEADER + "\nX,1m,2026-01-01T00:00:00Z,1,1,1,1,1,1,1\n";

        final IllegalArgumentException wrong =
            assertThrows(IllegalArgumentException.class, () -> importCsv(database, good + line + "\n"));

        assertTrue(wrong.getMessage().startsWith(reason), wrong.getMessage());
        assertEquals(0, TestPostgres.count(database, "select (select count(*) from klines) + count(*) from imported_klines"));
        assertEquals(1, importCsv(database, good));
    }

    @Test
    void shouldNotImportDuringARebuild() throws Exception {
        final Postgres database = withMarket();
        try (Connection rebuild = database.open("test"); Statement statement = rebuild.createStatement()) {
            Rebuild.lock(statement);
            assertThrows(SQLException.class,
                () -> importCsv(database, BarLines.HEADER + "\nX,1m,2026-01-01T00:00:00Z,1,1,1,1,1,1,1\n"));
        }
    }

    @Test
    void shouldRefuseOtherFiles() throws Exception {
        final Postgres database = withMarket();
        for (final String text : List.of("", "time,price\n1,2\n", BarLines.HEADER + "\n")) {
            final IllegalArgumentException wrong =
                assertThrows(IllegalArgumentException.class, () -> importCsv(database, text));
            assertTrue(wrong.getMessage().startsWith("line 1: "), wrong.getMessage());
        }
    }

    private static Postgres withMarket() throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        TestPostgres.execute(database, "insert into assets values (1, 'SOL', 3, 0), (2, 'USDC', 6, 0);" +
            "insert into instruments values (1, 'SOL_USDC', 1, 2, 10, 1, 3, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0);" +
            "update consumer_checkpoint set complete_until_ns = extract(epoch from timestamptz '2026-01-01 00:10:30Z') * 1e9");
        return database;
    }

    private static void trade(final Postgres database, final long timeMs) throws Exception {
        final KlineRows trades = new KlineRows();
        trades.addTrade(1, 1, timeMs, 900, 7, 8, true);
        try (Connection connection = database.open("test")) {
            trades.write(Postgres.dsl(connection));
        }
    }

    private static String export(final Postgres database, final Instant from, final Instant to) throws Exception {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        Export.writeCsv(database,
            new Export.Selection(Export.Kind.BARS, "SOL_USDC", from, to, "1m"), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static long importCsv(final Postgres database, final String text) throws Exception {
        return PastBars.importCsv(database, "SOL_USDC", new BufferedReader(new StringReader(text)));
    }

    private static String digest(final Postgres database) throws Exception {
        return TestPostgres.text(database, "select string_agg(bar_interval || ' ' || count || ' ' || digest, ', ' order by" +
            " bar_interval) from (select bar_interval, count(*), sum(hashtextextended(k::text, 0)::numeric) digest" +
            " from klines k group by bar_interval) d");
    }

    private static boolean insert(final Postgres database, final List<Bar> bars) throws Exception {
        return PastBars.insert(database.url(), database.user(), null, "SOL_USDC", bars);
    }
}
