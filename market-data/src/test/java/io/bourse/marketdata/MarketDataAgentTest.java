package io.bourse.marketdata;

import io.bourse.client.EventCheckpoint;
import io.bourse.schema.Side;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

import static io.bourse.marketdata.Await.await;
import static io.bourse.marketdata.MinuteBars.MINUTE_MS;
import static io.bourse.marketdata.TestStream.BTC_USDT;
import static io.bourse.marketdata.TestStream.SOL_USDC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MarketDataAgentTest {
    private static final long START_MS = 1_760_000_040_000L;

    @TempDir
    private Path directory;
    private final long seed = Seeds.seed();
    private final Random random = new Random(seed);
    private final Map<Long, String> truth = new ConcurrentHashMap<>();
    private final TestStream stream = TestStream.ofDemoMarkets(7, START_MS);
    private final BookReplica replica = new BookReplica("SOL_USDC", truth);
    private TestRedis redis;
    private MarketDataReader reader;
    private RunningMarketData marketData;

    @BeforeEach
    void start() {
        truth.put(0L, BookReplica.text(stream, SOL_USDC));
        redis = new TestRedis(directory);
        reader = MarketDataReader.connect(redis.url());
        reader.subscribe(replica);
        marketData = new RunningMarketData(stream, redis.url());
    }

    @AfterEach
    void stop() {
        marketData.close();
        reader.close();
        redis.close();
    }

    @Test
    void shouldGiveReadersTheBookAtEverySequence() {
        awaitApplied();
        joinAndAwaitBook();
        commands(2_000);
        final List<BookReplica> late = new ArrayList<>();
        try (MarketDataReader other = MarketDataReader.connect(redis.url())) {
            final BookReplica joining = new BookReplica("SOL_USDC", truth);
            assertFalse(other.isSubscribed());
            other.subscribe(joining);
            late.add(joining);
            commands(500);
            await("subscribed", other::isSubscribed);
            assertEquals(1, joining.reconnects());
            commands(500);
            joining.join(other.depth("SOL_USDC", 5_000));
            commands(2_000);
            await("book", () -> joining.updateId() == stream.updateId(SOL_USDC));
            joining.verify();
            assertTrue(joining.updateCount() > 0);
        }
        joinAndAwaitBook();
        assertEquals(1, stream.openedFromBeginning());
    }

    @Test
    void shouldTellTradesTickersAndBarsWithoutAnythingPrivate() {
        awaitApplied();
        await("subscribed", () -> replica.reconnects() > 0);
        stream.trade(SOL_USDC, Side.SELL, 10_000, 1_500, 150_000_000).balance().result();
        await("ticker", () -> !replica.told("ticker.SOL_USDC").isEmpty());
        assertEquals("{\"e\":\"trade\",\"E\":" + START_MS + ",\"t\":1,\"m\":true,\"p\":\"100\",\"q\":\"1.5\"," +
            "\"s\":\"SOL_USDC\",\"T\":" + START_MS + "}", replica.told("trade.SOL_USDC").getFirst());
        stream.at(START_MS + MINUTE_MS).trade(SOL_USDC, Side.BUY, 10_100, 500, 50_500_000).balance().result();
        awaitApplied();
        await("ticker", () -> "2".equals(PublicJson.object(reader.ticker("SOL_USDC")).get("volume").stringValue(null)));
        final String trades = reader.trades("SOL_USDC", 10, Long.MAX_VALUE);
        assertEquals("[{\"trade_id\":2,\"id\":2,\"symbol\":\"SOL_USDC\",\"price\":\"101\",\"quantity\":\"0.5\"," +
            "\"qty\":\"0.5\",\"quote_quantity\":\"50.5\",\"quoteQuantity\":\"50.5\",\"quoteQty\":\"50.5\"," +
            "\"isBuyerMaker\":false," +
            "\"is_buyer_maker\":false,\"timestamp\":1760000100000,\"time\":1760000100000}",
            trades.substring(0, trades.indexOf('}') + 1));
        assertEquals(reader.trades("SOL_USDC", 10, 2), "[" + trades.substring(trades.indexOf(",{") + 1));
        assertEquals(2, storedBars().size());
        assertEquals("0", PublicJson.object(reader.ticker("BTC_USDT")).get("lastPrice").stringValue(null));
        assertEquals(2, reader.instruments().size());
        assertEquals("BTC_USDT", reader.instruments().getLast().symbol());
        assertEquals(4, reader.assets().size());
        final String everything = replica.streams().stream().map(replica::told).toList() + trades + reader.tickers();
        assertFalse(everything.contains("98765432"), "an account id: " + everything);
    }

    @Test
    @Tag("gate")
    void shouldWriteEverythingAgainWhenRedisIsFlushed() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        final int before = reconnectsSoFar();
        redis.command("FLUSHALL");
        commands(1);
        await("told", () -> replica.reconnects() > before);
        awaitApplied();
        joinAndAwaitBook();
        redis.command("FLUSHALL");
        await("noticed without any event", () -> reader.appliedEventSequence() == stream.eventSequence());
        assertEquals(1, stream.openedFromBeginning(), "the view in memory is enough");
    }

    @Test
    @Tag("stores")
    void shouldWriteEverythingAgainWhenRedisHasEvictedAKey() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        for (final String key : List.of(RedisKeys.bids("SOL_USDC"), RedisKeys.updateId("SOL_USDC"), RedisKeys.ASSETS)) {
            final int before = reconnectsSoFar();
            assertEquals(":1", redis.command("DEL " + key));
            await("told", () -> replica.reconnects() > before);
            awaitApplied();
            assertEquals(":1", redis.command("EXISTS " + key));
            joinAndAwaitBook();
        }
        assertEquals("noeviction", reader.evictionPolicy());
        redis.command("CONFIG SET maxmemory-policy allkeys-lru");
        assertEquals("allkeys-lru", reader.evictionPolicy());
    }

    /** Neither Redis nor the members have the first events: the books come from a snapshot that the engine is asked for. */
    @Test
    void shouldBeginWithASnapshotOfTheMarketWhenTheFirstEventsAreRemoved() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        await("confirmation", () -> stream.confirmedPosition() == 100 * stream.eventSequence());
        marketData.close();
        redis.command("FLUSHALL");
        stream.remove();
        marketData = new RunningMarketData(stream, redis.url());
        await("a request", stream::isSnapshotWanted);
        commands(10);
        stream.marketSnapshot();
        await("everything to be written", () -> reader.appliedEventSequence() == stream.eventSequence());
        await("the end of the request", () -> !stream.isSnapshotWanted());
        assertEquals(2, reader.instruments().size());
        assertEquals(4, reader.assets().size());
        commands(300);
        joinAndAwaitBook();
        assertEquals(1, stream.openedFromBeginning());

        // An up-to-date agent is unaffected by a snapshot that another agent requested.
        stream.marketSnapshot();
        commands(20);
        joinAndAwaitBook();
        await("confirmation", () -> stream.confirmedPosition() == 100 * stream.eventSequence());
    }

    @Test
    void shouldWriteEverythingAgainWhenRedisHoldsAnOlderState() {
        awaitApplied();
        final String older = new StoredCheckpoint(new EventCheckpoint(7, 5, 400, 500, 9), START_MS).text();
        commands(300);
        joinAndAwaitBook();
        redis.command("DEL bourse:{md}:depth:SOL_USDC:bids");
        redis.command("SET bourse:{md}:checkpoint \"" + older + "\"");
        commands(1);
        awaitApplied();
        joinAndAwaitBook();
        assertEquals(1, stream.openedFromBeginning());
    }

    @Test
    @Tag("stores")
    void shouldShowNoOlderBookWhileAllEventsAreReadAgain() {
        awaitApplied();
        // Produce more events than the delayed agent reads in 4 s.
        while (stream.eventSequence() < 20 * MarketDataAgent.POLL_EVENTS_MAX) {
            commands(100);
        }
        awaitApplied();
        marketData.close();
        redis.command("FLUSHALL");
        marketData = RunningMarketData.late(stream, redis.url());
        final long[] shown = new long[1];
        await("written again", () -> (shown[0] = reader.appliedEventSequence()) > 0);
        assertEquals(stream.eventSequence(), shown[0]);
    }

    @Test
    void shouldTellReadersToBeginAgainWhenOneCommandDoesTooMuch() {
        awaitApplied();
        await("subscribed", () -> replica.reconnects() > 0);
        final int before = reconnectsSoFar();
        for (int i = 0; i <= PublicMarket.NEW_TRADES_MAX; i++) {
            stream.trade(SOL_USDC, Side.BUY, 10_000, 1, 10);
        }
        stream.result();
        awaitApplied();
        await("told", () -> replica.reconnects() > before);
        assertEquals(0, replica.told("trade.SOL_USDC").size());
        assertEquals(PublicMarket.NEW_TRADES_MAX + 1, tradeCount());
    }

    @Test
    void shouldMakeEverythingAgainFromTheEventsWhenAsked() {
        awaitApplied();
        commands(500);
        joinAndAwaitBook();
        final List<String> before = shown();
        redis.command("DEL bourse:{md}:depth:SOL_USDC:bids");
        redis.command("ZREMRANGEBYRANK bourse:{md}:trades:SOL_USDC 0 3");
        redis.command("DEL bourse:{md}:klines:SOL_USDC");
        assertNotEquals(before, shown());

        assertEquals(stream.eventSequence(), RebuildRequest.run(redis.url(), Await.DEADLINE_NS));

        assertEquals(before, shown());
        assertEquals(2, stream.openedFromBeginning());
        commands(100);
        joinAndAwaitBook();
    }

    /** Uses only the Redis permissions listed in docs/operate/stores.md. */
    @Test
    void shouldDoWithAUserWhoMayTouchNothingElse() {
        awaitApplied();
        marketData.close();
        assertEquals("+OK", redis.command("ACL SETUSER md on >secret resetkeys ~bourse:* resetchannels &bourse:stream:* -@all " +
            "+@read +@write +@connection +@transaction +eval +evalsha +script|load +publish +subscribe +psubscribe " +
            "+unsubscribe +punsubscribe"));
        redis.command("FLUSHALL");
        final String url = redis.url().replace("//", "//md:secret@");
        marketData = new RunningMarketData(stream, url);
        commands(300);
        awaitApplied();
        try (MarketDataReader other = MarketDataReader.connect(url)) {
            final BookReplica follower = new BookReplica("SOL_USDC", truth);
            other.subscribe(follower);
            await("subscribed", other::isSubscribed);
            assertEquals(reader.depth("SOL_USDC", 10), other.depth("SOL_USDC", 10));
        }
        joinAndAwaitBook();
    }

    @Test
    @Tag("stores")
    void shouldBeRightSoonAfterRedisWasPaused() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        redis.command("CLIENT PAUSE 4000 ALL");
        final long resumedNs = System.nanoTime() + 4_000_000_000L;
        commands(2_000);
        await("the end of the pause", () -> System.nanoTime() - resumedNs > 0);
        awaitApplied();
        joinAndAwaitBook();
        assertEquals(1, stream.openedFromBeginning());
    }

    @Test
    void shouldGoOnWhenRedisComesBackWithItsData() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        final int before = reconnectsSoFar();
        redis.stop();
        commands(300);
        assertFalse(reader.isHealthy());
        redis.start();
        await("subscribed again", () -> replica.reconnects() > before);
        awaitApplied();
        joinAndAwaitBook();
        commands(100);
        joinAndAwaitBook();
        assertEquals(1, stream.openedFromBeginning());
    }

    @Test
    void shouldGoOnWhenRedisComesBackEmpty() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        final int before = reconnectsSoFar();
        redis.stop();
        redis.deleteData();
        redis.start();
        await("subscribed again", () -> replica.reconnects() > before);
        awaitApplied();
        commands(100);
        awaitApplied();
        joinAndAwaitBook();
    }

    @Test
    void shouldTellReadersWhenTheirSubscriptionIsCut() {
        awaitApplied();
        joinAndAwaitBook();
        final int before = reconnectsSoFar();
        redis.command("CLIENT KILL TYPE pubsub");
        commands(50);
        await("told", () -> replica.reconnects() > before);
        joinAndAwaitBook();
    }

    @Test
    void shouldTellReadersBeforeATradeThatDoesNotFollowTheLast() {
        awaitApplied();
        joinAndAwaitBook();
        final int before = reconnectsSoFar();
        redis.command("PUBLISH " + RedisKeys.CHANNEL_PREFIX + "trade.LOST '{\"t\":7}'");
        await("first", () -> replica.told("trade.LOST").size() == 1);
        redis.command("PUBLISH " + RedisKeys.CHANNEL_PREFIX + "trade.LOST '{\"t\":7}'");
        redis.command("PUBLISH " + RedisKeys.CHANNEL_PREFIX + "trade.LOST '{\"t\":9}'");
        await("second", () -> replica.told("trade.LOST").size() == 2);
        assertEquals(before + 1, replica.reconnects());
        assertEquals("{\"t\":9}", replica.told("trade.LOST").getLast());
        joinAndAwaitBook();
    }

    @Test
    void shouldGoOnAfterARestartWithoutGap() {
        awaitApplied();
        commands(300);
        joinAndAwaitBook();
        final int before = reconnectsSoFar();
        marketData.close();
        final String ticker = reader.ticker("SOL_USDC");
        commands(300);
        marketData = new RunningMarketData(stream, redis.url());
        await("book", () -> replica.updateId() == stream.updateId(SOL_USDC));
        replica.verify();
        assertEquals(before, replica.reconnects());
        assertEquals(1, stream.openedFromBeginning());
        assertFalse(ticker.isEmpty());
        awaitApplied();
        await("ticker", () ->
            tradeCount() == PublicJson.object(reader.ticker("SOL_USDC")).get("trades").longValue());
    }

    @Test
    void shouldReadAllEventsWhenTheStoredDataIsBroken() {
        awaitApplied();
        commands(300);
        awaitApplied();
        marketData.close();
        redis.command("ZADD bourse:{md}:depth:SOL_USDC:bids 0 1rubbish");
        assertTrue(messageOf(() -> reader.depth("SOL_USDC", 10)).contains("in Redis"));
        redis.command("HSET bourse:{md}:instruments SOL_USDC {}");
        assertTrue(messageOf(() -> reader.depth("SOL_USDC", 10)).contains("in what Redis holds"));
        assertTrue(messageOf(() -> reader.instruments()).contains("in what Redis holds"));
        marketData = new RunningMarketData(stream, redis.url());
        await("read again", () -> stream.openedFromBeginning() == 2 && isReadable());
        joinAndAwaitBook();
    }

    @Test
    void shouldReadAllEventsOfAnotherHistory() {
        awaitApplied();
        commands(300);
        awaitApplied();
        marketData.close();
        final TestStream other = TestStream.ofDemoMarkets(8, START_MS);
        other.level(SOL_USDC, Side.BUY, 5, 5).result();
        try (RunningMarketData second = new RunningMarketData(other, redis.url())) {
            await("other history " + second, () -> reader.appliedEventSequence() == other.eventSequence());
            assertEquals("{\"bids\":[[\"0.05\",\"0.005\"]],\"asks\":[],\"lastUpdateId\":1}", reader.depth("SOL_USDC", 5));
        }
        marketData = new RunningMarketData(stream, redis.url());
    }

    @Test
    void shouldStandByWhileAnotherProcessWritesAndTakeOverAfterIt() {
        awaitApplied();
        joinAndAwaitBook();
        try (RunningMarketData second = new RunningMarketData(stream, redis.url())) {
            for (int i = 0; i < 20; i++) {
                commands(50);
                awaitApplied();
            }
            joinAndAwaitBook();
            marketData.close();
            commands(100);
            await("taken over by " + second, () -> reader.appliedEventSequence() == stream.eventSequence());
            joinAndAwaitBook();
        }
        marketData = new RunningMarketData(stream, redis.url());
    }

    @Test
    @Tag("stores")
    void shouldTakeOverByTimeWithoutAnyEvent() {
        awaitApplied();
        commands(100);
        joinAndAwaitBook();
        awaitApplied();
        try (RunningMarketData second = RunningMarketData.standby(stream, redis.url(), () -> commands(10))) {
            joinAndAwaitBook();
            final int before = reconnectsSoFar();
            // An idle stream must not cause a takeover while the active agent is alive.
            final long quietUntilNs =
                System.nanoTime() + MarketDataAgent.TAKEOVER_NS + 2 * MarketDataAgent.STANDBY_LOOK_NS;
            await("more than a take-over takes", () -> System.nanoTime() - quietUntilNs > 0);
            assertEquals(before, replica.reconnects());
            marketData.close();
            await("taken over by " + second, () -> replica.reconnects() > before);
            awaitApplied();
            joinAndAwaitBook();
            stream.at(stream.timeMs() + MINUTE_MS + MarketDataAgent.MINUTE_GRACE_MS);
            final String minute = " " + MinuteBars.minute(stream.timeMs() - MarketDataAgent.MINUTE_GRACE_MS);
            await("the end of a minute by time", () -> redis.command(
                "EVAL \"return {ok=redis.call('GET','" + RedisKeys.CHECKPOINT + "')}\" 0").endsWith(minute));
        }
        marketData = new RunningMarketData(stream, redis.url());
    }

    @Test
    void shouldNotWaitForASubscriberThatDoesNotRead() throws IOException {
        awaitApplied();
        redis.command("CONFIG SET client-output-buffer-limit \"pubsub 65536 32768 1\"");
        try (Socket slow = new Socket()) {
            slow.setReceiveBufferSize(4_096);
            slow.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), redis.port()));
            final OutputStream output = slow.getOutputStream();
            output.write("PSUBSCRIBE bourse:stream:*\r\n".getBytes(StandardCharsets.UTF_8));
            output.flush();
            await("subscribed", () -> !":0".equals(redis.command("PUBSUB NUMPAT")));
            commands(5_000);
            awaitApplied();
        }
        joinAndAwaitBook();
    }

    @Test
    void shouldOnlyHoldTexts() {
        awaitApplied();
        commands(500);
        awaitApplied();
        final RedisStore store = new RedisStore(RedisClient.connect(redis.url(), "test", new RedisWatch()));
        try {
            assertTrue(store.checkpointText().matches("[0-9 ]+"), store.checkpointText());
            assertTrue(store.members(RedisKeys.bids("SOL_USDC"), 0).stream().allMatch(t -> t.matches("\\d{19} \\d+")));
            assertTrue(store.members(RedisKeys.trades("SOL_USDC"), 0).stream().allMatch(t -> t.matches("[\\d ]+")));
            assertTrue(store.hash(RedisKeys.TICKERS).get("SOL_USDC").startsWith("{\"symbol\":\"SOL_USDC\""));
            assertEquals(PublicMarket.TRADES_KEPT,
                Math.max(PublicMarket.TRADES_KEPT, store.members(RedisKeys.trades("SOL_USDC"), 0).size()));
        } finally {
            store.close();
        }
    }

    @Test
    void shouldRefuseUnknownSymbols() {
        awaitApplied();
        assertEquals("unknown symbol: XRP_USDC", messageOf(() -> reader.depth("XRP_USDC", 10)));
        assertEquals("unknown symbol: ", messageOf(() -> reader.ticker("")));
        assertEquals("unknown symbol: " + "X".repeat(18), messageOf(() -> reader.trades("X".repeat(100), 1, 0)));
    }

    /** Returns the published data of a market. The ticker lags by a second. */
    private List<String> shown() {
        return List.of(reader.depth("SOL_USDC", 5_000), reader.trades("SOL_USDC", 1_000, 0), storedBars().toString(),
            reader.depth("BTC_USDT", 5_000), reader.instruments().toString(), reader.books().toString());
    }

    private Collection<String> storedBars() {
        try (RedisStore store = new RedisStore(RedisClient.connect(redis.url(), "test", new RedisWatch()))) {
            return store.members(RedisKeys.klines("SOL_USDC"), 0);
        }
    }

    private void commands(final int count) {
        for (int i = 0; i < count; i++) {
            if (random.nextInt(10) == 0) {
                stream.at(stream.timeMs() + 100);
            }
            final int id = random.nextInt(4) == 0 ? BTC_USDT : SOL_USDC;
            stream.randomCommand(random, id, () -> truth.put(stream.updateId(SOL_USDC),
                BookReplica.text(stream, SOL_USDC)));
        }
    }

    private void awaitApplied() {
        await("event " + stream.eventSequence(), () -> isReadable() &&
            reader.appliedEventSequence() == stream.eventSequence());
    }

    private boolean isReadable() {
        try {
            return reader.appliedEventSequence() == stream.eventSequence() && !reader.depth("SOL_USDC", 1).isEmpty();
        } catch (final MarketDataException e) {
            return false;
        }
    }

    private void joinAndAwaitBook() {
        await("subscribed", () -> replica.reconnects() > 0);
        await("book at " + stream.updateId(SOL_USDC), () -> {
            if (isReadable()) {
                replica.join(reader.depth("SOL_USDC", 5_000));
            }
            return replica.updateId() == stream.updateId(SOL_USDC);
        });
        replica.verify();
    }

    /** Includes the resets that are still on their way, such as that of the first write: a marker arrives after them. */
    private int reconnectsSoFar() {
        final int markers = replica.told("marker").size();
        redis.command("PUBLISH " + RedisKeys.CHANNEL_PREFIX + "marker {}");
        await("marker", () -> replica.told("marker").size() > markers);
        return replica.reconnects();
    }

    private long tradeCount() {
        final String trades = reader.trades("SOL_USDC", 1, 0);
        return trades.equals("[]") ? 0 : PublicJson.object(trades.substring(1, trades.length() - 1)).get("id").longValue();
    }

    private static String messageOf(final Runnable read) {
        try {
            read.run();
            return "no error";
        } catch (final MarketDataException e) {
            return e.getMessage();
        }
    }
}
