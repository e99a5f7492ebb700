package io.bourse.wire;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.EventPacketDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.TradeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * An event as data format 2 records it: an {@link EventFrame} in an Aeron frame of its own. Such recordings are read as they
 * are, because snapshots and the checkpoints of consumers hold their positions and hashes.
 */
public final class UnpackedEvent {
    private static final int SCHEMA_VERSION = 1;
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int MIN_LENGTH = BLOCK + EventHeaderDecoder.ENCODED_LENGTH + EventFrame.TRAILER_LENGTH;

    private UnpackedEvent() {
    }

    /** Whether the body of a frame of the recorded stream is such an event. */
    public static boolean isAt(final DirectBuffer buffer, final int offset, final int length) {
        return length >= MIN_LENGTH && length <= EventFrame.MAX_LENGTH &&
            EventFrame.templateId(buffer, offset) != EventPacketDecoder.TEMPLATE_ID &&
            EventFrame.length(buffer, offset) == length &&
            buffer.getShort(offset + MessageHeaderDecoder.versionEncodingOffset(), ByteOrder.LITTLE_ENDIAN) == SCHEMA_VERSION;
    }

    /**
     * Copies an event to offset 0 of a frame, with its recorded chain hash. Report numbers, lists and quotes were added to schema
     * version 1 without a new version, so decoders read these fields; they are filled with 0, which means none.
     *
     * @return length of the frame
     */
    static int copy(final DirectBuffer buffer, final int offset, final MutableDirectBuffer frame) {
        final int recorded = EventFrame.blockLength(buffer, offset);
        final int blockLength = Math.max(recorded, decodedBlockLength(EventFrame.templateId(buffer, offset)));
        frame.putBytes(0, buffer, offset, BLOCK + recorded);
        frame.setMemory(BLOCK + recorded, blockLength - recorded, (byte) 0);
        frame.putShort(MessageHeaderDecoder.blockLengthEncodingOffset(), (short) blockLength, ByteOrder.LITTLE_ENDIAN);
        frame.putInt(BLOCK + blockLength, EventFrame.chainHash(buffer, offset), ByteOrder.LITTLE_ENDIAN);
        return EventFrame.length(frame, 0);
    }

    private static int decodedBlockLength(final int templateId) {
        return switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> OrderAcceptedDecoder.BLOCK_LENGTH;
            case OrderCancelledDecoder.TEMPLATE_ID -> OrderCancelledDecoder.BLOCK_LENGTH;
            case OrderExpiredDecoder.TEMPLATE_ID -> OrderExpiredDecoder.BLOCK_LENGTH;
            case OrderAmendedDecoder.TEMPLATE_ID -> OrderAmendedDecoder.BLOCK_LENGTH;
            case OrderTriggeredDecoder.TEMPLATE_ID -> OrderTriggeredDecoder.BLOCK_LENGTH;
            case TradeDecoder.TEMPLATE_ID -> TradeDecoder.BLOCK_LENGTH;
            case PreventedMatchDecoder.TEMPLATE_ID -> PreventedMatchDecoder.BLOCK_LENGTH;
            case CommandResultDecoder.TEMPLATE_ID -> CommandResultDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }
}
