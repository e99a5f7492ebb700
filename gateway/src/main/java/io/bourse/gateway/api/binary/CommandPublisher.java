package io.bourse.gateway.api.binary;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.cluster.Protections;
import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.reports.OrderNumber;
import io.bourse.schema.AmendOrderEncoder;
import io.bourse.schema.CancelAllEncoder;
import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.CancelOrderListEncoder;
import io.bourse.schema.ChangeMarginEncoder;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.ListedOrderEncoder;
import io.bourse.schema.MarginAction;
import io.bourse.schema.MassQuoteEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.NewOrderListEncoder;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderType;
import io.bourse.schema.Packed4Encoder;
import io.bourse.schema.Pricing;
import io.bourse.schema.ReplaceOrderEncoder;
import io.bourse.schema.ResetProtectionEncoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.trading.AmendOrderDecoder;
import io.bourse.trading.CancelAllOrdersDecoder;
import io.bourse.trading.CancelOrderDecoder;
import io.bourse.trading.CancelOrderListDecoder;
import io.bourse.trading.ChangeMarginDecoder;
import io.bourse.trading.MassCancelDecoder;
import io.bourse.trading.MassQuoteDecoder;
import io.bourse.trading.NewOrderDecoder;
import io.bourse.trading.NewOrderListDecoder;
import io.bourse.trading.ReplaceOrderDecoder;
import io.bourse.trading.ResetProtectionDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.LabelFields;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import io.bourse.wire.OrderOrigin;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Converts requests of the protocol to commands of the cluster. The engine validates them: enumerations have the same numbers
 * in both, and invalid values are passed on unchanged. Methods return false when the gateway has no room. One instance per
 * thread.
 */
