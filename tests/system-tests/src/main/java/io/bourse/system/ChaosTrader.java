package io.bourse.system;

import io.bourse.client.rest.RestClient;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A user who trades SOL_USDC around a fixed price until it is stopped, and records all responses. */
abstract class ChaosTrader implements Runnable {
    static final long MIDDLE_TICKS = 10_000;

    private static final int PRICE_REACH_TICKS = 12;
    private static final int MAX_LOTS = 2_000;

    /** Other threads may read the orders and cancels after the end. */
    final List<Attempt> orders = new ArrayList<>();
    final List<Attempt> cancels = new ArrayList<>();
    final List<Attempt> open = new ArrayList<>();
    /** Observations that are wrong regardless of the faults. */
    final List<String> complaints = new CopyOnWriteArrayList<>();
    final RestClient user;
    final long accountId;
    final Random random;
    final long pauseNs;
    final Progress progress;
    volatile boolean isRunning = true;
    volatile boolean isAbandoned;

    ChaosTrader(
        final RestClient user, final long accountId, final long seed, final int requestsPerSecond, final Progress progress) {
        this.user = user;
        this.accountId = accountId;
        this.progress = progress;
        random = new Random(seed);
        pauseNs = TimeUnit.SECONDS.toNanos(1) / requestsPerSecond;
    }

    /** Stops sending requests. {@link #run} returns when every request is answered or has timed out. */
    void stop() {
        isRunning = false;
    }

    /** Like {@link #stop}, but does not wait for the responses that are missing. */
    void abandon() {
        isAbandoned = true;
        stop();
    }

    List<Attempt> orders() {
        return orders;
    }

    /** Differences between the trades reported to this trader and the stored ones. The exchange must be idle. */
    List<String> differences(final List<Observed.StoredTrade> trades) {
        return List.of();
    }

    long nextPriceTicks(final boolean isBuy) {
        return MIDDLE_TICKS + (isBuy ? 1 : -1) * random.nextInt(-PRICE_REACH_TICKS, PRICE_REACH_TICKS / 3);
    }

    long nextLots() {
        return 100 + random.nextInt(MAX_LOTS);
    }

    void onOrder(final Attempt order, final boolean mayRest) {
        orders.add(order);
        if (order.outcome() == Attempt.Outcome.ACKNOWLEDGED) {
            progress.onAcknowledged(accountId, order.sentNs(), order.answeredNs());
            if (mayRest && order.executedLots() < order.quantityLots()) {
                open.add(order);
            }
        }
    }

    void onCancel(final Attempt order, final Attempt.Outcome outcome, final long sentNs, final String response) {
        cancels.add(new Attempt(accountId, order.clientOrderId(), order.isBuy(), order.priceTicks(), order.quantityLots(),
            outcome, order.orderId(), 0, sentNs, System.nanoTime(), response));
    }
}
