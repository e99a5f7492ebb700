package io.bourse.gateway.api.rest;

import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;

/** Identifies an order by its order id, or if that is 0 by its client order id. */
record OrderId(long orderId, String clientOrderId) {
    static OrderId of(final Parameters parameters) {
        final String orderId = parameters.text("order_id");
        final String clientOrderId = parameters.text("client_order_id");
        if ((orderId == null) == (clientOrderId == null)) {
            throw RequestCode.MISSING_FIELD.error("Give either order_id or client_order_id.");
        }
        if (orderId == null) {
            OrderForm.checkClientOrderId(clientOrderId);
            return new OrderId(0, clientOrderId);
        }
        // A text that is not a valid order id cannot belong to an order.
        if (!orderId.matches("[1-9][0-9]{0,17}")) {
            throw unknown();
        }
        return new OrderId(Long.parseLong(orderId), "");
    }

    static RequestError unknown() {
        return TradingCode.UNKNOWN_ORDER.error("There is no such order.");
    }
}
