package io.bourse.embedded;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Converts between decimals and the engine's whole numbers. Nothing is rounded: a message names a value that would work. */
final class Decimals {
    /** No number of the engine has more places on either side of the point. */
    private static final int PLACES_MAX = 40;

    private Decimals() {
    }

    static BigDecimal parse(final String name, final String text) {
        try {
            return new BigDecimal(text);
        } catch (final NumberFormatException wrong) {
            throw new IllegalArgumentException("the " + name + " '" + text + "' is no number such as 1250.5", wrong);
        }
    }

    /** The number of steps in a value, which must be 1 to a maximum. */
    static long steps(final String name, final BigDecimal value, final BigDecimal step, final long countMax) {
        return steps(name, value, step, countMax, "");
    }

    /** The same with an end for the message about a value that is too high. */
    static long steps(final String name, final BigDecimal value, final BigDecimal step, final long countMax, final String why) {
        final BigDecimal highest = times(countMax, step);
        if (value.compareTo(step) < 0 || value.compareTo(highest) > 0) {
            throw new IllegalArgumentException("the " + name + " " + text(value) + " must be between " + text(step) + " and " +
                text(highest) + (value.compareTo(highest) > 0 ? why : ""));
        }
        final long count = value.divide(step, 0, RoundingMode.DOWN).longValueExact();
        if (step.multiply(BigDecimal.valueOf(count)).compareTo(value) != 0) {
            throw new IllegalArgumentException("the " + name + " " + text(value) + " is no multiple of " + text(step) + ": use " +
                text(times(count, step)) + " or " + text(times(count + 1, step)));
        }
        return count;
    }

    /** The result has no trailing zeros and no exponent above 0, so that equal values are equal objects. */
    static BigDecimal times(final long count, final BigDecimal step) {
        final BigDecimal value = step.multiply(BigDecimal.valueOf(count)).stripTrailingZeros();
        return value.scale() < 0 ? value.setScale(0) : value;
    }

    /** The smallest amount of an asset. */
    static BigDecimal unit(final int decimals) {
        return BigDecimal.valueOf(1, decimals);
    }

    static String text(final BigDecimal value) {
        return Math.abs((long) value.scale()) > PLACES_MAX ? value.toString() : value.stripTrailingZeros().toPlainString();
    }
}
