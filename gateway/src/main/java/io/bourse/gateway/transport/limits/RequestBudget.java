package io.bourse.gateway.transport.limits;

import java.util.concurrent.TimeUnit;

/** Limits the rate of requests per second. Bursts of as many requests are allowed. Used by one thread. */
public final class RequestBudget {
    /** Cancels reduce risk, so they have a budget of their own, which is this many times as large. */
    public static final int CANCEL_FACTOR = 2;

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final long costNs;
    /** Time at which the budget is full again, in ns. */
    private long fullNs;

    /** Creates a full budget. */
    public RequestBudget(final int requestsPerSecond, final long nowNs) {
        costNs = SECOND_NS / requestsPerSecond;
        fullNs = nowNs;
    }

    /** Takes one request and returns 0, or returns the ns until there is room for it. */
    public long take(final long nowNs) {
        return take(nowNs, 1);
    }

    /** The same for a request that counts as several. A full budget has room for any request. */
    public long take(final long nowNs, final int weight) {
        final long nextNs = refillNs(nowNs, weight);
        if (nextNs > SECOND_NS) {
            return nextNs - SECOND_NS;
        }
        fullNs = nowNs + nextNs;
        return 0;
    }

    /** Takes a request whether or not there is room for it. */
    public void charge(final long nowNs, final int weight) {
        fullNs = nowNs + refillNs(nowNs, weight);
    }

    /** The ns until there is room for one request; 0 or less if there is room now. */
    public long waitNs(final long nowNs) {
        return fullNs - nowNs + costNs - SECOND_NS;
    }

    /** The time until the budget would be full again after a request. */
    private long refillNs(final long nowNs, final int weight) {
        return Math.max(fullNs - nowNs, 0) + Math.min(weight * costNs, SECOND_NS);
    }
}
