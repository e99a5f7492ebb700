package io.bourse.gateway.transport.cache;

import java.util.LinkedHashMap;

/** A table with limited entries and bytes, which drops the least recently used. Not thread-safe. */
final class RecentEntries<V> {
    private record Sized<V>(V value, long byteCount) {
    }

    private final LinkedHashMap<String, Sized<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final int entriesMax;
    private final long bytesMax;
    private long byteCount;

    RecentEntries(final int entriesMax, final long bytesMax) {
        this.entriesMax = entriesMax;
        this.bytesMax = bytesMax;
    }

    /** Returns null for an unknown key, as {@link #remove} does. */
    V get(final String key) {
        final Sized<V> entry = entries.get(key);
        return entry == null ? null : entry.value;
    }

    V remove(final String key) {
        final Sized<V> entry = entries.remove(key);
        if (entry == null) {
            return null;
        }
        byteCount -= entry.byteCount;
        return entry.value;
    }

    void put(final String key, final V value, final long valueByteCount) {
        remove(key);
        final Sized<V> entry = new Sized<>(value, valueByteCount + (long) Character.BYTES * key.length());
        entries.put(key, entry);
        byteCount += entry.byteCount;
        while (entries.size() > entriesMax || byteCount > bytesMax) {
            byteCount -= entries.pollFirstEntry().getValue().byteCount;
        }
    }
}
