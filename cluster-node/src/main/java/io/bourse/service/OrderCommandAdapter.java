package io.bourse.service;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.MassQuoteRequest;
import io.bourse.engine.OrderListRequest;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.Quote;
import io.bourse.schema.AmendAndRenameOrderDecoder;
import io.bourse.schema.AmendOrderDecoder;
import io.bourse.schema.CancelAllDecoder;
import io.bourse.schema.CancelOrderDecoder;
import io.bourse.schema.CancelOrderListDecoder;
import io.bourse.schema.CancelUnfilledOrderDecoder;
import io.bourse.schema.EndSessionDecoder;
import io.bourse.schema.ListedOrderDecoder;
import io.bourse.schema.MassQuoteDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.NetLimitDecoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderListDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.OrderLabelsDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.ReplaceOrderDecoder;
import io.bourse.schema.ResetProtectionDecoder;
import io.bourse.schema.SetDeadManTimerDecoder;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderOrigin;
import org.agrona.DirectBuffer;

import static io.bourse.service.ClientOrderIds.decode;
import static io.bourse.service.SchemaVersions.sideSince1;
import static io.bourse.service.SchemaVersions.since1;
import static io.bourse.service.SchemaVersions.since2;

/** Decodes order commands and calls the engine. {@link IngressAdapter} has checked the length of the messages. */
final class OrderCommandAdapter {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final NewOrderDecoder newOrder = new NewOrderDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final CancelUnfilledOrderDecoder cancelUnfilled = new CancelUnfilledOrderDecoder();
    private final CancelAllDecoder cancelAll = new CancelAllDecoder();
    private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
    private final AmendOrderDecoder amendOrder = new AmendOrderDecoder();
    private final AmendAndRenameOrderDecoder renameOrder = new AmendAndRenameOrderDecoder();
    private final OpenSessionDecoder openSession = new OpenSessionDecoder();
    private final EndSessionDecoder endSession = new EndSessionDecoder();
    private final SetDeadManTimerDecoder setDeadManTimer = new SetDeadManTimerDecoder();
    private final NewOrderListDecoder newOrderList = new NewOrderListDecoder();
    private final CancelOrderListDecoder cancelOrderList = new CancelOrderListDecoder();
    private final MassQuoteDecoder massQuote = new MassQuoteDecoder();
    private final ResetProtectionDecoder resetProtection = new ResetProtectionDecoder();
    private final NetLimitDecoder netLimit = new NetLimitDecoder();
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final ClientOrderId newClientOrderId = new ClientOrderId();
    private final OrderRequest request = new OrderRequest();
    private final MassQuoteRequest quoteRequest = new MassQuoteRequest();
    private final OrderListRequest listRequest = new OrderListRequest();
    private final Engine engine;

    OrderCommandAdapter(final Engine engine) {
        this.engine = engine;
    }

