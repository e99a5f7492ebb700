package io.bourse.simulator.client;

import io.bourse.client.trading.TradingClient;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.trading.AmendOrderBatchEncoder;
import io.bourse.trading.CancelOrderBatchEncoder;
import io.bourse.trading.MarginAction;
import io.bourse.trading.NewOrderBatchEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.NewOrderListEncoder;
import io.bourse.trading.OrderListType;
import io.bourse.trading.OrderType;
import io.bourse.trading.Pricing;
import io.bourse.trading.SelfTradePrevention;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import io.bourse.wire.LabelFields;
import io.bourse.wire.OrderFlag;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.request.OrderField.DISPLAY_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.EXPIRE_TIME;
import static io.bourse.gateway.transport.request.OrderField.MINIMUM_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.QUOTE_QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.STOP_PRICE;
import static io.bourse.gateway.transport.request.OrderField.TRAILING_DELTA;

/** Writes requests with the encoders of the Java trading client. */
final class BinaryRequests {
    private static final int QUOTE_SET = 1;

    private BinaryRequests() {
    }

    /** The deadline is 0 for none. It is set in the requests whose effects the checks can attribute. */
    static void prepare(final TradingClient client, final Request request, final long deadlineNs) {
        switch (request) {
            case Request.Enter(Terms it) -> enter(client.newOrder().deadlineNs(deadlineNs), it);
            case Request.EnterBatch it -> batch(client.newOrderBatch().deadlineNs(deadlineNs), it.orders());
            case Request.EnterList it -> list(client.newOrderList().instrumentId(it.orders().getFirst().market.id())
                .clientListId(Long.parseLong(it.clientListId())).listType(OrderListType.valueOf(it.type().name()))
                .deadlineNs(deadlineNs).ordersCount(it.orders().size()), it.orders());
            case Request.Cancel it -> client.cancelOrder().orderId(it.order().number(Fact.ORDER_ID)).deadlineNs(deadlineNs);
            case Request.CancelBatch it -> {
                final CancelOrderBatchEncoder.CancelsEncoder cancels =
                    client.cancelOrderBatch().deadlineNs(deadlineNs).cancelsCount(it.orders().size());
                it.orders().forEach(order -> cancels.next().orderId(order.number(Fact.ORDER_ID)));
            }
            case Request.CancelList it -> client.cancelOrderList().orderListId(it.order().number(Fact.LIST_ID));
            case Request.CancelAll it -> client.massCancel().instrumentId(it.market().id());
            case Request.Amend it -> client.amendOrder().orderId(it.order().number(Fact.ORDER_ID)).price(it.price())
                .quantity(it.quantity()).deadlineNs(deadlineNs);
            case Request.AmendBatch it -> {
                final AmendOrderBatchEncoder.AmendsEncoder amends =
                    client.amendOrderBatch().deadlineNs(deadlineNs).amendsCount(it.amends().size());
                it.amends().forEach(amend ->
                    amends.next().orderId(amend.order().number(Fact.ORDER_ID)).price(amend.price()).quantity(amend.quantity()));
            }
            case Request.Replace(Facts original, Terms it) -> client.replaceOrder().clientOrderId(id(it)).price(it.get(PRICE))
                .originalOrderId(original.number(Fact.ORDER_ID)).quantity(it.get(QUANTITY)).selfTradePrevention(prevention(it))
                .deadlineNs(deadlineNs);
            case Request.Protect it ->
                client.resetProtection().quoteSetId(QUOTE_SET).windowNs(TimeUnit.SECONDS.toNanos(10)).maxFills(it.maxFills())
                    .maxNetQuantity(it.maxNetLots());
            case Request.CancelQuote it ->
                client.massQuote().quoteSetId(QUOTE_SET).quotesCount(1).next().instrumentId(it.market().id());
            case Request.Quote it -> client.massQuote().quoteSetId(QUOTE_SET).quotesCount(1).next().instrumentId(it.market().id())
                .bidPrice(it.bidPrice()).bidQuantity(it.quantity()).askPrice(it.askPrice()).askQuantity(it.quantity());
            case Request.Margin it -> client.changeMargin().instrumentId(Market.PERPETUAL.id())
                .action(MarginAction.valueOf(it.action().name())).value(it.value());
            case Request.Status _, Request.Review _ -> throw new IllegalArgumentException("a query is not a request");
        }
    }

