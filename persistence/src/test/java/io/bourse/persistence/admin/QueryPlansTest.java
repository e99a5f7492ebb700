package io.bourse.persistence.admin;

import io.bourse.persistence.database.MarkSeries;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OwnTradesQuery;
import io.bourse.persistence.query.OrderHistory;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.TransferHistory;
import io.bourse.schema.PositionCause;
import io.bourse.testing.Seeds;
import org.jooq.DSLContext;
import org.jooq.ExecuteContext;
import org.jooq.ExecuteListener;
import org.jooq.Query;
import org.jooq.impl.DefaultExecuteListenerProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.bourse.persistence.jooq.Tables.TRADES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that no API query scans a large table, by examining its plan on generated history. */
@Tag("stores")
class QueryPlansTest {
    private static final long TRADE_COUNT = Long.getLong("trades", 60_000);
    private static final int ROWS_LARGE = 5_000;
    private static final int RUNS = 5;
    private static final Pattern SEQUENTIAL = Pattern.compile("Seq Scan on (\\w+).*? rows=(\\d+)");
    private static final int PAGE_ROWS = 1_000;
    /** Methods used only by the load tool, by market-data or for database-wide checks, and those that read no table. */
    private static final Set<String> NOT_OF_THE_API =
        Set.of("hasEvent", "lastTradeId", "consistency", "clientIdLocks", "close");

    private static final GeneratedHistory PAST = GeneratedHistory.of(TRADE_COUNT);
    private static Postgres database;
    private static Set<String> largeTables;

    /** Records the executed statements. */
    private static final class Statements implements ExecuteListener {
        private static final long serialVersionUID = 1L;
        private final transient List<Query> queries = new ArrayList<>();

        @Override
        public void executeStart(final ExecuteContext context) {
            if (context.query() != null) {
                queries.add(context.query());
            }
        }
    }

    @BeforeAll
    static void generate() throws SQLException, IOException {
        database = TestPostgres.shared().newDatabase();
        try (Connection connection = database.openForLongWork("test")) {
            PAST.fill(connection, step -> { });
            TestPostgres.execute(database, """
                insert into futures_entries select event_sequence, timestamp_ns, trade_id % 500, trade_id, taker_order_id,
                    1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, instrument_id, 1, false, 'TRADE' from trades;
                insert into funding_rounds select g % 20, g, g, 1, 1 from generate_series(1, 20000) g;
                insert into mark_candles select 1, 'MARK', 1, g * 60000, 1, 1, 1, 1 from generate_series(1, 20000) g""");
            TestPostgres.execute(database, "set bourse.projection = on;" +
                "insert into users (user_id, username, username_key, account_id, role, demo)" +
                " select md5(g::text)::uuid, 'u' || g, 'u' || g, g, 'USER', false from generate_series(1, 20000) g" +
                " on conflict do nothing;" +
                "insert into api_keys (api_key, user_id, secret_nonce, secret_ciphertext) select 'k' || g, md5(g::text)::uuid," +
                " '123456789012', '12345678901234567890' from generate_series(1, 20000) g; analyze");
            largeTables = new HashSet<>(Postgres.dsl(connection)
                .fetchValues("select relname::text from pg_class where relkind = 'r' and reltuples > " + ROWS_LARGE +
                    " / case when relname in (select name from month_partitions()) then 12 else 1 end")
                .stream().map(String::valueOf).toList());
        }
    }

