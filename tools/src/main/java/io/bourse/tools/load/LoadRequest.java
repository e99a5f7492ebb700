package io.bourse.tools.load;

import io.bourse.schema.Side;

/** A request of the load generator: a new limit order or a cancel. The object is reused for all requests. */
public final class LoadRequest {
    /** Index of the account, from 0. */
    int account;
    /** Id of the order to cancel; 0 for a new order. */
    long orderId;
    /** Side of a new order. */
    Side side;
    /** Price of a new order. */
    long priceTicks;
    /** Quantity of a new order. */
    long quantityLots;
    /** Whether a new order is immediate-or-cancel (IOC). */
    boolean isImmediate;
}
