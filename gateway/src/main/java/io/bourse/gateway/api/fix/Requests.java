package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.cluster.NewOrderList;
import io.bourse.client.cluster.Protections;
import io.bourse.client.cluster.QuoteRequests;
import io.bourse.client.cluster.QuoteRequests.Quote;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.orders.QuoteForm;
import io.bourse.gateway.trading.orders.QuoteForm.RejectedSide;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.MarginAction;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import quickfix.FieldNotFound;
import quickfix.field.ClOrdID;
import quickfix.field.ListExecInst;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.PossResend;
import quickfix.field.QuoteID;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Sends the requests of a connection to the cluster, in order, and keeps them until they get their responses. A request that is
 * refused here consumes its number, too, so that it gets its response in order and is never executed.
 */
final class Requests {
    /** In place of a refusal: the request gets the status of the order that it has entered before. */
    static final RequestError REPEATED = TradingCode.DUPLICATE_CLIENT_ORDER_ID.error("The order was entered before.");

    /** Maximum number of unanswered requests; at the limit no more are read. */
    private static final int UNANSWERED_MAX = 1_000;
    /** The same while a cancel waits. During a recovery, no request gets its response before the missed reports are sent. */
    private static final int UNANSWERED_MAX_FOR_CANCEL = 20_000;

    /**
     * An unanswered request.
     *
     * @param number     see {@link RequestNumber}
     * @param orderId    order that it concerns; 0 for none
     * @param refusal    error that was found here; null if the engine decides
     * @param deadlineNs see {@link Deadlines#of}
     * @param badSides   of a MassQuote, which were rejected here and are cancelled
     */
    record Request(
        long number, Incoming message, long orderId, RequestError refusal, long deadlineNs, List<RejectedSide> badSides) {
    }

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Deque<Request> unanswered = new ArrayDeque<>();
    private final FixSession session;
    private final OrderPublisher publisher;
    private final Orders orders;
    private final Queries queries;
    private final SlowResponses slowResponses;
    private final RequestFields fields;
    private boolean isSearching;
    private long respondedNumber;
    private long markedNumber;
    private int lastMsgSeqNum;
    /** Parts of the current message after the one that is being sent. */
    private int laterPartCount;
    /** Of the current message. */
    private long deadlineNs;

    /**
     * Creates the queue of a connection.
     *
     * @param respondedNumber last number that the exchange has executed
     * @param lastMsgSeqNum  of the client, before any request
     */
    Requests(
        final FixSession session, final OrderPublisher publisher, final Orders orders, final Queries queries,
        final SlowResponses slowResponses, final Catalogue catalogue, final long respondedNumber, final int lastMsgSeqNum) {
        this.respondedNumber = respondedNumber;
        this.lastMsgSeqNum = lastMsgSeqNum;
        this.session = session;
        this.publisher = publisher;
        this.orders = orders;
        this.queries = queries;
        this.slowResponses = slowResponses;
        fields = new RequestFields(catalogue);
    }

    /** Whether another message may be read. */
    boolean hasRoom() {
        return waiting.isEmpty() && !isSearching && unanswered.size() < UNANSWERED_MAX && slowResponses.hasRoom();
    }

    /** The same for a cancel, and for the messages that it waits behind. */
    boolean hasRoomForCancel() {
        return waiting.isEmpty() && !isSearching && unanswered.size() + slowResponses.count() < UNANSWERED_MAX_FOR_CANCEL;
    }

    /** Whether every message that was added has its response. */
    boolean hasAllResponses() {
        return waiting.isEmpty() && !isSearching && unanswered.isEmpty() && slowResponses.isEmpty() && !queries.isResponding();
    }

    /**
     * Adds a message. While an order is being looked up, later messages wait.
     *
     * @param refusal what the session has found wrong with it; null for nothing
     */
    void onMessage(final Incoming message, final RequestError refusal) {
        waiting.add(() -> attempt(message, () -> send(message, refusal)));
        sendWaiting();
    }

    /** The client has begun with MsgSeqNum 1 again. Requests that were sent before keep their numbers and get their responses. */
    void onNumbersRestarted() {
        lastMsgSeqNum = 1;
    }

    /**
     * Consumes a number above those of all requests so far. A restart of the numbers waits for the earlier requests, which keep
     * their old numbers.
     */
    boolean mark() {
        if (awaitsRestart() && !unanswered.isEmpty()) {
            return false;
        }
        return session.consume(RequestNumber.of(session.numbering(), lastMsgSeqNum, RequestNumber.MARK));
    }

