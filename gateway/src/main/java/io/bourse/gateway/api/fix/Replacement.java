package io.bourse.gateway.api.fix;

import io.bourse.gateway.transport.request.RequestError;
import quickfix.FieldNotFound;
import quickfix.field.OrderQty;
import quickfix.field.Price;

/** The new terms that an OrderCancelReplaceRequest gives an order. */
record Replacement(long priceTicks, long quantityLots) {
    static Replacement of(final Incoming message, final RequestFields fields, final FixOrder order) throws FieldNotFound {
        OrderTerms.checkReplace(message, fields.instrument(message), order);
        final long priceTicks = order.instrument.parsePrice(RequestFields.decimal(message, Price.FIELD));
        final long orderLots = order.instrument.parseQuantity(RequestFields.decimal(message, OrderQty.FIELD));
        // An OrderQty of 0 stays invalid.
        return new Replacement(priceTicks, orderLots == 0 ? 0 : orderLots + order.state.preventedLots());
    }

    static boolean isValid(final Incoming message, final RequestFields fields, final FixOrder order) {
        try {
            of(message, fields, order);
            return true;
        } catch (final FieldNotFound | RequestError | NumberFormatException invalid) {
            return false;
        }
    }
}
