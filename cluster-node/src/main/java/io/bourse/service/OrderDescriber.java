package io.bourse.service;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.Labels;
import io.bourse.engine.Order;
import io.bourse.engine.book.Side;
import io.bourse.schema.OrderDescriptionEncoder;
import io.bourse.schema.OrderStage;
import io.bourse.schema.OrderType;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderDescriptions;

/** Adds the descriptions of its orders to the next event. */
final class OrderDescriber {
    private final OrderDescriptions descriptions = new OrderDescriptions();
    private final ClientOrderId noName = new ClientOrderId();
    private final ClientOrderId formerName = new ClientOrderId();
    private final EventFrames frames;
    /** The orders about which the engine has said something for their next description; 0 for none. */
    private long renamedOrderId;
    private long triggeringBidId;
    private long triggeringAskId;

    OrderDescriber(final EventFrames frames) {
        this.frames = frames;
    }

    void onRenaming(final Order order) {
        renamedOrderId = order.orderId();
        formerName.set(order.clientOrderId());
    }

    /** In an auction, one trade can trigger the protection of both its orders. */
    void onProtectionTriggered(final Order quote) {
        if (quote.side() == Side.BUY) {
            triggeringBidId = quote.orderId();
        } else {
            triggeringAskId = quote.orderId();
        }
    }

    void describe(final Order order) {
        if (frames.hasDescriptions()) {
            encode(order);
            frames.describe(descriptions);
        }
        renamedOrderId = 0;
    }

    void describe(final Order maker, final Order taker) {
        describe(maker);
        describe(taker);
        triggeringBidId = 0;
        triggeringAskId = 0;
    }

    private void encode(final Order order) {
        final boolean isRenamed = order.orderId() == renamedOrderId;
        final OrderDescriptionEncoder encoder = descriptions.encoder()
            .timestampNs(order.timestampNs())
            .sessionId(order.sessionId())
            .quoteSetId(order.quoteSetId())
            .orderType(OrderType.get((short) order.orderType().code()))
            .timeInForce(TimeInForce.get((short) order.timeInForce().code()))
            .selfTradePrevention(SelfTradePrevention.get((short) order.selfTradePrevention().code()))
            .cancelOnDisconnect(flag(order.isCancelOnDisconnect()))
            .priceTicks(order.priceTicks())
            .quantityLots(order.quantityLots())
            .executedLots(order.executedLots())
            .executedQuote(order.executedQuote())
            .preventedLots(order.preventedLots())
            .quoteAmount(order.quoteAmount())
            .stopPriceTicks(order.stopPriceTicks())
            .displayLots(order.displayLots())
            .expireTimeNs(order.expireTimeNs())
            .orderListId(order.listId())
            .trailingDeltaBasisPoints(order.trailingDeltaBasisPoints())
            .stage(stage(order))
            .isRenamed(flag(isRenamed))
            .triggersProtection(flag(order.orderId() == triggeringBidId || order.orderId() == triggeringAskId));
        ClientOrderIds.encode(order.clientOrderId(), encoder.clientOrderId());
        ClientOrderIds.encode(isRenamed ? formerName : noName, encoder.formerClientOrderId());
        for (int slot = 0; slot < Labels.SLOTS; slot++) {
            encoder.labels(slot, OrderEventPublisher.tailField(order, slot));
        }
    }

    private static OrderStage stage(final Order order) {
        if (order.awaitsWorkingOrder()) {
            return OrderStage.PENDING;
        }
        return order.awaitsTrigger() ? OrderStage.UNTRIGGERED : OrderStage.WORKING;
    }

    private static short flag(final boolean is) {
        return (short) (is ? 1 : 0);
    }
}
