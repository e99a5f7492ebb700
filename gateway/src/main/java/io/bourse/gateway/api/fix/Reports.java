package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.NewOrderList;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.QuoteForm;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.transport.request.ErrorCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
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
import quickfix.field.QuoteID;
import quickfix.field.QuoteStatus;
import quickfix.field.SecondaryExecID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Formats the reports of an account as FIX messages. */
final class Reports {
    static final RequestError NOT_SENT = ServerCode.NO_LEADER.error("The exchange had no leader; nothing was done.");
    private static final RequestError SKIPPED =
        TradingCode.NOT_EXECUTED.error("The request was invalid, or the exchange had no leader; nothing was done.");

    private final FixSession session;
    private final ReportFlow flow;
    private final Requests requests;
    private final Orders orders;
    private final Catalogue catalogue;
    /** The newest orders since the last response, newest first. A request has entered them if its response names the first. */
    private final Deque<FixOrder> entered = new ArrayDeque<>();
    /** The flow is held while there are any. One command can cancel several orders of a list. */
    private final List<Claim> claims = new ArrayList<>();
    /** Of the report that is being formatted. */
    private Report.Stamp stamp;

    /**
     * The report of a cancel while a request for it is unanswered. Somebody else may have been quicker, so it waits for the end
     * of its command, whose reports have one time.
     */
    private record Claim(Requests.Request request, Outgoing report, String original, long timeNs) {
    }

    Reports(
        final FixSession session, final ReportFlow flow, final Requests requests, final Orders orders,
        final Catalogue catalogue) {
        this.session = session;
        this.flow = flow;
        this.requests = requests;
        this.orders = orders;
        this.catalogue = catalogue;
    }

    /** Takes a report whose instrument the catalogue has. Its message is sent only if it is wanted. */
    void onReport(final Report report, final boolean isWanted) {
        stamp = report.stamp();
        if (!claims.isEmpty() && (report instanceof Report.RequestDone || claims.getFirst().timeNs != stamp.timeNs())) {
            endClaims(report);
        }
        switch (report) {
            case OrderReport it when isWanted || it.isExact() -> onOrder(it, isWanted);
            case Report.RequestDone it when isWanted -> onDone(it);
            case Report.QuoteRejected it when isWanted -> onQuoteRejected(it);
            default -> {
                // It changes nothing that this connection knows.
            }
        }
    }

    /** Reports are read again, also those that are held. */
    void onRepeat() {
        claims.clear();
        entered.clear();
        orders.forgetLists();
    }

    private void endClaims(final Report next) {
        final long executed = next instanceof final Report.RequestDone done && done.sessionId() == session.sessionId() &&
            done.code() == ResultCode.OK ? done.request() : 0;
        for (final Claim claim : claims) {
            if (executed == claim.request.number()) {
                claim.report.setString(ClOrdID.FIELD, clientOrderId(claim.request));
                claim.report.setString(OrigClOrdID.FIELD, claim.original);
                References.echo(claim.request.message(), claim.report);
            }
        }
        claims.clear();
        flow.release();
    }

    private void onQuoteRejected(final Report.QuoteRejected rejected) {
        send(Responses.quoteRejected(catalogue.instrument(rejected.instrumentId()).symbol(), rejected.side() == Side.BUY,
            requests.quoteId(rejected.quoteSetId()), execId(), RequestErrors.of(rejected.code())));
    }

    private void onAccepted(final FixOrder order) {
        noteEntry(order);
        if (entered.size() == NewOrderList.ORDERS_MAX) {
            entered.removeLast();
        }
        entered.addFirst(order);
        send(Responses.report(order, execId(), ExecType.NEW, OrdStatus.NEW, order.state.netLots()));
    }

    private void noteEntry(final FixOrder order) {
        final Fields entry = requests.entryOf(order);
        order.quoteId = requests.quoteId(order.quoteSetId());
        if (entry != null) {
            order.references = order.references.with(entry);
        }
    }

    private void onOrder(final OrderReport report, final boolean isWanted) {
        final FixOrder order = orders.of(report);
        final String original = order.clientOrderId;
        order.state = report.order();
        if (!order.state.clientOrderId().isEmpty() && !order.state.clientOrderId().equals(original)) {
            orders.onRenamed(order, order.state.clientOrderId());
        }
        if (order.hasEnded()) {
            orders.onEnded(order);
        }
        if (!isWanted) {
            return;
        }
        switch (report.change()) {
            case OrderChange.Accepted _ -> onAccepted(order);
            case OrderChange.Fill it -> onFill(order, it);
            case OrderChange.Prevented it -> send(
                restated(order, it.remainingLots(), ExecRestatementReason.PARTIAL_DECLINE_OF_ORDERQTY, "SELF_TRADE_PREVENTION"));
            case OrderChange.Amended it -> onAmended(order, original, it.remainingLots());
            case OrderChange.Closed it -> onClosed(order, it);
            case OrderChange.Triggered _ ->
                send(restated(order, order.state.netLots(), ExecRestatementReason.OTHER, "TRIGGERED"));
        }
        if (order.list != null && order.list.hasEnded()) {
            flow.send(Responses.status(order.list, false), 0);
        }
    }

