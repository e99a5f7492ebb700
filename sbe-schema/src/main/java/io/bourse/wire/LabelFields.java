package io.bourse.wire;

import io.bourse.trading.NewOrderBatchDecoder;
import io.bourse.trading.NewOrderDecoder;
import io.bourse.trading.NewOrderListDecoder;
import io.bourse.trading.OpenOrderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.ReplaceOrderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Where the messages of the binary protocol have their labels. The schema has a field with the name of each {@link OrderLabel},
 * so the code that copies labels names none of them. An offset is that of a message's block or of a group's entry.
 */
public enum LabelFields {
    NEW_ORDER(NewOrderDecoder.class),
    REPLACE_ORDER(ReplaceOrderDecoder.class),
    LISTED_ORDER(NewOrderListDecoder.OrdersDecoder.class),
    BATCHED_ORDER(NewOrderBatchDecoder.OrdersDecoder.class),
    ORDER_ACCEPTED(OrderAcceptedDecoder.class),
    OPEN_ORDER(OpenOrderDecoder.class);

    private final int[] offsets;
    private final int[] sinceVersions;

    LabelFields(final Class<?> codec) {
        offsets = Stream.of(OrderLabel.values()).mapToInt(label -> attribute(codec, label, "EncodingOffset")).toArray();
        sinceVersions = Stream.of(OrderLabel.values()).mapToInt(label -> attribute(codec, label, "SinceVersion")).toArray();
    }

    /** Reads a label; 0 if the sender's version of the schema does not have it. */
    public long get(final DirectBuffer buffer, final int offset, final int version, final OrderLabel label) {
        return version < sinceVersions[label.ordinal()] ? 0 :
            buffer.getLong(offset + offsets[label.ordinal()], ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes a label. */
    public void put(final MutableDirectBuffer buffer, final int offset, final OrderLabel label, final long value) {
        buffer.putLong(offset + offsets[label.ordinal()], value, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads the labels that are not 0. */
    public Map<OrderLabel, Long> read(final DirectBuffer buffer, final int offset, final int version) {
        return OrderLabel.read(label -> get(buffer, offset, version, label));
    }

    /** Writes all labels, with 0 for those that are absent. */
    public void write(final MutableDirectBuffer buffer, final int offset, final Map<OrderLabel, Long> labels) {
        for (final OrderLabel label : OrderLabel.values()) {
            put(buffer, offset, label, labels.getOrDefault(label, 0L));
        }
    }

    /** SBE generates a static method for each attribute of a field, such as {@code strategyIdEncodingOffset}. */
    private static int attribute(final Class<?> codec, final OrderLabel label, final String attribute) {
        try {
            return (int) codec.getMethod(label.binanceName() + attribute).invoke(null);
        } catch (final ReflectiveOperationException absent) {
            throw new IllegalStateException(
                "add the field " + label.binanceName() + " to bourse-trading.xml for " + codec.getName(), absent);
        }
    }
}
