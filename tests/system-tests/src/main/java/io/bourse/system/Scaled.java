package io.bourse.system;

import java.math.BigDecimal;

/** Converts between decimal texts and integers in the smallest unit. It uses only the JDK. */
final class Scaled {
    private Scaled() {
    }

    /** Parses a text as a multiple of 10^-decimals. Fails if it is not one. */
    static long units(final String text, final int decimals) {
        return new BigDecimal(text).scaleByPowerOfTen(decimals).longValueExact();
    }

    /** Formats a multiple of 10^-decimals as plain text. */
    static String text(final long units, final int decimals) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }
}
