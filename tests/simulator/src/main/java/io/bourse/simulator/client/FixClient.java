package io.bourse.simulator.client;

import io.bourse.schema.MarginAction;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.DrainWitness;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import quickfix.field.BusinessRejectRefID;
import quickfix.field.ClOrdID;
import quickfix.field.ExecType;
import quickfix.field.ListID;
import quickfix.field.ListOrderStatus;
import quickfix.field.ListStatusText;
import quickfix.field.LongQty;
import quickfix.field.MDReqID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassStatusReqID;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.QuoteID;
import quickfix.field.QuoteStatus;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.ShortQty;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TransactTime;

import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;

/** A market maker that speaks FIX 4.4. */
public final class FixClient extends ModelClient {
    /** Some responses read PostgreSQL, and may wait for it one after the other. */
    private static final long RESPONSE_NS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long RESUBSCRIBE_NS = TimeUnit.SECONDS.toNanos(1);

    /** The requests whose outcome is not known, by the id that their response has. */
    private final Map<String, Pending> unanswered = new HashMap<>();
    /** When those were sent that the present connection owes a response. */
    private final Map<String, Long> owedSinceNs = new LinkedHashMap<>();
    /** The ids of the requests in each message, by MsgSeqNum and by ListID. */
    private final Map<Object, List<String>> requestIds = new HashMap<>();
    private final Set<Market> unsubscribed = EnumSet.noneOf(Market.class);
    private final ArrayDeque<Runnable> mishaps = new ArrayDeque<>();
    private final Set<String> cancelOnDisconnectIds = new HashSet<>();
    private final FixInitiator session;
    private final FixReports reports;
    private long loggedOnNs;
    private long subscribeNs;
    private boolean needsPositions;

    /** The attempt and the existing order that it concerns may be null. */
    private record Pending(Attempts.Attempt attempt, Facts target, long sentNs) {
    }

    /** Creates a client. With {@code sendsNextExpected} its Logon has NextExpectedMsgSeqNum. */
    public FixClient(
        final String name, final Customer customer, final Surroundings world, final String compId,
        final boolean sendsNextExpected) {
        super(name, customer, world, Market.values());
        session = new FixInitiator(this, new Application(), compId, sendsNextExpected);
        reports = new FixReports(view, witness);
    }

    @Override
    public void start() {
        host.threads().start(this::run);
    }

    /** Makes it reset its sequence numbers in one of the three ways that FIX has. */
    public void resetSequence() {
        mishaps.add(scheduler.pick(
            List.of(session::resetInSession, () -> session.resetOnLogon(true), () -> session.resetOnLogon(false))));
    }

    /** Makes one side ask the other for messages again. */
    public void causeResend() {
        mishaps.add(scheduler.pick(List.of(session::skipNumber, () -> session.requestResend(scheduler.random().nextInt(1, 50)))));
    }

    @Override
    Optional<String> unfinished() {
        if (!session.isLoggedOn() || !mishaps.isEmpty()) {
            return Optional.of("is not logged on");
        }
        return owedSinceNs.keySet().stream().findFirst().map(id -> "has no response to request " + id);
    }

    private void run() {
        while (true) {
            Optional.ofNullable(mishaps.poll()).ifPresent(Runnable::run);
            if (session.isLoggedOn()) {
                subscribe();
                dueRequest().ifPresent(this::send);
            }
            if (!session.poll()) {
                checkDelays();
                idle();
            }
        }
    }

    private void checkDelays() {
        drains.checkKept();
        drains.checkCancelled(cancelOnDisconnectIds);
        if (session.isLoggedOn()) {
            witness.checkReportsArrive(loggedOnNs);
            owedSinceNs.entrySet().stream().findFirst().ifPresent(
                first -> witness.checkResponseArrives("request " + first.getKey(), first.getValue(), RESPONSE_NS_MAX));
        }
    }

    private void subscribe() {
        if (scheduler.nowNs() >= subscribeNs) {
            unsubscribed.forEach(market -> session.send(FixRequests.subscription(market)));
            unsubscribed.clear();
            if (needsPositions) {
                session.send(FixRequests.positions(now()));
            }
            needsPositions = false;
        }
    }

