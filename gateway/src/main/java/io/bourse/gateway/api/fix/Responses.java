package io.bourse.gateway.api.fix;

import io.bourse.client.Asset;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;
import quickfix.field.AvgPx;
import quickfix.field.BusinessRejectReason;
import quickfix.field.BusinessRejectRefID;
import quickfix.field.ClOrdID;
import quickfix.field.CommCurrency;
import quickfix.field.CommType;
import quickfix.field.Commission;
import quickfix.field.CumQty;
import quickfix.field.CxlQty;
import quickfix.field.CxlRejReason;
import quickfix.field.CxlRejResponseTo;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LeavesQty;
import quickfix.field.ListID;
import quickfix.field.ListOrderStatus;
import quickfix.field.ListStatusText;
import quickfix.field.ListStatusType;
import quickfix.field.MassCancelRejectReason;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.NoRpts;
import quickfix.field.OrdRejReason;
import quickfix.field.OrdStatus;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.QuoteID;
import quickfix.field.QuoteStatus;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.RefTagID;
import quickfix.field.RptSeq;
import quickfix.field.SecondaryClOrdID;
import quickfix.field.SendingTime;
import quickfix.field.SessionRejectReason;
import quickfix.field.Side;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TimeInForce;
import quickfix.field.TotNoOrders;
import quickfix.field.TotalAffectedOrders;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;

/** Creates the messages that clients receive about their orders and requests. */
final class Responses {
    static final RequestError LATE = AccessCode.BAD_TIMESTAMP.error("SendingTime accuracy problem");
    /** The order of a request with PossResend may have ended, which only PostgreSQL knows. It must not be called rejected. */
    static final RequestError MAYBE_ENTERED =
        TradingCode.MAYBE_ENTERED.error(
            "This message was not executed. Whether an earlier one was is not known: ask for the status.");

    static final RequestError READ_ONLY = AccessCode.SCOPE_MISSING.error("The API key does not have the scope TRADE.");
    /** OrderID of responses without an order. */
    static final String NO_ORDER = "NONE";

    /** Values of QuoteStatus. */
    private static final int CANCELED_FOR_SYMBOL = 1;
    private static final int CANCELED_ALL = 4;

    private Responses() {
    }

    static LocalDateTime time(final long timeNs) {
        return LocalDateTime.ofInstant(Instant.EPOCH.plusNanos(timeNs), ZoneOffset.UTC);
    }

    static void setFee(final Fields fields, final Asset asset, final long fee) {
        fields.setString(Commission.FIELD, asset.amountText(fee));
        fields.setChar(CommType.FIELD, CommType.ABSOLUTE);
        fields.setString(CommCurrency.FIELD, asset.symbol());
    }

    /** An ExecutionReport about an order at the time when this quantity remained. */
    static Outgoing report(
        final FixOrder order, final String execId, final char execType, final char status, final long remainingLots) {
        final Outgoing report = new Outgoing(MsgType.EXECUTION_REPORT);
        report.setString(OrderID.FIELD, Long.toString(order.orderId));
        if (!order.clientOrderId.isEmpty()) {
            report.setString(ClOrdID.FIELD, order.clientOrderId);
        }
        order.references.addTo(report);
        if (order.quoteId != null) {
            report.setString(SecondaryClOrdID.FIELD, order.quoteId);
        }
        report.setString(ExecID.FIELD, execId);
        report.setChar(ExecType.FIELD, execType);
        report.setChar(OrdStatus.FIELD, status);
        report.setString(Symbol.FIELD, order.instrument.symbol());
        report.setChar(Side.FIELD, order.fixSide());
        if (!order.state.isImplied()) {
            report.setChar(OrdType.FIELD, order.fixType());
            report.setChar(TimeInForce.FIELD, order.fixTimeInForce());
        }
        if (order.state.netLots() != 0) {
            report.setString(OrderQty.FIELD, order.instrument.quantityText(order.state.netLots()));
        }
        if (order.state.priceTicks() != 0) {
            report.setString(Price.FIELD, order.instrument.priceText(order.state.priceTicks()));
        }
        if (order.state.terms().stopPriceTicks() != 0) {
            report.setString(StopPx.FIELD, order.instrument.priceText(order.state.terms().stopPriceTicks()));
        }
        FixLabels.write(order.state.terms().labels(), report);
        FuturesMessages.writeFlags(order.state.terms().flags(), report);
        final boolean isEnd = status == OrdStatus.CANCELED || status == OrdStatus.EXPIRED;
        report.setString(LeavesQty.FIELD, order.instrument.quantityText(isEnd ? 0 : remainingLots));
        report.setString(CumQty.FIELD, order.instrument.quantityText(order.executedLots(remainingLots)));
        report.setString(AvgPx.FIELD, order.averagePrice());
        return report;
    }

