package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.system.Attempt.Outcome;
import tools.jackson.databind.JsonNode;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A user who trades SOL_USDC around a fixed price, one request at a time, and records the responses. With several gateways it
 * switches to the next one if a gateway does not answer. It retries only requests for which the exchange guarantees
 * idempotency: orders far from the market, which stay open, with the same client order id.
 */
final class Trader extends ChaosTrader {
    private static final String MARKET = "SOL_USDC";
    private static final int FAR_TICKS = 40;
    private static final int TICK_DECIMALS = 2;
    private static final int LOT_DECIMALS = 3;
    private static final int FAR_ORDERS_MAX = 200;

    private final List<RestClient> gateways;
    private final String name;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private int gateway;
    private int farCount;
    private int orderCount;
    private volatile RuntimeException failure;

    /** @param gateways clients of the same user, one per gateway */
    Trader(
        final List<RestClient> gateways, final String name, final long accountId, final long seed, final int requestsPerSecond,
        final Progress progress) {
        super(gateways.getFirst(), accountId, seed, requestsPerSecond, progress);
        this.gateways = List.copyOf(gateways);
        this.name = name;
        this.gateway = (int) Math.floorMod(seed, (long) gateways.size());
    }

    @Override
    public void run() {
        try {
            while (isRunning) {
                final long startNs = System.nanoTime();
                step();
                Await.pause(Math.max(1, pauseNs - (System.nanoTime() - startNs)));
            }
        } catch (final RuntimeException ex) {
            failure = ex;
        }
    }

    @Override
    public List<Attempt> orders() {
        if (failure != null) {
            throw new IllegalStateException("trader " + name + " failed", failure);
        }
        return orders;
    }

    private void step() {
        final int dice = random.nextInt(100);
        if (dice < 22 && !open.isEmpty()) {
            cancelOne();
        } else if (dice < 28 && !open.isEmpty()) {
            // The trader replaces an order by a cancel and a new order.
            cancelOne();
            enterOne();
        } else if (dice < 32 && gateways.size() > 1 && farCount < FAR_ORDERS_MAX) {
            enterTwice();
        } else if (dice < 38) {
            readAside(dice < 35 && !open.isEmpty() ? open.get(random.nextInt(open.size())) : null);
        } else {
            enterOne();
        }
    }

    private void enterOne() {
        final boolean isBuy = random.nextBoolean();
        final Map<String, Object> order = order(isBuy, nextPriceTicks(isBuy));
        if (random.nextInt(5) == 0) {
            order.put("time_in_force", "IOC");
        }
        final long sentNs = System.nanoTime();
        final Response response = ask(client -> client.post("/api/v1/order", order));
        onOrder(attempt(order, response, sentNs), !order.containsKey("time_in_force"));
    }

    /** Sends the same order to two gateways at the same time, like an impatient user. One of them must be rejected. */
    private void enterTwice() {
        farCount++;
        final boolean isBuy = random.nextBoolean();
        final Map<String, Object> order = order(isBuy, MIDDLE_TICKS + (isBuy ? -FAR_TICKS : FAR_TICKS));
        final RestClient other = gateways.get((gateway + 1) % gateways.size());
        final long sentNs = System.nanoTime();
        // The common pool has one thread on two cores: a gateway that does not answer would block all traders.
        final CompletableFuture<Response> second =
            CompletableFuture.supplyAsync(() -> responseOf(() -> other.post("/api/v1/order", order)), Thread::startVirtualThread);
        final Response response = ask(client -> client.post("/api/v1/order", order));
        final List<Attempt> attempts = List.of(attempt(order, response, sentNs), attempt(order, second.join(), sentNs));
        final List<Attempt> taken =
            attempts.stream().filter(attempt -> attempt.outcome() == Outcome.ACKNOWLEDGED).toList();
        final List<Attempt> unknown = attempts.stream().filter(attempt -> attempt.outcome() == Outcome.UNKNOWN).toList();
        taken.forEach(attempt -> progress.onAcknowledged(accountId, sentNs, attempt.answeredNs()));
        if (!taken.isEmpty()) {
            orders.addAll(taken);
        } else {
            orders.add(unknown.isEmpty() ? attempts.getFirst() : unknown.getFirst());
        }
        if (taken.size() == 1 && unknown.isEmpty()) {
            open.add(taken.getFirst());
        }
    }

