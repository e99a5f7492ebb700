package io.bourse.load;

import io.bourse.wire.PackedAscii;

import java.time.Instant;

/**
 * Client order ids that refer to the order flow file: {@code <run>-<order id>-<sequence>}. The sequence is that of the
 * message that entered the order or last modified it.
 */
record ClientOrderIds(String run) {
    private static final int RADIX = 36;
    private static final char SEPARATOR = '-';

    /** The parts of a client order id. */
    record Parsed(long orderId, long sequence) {
    }

    /** Creates ids for a new run. Run names are short and sort by start time. */
    static ClientOrderIds newRun(final Instant now) {
        return new ClientOrderIds("r" + Long.toString(now.getEpochSecond(), RADIX));
    }

    String text(final long orderId, final long sequence) {
        final String text = run + SEPARATOR + Long.toUnsignedString(orderId) + SEPARATOR + sequence;
        if (text.length() > PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH) {
            throw new LoadException("client order id " + text + " is longer than " +
                PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH + " characters");
        }
        return text;
    }

    /** Parses a client order id. Returns null if it does not belong to this run. */
    Parsed parse(final String text) {
        if (text == null || !text.startsWith(run + SEPARATOR)) {
            return null;
        }
        final int middle = text.lastIndexOf(SEPARATOR);
        return new Parsed(
            Long.parseUnsignedLong(text, run.length() + 1, middle, 10),
            Long.parseLong(text, middle + 1, text.length(), 10));
    }
}
