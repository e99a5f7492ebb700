package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.Query;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.system.Attempt.Outcome;
import io.bourse.system.Observed.StoredTrade;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.OpenOrderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A user who trades SOL_USDC through the binary protocol, at whichever gateway answers, with many pending orders, cancels
 * and replacements. The protocol leaves no outcome unknown: each request was executed or not, and the reported fills must
 * equal the stored ones.
 */
final class BinaryTrader extends ChaosTrader implements TradingListener {
    /** A pending request: a new order, the cancel of an old one, or a replacement. */
    private record Sent(long clientOrderId, boolean isBuy, long price, long quantity, boolean rests, Attempt old, long sentNs) {
    }

    private static final int IN_FLIGHT_MAX = 256;
    /** Maximum number of open orders. The limit of an account is 200. */
    private static final int OPEN_MAX = 100;
    /** Maximum backlog of the schedule. After an outage the trader continues at its normal rate and skips the missed requests. */
    private static final long LATE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Duration LAST_RESPONSES = Duration.ofSeconds(30);

    private final int instrumentId;
    private final TradingClient client;
    private final Map<Long, Sent> sent = new HashMap<>();
    private final Set<String> fills = new HashSet<>();
    /** Open quantity by order id, according to the reports and according to the last query. */
    private final Map<Long, Long> reportedOrders = new HashMap<>();
    private final Map<Long, Long> queriedOrders = new HashMap<>();
    private long nextClientOrderId;
    /** Number of the newest report when the last query was answered; -1 while the query is pending. */
    private long queriedReport;

    /**
     * Creates a trader. It logs on when it runs.
     *
     * @param user     REST client of the same user
     * @param gateways addresses of the binary protocol
     */
    BinaryTrader(
        final RestClient user, final List<String> gateways, final long accountId, final int instrumentId, final long seed,
        final int requestsPerSecond, final Progress progress) {
        super(user, accountId, seed, requestsPerSecond, progress);
        this.instrumentId = instrumentId;
        // Ids are unique among all traders, so that a violation report identifies the right order.
        this.nextClientOrderId = accountId * 1_000_000_000 + 1;
        this.client = new TradingClient(new TradingClientConfiguration(gateways, user.apiKey(), user.apiSecret(), 1, 1));
    }

    @Override
    public void run() {
        long dueNs = System.nanoTime();
        while (isRunning && !client.isClosed()) {
            client.poll(this);
            final long nowNs = System.nanoTime();
            if (dueNs - nowNs <= 0) {
                dueNs = Math.max(dueNs + pauseNs, nowNs - LATE_MAX_NS);
                if (client.isLoggedOn() && sent.size() < IN_FLIGHT_MAX) {
                    step();
                }
            } else {
                Await.pause(Math.min(dueNs - nowNs, POLL_NS));
            }
        }
        final long deadlineNs = System.nanoTime() + LAST_RESPONSES.toNanos();
        while (!sent.isEmpty() && !isAbandoned && System.nanoTime() - deadlineNs < 0) {
            client.poll(this);
            Await.pause(POLL_NS);
        }
        if (!sent.isEmpty()) {
            complaints.add("account " + accountId + " received no outcome for requests " + sent.keySet());
            List.copyOf(sent.keySet()).forEach(request -> onResponse(request, Outcome.UNKNOWN, 0, 0, "no answer"));
        }
    }

    /** Reads the remaining reports first, because orders of this trader may have been filled after it stopped. */
    @Override
    public List<String> differences(final List<StoredTrade> trades) {
        queriedReport = -1;
        client.query(Query.OPEN_ORDERS);
        Await.until("the last reports of account " + accountId, LAST_RESPONSES, () -> {
            client.poll(this);
            return queriedReport >= 0 && client.nextReport() > queriedReport;
        });
        client.close();
        final Set<String> stored = new HashSet<>();
        for (final StoredTrade trade : trades) {
            if (trade.makerAccountId() == accountId) {
                stored.add(fill(trade, trade.makerOrderId(), trade.makerFee()));
            }
            if (trade.takerAccountId() == accountId) {
                stored.add(fill(trade, trade.takerOrderId(), trade.takerFee()));
            }
        }
        final List<String> differences = new ArrayList<>();
        stored.stream().filter(fill -> !fills.contains(fill)).forEach(fill ->
            differences.add("I17 account " + accountId + " received no report of " + fill));
        fills.stream().filter(fill -> !stored.contains(fill)).forEach(fill ->
            differences.add("I17 account " + accountId + " received a report of " + fill + ", which is not stored"));
        if (client.nextReport() != queriedReport + 1 || !reportedOrders.equals(queriedOrders)) {
            differences.add("I17 account " + accountId + " has " + reportedOrders + " after report " + (client.nextReport() - 1) +
                ", the engine " + queriedOrders + " after report " + queriedReport);
        }
        return differences;
    }

