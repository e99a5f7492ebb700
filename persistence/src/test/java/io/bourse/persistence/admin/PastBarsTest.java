package io.bourse.persistence.admin;

import io.bourse.persistence.admin.PastBars.Bar;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.write.KlineRows;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

@Tag("stores")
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
    void shouldImportTheNewestFirstNextToTradesAndUndoIt() throws Exception {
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
        importAll(old, minutes);
        final long tradeMs = startMs;
        final Postgres database = withMarket();
        trade(old, tradeMs);
        trade(database, tradeMs);
        final String traded = digest(database);
        importAll(database, minutes.subList(20_000, 25_000));
        importAll(database, minutes.subList(0, 20_000).reversed());
        assertEquals(digest(old), digest(database));
        PastBars.importAll(database, "SOL_USDC", (_, endMs, why, _) -> assertEquals(
            List.of(minutes.getFirst().startMs(),
            "SOL_USDC has bars from 2025-10-30T20:00:00Z on, and only older ones can be imported"),
            List.of(endMs, why)));

        assertEquals(25_000, PastBars.removeAll(database, "SOL_USDC"));
        assertEquals(traded, digest(database));
        assertEquals(0, PastBars.removeAll(database, "SOL_USDC"));
        assertEquals(traded, digest(database));
    }

    @Test
    void shouldNotImportDuringARebuild() throws Exception {
        final Postgres database = withMarket();
        try (Connection rebuild = database.open("test"); Statement statement = rebuild.createStatement()) {
            Rebuild.lock(statement);
            assertThrows(SQLException.class, () -> importAll(database, List.of()));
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

    private static void importAll(final Postgres database, final List<KlineRow> bars) throws SQLException {
        PastBars.importAll(database, "SOL_USDC", (_, _, _, store) -> {
            for (final KlineRow bar : bars) {
                store.accept(bar);
            }
        });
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
