package io.bourse.gateway.trading.reports;

import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.Packed4Encoder;
import io.bourse.wire.PackedAscii;

/** Converts client order ids, which are numbers in the binary protocol and texts everywhere else: 4711 is "4711" in REST. */
public final class OrderNumber {
    private static final int BITS = 7;
    private static final int CHARACTER = 0x7F;
    private static final int DIGITS_MAX = 19;

    private OrderNumber() {
    }

    /** Writes a number as its decimal text; 0 and negative numbers as no id. */
    public static void encode(final long number, final Packed4Encoder encoder) {
        long word0 = 0;
        long word1 = 0;
        long word2 = 0;
        int digits = number <= 0 ? 0 : digits(number);
        for (long rest = number; digits > 0; rest /= 10) {
            digits--;
            final long character = '0' + rest % 10 << BITS * (digits % PackedAscii.CHARACTERS_PER_WORD);
            switch (digits / PackedAscii.CHARACTERS_PER_WORD) {
                case 0 -> word0 |= character;
                case 1 -> word1 |= character;
                default -> word2 |= character;
            }
        }
        encoder.word0(word0).word1(word1).word2(word2).word3(0);
    }

    /** The number whose decimal text this is; 0 for any other text. */
    static long decode(final Packed4Decoder text) {
        long number = 0;
        int digits = 0;
        for (int word = 0; word < 4; word++) {
            long rest = word == 0 ? text.word0() : word == 1 ? text.word1() : word == 2 ? text.word2() : text.word3();
            for (; rest != 0; rest >>>= BITS) {
                final long digit = (rest & CHARACTER) - '0';
                if (digit < 0 || digit > 9 || digits == 0 && digit == 0 || ++digits > DIGITS_MAX) {
                    return 0;
                }
                number = 10 * number + digit;
            }
        }
        // Nineteen digits can exceed a long.
        return number < 0 ? 0 : number;
    }

    /** The number whose decimal text this is; 0 for any other text and for null. */
    public static long parse(final String text) {
        if (text == null || text.isEmpty() || text.length() > DIGITS_MAX || text.charAt(0) == '0' ||
            !text.chars().allMatch(character -> character >= '0' && character <= '9')) {
            return 0;
        }
        return Math.max(0, text.length() < DIGITS_MAX ? Long.parseLong(text) : Long.parseUnsignedLong(text));
    }

    private static int digits(final long number) {
        int digits = 1;
        for (long rest = number; rest >= 10; rest /= 10) {
            digits++;
        }
        return digits;
    }
}
