package io.bourse.service;

import io.aeron.protocol.DataHeaderFlyweight;

/**
 * Computes the position of the next frame in an Aeron stream with a single writer. It depends only on the current position,
 * the length and the term length, so members agree on positions without communication. A frame that does not fit into the
 * rest of a term begins the next one.
 */
public final class EventPosition {
    private static final int FRAME_ALIGNMENT = 32;

    private EventPosition() {
    }

    /** Bytes that a payload takes in the stream, header and alignment included. */
    static int alignedLength(final int length) {
        return length + DataHeaderFlyweight.HEADER_LENGTH + FRAME_ALIGNMENT - 1 & -FRAME_ALIGNMENT;
    }

    /** Position at which the payload's frame begins if the stream is at {@code position}. */
    static long begin(final long position, final int length, final int termLength) {
        final int offset = (int) (position & termLength - 1);
        return offset + alignedLength(length) > termLength ? position + (termLength - offset) : position;
    }

    /** Position at which the payload's frame ends. */
    public static long end(final long position, final int length, final int termLength) {
        return begin(position, length, termLength) + alignedLength(length);
    }
}