    private void onFill(final FixOrder order, final OrderChange.Fill fill) {
        final char status = order.statusAt(fill.remainingLots());
        final Outgoing report = Responses.report(order, execId(), ExecType.TRADE, status, fill.remainingLots());
        report.setString(LastPx.FIELD, order.instrument.priceText(fill.priceTicks()));
        report.setString(LastQty.FIELD, order.instrument.quantityText(fill.lots()));
        report.setString(SecondaryExecID.FIELD, Long.toString(fill.tradeId()));
        report.setInt(LastLiquidityInd.FIELD,
            fill.isMaker() ? LastLiquidityInd.ADDED_LIQUIDITY : LastLiquidityInd.REMOVED_LIQUIDITY);
        Responses.setFee(report, order.instrument.feeAsset(fill.feeAssetId(), order.state.side() == Side.BUY), fill.fee());
        send(report);
        if (fill.triggersProtection()) {
            flow.send(ProtectionMessages.triggered(order.quoteSetId()), stamp.number());
        }
    }

    private Outgoing restated(final FixOrder order, final long remainingLots, final int reason, final String text) {
        final Outgoing report =
            Responses.report(order, execId(), ExecType.RESTATED, order.statusAt(remainingLots), remainingLots);
        report.setInt(ExecRestatementReason.FIELD, reason);
        report.setString(Text.FIELD, text);
        return report;
    }

    private void onAmended(final FixOrder order, final String original, final long remainingLots) {
        final Requests.Request request = requests.about(order, 'G');
        if (order.quoteSetId() != 0) {
            noteEntry(order);
        }
        // The exchange keeps no ClOrdID for a quote.
        final boolean isOwn =
            request != null && (order.quoteSetId() != 0 || order.clientOrderId.equals(clientOrderId(request)));
        if (isOwn) {
            orders.onRenamed(order, clientOrderId(request));
            order.references = order.references.with(request.message());
        }
        final Outgoing report =
            Responses.report(order, execId(), ExecType.REPLACED, order.statusAt(remainingLots), remainingLots);
        if (isOwn || !original.isEmpty() && !original.equals(order.clientOrderId)) {
            report.setString(OrigClOrdID.FIELD, original.isEmpty() ? original(request) : original);
        }
        send(report);
    }

    private void onClosed(final FixOrder order, final OrderChange.Closed closed) {
        final Requests.Request request = switch (closed.reason()) {
            case REQUESTED -> requests.about(order, 'F');
            case AMENDED -> requests.about(order, 'G');
            default -> null;
        };
        final char execType = order.status() == OrdStatus.CANCELED ? ExecType.CANCELED : ExecType.EXPIRED;
        final Outgoing report = Responses.report(order, execId(), execType, order.status(), closed.remainingLots());
        report.setString(Text.FIELD, closed.reason().name());
        if (request == null) {
            send(report);
        } else {
            claims.add(new Claim(
                request, report, order.clientOrderId.isEmpty() ? original(request) : order.clientOrderId, stamp.timeNs()));
            hold(report);
        }
    }

    /** The exchange has no reports about them, so their ExecIDs are derived from that of the response. */
    private void sendBadSides(final Requests.Request request, final long report) {
        for (int i = 0; i < request.badSides().size(); i++) {
            final QuoteForm.RejectedSide bad = request.badSides().get(i);
            final String quoteId = request.message().getOptionalString(QuoteID.FIELD).orElse(null);
            flow.send(Responses.quoteRejected(
                bad.instrument().symbol(), bad.side() == Side.BUY, quoteId, report + "-" + (i + 1), bad.reason()), report);
        }
    }

