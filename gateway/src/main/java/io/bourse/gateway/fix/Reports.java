package io.bourse.gateway.fix;

import io.bourse.client.cluster.NewOrderList;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.request.ErrorCode;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.request.ServerCode;
import io.bourse.gateway.request.TradingCode;
import io.bourse.schema.CloseReason;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import quickfix.FieldMap;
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
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Converts the reports of an account from the binary protocol to FIX messages. */
final class Reports {
    static final RequestError NOT_SENT = ServerCode.NO_LEADER.error("The exchange had no leader; nothing was done.");
    private static final int RETRY_MS = 1_000;
    private static final RequestError SKIPPED =
        TradingCode.NOT_EXECUTED.error("The request was invalid, or the exchange had no leader; nothing was done.");

    private final ReportFrame frame;
    private final FixSession session;
    private final ReportFlow flow;
    private final Requests requests;
    private final Orders orders;
    private final Catalogue catalogue;
    /** The newest orders since the last answer, newest first. A request has entered them if its answer names the first. */
    private final Deque<FixOrder> entered = new ArrayDeque<>();
    /** The flow is held while there are any. One command can cancel several orders of a list. */
    private final List<Claim> claims = new ArrayList<>();
    /** Null unless the flow is held for it. */
    private AmountFill amountFill;
    /** The command of the amount fill has no report above this one; 0 if that was not asked, -1 while it is being asked. */
    private long commandEnd;

    /**
     * The report of a cancel while a request for it is unanswered. Somebody else may have been quicker, so it waits for the end
     * of its command, whose reports have one time.
     */
    private record Claim(Requests.Request request, Message report, String original, long timeNs) {
    }

    /** A fill or prevented trade of an order by amount. The order is filled if its command has no further report about it. */
    private record AmountFill(FixOrder order, Message report, long timeNs) {
    }

    /** {@code frame} is what the reports are read into. */
    Reports(
        final ReportFrame frame, final FixSession session, final ReportFlow flow, final Requests requests, final Orders orders,
        final Catalogue catalogue) {
        this.frame = frame;
        this.session = session;
        this.flow = flow;
        this.requests = requests;
        this.orders = orders;
        this.catalogue = catalogue;
    }

    /**
     * Applies the report in the frame, whose instrument the catalogue has.
     *
     * @param order    that it changes, in its state before; null for none, or if the report is not wanted and it is not known
     * @param isWanted whether its message is sent
     */
    void onReport(final FixOrder order, final boolean isWanted) {
        final boolean isDone = frame.templateId() == RequestDoneDecoder.TEMPLATE_ID;
        if (!claims.isEmpty() && (isDone || claims.getFirst().timeNs != frame.timeNs())) {
            endClaims(isDone);
        }
        if (amountFill != null && amountFill.order == order) {
            endAmountFill(false);
        } else if (amountFill != null && (isDone || amountFill.timeNs != frame.timeNs())) {
            endAmountFill(true);
        }
        if (frame.isAccepted()) {
            onAccepted(isWanted);
        } else if (order != null) {
            onOrder(order, isWanted);
        } else if (isWanted && isDone) {
            onDone(frame.done);
        } else if (isWanted) {
            onQuoteRejected(frame.rejected);
        }
    }

    /** All reports that have arrived are converted. Only the engine can tell whether the last command has more of them. */
    void onIdle() {
        if (amountFill == null || commandEnd < 0) {
            return;
        }
        if (commandEnd == 0) {
            final AmountFill asked = amountFill;
            commandEnd = -1;
            session.whenComplete(orders.newestReport(), (newest, failure) -> {
                if (amountFill == asked) {
                    commandEnd = failure == null ? newest : 0;
                    session.schedule(session::pump, failure == null ? 0 : RETRY_MS);
                }
            });
        } else if (flow.nextReport() > commandEnd) {
            endAmountFill(true);
        }
    }

    /** Reports are read again, also those that are held. */
    void onRepeat() {
        claims.clear();
        amountFill = null;
        entered.clear();
        orders.forgetLists();
    }

