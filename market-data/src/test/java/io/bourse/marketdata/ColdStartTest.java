package io.bourse.marketdata;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.schema.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.bourse.marketdata.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A start with an empty Redis, on streams that cannot be read from the first event to the last. */
class ColdStartTest {
    private static final long START_MS = 1_760_000_040_000L;
    /** With -Dtrades=10000000 the test measures the start after a busy year. */
    private static final int TRADES_PER_HOUR = Math.ceilDiv(Integer.getInteger("trades", 1), 365 * 24);

    @TempDir
    private Path directory;
    private final TestStream stream = TestStream.ofDemoMarkets(7, START_MS);

    @Test
    void shouldHaveTickerAndTradesAfterAYearWhoseEventsWereRemoved() {
        for (int hour = 0; hour < 365 * 24; hour++) {
            stream.at(START_MS + hour * 3_600_000L);
            for (int i = 0; i < TRADES_PER_HOUR; i++) {
                stream.trade(TestStream.SOL_USDC, Side.BUY, 10_000 + hour, 1_000, 1).result();
            }
            if (hour == 360 * 24) {
                stream.remove();
            }
        }
        final long beginNs = System.nanoTime();
        try (TestRedis redis = new TestRedis(directory);
            MarketDataReader reader = MarketDataReader.connect(redis.url());
            RunningMarketData _ = new RunningMarketData(stream, redis.url())) {
            await("the request of a snapshot", stream::isSnapshotWanted);
            stream.marketSnapshot();
            await("the view", reader::isHealthy);
            System.out.printf("cold start after %d trades: %d ms%n",
                8_760 * TRADES_PER_HOUR, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));

            final JsonNode ticker = PublicJson.object(reader.ticker("SOL_USDC"));
            assertEquals(List.of("187.36", "187.59", Integer.toString(24 * TRADES_PER_HOUR)),
                Stream.of("firstPrice", "lastPrice", "volume").map(name -> ticker.get(name).asText()).toList());
            assertTrue(reader.trades("SOL_USDC", 1, 0).startsWith("[{\"trade_id\":" + 8_760 * TRADES_PER_HOUR + ","));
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
}
