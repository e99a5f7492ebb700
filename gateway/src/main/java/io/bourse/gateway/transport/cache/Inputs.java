package io.bourse.gateway.transport.cache;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Records what a response is made of, while its handler runs. The catalogue is an input of every response. The static methods
 * do nothing on a thread that encodes no response for the {@link ResponseCache}.
 */
public final class Inputs {
    /** A body is encoded again at this age, which also covers changes that an operator makes in a store by hand. */
    static final long AGE_MAX_MS = 10_000;

    private static final ScopedValue<Inputs> CURRENT = ScopedValue.newInstance();

    private final Set<Object> topics = new LinkedHashSet<>();
    private final Map<String, Long> clockFields = new LinkedHashMap<>();
    private final long beganMs;
    private long expiryMs;
    private WatchedStore<?> store;
    private boolean isWatched = true;

    Inputs(final long beganMs) {
        this.beganMs = beganMs;
        expiryMs = beganMs + AGE_MAX_MS;
    }

    /** The response depends on something that has no version, and is not shared. */
    public static void onUnwatchedRead() {
        if (CURRENT.isBound()) {
            CURRENT.get().isWatched = false;
        }
    }

    /** The response changes with the time alone, at the end of each period. The function gives that end for a time in ms. */
    public static void onPeriod(final LongUnaryOperator endMs) {
        if (CURRENT.isBound()) {
            final Inputs inputs = CURRENT.get();
            // In its first millisecond, a period may not be shown yet.
            inputs.expiryMs = Math.min(inputs.expiryMs, endMs.applyAsLong(inputs.beganMs - 1));
        }
    }

    /** Returns the present time in ms. Every field of this name in a shared body then follows the clock. */
    public static long clock(final String field) {
        return clock(field, System.currentTimeMillis(), 0);
    }

    /** The same for a field that has an offset from the present time. */
    public static long clock(final String field, final long nowMs, final long offsetMs) {
        if (CURRENT.isBound()) {
            CURRENT.get().clockFields.put(field, offsetMs);
        }
        return nowMs + offsetMs;
    }

    static void onRead(final WatchedStore<?> store, final Object topic) {
        if (CURRENT.isBound()) {
            final Inputs inputs = CURRENT.get();
            inputs.isWatched &= inputs.store == null || inputs.store == store;
            inputs.store = store;
            inputs.topics.add(topic);
        }
    }

    Body record(final Supplier<byte[]> handler) {
        final byte[] bytes = ScopedValue.where(CURRENT, this).call(handler::get);
        return new Body(bytes, clockFields, expiryMs, isWatched ? new Topics(store, List.copyOf(topics)) : Topics.UNWATCHED);
    }
}