    private void send(final Request request) {
        final String id = world.workload().nextId();
        switch (request) {
            case Request.Enter it ->
                enter(FixRequests.order(it.order()).with(TransactTime.FIELD, now()), id, List.of(it.order()));
            case Request.EnterBatch it -> enter(FixRequests.list(id, null, it.orders()), id, it.orders());
            case Request.EnterList it -> enter(FixRequests.list(id, it.type().name(), it.orders()), id, it.orders());
            case Request.Cancel it -> cancel(it.order(), id);
            case Request.CancelBatch it -> it.orders().forEach(order -> send(new Request.Cancel(order)));
            case Request.CancelList it -> send(new Request.Cancel(it.order()));
            case Request.CancelAll it -> send(new FixMessage(MsgType.ORDER_MASS_CANCEL_REQUEST).with(ClOrdID.FIELD, id)
                .with(MassCancelRequestType.FIELD, 1).with(Symbol.FIELD, it.market()).with(TransactTime.FIELD, now()), id, null,
                null);
            case Request.Amend it -> amend(it);
            case Request.AmendBatch it -> it.amends().forEach(this::amend);
            case Request.Replace it ->
                amend(new Request.Amend(it.original(), it.order().get(PRICE), it.order().get(QUANTITY), id));
            case Request.Protect it -> send(FixRequests.protection(id, it), id, null, null);
            case Request.CancelQuote it -> send(FixRequests.quoteCancel(id, it.market()), id, null, null);
            case Request.Review _ ->
                session.send(scheduler.chance(0.5) ? FixRequests.massStatus(id) : FixRequests.protectionStatus(id));
            case Request.Quote it -> send(FixRequests.quote(id, it), id, null, null);
            // A response can be lost with a reset of the sequence, and then this client could not book a transfer.
            case Request.Margin it when it.action() == MarginAction.TRANSFER -> needsPositions = true;
            case Request.Margin it -> send(FixRequests.margin(id, it), id, null, null);
            case Request.Status it -> session.send(FixRequests.about(MsgType.ORDER_STATUS_REQUEST, id, it.order()));
        }
    }

    private void cancel(final Facts order, final String id) {
        final long deadlineMs = optionalDeadlineMs();
        final FixMessage message = FixRequests.about(MsgType.ORDER_CANCEL_REQUEST, id, order).with(TransactTime.FIELD, now());
        send(FixRequests.withDeadline(message, deadlineMs), id, cancellation(order, deadlineMs), order);
    }

    /** A quote has no ClOrdID in the engine, so it is changed by the next quote only. */
    private void amend(final Request.Amend amend) {
        if (!amend.order().clientOrderId().isEmpty()) {
            final Facts terms = new Facts().with(Fact.PRICE, amend.price()).with(Fact.NET_QUANTITY, amend.quantity());
            final long deadlineMs = optionalDeadlineMs();
            final FixMessage message =
                FixRequests.about(MsgType.ORDER_CANCEL_REPLACE_REQUEST, amend.newClientOrderId(), amend.order());
            send(FixRequests.withDeadline(message, deadlineMs)
                .with(OrdType.FIELD, OrdType.LIMIT).with(Price.FIELD, Market.price(amend.price()))
                .with(OrderQty.FIELD, Market.quantity(amend.quantity())).with(TransactTime.FIELD, now()),
                amend.newClientOrderId(), amendment(amend.order(), terms, deadlineMs), amend.order());
        }
    }

    private void enter(final FixMessage message, final String listId, final List<Terms> orders) {
        final List<String> ids = orders.stream().map(order -> order.clientOrderId).toList();
        final long deadlineMs = optionalDeadlineMs();
        orders.forEach(order -> expect(order.clientOrderId, entry(order, deadlineMs), null));
        orders.stream().filter(order -> order.cancelsOnDisconnect)
            .forEach(order -> cancelOnDisconnectIds.add(order.clientOrderId));
        requestIds.put(listId, ids);
        requestIds.put(session.send(FixRequests.withDeadline(message, deadlineMs)), ids);
    }

    private void send(final FixMessage message, final String id, final Attempts.Attempt attempt, final Facts target) {
        expect(id, attempt, target);
        requestIds.put(session.send(message), List.of(id));
    }

    private void expect(final String id, final Attempts.Attempt attempt, final Facts target) {
        unanswered.put(id, new Pending(attempt, target, scheduler.nowNs()));
        owedSinceNs.put(id, scheduler.nowNs());
    }

    private String now() {
        return FixMessage.time(host.timeMs());
    }

    private void onExecuted(final String id) {
        owedSinceNs.remove(id);
        Optional.ofNullable(unanswered.remove(id)).map(Pending::attempt).ifPresent(Attempts.Attempt::onSucceeded);
    }