    /** Whether the exchange counts the restarts of the sequence numbers differently from this connection. */
    boolean awaitsRestart() {
        return RequestNumber.numbering(Math.max(respondedNumber, markedNumber)) != session.numbering();
    }

    /** The exchange has consumed a {@link #mark}. Its report may wait behind many missed ones, and requests must not. */
    void onMarked(final long number) {
        markedNumber = Math.max(markedNumber, number);
        sendWaiting();
    }

    /** The same up to the MsgSeqNum of another message, unless a request still has to be sent. */
    void markThrough(final int msgSeqNum) {
        if (waiting.isEmpty() && !isSearching) {
            lastMsgSeqNum = Math.max(lastMsgSeqNum, msgSeqNum);
            mark();
        }
    }

    /** Notes why a request will be refused. */
    void onNotSent(final long number) {
        for (int left = unanswered.size(); left > 0; left--) {
            final Request each = unanswered.remove();
            unanswered.add(each.number != number || each.refusal != null ? each
                : new Request(number, each.message, 0, Reports.NOT_SENT, each.deadlineNs, List.of()));
        }
    }

    /** Removes and returns the oldest unanswered request up to this number; null if there is none. */
    Request takeResponded(final long number) {
        respondedNumber = Math.max(respondedNumber, number);
        return !unanswered.isEmpty() && unanswered.peek().number <= number ? unanswered.remove() : null;
    }

    /** The oldest unanswered request of a type for an order; null if there is none. */
    Request about(final FixOrder order, final char type) {
        for (final Request request : unanswered) {
            if (RequestNumber.type(request.number) == type && request.orderId == order.orderId) {
                return request;
            }
        }
        return null;
    }

    /** The QuoteID of the request whose response is next, if that is a MassQuote for this quote set; else null. */
    String quoteId(final int quoteSetId) {
        final Request oldest = unanswered.peek();
        return quoteSetId == 0 || oldest == null || oldest.refusal != null ||
            !MsgType.MASS_QUOTE.equals(oldest.message.type()) || RequestFields.quoteSetId(oldest.message) != quoteSetId
            ? null : oldest.message.getOptionalString(QuoteID.FIELD).orElse(null);
    }

    /** The fields with which the request whose response is next enters or quotes an order; null if it does neither. */
    Fields entryOf(final FixOrder order) {
        final Request oldest = unanswered.peek();
        if (quoteId(order.quoteSetId()) != null) {
            return oldest.message;
        }
        if (oldest == null || oldest.refusal != null || "DE".indexOf(RequestNumber.type(oldest.number)) < 0) {
            return null;
        }
        return names(oldest.message, order.clientOrderId) ? oldest.message : oldest.message.getGroups(NoOrders.FIELD).stream()
            .filter(entry -> names(entry, order.clientOrderId)).findFirst().orElse(null);
    }

    private static boolean names(final Fields request, final String clientOrderId) {
        return clientOrderId.equals(request.getOptionalString(ClOrdID.FIELD).orElse(null));
    }

    /**
     * Sends the messages that may be sent. After a restart of the sequence numbers they wait until the exchange knows of it:
     * otherwise another gateway could take them for older requests and have them executed twice.
     */
    void sendWaiting() {
        while (!isSearching && !waiting.isEmpty() && !session.isEnding() && !awaitsRestart()) {
            waiting.remove().run();
        }
    }

    /** A step that may find something wrong with its message. */
    @FunctionalInterface
    private interface Step {
        void run() throws FieldNotFound;
    }

    private void attempt(final Incoming message, final Step step) {
        try {
            step.run();
        } catch (final RequestError refusal) {
            refuse(message, refusal);
        } catch (final FieldNotFound missing) {
            refuse(message, RequestCode.MISSING_FIELD.error("The field " + missing.field + " is missing."));
        } catch (final NumberFormatException wrong) {
            refuse(message, RequestCode.BAD_NUMBER.error(wrong.getMessage() + "."));
        }
    }

    private void refuse(final Incoming message, final RequestError refusal) {
        if (Queries.isQuery(message.type())) {
            session.refuse(message, FixSession.NO_REPORT, refusal, 0);
        } else {
            onSent(publisher.skip(remember(message, 0, refusal).number));
        }
    }

    private Request remember(final Incoming message, final long orderId, final RequestError refusal) {
        return remember(message, orderId, refusal, List.of());
    }

