package io.bourse.client;

import java.math.BigDecimal;

/** Converts between scaled integers and decimal strings, exactly: no floating point, no exponents, ASCII digits only. */
public final class Decimals {
    /** Longest text that is parsed: 19 digits, a point, a sign and some leading or trailing zeros. */
    public static final int MAX_TEXT_LENGTH = 40;

    /** A number that is well formed, but does not fit into 64 bits. */
    public static final class TooLargeException extends NumberFormatException {
        private static final long serialVersionUID = 1L;

        private TooLargeException(final String text) {
            super("number is too large: " + text);
        }
    }

    private Decimals() {
    }

    /**
     * Parses a plain decimal number: an optional minus sign, digits, and optionally a point and more digits.
     *
     * @param text     such as {@code 12.50}
     * @param decimals decimal places of the result, 0 to 18; further places must be zeros
     * @return the number times 10^decimals
     * @throws NumberFormatException if the text is not such a number or does not fit; the message can be shown to the sender
     */
    public static long parse(final String text, final int decimals) {
        final int length = text.length();
        if (length > MAX_TEXT_LENGTH) {
            throw new NumberFormatException("number is longer than " + MAX_TEXT_LENGTH + " characters");
        }
        final boolean negative = length > 0 && text.charAt(0) == '-';
        long units = 0;
        int digits = 0;
        int places = -1;
        for (int i = negative ? 1 : 0; i < length; i++) {
            final char c = text.charAt(i);
            if (c == '.' && places < 0 && digits > 0) {
                places = 0;
            } else if (c >= '0' && c <= '9') {
                digits++;
                if (places < 0 || places < decimals) {
                    units = appendDigit(units, c - '0', text);
                    places = places < 0 ? places : places + 1;
                } else if (c != '0') {
                    throw new NumberFormatException(text + " has more than " + decimals + " decimal places");
                }
            } else {
                throw new NumberFormatException("not a plain decimal number: " + text);
            }
        }
        if (digits == 0 || text.charAt(length - 1) == '.') {
            throw new NumberFormatException("not a plain decimal number: " + text);
        }
        for (int i = Math.max(places, 0); i < decimals; i++) {
            units = appendDigit(units, 0, text);
        }
        return negative ? -units : units;
    }

    /**
     * Formats a scaled integer as a plain decimal number without trailing zeros.
     *
     * @param units    the number times 10^decimals
     * @param decimals 0 to 18
     */
    public static String format(final long units, final int decimals) {
        long digits = units;
        int places = decimals;
        while (places > 0 && digits % 10 == 0) {
            digits /= 10;
            places--;
        }
        return places == 0 ? Long.toString(digits) : BigDecimal.valueOf(digits, places).toPlainString();
    }

    /** Formats a number of any size as a plain decimal number without trailing zeros. */
    public static String format(final BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static long appendDigit(final long units, final int digit, final String text) {
        if (units > (Long.MAX_VALUE - digit) / 10) {
            throw new TooLargeException(text);
        }
        return units * 10 + digit;
    }
}
