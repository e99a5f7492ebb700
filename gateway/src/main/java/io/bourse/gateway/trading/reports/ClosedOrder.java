package io.bourse.gateway.trading.reports;

import io.bourse.schema.CloseReason;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.Side;

/** An order that has been cancelled or has expired. Valid until the listener returns. */
public final class ClosedOrder {
    private EventHeaderDecoder header;
    private Packed4Decoder clientOrderId;
    private OrderStatus status;
    private CloseReason reason;
    private Side side;
    private int instrumentId;
    private long accountId;
    private long reportNumber;
    private long orderId;
    private long priceTicks;
    private long executedLots;
    private long remainingLots;

    ClosedOrder of(final OrderCancelledDecoder event) {
        status = OrderStatus.CANCELLED;
        header = event.header();
        clientOrderId = event.clientOrderId();
        reason = event.reason();
        side = event.side();
        instrumentId = event.instrumentId();
        accountId = event.accountId();
        reportNumber = event.reportNumber();
        orderId = event.orderId();
        priceTicks = event.priceTicks();
        executedLots = event.executedLots();
        remainingLots = event.remainingLots();
        return this;
    }

    ClosedOrder of(final OrderExpiredDecoder event) {
        status = event.reason() == CloseReason.SELF_TRADE_PREVENTION ? OrderStatus.EXPIRED_IN_MATCH : OrderStatus.EXPIRED;
        header = event.header();
        clientOrderId = event.clientOrderId();
        reason = event.reason();
        side = event.side();
        instrumentId = event.instrumentId();
        accountId = event.accountId();
        reportNumber = event.reportNumber();
        orderId = event.orderId();
        priceTicks = event.priceTicks();
        executedLots = event.executedLots();
        remainingLots = event.remainingLots();
        return this;
    }

    /** Sequence and time of the event. */
    public EventHeaderDecoder header() {
        return header;
    }

    /** The client order id that it had last. */
    public Packed4Decoder clientOrderId() {
        return clientOrderId;
    }

    /** CANCELLED, EXPIRED, or EXPIRED_IN_MATCH if it would have traded with its own group. */
    public OrderStatus status() {
        return status;
    }

    /** Why it ended. */
    public CloseReason reason() {
        return reason;
    }

    /** Its side. */
    public Side side() {
        return side;
    }

    /** Its instrument. */
    public int instrumentId() {
        return instrumentId;
    }

    /** Its owner. */
    public long accountId() {
        return accountId;
    }

    /** The number of this report among those of the account. */
    public long reportNumber() {
        return reportNumber;
    }

    /** Its id. */
    public long orderId() {
        return orderId;
    }

    /** Its limit; 0 for none. */
    public long priceTicks() {
        return priceTicks;
    }

    /** What it has traded. */
    public long executedLots() {
        return executedLots;
    }

    /** What was left of it. */
    public long remainingLots() {
        return remainingLots;
    }
}
