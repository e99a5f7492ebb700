package io.bourse.marketdata;

import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Writes market data to Redis and reads it back at start. Blocking is bounded by the time-outs of {@link RedisClient}.
 * Every method throws {@code RedisException} if Redis does not answer.
 */
final class RedisStore implements AutoCloseable {
    /** Maximum number of members of a sorted set read at once. */
    static final int PAGE_SIZE = 5_000;

    /*
     * Only a script can compare and write atomically. All its commands are idempotent. Publishing within the script keeps
     * updates in order and consistent with the data.
     */
    private static final String COMMIT = """
        local stored = redis.call('GET', KEYS[1]) or ''
        if stored ~= ARGV[1] then return '=' .. stored end
        for _, command in ipairs(cjson.decode(ARGV[3])) do
            redis.call(unpack(command))
        end
        redis.call('SET', KEYS[1], ARGV[2])
        return '=' .. ARGV[2]
        """;

    /* A wrong type counts as a loss too. */
    private static final String FIRST_SHORT = """
        for _, size in ipairs(cjson.decode(ARGV[1])) do
            local found = redis.pcall(size[1], size[2])
            if type(found) ~= 'number' or found < tonumber(size[3]) then return size[2] end
        end
        return ''
        """;

    private final RedissonClient redisson;
    private final RScript script;

    RedisStore(final RedissonClient redisson) {
        this.redisson = redisson;
        script = redisson.getScript(StringCodec.INSTANCE);
    }

    /**
     * Executes a batch and stores the next checkpoint if the stored checkpoint is the expected one; otherwise does
     * nothing.
     *
     * @param expected expected checkpoint; empty if none is stored
     * @return the checkpoint that is stored now: {@code next} if the batch took effect, in this attempt or an earlier one
     */
    String commit(final String expected, final String next, final RedisBatch batch) {
        final String stored = script.eval(RScript.Mode.READ_WRITE, COMMIT, RScript.ReturnType.STRING,
            List.of(RedisKeys.CHECKPOINT), expected, next, batch.text());
        return stored.substring(1);
    }

    /**
     * The first key that has less than it should; empty if there is none.
     *
     * @param sizes for each key a command that counts its content, the key, and the least count
     */
    String firstShortKey(final RedisBatch sizes) {
        return script.eval(
            RScript.Mode.READ_WRITE, FIRST_SHORT, RScript.ReturnType.STRING, List.of(RedisKeys.CHECKPOINT), sizes.text());
    }

    /** The stored checkpoint as text; empty if there is none. */
    String checkpointText() {
        final String text = string(RedisKeys.CHECKPOINT);
        return text == null ? "" : text;
    }

    /** Tells readers that no data is written for some time. */
    void promiseQuiet(final long durationMs) {
        redisson.<String>getBucket(RedisKeys.QUIET, StringCodec.INSTANCE).set("", Duration.ofMillis(durationMs));
    }

    /** What is left of such a promise. */
    long quietMs() {
        return Math.max(0, redisson.getBucket(RedisKeys.QUIET, StringCodec.INSTANCE).remainTimeToLive());
    }

    /** Increments the heartbeat counter: this process is active and has nothing to write. */
    void beat() {
        redisson.getAtomicLong(RedisKeys.BEAT).incrementAndGet();
    }

    /** The heartbeat counter, see {@link #beat}. */
    long beats() {
        return redisson.getAtomicLong(RedisKeys.BEAT).get();
    }

    /** The value of a string key; null if the key is absent. */
    String string(final String key) {
        return redisson.<String>getBucket(key, StringCodec.INSTANCE).get();
    }

    Map<String, String> hash(final String key) {
        return redisson.<String, String>getMap(key, StringCodec.INSTANCE).readAllMap();
    }

    /** Members of a sorted set in order, starting at {@code fromIndex}, at most {@link #PAGE_SIZE}. */
    Collection<String> members(final String key, final int fromIndex) {
        return redisson.<String>getScoredSortedSet(key, StringCodec.INSTANCE)
            .valueRange(fromIndex, fromIndex + PAGE_SIZE - 1);
    }

    @Override
    public void close() {
        redisson.shutdown(0, RedisClient.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
