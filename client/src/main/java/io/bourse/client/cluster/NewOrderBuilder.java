package io.bourse.client.cluster;

import io.bourse.schema.OrderType;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.util.Map;
import java.util.Set;

/** Names the terms of a {@link NewOrder}, which documents them. A term that is not set is absent. */
public final class NewOrderBuilder {
    private OrderType type;
    private final TimeInForce timeInForce;
    private long priceTicks;
    private long quantityLots;
    private long quoteAmount;
    private long stopPriceTicks;
    private int trailingDeltaBasisPoints;
    private long displayLots;
    private long expireTimeNs;
    private SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;
    private long sessionId;
    private boolean cancelOnDisconnect;
    private String clientOrderId = "";
    private NewOrder.Entry entry = NewOrder.Entry.NONE;
    private Map<OrderLabel, Long> labels = Map.of();
    private Set<OrderFlag> flags = Set.of();

    /** Begins an order without any optional term. */
    public NewOrderBuilder(final OrderType type, final TimeInForce timeInForce) {
        this.type = type;
        this.timeInForce = timeInForce;
    }

    /** Begins with the terms of another order. */
    public NewOrderBuilder(final NewOrder order) {
        this(order.type(), order.timeInForce());
        priceTicks = order.priceTicks();
        quantityLots = order.quantityLots();
        quoteAmount = order.quoteAmount();
        stopPriceTicks = order.stopPriceTicks();
        trailingDeltaBasisPoints = order.trailingDeltaBasisPoints();
        displayLots = order.displayLots();
        expireTimeNs = order.expireTimeNs();
        selfTradePrevention = order.selfTradePrevention();
        sessionId = order.sessionId();
        cancelOnDisconnect = order.cancelOnDisconnect();
        clientOrderId = order.clientOrderId();
        entry = order.entry();
        labels = order.labels();
        flags = order.flags();
    }

    public NewOrderBuilder type(final OrderType value) {
        type = value;
        return this;
    }

    public NewOrderBuilder priceTicks(final long value) {
        priceTicks = value;
        return this;
    }

    public NewOrderBuilder quantityLots(final long value) {
        quantityLots = value;
        return this;
    }

    public NewOrderBuilder quoteAmount(final long value) {
        quoteAmount = value;
        return this;
    }

    public NewOrderBuilder stopPriceTicks(final long value) {
        stopPriceTicks = value;
        return this;
    }

    public NewOrderBuilder trailingDeltaBasisPoints(final int value) {
        trailingDeltaBasisPoints = value;
        return this;
    }

    public NewOrderBuilder displayLots(final long value) {
        displayLots = value;
        return this;
    }

    public NewOrderBuilder expireTimeNs(final long value) {
        expireTimeNs = value;
        return this;
    }

    public NewOrderBuilder selfTradePrevention(final SelfTradePrevention value) {
        selfTradePrevention = value;
        return this;
    }

    public NewOrderBuilder sessionId(final long value) {
        sessionId = value;
        return this;
    }

    public NewOrderBuilder cancelOnDisconnect(final boolean value) {
        cancelOnDisconnect = value;
        return this;
    }

    public NewOrderBuilder clientOrderId(final String value) {
        clientOrderId = value;
        return this;
    }

    public NewOrderBuilder entry(final NewOrder.Entry value) {
        entry = value;
        return this;
    }

    public NewOrderBuilder labels(final Map<OrderLabel, Long> value) {
        labels = value;
        return this;
    }

    public NewOrderBuilder flags(final Set<OrderFlag> value) {
        flags = value;
        return this;
    }

    public NewOrder build() {
        return new NewOrder(type, timeInForce, priceTicks, quantityLots, quoteAmount, stopPriceTicks, trailingDeltaBasisPoints,
            displayLots, expireTimeNs, selfTradePrevention, sessionId, cancelOnDisconnect, clientOrderId, entry, labels, flags);
    }
}
