package io.bourse.wire;

import io.bourse.schema.BatchDecoder;
import io.bourse.schema.BatchEncoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * Messages of a gateway that become one entry of the log: a {@code Batch} message, and for each message its length (uint16) and
 * its bytes. A single message is sent as it is.
 */
public final class MessageBatch {
    /** Longest batch, in bytes: with the headers of Aeron, one packet on loopback. */
    public static final int LENGTH_MAX = 8 * 1024 - 64;
    /** Length of the number before each message, in bytes. */
    public static final int PREFIX_LENGTH = Short.BYTES;
    /** Offset of the first prefix. */
    public static final int FIRST = MessageHeaderEncoder.ENCODED_LENGTH + BatchEncoder.BLOCK_LENGTH;

    private static final int SCHEMA_ID_OFFSET = MessageHeaderDecoder.schemaIdEncodingOffset();
    private static final int COUNT_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + BatchDecoder.messageCountEncodingOffset();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH_MAX]);
    private final BatchEncoder encoder = new BatchEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    private int end = FIRST;
    private int count;

    /** Whether the bytes are exactly one complete batch. */
    public static boolean isAt(final DirectBuffer bytes, final int offset, final int length) {
        if (length < FIRST || length > LENGTH_MAX || EventFrame.templateId(bytes, offset) != BatchDecoder.TEMPLATE_ID ||
            EventFrame.blockLength(bytes, offset) != BatchDecoder.BLOCK_LENGTH ||
            unsigned(bytes, offset + SCHEMA_ID_OFFSET) != MessageHeaderDecoder.SCHEMA_ID) {
            return false;
        }
        int next = FIRST;
        int found = 0;
        for (; next + PREFIX_LENGTH <= length; found++) {
            next += PREFIX_LENGTH + messageLength(bytes, offset + next);
        }
        return next == length && found == unsigned(bytes, offset + COUNT_OFFSET);
    }

    /** Length of the message whose prefix is at this offset. */
    public static int messageLength(final DirectBuffer bytes, final int offset) {
        return unsigned(bytes, offset);
    }

    /** Adds a message. Returns false if there is no room for it. */
    public boolean add(final DirectBuffer message, final int offset, final int length) {
        if (PREFIX_LENGTH + length > LENGTH_MAX - end) {
            return false;
        }
        buffer.putShort(end, (short) length, ByteOrder.LITTLE_ENDIAN);
        buffer.putBytes(end + PREFIX_LENGTH, message, offset, length);
        end += PREFIX_LENGTH + length;
        encoder.messageCount(++count);
        return true;
    }

    /** Whether it has no message. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Removes all messages. */
    public void clear() {
        end = FIRST;
        count = 0;
    }

    /** The buffer with the bytes to send. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Where the bytes to send begin. */
    public int offset() {
        return count == 1 ? FIRST + PREFIX_LENGTH : 0;
    }

    /** Number of the bytes to send. */
    public int length() {
        return end - offset();
    }

    private static int unsigned(final DirectBuffer bytes, final int offset) {
        return bytes.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
