package io.bourse.persistence.write;

import io.bourse.persistence.admin.PastBars;
import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.BarsRequest;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.persistence.query.History.NewBars;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class KlinesTest {
    private static final String[] INTERVALS = {
        "1s", "1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "8h", "12h", "1d", "3d", "1w", "1M", "1y"};
    private static final int INSTRUMENT = 1;
    private static final int TRADED = 3;
    private static final long NOW_MS = ms("2024-03-05T10:30:20Z");

    private static History history;
    private static List<KlineRow> minutes;

    @BeforeAll
    static void writeMinutes() throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        history = new History(database, InstantSource.fixed(Instant.ofEpochMilli(NOW_MS)));
        TestPostgres.execute(database, "insert into assets values (1, 'SOL', 9, 0), (2, 'USDC', 6, 0);" +
            "insert into instruments values (1, 'SOL_USDC', 1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0)," +
            "(2, 'BTC_USDC', 1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0)");
        minutes = randomMinutes(new Random(Seeds.seed()));
        final KlineRows trades = new KlineRows();
        try (Connection connection = database.openForLongWork("test")) {
            PastBars.store(connection, INSTRUMENT, minutes);
            for (final KlineRow bar : minutes) {
                trades.addTrade(TRADED, 1, bar.startMs(), bar.closeTicks(), bar.volumeLots(), bar.quoteVolume(), true);
            }
            trades.write(Postgres.dsl(connection));
        }
    }

    @AfterAll
    static void close() {
        history.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "8h", "12h", "1d", "3d", "1w", "1M", "1y"})
    void shouldEqualBarsAddedUpByHand(final String interval) {
        final List<KlineRow> expected = byHand(KlineInterval.of(interval));
        final int count = Math.min(History.LIMIT_MAX, expected.size());

        assertEquals(
            expected.subList(expected.size() - count, expected.size()),
            history.klines(INSTRUMENT, interval, 0, Long.MAX_VALUE, Integer.MAX_VALUE));
        assertEquals(
            expected.subList(0, count), history.klines(INSTRUMENT, interval, 1, Long.MAX_VALUE, Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1m", "5m", "1h", "3d", "1w", "1M", "1y"})
    void shouldAddUpTradesInTheSameWay(final String interval) {
        assertEquals(closesAndVolumes(INSTRUMENT, interval), closesAndVolumes(TRADED, interval));
    }

    @Test
    void shouldShowTheSameCandlesHoweverTheTradesWereBatched() throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        final Random random = new Random(Seeds.seed());
        final KlineRows whole = new KlineRows();
        final KlineRows batch = new KlineRows();
        try (Connection connection = database.openForLongWork("test")) {
            long timeMs = ms("2023-12-31T23:50:00Z");
            for (int tradeId = 1; tradeId <= 120; tradeId++) {
                timeMs += tradeId > 110 ? 0 : random.nextInt(25_000);
                final long price = random.nextInt(1, 1_000);
                final long amount = tradeId % 50 == 0 ? Long.MAX_VALUE : price;
                whole.addTrade(1, tradeId, timeMs, price, tradeId, amount, price % 2 == 0);
                batch.addTrade(2, tradeId, timeMs, price, tradeId, amount, price % 2 == 0);
                if (tradeId > 110 || random.nextBoolean()) {
                    batch.write(Postgres.dsl(connection));
                    batch.clear();
                }
            }
            whole.write(Postgres.dsl(connection));
        }

        assertEquals(1, TestPostgres.count(database, "select count(*) from open_minutes where trade_count > 0"));
        assertEquals(0, TestPostgres.count(database, "select count(*) from" +
            " (select 1 from klines k group by to_jsonb(k) - 'instrument_id' having count(*) <> 2) different"));
    }

    private static List<List<Long>> closesAndVolumes(final int instrumentId, final String interval) {
        return history.klines(instrumentId, interval, 1, Long.MAX_VALUE, 1_000).stream()
            .map(bar -> List.of(bar.startMs(), bar.closeTicks(), bar.volumeLots(), bar.quoteVolume())).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "1m, 2024-02-29T23:59:00Z, 2024-03-01T00:00:00Z",
        "3m, 2024-02-29T23:57:00Z, 2024-03-01T00:00:00Z",
        "1h, 2024-02-29T23:00:00Z, 2024-03-01T00:00:00Z",
        "8h, 2024-02-29T16:00:00Z, 2024-03-01T00:00:00Z",
        "1d, 2024-02-29T00:00:00Z, 2024-03-01T00:00:00Z",
        "3d, 2024-02-29T00:00:00Z, 2024-03-03T00:00:00Z",
        "1w, 2024-02-26T00:00:00Z, 2024-03-04T00:00:00Z",
        "1M, 2024-02-01T00:00:00Z, 2024-03-01T00:00:00Z",
        "1y, 2024-01-01T00:00:00Z, 2025-01-01T00:00:00Z"})
    void shouldBeginAndEndWhereTheCalendarSays(final String name, final String start, final String end) {
        final KlineInterval interval = KlineInterval.of(name);

        final long startMs = interval.startMs(ms("2024-02-29T23:59:59.999Z"));

        assertEquals(ms(start), startMs);
        assertEquals(ms(end), interval.plusMs(startMs, 1));
        assertEquals(ms(start), interval.plusMs(ms(end), -1));
    }

    @Test
    void shouldHaveTheDatabaseAgreeOnWhereBarsBegin() throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        final Random random = new Random(Seeds.seed());
        for (final KlineInterval interval : KlineInterval.values()) {
            for (int i = 0; i < 20; i++) {
                final long timeMs = random.nextLong(NOW_MS);
                assertEquals(interval.startMs(timeMs),
                    TestPostgres.count(database, "select bar_start('" + interval.text() + "', " + timeMs + ")"),
                    () -> interval + " " + timeMs);
            }
        }
    }

    @Test
    void shouldRepeatTheCloseInGapsAndEndWithTheBarOfNow() {
        final List<KlineRow> bars = history.klines(INSTRUMENT, "1m", NOW_MS - 180_000, Long.MAX_VALUE, 100);

        final long close = minutes.getLast().closeTicks();
        final long lastMs = ms("2024-03-05T10:30:00Z");
        assertEquals(List.of(
            new KlineRow(lastMs - 120_000, lastMs - 60_000, close, close, close, close, 0, 0, 0),
            new KlineRow(lastMs - 60_000, lastMs, close, close, close, close, 0, 0, 0),
            new KlineRow(lastMs, lastMs + 60_000, close, close, close, close, 0, 0, 0)), bars);
    }

    /** Polls at random intervals, some so long that one response cannot hold all bars. */
    @ParameterizedTest
    @ValueSource(strings = {"1m", "15m", "1h", "12h", "1d", "3d", "1w", "1M"})
    void shouldTellEachBarOnceToWhoFollows(final String name) {
        final KlineInterval interval = KlineInterval.of(name);
        final Random random = new Random(Seeds.seed());
        final long lengthMs = interval.plusMs(0, 1);
        final long beginMs = Math.max(minutes.getFirst().startMs(), NOW_MS - 600 * lengthMs);
        final List<KlineRow> told = new ArrayList<>();
        long nextMs = 0;
        for (long untilMs = beginMs; nextMs != interval.startMs(NOW_MS);
            untilMs = Math.min(NOW_MS, untilMs + random.nextLong(lengthMs) * (random.nextInt(50) == 0 ? 300 : 3))) {
            final List<NewBars> responses = history.barsSince(
                List.of(new BarsRequest(2, name, 0), new BarsRequest(INSTRUMENT, name, nextMs)), untilMs);
            assertEquals(new NewBars(List.of(), interval.startMs(untilMs)), responses.getFirst());
            final List<KlineRow> bars = responses.getLast().bars();
            told.addAll(bars.subList(0, bars.size() - 1));
            nextMs = responses.getLast().nextMs();
            assertEquals(bars.getLast().startMs(), nextMs);
        }
        assertEquals(history.klines(INSTRUMENT, name, interval.startMs(beginMs), nextMs, History.LIMIT_MAX), told);
    }

    @Test
    void shouldTellNewBarsFromTheFirstTradeOn() {
        final long firstMs = minutes.getFirst().startMs();
        assertEquals(new NewBars(List.of(), firstMs - 60_000), history.barsSince(
            List.of(new BarsRequest(INSTRUMENT, "1m", firstMs - 180_000)), firstMs - 1).getFirst());
        assertEquals(new NewBars(List.of(minutes.getFirst()), firstMs), history.barsSince(
            List.of(new BarsRequest(INSTRUMENT, "1m", firstMs - 60_000)), firstMs).getFirst());
    }

    @Test
    void shouldTakeBarsThatBeginInTheRange() {
        final long startMs = ms("2024-03-01T00:00:00Z");

        assertEquals(List.of(startMs, startMs + 3_600_000),
            starts(history.klines(INSTRUMENT, "1h", startMs, startMs + 7_200_000, 100)));
        assertEquals(List.of(startMs + 3_600_000),
            starts(history.klines(INSTRUMENT, "1h", startMs + 1, startMs + 7_200_000, 100)));
        assertEquals(List.of(startMs), starts(history.klines(INSTRUMENT, "1h", startMs, startMs + 7_200_000, 1)));
        assertEquals(List.of(startMs + 3_600_000), starts(history.klines(INSTRUMENT, "1h", 0, startMs + 7_200_000, 1)));
    }

    @Test
    void shouldHaveNoBarsBeforeTheFirstTradeOrInTheFutureOrWithoutTrades() {
        final long firstMs = minutes.getFirst().startMs();

        assertEquals(List.of(), history.klines(INSTRUMENT, "1m", 1, firstMs, 10));
        assertEquals(List.of(firstMs), starts(history.klines(INSTRUMENT, "1m", 1, firstMs + 1, 10)));
        assertEquals(List.of(), history.klines(INSTRUMENT, "1m", NOW_MS + 60_000, Long.MAX_VALUE, 10));
        assertEquals(List.of(), history.klines(INSTRUMENT, "1y", Long.MAX_VALUE, Long.MAX_VALUE, 10));
        assertEquals(List.of(), history.klines(INSTRUMENT, "1m", 0, Long.MIN_VALUE, 10));
        assertEquals(List.of(), history.klines(INSTRUMENT, "1m", 0, Long.MAX_VALUE, 0));
        assertEquals(List.of(), history.klines(2, "1m", 0, Long.MAX_VALUE, 10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "1min", "2m", "1m; drop table orders", "1D", "1H", "2s"})
    void shouldRefuseOtherIntervals(final String interval) {
        assertThrows(IllegalArgumentException.class, () -> history.klines(INSTRUMENT, interval, 0, 1, 1));
        assertThrows(IllegalArgumentException.class, () -> history.klines(INSTRUMENT, null, 0, 1, 1));
        assertEquals(INTERVALS.length, KlineInterval.values().length);
    }

    /** Minutes with trades from October to March, dense around the ends of months and with long gaps. */
    private static List<KlineRow> randomMinutes(final Random random) {
        final List<KlineRow> bars = new ArrayList<>();
        long startMs = ms("2023-10-30T22:58:00Z");
        while (startMs < NOW_MS - 600_000) {
            final long low = 1_000 + random.nextInt(100);
            final long high = low + random.nextInt(50);
            final long open = low + random.nextLong(high - low + 1);
            final long close = low + random.nextLong(high - low + 1);
            final long volume = 1 + random.nextInt(1_000);
            bars.add(new KlineRow(
                startMs, startMs + 60_000, open, high, low, close, volume, volume * close, 1 + random.nextInt(9)));
            final int gapMinutes = random.nextInt(50) == 0 ? 1 + random.nextInt(12_000) : 1 + random.nextInt(90);
            startMs += 60_000L * gapMinutes;
        }
        return bars;
    }

    private static List<KlineRow> byHand(final KlineInterval interval) {
        final List<KlineRow> bars = new ArrayList<>();
        long barMs = interval.startMs(minutes.getFirst().startMs());
        long close = 0;
        int next = 0;
        while (barMs <= NOW_MS) {
            final long endMs = interval.plusMs(barMs, 1);
            final int first = next;
            while (next < minutes.size() && minutes.get(next).startMs() < endMs) {
                next++;
            }
            final List<KlineRow> parts = minutes.subList(first, next);
            if (parts.isEmpty()) {
                bars.add(new KlineRow(barMs, endMs, close, close, close, close, 0, 0, 0));
            } else {
                close = parts.getLast().closeTicks();
                bars.add(new KlineRow(
                    barMs, endMs, parts.getFirst().openTicks(),
                    parts.stream().mapToLong(KlineRow::highTicks).max().orElseThrow(),
                    parts.stream().mapToLong(KlineRow::lowTicks).min().orElseThrow(), close,
                    parts.stream().mapToLong(KlineRow::volumeLots).sum(),
                    parts.stream().mapToLong(KlineRow::quoteVolume).sum(),
                    parts.stream().mapToLong(KlineRow::tradeCount).sum()));
            }
            barMs = endMs;
        }
        return bars;
    }

    private static List<Long> starts(final List<KlineRow> bars) {
        return bars.stream().map(KlineRow::startMs).toList();
    }

    private static long ms(final String time) {
        return Instant.parse(time).toEpochMilli();
    }
}
