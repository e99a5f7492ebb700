package io.bourse.persistence.write;

import io.bourse.persistence.jooq.enums.CloseReason;
import io.bourse.persistence.jooq.enums.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.wire.OrderLabel;

import java.util.Map;

/** Changes of one order in a batch. For an order from an earlier batch, amounts are increments. */
final class OrderChange {
    final long orderId;
    boolean began;
    long accountId;
    int instrumentId;
    String clientOrderId;
    String side;
    OrderType orderType;
    String timeInForce;
    long quoteAmount;
    long entryPriceTicks;
    long entryQuantityLots;
    /** Null if unchanged. */
    Long priceTicks;
    /** Null if unchanged. */
    Long quantityLots;
    /** Null if unchanged. */
    Long stopPriceTicks;
    /** Null if unchanged. */
    Long triggeredNs;
    int trailingDeltaBasisPoints;
    long displayLots;
    long expireTimeNs;
    String selfTradePrevention = "NONE";
    long sessionId;
    /** 0 if the order is in no list. */
    long orderListId;
    boolean cancelOnDisconnect;
    Map<OrderLabel, Long> labels;
    int flags;
    long executedLots;
    long executedQuote;
    long preventedLots;
    /** Null if unchanged. */
    OrderStatus status;
    /**
     * Whether the last trade left no open quantity. Not meaningful for an order by quote amount, whose remaining amount
     * only the database may know.
     */
    boolean done;
    CloseReason reason;
    long timestampNs;
    long updatedNs;

    OrderChange(final long orderId) {
        this.orderId = orderId;
    }
}
