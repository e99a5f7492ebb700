package io.bourse.gateway.transport.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Encodes a public response once for each change of its {@link Inputs}. The first request with a key only reveals the topics
 * that its handler reads. Each further one learns their present versions from the {@link WatchedStore}, and gets the body that
 * was encoded after the store had these versions. A body is therefore never older than a read of the store would be. Errors are
 * not shared. Thread-safe, and never blocks.
 */
public final class ResponseCache {
    /** Keys that were requested repeatedly, and their bytes with those of their bodies. */
    static final int ENTRIES_MAX = 4_096;
    static final long BYTES_MAX = 32 << 20;
    /** The bytes of as many keys that were requested once. They have no body, and displace only each other. */
    static final long NEWCOMER_BYTES_MAX = 4 << 20;

    /** A request then reads the store itself, because the shared read may be in another client's queue or on a dead socket. */
    static final long SHARED_WAIT_MS_MAX = 250;
    /** An estimate for the objects of an entry, and for each of its topics with its version. */
    private static final int OVERHEAD_BYTES = 256;

    private final RecentEntries<Entry> newcomers = new RecentEntries<>(ENTRIES_MAX, NEWCOMER_BYTES_MAX);
    private final RecentEntries<Entry> repeated = new RecentEntries<>(ENTRIES_MAX, BYTES_MAX);
    private final LongSupplier catalogueVersion;

    /** Creates an empty cache. It shares nothing while the version of the catalogue is negative. */
    public ResponseCache(final LongSupplier catalogueVersion) {
        this.catalogueVersion = catalogueVersion;
    }

    /**
     * Returns the body of a response, which must not be changed.
     *
     * @param key     everything in the request that the body depends on
     * @param handler encodes the body, or throws. It reports all that it reads to {@link Inputs}.
     * @param worker  runs a task that may block, within the budget and the deadline of the request
     */
    public CompletableFuture<byte[]> get(
        final String key, final Supplier<byte[]> handler, final Function<Supplier<byte[]>, CompletableFuture<byte[]>> worker) {
        return new Request(key, handler, worker).respond();
    }

    private static <T> CompletableFuture<T> briefly(final CompletableFuture<T> shared, final T otherwise) {
        return shared.isDone() ? shared : shared.copy().completeOnTimeout(otherwise, SHARED_WAIT_MS_MAX, TimeUnit.MILLISECONDS);
    }

    private static final class Entry {
        private final CompletableFuture<Topics> topics = new CompletableFuture<>();
        private Load newest;

        private long byteCount(final Body body) {
            return OVERHEAD_BYTES * (1L + topics.getNow(Topics.UNWATCHED).count()) + (body == null ? 0 : body.length());
        }
    }

    /**
     * A run of a handler that began after the store and the catalogue had these versions.
     *
     * @param body null if the handler has failed, or has read other topics
     */
    private record Load(List<String> versions, long catalogue, long beganMs, CompletableFuture<Body> body) {
        private boolean serves(final List<String> presentVersions, final long presentCatalogue, final long nowMs) {
            final boolean isUseless = body.isDone() && (body.resultNow() == null || body.resultNow().isExpired(nowMs));
            return !isUseless && nowMs >= beganMs && catalogue == presentCatalogue && versions.equals(presentVersions);
        }
    }

    private final class Request {
        private final String key;
        private final Supplier<byte[]> handler;
        private final Function<Supplier<byte[]>, CompletableFuture<byte[]>> worker;
        private Entry entry;
        private volatile Body encoded;

        private Request(
            final String key, final Supplier<byte[]> handler,
            final Function<Supplier<byte[]>, CompletableFuture<byte[]>> worker) {
            this.key = key;
            this.handler = handler;
            this.worker = worker;
        }

        private CompletableFuture<byte[]> respond() {
            if (enter()) {
                return encode(System.currentTimeMillis()).whenComplete((bytes, failure) -> onFirst(encoded));
            }
            return briefly(briefly(entry.topics, Topics.UNWATCHED).thenCompose(Topics::versions), null)
                .thenCompose(this::respond);
        }

        /** Finds the entry, and returns whether it is new. */
        private boolean enter() {
            synchronized (ResponseCache.this) {
                entry = repeated.get(key);
                if (entry != null) {
                    return false;
                }
                entry = newcomers.remove(key);
                final boolean isNew = entry == null;
                if (isNew) {
                    entry = new Entry();
                }
                (isNew ? newcomers : repeated).put(key, entry, entry.byteCount(null));
                return isNew;
            }
        }

        private CompletableFuture<byte[]> respond(final List<String> versions) {
            final long catalogue = catalogueVersion.getAsLong();
            if (versions == null || catalogue < 0) {
                return worker.apply(handler);
            }
            final long nowMs;
            final boolean isServed;
            final Load load;
            synchronized (entry) {
                nowMs = System.currentTimeMillis();
                isServed = entry.newest != null && entry.newest.serves(versions, catalogue, nowMs);
                if (!isServed) {
                    entry.newest = new Load(versions, catalogue, nowMs, new CompletableFuture<>());
                }
                load = entry.newest;
            }
            if (!isServed) {
                return encode(nowMs).whenComplete((bytes, failure) -> onLoaded(load, encoded));
            }
            return briefly(load.body, null).thenCompose(body -> body == null || body.isExpired(nowMs) ?
                worker.apply(handler) : CompletableFuture.completedFuture(body.at(System.currentTimeMillis())));
        }

        private CompletableFuture<byte[]> encode(final long beganMs) {
            return worker.apply(() -> {
                encoded = new Inputs(beganMs).record(handler);
                return encoded.at(System.currentTimeMillis());
            });
        }

        private void onFirst(final Body body) {
            if (body == null) {
                forget();
            }
            entry.topics.complete(body == null ? Topics.UNWATCHED : body.topics());
            account(null);
        }

        private void onLoaded(final Load load, final Body body) {
            final boolean isShared = body != null && body.topics().equals(entry.topics.resultNow());
            if (isShared) {
                account(body);
            } else {
                forget();
            }
            load.body.complete(isShared ? body : null);
        }

        private void account(final Body body) {
            synchronized (ResponseCache.this) {
                final RecentEntries<Entry> table = repeated.get(key) == entry ? repeated : newcomers;
                if (table.get(key) == entry && (body != null || table == newcomers)) {
                    table.put(key, entry, entry.byteCount(body));
                }
            }
        }

        private void forget() {
            synchronized (ResponseCache.this) {
                repeated.remove(key);
                newcomers.remove(key);
            }
        }
    }
}