    @AfterAll
    static void tellTheFigures() throws IOException {
        Files.write(Path.of("target", "figures.txt"),
            List.of("persistence: plans of all API queries looked at, on " + TRADE_COUNT + " trades"),
            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Test
    void shouldFindWhatTheApisAskForWithoutReadingThroughALargeTable() throws Exception {
        assertTrue(largeTables.containsAll(
            Set.of("order_rows", "trades_2025_02", "ledger_singles_2025_02", "klines_1s", "klines_1m")),
            largeTables::toString);
        try (History history = new History(database, InstantSource.system())) {
            final Map<String, Runnable> queries = HistoryQueries.of(history, PAST, new Random(Seeds.seed()));
            assertEquals(apiMethods(), queries.keySet().stream().map(name -> name.replaceAll(":.*", ""))
                .collect(Collectors.toCollection(TreeSet::new)), "HistoryQueries lacks a query of History, or has one too many");
            assertPlans(dslOf(history), queries);
        }
    }

    @Test
    void shouldFindFuturesWithoutReadingThroughALargeTable() {
        assertTrue(largeTables.containsAll(Set.of("futures_entries_2025_02", "funding_rounds", "mark_candles")));
        try (History history = new History(database, InstantSource.system())) {
            final FuturesHistory futures = history.futures();
            final FuturesHistory.Window newest = new FuturesHistory.Window(0, PAST.timeNs(TRADE_COUNT), false, 100);
            assertPlans(dslOf(history), Map.of(
                "entries", () -> futures.entries(7, 0, FuturesHistory.Causes.of(Set.of(PositionCause.TRADE)), Long.MAX_VALUE,
                newest),
                "profits", () -> futures.results(7, history.ownTrades(OwnTradesQuery.before(7, 1, Long.MAX_VALUE), 100)),
                "rounds of a market", () -> futures.rounds(1, newest),
                "candles", () -> futures.candles(1, MarkSeries.MARK, "1m", newest),
                "statement", () -> futures.statement(7, PAST.timeNs(1), PAST.timeNs(TRADE_COUNT / 2))));
        }
    }

    @Test
    void shouldFindUsersWithoutReadingThroughALargeTable() throws Exception {
        try (Overview overview = new Overview(database)) {
            final UUID user = UUID.fromString(TestPostgres.text(database, "select md5('77')::uuid"));
            assertPlans(dslOf(overview), Map.of(
                "traders", () -> overview.traders(null, Long.MAX_VALUE, 100),
                "search", () -> overview.traders("177", Long.MAX_VALUE, 100),
                "statement", () -> overview.reports().statement(77, PAST.timeNs(1), PAST.timeNs(TRADE_COUNT / 2)),
                "usernames", () -> overview.usernames(List.of(user))));
        }
    }

    @Test
    void shouldNoticeAQueryThatReadsThroughALargeTable() {
        try (History history = new History(database, InstantSource.system())) {
            final List<String> found = new ArrayList<>();
            assertPlans(
                dslOf(history), Map.of("by fee", () -> dslOf(history).fetchExists(TRADES, TRADES.MAKER_FEE.eq(-5L))), found);
            assertEquals(1, found.size(), found::toString);
        }
    }

    private static void assertPlans(final DSLContext dsl, final Map<String, Runnable> queries) {
        final List<String> found = new ArrayList<>();
        assertPlans(dsl, queries, found);
        assertEquals(List.of(), found);
    }

    private static void assertPlans(final DSLContext dsl, final Map<String, Runnable> queries, final List<String> found) {
        final Statements statements = new Statements();
        dsl.configuration().set(new DefaultExecuteListenerProvider(statements));
        queries.forEach((name, query) -> {
            for (int run = 0; run < RUNS; run++) {
                statements.queries.clear();
                query.run();
                for (final Query statement : List.copyOf(statements.queries)) {
                    final String plan = dsl.explain(statement).plan();
                    if (SEQUENTIAL.matcher(plan).results().anyMatch(QueryPlansTest::isWasteful)) {
                        found.add(name + ":\n" + statement + "\n" + plan);
                        return;
                    }
                }
            }
        });
    }

    /** A generated month has the trades of five pages. It is rightly scanned for one half to two of them. */
    private static boolean isWasteful(final MatchResult scan) {
        final long wanted = Long.parseLong(scan.group(2));
        return largeTables.contains(scan.group(1)) &&
            !(scan.group(1).startsWith("trades_") && wanted >= PAGE_ROWS / 2 && wanted <= 2 * PAGE_ROWS);
    }

    /** The context that all queries of an object go through. */
    private static DSLContext dslOf(final Object queries) {
        try {
            final Field field = queries.getClass().getDeclaredField("dsl");
            field.setAccessible(true);
            return (DSLContext) field.get(queries);
        } catch (final ReflectiveOperationException renamed) {
            throw new IllegalStateException(renamed);
        }
    }

    private static Set<String> apiMethods() {
        final Map<Class<?>, String> prefixes =
            Map.of(History.class, "", OrderHistory.class, "orders.", TransferHistory.class, "transfers.");
        return prefixes.keySet().stream().flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
            .filter(method -> !Set.of(OrderHistory.class, TransferHistory.class, FuturesHistory.class)
                .contains(method.getReturnType()))
            .map(method -> prefixes.get(method.getDeclaringClass()) + method.getName())
            .filter(name -> !NOT_OF_THE_API.contains(name)).collect(Collectors.toCollection(TreeSet::new));
    }
}