    private Map<String, Object> order(final boolean isBuy, final long priceTicks) {
        return new HashMap<>(Map.of(
            "market", MARKET, "side", isBuy ? "BUY" : "SELL", "price", Scaled.text(priceTicks, TICK_DECIMALS),
            "quantity", Scaled.text(nextLots(), LOT_DECIMALS),
            "client_order_id", name + "-" + orderCount++));
    }

    private Attempt attempt(final Map<String, Object> order, final Response response, final long sentNs) {
        final long nowNs = System.nanoTime();
        final Outcome outcome = outcome(response);
        final boolean isTaken = outcome == Outcome.ACKNOWLEDGED;
        return new Attempt(accountId, order.get("client_order_id").toString(), "BUY".equals(order.get("side")),
            Scaled.units(order.get("price").toString(), TICK_DECIMALS),
            Scaled.units(order.get("quantity").toString(), LOT_DECIMALS), outcome,
            isTaken ? response.json().path("order_id").asLong() : 0,
            isTaken ? Scaled.units(response.json().path("executed_quantity").asString("0"), LOT_DECIMALS) : 0,
            sentNs, nowNs, response.toString());
    }

    private void cancelOne() {
        final Attempt order = open.remove(random.nextInt(open.size()));
        final long sentNs = System.nanoTime();
        final Response response = ask(client -> client.delete("/api/v1/order?order_id=" + order.orderId()));
        onCancel(order, outcome(response), sentNs, response.toString());
    }

    /**
     * Reads in the background while orders continue: completed orders are read from the database, which may be slower than
     * trading.
     */
    private void readAside(final Attempt order) {
        if (isReading.compareAndSet(false, true)) {
            final RestClient client = gateways.get(gateway);
            Thread.ofVirtual().start(() -> {
                try {
                    if (order == null) {
                        readBalances(client);
                    } else {
                        lookUp(client, order);
                    }
                } finally {
                    isReading.set(false);
                }
            });
        }
    }

    /** An acknowledged order must be visible to its owner from then on, whether it is open or completed. */
    private void lookUp(final RestClient client, final Attempt order) {
        final Response response = responseOf(() -> client.get("/api/v1/order?order_id=" + order.orderId()));
        if (response.status() == 404) {
            complaints.add("acknowledged and then not found: " + order + ": " + response);
        } else if (response.isOk() && !order.clientOrderId().equals(response.text("client_order_id"))) {
            complaints.add("asked for order " + order + ", got " + response);
        }
    }

    private void readBalances(final RestClient client) {
        final Response response = responseOf(() -> client.get("/api/v1/user/balances"));
        if (response.isOk()) {
            for (final JsonNode balance : response.json()) {
                if (new BigDecimal(balance.path("available").asString()).signum() < 0 ||
                    new BigDecimal(balance.path("locked").asString()).signum() < 0) {
                    complaints.add("negative balance of account " + accountId + ": " + balance);
                }
            }
        }
    }

    private Response ask(final Function<RestClient, Response> request) {
        final RestClient client = gateways.get(gateway);
        final Response response = responseOf(() -> request.apply(client));
        if (response.status() == 0 || response.status() == 503) {
            gateway = (gateway + 1) % gateways.size();
        }
        return response;
    }

    static Response responseOf(final Supplier<Response> request) {
        try {
            return request.get();
        } catch (final UncheckedIOException ex) {
            // Without a response the outcome is unknown.
            return new Response(0, null, ex.getMessage(), RestClient.JSON.missingNode());
        }
    }

    private static Outcome outcome(final Response response) {
        if (response.isOk()) {
            return Outcome.ACKNOWLEDGED;
        }
        // BUSY and NO_LEADER guarantee that nothing was sent to the cluster. The checker verifies this.
        final boolean isPromisedUndone = response.text("code").equals("BUSY") || response.text("code").equals("NO_LEADER");
        return response.status() / 100 == 4 || isPromisedUndone ? Outcome.REJECTED : Outcome.UNKNOWN;
    }
}
