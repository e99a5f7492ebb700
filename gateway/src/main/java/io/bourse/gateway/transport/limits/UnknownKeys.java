package io.bourse.gateway.transport.limits;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Counts how many unknown API keys each client has recently tried. Each one costs a query of the cluster, so a client that
 * invents keys would slow down others.
 */
public final class UnknownKeys {
    /** Unknown keys of one client in a window; further ones are refused without a query. */
    static final int KEYS_MAX = 50;
    /** Length of a window. */
    public static final long WINDOW_MS = 10_000;

    private final Map<String, Integer> countByNetwork = new HashMap<>();
    private final LongSupplier clockMs;
    private long window;

    /** Creates the counts with a clock in ms. */
    public UnknownKeys(final LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Whether a client may look up a key that is not cached. */
    public synchronized boolean mayTry(final String network) {
        final long nowMs = clockMs.getAsLong();
        if (nowMs / WINDOW_MS != window) {
            window = nowMs / WINDOW_MS;
            countByNetwork.clear();
        }
        return countByNetwork.getOrDefault(network, 0) < KEYS_MAX;
    }

    /** Counts an unknown key. */
    public synchronized void add(final String network) {
        countByNetwork.merge(network, 1, Integer::sum);
    }
}
