package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.engine.collection.Hashing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The state: encoded rows by their paths. Encoded, they need little memory, and a snapshot only copies them. */
final class Rows {
    /** Maximum number of rows that expire at the start of one command. */
    static final int EXPIRIES_MAX = 32;

    /** Memory for the paths of a row, their entries in the tree and the headers of the arrays, in bytes. */
    private static final int ROW_OVERHEAD = 200;
    private static final long PRIME = 0x100000001B3L;

    private final NavigableMap<byte[], byte[]> byPath = new TreeMap<>(Arrays::compareUnsigned);
    private final AccountsListener listener;
    private Instant now = Instant.EPOCH;
    private long hash;
    private long length;
    /** The memory of all rows in bytes, by the code of the index of their first path. */
    private final long[] memory = new long[Byte.MAX_VALUE];
    private final int[] counts = new int[Byte.MAX_VALUE];

    Rows(final AccountsListener listener) {
        this.listener = listener;
    }

    /** Sets the time. Rows that have expired by then are not found any more, even while they are still here. */
    void at(final Instant time) {
        now = time;
    }

    Instant now() {
        return now;
    }

    /** The sum of the hashes of all rows; 0 without rows. */
    long hash() {
        return hash;
    }

    /** About the memory that the rows of users need, in bytes. */
    long length() {
        return length;
    }

    /** About the memory that the rows of one kind need, in bytes. */
    long memory(final Index index) {
        return memory[index.code()];
    }

    /** About the memory that all rows need, in bytes. */
    long memory() {
        long sum = 0;
        for (final long each : memory) {
            sum += each;
        }
        return sum;
    }

    /** The number of rows of one kind, with those that have expired and are still here. */
    int count(final Index index) {
        return counts[index.code()];
    }

    /** The number of all rows. */
    long count() {
        long sum = 0;
        for (final int each : counts) {
            sum += each;
        }
        return sum;
    }

    /** The first row whose path begins like this, even if it has expired; null if there is none. */
    <R extends Row> R first(final Class<R> type, final byte[] start) {
        return from(start, null).findFirst().map(entry -> Codec.decode(entry.getValue(), type)).orElse(null);
    }

    /** The last row of an index whose only part is a number; null if there is none. */
    <R extends Row> R last(final Class<R> type, final Index index) {
        final Map.Entry<byte[], byte[]> entry = byPath.floorEntry(index.path(Long.MAX_VALUE));
        return entry != null && startsWith(entry.getKey(), index.path()) ? Codec.decode(entry.getValue(), type) : null;
    }

    /** The row of a whole path; null if there is none. */
    <R extends Row> R get(final Class<R> type, final byte[] path) {
        final byte[] encoded = byPath.get(path);
        final R row = encoded == null ? null : Codec.decode(encoded, type);
        return row == null || hasExpired(row) ? null : row;
    }

    /** The rows whose paths begin like this. */
    <R extends Row> List<R> list(final Class<R> type, final byte[] start) {
        return from(start, null).map(entry -> Codec.decode(entry.getValue(), type)).filter(row -> !hasExpired(row)).toList();
    }

    /** Paths and encoded rows, also those that have expired; {@code after} may be null. */
    Stream<Map.Entry<byte[], byte[]>> from(final byte[] start, final byte[] after) {
        final Map.Entry<byte[], byte[]> first = after == null ? byPath.ceilingEntry(start) : byPath.higherEntry(after);
        // The stream of a part of the tree would count its entries first.
        return Stream.iterate(first, entry -> entry != null && startsWith(entry.getKey(), start),
            entry -> byPath.higherEntry(entry.getKey()));
    }

    boolean hasExpired(final Row row) {
        return row.expires() != null && !row.expires().isAfter(now);
    }

    /** Adds or replaces a row, and publishes it. */
    void put(final Row row) {
        final byte[] encoded = Codec.encode(row);
        store(row, encoded);
        if (isPublished(row)) {
            listener.onRow(encoded, false);
        }
    }

    /** Adds or replaces a row without an event. */
    void store(final Row row, final byte[] encoded) {
        final List<byte[]> paths = paths(row);
        forget(paths.getFirst());
        if (row.isHeld()) {
            for (final byte[] path : paths) {
                byPath.put(path, encoded);
            }
            memory[paths.getFirst()[0]] += ROW_OVERHEAD + encoded.length;
            counts[paths.getFirst()[0]]++;
            length += lengthOf(row, encoded);
            hash += hashOf(encoded);
        }
    }

    /** Removes a row, here and from the history. */
    void remove(final Row row) {
        forget(row);
        if (isPublished(row)) {
            listener.onRow(Codec.encode(row), true);
        }
    }

    /** The types of rows that have events are fixed, because a log must replay to the same events. */
    static boolean isPublished(final Row row) {
        return Codec.precedes(row, Row.Listening.class);
    }

    /** Removes the row with the identity of this one, if there is one. The history keeps it. */
    void forget(final Row row) {
        forget(row.paths().getFirst());
    }

    private void forget(final byte[] firstPath) {
        final byte[] encoded = byPath.get(firstPath);
        if (encoded != null) {
            final Row held = Codec.decode(encoded, Row.class);
            final List<byte[]> paths = paths(held);
            for (final byte[] path : paths) {
                byPath.remove(path);
            }
            memory[paths.getFirst()[0]] -= ROW_OVERHEAD + encoded.length;
            counts[paths.getFirst()[0]]--;
            length -= lengthOf(held, encoded);
            hash -= hashOf(encoded);
        }
    }

    /** Drops the rows that have expired first. */
    void expire() {
        for (final Row row : from(Index.EXPIRY.path(), null).limit(EXPIRIES_MAX)
            .map(entry -> Codec.decode(entry.getValue(), Row.class)).takeWhile(this::hasExpired).toList()) {
            if (row.isHistory()) {
                forget(row);
            } else {
                remove(row);
            }
        }
    }

    /** Visits each row once, in the order of their first paths. */
    void accept(final Consumer<byte[]> visitor) {
        byPath.headMap(Index.USER_BY_NAME.path()).values().forEach(visitor);
    }

    private static List<byte[]> paths(final Row row) {
        final List<byte[]> paths = new ArrayList<>(row.paths());
        if (row.expires() != null) {
            paths.add(Index.EXPIRY.path(row.expires(), paths.getFirst()));
        }
        return paths;
    }

    static long lengthOf(final Row row, final byte[] encoded) {
        return row.userId() == null ? 0 : ROW_OVERHEAD + encoded.length;
    }

    private static boolean startsWith(final byte[] path, final byte[] start) {
        return path.length >= start.length && Arrays.equals(path, 0, start.length, start, 0, start.length);
    }

    private static long hashOf(final byte[] encoded) {
        long sum = encoded.length;
        for (final byte each : encoded) {
            sum = (sum ^ each & 0xFF) * PRIME;
        }
        return Hashing.mix(sum);
    }
}
