package io.bourse.wire;

import io.bourse.schema.MarkSetDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.SourcePricesDecoder;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;
import java.util.List;

/**
 * The prices of the index sources at the end of the block of a MarkSet. As with {@link LabelTail}, the block length tells whether
 * they are there, so earlier events keep their bytes and earlier readers skip them.
 */
public final class SourceTail {
    /** The number of prices. */
    public static final int SOURCES = SourcePricesDecoder.BLOCK_LENGTH / Long.BYTES;
    private static final int IN_MARK_SET = MarkSetDecoder.BLOCK_LENGTH;

    private SourceTail() {
    }

    /** Lengthens the event whose message header is at the offset 0 by prices in ticks. */
    public static void append(final MutableDirectBuffer frame, final List<Long> pricesTicks) {
        frame.putShort(0, (short) (IN_MARK_SET + pricesTicks.size() * Long.BYTES), ByteOrder.LITTLE_ENDIAN);
        for (int source = 0; source < pricesTicks.size(); source++) {
            frame.putLong(MessageHeaderEncoder.ENCODED_LENGTH + IN_MARK_SET + source * Long.BYTES, pricesTicks.get(source),
                ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Whether the event has prices, which those of release 0.10.0 lack. */
    public static boolean isIn(final MarkSetDecoder event) {
        return event.offset() + IN_MARK_SET < event.limit();
    }

    /** The price of a source from 0 to 7; 0 if it was not fresh or the event has no prices. */
    public static long priceTicks(final MarkSetDecoder event, final int source) {
        final int offset = event.offset() + IN_MARK_SET + source * Long.BYTES;
        return offset + Long.BYTES <= event.limit() ? event.buffer().getLong(offset, ByteOrder.LITTLE_ENDIAN) : 0;
    }
}
