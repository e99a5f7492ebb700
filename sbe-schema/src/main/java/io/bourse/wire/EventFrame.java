package io.bourse.wire;

import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * Layout of one event as returned by {@link EventPacketReader}: SBE message header, block (which
 * begins with an {@code eventHeader}), and a uint32 chain hash. The hash is the last field and never zero, so that a
 * truncated frame is detected.
 */
public final class EventFrame {
    /** Length of the chain hash after the block, in bytes. */
    public static final int TRAILER_LENGTH = 4;
    /** Longest event, in bytes. It fits into one Aeron frame with the minimum MTU: 1408 less the data header of 32. */
    public static final int MAX_LENGTH = 1408 - 32;
    /** Aeron stream id of the recorded event stream. */
    public static final int STREAM_ID = 700;
    /** Term length of the recorded event stream, in bytes; replays inherit it. Stored in every snapshot. */
    public static final int TERM_LENGTH = 4 * 1024 * 1024;
    /**
     * Minimum MTU of the recorded event stream, in bytes: every event fits into one frame. If members share a host, the MTU
     * is larger, so that a network packet carries more events; positions do not depend on it. Stored in every snapshot.
     */
    public static final int MTU_LENGTH = 1408;
    /** Channel alias with which a member's recording of the event stream is found. */
    public static final String ALIAS = "bourse-events";

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int TEMPLATE_ID = 2;

    private EventFrame() {
    }

    /** Length in bytes of the frame at {@code offset}, including the chain hash. */
    public static int length(final DirectBuffer buffer, final int offset) {
        return BODY + blockLength(buffer, offset) + TRAILER_LENGTH;
    }

    /** Length in bytes of the block of the frame at {@code offset}. */
    public static int blockLength(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    /** SBE template id of the frame at {@code offset}. */
    public static int templateId(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + TEMPLATE_ID, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    /** Event sequence of the frame at {@code offset}. */
    public static long eventSequence(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + BODY + EventHeaderDecoder.eventSequenceEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Epoch of the frame at {@code offset}. */
    public static long epoch(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + BODY + EventHeaderDecoder.epochEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Engine time in ns of the frame at {@code offset}. */
    public static long timestampNs(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + BODY + EventHeaderDecoder.timestampNsEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Log position of the command that caused the event at {@code offset}. */
    public static long logPosition(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + BODY + EventHeaderDecoder.logPositionEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Chain hash of the frame at {@code offset}, an unsigned 32-bit number. */
    public static int chainHash(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + length(buffer, offset) - TRAILER_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }
}
