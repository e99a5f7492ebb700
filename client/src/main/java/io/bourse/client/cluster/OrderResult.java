package io.bourse.client.cluster;

import io.bourse.schema.OrderStatus;
import io.bourse.schema.SelfTradePrevention;

import java.util.List;

/** An order after the command that has entered, amended or cancelled it. The components are those of {@link Outcome}. */
public record OrderResult(
    long orderId, OrderStatus status, long executedLots, long executedQuote, long remainingLots, long timestampNs,
    List<Outcome.Fill> fills, long priceTicks, SelfTradePrevention selfTradePrevention) {

    /** The id of an order of the new list that this order begins, by its index. The last one is also the id of the list. */
    public long listedOrderId(final int index) {
        return orderId - index;
    }

    /** A further order of that list as it was entered. */
    public OrderResult listed(final int index, final long quantityLots) {
        return new OrderResult(listedOrderId(index), OrderStatus.NEW, 0, 0, quantityLots, timestampNs, List.of(), 0,
            selfTradePrevention);
    }
}
