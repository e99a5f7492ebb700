package io.bourse.gateway.request;

import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.math.BigDecimal;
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
    public BigDecimal price;
    public BigDecimal quantity;
    public BigDecimal quoteQuantity;
    public BigDecimal stopPrice;
    public BigDecimal displayQuantity;
    public BigDecimal minimumQuantity;
    public Long trailingDeltaBasisPoints;
    public Long expireTimeMs;
    public Long pegOffsetLevels;
    public Pricing pricing;
    public SelfTradePrevention selfTradePrevention;
    public Map<OrderLabel, Long> labels = Map.of();
    public Set<OrderFlag> flags = Set.of();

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
        order.price = parse(texts.apply(OrderField.PRICE), BigDecimal::new);
        order.quantity = parse(texts.apply(OrderField.QUANTITY), BigDecimal::new);
        order.quoteQuantity = parse(texts.apply(OrderField.QUOTE_QUANTITY), BigDecimal::new);
        order.stopPrice = parse(texts.apply(OrderField.STOP_PRICE), BigDecimal::new);
        order.displayQuantity = parse(texts.apply(OrderField.DISPLAY_QUANTITY), BigDecimal::new);
        order.minimumQuantity = parse(texts.apply(OrderField.MINIMUM_QUANTITY), BigDecimal::new);
        order.trailingDeltaBasisPoints = parse(texts.apply(OrderField.TRAILING_DELTA), Long::valueOf);
        order.expireTimeMs = parse(texts.apply(OrderField.EXPIRE_TIME), Long::valueOf);
        order.pegOffsetLevels = parse(texts.apply(OrderField.PEG_OFFSET), Long::valueOf);
        order.pricing = parse(texts.apply(OrderField.PRICING), RequestedOrder::pricing);
        order.selfTradePrevention = parse(texts.apply(OrderField.STP_MODE), RequestedOrder::preventionMode);
        return order;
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
        return word(text, OrderField.STP_MODE, TradingCode.INVALID_SELF_TRADE_PREVENTION,
            EnumSet.range(SelfTradePrevention.NONE, SelfTradePrevention.DECREMENT));
    }

    private static OrderType type(final String text) {
        return word(text, OrderField.TYPE, TradingCode.INVALID_ORDER_TYPE,
            EnumSet.range(OrderType.LIMIT, OrderType.TAKE_PROFIT_LIMIT));
    }

    private static TimeInForce timeInForce(final String text) {
        return word(text, OrderField.TIME_IN_FORCE, TradingCode.INVALID_TIME_IN_FORCE,
            EnumSet.range(TimeInForce.GTC, TimeInForce.DAY));
    }

    private static Pricing pricing(final String text) {
        return word(text, OrderField.PRICING, TradingCode.INVALID_PRICING, EnumSet.range(Pricing.FIXED, Pricing.SLIDE));
    }

    private static <E extends Enum<E>> E word(final String text, final OrderField field, final ErrorCode code, final Set<E> all) {
        for (final E each : all) {
            if (each.name().equalsIgnoreCase(text)) {
                return each;
            }
        }
        final List<String> names = all.stream().map(Enum::name).toList();
        final String others = String.join(", ", names.subList(0, names.size() - 1));
        throw code.error("The %s must be %s.", field, others + " or " + names.getLast());
    }

    private static <T> T parse(final String text, final Function<String, T> parser) {
        return text == null ? null : parser.apply(text);
    }
}