    /** Responds to a request. Requests with a lower number that are still unanswered were never executed and are rejected. */
    private void onDone(final Report.RequestDone done) {
        if (done.sessionId() != session.sessionId()) {
            return;
        }
        final long number = RequestNumber.upgraded(done.request());
        final long report = stamp.number();
        final ResultCode code = done.code();
        boolean isKnown = RequestNumber.type(number) == RequestNumber.MARK;
        for (Requests.Request request = requests.takeResponded(number); request != null; request =
            requests.takeResponded(number)) {
            if (request.number() != number) {
                flow.send(Responses.refusal(request.message(), report + "-" + request.number(), NOT_SENT), report);
                continue;
            }
            isKnown = true;
            if (request.refusal() == Requests.REPEATED) {
                sendStatus(request.orderId());
            } else if (request.refusal() != null || code != ResultCode.OK) {
                onRefused(request, request.refusal() != null ? request.refusal() : reason(code), report);
            } else {
                sendBadSides(request, report);
                onExecuted(request, done);
            }
        }
        if (!isKnown && code != ResultCode.OK) {
            flow.send(Responses.refusal(number, session.numbering(), done.clientOrderId(), reason(code)), report);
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
        final Incoming message = request.message();
        final String original = original(request);
        final boolean isAboutItsId = List.<ErrorCode>of(TradingCode.DUPLICATE_CLIENT_ORDER_ID,
            TradingCode.INVALID_CLIENT_ORDER_ID, TradingCode.MAYBE_ENTERED).contains(reason.code());
        if (RequestNumber.type(request.number()) == 'D' && !isAboutItsId) {
            orders.onRejected(clientOrderId(request));
        }
        if (reason == Responses.LATE || "FG".indexOf(RequestNumber.type(request.number())) < 0 ||
            reason.code() == TradingCode.INVALID_CLIENT_ORDER_ID) {
            session.refuse(message, id(report), reason, report);
            return;
        }
        if (RequestNumber.type(request.number()) == 'G' && request.orderId() != 0 && !original.equals(clientOrderId(request))) {
            orders.onReplaceRefused(clientOrderId(request), request.orderId());
        }
        final long orderId = request.orderId() == 0 ? requests.orderId(message, original) : request.orderId();
        final FixOrder reported = orders.reported(orderId, original);
        final Function<FixOrder, Outgoing> reject =
            order -> order == null ? Responses.refusal(message, id(report), reason) : Responses.refusal(message, reason, order);
        if (reported != null || !orders.mayFind(orderId, original)) {
            flow.send(reject.apply(reported), report);
        } else {
            flow.sendWhenFound(() -> orders.findSoon(orderId, original).thenApply(reject), report);
        }
    }

    /** Sends the response to a request, unless the reports of its orders are the response. */
    private void onExecuted(final Requests.Request request, final Report.RequestDone done) {
        final char type = RequestNumber.type(request.number());
        final Incoming message = request.message();
        final long report = stamp.number();
        final boolean isEntered = !entered.isEmpty() && entered.getFirst().orderId == done.orderId();
        if (FuturesMessages.MARGIN_CHANGE_REQUEST.equals(message.type())) {
            flow.send(FuturesMessages.changed(message), report);
        } else if (type == 'q') {
            flow.send(Responses.massCancelled(message, done.count()), report);
        } else if (MsgType.QUOTE_CANCEL.equals(message.type())) {
            if (RequestNumber.isLastPart(request.number())) {
                flow.send(Responses.quotesCancelled(message), report);
            }
        } else if (type == 'i') {
            flow.send(Responses.quoteResponse(message, QuoteStatus.ACCEPTED), report);
        } else if (message.isSetField(ListExecInst.FIELD) && isEntered) {
            final List<FixOrder> listed = entered.stream().limit(message.getGroupCount(NoOrders.FIELD)).toList();
            final FixList list = new FixList(listed.getLast().orderId, listId(message), listed);
            listed.forEach(order -> order.list = list);
            orders.onListEntered(list);
            flow.send(Responses.status(list, true), report);
        } else if (message.isSetField(ListID.FIELD)) {
            // A list that was cancelled, or that existed already.
            sendStatus(listId(message), done.orderId(), type == 'E');
        } else if ((type == 'D' || type == 'E') && !isEntered) {
            sendStatus(done.orderId());
        }
    }

    private void sendStatus(final long orderId) {
        final String execId = execId();
        final FixOrder order = orders.reported(orderId, "");
        if (order != null) {
            flow.send(Responses.status(order, execId), stamp.number());
        } else {
            flow.sendWhenFound(() -> orders.find(orderId, "").thenApply(found -> Responses.status(found, execId)),
                stamp.number());
        }
    }

    private void sendStatus(final String listId, final long orderId, final boolean isAck) {
        final FixList list = orders.enteredList(listId);
        if (list != null && list.has(orderId)) {
            flow.send(Responses.status(list, isAck), stamp.number());
        } else {
            flow.sendWhenFound(() -> orders.findList(listId).thenApply(found -> Responses.status(found, isAck)), stamp.number());
        }
    }

    private static String listId(final Incoming request) {
        return request.getOptionalString(ListID.FIELD).orElseThrow();
    }

    private void send(final Outgoing report) {
        report.setString(TransactTime.FIELD, UtcTimes.timestamp(stamp.timeNs()));
        flow.send(report, stamp.number());
    }

    private void hold(final Outgoing report) {
        report.setString(TransactTime.FIELD, UtcTimes.timestamp(stamp.timeNs()));
        flow.hold(report, stamp.number());
    }

    private String execId() {
        return id(stamp.number());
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
