package io.bourse.derivatives;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The value of each {@link Safeguard} of a perpetual, and the keys to which its sources are bound. It does not change. */
public final class Safeguards {
    /** In place of the id of a key, this lets every feeder report a source. */
    public static final long ANY_KEY = 0;
    /** In place of the id of a key, this gives a source to the first key that reports it and has no other one in the market. */
    public static final long FIRST_KEY = -1;

    private final long[] values;
    private final long[] keyIds;

    /** The ids of the keys are those of the index sources 0 to 7. */
    public Safeguards(final ToLongFunction<Safeguard> values, final IntToLongFunction keyIds) {
        this.values = Stream.of(Safeguard.values()).mapToLong(values).toArray();
        this.keyIds = IntStream.range(0, Terms.SOURCES_MAX).mapToLong(keyIds).toArray();
    }

    /** Those of a listing that names none. Logs depend on these values. */
    public static Safeguards standard(final Terms terms) {
        return standard(terms.get(Term.NOTIONAL_MAX));
    }

    /** The same for a market whose largest position has this notional, in minor units. */
    public static Safeguards standard(final long notionalMax) {
        return new Safeguards(safeguard -> switch (safeguard) {
            case INDEX_TOLERANCE_BASIS_POINTS -> 50;
            case INDEX_JUMP_BASIS_POINTS -> 1_000;
            case REOPEN_MS -> 10_000;
            case SLIPPAGE_BASIS_POINTS -> 250;
            case LIQUIDATION_WAIT_MS -> 5_000;
            case LIQUIDATION_STEP_AMOUNT -> Math.ceilDiv(notionalMax, 10);
            case FUND_RANGE_BASIS_POINTS -> 500;
            case ISOLATED_ONLY -> 0;
        }, source -> ANY_KEY);
    }

    public long get(final Safeguard safeguard) {
        return values[safeguard.ordinal()];
    }

    /** All values, in the order of the log. */
    public long[] values() {
        return values.clone();
    }

    public long keyId(final int source) {
        return keyIds[source];
    }

    /** A copy with one other value. */
    public Safeguards with(final Safeguard changed, final long value) {
        return new Safeguards(safeguard -> safeguard == changed ? value : get(safeguard), this::keyId);
    }

    /** Whether a source waits for its first key, and this one may become that. */
    boolean awaits(final int source, final long keyId) {
        return keyIds[source] == FIRST_KEY && keyId != ANY_KEY && LongStream.of(keyIds).noneMatch(id -> id == keyId);
    }

    /** A copy in which the source has the key, if it awaits it. */
    Safeguards offering(final int source, final long keyId) {
        return awaits(source, keyId) ? new Safeguards(this::get, each -> each == source ? keyId : keyIds[each]) : this;
    }

    boolean isSameAs(final Safeguards other) {
        return Arrays.equals(values, other.values) && Arrays.equals(keyIds, other.keyIds);
    }

    long durationNs(final Safeguard safeguard) {
        return TimeUnit.MILLISECONDS.toNanos(get(safeguard));
    }

    /** The distance from a price that a safeguard in basis points allows. */
    long distanceTicks(final Safeguard safeguard, final long priceTicks) {
        return priceTicks * get(safeguard) / Wide.BASIS_POINTS;
    }

    boolean areValid() {
        return Stream.of(Safeguard.values()).allMatch(safeguard -> safeguard.allows(get(safeguard)));
    }
}