final class CommandPublisher {
    private static final int BEGIN = ClusterRequests.NUMBERED_OFFSET;
    private static final int LENGTH_MAX = 640;
    private static final OrderLabel[] LABELS = OrderLabel.values();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BEGIN + LENGTH_MAX]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final NewOrderEncoder newOrder = new NewOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
    private final AmendOrderEncoder amendOrder = new AmendOrderEncoder();
    private final ReplaceOrderEncoder replaceOrder = new ReplaceOrderEncoder();
    private final NewOrderListEncoder newList = new NewOrderListEncoder();
    private final CancelOrderListEncoder cancelList = new CancelOrderListEncoder();
    private final Packed4Encoder listedId = new Packed4Encoder();
    private final CancelAllEncoder cancelAll = new CancelAllEncoder();
    private final MassQuoteEncoder massQuote = new MassQuoteEncoder();
    private final ResetProtectionEncoder resetProtection = new ResetProtectionEncoder();
    private final ClusterRequests requests;
    private final Catalogue catalogue;
    /** Of the command that is being written; 0 while it has no labels. */
    private int labelsOffset;

    CommandPublisher(final ClusterRequests requests, final Catalogue catalogue) {
        this.catalogue = catalogue;
        this.requests = requests;
    }

    boolean newOrder(final BinarySession session, final NewOrderDecoder request) {
        header(newOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        OrderNumber.encode(request.clientOrderId(), newOrder.clientOrderId());
        newOrder
            .priceTicks(request.price())
            .quantityLots(request.quantity())
            .quoteAmount(request.quoteAmount())
            .instrumentId(request.instrumentId())
            .side(Side.get(request.sideRaw()))
            .orderType(OrderType.get(request.orderTypeRaw()))
            .timeInForce(TimeInForce.get(request.timeInForceRaw()))
            .stopPriceTicks(request.stopPrice())
            .displayLots(request.displayQuantity())
            .expireTimeNs(request.expireTimeNs())
            .sessionId(session.sessionId())
            .trailingDeltaBasisPoints(request.trailingDeltaBasisPoints())
            .selfTradePrevention(SelfTradePrevention.get(request.selfTradePreventionRaw()))
            .cancelOnDisconnect(origin(request.cancelOnDisconnect()))
            .minimumLots(request.minimumQuantity())
            .pegOffsetLevels(request.pegOffsetLevels())
            .pricing(Pricing.get(request.pricingRaw()));
        labels(0, 1, LabelFields.NEW_ORDER, request.buffer(), request.offset(), request.actingVersion());
        putLabel(0, 1, OrderFlag.SLOT, request.flags());
        return send(request.deadlineNs());
    }

    /** The other values of the command's field are not for sessions. */
    private static short origin(final short cancelOnDisconnect) {
        return cancelOnDisconnect == OrderOrigin.SESSION ? OrderOrigin.SESSION : 0;
    }

    boolean cancelOrder(final BinarySession session, final CancelOrderDecoder request) {
        header(cancelOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        OrderNumber.encode(request.clientOrderId(), cancelOrder.clientOrderId());
        cancelOrder.orderId(request.orderId());
        return send(request.deadlineNs());
    }

    boolean amendOrder(final BinarySession session, final AmendOrderDecoder request) {
        header(amendOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        OrderNumber.encode(request.clientOrderId(), amendOrder.clientOrderId());
        amendOrder.orderId(request.orderId()).priceTicks(request.price()).quantityLots(request.quantity());
        return send(request.deadlineNs());
    }

    boolean replaceOrder(final BinarySession session, final ReplaceOrderDecoder request) {
        header(replaceOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        OrderNumber.encode(request.originalClientOrderId(), replaceOrder.originalClientOrderId());
        OrderNumber.encode(request.clientOrderId(), replaceOrder.clientOrderId());
        replaceOrder
            .originalOrderId(request.originalOrderId())
            .priceTicks(request.price())
            .quantityLots(request.quantity())
            .orderType(OrderType.get(request.orderTypeRaw()))
            .timeInForce(TimeInForce.get(request.timeInForceRaw()))
            .quoteAmount(0)
            .stopPriceTicks(0)
            .displayLots(0)
            .expireTimeNs(request.expireTimeNs())
            .sessionId(session.sessionId())
            .trailingDeltaBasisPoints(0)
            .selfTradePrevention(SelfTradePrevention.get(request.selfTradePreventionRaw()))
            .cancelOnDisconnect(origin(request.cancelOnDisconnect()))
            .minimumLots(request.minimumQuantity())
            .pegOffsetLevels(request.pegOffsetLevels())
            .pricing(Pricing.get(request.pricingRaw()))
            .mode(request.mode());
        labels(0, 1, LabelFields.REPLACE_ORDER, request.buffer(), request.offset(), request.actingVersion());
        putLabel(0, 1, OrderFlag.SLOT, request.flags());
        return send(request.deadlineNs());
    }

    boolean newOrderList(final BinarySession session, final NewOrderListDecoder request) {
        // Orders that the list does not have must not carry the bytes of an earlier command.
        buffer.setMemory(BEGIN, LENGTH_MAX, (byte) 0);
        header(newList.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        OrderNumber.encode(request.clientListId(), newList.clientListId());
        final OrderListType type = OrderListType.get(request.listTypeRaw());
        final NewOrderListDecoder.OrdersDecoder from = request.orders();
        // The command has no count. The engine rejects a list without a type.
        final boolean fitsType = from.count() == (type == OrderListType.OTOCO ? 3 : 2);
        newList
            .quoteAmount(request.quoteAmount())
            .sessionId(session.sessionId())
            .instrumentId(request.instrumentId())
            .listType(fitsType ? type : OrderListType.NULL_VAL)
            .cancelOnDisconnect(origin(request.cancelOnDisconnect()));
        final boolean hasFlags = request.actingVersion() >= NewOrderListDecoder.OrdersDecoder.flagsSinceVersion();
        for (int i = 0; fitsType && from.hasNext(); i++) {
            final int offset = request.limit();
            listedOrder(from.next(), i == 0 ? newList.first() : i == 1 ? newList.second() : newList.third());
            labels(i, from.count(), LabelFields.LISTED_ORDER, request.buffer(), offset, request.actingVersion());
            putLabel(i, from.count(), OrderFlag.SLOT, hasFlags ? from.flags() : 0);
        }
        return send(request.deadlineNs());
    }

    private void listedOrder(final NewOrderListDecoder.OrdersDecoder from, final ListedOrderEncoder to) {
        OrderNumber.encode(
            from.clientOrderId(), listedId.wrap(buffer, to.offset() + ListedOrderEncoder.clientOrderId0EncodingOffset()));
        to.priceTicks(from.price())
            .quantityLots(from.quantity())
            .stopPriceTicks(from.stopPrice())
            .displayLots(from.displayQuantity())
            .expireTimeNs(from.expireTimeNs())
            .trailingDeltaBasisPoints(from.trailingDeltaBasisPoints())
            .side(from.sideRaw())
            .orderType(from.orderTypeRaw())
            .timeInForce(from.timeInForceRaw())
            .selfTradePrevention(from.selfTradePreventionRaw());
    }

    boolean cancelOrderList(final BinarySession session, final CancelOrderListDecoder request) {
        header(cancelList.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        cancelList.orderListId(request.orderListId());
        return send(request.deadlineNs());
    }

    boolean massCancel(final BinarySession session, final MassCancelDecoder request) {
        header(cancelAll.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        cancelAll
            .instrumentId(request.instrumentId())
            .sessionId(request.onlySession() == 1 ? session.sessionId() : 0);
        // Written as a raw byte: the enumeration would turn an invalid side into 255, which means both sides.
        buffer.putByte(BEGIN + MessageHeaderEncoder.ENCODED_LENGTH + CancelAllEncoder.sideEncodingOffset(),
            (byte) request.sideRaw());
        return send(request.deadlineNs());
    }

    boolean cancelAllOrders(final BinarySession session, final CancelAllOrdersDecoder request) {
        header(cancelAll.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        cancelAll.instrumentId(request.instrumentId()).sessionId(request.onlySession() == 1 ? session.sessionId() : 0)
            .side(Side.NULL_VAL);
        return send(request.deadlineNs());
    }

    boolean massQuote(final BinarySession session, final MassQuoteDecoder request) {
        header(massQuote.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        massQuote.sessionId(session.sessionId()).quoteSetId(request.quoteSetId());
        final MassQuoteDecoder.QuotesDecoder from = request.quotes();
        final MassQuoteEncoder.QuotesEncoder to = massQuote.quotesCount(from.count());
        while (from.hasNext()) {
            from.next();
            to.next()
                .bidPriceTicks(from.bidPrice())
                .bidQuantityLots(from.bidQuantity())
                .askPriceTicks(from.askPrice())
                .askQuantityLots(from.askQuantity())
                .instrumentId(from.instrumentId());
        }
        return send(massQuote.encodedLength(), request.deadlineNs());
    }

    boolean resetProtection(final BinarySession session, final ResetProtectionDecoder request) {
        final boolean hasNetLimit = request.actingVersion() >= ResetProtectionDecoder.maxNetQuantitySinceVersion();
        final long maxNetLots = hasNetLimit ? request.maxNetQuantity() : 0;
        header(resetProtection.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), session, request.request());
        new Protections.Limits(request.windowNs(), request.maxQuantity(), request.maxFills(), maxNetLots)
            .encode(resetProtection.quoteSetId(request.quoteSetId()));
        return send(request.deadlineNs());
    }

    /** Sets the labels of one of the orders of the command. The first that has any lengthens the block. */
    private void labels(
        final int index, final int count, final LabelFields fields, final DirectBuffer request, final int offset,
        final int version) {
        for (final OrderLabel label : LABELS) {
            putLabel(index, count, label.ordinal(), fields.get(request, offset, version, label));
        }
    }

    private void putLabel(final int index, final int count, final int slot, final long value) {
        if (value != 0) {
            labelsOffset = labelsOffset == 0 ? LabelTail.append(buffer, BEGIN, count) : labelsOffset;
            LabelTail.put(buffer, labelsOffset + index * LabelTail.LENGTH, slot, value);
        }
    }

    private void header(final CommandHeaderEncoder header, final BinarySession session, final long request) {
        header.inSequence(0).correlationId(request).accountId(session.accountId()).gatewayId(requests.gatewayId())
            .clientSessionId(session.sessionId());
    }

    /** Sends a command that is only a block. */
    private boolean send(final long deadlineNs) {
        return send(EventFrame.blockLength(buffer, BEGIN), deadlineNs);
    }

    /** Generated codecs may write the null value for a deadline that is not set. */
    private boolean send(final int length, final long deadlineNs) {
        labelsOffset = 0;
        final boolean hasDeadline = deadlineNs != 0 && deadlineNs != NewOrderDecoder.deadlineNsNullValue();
        return requests.sendNumbered(
            buffer, BEGIN + MessageHeaderEncoder.ENCODED_LENGTH + length, hasDeadline ? deadlineNs : RequestDeadline.NONE);
    }

    boolean changeMargin(final BinarySession session, final ChangeMarginDecoder request) {
        final Instrument instrument = catalogue.instrument(request.instrumentId());
        if (instrument == null || !instrument.isPerpetual()) {
            // The engine rejects a skipped number as malformed.
            return catalogue.isRead() && requests.skip(session.accountId(), session.sessionId(), request.request());
        }
        final ChangeMarginEncoder command = new ChangeMarginEncoder().wrapAndApplyHeader(buffer, BEGIN, messageHeader);
        header(command.header(), session, request.request());
        MarginChange.in(instrument, MarginAction.get(request.actionRaw()), request.value()).encode(command);
        return send(request.deadlineNs());
    }
}
