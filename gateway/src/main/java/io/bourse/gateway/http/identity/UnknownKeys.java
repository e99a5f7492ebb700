package io.bourse.gateway.http.identity;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Counts how many unknown API keys each client has recently tried. Each one costs a query of the cluster, so a client that
 * invents keys would slow down others.
 */
final class UnknownKeys {
    /** Unknown keys of one client in a window; further ones are refused without a query. */
    static final int KEYS_MAX = 50;
    static final long WINDOW_MS = 10_000;

    private final Map<String, Integer> countByNetwork = new HashMap<>();
    private final LongSupplier clockMs;
    private long window;

    UnknownKeys(final LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Whether a client may look up a key that is not cached. */
    synchronized boolean mayTry(final String network) {
        final long nowMs = clockMs.getAsLong();
        if (nowMs / WINDOW_MS != window) {
            window = nowMs / WINDOW_MS;
            countByNetwork.clear();
        }
        return countByNetwork.getOrDefault(network, 0) < KEYS_MAX;
    }

    synchronized void add(final String network) {
        countByNetwork.merge(network, 1, Integer::sum);
    }
}