    /** An ExecutionReport with the present state of an order. */
    static Outgoing status(final FixOrder order, final String execId) {
        return report(order, execId, ExecType.ORDER_STATUS, order.status(), order.state.remainingLots());
    }

    /** The reject of a request. */
    static Outgoing refusal(final Incoming request, final String execId, final RequestError reason) {
        final String type = request.type();
        if (reason == LATE) {
            return late(request);
        }
        if (Queries.TYPES.contains(type)) {
            return QueryResponses.refusal(request, reason);
        }
        // An ExecutionReport would say that the order was rejected.
        final boolean mayHaveBeenAccepted = reason == MAYBE_ENTERED || reason.code() == TradingCode.ORDER_ARCHIVED;
        if (mayHaveBeenAccepted || FuturesMessages.MARGIN_CHANGE_REQUEST.equals(type)) {
            return refusal(request.msgSeqNumText(), type,
                request.getOptionalString(ClOrdID.FIELD).orElse(""), reason);
        }
        if (request.getGroupCount(NoOrders.FIELD) > 0) {
            return listReject(request, reason);
        }
        final Outgoing response = switch (type) {
            case MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST -> cancelReject(request, type, reason);
            case MsgType.ORDER_MASS_CANCEL_REQUEST -> massCancelReject(request, reason);
            case MsgType.MASS_QUOTE, MsgType.QUOTE_CANCEL ->
                quoteResponse(request, reason.code() == TradingCode.UNKNOWN_ORDER ? QuoteStatus.QUOTE_NOT_FOUND :
                    QuoteStatus.REJECTED);
            default -> request.isSetField(ListID.FIELD) ? businessReject(request, reason) : rejected(request, execId, reason);
        };
        copy(request, response, ClOrdID.FIELD);
        response.setString(Text.FIELD, text(reason));
        return References.echo(request, response);
    }

    /** The reject of a cancel or replace of an order, in its present state. */
    static Outgoing refusal(final Incoming request, final RequestError reason, final FixOrder order) {
        final Outgoing response = refusal(request, "", reason);
        response.setString(OrderID.FIELD, Long.toString(order.orderId));
        response.setChar(OrdStatus.FIELD, order.status());
        order.references.with(request).addTo(response);
        if (order.hasEnded()) {
            response.setInt(CxlRejReason.FIELD, CxlRejReason.TOO_LATE_TO_CANCEL);
        }
        return response;
    }

    private static Outgoing late(final Incoming request) {
        final Outgoing response = new Outgoing(MsgType.REJECT);
        response.setString(RefSeqNum.FIELD, request.msgSeqNumText());
        response.setString(RefMsgType.FIELD, request.type());
        response.setInt(RefTagID.FIELD, SendingTime.FIELD);
        response.setInt(SessionRejectReason.FIELD, SessionRejectReason.SENDINGTIME_ACCURACY_PROBLEM);
        response.setString(Text.FIELD, LATE.getMessage());
        return response;
    }

    /**
     * The reject of a request of an earlier connection, of which only the number and the ClOrdID are known. It has no RefSeqNum
     * if the client has restarted its sequence numbers since, because that would name another message.
     */
    static Outgoing refusal(final long number, final int numbering, final String clientOrderId, final RequestError reason) {
        final Outgoing response = refusal(
            Integer.toString(RequestNumber.msgSeqNum(number)), RequestNumber.msgType(number), clientOrderId, reason);
        if (RequestNumber.numbering(number) != numbering) {
            response.removeField(RefSeqNum.FIELD);
        }
        return response;
    }

    /** A BusinessMessageReject. {@code clientOrderId} is the id of the request; empty for none. */
    static Outgoing refusal(final String msgSeqNum, final String type, final String clientOrderId, final RequestError reason) {
        final Outgoing response = new Outgoing(MsgType.BUSINESS_MESSAGE_REJECT);
        response.setString(RefSeqNum.FIELD, msgSeqNum);
        response.setString(RefMsgType.FIELD, type);
        if (!clientOrderId.isEmpty()) {
            response.setString(BusinessRejectRefID.FIELD, clientOrderId);
        }
        response.setInt(BusinessRejectReason.FIELD, BusinessRejectReason.OTHER);
        response.setString(Text.FIELD, text(reason));
        return response;
    }