    private void endClaims(final boolean isDone) {
        final RequestDoneDecoder done = frame.done;
        final boolean isOwn = isDone && done.sessionId() == session.sessionId() && done.code() == ResultCode.OK.value();
        for (final Claim claim : claims) {
            if (isOwn && done.request() == claim.request.number()) {
                claim.report.setString(ClOrdID.FIELD, clientOrderId(claim.request));
                claim.report.setString(OrigClOrdID.FIELD, claim.original);
                References.echo(claim.request.message(), claim.report);
            }
        }
        claims.clear();
        releaseUnlessHeld();
    }

    private void endAmountFill(final boolean isFilled) {
        if (isFilled) {
            amountFill.report.setChar(OrdStatus.FIELD, OrdStatus.FILLED);
            amountFill.order.endStatus = OrdStatus.FILLED;
            orders.onEnded(amountFill.order);
        }
        amountFill = null;
        releaseUnlessHeld();
    }

    private void releaseUnlessHeld() {
        if (claims.isEmpty() && amountFill == null) {
            flow.release();
        }
    }

    private void onQuoteRejected(final QuoteRejectedDecoder rejected) {
        send(Answers.quoteRejected(catalogue.instrument(rejected.instrumentId()).symbol(), rejected.sideRaw() == Side.BUY.value(),
            requests.quoteId(rejected.quoteSetId()), execId(), RequestErrors.of(ResultCode.get(rejected.code()))));
    }

    private void onAccepted(final boolean isWanted) {
        final FixOrder order = frame.newOrder(catalogue.instrument(frame.instrumentId()));
        orders.add(order);
        if (!isWanted) {
            return;
        }
        noteEntry(order);
        if (entered.size() == NewOrderList.ORDERS_MAX) {
            entered.removeLast();
        }
        entered.addFirst(order);
        send(Answers.report(order, execId(), ExecType.NEW, OrdStatus.NEW, order.quantityLots));
    }

    private void noteEntry(final FixOrder order) {
        final FieldMap entry = requests.entryOf(order);
        order.quoteId = requests.quoteId(order.quoteSetId);
        if (entry != null) {
            order.references = order.references.with(entry);
        }
    }

    private void onOrder(final FixOrder order, final boolean isWanted) {
        final String original = order.clientOrderId;
        final Requests.Request request = requestOf(order);
        frame.applyTo(order);
        if (!original.equals(order.clientOrderId)) {
            orders.onRenamed(order, order.clientOrderId);
        }
        if (order.hasEnded()) {
            orders.onEnded(order);
        }
        if (!isWanted) {
            return;
        }
        switch (frame.templateId()) {
            case FillDecoder.TEMPLATE_ID -> onFill(order, frame.fill);
            case MatchPreventedDecoder.TEMPLATE_ID -> sendMatch(order, restated(
                order, frame.prevented.remaining(), ExecRestatementReason.PARTIAL_DECLINE_OF_ORDERQTY, "SELF_TRADE_PREVENTION"));
            case OrderAmendedDecoder.TEMPLATE_ID -> onAmended(order, original, request);
            case OrderClosedDecoder.TEMPLATE_ID -> onClosed(order, request);
            default -> send(restated(order, order.quantityLots, ExecRestatementReason.OTHER, "TRIGGERED"));
        }
        if (order.list != null && order.list.hasEnded()) {
            flow.send(Answers.status(order.list, false), 0);
        }
    }

    /** The unanswered request that may have caused the report; null for none. */
    private Requests.Request requestOf(final FixOrder order) {
        if (frame.templateId() == OrderAmendedDecoder.TEMPLATE_ID) {
            return requests.about(order, 'G');
        }
        if (frame.templateId() != OrderClosedDecoder.TEMPLATE_ID) {
            return null;
        }
        return switch (CloseReason.get(frame.closed.reason())) {
            case REQUESTED -> requests.about(order, 'F');
            case AMENDED -> requests.about(order, 'G');
            default -> null;
        };
    }

