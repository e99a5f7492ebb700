package io.bourse.client;

import io.bourse.schema.OrderRecordDecoder;

/** An event handler that reads the most common commands directly from their compact records. */
public interface RecordHandler extends EventHandler {
    /**
     * Handles the four events of an order that was placed in the book or cancelled: OrderAccepted or OrderCancelled,
     * BalanceChanged, BookDelta and CommandResult. Such a command may also arrive through {@link #onEvent} instead.
     *
     * @param order      only valid during the call
     * @param checkpoint that of the last of these events
     */
    void onOrder(OrderRecordDecoder order, long timestampNs, EventCheckpoint checkpoint);
}
