package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.NewOrderList;
import io.bourse.client.cluster.Protections;
import io.bourse.client.cluster.QuoteRequests.Quote;
import io.bourse.client.cluster.Text;
import io.bourse.gateway.api.fix.Requests.Request;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.schema.AmendAndRenameOrderEncoder;
import io.bourse.schema.CancelAllEncoder;
import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.CancelOrderListEncoder;
import io.bourse.schema.ChangeMarginEncoder;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.MassQuoteEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.NewOrderListEncoder;
import io.bourse.schema.ResetProtectionEncoder;
import io.bourse.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Encodes the requests of one session as commands of the cluster. Methods return false when the gateway has no room. */
final class OrderPublisher {
    private static final int BEGIN = ClusterRequests.NUMBERED_OFFSET;
    private static final int LENGTH_MAX = 640;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BEGIN + LENGTH_MAX]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final NewOrderEncoder newOrder = new NewOrderEncoder();
    private final AmendAndRenameOrderEncoder amendOrder = new AmendAndRenameOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
    private final CancelAllEncoder cancelAll = new CancelAllEncoder();
    private final NewOrderListEncoder newOrderList = new NewOrderListEncoder();
    private final CancelOrderListEncoder cancelOrderList = new CancelOrderListEncoder();
    private final MassQuoteEncoder massQuote = new MassQuoteEncoder();
    private final ResetProtectionEncoder resetProtection = new ResetProtectionEncoder();
    private final ClusterRequests requests;
    private final TransferLimit transfers;
    private final long accountId;
    private final int sessionId;

    OrderPublisher(final ClusterRequests requests, final TransferLimit transfers, final long accountId, final int sessionId) {
        this.transfers = transfers;
        this.requests = requests;
        this.accountId = accountId;
        this.sessionId = sessionId;
    }

    boolean newOrder(final Request request, final int instrumentId, final Side side, final NewOrder order) {
        header(newOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        order.encode(Text.clientOrderId(order.clientOrderId()), instrumentId, side, newOrder);
        newOrder.sessionId(sessionId);
        return send(request, NewOrderEncoder.BLOCK_LENGTH + order.labelsLength());
    }

    /** Sets the limit, the total quantity and the client order id of an order. */
    boolean amendOrder(
        final Request request, final long orderId, final long priceTicks, final long quantityLots, final String clientOrderId) {
        header(amendOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        Text.clientOrderId("").encode(amendOrder.clientOrderId());
        amendOrder.orderId(orderId).priceTicks(priceTicks).quantityLots(quantityLots);
        Text.clientOrderId(clientOrderId).encode(amendOrder.newClientOrderId());
        return send(request, AmendAndRenameOrderEncoder.BLOCK_LENGTH);
    }

    boolean cancelOrder(final Request request, final long orderId) {
        header(cancelOrder.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        Text.clientOrderId("").encode(cancelOrder.clientOrderId());
        cancelOrder.orderId(orderId);
        return send(request, CancelOrderEncoder.BLOCK_LENGTH);
    }

    /** Cancels all orders of an instrument (0: of all) and a side (null: of both). */
    boolean massCancel(final Request request, final int instrumentId, final Side side) {
        header(cancelAll.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        cancelAll.instrumentId(instrumentId).sessionId(0).side(side == null ? Side.NULL_VAL : side);
        return send(request, CancelAllEncoder.BLOCK_LENGTH);
    }

    boolean newOrderList(final Request request, final NewOrderList list) {
        header(newOrderList.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        list.encode(newOrderList);
        newOrderList.sessionId(sessionId);
        return send(request, NewOrderListEncoder.BLOCK_LENGTH + list.labelsLength());
    }

    boolean cancelOrderList(final Request request, final long orderListId) {
        header(cancelOrderList.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        cancelOrderList.orderListId(orderListId);
        return send(request, CancelOrderListEncoder.BLOCK_LENGTH);
    }

    boolean massQuote(final Request request, final int quoteSetId, final List<Quote> quotes) {
        header(massQuote.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        final var group = massQuote.sessionId(sessionId).quoteSetId(quoteSetId).quotesCount(quotes.size());
        quotes.forEach(quote -> quote.encode(group.next()));
        return send(request, massQuote.encodedLength());
    }

    boolean resetProtection(final Request request, final int quoteSetId, final Protections.Limits limits) {
        header(resetProtection.wrapAndApplyHeader(buffer, BEGIN, messageHeader).header(), request);
        limits.encode(resetProtection.quoteSetId(quoteSetId));
        return send(request, limits.blockLength());
    }

    /** Consumes a request number without any other effect. */
    boolean skip(final long number) {
        return skip(sessionId, number);
    }

    /** The same for any client session of the account. */
    boolean skip(final int ofSessionId, final long number) {
        return requests.skip(accountId, ofSessionId, number);
    }

    private CommandHeaderEncoder header(final CommandHeaderEncoder header, final Request request) {
        return header.inSequence(0).correlationId(request.number()).accountId(accountId).gatewayId(requests.gatewayId())
            .clientSessionId(sessionId);
    }

    private boolean send(final Request request, final int blockLength) {
        return requests.sendOrSkip(buffer, BEGIN + MessageHeaderEncoder.ENCODED_LENGTH + blockLength, request.deadlineNs());
    }

    /** Throws if the account has made too many transfers today. */
    void countTransfer(final long amount) {
        transfers.onTransfer(accountId, amount > 0);
    }

    boolean changeMargin(final Request request, final MarginChange change) {
        final ChangeMarginEncoder command = new ChangeMarginEncoder().wrapAndApplyHeader(buffer, BEGIN, messageHeader);
        header(command.header(), request);
        change.encode(command);
        return send(request, ChangeMarginEncoder.BLOCK_LENGTH);
    }
}