    private void onFill(final FixOrder order, final FillDecoder fill) {
        final boolean isFilled = fill.remaining() == 0 && !order.isByAmount;
        final Message report = Answers.report(
            order, execId(), ExecType.TRADE, isFilled ? OrdStatus.FILLED : OrdStatus.PARTIALLY_FILLED, fill.remaining());
        report.setString(LastPx.FIELD, order.instrument.priceText(fill.price()));
        report.setString(LastQty.FIELD, order.instrument.quantityText(fill.quantity()));
        report.setString(SecondaryExecID.FIELD, Long.toString(fill.tradeId()));
        report.setInt(LastLiquidityInd.FIELD,
            fill.isMaker() == 1 ? LastLiquidityInd.ADDED_LIQUIDITY : LastLiquidityInd.REMOVED_LIQUIDITY);
        Answers.setFee(report, order.instrument.feeAsset(fill.feeAssetId(), order.side == Side.BUY), fill.fee());
        sendMatch(order, report);
    }

    /** Sends the report of a fill or a prevented trade. Either may be the last report of an order by amount. */
    private void sendMatch(final FixOrder order, final Message report) {
        if (order.isByAmount) {
            amountFill = new AmountFill(order, report, frame.timeNs());
            commandEnd = 0;
            hold(report);
        } else {
            send(report);
        }
    }

    private Message restated(final FixOrder order, final long remainingLots, final int reason, final String text) {
        final Message report = Answers.report(order, execId(), ExecType.RESTATED, order.openStatus(remainingLots), remainingLots);
        report.setInt(ExecRestatementReason.FIELD, reason);
        report.setString(Text.FIELD, text);
        return report;
    }

    private void onAmended(final FixOrder order, final String original, final Requests.Request request) {
        final long remainingLots = frame.amended.remaining();
        if (order.quoteSetId != 0) {
            noteEntry(order);
        }
        // The exchange keeps no ClOrdID for a quote.
        final boolean isOwn = request != null && (order.quoteSetId != 0 || order.clientOrderId.equals(clientOrderId(request)));
        if (isOwn) {
            orders.onRenamed(order, clientOrderId(request));
            order.references = order.references.with(request.message());
        }
        final Message report = Answers.report(order, execId(), ExecType.REPLACED, order.openStatus(remainingLots), remainingLots);
        if (isOwn || !original.isEmpty() && !original.equals(order.clientOrderId)) {
            report.setString(OrigClOrdID.FIELD, original.isEmpty() ? original(request) : original);
        }
        send(report);
    }

    private void onClosed(final FixOrder order, final Requests.Request request) {
        final char execType = order.status() == OrdStatus.CANCELED ? ExecType.CANCELED : ExecType.EXPIRED;
        final Message report = Answers.report(order, execId(), execType, order.status(), frame.closed.remaining());
        report.setString(Text.FIELD, CloseReason.get(frame.closed.reason()).name());
        if (request == null) {
            send(report);
        } else {
            claims.add(new Claim(
                request, report, order.clientOrderId.isEmpty() ? original(request) : order.clientOrderId, frame.timeNs()));
            hold(report);
        }
    }

