package io.bourse.node.campaign;

import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.MemberProcesses;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.TestMarket;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;

/** Trades through the cluster client of a gateway. Each order must be accepted, with the next order id. */
final class Trader implements AutoCloseable {
    private static final int IN_FLIGHT_MAX = 50;
    private static final long PRICE_TICKS = 100;

    private final AeronConnection aeron;
    private final ClusterAgent agent;
    private TestMarket market;
    private long sentCount;
    private volatile long acknowledgedCount;
    private volatile long newestSentMs;
    private volatile String failure;

    Trader(final MemberProcesses members) {
        aeron = AeronConnection.connect(null, members.endpoints());
        agent = new ClusterAgent(
            new ClusterAgentConfiguration(1, members.key(1), members.endpoints(), aeron, TimeUnit.SECONDS.toNanos(120)));
        agent.start();
    }

    void openMarket() {
        MemberProcesses.await("the first leader", agent.requests()::isConnected);
        market = new TestMarket(agent.requests());
    }

    /** Sends an order unless too many are waiting. */
    void poll() {
        if (failure != null) {
            throw new AssertionError(failure);
        }
        if (sentCount - acknowledgedCount < IN_FLIGHT_MAX) {
            final long orderId = ++sentCount;
            final long sentMs = System.currentTimeMillis();
            (orderId % 2 == 0 ? market.buy(PRICE_TICKS, 1, "") : market.sell(PRICE_TICKS, 1, ""))
                .whenComplete((outcome, error) -> onResponse(orderId, sentMs, outcome, error));
        }
    }

    long acknowledgedCount() {
        return acknowledgedCount;
    }

    /** Whether an order has been acknowledged that was sent after this time. */
    boolean hasTradedSince(final long timeMs) {
        return newestSentMs > timeMs;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(agent, aeron);
    }

    private synchronized void onResponse(final long orderId, final long sentMs, final Outcome outcome, final Throwable error) {
        if (failure == null && (error != null || !outcome.isOk() || outcome.subjectId() != orderId)) {
            failure = "order " + orderId + " has ended with " + (error == null ? outcome : error);
        }
        newestSentMs = Math.max(newestSentMs, sentMs);
        acknowledgedCount++;
    }
}