    /** An OrderMassCancelReport of success. */
    static Outgoing massCancelled(final Incoming request, final int count) {
        final Outgoing response = new Outgoing(MsgType.ORDER_MASS_CANCEL_REPORT);
        copy(request, response, ClOrdID.FIELD);
        response.setString(OrderID.FIELD, NO_ORDER);
        copy(request, response, MassCancelRequestType.FIELD);
        response.setString(MassCancelResponse.FIELD, request.getOptionalString(MassCancelRequestType.FIELD).orElseThrow());
        response.setInt(TotalAffectedOrders.FIELD, count);
        return References.echo(request, response);
    }

    /** A ListStatus. {@code isAck}: it responds to the NewOrderList. */
    static Outgoing status(final FixList list, final boolean isAck) {
        final Outgoing response = listStatus(list.listId(), list.orders().size(),
            isAck ? ListStatusType.ACK : list.hasEnded() ? ListStatusType.ALL_DONE : ListStatusType.RESPONSE,
            list.hasEnded() ? ListOrderStatus.ALL_DONE : ListOrderStatus.EXECUTING);
        for (final FixOrder order : list.orders()) {
            final Fields entry =
                addOrder(response, order.clientOrderId.isEmpty() ? NO_ORDER : order.clientOrderId, order.status());
            entry.setString(CumQty.FIELD, order.instrument.quantityText(order.state.executedLots()));
            entry.setString(order.hasEnded() ? CxlQty.FIELD : LeavesQty.FIELD,
                order.instrument.quantityText(order.state.remainingLots()));
            entry.setString(AvgPx.FIELD, order.averagePrice());
        }
        return response;
    }

    /** A MassQuoteAcknowledgement. */
    static Outgoing quoteResponse(final Incoming request, final int status) {
        final Outgoing response = new Outgoing(MsgType.MASS_QUOTE_ACK);
        copy(request, response, QuoteID.FIELD);
        response.setInt(QuoteStatus.FIELD, status);
        return References.echo(request, response);
    }

    static Outgoing quotesCancelled(final Incoming request) {
        return quoteResponse(request, RequestFields.cancelsAllQuotes(request) ? CANCELED_ALL : CANCELED_FOR_SYMBOL);
    }

    /** An ExecutionReport about a rejected side of a quote. {@code quoteId} is null if it is not known. */
    static Outgoing quoteRejected(
        final String symbol, final boolean isBuy, final String quoteId, final String execId, final RequestError reason) {
        final Outgoing report = rejected(execId, ExecType.REJECTED, reason);
        report.setString(Symbol.FIELD, symbol);
        report.setChar(Side.FIELD, isBuy ? Side.BUY : Side.SELL);
        report.setString(Text.FIELD, text(reason));
        if (quoteId != null) {
            report.setString(SecondaryClOrdID.FIELD, quoteId);
        }
        return report;
    }

    private static Outgoing listReject(final Incoming request, final RequestError reason) {
        final List<Fields> orders = request.getGroups(NoOrders.FIELD);
        final Outgoing response = listStatus(
            request.getOptionalString(ListID.FIELD).orElseThrow(), orders.size(), ListStatusType.ACK, ListOrderStatus.REJECT);
        response.setString(ListStatusText.FIELD, text(reason));
        orders.forEach(order -> addOrder(response, order.getOptionalString(ClOrdID.FIELD).orElse(NO_ORDER), OrdStatus.REJECTED));
        return response;
    }

    private static Outgoing listStatus(final String listId, final int orderCount, final int type, final int status) {
        final Outgoing response = new Outgoing(MsgType.LIST_STATUS);
        response.setString(ListID.FIELD, listId);
        response.setInt(ListStatusType.FIELD, type);
        response.setInt(ListOrderStatus.FIELD, status);
        response.setInt(NoRpts.FIELD, 1);
        response.setInt(RptSeq.FIELD, 1);
        response.setInt(TotNoOrders.FIELD, orderCount);
        return response;
    }

