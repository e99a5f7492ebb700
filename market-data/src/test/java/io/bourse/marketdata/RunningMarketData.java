package io.bourse.marketdata;

import io.bourse.client.EventSource;
import io.bourse.persistence.query.History;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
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

    /** Starts an agent that receives events late. */
    static RunningMarketData late(final TestStream stream, final String redisUrl) {
        return new RunningMarketData(stream, (from, handler) -> new LateFeed(stream.open(from, handler)), redisUrl, null);
    }

    /** Starts a second agent, lets the first one write, and returns when the second has noticed that and stands by. */
    static RunningMarketData standby(final TestStream stream, final String redisUrl, final Runnable write) {
        final CompletableFuture<StandbyFeed> opened = new CompletableFuture<>();
        final RunningMarketData second = new RunningMarketData(stream, (from, handler) -> {
            final StandbyFeed feed = new StandbyFeed(stream.open(from, handler));
            opened.complete(feed);
            return feed;
        }, redisUrl, null);
        Await.await("the second agent has read Redis", opened::isDone);
        write.run();
        Await.await("the second agent stands by", () -> opened.join().hasStoodBy);
        return second;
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

    /** Delivers the events of another feed only when they are due. */
    private abstract static class HeldFeed implements EventSource {
        private final EventSource feed;

        private HeldFeed(final EventSource feed) {
            this.feed = feed;
        }

        /** Is called once for each poll. */
        abstract boolean letsThrough();

        @Override
        public int poll(final int limit) {
            return letsThrough() ? feed.poll(limit) : 0;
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

    private static final class LateFeed extends HeldFeed {
        private long polledNs = System.nanoTime();

        private LateFeed(final EventSource feed) {
            super(feed);
        }

        @Override
        boolean letsThrough() {
            final long nowNs = System.nanoTime();
            if (nowNs - polledNs < LATE_NS) {
                return false;
            }
            polledNs = nowNs;
            return true;
        }
    }

    /** An agent with the same events as the writer would go on writing too. Only a writer confirms before each poll. */
    private static final class StandbyFeed extends HeldFeed {
        private boolean isConfirmed;
        private volatile boolean hasStoodBy;

        private StandbyFeed(final EventSource feed) {
            super(feed);
        }

        @Override
        public void confirm(final long nextPosition) {
            isConfirmed = true;
        }

        @Override
        boolean letsThrough() {
            hasStoodBy |= !isConfirmed;
            isConfirmed = false;
            return hasStoodBy;
        }
    }
}
