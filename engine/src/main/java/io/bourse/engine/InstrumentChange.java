package io.bourse.engine;

import java.util.Arrays;

/** New values for rules of an instrument. Reused by the caller. */
public final class InstrumentChange {
    /** The value of a rule that does not change. */
    public static final long KEEP = Long.MIN_VALUE;

    /** Instrument id. */
    public int instrumentId;
    /** When the change takes effect, ns since the epoch; 0 up to engine time: at once. */
    public long effectiveNs;
    private final long[] values = new long[InstrumentRule.ALL.length];

    /** Creates a change that keeps every rule. */
    public InstrumentChange() {
        Arrays.fill(values, KEEP);
    }

    /** The new value of a rule, or {@link #KEEP}. */
    public long get(final InstrumentRule rule) {
        return values[rule.ordinal()];
    }

    /** Sets the new value of a rule, or {@link #KEEP}. */
    public void set(final InstrumentRule rule, final long value) {
        values[rule.ordinal()] = value;
    }

    /** The value that a rule has after this change. */
    long after(final InstrumentRule rule, final Instrument instrument) {
        return get(rule) == KEEP ? instrument.rule(rule) : get(rule);
    }

    /** Whether the rules of an instrument are in range and consistent after this change. */
    boolean isValid(final Instrument instrument) {
        return isValid(instrument, instrument.maxPriceTicks);
    }

    /** The same with another maximum price. */
    boolean isValid(final Instrument instrument, final long maxPriceTicks) {
        for (final InstrumentRule rule : InstrumentRule.ALL) {
            if (!rule.allows(after(rule, instrument))) {
                return false;
            }
        }
        final long maxLots = after(InstrumentRule.MAX_QUANTITY_LOTS, instrument);
        return effectiveNs >= 0 && after(InstrumentRule.PRICE_STEP_TICKS, instrument) <= maxPriceTicks &&
            ExactMath.of(maxPriceTicks, instrument.tickQuoteUnits) != ExactMath.OVERFLOW &&
            after(InstrumentRule.QUANTITY_STEP_LOTS, instrument) <= maxLots &&
            after(InstrumentRule.MIN_QUANTITY_LOTS, instrument) <= maxLots &&
            after(InstrumentRule.MIN_NOTIONAL, instrument) <= after(InstrumentRule.MAX_NOTIONAL, instrument) &&
            ExactMath.of(maxPriceTicks, maxLots, instrument.quoteUnitsPerTickLot) != ExactMath.OVERFLOW &&
            ExactMath.of(maxLots, instrument.lotBaseUnits) != ExactMath.OVERFLOW;
    }
}
