package io.bourse.simulator.client;

import io.bourse.gateway.transport.request.OrderField;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

import static io.bourse.gateway.transport.request.OrderField.DISPLAY_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.EXPIRE_TIME;
import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.QUOTE_QUANTITY;

/** A new order as a client wants it. 0 means that it does not have a term. */
final class Terms {
    final String clientOrderId;
    final Market market;
    final Side side;
    OrderType type = OrderType.LIMIT;
    TimeInForce timeInForce = TimeInForce.GTC;
    /** Null for the default of the account. */
    SelfTradePrevention selfTradePrevention;
    Pricing pricing = Pricing.FIXED;
    Map<OrderLabel, Long> labels = Map.of();
    boolean cancelsOnDisconnect;
    Set<OrderFlag> flags = Set.of();
    private final Map<OrderField, Long> numbers = new EnumMap<>(OrderField.class);

    Terms(final String clientOrderId, final Market market, final Side side) {
        this.clientOrderId = clientOrderId;
        this.market = market;
        this.side = side;
    }

    long get(final OrderField term) {
        return numbers.getOrDefault(term, 0L);
    }

    void set(final OrderField term, final long value) {
        numbers.put(term, value);
    }

    /** A numeric term as the text protocols send it; null if the order does not have it. */
    Object spelled(final OrderField term) {
        final long value = get(term);
        if (value == 0) {
            return null;
        }
        return switch (term.unit()) {
            case TICKS -> Market.price(value);
            case LOTS -> Market.quantity(value);
            case QUOTE_AMOUNT -> Market.amount(value);
            case INTEGER, WORD -> value;
        };
    }

    /** What the engine must have when it has accepted the order. It calculates pegs, and the quantity of a sell by amount. */
    Facts facts() {
        final boolean isCut = type == OrderType.MARKET && flags.contains(OrderFlag.REDUCE_ONLY);
        return new Facts().with(Fact.FLAGS, flags)
            .with(Fact.CLIENT_ORDER_ID, clientOrderId).with(Fact.MARKET, market.id()).with(Fact.SIDE, side)
            .with(Fact.TYPE, type).with(Fact.TIME_IN_FORCE, timeInForce).with(Fact.SELF_TRADE_PREVENTION, selfTradePrevention)
            .with(Fact.PRICE, pricing == Pricing.FIXED ? get(PRICE) : null)
            .with(Fact.QUANTITY, get(QUANTITY) == 0 || isCut ? null : get(QUANTITY))
            .with(Fact.QUOTE_AMOUNT, side == Side.BUY ? get(QUOTE_QUANTITY) : null)
            .with(Fact.DISPLAY_QUANTITY, get(DISPLAY_QUANTITY))
            .with(Fact.EXPIRE_TIME_MS, timeInForce == TimeInForce.GTD ? get(EXPIRE_TIME) : null).with(Fact.LABELS, labels);
    }
}
