package io.bourse.gateway.trading.reports;

import io.bourse.schema.OrderDescriptionDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.wire.OrderDescriptions;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;

/**
 * The bytes behind the frame of a report, with what only the text protocols show. The sequence of the event comes first, and then
 * the description of the order behind its length. A client order id that is not a number may follow, or the id and mode of a
 * prevented match. The writing methods return the length.
 */
public record ReportTail(DirectBuffer buffer, int offset, int length) {
    private static final int DESCRIPTION_LENGTH = Long.BYTES;
    private static final int DESCRIPTION = DESCRIPTION_LENGTH + Byte.BYTES;

    /** Begins a tail. The offset of the description in the event may be {@link OrderDescriptions#NONE}. */
    static int write(final Frame frame, final long eventSequence, final DirectBuffer event, final int description) {
        final int descriptionLength =
            description == OrderDescriptions.NONE ? 0 : OrderDescriptions.end(event, description) - description;
        frame.buffer().putLong(frame.length(), eventSequence);
        frame.buffer().putByte(frame.length() + DESCRIPTION_LENGTH, (byte) descriptionLength);
        if (descriptionLength > 0) {
            event.getBytes(description, frame.bytes(), frame.length() + DESCRIPTION, descriptionLength);
        }
        return DESCRIPTION + descriptionLength;
    }

    static int append(final Frame frame, final int tailLength, final Packed4Decoder clientOrderId) {
        if (clientOrderId.word0() == 0 || OrderNumber.decode(clientOrderId) != 0) {
            return tailLength;
        }
        frame.buffer().putBytes(
            frame.length() + tailLength, clientOrderId.buffer(), clientOrderId.offset(), Packed4Decoder.ENCODED_LENGTH);
        return tailLength + Packed4Decoder.ENCODED_LENGTH;
    }

    static int append(final Frame frame, final int tailLength, final PreventedMatchDecoder match) {
        frame.buffer().putLong(frame.length() + tailLength, match.preventedMatchId());
        frame.buffer().putShort(frame.length() + tailLength + Long.BYTES, match.selfTradePreventionRaw());
        return tailLength + Long.BYTES + Short.BYTES;
    }

    public long eventSequence() {
        return buffer.getLong(offset);
    }

    /** The order after the report; null if its event has no description. */
    public OrderDescriptionDecoder description(final OrderDescriptions reader) {
        return detail() == offset + DESCRIPTION ? null : reader.read(buffer, offset + DESCRIPTION);
    }

    /** The client order id, given the numeric field of the frame; empty for none. */
    public String clientOrderId(final long numericId) {
        if (offset + length > detail()) {
            return PackedAscii.unpack(new Packed4Decoder().wrap(buffer, detail()));
        }
        return numericId == 0 ? "" : Long.toString(numericId);
    }

    public long preventedMatchId() {
        return buffer.getLong(detail());
    }

    public SelfTradePrevention preventionMode() {
        return SelfTradePrevention.get(buffer.getShort(detail() + Long.BYTES));
    }

    private int detail() {
        return offset + DESCRIPTION + (buffer.getByte(offset + DESCRIPTION_LENGTH) & 0xFF);
    }
}
