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

/**
 * Where the messages of the binary protocol have their labels. A message has a slot for each {@link OrderLabel}, in
 * their order, so the code that copies labels names none of them. An offset is that of a message's block or of a group's entry.
 */
public enum LabelFields {
    NEW_ORDER(
        new Slot(NewOrderDecoder.strategyIdEncodingOffset(), NewOrderDecoder.strategyIdSinceVersion()),
        new Slot(NewOrderDecoder.strategyTypeEncodingOffset(), NewOrderDecoder.strategyTypeSinceVersion())),
    REPLACE_ORDER(
        new Slot(ReplaceOrderDecoder.strategyIdEncodingOffset(), ReplaceOrderDecoder.strategyIdSinceVersion()),
        new Slot(ReplaceOrderDecoder.strategyTypeEncodingOffset(), ReplaceOrderDecoder.strategyTypeSinceVersion())),
    LISTED_ORDER(
        new Slot(NewOrderListDecoder.OrdersDecoder.strategyIdEncodingOffset(),
            NewOrderListDecoder.OrdersDecoder.strategyIdSinceVersion()),
        new Slot(NewOrderListDecoder.OrdersDecoder.strategyTypeEncodingOffset(),
            NewOrderListDecoder.OrdersDecoder.strategyTypeSinceVersion())),
    BATCHED_ORDER(
        new Slot(NewOrderBatchDecoder.OrdersDecoder.strategyIdEncodingOffset(),
            NewOrderBatchDecoder.OrdersDecoder.strategyIdSinceVersion()),
        new Slot(NewOrderBatchDecoder.OrdersDecoder.strategyTypeEncodingOffset(),
            NewOrderBatchDecoder.OrdersDecoder.strategyTypeSinceVersion())),
    ORDER_ACCEPTED(
        new Slot(OrderAcceptedDecoder.strategyIdEncodingOffset(), OrderAcceptedDecoder.strategyIdSinceVersion()),
        new Slot(OrderAcceptedDecoder.strategyTypeEncodingOffset(), OrderAcceptedDecoder.strategyTypeSinceVersion())),
    OPEN_ORDER(
        new Slot(OpenOrderDecoder.strategyIdEncodingOffset(), OpenOrderDecoder.strategyIdSinceVersion()),
        new Slot(OpenOrderDecoder.strategyTypeEncodingOffset(), OpenOrderDecoder.strategyTypeSinceVersion()));

    private record Slot(int offset, int sinceVersion) {
    }

    private final Slot[] slots;

    LabelFields(final Slot... slots) {
        this.slots = slots;
    }

    /** Reads a label; 0 if the sender's version of the schema does not have it. */
    public long get(final DirectBuffer buffer, final int offset, final int version, final OrderLabel label) {
        final Slot slot = slots[label.ordinal()];
        return version < slot.sinceVersion ? 0 : buffer.getLong(offset + slot.offset, ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes a label. */
    public void put(final MutableDirectBuffer buffer, final int offset, final OrderLabel label, final long value) {
        buffer.putLong(offset + slots[label.ordinal()].offset, value, ByteOrder.LITTLE_ENDIAN);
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
}