    private Request remember(
        final Incoming message, final long orderId, final RequestError refusal, final List<RejectedSide> badSides) {
        final long number = RequestNumber.part(session.number(message), laterPartCount);
        unanswered.add(new Request(number, message, orderId, refusal, deadlineNs, badSides));
        lastMsgSeqNum = RequestNumber.msgSeqNum(number);
        return unanswered.getLast();
    }

    /** Ends the session if a request could not be sent. The client sends it again after its next logon. */
    private void onSent(final boolean isSent) {
        if (!isSent) {
            session.end("The gateway is busy: log on again");
        }
    }

    /** Whether it has been executed through another gateway. That can also happen while its order is looked up. */
    private boolean hasResponse(final Incoming message) {
        return !Queries.isQuery(message.type()) && session.number(message) <= respondedNumber;
    }

    private void send(final Incoming message, final RequestError refusal) throws FieldNotFound {
        if (hasResponse(message)) {
            return;
        }
        final boolean mayRepeat = "Y".equals(message.header().getOptionalString(PossResend.FIELD).orElse(""));
        if (refusal != null) {
            throw refusal;
        }
        StandardFields.check(message);
        deadlineNs = Deadlines.of(message, session.requestTimeoutMs());
        if (MsgType.ORDER_STATUS_REQUEST.equals(message.type())) {
            show(message);
        } else if (Queries.TYPES.contains(message.type())) {
            queries.respond(message);
        } else if (MsgType.LIST_STATUS_REQUEST.equals(message.type())) {
            final String listId = RequestFields.listId(message);
            respondSlowly(message, () -> orders.findList(listId), list -> Responses.status(list, false));
        } else if (mayRepeat && MsgType.NEW_ORDER_SINGLE.equals(message.type())) {
            enterOnce(message);
        } else if (mayRepeat && Set.of(MsgType.NEW_ORDER_LIST, FuturesMessages.MARGIN_CHANGE_REQUEST)
            .contains(message.type())) {
            throw Responses.MAYBE_ENTERED;
        } else {
            switch (message.type()) {
                case MsgType.NEW_ORDER_SINGLE -> enter(message);
                case MsgType.ORDER_CANCEL_REQUEST -> cancel(message);
                case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> replace(message);
                case MsgType.NEW_ORDER_LIST -> enterList(message);
                case MsgType.LIST_CANCEL_REQUEST -> cancelList(message);
                case MsgType.MASS_QUOTE -> quote(message);
                case MsgType.QUOTE_CANCEL -> cancelQuotes(message);
                case FuturesMessages.MARGIN_CHANGE_REQUEST -> changeMargin(message);
                default -> cancelAll(message);
            }
        }
    }

    private void enter(final Incoming message) throws FieldNotFound {
        final OrderForm form = fields.order(message);
        orders.onEnter(form.order().clientOrderId());
        onSent(publisher.newOrder(remember(message, 0, null), form.instrument().instrumentId(), form.side(), form.order()));
    }

    /** Enters an order with PossResend, unless an order with its ClOrdID exists or has existed. */
    private void enterOnce(final Incoming message) throws FieldNotFound {
        final String clientOrderId = fields.order(message).order().clientOrderId();
        final FixOrder reported = orders.reported(0, clientOrderId);
        final CompletableFuture<FixOrder> lookup =
            reported == null ? orders.find(0, clientOrderId) : CompletableFuture.completedFuture(reported);
        search(message, lookup.handle((order, failure) -> (Step) () -> {
            if (failure != null) {
                throw Responses.MAYBE_ENTERED;
            } else if (order == null) {
                enter(message);
            } else {
                onSent(publisher.skip(remember(message, order.orderId, REPEATED).number));
            }
        }), Step::run);
    }

    private void enterList(final Incoming message) throws FieldNotFound {
        if (message.isSetField(ListExecInst.FIELD)) {
            final NewOrderList list = fields.list(message);
            list.orders().forEach(listed -> orders.onEnter(listed.order().clientOrderId()));
            onSent(publisher.newOrderList(remember(message, 0, null), list));
        } else {
            enterEach(message, RequestFields.orders(message));
        }
    }

    private void cancelList(final Incoming message) throws FieldNotFound {
        final String listId = RequestFields.listId(message);
        final FixList entered = orders.enteredList(listId);
        final boolean isOpen = entered != null && !entered.hasEnded();
        search(message, isOpen ? CompletableFuture.completedFuture(entered) : orders.findList(listId),
            list -> onSent(publisher.cancelOrderList(remember(message, 0, null), list.orderListId())));
    }

