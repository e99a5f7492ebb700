package io.bourse.marketdata;

import org.redisson.client.RedisException;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Requests that the market-data process rebuilds all data in Redis from the event stream. */
public final class RebuildRequest {
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Without a heartbeat for this long, no process is running; see {@link MarketDataAgent#CHECK_INTERVAL_NS}. */
    private static final long RESPONSE_NS_MAX = 3 * MarketDataAgent.CHECK_INTERVAL_NS;

    private RebuildRequest() {
    }

    /**
     * Requests a rebuild and waits for its end. Meanwhile readers are told that market data is being gathered.
     *
     * @param timeoutNs maximum time to wait, in ns
     * @return sequence of the event that Redis is current to
     * @throws MarketDataException if Redis does not answer, no market-data process is running, or the time-out expires
     */
    public static long run(final String redisUrl, final long timeoutNs) {
        try (RedisStore store = new RedisStore(RedisClient.connect(redisUrl, "bourse-rebuild", new RedisWatch()))) {
            final long beats = store.beats();
            final String request = StoredCheckpoint.requestText(ThreadLocalRandom.current().nextLong());
            String stored;
            do {
                stored = store.checkpointText();
            } while (!store.commit(stored, request, new RedisBatch()).equals(request));
            final long beginNs = System.nanoTime();
            StoredCheckpoint done = null;
            while (done == null) {
                final long waitedNs = System.nanoTime() - beginNs;
                if (waitedNs > timeoutNs) {
                    throw new MarketDataException("not done after " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) +
                        " s; the rebuild continues, see the log of market-data");
                }
                if (waitedNs > RESPONSE_NS_MAX && store.beats() == beats && store.checkpointText().equals(request)) {
                    throw new MarketDataException("no market-data process writes to this Redis; it will do so when it starts");
                }
                LockSupport.parkNanos(LOOK_INTERVAL_NS);
                done = StoredCheckpoint.parse(store.checkpointText());
            }
            return done.event().eventSequence();
        } catch (final RedisException e) {
            throw new MarketDataException("Redis does not respond", e);
        }
    }
}
