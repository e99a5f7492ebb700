package io.bourse.wire;

import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OffBookFillDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderDescriptionDecoder;
import io.bourse.schema.OrderDescriptionEncoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.TradeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * Writes and reads the OrderDescription with which an event tells the whole order, so that its reader needs no earlier event.
 * Most terms of an order are 0, so a description is stored without its zero bytes, in about 30 of them. An instance belongs to
 * one thread.
 */
public final class OrderDescriptions {
    /** The longest stored description, in bytes. */
    public static final int LENGTH_MAX = WordPacking.lengthMax(OrderDescriptionEncoder.BLOCK_LENGTH);
    /** In place of an offset if an event has no description. */
    public static final int NONE = -1;

    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int PLAIN_LENGTH = OrderDescriptionEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer plain = new UnsafeBuffer(new byte[PLAIN_LENGTH + Long.BYTES]);
    private final OrderDescriptionEncoder encoder = new OrderDescriptionEncoder().wrap(plain, 0);
    private final OrderDescriptionDecoder decoder =
        new OrderDescriptionDecoder().wrap(plain, 0, PLAIN_LENGTH, OrderDescriptionDecoder.SCHEMA_VERSION);

    /** The encoder of the next description. The caller sets all its fields. */
    public OrderDescriptionEncoder encoder() {
        return encoder;
    }

    /** Stores the description that was encoded, and returns the offset behind it. */
    public int store(final byte[] stored, final int offset) {
        return WordPacking.pack(plain.byteArray(), 0, PLAIN_LENGTH, 0, 0, stored, offset);
    }

    /** Reads a stored description. The result is valid until the next call. */
    public OrderDescriptionDecoder read(final DirectBuffer buffer, final int offset) {
        WordPacking.unpack(buffer, offset, plain.byteArray(), 0, PLAIN_LENGTH, 0, 0);
        return decoder;
    }

    /** The offset behind a stored description. In an event about two orders, the taker's follows there. */
    public static int end(final DirectBuffer buffer, final int offset) {
        return WordPacking.skip(buffer, offset, PLAIN_LENGTH);
    }

    /** The offset of the first description of the event whose frame is at an offset, or {@link #NONE}. */
    public static int first(final DirectBuffer buffer, final int offset) {
        final int inBlock = offsetInBlock(EventFrame.templateId(buffer, offset));
        return inBlock < EventFrame.blockLength(buffer, offset) ? offset + BLOCK + inBlock : NONE;
    }

    /** Lengthens the event whose message header is at the offset 0 by stored descriptions. */
    public static void append(final MutableDirectBuffer frame, final DirectBuffer stored, final int offset, final int length) {
        final int blockLength = EventFrame.blockLength(frame, 0);
        final int inBlock = offsetInBlock(EventFrame.templateId(frame, 0));
        if (blockLength < inBlock) {
            frame.setMemory(BLOCK + blockLength, inBlock - blockLength, (byte) 0);
        }
        frame.putBytes(BLOCK + inBlock, stored, offset, length);
        frame.putShort(0, (short) (inBlock + length), ByteOrder.LITTLE_ENDIAN);
    }

    private static int offsetInBlock(final int templateId) {
        return switch (templateId) {
            case TradeDecoder.TEMPLATE_ID -> TradeDecoder.BLOCK_LENGTH;
            case PreventedMatchDecoder.TEMPLATE_ID -> PreventedMatchDecoder.BLOCK_LENGTH;
            case OrderAmendedDecoder.TEMPLATE_ID -> OrderAmendedDecoder.BLOCK_LENGTH;
            case OrderTriggeredDecoder.TEMPLATE_ID -> OrderTriggeredDecoder.BLOCK_LENGTH;
            case OrderCancelledDecoder.TEMPLATE_ID -> OrderCancelledDecoder.BLOCK_LENGTH;
            case OrderExpiredDecoder.TEMPLATE_ID -> OrderExpiredDecoder.BLOCK_LENGTH + OffBookFillDecoder.BLOCK_LENGTH;
            default -> Integer.MAX_VALUE;
        };
    }
}
