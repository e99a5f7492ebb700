package io.bourse.gateway.fix;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrderList;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.session.ReportReader;
import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderType;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.OrderStatus;
import io.bourse.trading.OrderTriggeredDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.wire.OrderLabel;
import io.bourse.wire.PackedAscii;
import org.agrona.concurrent.UnsafeBuffer;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ExecRestatementReason;
import quickfix.field.ExecType;
import quickfix.field.LastLiquidityInd;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.ListExecInst;
import quickfix.field.ListID;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.OrdStatus;
import quickfix.field.OrigClOrdID;
import quickfix.field.QuoteStatus;
import quickfix.field.SecondaryExecID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Converts the reports of an account from the binary protocol to FIX messages. */
final class Reports {
    private static final int BEGIN = ReportReader.MESSAGE_OFFSET;
    static final RequestError NOT_SENT = RequestError.unavailable("NO_LEADER", "The exchange had no leader; nothing was done.");
    private static final RequestError SKIPPED =
        RequestError.conflict("NOT_EXECUTED", "The request was invalid, or the exchange had no leader; nothing was done.");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final FillDecoder fill = new FillDecoder();
    private final MatchPreventedDecoder prevented = new MatchPreventedDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderClosedDecoder closed = new OrderClosedDecoder();
    private final RequestDoneDecoder done = new RequestDoneDecoder();
    private final QuoteRejectedDecoder rejected = new QuoteRejectedDecoder();
    private final Packed4Decoder text = new Packed4Decoder();
    private final UnsafeBuffer buffer;
    private final FixSession session;
    private final ReportFlow flow;
    private final Requests requests;
    private final Orders orders;
    private final Catalogue catalogue;
    private final int sessionId;
    /** The newest orders since the last answer, newest first. A request has entered them if its answer names the first. */
    private final Deque<FixOrder> entered = new ArrayDeque<>();
    /** Null unless the flow is held. */
    private Claim claim;

    /**
     * The report of a cancel while a request for it is unanswered. Somebody else may have been quicker, so it waits for the end
     * of its command, whose reports have one time.
     */
    private record Claim(Requests.Request request, Message report, String original, long timeNs) {
    }

    /** {@code frame} is the buffer that the reports are read into. */
    Reports(
        final byte[] frame, final FixSession session, final ReportFlow flow, final Requests requests, final Orders orders,
        final Catalogue catalogue, final int sessionId) {
        buffer = new UnsafeBuffer(frame);
        this.session = session;
        this.flow = flow;
        this.requests = requests;
        this.orders = orders;
        this.catalogue = catalogue;
        this.sessionId = sessionId;
    }

