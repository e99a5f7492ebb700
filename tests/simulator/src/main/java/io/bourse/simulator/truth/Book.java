package io.bourse.simulator.truth;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The price levels of a market, as the engine or a client has them. */
public final class Book {
    private static final long PRIME = 0x9E3779B97F4A7C15L;

    /** The quantities by price. Asks have negative keys. */
    private final Map<Long, Long> levels = new TreeMap<>();
    private long hash;

    /** Sets the quantity at a price. 0 removes the level. */
    public void put(final boolean isBid, final long price, final long quantity) {
        final long key = isBid ? price : -price;
        final Long former = quantity == 0 ? levels.remove(key) : levels.put(key, quantity);
        hash += hash(key, quantity) - hash(key, former == null ? 0 : former);
    }

    /** The quantity at a price. */
    public long quantity(final boolean isBid, final long price) {
        return levels.getOrDefault(isBid ? price : -price, 0L);
    }

    /** A hash that is the same for equal books, however they were built. */
    public long hash() {
        return hash;
    }

    @Override
    public String toString() {
        return levels.entrySet().stream().map(each -> (each.getKey() > 0 ? "bid " : "ask ") + each.getValue() + " at " +
            Math.abs(each.getKey())).collect(Collectors.joining(", ", "[", "]"));
    }

    private static long hash(final long key, final long quantity) {
        final long mixed = (key * PRIME + quantity) * PRIME;
        return quantity == 0 ? 0 : (mixed ^ mixed >>> 29) * PRIME;
    }
}
