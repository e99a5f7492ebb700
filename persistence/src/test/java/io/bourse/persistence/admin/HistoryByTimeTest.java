package io.bourse.persistence.admin;

import io.bourse.Figures;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.write.GeneratedOrders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A day must cost the same whether the history has three days or thirty. Pages are counted, and the times only noted. */
@Tag("stores")
class HistoryByTimeTest {
    private static final int ORDERS_PER_DAY = Integer.getInteger("orders", 4_000);
    private static final long BEGIN_NS = TimeUnit.SECONDS.toNanos(Instant.parse("2030-01-01T00:00:00Z").getEpochSecond());
    private static final Instant DAY = Instant.parse("2030-01-02T00:00:00Z");
    private static final Instant NEXT_DAY = Instant.parse("2030-01-03T00:00:00Z");
    private static final int RUNS = 5;
    private static final Map<String, Integer> ROWS_BY_SOURCE = Map.of(
        "orders_between('%s', '%s')", 2 * ORDERS_PER_DAY, "ledger_between('%s', '%s')", 2 * ORDERS_PER_DAY,
        "trades_view where time >= '%s' and time < '%s'", ORDERS_PER_DAY, "newest_orders(10)", 10);
    private static final String DEFINITIONS = """
        insert into months values (%d); select update_partitions(); insert into assets values (1, 'A', 6, 0), (2, 'B', 6, 0);
        insert into instruments values (1, 'A_B', 1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0)""";
    private static final String ROWS = """
        with day (id, ns) as (select %d + g, %d + g * 1000000 from generate_series(0::bigint, %d) g),
            traded as (insert into trades select 1, id, id, 1, 1, 1, id, id, 1, 2, 0, 0, 'BUY', ns from day),
            booked as (insert into ledger_singles select id, 2, 1, 1, 0, 1, 0, 'TRADE', id, 1, ns from day)
        insert into order_rows select id, 2, 1, null, 'BUY', 'LIMIT', 'GTC', 1, 1, 0, 1, 1, 'FILLED', null, ns, ns from day""";
    private static final Pattern PAGES = Pattern.compile("Buffers: shared(?: hit=(\\d+))?(?: read=(\\d+))?");

    private interface Work {
        void run() throws Exception;
    }

    @Test
    void shouldReadOneDayAtTheSameCostFromTenTimesTheHistory() throws Exception {
        final Postgres small = history(3);
        final Postgres large = history(30);
        for (final Map.Entry<String, Integer> source : new TreeMap<>(ROWS_BY_SOURCE).entrySet()) {
            final String query = "select * from " + source.getKey().formatted(DAY, NEXT_DAY);
            assertEquals((long) source.getValue(), TestPostgres.count(large, "select count(*) from (" + query + ") found"));
            assertTrue(pages(large, query) <= 2 * pages(small, query), query);
            note(query, () -> pages(small, query), () -> pages(large, query));
        }
        for (final Export.Kind kind : List.of(Export.Kind.ORDERS, Export.Kind.TRADES, Export.Kind.LEDGER)) {
            final Export.Selection day = new Export.Selection(kind, null, DAY, NEXT_DAY, "1m");
            assertEquals(kind == Export.Kind.TRADES ? ORDERS_PER_DAY : 2 * ORDERS_PER_DAY,
                Export.writeCsv(large, day, OutputStream.nullOutputStream()));
            note("export " + kind, () -> Export.writeCsv(small, day, OutputStream.nullOutputStream()),
                () -> Export.writeCsv(large, day, OutputStream.nullOutputStream()));
        }
    }

    /** Each day has packed orders in the morning and filled ones in the afternoon, with a ledger entry each. */
    private static Postgres history(final int dayCount) throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        try (Connection connection = database.openForLongWork("test"); Statement statement = connection.createStatement()) {
            statement.execute("set synchronous_commit = off;" + DEFINITIONS.formatted(BEGIN_NS));
            for (int day = 0; day < dayCount; day++) {
                final long firstId = 1 + 2L * day * ORDERS_PER_DAY;
                final long morningNs = BEGIN_NS + day * Retention.DAY_NS;
                new GeneratedOrders(1, firstId, ORDERS_PER_DAY, morningNs).fill(connection, _ -> { });
                statement.execute(ROWS.formatted(firstId + ORDERS_PER_DAY, morningNs + Retention.DAY_NS / 2, ORDERS_PER_DAY - 1));
            }
            statement.execute("vacuum analyze");
        }
        return database;
    }

    private static long pages(final Postgres database, final String query) throws SQLException {
        try (Connection connection = database.openForLongWork("test"); Statement statement = connection.createStatement()) {
            final Matcher total =
                PAGES.matcher(String.join("\n", Postgres.texts(statement, "explain (analyze, buffers, timing off) " + query)));
            assertTrue(total.find());
            return Stream.of(total.group(1), total.group(2)).filter(Objects::nonNull).mapToLong(Long::parseLong).sum();
        }
    }

    private static void note(final String what, final Work small, final Work large) throws Exception {
        final double smallMs = medianMs(small);
        Figures.note(String.format(Locale.ROOT, "ten times the history takes %.2f times %.0f ms: %s", medianMs(large) / smallMs,
            smallMs, what));
    }

    private static double medianMs(final Work work) throws Exception {
        final double[] times = new double[RUNS];
        for (int i = 0; i < RUNS; i++) {
            final long beginNs = System.nanoTime();
            work.run();
            times[i] = (System.nanoTime() - beginNs) / 1e6;
        }
        Arrays.sort(times);
        return times[RUNS / 2];
    }
}