    /** Returns false if the message is another command. */
    boolean execute(final CommandHeader header, final DirectBuffer message, final int blockLength, final int version) {
        switch (header.commandTemplateId) {
            case NewOrderDecoder.TEMPLATE_ID ->
                onNewOrder(header, newOrder.wrap(message, HEADER_LENGTH, blockLength, version), version);
            case CancelOrderDecoder.TEMPLATE_ID -> {
                cancelOrder.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.cancelOrder(header, cancelOrder.orderId(), decode(cancelOrder.clientOrderId(), clientOrderId));
            }
            case CancelUnfilledOrderDecoder.TEMPLATE_ID -> {
                cancelUnfilled.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.cancelUnfilledOrder(
                    header, cancelUnfilled.orderId(), decode(cancelUnfilled.clientOrderId(), clientOrderId));
            }
            case CancelAllDecoder.TEMPLATE_ID -> {
                cancelAll.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.cancelAll(header, cancelAll.instrumentId(), sideSince1(version, cancelAll.sideRaw()),
                    since1(version, cancelAll.sessionId()));
            }
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                onReplaceOrder(header, replaceOrder.wrap(message, HEADER_LENGTH, blockLength, version), version);
            case AmendOrderDecoder.TEMPLATE_ID -> {
                amendOrder.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.amendOrder(header, amendOrder.orderId(), decode(amendOrder.clientOrderId(), clientOrderId),
                    amendOrder.priceTicks(), amendOrder.quantityLots());
            }
            case AmendAndRenameOrderDecoder.TEMPLATE_ID -> {
                renameOrder.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.amendOrder(header, renameOrder.orderId(), decode(renameOrder.clientOrderId(), clientOrderId),
                    renameOrder.priceTicks(), renameOrder.quantityLots(),
                    decode(renameOrder.newClientOrderId(), newClientOrderId));
            }
            case NewOrderListDecoder.TEMPLATE_ID ->
                onNewOrderList(header, newOrderList.wrap(message, HEADER_LENGTH, blockLength, version));
            case CancelOrderListDecoder.TEMPLATE_ID -> engine.cancelOrderList(
                header, cancelOrderList.wrap(message, HEADER_LENGTH, blockLength, version).orderListId());
            case MassQuoteDecoder.TEMPLATE_ID ->
                onMassQuote(header, massQuote.wrap(message, HEADER_LENGTH, blockLength, version));
            case ResetProtectionDecoder.TEMPLATE_ID -> {
                resetProtection.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.resetProtection(header, resetProtection.quoteSetId(), resetProtection.windowNs(),
                    resetProtection.maxLots(), resetProtection.maxFills(), maxNetLots(message, blockLength));
            }
            case OpenSessionDecoder.TEMPLATE_ID ->
                engine.openSession(header, openSession.wrap(message, HEADER_LENGTH, blockLength, version).sessionId());
            case EndSessionDecoder.TEMPLATE_ID ->
                engine.endSession(header, endSession.wrap(message, HEADER_LENGTH, blockLength, version).sessionId());
            case SetDeadManTimerDecoder.TEMPLATE_ID -> engine.setDeadManTimer(
                header, setDeadManTimer.wrap(message, HEADER_LENGTH, blockLength, version).timeoutNs());
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Rejects any command that came after its deadline. The result names the order, as other rejections of the command do. */
    void rejectLate(final CommandHeader header, final DirectBuffer message, final int blockLength, final int version) {
        switch (header.commandTemplateId) {
            case NewOrderDecoder.TEMPLATE_ID ->
                rejectLate(header, newOrder.wrap(message, HEADER_LENGTH, blockLength, version).clientOrderId(), true);
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                rejectLate(header, replaceOrder.wrap(message, HEADER_LENGTH, blockLength, version).clientOrderId(), true);
            case NewOrderListDecoder.TEMPLATE_ID -> {
                final ListedOrderDecoder first = newOrderList.wrap(message, HEADER_LENGTH, blockLength, version).first();
                clientOrderId.set(first.clientOrderId0(), first.clientOrderId1(), first.clientOrderId2(), first.clientOrderId3());
                engine.rejectLate(header, clientOrderId, true);
            }
            case CancelOrderDecoder.TEMPLATE_ID ->
                rejectLate(header, cancelOrder.wrap(message, HEADER_LENGTH, blockLength, version).clientOrderId(), false);
            case CancelUnfilledOrderDecoder.TEMPLATE_ID ->
                rejectLate(header, cancelUnfilled.wrap(message, HEADER_LENGTH, blockLength, version).clientOrderId(), false);
            case AmendOrderDecoder.TEMPLATE_ID ->
                rejectLate(header, amendOrder.wrap(message, HEADER_LENGTH, blockLength, version).clientOrderId(), false);
            case AmendAndRenameOrderDecoder.TEMPLATE_ID ->
                rejectLate(header, renameOrder.wrap(message, HEADER_LENGTH, blockLength, version).clientOrderId(), false);
            default -> engine.rejectLate(header, clientOrderId.set(0, 0, 0, 0), false);
        }
    }

    private void rejectLate(final CommandHeader header, final Packed4Decoder id, final boolean isNewOrder) {
        engine.rejectLate(header, decode(id, clientOrderId), isNewOrder);
    }

    private void onNewOrder(final CommandHeader header, final NewOrderDecoder message, final int version) {
        decode(message.clientOrderId(), request.clientOrderId);
        request.priceTicks = message.priceTicks();
        request.quantityLots = message.quantityLots();
        request.quoteAmount = message.quoteAmount();
        request.instrumentId = message.instrumentId();
        request.side = message.sideRaw();
        request.orderType = message.orderTypeRaw();
        request.timeInForce = message.timeInForceRaw();
        request.stopPriceTicks = since1(version, message.stopPriceTicks());
        request.displayLots = since1(version, message.displayLots());
        request.expireTimeNs = since1(version, message.expireTimeNs());
        request.sessionId = since1(version, message.sessionId());
        request.trailingDeltaBasisPoints = since1(version, message.trailingDeltaBasisPoints());
        request.selfTradePrevention = since1(version, message.selfTradePreventionRaw());
        origin(request, since1(version, message.cancelOnDisconnect()));
        request.minimumLots = since2(version, message.minimumLots());
        request.pegOffsetLevels = since2(version, message.pegOffsetLevels());
        request.pricing = since2(version, message.pricingRaw());
        labels(request, message.buffer(), HEADER_LENGTH + LabelTail.IN_NEW_ORDER, message.limit());
        engine.newOrder(header, request);
    }

    private void onNewOrderList(final CommandHeader header, final NewOrderListDecoder message) {
        decode(message.clientListId(), listRequest.clientListId);
        listRequest.listType = message.listTypeRaw();
        listedOrder(listRequest.orders[0], message.first(), message);
        listedOrder(listRequest.orders[1], message.second(), message);
        listedOrder(listRequest.orders[2], message.third(), message);
        listRequest.orders[0].quoteAmount = message.quoteAmount();
        for (int i = 0; i < listRequest.orders.length; i++) {
            labels(listRequest.orders[i], message.buffer(),
                HEADER_LENGTH + LabelTail.IN_NEW_ORDER_LIST + i * LabelTail.LENGTH, message.limit());
        }
        engine.newOrderList(header, listRequest);
    }

    private void listedOrder(
        final OrderRequest order, final ListedOrderDecoder decoder, final NewOrderListDecoder message) {
        order.clientOrderId.set(
            decoder.clientOrderId0(), decoder.clientOrderId1(), decoder.clientOrderId2(), decoder.clientOrderId3());
        order.priceTicks = decoder.priceTicks();
        order.quantityLots = decoder.quantityLots();
        order.stopPriceTicks = decoder.stopPriceTicks();
        order.displayLots = decoder.displayLots();
        order.expireTimeNs = decoder.expireTimeNs();
        order.trailingDeltaBasisPoints = decoder.trailingDeltaBasisPoints();
        order.side = decoder.side();
        order.orderType = decoder.orderType();
        order.timeInForce = decoder.timeInForce();
        order.selfTradePrevention = decoder.selfTradePrevention();
        order.instrumentId = message.instrumentId();
        order.sessionId = message.sessionId();
        origin(order, message.cancelOnDisconnect());
    }

    private void origin(final OrderRequest order, final long origin) {
        order.cancelOnDisconnect = origin == OrderOrigin.SESSION;
        order.mayBeRetry = origin == OrderOrigin.RETRYING_CLIENT && EarlierMessages.hasRetries(engine.rules());
    }

    private void onMassQuote(final CommandHeader header, final MassQuoteDecoder message) {
        quoteRequest.sessionId = message.sessionId();
        quoteRequest.quoteSetId = message.quoteSetId();
        quoteRequest.count = 0;
        final MassQuoteDecoder.QuotesDecoder quotes = message.quotes();
        while (quotes.hasNext()) {
            quotes.next();
            final Quote quote = quoteRequest.quotes[quoteRequest.count++];
            quote.bidPriceTicks = quotes.bidPriceTicks();
            quote.bidQuantityLots = quotes.bidQuantityLots();
            quote.askPriceTicks = quotes.askPriceTicks();
            quote.askQuantityLots = quotes.askQuantityLots();
            quote.instrumentId = quotes.instrumentId();
        }
        engine.massQuote(header, quoteRequest);
    }

    private void onReplaceOrder(final CommandHeader header, final ReplaceOrderDecoder message, final int version) {
        decode(message.clientOrderId(), request.clientOrderId);
        request.priceTicks = message.priceTicks();
        request.quantityLots = message.quantityLots();
        request.instrumentId = 0;
        request.side = 0;
        request.orderType = message.orderTypeRaw();
        request.timeInForce = message.timeInForceRaw();
        request.quoteAmount = since1(version, message.quoteAmount());
        request.stopPriceTicks = since1(version, message.stopPriceTicks());
        request.displayLots = since1(version, message.displayLots());
        request.expireTimeNs = since1(version, message.expireTimeNs());
        request.sessionId = since1(version, message.sessionId());
        request.trailingDeltaBasisPoints = since1(version, message.trailingDeltaBasisPoints());
        request.selfTradePrevention = since1(version, message.selfTradePreventionRaw());
        origin(request, since1(version, message.cancelOnDisconnect()));
        request.minimumLots = since2(version, message.minimumLots());
        request.pegOffsetLevels = since2(version, message.pegOffsetLevels());
        request.pricing = since2(version, message.pricingRaw());
        labels(request, message.buffer(), HEADER_LENGTH + LabelTail.IN_REPLACE_ORDER, message.limit());
        engine.replaceOrder(header, message.originalOrderId(), decode(message.originalClientOrderId(), clientOrderId), request,
            since1(version, message.mode()));
    }

    private long maxNetLots(final DirectBuffer message, final int blockLength) {
        final boolean hasLimit = blockLength >= ResetProtectionDecoder.BLOCK_LENGTH + NetLimitDecoder.BLOCK_LENGTH;
        if (!hasLimit || !EarlierMessages.exists(NetLimitDecoder.TEMPLATE_ID, engine.rules())) {
            return 0;
        }
        final int offset = HEADER_LENGTH + ResetProtectionDecoder.BLOCK_LENGTH;
        return netLimit.wrap(message, offset, NetLimitDecoder.BLOCK_LENGTH, NetLimitDecoder.SCHEMA_VERSION).maxNetLots();
    }

    private void labels(final OrderRequest order, final DirectBuffer message, final int offset, final int limit) {
        final long flags =
            EarlierMessages.hasOrderFlags(engine.rules()) ? LabelTail.get(message, offset, limit, OrderFlag.SLOT) : 0;
        order.flags = Math.clamp(flags, -1, Integer.MAX_VALUE);
        if ((offset < limit || !order.labels.isEmpty()) &&
            EarlierMessages.exists(OrderLabelsDecoder.TEMPLATE_ID, engine.rules())) {
            for (int slot = 0; slot < OrderFlag.SLOT; slot++) {
                order.labels.set(slot, LabelTail.get(message, offset, limit, slot));
            }
        }
    }
}
