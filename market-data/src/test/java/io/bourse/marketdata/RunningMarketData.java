package io.bourse.marketdata;

import io.bourse.client.EventSource;
import io.bourse.persistence.query.History;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The agent on a thread of its own, against a real Redis and a stream in memory. */
final class RunningMarketData implements AutoCloseable {
    private static final long LATE_NS = 200_000_000L;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final AgentRunner runner;

    RunningMarketData(final TestStream stream, final String redisUrl) {
        this(stream, redisUrl, null);
    }

    /** @param database see {@link PastTrades} */
    RunningMarketData(final TestStream stream, final String redisUrl, final Supplier<History> database) {
        this(stream, stream, redisUrl, database);
    }

    /** Starts an agent that receives events late, and none while the monitor of {@code gate} is held. */
    static RunningMarketData late(final TestStream stream, final String redisUrl, final Object gate) {
        return new RunningMarketData(stream, (from, handler) -> new LateFeed(stream.open(from, handler), gate), redisUrl, null);
    }

    private RunningMarketData(
        final TestStream stream, final EventSource.Opener source, final String redisUrl, final Supplier<History> database) {
        final RedisWatch watch = new RedisWatch();
        final MarketDataAgent agent = new MarketDataAgent(source,
            new RedisStore(RedisClient.connect(redisUrl, "test-market-data", watch)), new PastTrades(database), stream::timeMs,
            SystemNanoClock.INSTANCE);
        watch.onConnected(agent::onRedisConnected);
        runner = new AgentRunner(new BackoffIdleStrategy(1, 1, 10_000, 1_000_000), errors::add, null, agent);
        AgentRunner.startOnThread(runner);
    }

    /** Waits until the agent has stopped by itself, and returns its message. */
    String awaitStop() {
        Await.await("the agent to stop", () -> !errors.isEmpty());
        return errors.remove().getMessage();
    }

    @Override
    public void close() {
        CloseHelper.close(runner);
        assertEquals(0, errors.size(), () -> errors.toString());
    }

    private static final class LateFeed implements EventSource {
        private final EventSource feed;
        private final Object gate;
        private long polledNs = System.nanoTime();

        private LateFeed(final EventSource feed, final Object gate) {
            this.gate = gate;
            this.feed = feed;
        }

        @Override
        public int poll(final int limit) {
            final long nowNs = System.nanoTime();
            if (nowNs - polledNs < LATE_NS) {
                return 0;
            }
            polledNs = nowNs;
            synchronized (gate) {
                return feed.poll(limit);
            }
        }

        @Override
        public boolean isFollowing() {
            return feed.isFollowing();
        }

        @Override
        public boolean isCurrent() {
            return feed.isCurrent();
        }

        @Override
        public void close() {
            feed.close();
        }
    }
}
