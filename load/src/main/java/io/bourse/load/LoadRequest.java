package io.bourse.load;

import io.bourse.schema.Side;

/** A request of the load generator. The object is reused for all requests. */
public final class LoadRequest {
    /** Only the binary client sends more than new orders and cancels. */
    enum Kind { NEW_ORDER, CANCEL, AMEND, QUOTE, PROTECTION }

    Kind kind;
    /** Index of the account, from 0. */
    int account;
    /** Id of the order to cancel or amend; 0 for a new order. */
    long orderId;
    /** Side of a new order. */
    Side side;
    /** Price of an order, or the bid of a quote. */
    long priceTicks;
    long askTicks;
    /** Quantity of an order, or of each side of a quote. */
    long quantityLots;
    /** Whether a new order is immediate-or-cancel (IOC). */
    boolean isImmediate;
}
