package io.bourse.gateway.trading.sessions;

import org.agrona.collections.ArrayUtil;
import org.agrona.collections.Hashing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Connections by the id of an account or an instrument. Changed under a lock, read without one and without allocation. */
public final class SessionTable {
    private static final int BUCKETS = 4_096;
    private static final ClientConnection[] NOBODY = {};

    private record Entry(long key, ClientConnection[] sessions, Entry next) {
    }

    private final AtomicReferenceArray<Entry> buckets = new AtomicReferenceArray<>(BUCKETS);

    /** Connections of a key. The array must not be changed. */
    public ClientConnection[] of(final long key) {
        for (Entry entry = buckets.get(bucket(key)); entry != null; entry = entry.next) {
            if (entry.key == key) {
                return entry.sessions;
            }
        }
        return NOBODY;
    }

    public synchronized void add(final long key, final ClientConnection session) {
        set(key, ArrayUtil.add(of(key), session));
    }

    public synchronized void remove(final long key, final ClientConnection session) {
        set(key, ArrayUtil.remove(of(key), session));
    }

    boolean isEmpty() {
        return IntStream.range(0, BUCKETS).allMatch(i -> buckets.get(i) == null);
    }

    public void forEach(final Consumer<ClientConnection> action) {
        final List<ClientConnection> everybody = new ArrayList<>();
        for (int i = 0; i < BUCKETS; i++) {
            for (Entry entry = buckets.get(i); entry != null; entry = entry.next) {
                everybody.addAll(List.of(entry.sessions));
            }
        }
        everybody.forEach(action);
    }

    private void set(final long key, final ClientConnection[] sessions) {
        Entry first = sessions.length == 0 ? null : new Entry(key, sessions, null);
        for (Entry entry = buckets.get(bucket(key)); entry != null; entry = entry.next) {
            if (entry.key != key) {
                first = new Entry(entry.key, entry.sessions, first);
            }
        }
        buckets.set(bucket(key), first);
    }

    private static int bucket(final long key) {
        return Hashing.hash(key, BUCKETS - 1);
    }
}
