package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.RequestCode;

/**
 * A call of a handler.
 *
 * @param form      its parameters
 * @param apiKey    of the client; null for public data
 * @param principal owner of the key; null for public data
 * @param address   of the client
 * @param session   whose end cancels the new orders of the call; null for none
 */
record Call(Form form, String apiKey, Principal principal, String address, CancelOnDisconnect session, Product product) {
    Call(final Form form, final String apiKey, final Principal principal, final String address) {
        this(form, apiKey, principal, address, null, Product.SPOT);
    }

    /** A new order of this call, with cancel on disconnect if its connection has asked for that. */
    OrderForm inSession(final OrderForm order) {
        if (session == null) {
            return order;
        }
        if (session.accountId() != accountId()) {
            throw RequestCode.UNEXPECTED_FIELD.error(
                "This connection has cancel on disconnect for another account. Send the order on another connection.");
        }
        return order.cancelledWithSession(session.sessionId());
    }

    long accountId() {
        return principal.accountId();
    }

    Call in(final Product other) {
        return new Call(form, apiKey, principal, address, session, other);
    }

    Call with(final Form entry) {
        return new Call(entry, apiKey, principal, address, session, product);
    }

    Instrument instrument(final Catalogue catalogue) {
        return product.instrument(catalogue, form.required("symbol"));
    }

    /** It is 0 if the call names no symbol. */
    int instrumentIdOrAll(final Catalogue catalogue) {
        return form.text("symbol") == null ? 0 : instrument(catalogue).instrumentId();
    }
}
