package io.bourse.gateway.transport.limits;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts by account within a fixed window of time. Windows begin at multiples of their length. Not thread-safe. */
public final class CountWindow {
    private final Map<Long, Integer> countByAccountId = new HashMap<>();
    private final long lengthMs;
    private long number;

    /** Creates a window of this length in ms. */
    public CountWindow(final long lengthMs) {
        this.lengthMs = lengthMs;
    }

    /** The count of an account in the window of this time, in ms since 1970. */
    public int count(final long accountId, final long nowMs) {
        if (nowMs / lengthMs != number) {
            number = nowMs / lengthMs;
            countByAccountId.clear();
        }
        return countByAccountId.getOrDefault(accountId, 0);
    }

    /** Adds to the window of the latest {@link #count}. */
    public void add(final long accountId, final int count) {
        countByAccountId.merge(accountId, count, Integer::sum);
    }

    /** Seconds after which the next window has begun. */
    public long leftSeconds(final long nowMs) {
        return TimeUnit.MILLISECONDS.toSeconds(lengthMs - nowMs % lengthMs) + 1;
    }
}
