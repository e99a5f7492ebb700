package io.bourse.simulator.client;

import io.bourse.client.trading.Query;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.schema.MarginAction;
import io.bourse.schema.ResultCode;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.trading.BookDepth;
import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.OpenOrderDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.SessionCode;
import io.bourse.wire.LabelFields;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A market maker that uses the real Java client of the binary protocol. */
public final class BinaryClient extends ModelClient {
    private static final long RESPONSE_NS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final int FIRST_SESSION_CODE = 1_000;

    private final NavigableMap<Long, Pending> pending = new TreeMap<>();
    private final BookDepth depth;
    private TradingClient client;
    private long loggedOnNs;
    private long queriedNs;
    private boolean isQuerying;
    private boolean needsPositions;
    /** Whether its quote set accepts no quotes, as far as it was told. A set begins that way. */
    private boolean isProtectionTriggered = true;

    /** A request without an outcome. The target is the existing order that it concerns, and may be null. */
    private record Pending(Request request, long sentNs, List<Attempts.Attempt> attempts, Facts target) {
    }

    /** Creates a client that follows the books by price levels or order by order. */
    public BinaryClient(final String name, final Customer customer, final Surroundings world, final BookDepth depth) {
        super(name, customer, world, Market.values());
        this.depth = depth;
    }

    @Override
    public void start() {
        host.threads().start(this::run);
    }

    @Override
    Optional<String> unfinished() {
        if (client == null || !client.isLoggedOn()) {
            return Optional.of("is not logged on");
        }
        if (isQuerying) {
            return Optional.of("has no response to its query");
        }
        return pending.values().stream().findFirst().map(first -> "has no outcome of " + first.request);
    }

    private void run() {
        final List<String> gateways = new ArrayList<>();
        world.httpPorts().forEach(port -> gateways.add("127.0.0.1:" + (port + Surroundings.BINARY_OFFSET)));
        Collections.shuffle(gateways, scheduler.random());
        client = new TradingClient(new TradingClientConfiguration(gateways, customer.apiKey(), customer.apiSecret(), 1, 1));
        Stream.of(Market.values()).forEach(market -> client.subscribe(market.id(), depth));
        final TradingListener listener = new Listener();
        while (!client.isClosed()) {
            if (client.isLoggedOn()) {
                dueRequest().ifPresent(this::send);
            } else if (world.calm().isPlanned()) {
                witness.fail("cannot send requests during a drain");
            }
            if (needsPositions && !isQuerying) {
                needsPositions = false;
                isQuerying = true;
                view.onPosition(0);
                client.query(Query.POSITIONS);
            }
            if (client.poll(listener) == 0) {
                checkDelays();
                idle();
            }
        }
        witness.fail("has stopped for good");
    }

    private void checkDelays() {
        drains.checkKept();
        if (client.isLoggedOn()) {
            witness.checkReportsArrive(loggedOnNs);
            pending.values().stream().findFirst().ifPresent(first ->
                witness.checkResponseArrives(first.request.toString(), Math.max(first.sentNs, loggedOnNs), RESPONSE_NS_MAX));
        }
    }

    private void send(final Request request) {
        if (request instanceof Request.Status || request instanceof Request.Review) {
            queriedNs = isQuerying ? queriedNs : scheduler.nowNs();
            if (!isQuerying) {
                client.query(request instanceof Request.Status ? Query.OPEN_ORDERS : Query.PROTECTION);
            }
            isQuerying = true;
            return;
        }
        final long deadlineMs = optionalDeadlineMs();
        BinaryRequests.prepare(client, request, deadlineMs == Attempts.NO_DEADLINE ? 0 :
            TimeUnit.MILLISECONDS.toNanos(deadlineMs));
        final long number = client.send();
        if (number < 0) {
            return;
        }
        switch (request) {
            case Request.Enter it -> expect(number, it, List.of(entry(it.order(), deadlineMs)), null);
            case Request.Replace it -> expect(number, it, List.of(entry(it.order(), deadlineMs)), it.original());
            case Request.EnterList it ->
                expect(number, it, it.orders().stream().map(each -> entry(each, deadlineMs)).toList(), null);
            case Request.Cancel it -> expect(number, it, List.of(cancellation(it.order(), deadlineMs)), it.order());
            case Request.Amend it -> expect(number, it, deadlineMs);
            case Request.AmendBatch it ->
                IntStream.range(0, it.amends().size()).forEach(i -> expect(number + i, it.amends().get(i), deadlineMs));
            case Request.EnterBatch it -> IntStream.range(0, it.orders().size())
                .forEach(i -> expect(number + i, it, List.of(entry(it.orders().get(i), deadlineMs)), null));
            case Request.CancelBatch it -> IntStream.range(0, it.orders().size())
                .forEach(i -> expect(number + i, it, List.of(cancellation(it.orders().get(i), deadlineMs)), it.orders().get(i)));
            default -> expect(number, request, List.of(), null);
        }
    }