    /** Sends independent orders as one request each. Those that were executed through another connection are left out. */
    private void enterEach(final Incoming message, final List<Fields> entries) {
        laterPartCount = entries.size();
        for (final Fields entry : entries) {
            laterPartCount--;
            if (!session.isEnding() && RequestNumber.part(session.number(message), laterPartCount) > respondedNumber) {
                final Incoming order = message.part(entry);
                attempt(order, () -> enter(order));
            }
        }
    }

    private void quote(final Incoming message) throws FieldNotFound {
        References.check(message);
        final int quoteSetId = RequestFields.quoteSetId(message);
        final Protections.Limits protection = RequestFields.protection(message);
        if (protection != null) {
            onSent(publisher.resetProtection(remember(message, 0, null), quoteSetId, protection));
        } else {
            final QuoteForm form = fields.quotes(message);
            onSent(publisher.massQuote(remember(message, 0, null, form.rejectedSides()), quoteSetId, form.quotes()));
        }
    }

    /** Cancels the quotes of this session, with as few requests as can hold them. */
    private void cancelQuotes(final Incoming message) throws FieldNotFound {
        final Set<Integer> wanted = fields.quotedInstruments(message);
        search(message, orders.findQuotes(session.sessionId(), wanted.size() == 1 ? wanted.iterator().next() : 0), open -> {
            final List<List<OpenOrder>> parts = open.stream()
                .filter(side -> wanted.isEmpty() || wanted.contains(side.instrumentId()))
                .collect(Collectors.groupingBy(OpenOrder::quoteSetId)).values().stream()
                .flatMap(set -> set.stream().gather(Gatherers.windowFixed(QuoteRequests.QUOTES_MAX))).toList();
            if (parts.isEmpty() || parts.size() > RequestNumber.PARTS_MAX) {
                throw parts.isEmpty() ? TradingCode.UNKNOWN_ORDER.error("This session has no such quote.")
                    : RequestCode.OUT_OF_RANGE.error("There are too many quotes: send an OrderMassCancelRequest.");
            }
            laterPartCount = parts.size();
            for (final List<OpenOrder> part : parts) {
                laterPartCount--;
                if (!session.isEnding()) {
                    onSent(publisher.massQuote(remember(message, 0, null), part.getFirst().quoteSetId(),
                        part.stream().map(side -> new Quote(side.instrumentId(), 0, 0, 0, 0)).distinct().toList()));
                }
            }
        });
    }

    private void cancel(final Incoming message) throws FieldNotFound {
        final String clientOrderId = message.getString(OrigClOrdID.FIELD);
        search(message, findToChange(message, clientOrderId, _ -> true), order -> {
            OrderTerms.checkCancel(message, fields.instrument(message), order);
            onSent(publisher.cancelOrder(remember(message, order.orderId, null), order.orderId));
        });
    }

    /** Later messages would wait for the engine's response, so it is not asked for a ClOrdID that the reports explain. */
    private CompletableFuture<FixOrder> findToChange(
        final Incoming message, final String clientOrderId, final Predicate<FixOrder> fits) {
        final long orderId = orderId(message, clientOrderId);
        final FixOrder reported = orderId == 0 ? orders.reported(0, clientOrderId) : null;
        return reported != null && !reported.hasEnded() && fits.test(reported) && isUnambiguous(clientOrderId)
            ? CompletableFuture.completedFuture(reported) : findOpen(orderId, clientOrderId);
    }

    /** Whether no newer order can have this ClOrdID than the one that was last reported with it. */
    private boolean isUnambiguous(final String clientOrderId) {
        return session.hasReportedUpToLogon() &&
            unanswered.stream().noneMatch(it -> it.message.isSetField(ListExecInst.FIELD) || names(it.message, clientOrderId));
    }

    /** Replaces an order, which keeps its id. It also keeps its place in the queue if only its quantity is reduced. */
    private void replace(final Incoming message) throws FieldNotFound {
        final String clientOrderId = message.getString(OrigClOrdID.FIELD);
        OrderForm.checkClientOrderId(message.getString(ClOrdID.FIELD));
        // An invalid replace of an order that has just ended is rejected as too late, which only the engine can tell.
        final Predicate<FixOrder> fits = it -> it.clientOrderId.equals(clientOrderId) && Replacement.isValid(message, fields, it);
        search(message, findToChange(message, clientOrderId, fits), order -> {
            final Replacement terms = Replacement.of(message, fields, order);
            final Request request = remember(message, order.orderId, null);
            orders.onReplace(clientOrderId, order.orderId);
            orders.onReplace(message.getString(ClOrdID.FIELD), order.orderId);
            onSent(publisher.amendOrder(
                request, order.orderId, terms.priceTicks(), terms.quantityLots(), message.getString(ClOrdID.FIELD)));
        });
    }

