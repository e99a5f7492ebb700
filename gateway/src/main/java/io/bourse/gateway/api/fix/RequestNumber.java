package io.bourse.gateway.api.fix;

/**
 * Numbers by which the exchange knows the requests of a FIX session. They increase with MsgSeqNum, and jump to a higher range
 * when the client restarts its sequence numbers. So the exchange executes each message once, through any gateway. The last
 * number tells every gateway which MsgSeqNum comes next.
 */
final class RequestNumber {
    /** Kind of a number that is consumed without a request; the highest kind. */
    static final char MARK = '-';

    /** How many requests a message may stand for. */
    static final int PARTS_MAX = 128;

    /** The first character of the MsgType, by kind. */
    private static final String KINDS = "DFGUEKi" + MARK;

    /** The kind of a mark needs no parts, so their bits name further types, from the last part down. */
    private static final String FURTHER_KINDS = MARK + "qZ";
    /** Kinds of the first layout, which had no parts. The exchange may still hold such numbers. */
    private static final String FIRST_KINDS = "DFGq----";
    /** Marks the present layout, and puts its numbers above those of the first. */
    private static final long LAYOUT = 1L << 62;
    /** A message may stand for several requests, its parts. The last one has the highest value in these bits. */
    private static final int PART_BITS = 7;
    private static final int LAST_PART = PARTS_MAX - 1;
    private static final int KIND_BITS = 3;
    private static final int SEQUENCE_BITS = 31;
    /** How often a session can restart its sequence numbers. */
    private static final int NUMBERING_MAX = (1 << 62 - PART_BITS - KIND_BITS - SEQUENCE_BITS) - 1;

    private RequestNumber() {
    }

    /**
     * Creates the number of the last or only part of a message.
     *
     * @param numbering how often the client has restarted its sequence numbers
     * @param msgSeqNum of the message
     * @param type      MsgType, or {@link #MARK}
     */
    static long of(final int numbering, final int msgSeqNum, final char type) {
        final int further = FURTHER_KINDS.indexOf(type);
        final int kind = KINDS.indexOf(further < 0 ? type : MARK);
        return LAYOUT | (((long) numbering << SEQUENCE_BITS | msgSeqNum) << KIND_BITS | kind) << PART_BITS |
            LAST_PART - Math.max(0, further);
    }

    /** The number of a part, given that of the last one. A QuoteCancel uses the parts of a MassQuote, which has only one. */
    static long part(final long last, final int laterPartCount) {
        final boolean isBorrowed = laterPartCount > 0 && type(last) == 'Z';
        return (isBorrowed ? of(numbering(last), msgSeqNum(last), 'i') : last) - laterPartCount;
    }

    /** A number from the exchange in the present layout. */
    static long upgraded(final long number) {
        return number >= LAYOUT ? number : of((int) Math.min(number >>> KIND_BITS + SEQUENCE_BITS, NUMBERING_MAX),
            (int) (number >>> KIND_BITS) & Integer.MAX_VALUE, FIRST_KINDS.charAt((int) number & (1 << KIND_BITS) - 1));
    }

    /** MsgSeqNum with which the client continues. It has to repeat a message of which parts are left. */
    static int nextMsgSeqNum(final long number) {
        return msgSeqNum(number) + (isLastPart(number) ? 1 : 0);
    }

    static boolean isLastPart(final long number) {
        return (number & LAST_PART) == LAST_PART || kind(number) == MARK;
    }

    /** The first character of the MsgType, or {@link #MARK}. */
    static char type(final long number) {
        final int laterPartCount = LAST_PART - (int) (number & LAST_PART);
        if (kind(number) == MARK && laterPartCount < FURTHER_KINDS.length()) {
            return FURTHER_KINDS.charAt(laterPartCount);
        }
        return kind(number) == 'i' && laterPartCount > 0 ? 'Z' : kind(number);
    }

    static String msgType(final long number) {
        return type(number) == 'U' ? FuturesMessages.MARGIN_CHANGE_REQUEST : String.valueOf(type(number));
    }

    private static char kind(final long number) {
        return KINDS.charAt((int) (number >>> PART_BITS) & (1 << KIND_BITS) - 1);
    }

    static int msgSeqNum(final long number) {
        return (int) (number >>> PART_BITS + KIND_BITS) & Integer.MAX_VALUE;
    }

    static int numbering(final long number) {
        return (int) (number >>> PART_BITS + KIND_BITS + SEQUENCE_BITS) & NUMBERING_MAX;
    }

    /** Whether the session of a number can restart its sequence numbers once more. */
    static boolean hasNext(final long number) {
        return numbering(number) < NUMBERING_MAX;
    }

    /** Whether requests of this MsgType have a number. */
    static boolean isNumbered(final String type) {
        return FuturesMessages.MARGIN_CHANGE_REQUEST.equals(type) ||
            type.length() == 1 && type.charAt(0) != 'U' && type.charAt(0) != MARK && (KINDS + FURTHER_KINDS).contains(type);
    }
}