    private static void enter(final NewOrderEncoder request, final Terms it) {
        request.instrumentId(it.market.id()).clientOrderId(id(it)).side(side(it)).orderType(type(it))
            .timeInForce(timeInForce(it)).selfTradePrevention(prevention(it)).price(it.get(PRICE)).quantity(it.get(QUANTITY))
            .quoteAmount(it.get(QUOTE_QUANTITY)).stopPrice(it.get(STOP_PRICE)).displayQuantity(it.get(DISPLAY_QUANTITY))
            .trailingDeltaBasisPoints((int) it.get(TRAILING_DELTA)).minimumQuantity(it.get(MINIMUM_QUANTITY))
            .expireTimeNs(TimeUnit.MILLISECONDS.toNanos(it.get(EXPIRE_TIME))).pricing(Pricing.valueOf(it.pricing.name()))
            .flags((short) OrderFlag.bits(it.flags)).cancelOnDisconnect((short) (it.cancelsOnDisconnect ? 1 : 0));
        LabelFields.NEW_ORDER.write(request.buffer(), request.offset(), it.labels);
    }

    private static void batch(final NewOrderBatchEncoder request, final List<Terms> orders) {
        final NewOrderBatchEncoder.OrdersEncoder entries = request.ordersCount(orders.size());
        for (final Terms it : orders) {
            final int offset = request.limit();
            entries.next().instrumentId(it.market.id()).clientOrderId(id(it)).side(side(it)).orderType(type(it))
                .timeInForce(timeInForce(it)).selfTradePrevention(prevention(it)).price(it.get(PRICE)).quantity(it.get(QUANTITY))
                .quoteAmount(it.get(QUOTE_QUANTITY)).stopPrice(it.get(STOP_PRICE)).displayQuantity(it.get(DISPLAY_QUANTITY))
                .trailingDeltaBasisPoints((int) it.get(TRAILING_DELTA)).minimumQuantity(it.get(MINIMUM_QUANTITY))
                .expireTimeNs(TimeUnit.MILLISECONDS.toNanos(it.get(EXPIRE_TIME))).pricing(Pricing.valueOf(it.pricing.name()))
                .flags((short) OrderFlag.bits(it.flags)).cancelOnDisconnect((short) (it.cancelsOnDisconnect ? 1 : 0));
            LabelFields.BATCHED_ORDER.write(request.buffer(), offset, it.labels);
        }
    }

    private static void list(final NewOrderListEncoder.OrdersEncoder entries, final List<Terms> orders) {
        for (final Terms it : orders) {
            entries.next().clientOrderId(id(it)).side(side(it)).orderType(type(it)).timeInForce(timeInForce(it))
                .selfTradePrevention(prevention(it)).price(it.get(PRICE)).quantity(it.get(QUANTITY))
                .stopPrice(it.get(STOP_PRICE));
        }
    }

    private static long id(final Terms order) {
        return Long.parseLong(order.clientOrderId);
    }

    private static Side side(final Terms order) {
        return Side.valueOf(order.side.name());
    }

    private static OrderType type(final Terms order) {
        return OrderType.valueOf(order.type.name());
    }

    private static TimeInForce timeInForce(final Terms order) {
        return TimeInForce.valueOf(order.timeInForce.name());
    }

    /** In this protocol NONE means the default of the account. */
    private static SelfTradePrevention prevention(final Terms order) {
        return switch (order.selfTradePrevention) {
            case null -> SelfTradePrevention.NONE;
            case NONE -> SelfTradePrevention.ALLOW;
            default -> SelfTradePrevention.valueOf(order.selfTradePrevention.name());
        };
    }
}
