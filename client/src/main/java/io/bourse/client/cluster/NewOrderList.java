package io.bourse.client.cluster;

import io.bourse.client.cluster.ClusterRequests.ListedOrder;
import io.bourse.schema.ListedOrderEncoder;
import io.bourse.schema.NewOrderListEncoder;
import io.bourse.schema.OrderListType;
import io.bourse.wire.LabelTail;

import java.util.List;

/**
 * Orders of one instrument that depend on each other.
 *
 * @param clientListId up to 36 ASCII characters; empty for none
 * @param orders       as many as the type requires, see docs/clients/orders.md#order-lists
 */
public record NewOrderList(int instrumentId, OrderListType type, String clientListId, List<ListedOrder> orders) {
    /** Maximum number of orders of a list. */
    public static final int ORDERS_MAX = 3;

    /** Encodes the command except for its header. The list has the session of its first order. */
    public void encode(final NewOrderListEncoder message) {
        Text.clientOrderId(clientListId).encode(message.clientListId());
        message.quoteAmount(orders.getFirst().order().quoteAmount()).sessionId(orders.getFirst().order().sessionId())
            .instrumentId(instrumentId).listType(type)
            .cancelOnDisconnect((short) (orders.getFirst().order().cancelOnDisconnect() ? 1 : 0));
        for (int i = 0; i < ORDERS_MAX; i++) {
            final ListedOrderEncoder order = i == 0 ? message.first() : i == 1 ? message.second() : message.third();
            message.buffer().setMemory(order.offset(), ListedOrderEncoder.ENCODED_LENGTH, (byte) 0);
            if (i < orders.size()) {
                encode(orders.get(i), order);
            }
        }
        NewOrder.appendLabels(orders.stream().map(ListedOrder::order).toList(), message.buffer(), message.offset());
    }

    /** Bytes by which the labels lengthen the block of its command. */
    public int labelsLength() {
        return orders.stream().anyMatch(listed -> listed.order().labelsLength() > 0) ? orders.size() * LabelTail.LENGTH : 0;
    }

    private static void encode(final ListedOrder listed, final ListedOrderEncoder message) {
        final NewOrder order = listed.order();
        final Text id = Text.clientOrderId(order.clientOrderId());
        message.clientOrderId0(id.word0()).clientOrderId1(id.word1()).clientOrderId2(id.word2()).clientOrderId3(id.word3())
            .priceTicks(order.priceTicks()).quantityLots(order.quantityLots()).stopPriceTicks(order.stopPriceTicks())
            .displayLots(order.displayLots()).expireTimeNs(order.expireTimeNs())
            .trailingDeltaBasisPoints(order.trailingDeltaBasisPoints()).side(listed.side().value())
            .orderType(order.type().value()).timeInForce(order.timeInForce().value())
            .selfTradePrevention(order.selfTradePrevention().value());
    }
}
