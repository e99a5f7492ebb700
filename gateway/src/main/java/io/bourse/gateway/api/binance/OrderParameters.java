package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrderError;
import io.bourse.gateway.transport.request.OrderField;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.wire.OrderLabel;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The parameters of one order of a request. In lists they have other names than in a single order.
 *
 * @param names gives the name in the request for a name of a single order; null if the request has no such parameter
 */
record OrderParameters(UnaryOperator<String> names) {
    static final OrderParameters SINGLE = new OrderParameters(UnaryOperator.identity());

    private static final int GENERATED_ID_BYTES = 15;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final List<String> OTHERS = List.of("side", "newClientOrderId", "pegOffsetType");

    /** The names of a request with these orders. */
    static Set<String> allowed(final List<OrderParameters> orders, final String... more) {
        final Set<String> allowed = new HashSet<>(List.of(more));
        allowed.addAll(List.of("symbol", "newOrderRespType"));
        for (final OrderParameters order : orders) {
            Stream.of(OrderField.values()).map(order::name).forEach(allowed::add);
            Stream.of(OrderLabel.values()).map(order::name).forEach(allowed::add);
            OTHERS.stream().map(order.names).forEach(allowed::add);
        }
        allowed.remove(null);
        return allowed;
    }

    /** Generates an id for an order or list without a client's id. */
    static String generatedId() {
        final byte[] bytes = new byte[GENERATED_ID_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    OrderForm read(final Form form, final Instrument instrument) {
        return read(form, instrument, form.required(names.apply("type")));
    }

    OrderForm read(final Form form, final Instrument instrument, final String type) {
        final Map<OrderField, String> terms = new EnumMap<>(OrderField.class);
        for (final OrderField term : OrderField.values()) {
            terms.put(term, term == OrderField.TYPE ? type : form.text(name(term)));
        }
        if ("GTD".equalsIgnoreCase(terms.get(OrderField.TIME_IN_FORCE))) {
            throw TradingCode.INVALID_TIME_IN_FORCE.error("This interface has no parameter for the date of GTD.");
        }
        form.choice(names.apply("pegOffsetType"), "PRICE_LEVEL");
        final String side = form.required(names.apply("side"));
        terms.replaceAll((term, text) -> text == null ? null : term.named(shownName(term)).checked(text));
        final Map<OrderLabel, Long> labels = OrderLabel.read(label ->
            Long.parseLong(Field.integer(name(label)).checked(Objects.requireNonNullElse(form.text(name(label)), "0"))));
        try {
            final RequestedOrder order = RequestedOrder.read(RequestedOrder.side(side),
                Objects.requireNonNullElseGet(form.text(names.apply("newClientOrderId")), OrderParameters::generatedId),
                terms::get);
            order.labels = labels;
            return OrderForm.of(order, instrument);
        } catch (final OrderError error) {
            throw error.named(this::shownName);
        }
    }

    private String shownName(final OrderField term) {
        return Objects.requireNonNullElse(name(term), term.toString());
    }

    private String name(final OrderLabel label) {
        return names.apply(label.binanceName());
    }

    /** Returns null if the request has no such parameter. */
    private String name(final OrderField term) {
        return term.binanceName() == null ? null : names.apply(term.binanceName());
    }
}