    /** The text of a rejection begins with its code. */
    private void onRejected(final String id, final String text) {
        final String code = text.split(":")[0];
        witness.onRejected(code);
        owedSinceNs.remove(id);
        final Pending request = unanswered.remove(id);
        if (request != null && request.attempt != null) {
            request.attempt.onFailed(code);
        }
        if (request != null && request.target != null && "UNKNOWN_ORDER".equals(code)) {
            witness.onNotOpen(request.target, request.sentNs);
        }
    }

    private final class Application implements FixInitiator.Application {
        @Override
        public void onLogon() {
            drains.onLoggedOn();
            loggedOnNs = scheduler.nowNs();
            unsubscribed.addAll(List.of(Market.values()));
            needsPositions = true;
        }

        @Override
        public long onSentAway(final long statedNs) {
            scheduler.trace().count("sent away");
            drains.onSentAway(owedSinceNs.keySet());
            if (!world.calm().isPlanned() || scheduler.chance(0.6)) {
                return scheduler.nowNs();
            }
            drains.onStaysAway(statedNs);
            return scheduler.nowNs() + statedNs + DrainWitness.CANCEL_DELAY_NS_MAX + 2 * TICK_NS;
        }

        @Override
        public void onInterrupted() {
            owedSinceNs.clear();
        }

        @Override
        public void onMessage(final FixMessage message) {
            final String id = message.text(ClOrdID.FIELD);
            final String text = message.text(Text.FIELD);
            switch (message.type()) {
                case MsgType.EXECUTION_REPORT -> onExecutionReport(message, id, text);
                case MsgType.ORDER_CANCEL_REJECT -> onRejected(id, text);
                case MsgType.ORDER_MASS_CANCEL_REPORT, "UA" -> onExecuted(id);
                case MsgType.REQUEST_FOR_POSITIONS_ACK -> view.onPosition(0);
                case MsgType.POSITION_REPORT ->
                    view.onPosition(Market.lots(message.text(LongQty.FIELD)) - Market.lots(message.text(ShortQty.FIELD)));
                case MsgType.MASS_QUOTE_ACK -> onQuoteAcknowledgement(message);
                case MsgType.LIST_STATUS -> {
                    if (message.number(ListOrderStatus.FIELD) == ListOrderStatus.REJECT) {
                        requestIds.get(message.text(ListID.FIELD))
                            .forEach(order -> onRejected(order, message.text(ListStatusText.FIELD)));
                    }
                }
                case MsgType.BUSINESS_MESSAGE_REJECT -> onBusinessReject(message, text);
                case MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH -> reports.onMarketData(message, true);
                case MsgType.MARKET_DATA_INCREMENTAL_REFRESH -> reports.onMarketData(message, false);
                case MsgType.MARKET_DATA_REQUEST_REJECT -> {
                    witness.onRejected(text.split(":")[0]);
                    unsubscribed.add(Market.of(message.text(MDReqID.FIELD)));
                    subscribeNs = scheduler.nowNs() + RESUBSCRIBE_NS;
                }
                default -> witness.fail("has received an unexpected message: " + message);
            }
        }

        private void onQuoteAcknowledgement(final FixMessage message) {
            if (message.number(QuoteStatus.FIELD) == QuoteStatus.REMOVED_FROM_MARKET) {
                scheduler.trace().count("protection triggered");
            }
            onExecuted(message.text(QuoteID.FIELD));
        }

        private void onExecutionReport(final FixMessage report, final String id, final String text) {
            final char execType = report.text(ExecType.FIELD).charAt(0);
            if (report.text(MassStatusReqID.FIELD) != null && "NONE".equals(report.text(OrderID.FIELD))) {
                // The account has no open order.
                return;
            }
            if (report.text(OrdStatus.FIELD).charAt(0) == OrdStatus.REJECTED) {
                onRejected(id, text);
                return;
            }
            if (execType == ExecType.ORDER_STATUS) {
                reports.onStatus(report);
            } else {
                reports.onChange(report);
            }
            onExecuted(id);
        }

        /** A message with several independent orders may have been executed in part, so only a named order has failed. */
        private void onBusinessReject(final FixMessage reject, final String text) {
            if (MsgType.REQUEST_FOR_POSITIONS.equals(reject.text(RefMsgType.FIELD))) {
                needsPositions = true;
                subscribeNs = scheduler.nowNs() + RESUBSCRIBE_NS;
            }
            final List<String> ids = requestIds.getOrDefault(reject.number(RefSeqNum.FIELD), List.of());
            final String named = reject.text(BusinessRejectRefID.FIELD);
            onRejected(ids.size() == 1 && unanswered.containsKey(ids.getFirst()) ? ids.getFirst() : named, text);
        }
    }
}
