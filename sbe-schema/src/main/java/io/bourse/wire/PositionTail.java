package io.bourse.wire;

import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PositionTailDecoder;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The end of the block of a PositionChanged since the rules of 0.11. As with {@link LabelTail}, the block length tells whether
 * it is there. Both amounts are minor units, and count from the fill that opened the position.
 *
 * @param realised       the realised profit before fees
 * @param breakEvenValue the cost, plus the fees and less the realised profit
 */
public record PositionTail(long realised, long breakEvenValue) {
    private static final int REALISED = PositionChangedDecoder.BLOCK_LENGTH + PositionTailDecoder.realisedEncodingOffset();
    private static final int BREAK_EVEN =
        PositionChangedDecoder.BLOCK_LENGTH + PositionTailDecoder.breakEvenValueEncodingOffset();
    private static final int BLOCK_LENGTH = PositionChangedDecoder.BLOCK_LENGTH + PositionTailDecoder.BLOCK_LENGTH;

    /** Lengthens the event whose message header is at the offset 0. */
    public static void append(final MutableDirectBuffer frame, final long realised, final long breakEvenValue) {
        frame.putShort(0, (short) BLOCK_LENGTH, ByteOrder.LITTLE_ENDIAN);
        frame.putLong(MessageHeaderEncoder.ENCODED_LENGTH + REALISED, realised, ByteOrder.LITTLE_ENDIAN);
        frame.putLong(MessageHeaderEncoder.ENCODED_LENGTH + BREAK_EVEN, breakEvenValue, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads an event. Without the tail, nothing has been counted, so the position breaks even at its cost. */
    public static PositionTail of(final PositionChangedDecoder event) {
        if (event.offset() + BLOCK_LENGTH > event.limit()) {
            return new PositionTail(0, event.cost());
        }
        return new PositionTail(event.buffer().getLong(event.offset() + REALISED, ByteOrder.LITTLE_ENDIAN),
            event.buffer().getLong(event.offset() + BREAK_EVEN, ByteOrder.LITTLE_ENDIAN));
    }
}
