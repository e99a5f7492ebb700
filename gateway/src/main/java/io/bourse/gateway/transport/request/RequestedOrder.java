package io.bourse.gateway.transport.request;

import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A new order as a client has sent it in any protocol with decimal numbers. A field is null if the client has left it out. */
public final class RequestedOrder {
    public Side side;
    public String clientOrderId;
    public OrderType type;
    public TimeInForce timeInForce;
    public Pricing pricing;
    public SelfTradePrevention selfTradePrevention;
    public Map<OrderLabel, Long> labels = Map.of();
    public Set<OrderFlag> flags = Set.of();
    private final Map<OrderField, BigDecimal> numbers = new EnumMap<>(OrderField.class);

    /**
     * Reads the terms of a protocol that sends them as text.
     *
     * @param texts gives null for a field that is left out, and else a text whose format was checked
     */
    public static RequestedOrder read(final Side side, final String clientOrderId, final Function<OrderField, String> texts) {
        final RequestedOrder order = new RequestedOrder();
        order.side = side;
        order.clientOrderId = clientOrderId;
        order.type = parse(texts.apply(OrderField.TYPE), RequestedOrder::type);
        order.timeInForce = parse(texts.apply(OrderField.TIME_IN_FORCE), RequestedOrder::timeInForce);
        OrderField.NUMBERS.forEach(term -> order.set(term, parse(texts.apply(term), BigDecimal::new)));
        order.pricing = parse(texts.apply(OrderField.PRICING), RequestedOrder::pricing);
        order.selfTradePrevention = parse(texts.apply(OrderField.STP_MODE), RequestedOrder::preventionMode);
        return order;
    }

    /** The value of a numeric term; null if the client has left it out. */
    public BigDecimal get(final OrderField term) {
        return numbers.get(term);
    }

    /** Whether the client has sent a numeric term. */
    public boolean has(final OrderField term) {
        return get(term) != null;
    }

    /** Sets a numeric term, or leaves it out if the value is null. */
    public void set(final OrderField term, final BigDecimal value) {
        numbers.put(term, value);
    }

    /** Reads BUY or SELL in any case. */
    public static Side side(final String text) {
        return switch (text.toUpperCase(Locale.ROOT)) {
            case "BUY" -> Side.BUY;
            case "SELL" -> Side.SELL;
            default -> throw TradingCode.INVALID_SIDE.error("The side must be BUY or SELL.");
        };
    }

    /** Reads a mode of self-trade prevention in any case. */
    public static SelfTradePrevention preventionMode(final String text) {
        return word(text, OrderField.STP_MODE, EnumSet.range(SelfTradePrevention.NONE, SelfTradePrevention.DECREMENT));
    }

    private static OrderType type(final String text) {
        return word(text, OrderField.TYPE, EnumSet.range(OrderType.LIMIT, OrderType.TAKE_PROFIT_LIMIT));
    }

    private static TimeInForce timeInForce(final String text) {
        return word(text, OrderField.TIME_IN_FORCE, EnumSet.range(TimeInForce.GTC, TimeInForce.DAY));
    }

    private static Pricing pricing(final String text) {
        return word(text, OrderField.PRICING, EnumSet.range(Pricing.FIXED, Pricing.SLIDE));
    }

    private static <E extends Enum<E>> E word(final String text, final OrderField field, final Set<E> all) {
        for (final E each : all) {
            if (each.name().equalsIgnoreCase(text)) {
                return each;
            }
        }
        final List<String> names = all.stream().map(Enum::name).toList();
        final String others = String.join(", ", names.subList(0, names.size() - 1));
        throw field.rejection().error("The %s must be %s.", field, others + " or " + names.getLast());
    }

    private static <T> T parse(final String text, final Function<String, T> parser) {
        return text == null ? null : parser.apply(text);
    }
}
