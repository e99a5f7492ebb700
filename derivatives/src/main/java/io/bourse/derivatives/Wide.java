package io.bourse.derivatives;

/** Products of 128 bits. */
final class Wide {
    static final long PPM = 1_000_000;
    static final long BASIS_POINTS = 10_000;

    private Wide() {
    }

    /** Returns a x b / divisor, rounded towards minus infinity. The divisor must be positive, and the result must fit. */
    static long floor(final long a, final long b, final long divisor) {
        final long product = a * b;
        if (Math.multiplyHigh(a, b) == product >> Long.SIZE - 1) {
            return Math.floorDiv(product, divisor);
        }
        long remainder = Math.multiplyHigh(Math.abs(a), Math.abs(b));
        long quotient = Math.abs(a) * Math.abs(b);
        final boolean fits = remainder < divisor;
        for (int bit = 0; bit < Long.SIZE; bit++) {
            remainder = remainder << 1 | quotient >>> Long.SIZE - 1;
            quotient <<= 1;
            if (Long.compareUnsigned(remainder, divisor) >= 0) {
                remainder -= divisor;
                quotient++;
            }
        }
        if (!fits || quotient < 0) {
            throw new ArithmeticException(a + " x " + b + " / " + divisor + " does not fit");
        }
        return (a ^ b) >= 0 ? quotient : -quotient - Long.signum(remainder);
    }

    /** The same, rounded towards plus infinity. */
    static long ceil(final long a, final long b, final long divisor) {
        return -floor(-a, b, divisor);
    }

    /** The same, rounded to the nearest whole number, with halves going up. */
    static long nearest(final long a, final long b, final long divisor) {
        return floor(2 * a, b, divisor) + 1 >> 1;
    }

    /** Whether a x b is less than c x d. */
    static boolean isLess(final long a, final long b, final long c, final long d) {
        final int byHigh = Long.compare(Math.multiplyHigh(a, b), Math.multiplyHigh(c, d));
        return byHigh == 0 ? Long.compareUnsigned(a * b, c * d) < 0 : byHigh < 0;
    }
}
