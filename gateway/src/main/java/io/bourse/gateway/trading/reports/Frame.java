package io.bourse.gateway.trading.reports;

import io.bourse.trading.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/** One frame that is being written: its length (uint16), the message header, the block. One instance per thread. */
public final class Frame {
    /** Offset of the message header. */
    public static final int BODY = 2;
    /** Longest frame in bytes, its length included. */
    public static final int MAX_LENGTH = 1_024;

    private final byte[] bytes = new byte[MAX_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private int length;

    /** Starts a message with a block of this length. */
    public UnsafeBuffer begin(final int blockLength) {
        final int messageLength = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        buffer.putShort(0, (short) messageLength, ByteOrder.LITTLE_ENDIAN);
        length = BODY + messageLength;
        return buffer;
    }

    public MessageHeaderEncoder header() {
        return header;
    }

    public UnsafeBuffer buffer() {
        return buffer;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Length of the frame in bytes. */
    public int length() {
        return length;
    }
}