    /**
     * Sends the message for the report in the frame.
     *
     * @param length     of the frame
     * @param textLength of the client order id behind it
     * @return null, or a future that the report has to wait for; in that case nothing was done
     */
    CompletableFuture<?> onReport(final int length, final int textLength) {
        header.wrap(buffer, BEGIN);
        final String clientOrderId = textLength == 0 ? null : text(length);
        switch (header.templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                accepted.wrapAndApplyHeader(buffer, BEGIN, header);
                final Instrument instrument = catalogue.instrument(accepted.instrumentId());
                if (instrument == null) {
                    return catalogue.awaited(accepted.instrumentId());
                }
                onAccepted(instrument, clientOrderId == null ? text(accepted.clientOrderId()) : clientOrderId);
                return null;
            }
            case RequestDoneDecoder.TEMPLATE_ID -> {
                done.wrapAndApplyHeader(buffer, BEGIN, header);
                if (claim != null && done.sessionId() == sessionId && done.request() == claim.request.number() &&
                    done.code() == ResultCode.OK.value()) {
                    claim.report.setString(ClOrdID.FIELD, clientOrderId(claim.request));
                    claim.report.setString(OrigClOrdID.FIELD, claim.original);
                }
                release();
                if (done.sessionId() == sessionId) {
                    onDone(clientOrderId == null ? text(done.clientOrderId()) : clientOrderId);
                }
                return null;
            }
            case QuoteRejectedDecoder.TEMPLATE_ID -> {
                rejected.wrapAndApplyHeader(buffer, BEGIN, header);
                final Instrument instrument = catalogue.instrument(rejected.instrumentId());
                if (instrument == null) {
                    return catalogue.awaited(rejected.instrumentId());
                }
                send(Answers.quoteRejected(instrument.symbol(), rejected.sideRaw() == Side.BUY.value(),
                    requests.quoteId(rejected.quoteSetId()), id(rejected.report()),
                    RequestErrors.of(ResultCode.get(rejected.code()))), rejected.report(), rejected.timeNs());
                return null;
            }
            default -> {
                final long orderId = orderId();
                final FixOrder order = orders.known(orderId);
                if (order == null) {
                    return orders.find(orderId, "");
                }
                onOrder(order, clientOrderId);
                return null;
            }
        }
    }

    /** Whether the report in the frame is a fill. */
    boolean isFill() {
        return header.wrap(buffer, BEGIN).templateId() == FillDecoder.TEMPLATE_ID;
    }

    /** Sends the messages that wait for the end of a command. */
    void release() {
        claim = null;
        flow.release();
    }

    private long orderId() {
        return switch (header.templateId()) {
            case FillDecoder.TEMPLATE_ID -> fill.wrapAndApplyHeader(buffer, BEGIN, header).orderId();
            case MatchPreventedDecoder.TEMPLATE_ID -> prevented.wrapAndApplyHeader(buffer, BEGIN, header).orderId();
            case OrderAmendedDecoder.TEMPLATE_ID -> amended.wrapAndApplyHeader(buffer, BEGIN, header).orderId();
            case OrderTriggeredDecoder.TEMPLATE_ID -> triggered.wrapAndApplyHeader(buffer, BEGIN, header).orderId();
            case OrderClosedDecoder.TEMPLATE_ID -> closed.wrapAndApplyHeader(buffer, BEGIN, header).orderId();
            default -> throw new IllegalStateException("unknown report " + header.templateId());
        };
    }

    private void onOrder(final FixOrder order, final String clientOrderId) {
        switch (header.templateId()) {
            case FillDecoder.TEMPLATE_ID -> onFill(order);
            case MatchPreventedDecoder.TEMPLATE_ID -> onPrevented(order);
            case OrderAmendedDecoder.TEMPLATE_ID ->
                onAmended(order, clientOrderId == null ? text(amended.clientOrderId()) : clientOrderId);
            case OrderTriggeredDecoder.TEMPLATE_ID -> onTriggered(order);
            default -> onClosed(order);
        }
        if (order.list != null && order.list.hasEnded()) {
            flow.send(Answers.status(order.list, false), 0);
        }
    }

    private void onAccepted(final Instrument instrument, final String clientOrderId) {
        final FixOrder order = new FixOrder(accepted.orderId(), instrument, clientOrderId, Side.get(accepted.sideRaw()),
            OrderType.get(accepted.orderTypeRaw()), TimeInForce.get(accepted.timeInForceRaw()), accepted.price(),
            accepted.stopPrice(), accepted.quantity(), accepted.report());
        order.displayLots = accepted.displayQuantity();
        order.expireTimeNs = accepted.expireTimeNs();
        order.cancelsOnDisconnect = accepted.cancelOnDisconnect() == 1;
        order.quoteSetId = accepted.quoteSetId();
        order.labels = OrderLabel.read(label -> switch (label) {
            case STRATEGY_ID -> accepted.strategyId();
            case STRATEGY_TYPE -> accepted.strategyType();
        });
        order.quoteId = requests.quoteId(order.quoteSetId);
        orders.add(order);
        if (entered.size() == NewOrderList.ORDERS_MAX) {
            entered.removeLast();
        }
        entered.addFirst(order);
        send(Answers.report(order, id(accepted.report()), ExecType.NEW, OrdStatus.NEW, accepted.quantity()),
            accepted.report(), accepted.timeNs());
    }

    private void onFill(final FixOrder order) {
        order.onFill(fill.report(), fill.quantity(), fill.quoteAmount());
        final boolean isFilled = fill.remaining() == 0;
        final Message report = Answers.report(order, id(fill.report()), ExecType.TRADE,
            isFilled ? OrdStatus.FILLED : OrdStatus.PARTIALLY_FILLED, fill.remaining());
        report.setString(LastPx.FIELD, order.instrument.priceText(fill.price()));
        report.setString(LastQty.FIELD, order.instrument.quantityText(fill.quantity()));
        report.setString(SecondaryExecID.FIELD, Long.toString(fill.tradeId()));
        report.setInt(LastLiquidityInd.FIELD,
            fill.isMaker() == 1 ? LastLiquidityInd.ADDED_LIQUIDITY : LastLiquidityInd.REMOVED_LIQUIDITY);
        Answers.setFee(report, order.instrument.feeAsset(fill.feeAssetId(), order.side == Side.BUY), fill.fee());
        if (isFilled) {
            order.endStatus = OrdStatus.FILLED;
            orders.onEnded(order);
        }
        send(report, fill.report(), fill.timeNs());
    }

    private void onPrevented(final FixOrder order) {
        order.onPrevented(prevented.report(), prevented.prevented());
        final Message report = Answers.report(
            order, id(prevented.report()), ExecType.RESTATED, order.status(), prevented.remaining());
        report.setInt(ExecRestatementReason.FIELD, ExecRestatementReason.PARTIAL_DECLINE_OF_ORDERQTY);
        report.setString(Text.FIELD, "SELF_TRADE_PREVENTION");
        send(report, prevented.report(), prevented.timeNs());
    }

    private void onAmended(final FixOrder order, final String clientOrderId) {
        order.priceTicks = amended.price();
        order.quantityLots = amended.executed() + amended.remaining();
        order.quoteId = requests.quoteId(order.quoteSetId);
        final Requests.Request request = requests.about(order, 'G');
        final String original = order.clientOrderId;
        // The exchange keeps no ClOrdID for a quote.
        final boolean isOwn = request != null && (order.quoteSetId != 0 || clientOrderId.equals(clientOrderId(request)));
        if (isOwn || !clientOrderId.isEmpty()) {
            orders.onRenamed(order, isOwn ? clientOrderId(request) : clientOrderId);
        }
        final Message report = Answers.report(
            order, id(amended.report()), ExecType.REPLACED, order.status(), amended.remaining());
        if (isOwn || !original.isEmpty() && !original.equals(order.clientOrderId)) {
            report.setString(OrigClOrdID.FIELD, original.isEmpty() ? original(request) : original);
        }
        send(report, amended.report(), amended.timeNs());
    }

    private void onTriggered(final FixOrder order) {
        final Message report = Answers.report(
            order, id(triggered.report()), ExecType.RESTATED, OrdStatus.NEW, order.quantityLots);
        report.setInt(ExecRestatementReason.FIELD, ExecRestatementReason.OTHER);
        report.setString(Text.FIELD, "TRIGGERED");
        send(report, triggered.report(), triggered.timeNs());
    }

    private void onClosed(final FixOrder order) {
        final boolean isCancelled = closed.status() == OrderStatus.CANCELLED;
        final CloseReason reason = CloseReason.get(closed.reason());
        final Message report = Answers.report(order, id(closed.report()), isCancelled ? ExecType.CANCELED : ExecType.EXPIRED,
            isCancelled ? OrdStatus.CANCELED : OrdStatus.EXPIRED, closed.remaining());
        final Requests.Request request = reason == CloseReason.REQUESTED ? requests.about(order, 'F')
            : reason == CloseReason.AMENDED ? requests.about(order, 'G') : null;
        report.setString(Text.FIELD, reason.name());
        order.endStatus = isCancelled ? OrdStatus.CANCELED : OrdStatus.EXPIRED;
        orders.onEnded(order);
        if (request == null) {
            send(report, closed.report(), closed.timeNs());
        } else {
            release();
            report.setUtcTimeStamp(TransactTime.FIELD, Answers.time(closed.timeNs()), true);
            claim = new Claim(
                request, report, order.clientOrderId.isEmpty() ? original(request) : order.clientOrderId, closed.timeNs());
            flow.hold(report, closed.report());
        }
    }

    /** Answers a request. Requests with a lower number that are still unanswered were never executed and are rejected. */
    private void onDone(final String clientOrderId) {
        final long number = RequestNumber.upgraded(done.request());
        final long report = done.report();
        final ResultCode code = ResultCode.get(done.code());
        boolean isKnown = RequestNumber.type(number) == RequestNumber.MARK;
        for (Requests.Request request = requests.answered(number); request != null; request = requests.answered(number)) {
            if (request.number() != number) {
                flow.send(Answers.refusal(request.message(), report + "-" + request.number(), NOT_SENT), report);
                continue;
            }
            isKnown = true;
            if (request.refusal() == Requests.REPEATED) {
                flow.sendWhenFound(orders.findReported(request.orderId(), ""), order -> Answers.status(order, id(report)),
                    report);
            } else if (request.refusal() != null || code != ResultCode.OK) {
                onRefused(request, request.refusal() != null ? request.refusal() : RequestErrors.of(code), report);
            } else {
                onExecuted(request, report);
            }
        }
        if (!isKnown && code != ResultCode.OK) {
            // The engine rejects a skipped number as malformed.
            final RequestError reason = code == ResultCode.MALFORMED ? SKIPPED : RequestErrors.of(code);
            flow.send(Answers.refusal(number, session.numbering(), clientOrderId, reason), report);
        }
        entered.clear();
        requests.sendWaiting();
    }

    /** The reject of a cancel or replace has the state of the order, unless that cannot be found. */
    private void onRefused(final Requests.Request request, final RequestError reason, final long report) {
        final Message message = request.message();
        final String original = original(request);
        if (RequestNumber.type(request.number()) == 'D' && !reason.code().matches(".*CLIENT_ORDER_ID|MAYBE_ENTERED")) {
            orders.onRejected(clientOrderId(request));
        }
        if (reason == Answers.LATE || "FG".indexOf(RequestNumber.type(request.number())) < 0 ||
            "INVALID_CLIENT_ORDER_ID".equals(reason.code())) {
            session.refuse(message, id(report), reason, report);
            return;
        }
        if (RequestNumber.type(request.number()) == 'G' && request.orderId() != 0 && !original.equals(clientOrderId(request))) {
            orders.onReplaceRefused(clientOrderId(request), request.orderId());
        }
        final long orderId = request.orderId() == 0 ? requests.orderId(message, original) : request.orderId();
        final CompletableFuture<Message> reject = orders.findForReject(orderId, original).thenApply(
            order -> order == null ? Answers.refusal(message, id(report), reason) : Answers.refusal(message, reason, order));
        flow.sendWhenFound(reject, answer -> answer, report);
    }

    /** Sends the answer to a request, unless the reports of its orders are the answer. */
    private void onExecuted(final Requests.Request request, final long report) {
        final char type = RequestNumber.type(request.number());
        final Message message = request.message();
        final boolean isEntered = !entered.isEmpty() && entered.getFirst().orderId == done.orderId();
        if (type == 'q') {
            flow.send(Answers.massCancelled(message, done.count()), report);
        } else if (MsgType.QUOTE_CANCEL.equals(Answers.type(message))) {
            if (RequestNumber.isLastPart(request.number())) {
                flow.send(Answers.quotesCancelled(message), report);
            }
        } else if (type == 'i') {
            flow.send(Answers.quoteAnswer(message, QuoteStatus.ACCEPTED), report);
        } else if (message.isSetField(ListExecInst.FIELD) && isEntered) {
            final List<FixOrder> listed = entered.stream().limit(message.getGroupCount(NoOrders.FIELD)).toList();
            final FixList list = new FixList(listed.getLast().orderId, listId(message), listed);
            listed.forEach(order -> order.list = list);
            flow.send(Answers.status(list, true), report);
        } else if (message.isSetField(ListID.FIELD)) {
            // A list that was cancelled, or that existed already.
            flow.sendWhenFound(orders.findList(listId(message)), list -> Answers.status(list, type == 'E'), report);
        } else if ((type == 'D' || type == 'E') && !isEntered) {
            flow.sendWhenFound(orders.find(done.orderId(), ""), order -> Answers.status(order, id(report)), report);
        }
    }

    private static String listId(final Message request) {
        return request.getOptionalString(ListID.FIELD).orElseThrow();
    }

    private void send(final Message message, final long report, final long timeNs) {
        if (claim != null && claim.timeNs != timeNs) {
            release();
        }
        message.setUtcTimeStamp(TransactTime.FIELD, Answers.time(timeNs), true);
        flow.send(message, report);
    }

    private static String clientOrderId(final Requests.Request request) {
        return request.message().getOptionalString(ClOrdID.FIELD).orElse("");
    }

    private static String original(final Requests.Request request) {
        return request.message().getOptionalString(OrigClOrdID.FIELD).orElse("");
    }

    private static String id(final long report) {
        return Long.toString(report);
    }

    private static String text(final long clientOrderId) {
        return clientOrderId == 0 ? "" : Long.toString(clientOrderId);
    }

    private String text(final int offset) {
        text.wrap(buffer, offset);
        return PackedAscii.unpack(text);
    }
}
