package io.bourse.wire;

/**
 * The ids that a restore skips. The lost history may have given any id up to the time of the restore in microseconds, so all
 * counters continue above it. These are the only gaps in event sequences and in the update ids of a book.
 */
public final class RestoreGap {
    private static final long NS_PER_MS = 1_000_000;
    private static final long IDS_PER_MS = 1_000;
    /** No counter gets this far by steps, and the time in microseconds has been above it since 2001. */
    private static final long LOWEST_ID_AFTER_GAP = 1_000_000_000_000_000L;

    private RestoreGap() {
    }

    /** The last id that a restore at this time skips. */
    public static long lastId(final long timestampNs) {
        return timestampNs / NS_PER_MS * IDS_PER_MS;
    }

    /** Whether a counter can go from one id to the other: by a step, or to the first id after a gap. */
    public static boolean isNext(final long previous, final long id) {
        return id == previous + 1 || id > Math.max(previous, LOWEST_ID_AFTER_GAP) && id % IDS_PER_MS == 1;
    }
}