    /** Adds an order whose quantities are 0 to a ListStatus. */
    private static Fields addOrder(final Outgoing listStatus, final String clientOrderId, final char status) {
        final int[] tags = {ClOrdID.FIELD, CumQty.FIELD, OrdStatus.FIELD, LeavesQty.FIELD, CxlQty.FIELD, AvgPx.FIELD};
        final Fields entry = listStatus.addEntry(NoOrders.FIELD, tags);
        for (final int tag : tags) {
            entry.setInt(tag, 0);
        }
        entry.setString(ClOrdID.FIELD, clientOrderId);
        entry.setChar(OrdStatus.FIELD, status);
        return entry;
    }

    /** The reject of a request that names a list but no orders. A ListStatus must have orders. */
    private static Outgoing businessReject(final Incoming request, final RequestError reason) {
        final Outgoing response = new Outgoing(MsgType.BUSINESS_MESSAGE_REJECT);
        response.setString(RefMsgType.FIELD, request.type());
        response.setString(BusinessRejectRefID.FIELD, request.getOptionalString(ListID.FIELD).orElseThrow());
        response.setInt(BusinessRejectReason.FIELD,
            reason.code() == TradingCode.UNKNOWN_ORDER ? BusinessRejectReason.UNKNOWN_ID : BusinessRejectReason.OTHER);
        return response;
    }

    private static Outgoing rejected(final Incoming request, final String execId, final RequestError reason) {
        final boolean isStatus = MsgType.ORDER_STATUS_REQUEST.equals(request.type());
        final Outgoing response = rejected(execId, isStatus ? ExecType.ORDER_STATUS : ExecType.REJECTED, reason);
        copy(request, response, Symbol.FIELD);
        copy(request, response, Side.FIELD);
        copy(request, response, OrderQty.FIELD);
        copy(request, response, OrdStatusReqID.FIELD);
        return response;
    }

    private static Outgoing rejected(final String execId, final char execType, final RequestError reason) {
        final Outgoing response = new Outgoing(MsgType.EXECUTION_REPORT);
        response.setString(OrderID.FIELD, NO_ORDER);
        response.setString(ExecID.FIELD, execId);
        response.setChar(ExecType.FIELD, execType);
        response.setChar(OrdStatus.FIELD, OrdStatus.REJECTED);
        response.setInt(OrdRejReason.FIELD, reason.code().wireCodes().fixReason().value());
        response.setInt(LeavesQty.FIELD, 0);
        response.setInt(CumQty.FIELD, 0);
        response.setInt(AvgPx.FIELD, 0);
        return response;
    }

    private static Outgoing cancelReject(final Incoming request, final String type, final RequestError reason) {
        final Outgoing response = new Outgoing(MsgType.ORDER_CANCEL_REJECT);
        response.setString(OrderID.FIELD, request.getOptionalString(OrderID.FIELD).orElse(NO_ORDER));
        copy(request, response, OrigClOrdID.FIELD);
        // FIX prescribes this status for an unknown order.
        response.setChar(OrdStatus.FIELD, OrdStatus.REJECTED);
        response.setChar(CxlRejResponseTo.FIELD, MsgType.ORDER_CANCEL_REQUEST.equals(type)
            ? CxlRejResponseTo.ORDER_CANCEL_REQUEST : CxlRejResponseTo.ORDER_CANCEL_REPLACE_REQUEST);
        response.setInt(CxlRejReason.FIELD,
            reason.code() == TradingCode.UNKNOWN_ORDER ? CxlRejReason.UNKNOWN_ORDER : CxlRejReason.OTHER);
        return response;
    }

    private static Outgoing massCancelReject(final Incoming request, final RequestError reason) {
        final Outgoing response = new Outgoing(MsgType.ORDER_MASS_CANCEL_REPORT);
        response.setString(OrderID.FIELD, NO_ORDER);
        copy(request, response, MassCancelRequestType.FIELD);
        response.setChar(MassCancelResponse.FIELD, MassCancelResponse.CANCEL_REQUEST_REJECTED_SEE_MASSCANCELREJECTREASON);
        // The field has a single character in FIX 4.4, so "other" (99) is not possible.
        response.setChar(MassCancelRejectReason.FIELD, reason.code() == TradingCode.UNKNOWN_SYMBOL ? '1' : '0');
        return response;
    }

    static void copy(final Incoming from, final Outgoing to, final int tag) {
        from.getOptionalString(tag).ifPresent(value -> to.setString(tag, value));
    }

    static String text(final RequestError reason) {
        return reason.code() + ": " + reason.getMessage();
    }
}
