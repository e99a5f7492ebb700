package io.bourse.gateway.trading.orders;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.persistence.query.StoredOrders;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits until PostgreSQL contains what the engine has already confirmed. */
public final class ReadYourWrites {
    /** After this wait, the request is rejected as stale. */
    static final long WAIT_MS = 2_000;

    private static final long POLL_NS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long POLL_NS_MAX = TimeUnit.MILLISECONDS.toNanos(40);

    private final ClusterRequests cluster;
    private final Registry registry;
    private final StoredOrders storedOrders;

    public ReadYourWrites(final ClusterRequests cluster, final Registry registry, final StoredOrders storedOrders) {
        this.cluster = cluster;
        this.registry = registry;
        this.storedOrders = storedOrders;
    }

    /** Blocks until PostgreSQL contains everything that the engine has done for the account so far. */
    public void awaitAccount(final long accountId) {
        // This query only serves to get the event sequence of the engine.
        final OrderPage page = cluster.openOrders(accountId, 0, Long.MAX_VALUE - 1).join();
        RequestErrors.requireOk(page.code());
        await(storedOrders, page.eventSequence());
    }

    /** Blocks until PostgreSQL contains everything that the members have done so far. */
    public void awaitAll() {
        await(storedOrders, registry.eventSequence());
    }

    /** Blocks until PostgreSQL contains an event. */
    public static void await(final StoredOrders orders, final long eventSequence) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MS);
        long pollNs = POLL_NS_MIN;
        while (orders.appliedEventSequence() < eventSequence) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw stale();
            }
            LockSupport.parkNanos(pollNs);
            pollNs = Math.min(2 * pollNs, POLL_NS_MAX);
        }
    }

    public static RequestError stale() {
        return ServerCode.STALE.error("PostgreSQL is behind the engine at this moment.");
    }
}
