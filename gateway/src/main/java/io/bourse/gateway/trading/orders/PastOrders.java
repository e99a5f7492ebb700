package io.bourse.gateway.trading.orders;

import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.StoredOrders;

import java.util.Optional;

/** The lookup of all protocols in the history. A client may send an unknown order again, so an archived one is never unknown. */
public final class PastOrders {
    private PastOrders() {
    }

    /** Finds an order as {@link StoredOrders#find} does, but throws the error for the client if it is archived. */
    public static Optional<OrderRow> find(
        final StoredOrders orders, final long accountId, final long orderId, final String clientOrderId) {
        final Optional<OrderRow> found = orders.find(accountId, orderId, clientOrderId);
        if (found.isPresent()) {
            return found;
        }
        if (orders.isArchived(accountId, orderId, clientOrderId)) {
            throw TradingCode.ORDER_ARCHIVED.error("The order was accepted, has ended, and is now in the operator's archive.");
        }
        return Optional.empty();
    }
}