    private void cancelAll(final Incoming message) throws FieldNotFound {
        final char type = message.getChar(MassCancelRequestType.FIELD);
        if (type != MassCancelRequestType.CANCEL_ALL_ORDERS && type != MassCancelRequestType.CANCEL_ORDERS_FOR_A_SECURITY) {
            throw TradingCode.INVALID_SETTING.error("MassCancelRequestType (530) must be 1 or 7.");
        }
        final int instrumentId =
            type == MassCancelRequestType.CANCEL_ALL_ORDERS ? 0 : fields.instrument(message).instrumentId();
        final Side side = message.isSetField(quickfix.field.Side.FIELD) ? RequestFields.side(message) : null;
        onSent(publisher.massCancel(remember(message, 0, null), instrumentId, side));
    }

    private void show(final Incoming message) throws FieldNotFound {
        final String clientOrderId = message.getString(ClOrdID.FIELD);
        final long orderId = orderId(message, clientOrderId);
        search(message, findOpen(orderId, clientOrderId).thenApply(Optional::ofNullable), open -> {
            final FixOrder order = open.orElse(orders.reported(orderId, clientOrderId));
            if (open.isPresent() || order != null && order.hasEnded()) {
                session.send(status(message, order));
            } else {
                respondSlowly(message, () -> orders.find(orderId, clientOrderId), past -> status(message, past));
            }
        });
    }

    private static Outgoing status(final Incoming request, final FixOrder order) {
        final Outgoing status = Responses.status(order, FixSession.NO_REPORT);
        Responses.copy(request, status, OrdStatusReqID.FIELD);
        return order.references == References.NONE ? References.echo(request, status) : status;
    }

    /** Responds to a query that needs PostgreSQL, without holding up later messages. */
    private <T> void respondSlowly(
        final Incoming query, final Supplier<CompletableFuture<T>> lookup, final Function<T, Outgoing> response) {
        slowResponses.add(() -> lookup.get().handle((found, failure) -> found != null ? response.apply(found)
            : Responses.refusal(query, FixSession.NO_REPORT, notFound(failure))), session::send, 0);
    }

    private static RequestError notFound(final Throwable failure) {
        return failure != null ? RequestErrors.of(failure) : RequestErrors.of(ResultCode.UNKNOWN_ORDER);
    }

    /** An action for an order or a list that was found. */
    @FunctionalInterface
    private interface Search<T> {
        void onFound(T found) throws FieldNotFound;
    }

    private CompletableFuture<FixOrder> findOpen(final long orderId, final String clientOrderId) {
        if (orderId == 0) {
            OrderForm.checkClientOrderId(clientOrderId);
        }
        return orders.findOpen(orderId, clientOrderId);
    }

    private <T> void search(final Incoming message, final CompletableFuture<T> lookup, final Search<T> search) {
        if (lookup.state() == Future.State.SUCCESS) {
            onSearched(message, lookup.resultNow(), null, search);
            return;
        }
        isSearching = true;
        session.whenComplete(lookup, (found, failure) -> {
            isSearching = false;
            onSearched(message, found, failure, search);
            sendWaiting();
            session.readOn();
        });
    }

    private <T> void onSearched(final Incoming message, final T found, final Throwable failure, final Search<T> search) {
        attempt(message, () -> {
            if (hasResponse(message)) {
                return;
            }
            if (failure != null || found == null) {
                throw notFound(failure);
            }
            search.onFound(found);
        });
    }

    /** Order id by OrderID, or by the ClOrdID of a replacement; 0 if only the engine can find the order. */
    long orderId(final Incoming message, final String clientOrderId) {
        final String text = message.getOptionalString(OrderID.FIELD).orElse("0");
        final long orderId = text.startsWith("0") ? 0 : RequestFields.wholeNumber(text);
        return orderId > 0 ? orderId : orders.replaced(clientOrderId);
    }

    private void changeMargin(final Incoming message) throws FieldNotFound {
        final MarginChange change = FuturesMessages.change(message, fields.instrument(message));
        if (change.action() == MarginAction.TRANSFER) {
            publisher.countTransfer(change.value());
        }
        onSent(publisher.changeMargin(remember(message, 0, null), change));
    }
}