    /** Answers a request. Requests with a lower number that are still unanswered were never executed and are rejected. */
    private void onDone(final RequestDoneDecoder done) {
        if (done.sessionId() != session.sessionId()) {
            return;
        }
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
                sendStatus(request.orderId());
            } else if (request.refusal() != null || code != ResultCode.OK) {
                onRefused(request, request.refusal() != null ? request.refusal() : reason(code), report);
            } else {
                onExecuted(request, report);
            }
        }
        if (!isKnown && code != ResultCode.OK) {
            flow.send(Answers.refusal(number, session.numbering(), frame.clientOrderId(done.clientOrderId()), reason(code)),
                report);
        }
        entered.clear();
        requests.sendWaiting();
    }

    /** The engine rejects a skipped number as malformed. The gateway of an earlier connection may have skipped it. */
    private static RequestError reason(final ResultCode code) {
        return code == ResultCode.MALFORMED ? SKIPPED : RequestErrors.of(code);
    }

    /** The reject of a cancel or replace has the state of the order, unless that cannot be found. */
    private void onRefused(final Requests.Request request, final RequestError reason, final long report) {
        final Message message = request.message();
        final String original = original(request);
        final boolean isAboutItsId = List.<ErrorCode>of(TradingCode.DUPLICATE_CLIENT_ORDER_ID,
            TradingCode.INVALID_CLIENT_ORDER_ID, TradingCode.MAYBE_ENTERED).contains(reason.code());
        if (RequestNumber.type(request.number()) == 'D' && !isAboutItsId) {
            orders.onRejected(clientOrderId(request));
        }
        if (reason == Answers.LATE || "FG".indexOf(RequestNumber.type(request.number())) < 0 ||
            reason.code() == TradingCode.INVALID_CLIENT_ORDER_ID) {
            session.refuse(message, id(report), reason, report);
            return;
        }
        if (RequestNumber.type(request.number()) == 'G' && request.orderId() != 0 && !original.equals(clientOrderId(request))) {
            orders.onReplaceRefused(clientOrderId(request), request.orderId());
        }
        final long orderId = request.orderId() == 0 ? requests.orderId(message, original) : request.orderId();
        final FixOrder reported = orders.reported(orderId, original);
        final Function<FixOrder, Message> reject =
            order -> order == null ? Answers.refusal(message, id(report), reason) : Answers.refusal(message, reason, order);
        if (reported != null || !orders.mayFind(orderId, original)) {
            flow.send(reject.apply(reported), report);
        } else {
            flow.sendWhenFound(() -> orders.findForReject(orderId, original).thenApply(reject), report);
        }
    }

    /** Sends the answer to a request, unless the reports of its orders are the answer. */
    private void onExecuted(final Requests.Request request, final long report) {
        final char type = RequestNumber.type(request.number());
        final Message message = request.message();
        final RequestDoneDecoder done = frame.done;
        final boolean isEntered = !entered.isEmpty() && entered.getFirst().orderId == done.orderId();
        if (FuturesMessages.MARGIN_CHANGE_REQUEST.equals(Answers.type(message))) {
            flow.send(FuturesMessages.changed(message), report);
        } else if (type == 'q') {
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
            orders.onListEntered(list);
            flow.send(Answers.status(list, true), report);
        } else if (message.isSetField(ListID.FIELD)) {
            // A list that was cancelled, or that existed already.
            sendStatus(listId(message), type == 'E');
        } else if ((type == 'D' || type == 'E') && !isEntered) {
            sendStatus(done.orderId());
        }
    }

    private void sendStatus(final long orderId) {
        final String execId = execId();
        final FixOrder order = orders.reported(orderId, "");
        if (order != null) {
            flow.send(Answers.status(order, execId), frame.number());
        } else {
            flow.sendWhenFound(() -> orders.find(orderId, "").thenApply(found -> Answers.status(found, execId)), frame.number());
        }
    }

    private void sendStatus(final String listId, final boolean isAck) {
        final FixList list = orders.enteredList(listId);
        if (list != null && list.has(frame.done.orderId())) {
            flow.send(Answers.status(list, isAck), frame.number());
        } else {
            flow.sendWhenFound(() -> orders.findList(listId).thenApply(found -> Answers.status(found, isAck)), frame.number());
        }
    }

    private static String listId(final Message request) {
        return request.getOptionalString(ListID.FIELD).orElseThrow();
    }

    private void send(final Message report) {
        report.setUtcTimeStamp(TransactTime.FIELD, Answers.time(frame.timeNs()), true);
        flow.send(report, frame.number());
    }

    private void hold(final Message report) {
        report.setUtcTimeStamp(TransactTime.FIELD, Answers.time(frame.timeNs()), true);
        flow.hold(report, frame.number());
    }

    private String execId() {
        return id(frame.number());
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
}
