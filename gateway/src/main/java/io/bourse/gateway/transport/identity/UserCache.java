package io.bourse.gateway.transport.identity;

import io.bourse.gateway.transport.limits.Workers;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Caches keys, sessions and users, so that a known client costs no query. {@link UserChanges} removes what has changed. An entry
 * in use is also read again from time to time, in the background, which bounds the harm of a stalled event stream.
 */
final class UserCache<V> {
    /** Maximum number of entries; the least recently used is dropped first. */
    static final int ENTRIES_MAX = 10_000;
    /** Age after which an entry is read again. */
    static final long AGE_MAX_MS = 10_000;
    /** Age up to which an entry is used while it is read again. */
    static final long HELD_MAX_MS = 60_000;

    private final Map<String, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    /** Reads in progress, one per name. Each occupies a worker, which bounds their number. */
    private final Map<String, Reading<V>> readings = new HashMap<>();
    private final Workers workers;
    private final LongSupplier clockMs;

    UserCache(final Workers workers, final LongSupplier clockMs) {
        this.workers = workers;
        this.clockMs = clockMs;
    }

    /** Finds a value by name, with a reader that may block. */
    CompletableFuture<Optional<V>> find(final String name, final Supplier<Optional<V>> reader) {
        final long nowMs = clockMs.getAsLong();
        final Entry<V> entry;
        final Reading<V> reading;
        synchronized (this) {
            entry = entries.get(name);
            if (entry != null && nowMs - entry.readMs < AGE_MAX_MS) {
                return CompletableFuture.completedFuture(entry.value);
            }
            reading = readings.get(name);
        }
        final Reading<V> current = reading == null ? read(name, reader, nowMs) : reading;
        return entry == null || nowMs - entry.readMs >= HELD_MAX_MS ? current.response :
            CompletableFuture.completedFuture(entry.value);
    }

    synchronized boolean has(final String name) {
        return entries.containsKey(name);
    }

    synchronized void forget(final String name) {
        entries.remove(name);
        // A read in progress may return the old value.
        readings.remove(name);
    }

    synchronized void forgetIf(final Predicate<V> which) {
        entries.values().removeIf(entry -> entry.value.filter(which).isPresent());
        readings.clear();
    }

    private Reading<V> read(final String name, final Supplier<Optional<V>> reader, final long nowMs) {
        final Reading<V> reading = new Reading<>(new CompletableFuture<>(), nowMs);
        synchronized (this) {
            final Reading<V> other = readings.putIfAbsent(name, reading);
            if (other != null) {
                return other;
            }
        }
        workers.submit(reader::get).whenComplete((found, failure) -> {
            onRead(name, reading, found);
            if (failure == null) {
                reading.response.complete(found);
            } else {
                reading.response.completeExceptionally(failure);
            }
        });
        return reading;
    }

    private synchronized void onRead(final String name, final Reading<V> reading, final Optional<V> found) {
        if (!readings.remove(name, reading) || found == null) {
            return;
        }
        if (found.isEmpty()) {
            entries.remove(name);
            return;
        }
        entries.put(name, new Entry<>(found, reading.beganMs));
        if (entries.size() > ENTRIES_MAX) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    private record Entry<V>(Optional<V> value, long readMs) {
    }

    private record Reading<V>(CompletableFuture<Optional<V>> response, long beganMs) {
    }
}
