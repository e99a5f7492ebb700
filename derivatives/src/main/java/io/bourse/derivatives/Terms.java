package io.bourse.derivatives;

import io.bourse.engine.RejectReason;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The configuration of a perpetual. It does not change, and may be invalid until a command has accepted it. */
public final class Terms {
    public static final int SOURCES_MAX = 8;
    public static final int BRACKETS_MAX = 16;
    /** No order and no open interest is worth more at the maximum price, so that the sums over 32 positions fit into 63 bits. */
    public static final long VALUE_MAX = 1L << 55;
    public static final long LOTS_MAX = 1L << 36;
    public static final long PRICE_MAX_TICKS = 1L << 40;
    private static final int WEIGHT_MAX = 1_000;
    private static final int LEVERAGE_MAX = 200;
    private static final int DEFAULT_LEVERAGE = 20;
    /** The wake-up prices of {@link Watch} rely on this limit. */
    private static final int MAINTENANCE_MAX_PPM = 500_000;
    private static final int HOURS_OF_DAY = 24;

    private final long[] values;
    private final int[] weights;
    private final Bracket[] brackets;
    private final long[] deductions;

    /** The leverage and the maintenance rate of positions whose notional is at least the floor, in minor units. */
    public record Bracket(long floor, int leverageMax, int maintenancePpm) {
    }

    /** The weights are those of the index sources 0 to 7. A source with the weight 0 is not used. */
    public Terms(final ToLongFunction<Term> values, final IntUnaryOperator weights, final List<Bracket> brackets) {
        this.values = Stream.of(Term.values()).mapToLong(values).toArray();
        this.weights = IntStream.range(0, SOURCES_MAX).map(weights).toArray();
        this.brackets = brackets.toArray(Bracket[]::new);
        deductions = new long[brackets.size()];
        for (int i = 1; i < deductions.length; i++) {
            final long floor = this.brackets[i].floor;
            deductions[i] = deductions[i - 1] + floor / Wide.PPM * risePpm(i) + floor % Wide.PPM * risePpm(i) / Wide.PPM;
        }
    }

    public long get(final Term term) {
        return values[term.ordinal()];
    }

    public int weight(final int source) {
        return weights[source];
    }

    public int bracketCount() {
        return brackets.length;
    }

    public Bracket bracket(final int index) {
        return brackets[index];
    }

    /** The amount that is subtracted from notional x rate in a bracket, so that the maintenance margin has no jump. */
    public long deduction(final int index) {
        return deductions[index];
    }

    /** The leverage of an account that has not chosen one. */
    public int defaultLeverage() {
        return Math.min(DEFAULT_LEVERAGE, brackets[0].leverageMax);
    }

    boolean isSameAs(final Terms other) {
        return Arrays.equals(values, other.values) && Arrays.equals(weights, other.weights) &&
            Arrays.equals(brackets, other.brackets);
    }

    int bracketOf(final long notional) {
        int index = 0;
        while (index + 1 < brackets.length && notional >= brackets[index + 1].floor) {
            index++;
        }
        return index;
    }

    long maintenance(final long notional) {
        final int index = bracketOf(notional);
        return Wide.ceil(notional, brackets[index].maintenancePpm, Wide.PPM) - deductions[index];
    }

    /** Whether an exposure fits a bracket that allows a leverage. It may reach the cap of that bracket. */
    boolean allows(final long exposure, final int leverage) {
        return exposure <= get(Term.NOTIONAL_MAX) && leverage <= brackets[bracketOf(exposure - 1)].leverageMax;
    }

    /** Whether a quantity stays within the limits at a maximum price. */
    static boolean fits(final long lots, final long maxPriceTicks, final long quoteUnitsPerTickLot) {
        return lots <= LOTS_MAX && maxPriceTicks <= PRICE_MAX_TICKS && lots <= VALUE_MAX / maxPriceTicks / quoteUnitsPerTickLot;
    }

    RejectReason check() {
        if (!Stream.of(Term.values()).allMatch(term -> term.allows(get(term)))) {
            return RejectReason.INVALID_SETTING;
        }
        if (HOURS_OF_DAY % get(Term.FUNDING_HOURS) != 0) {
            return RejectReason.INVALID_SETTING;
        }
        if (IntStream.of(weights).anyMatch(weight -> weight < 0 || weight > WEIGHT_MAX)) {
            return RejectReason.INVALID_SETTING;
        }
        if (IntStream.of(weights).filter(weight -> weight > 0).count() < get(Term.SOURCES_MIN)) {
            return RejectReason.INVALID_SETTING;
        }
        if (brackets.length < 1 || brackets.length > BRACKETS_MAX) {
            return RejectReason.INVALID_BRACKETS;
        }
        if (!IntStream.range(0, brackets.length).allMatch(this::isValidBracket)) {
            return RejectReason.INVALID_BRACKETS;
        }
        return protectsFund() ? null : RejectReason.MARK_CLAMP_TOO_WIDE;
    }

    /**
     * Traders can move the mark from one end of its clamp to the other, and the funding rate to its cap. A position that was safe
     * before must not cost the fund anything afterwards.
     */
    private boolean protectsFund() {
        final long clamp = get(Term.MARK_CLAMP_BASIS_POINTS);
        final long covered = (Wide.PPM + brackets[0].maintenancePpm) * (Funding.RATE_SCALE / Wide.PPM);
        final long sale = (Wide.BASIS_POINTS + get(Term.FUND_SALE_BASIS_POINTS)) * (Funding.RATE_SCALE / Wide.BASIS_POINTS);
        return (Wide.BASIS_POINTS - clamp) * covered >= (Wide.BASIS_POINTS + clamp) * (sale + Funding.rateMax(this));
    }

    private boolean isValidBracket(final int index) {
        final Bracket it = brackets[index];
        if (it.leverageMax < 1 || it.leverageMax > LEVERAGE_MAX) {
            return false;
        }
        if (it.maintenancePpm < 1 || it.maintenancePpm > MAINTENANCE_MAX_PPM) {
            return false;
        }
        if (it.leverageMax * it.maintenancePpm >= Wide.PPM) {
            return false;
        }
        if (index == 0) {
            return it.floor == 0;
        }
        final Bracket lower = brackets[index - 1];
        final boolean isInOrder = it.floor > lower.floor && risePpm(index) > 0 && it.leverageMax <= lower.leverageMax;
        return isInOrder && it.floor < get(Term.NOTIONAL_MAX) && it.floor % Wide.PPM * risePpm(index) % Wide.PPM == 0;
    }

    private long risePpm(final int index) {
        return (long) brackets[index].maintenancePpm - brackets[index - 1].maintenancePpm;
    }
}