    private static String fill(final StoredTrade trade, final long orderId, final long fee) {
        return fill(trade.tradeId(), orderId, trade.priceTicks(), trade.quantityLots(), fee);
    }

    private static String fill(
        final long tradeId, final long orderId, final long price, final long quantity, final long fee) {
        return "trade " + tradeId + " of orderId=" + orderId + ", " + quantity + " at " + price + ", fee " + fee;
    }

    // ---- requests

    private void step() {
        final int dice = random.nextInt(100);
        final boolean endsOne = dice < 33 && !open.isEmpty() || open.size() >= OPEN_MAX;
        final Attempt old = endsOne ? open.get(random.nextInt(open.size())) : null;
        final boolean isBuy = old == null ? random.nextBoolean() : old.isBuy();
        final boolean isImmediate = old == null && random.nextInt(5) == 0;
        final long price = nextPriceTicks(isBuy);
        final long quantity = nextLots();
        final boolean isCancel = old != null && dice < 25;
        if (old == null) {
            client.newOrder().clientOrderId(nextClientOrderId).instrumentId(instrumentId).side(isBuy ? Side.BUY : Side.SELL)
                .price(price).quantity(quantity).timeInForce(isImmediate ? TimeInForce.IOC : TimeInForce.GTC);
        } else if (isCancel) {
            client.cancelOrder().orderId(old.orderId());
        } else {
            client.replaceOrder().originalOrderId(old.orderId()).clientOrderId(nextClientOrderId).price(price).quantity(quantity);
        }
        final long sentNs = System.nanoTime();
        final long request = client.send();
        if (request > 0) {
            open.remove(old);
            sent.put(request,
                new Sent(isCancel ? 0 : nextClientOrderId++, isBuy, price, quantity, !isImmediate, old, sentNs));
        }
    }

    // ---- reports

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        onResponse(report.request(), report.code() == 0 ? Outcome.ACKNOWLEDGED : Outcome.REJECTED, report.orderId(),
            report.executed(), "code " + report.code());
    }

    @Override
    public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
        onResponse(request, Outcome.REJECTED, 0, 0, "not executed, code " + code);
    }

    private void onResponse(
        final long request, final Outcome outcome, final long orderId, final long executed, final String response) {
        final Sent what = sent.remove(request);
        if (what == null) {
            complaints.add("account " + accountId + " received a report of request " + request + " twice: " + response);
            return;
        }
        if (what.old != null) {
            onCancel(what.old, outcome, what.sentNs, response);
        }
        if (what.clientOrderId != 0) {
            final boolean isTaken = outcome == Outcome.ACKNOWLEDGED;
            onOrder(new Attempt(accountId, Long.toString(what.clientOrderId), what.isBuy, what.price, what.quantity, outcome,
                isTaken ? orderId : 0, isTaken ? executed : 0, what.sentNs, System.nanoTime(), response), what.rests);
        }
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder report) {
        reportedOrders.put(report.orderId(), report.quantity());
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder report) {
        reportedOrders.remove(report.orderId());
    }

    @Override
    public void onOpenOrder(final OpenOrderDecoder order) {
        queriedOrders.put(order.orderId(), order.remaining());
    }

    @Override
    public void onFill(final FillDecoder report) {
        reportedOrders.merge(report.orderId(), -report.quantity(), Long::sum);
        reportedOrders.remove(report.orderId(), 0L);
        final String fill = fill(report.tradeId(), report.orderId(), report.price(), report.quantity(), report.fee());
        if (!fills.add(fill)) {
            complaints.add("I17 account " + accountId + " received two reports of " + fill);
        }
    }

    @Override
    public void onQueryDone(final Query query, final QueryDoneDecoder response) {
        if (response.code() == 0) {
            queriedReport = response.newestReport();
        } else {
            client.query(query);
        }
    }

    @Override
    public void onDisconnected(final int code, final String reason) {
        if (client.isClosed()) {
            complaints.add("account " + accountId + " is locked out: " + reason);
        }
    }
}
