package io.bourse.wire;

import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderListDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderLabelsEncoder;
import io.bourse.schema.ReplaceOrderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;
import java.util.Map;

/**
 * The labels of orders in NewOrder, ReplaceOrder, NewOrderList and OrderAccepted: an OrderLabels of the schema for each order,
 * at the end of the block. A block without labels ends with its fields, so they cost other orders nothing.
 *
 * <p>They begin where the fields of schema version 2 end, and the sender's block length tells whether they are there. That place
 * never moves, because logs and released readers rely on it. A field of a later version goes behind the labels.
 */
public final class LabelTail {
    /** Length in bytes for one order. */
    public static final int LENGTH = OrderLabelsEncoder.BLOCK_LENGTH;
    /** Offset of the labels in the block of NewOrder. */
    public static final int IN_NEW_ORDER = 146;
    /** Offset of the labels in the block of ReplaceOrder. */
    public static final int IN_REPLACE_ORDER = 182;
    /** Offset of the first order's labels in the block of NewOrderList. */
    public static final int IN_NEW_ORDER_LIST = 326;
    /** Offset of the labels in the block of OrderAccepted. */
    public static final int IN_ORDER_ACCEPTED = 178;

    private LabelTail() {
    }

    /** Lengthens the block of the message whose header is at an offset by empty labels. Returns their offset. */
    public static int append(final MutableDirectBuffer buffer, final int offset, final int orderCount) {
        final int inBlock = switch (EventFrame.templateId(buffer, offset)) {
            case NewOrderDecoder.TEMPLATE_ID -> IN_NEW_ORDER;
            case ReplaceOrderDecoder.TEMPLATE_ID -> IN_REPLACE_ORDER;
            case NewOrderListDecoder.TEMPLATE_ID -> IN_NEW_ORDER_LIST;
            case OrderAcceptedDecoder.TEMPLATE_ID -> IN_ORDER_ACCEPTED;
            default -> throw new IllegalArgumentException("template " + EventFrame.templateId(buffer, offset) + " has no labels");
        };
        final int blockLength = Math.max(EventFrame.blockLength(buffer, offset), inBlock + orderCount * LENGTH);
        final int tail = offset + MessageHeaderEncoder.ENCODED_LENGTH + inBlock;
        buffer.putShort(offset, (short) blockLength, ByteOrder.LITTLE_ENDIAN);
        buffer.setMemory(tail, orderCount * LENGTH, (byte) 0);
        return tail;
    }

    /** Writes a label of the order whose labels are at an offset. */
    public static void put(final MutableDirectBuffer buffer, final int offset, final int slot, final long value) {
        buffer.putLong(offset + slot * Long.BYTES, value, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads a label of the order whose labels are at an offset; 0 if the block ends before them, at {@code limit}. */
    public static long get(final DirectBuffer buffer, final int offset, final int limit, final int slot) {
        return offset + LENGTH <= limit ? buffer.getLong(offset + slot * Long.BYTES, ByteOrder.LITTLE_ENDIAN) : 0;
    }

    /** Reads a label of an accepted order. */
    public static long get(final OrderAcceptedDecoder event, final OrderLabel label) {
        return get(event.buffer(), event.offset() + IN_ORDER_ACCEPTED, event.limit(), label.ordinal());
    }

    /** Reads all its labels. */
    public static Map<OrderLabel, Long> of(final OrderAcceptedDecoder event) {
        return OrderLabel.read(label -> get(event, label));
    }

    /** Reads the bits of its {@link OrderFlag}s. */
    public static int flags(final OrderAcceptedDecoder event) {
        return (int) get(event.buffer(), event.offset() + IN_ORDER_ACCEPTED, event.limit(), OrderFlag.SLOT);
    }
}
