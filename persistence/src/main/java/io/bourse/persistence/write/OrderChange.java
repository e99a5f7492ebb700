package io.bourse.persistence.write;

import io.bourse.persistence.jooq.enums.CloseReason;
import io.bourse.persistence.jooq.enums.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.wire.OrderLabel;

import java.util.Map;
import java.util.Objects;

/** Changes of one order in a batch. For an order from an earlier batch, amounts are increments. */
final class OrderChange implements BlockEncoder.Packable {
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

    static OrderChange entered(final long orderId, final long priceTicks, final long quantityLots, final long timestampNs) {
        final OrderChange change = new OrderChange(orderId);
        change.began = true;
        change.priceTicks = priceTicks;
        change.quantityLots = quantityLots;
        change.entryPriceTicks = priceTicks;
        change.entryQuantityLots = quantityLots;
        change.stopPriceTicks = 0L;
        change.triggeredNs = 0L;
        change.status = OrderStatus.NEW;
        change.timestampNs = timestampNs;
        change.updatedNs = timestampNs;
        return change;
    }

    boolean isOpen() {
        return status == OrderStatus.NEW || status == OrderStatus.PARTIALLY_FILLED;
    }

    /** Whether {@link #putFields} has all that there is to store of this whole order. */
    boolean fitsInBlock() {
        final long absentTerms =
            executedLots | preventedLots | quoteAmount | stopPriceTicks | trailingDeltaBasisPoints | triggeredNs | orderListId;
        final boolean isNameAWord = clientOrderId == null || clientOrderId.indexOf(BlockEncoder.WORD_SEPARATOR) < 0;
        return absentTerms == 0 && labels.isEmpty() && isNameAWord;
    }

    /** Does to an order in a block what the SQL function {@code change_orders} does to a row. */
    void apply(final OrderChange later) {
        if (!isOpen()) {
            throw new InconsistentEventsException("orderId=" + orderId + " is changed after its end");
        }
        executedLots += later.executedLots;
        executedQuote += later.executedQuote;
        preventedLots += later.preventedLots;
        priceTicks = Objects.requireNonNullElse(later.priceTicks, priceTicks);
        quantityLots = Objects.requireNonNullElse(later.quantityLots, quantityLots);
        stopPriceTicks = Objects.requireNonNullElse(later.stopPriceTicks, stopPriceTicks);
        triggeredNs = Objects.requireNonNullElse(later.triggeredNs, triggeredNs);
        status = later.done ? OrderStatus.FILLED : Objects.requireNonNullElse(later.status, status);
        reason = later.reason;
        updatedNs = later.updatedNs;
    }

    /** The market is a word, so that a query can skip the blocks without it. */
    @Override
    public void putFields(final BlockEncoder encoder) {
        encoder.put(orderId).put(timestampNs).putWord(instrumentId).putWord(clientOrderId).putWord(side).putWord(orderType)
            .putWord(timeInForce).put(priceTicks).put(quantityLots).putWord(status).putWord(reason).put(updatedNs)
            .put(displayLots).put(expireTimeNs).putWord(selfTradePrevention).put(sessionId).put(cancelOnDisconnect ? 1 : 0)
            .put(entryPriceTicks).put(entryQuantityLots).put(flags);
    }
}
