package io.bourse.gateway.transport.cache;

import io.bourse.client.StoreVersions;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test decides when the store answers and when workers run, to produce the orders of events that matter. */
class ResponseCacheTest {
    private final Queue<Runnable> pending = new ArrayDeque<>();
    private final WatchedStore<String> store = new WatchedStore<>(String.class, this::versions, _ -> this.isFresh);
    private final ResponseCache cache = new ResponseCache(() -> this.catalogueVersion);
    private int value;
    private long catalogueVersion;
    private boolean isFresh = true;
    private boolean isDown;
    private long quietNs;
    private int readCount;
    private int questionCount;

    @Test
    void shouldEncodeOnceForEachChangeOfTheStoreOrTheCatalogue() {
        warm("a", this::read);
        assertSame(get("a", this::read), get("a", this::read));
        value++;
        final List<CompletableFuture<byte[]>> responses = IntStream.range(0, 50).mapToObj(_ -> send("a", this::read)).toList();
        final int questionsBefore = questionCount;
        finish();
        responses.forEach(response -> assertEquals("1", text(response.join())));
        assertEquals(1, readCount);
        assertEquals(questionsBefore + 1, questionCount, "all but the first request share a question");
        catalogueVersion++;
        assertReads(1, "a", this::read);
    }

    @Test
    void shouldNotUseAQuestionOrALoadThatIsOlderThanTheRequest() {
        warm("a", this::read);
        final CompletableFuture<byte[]> early = send("a", this::read);
        value++;
        final CompletableFuture<byte[]> late = send("a", this::read);
        finish();
        assertEquals("0 1", text(early.join()) + " " + text(late.join()));

        value++;
        final Supplier<byte[]> overtaken = () -> {
            final byte[] body = read();
            value++;
            return body;
        };
        assertEquals("2", text(get("a", overtaken)));
        assertEquals("3", text(get("a", this::read)));
    }

    @Test
    void shouldAskNothingWhileTheWriterIsQuiet() {
        quietNs = 1;
        warm("a", this::read);
        value++;
        quietNs = TimeUnit.HOURS.toNanos(1);
        assertEquals("1", text(get("a", this::read)), "the first promise has ended");
        questionCount = 0;
        assertTrue(send("a", this::read).isDone());
        assertEquals(0, questionCount);
        isFresh = false;
        assertReads(3, "a", this::read);
    }

    @Test
    void shouldLetEachRequestReadAStoreThatIsStaleOrDown() {
        warm("a", this::read);
        isFresh = false;
        assertReads(3, "a", this::read);
        isFresh = true;
        isDown = true;
        assertReads(3, "a", this::read);
        isDown = false;
        get("a", this::read);
        assertReads(0, "a", this::read);
    }

    @Test
    void shouldShareNeitherErrorsNorWhatHasNoVersionNorWhatHasExpired() {
        warm("a", this::read);
        value++;
        final CompletableFuture<byte[]> failed = send("a", () -> {
            throw new IllegalStateException("over budget");
        });
        final CompletableFuture<byte[]> other = send("a", this::read);
        finish();
        assertTrue(failed.isCompletedExceptionally());
        assertEquals("1", text(other.join()));
        assertReads(3, "unwatched", () -> readAfter(Inputs::onUnwatchedRead));
        assertReads(3, "expired", () -> readAfter(() -> Inputs.onPeriod(timeMs -> timeMs + 1)));
    }

    @Test
    void shouldWatchATopicThatAHandlerBeginsToRead() {
        warm("a", () -> new byte[0]);
        catalogueVersion++;
        get("a", this::read);
        value++;
        assertEquals("1", text(get("a", this::read)));
    }

    @Test
    void shouldKeepWhatIsRequestedRepeatedlyWithinItsLimits() {
        warm("kept", this::read);
        IntStream.range(0, 2 * ResponseCache.ENTRIES_MAX).forEach(i -> get("once" + i, this::read));
        assertReads(0, "kept", this::read);
        warm("dropped", this::read);
        final byte[] large = new byte[(int) (ResponseCache.BYTES_MAX / 8)];
        for (int i = 0; i < 8; i++) {
            warm("large" + i, () -> large);
            assertReads(0, "kept", this::read);
        }
        assertReads(2, "dropped", this::read);
    }

    @Test
    void shouldMoveTheTimesInABodyWithTheClock() {
        final Body body = new Inputs(0).record(() -> ("[{\"at\":" + Inputs.clock("at") + "000,\"flat\":1,\"from\":" +
            Inputs.clock("from", System.currentTimeMillis(), -5) + "},{\"at\":" + Inputs.clock("at") + "}]")
            .getBytes(StandardCharsets.UTF_8));
        assertEquals("[{\"at\":2000000000001000,\"flat\":1,\"from\":1999999999996},{\"at\":2000000000001}]",
            text(body.at(2_000_000_000_001L)));
    }

    private void warm(final String key, final Supplier<byte[]> handler) {
        get(key, handler);
        get(key, handler);
        readCount = 0;
    }

    /** Sends three requests. */
    private void assertReads(final int expectedReadCount, final String key, final Supplier<byte[]> handler) {
        readCount = 0;
        IntStream.range(0, 3).forEach(_ -> get(key, handler));
        assertEquals(expectedReadCount, readCount, key);
    }

    private byte[] get(final String key, final Supplier<byte[]> handler) {
        final CompletableFuture<byte[]> response = send(key, handler);
        finish();
        return response.resultNow();
    }

    private CompletableFuture<byte[]> send(final String key, final Supplier<byte[]> handler) {
        return cache.get(key, handler, task -> CompletableFuture.supplyAsync(task, pending::add));
    }

    private void finish() {
        while (!pending.isEmpty()) {
            pending.poll().run();
        }
    }

    private byte[] readAfter(final Runnable report) {
        report.run();
        return read();
    }

    private byte[] read() {
        readCount++;
        store.onRead("topic");
        return Integer.toString(value).getBytes(StandardCharsets.UTF_8);
    }

    private CompletableFuture<StoreVersions> versions(final List<String> topics) {
        questionCount++;
        final StoreVersions present = new StoreVersions(1, topics.stream().map(topic -> topic + value).toList(), quietNs);
        return isDown ? CompletableFuture.failedFuture(new IllegalStateException("down")) :
            CompletableFuture.supplyAsync(() -> present, pending::add);
    }

    private static String text(final byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }
}