    private void expect(final long number, final Request.Amend amend, final long deadlineMs) {
        expect(number, amend, List.of(amendment(amend.order(), amend.terms(), deadlineMs)), amend.order());
    }

    private void expect(final long number, final Request request, final List<Attempts.Attempt> attempts, final Facts target) {
        pending.put(number, new Pending(request, scheduler.nowNs(), attempts, target));
    }

    private void onOutcome(final long number, final String code) {
        final Pending request = pending.remove(number);
        if (request == null) {
            witness.fail("has received a second outcome of request " + number + ": " + code);
            return;
        }
        if (ResultCode.QUOTE_SET_DISABLED.name().equals(code) && !isProtectionTriggered) {
            witness.fail("has a disabled quote set, but was not told that its protection was triggered");
        }
        if (ResultCode.OK.name().equals(code)) {
            isProtectionTriggered &= !(request.request instanceof Request.Protect);
            request.attempts.forEach(Attempts.Attempt::onSucceeded);
            if (request.request instanceof Request.Margin it && it.action() == MarginAction.TRANSFER) {
                view.onTransfer(it.value(), true);
            }
            return;
        }
        witness.onRejected(code);
        request.attempts.forEach(attempt -> attempt.onFailed(code));
        if (ResultCode.UNKNOWN_ORDER.name().equals(code) && request.target != null) {
            witness.onNotOpen(request.target, request.sentNs);
        }
    }

    static String codeName(final int code) {
        return code >= FIRST_SESSION_CODE ? SessionCode.get(code).name() : ResultCode.get(code).name();
    }

    private final class Listener extends BinaryReports {
        Listener() {
            super(view, witness, depth);
        }

        @Override
        public void onLoggedOn(final LogonAckDecoder response) {
            loggedOnNs = scheduler.nowNs();
            needsPositions = true;
            witness.note("is logged on after request " + response.lastRequest() + ", at report " + response.nextReport());
        }

        @Override
        public void onDisconnected(final int code, final String reason) {
            witness.note("is disconnected: " + reason);
        }

        @Override
        public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
            super.onRequestDone(report, isOwn);
            if (isOwn) {
                onOutcome(report.request(), codeName(report.code()));
            }
        }

        @Override
        public void onProtectionTriggered(final int quoteSetId) {
            scheduler.trace().count("protection triggered");
            isProtectionTriggered = true;
        }

        @Override
        public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
            onOutcome(request, code == 0 ? "LOST_WITH_A_CONNECTION" : codeName(code));
        }

        @Override
        public void onOpenOrder(final OpenOrderDecoder order) {
            witness.onOrder(facts(order.orderId(), order.instrumentId(), order.side()).with(Fact.PRICE, order.price())
                .with(Fact.CLIENT_ORDER_ID, text(order.clientOrderId())).with(Fact.QUANTITY, order.quantity())
                .with(Fact.REMAINING, order.remaining()).with(Fact.EXECUTED, order.executed())
                .with(Fact.LIST_ID, order.orderListId())
                .with(Fact.LABELS, LabelFields.OPEN_ORDER.read(order.buffer(), order.offset(), order.actingVersion())),
                queriedNs);
        }

        @Override
        public void onQueryDone(final Query query, final QueryDoneDecoder response) {
            isQuerying = false;
            needsPositions |= query == Query.POSITIONS && response.code() != 0;
        }
    }
}
