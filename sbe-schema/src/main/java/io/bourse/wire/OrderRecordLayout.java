package io.bourse.wire;

import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.OrderStatus;

/** The lengths of an {@code OrderRecord}, and the fields of its events that follow from others. */
public final class OrderRecordLayout {
    /** The length of a record with only the event of the order. */
    public static final int WITH_ORDER = OrderRecordDecoder.availableEncodingOffset();
    /** The length of a record that ends with BalanceChanged. */
    public static final int WITH_BALANCE = OrderRecordDecoder.updateIdEncodingOffset();
    /** The length of a record that ends with BookDelta. */
    public static final int WITH_LEVEL = OrderRecordDecoder.correlationIdEncodingOffset();
    /** The length of a complete record. */
    public static final int WITH_RESULT = OrderRecordDecoder.BLOCK_LENGTH;
    /** The number of events in a complete record. */
    public static final int EVENT_COUNT = 4;

    private OrderRecordLayout() {
    }

    /** Whether the order was placed, and not cancelled. */
    public static boolean isPlaced(final OrderRecordDecoder order) {
        return order.closeReasonRaw() == CloseReason.NULL_VAL.value();
    }

    /** The status in the result. */
    public static OrderStatus status(final OrderRecordDecoder order) {
        return isPlaced(order) ? OrderStatus.NEW : OrderStatus.CANCELLED;
    }

    /** The report number of the result. */
    public static long resultNumber(final OrderRecordDecoder order, final int clientSessionId) {
        return clientSessionId == 0 ? 0 : order.reportNumber() + 1;
    }
}
