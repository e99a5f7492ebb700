package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrderField;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.schema.Side;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.util.stream.Stream;

/** The fields of a new order in {@code /api/v1}. */
public final class OrderFields {
    /** Fields of every new order, except market, side and client order id. */
    static final Field[] TERMS = Stream.concat(Stream.of(OrderField.values()).map(term -> term.named(term.toString())),
        Stream.concat(Stream.of(OrderLabel.values()).map(label -> Field.integer(label.field())),
            OrderFlag.ofRequests().stream().map(flag -> Field.flag(flag.field()))))
                .toArray(Field[]::new);
    /** Several orders of one market, with their terms. */
    static final Field LIST = Field.objects("orders",
        Stream.concat(Stream.of(Field.text("side"), Field.text("client_order_id")), Stream.of(TERMS)).toArray(Field[]::new));

    private OrderFields() {
    }

    static OrderForm read(final Parameters parameters, final Instrument instrument) {
        return read(parameters, instrument, RequestedOrder.side(parameters.required("side")), parameters.text("client_order_id"));
    }

    /** Reads an order whose side and id, which may be null, come from elsewhere. */
    public static OrderForm read(
        final Parameters parameters, final Instrument instrument, final Side side, final String clientOrderId) {
        final RequestedOrder order = RequestedOrder.read(side, clientOrderId, term -> parameters.text(term.toString()));
        order.labels = OrderLabel.read(label -> parameters.number(label.field(), 0));
        order.flags = OrderFlag.where(flag -> Boolean.parseBoolean(parameters.text(flag.field())));
        return OrderForm.of(order, instrument);
    }
}
