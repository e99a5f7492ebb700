package io.bourse.marketdata;

import io.bourse.persistence.query.History;
import io.bourse.schema.Side;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static io.bourse.marketdata.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A start with an empty Redis, on streams that cannot be read from the first event to the last. */
@Tag("stores")
class ColdStartTest {
    private static final long START_MS = 1_760_000_040_000L;
    private static final int HOURS = 365 * 24;
    /** With -Dtrades=10000000 the test measures the start after a busy year. */
    private static final int TRADES_PER_HOUR = Math.ceilDiv(Integer.getInteger("trades", 1), HOURS);
    private static final int TRADE_COUNT = HOURS * TRADES_PER_HOUR;
    private static final List<String> TICKER = List.of("187.36", "187.59", Integer.toString(24 * TRADES_PER_HOUR));

    private static StoredTrades stored;

    @TempDir
    private Path directory;
    private final TestStream stream = TestStream.ofDemoMarkets(StoredTrades.EPOCH, START_MS);

    @BeforeAll
    static void storeAYear() throws Exception {
        stored = new StoredTrades(TRADE_COUNT,
            "%d + (n - 1) / %d * 3600000, 10000 + (n - 1) / %2$d, 1000, 1, false".formatted(START_MS, TRADES_PER_HOUR));
        // On a busy machine, loading the classes of the first query takes longer than market-data waits for PostgreSQL.
        try (History history = stored.connect()) {
            PastTrades.past(history, TestStream.SOL_USDC, TRADE_COUNT, START_MS);
        }
    }

    @AfterAll
    static void stopPostgres() throws Exception {
        stored.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {5 * 24, 1})
    void shouldHaveTickerAndTradesAfterAYearWhoseEventsWereRemoved(final int hoursKept) {
        tradeForAYear(hoursKept);
        final long beginNs = System.nanoTime();
        try (TestRedis redis = new TestRedis(directory);
            MarketDataReader reader = MarketDataReader.connect(redis.url());
            RunningMarketData _ = start(redis, stored::connect)) {
            await("the view", reader::isHealthy);
            System.out.printf("cold start after %d trades, with the events of %d hours: %d ms%n",
                TRADE_COUNT, hoursKept, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));

            assertEquals(TICKER, ticker(reader));
            assertTrue(reader.trades("SOL_USDC", 1, 0).startsWith("[{\"trade_id\":" + TRADE_COUNT + ","));
        }
    }

    @Test
    void shouldCompleteAfterARestartWhatWasWrittenWithoutPostgres() {
        tradeForAYear(1);
        try (TestRedis redis = new TestRedis(directory); MarketDataReader reader = MarketDataReader.connect(redis.url())) {
            try (RunningMarketData _ = start(redis, () -> {
                throw new IllegalStateException("PostgreSQL is down");
            })) {
                await("the view", reader::isHealthy);
                assertNotEquals(TICKER, ticker(reader));
            }
            try (RunningMarketData _ = new RunningMarketData(stream, redis.url(), stored::connect)) {
                await("the whole day", () -> TICKER.equals(ticker(reader)));
            }
            // Now that Redis is complete, a restart does not need PostgreSQL.
            try (RunningMarketData _ = new RunningMarketData(stream, redis.url())) {
                stream.trade(TestStream.SOL_USDC, Side.BUY, 1, 1_000, 1).result();
                await("the next trade", () -> ticker(reader).contains("0.01"));
                assertEquals(TICKER.getFirst(), ticker(reader).getFirst());
            }
        }
    }

    @Test
    void shouldStopAndServeNothingAtAnEventOfANewerSchema() {
        try (TestRedis redis = new TestRedis(directory);
            MarketDataReader reader = MarketDataReader.connect(redis.url());
            RunningMarketData marketData = new RunningMarketData(stream, redis.url())) {
            await("the view", reader::isHealthy);
            stream.newerEvent().result();

            final String message = marketData.awaitStop();
            assertTrue(message.contains("newer than this program. Start the version that the members run"), message);
            assertFalse(reader.isHealthy());
            assertThrows(MarketDataException.class, () -> reader.depth("SOL_USDC", 1));
            assertThrows(MarketDataException.class, reader::tickers);
        }
    }

    private void tradeForAYear(final int hoursKept) {
        for (int hour = 0; hour < HOURS; hour++) {
            if (hour <= HOURS - hoursKept) {
                stream.remove();
            }
            stream.at(START_MS + hour * 3_600_000L);
            for (int i = 0; i < TRADES_PER_HOUR; i++) {
                stream.trade(TestStream.SOL_USDC, Side.BUY, 10_000 + hour, 1_000, 1).result();
            }
        }
    }

    /** Starts market-data and answers its request for a market snapshot. */
    private RunningMarketData start(final TestRedis redis, final Supplier<History> database) {
        final RunningMarketData marketData = new RunningMarketData(stream, redis.url(), database);
        await("the request of a snapshot", stream::isSnapshotWanted);
        stream.marketSnapshot();
        return marketData;
    }

    /** First price, last price and volume; empty while Redis is being rewritten. */
    private static List<String> ticker(final MarketDataReader reader) {
        try {
            final JsonNode ticker = PublicJson.object(reader.ticker("SOL_USDC"));
            return Stream.of("firstPrice", "lastPrice", "volume").map(name -> ticker.get(name).asString()).toList();
        } catch (final MarketDataException rewriting) {
            return List.of();
        }
    }
}
