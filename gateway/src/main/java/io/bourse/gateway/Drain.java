package io.bourse.gateway;

import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.bourse.gateway.transport.tcp.ListeningPort;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Takes a gateway out of service without failing a request or cancelling an order, see docs/operate/maintenance.md. The gateway
 * keeps its session with the cluster until the end. Otherwise the members would take it for lost, and would cancel the orders of
 * its clients after their own time instead of the one that the clients were told.
 */
final class Drain implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Drain.class);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The time for a connection to close after its last response, in which a FIX client confirms its Logout. */
    private static final long CLOSING_MS_MAX = 4_000;
    /** The time for the cancels of the clients that have not come back. It covers an election. */
    private static final long CANCELS_MS_MAX = 5_000;

    private final List<ListeningPort> httpPorts = new ArrayList<>();
    private final List<ListeningPort> sessionPorts = new ArrayList<>();
    private final int drainMs;
    private final ClientSessions clients;
    private final Runnable turnUnready;
    private volatile boolean isClosed;

    /**
     * Prepares a drain.
     *
     * @param drainMs     the time for the load balancer, and then again for each client that is sent away; 0 for no drain
     * @param turnUnready makes the health checks fail
     */
    Drain(final int drainMs, final ClientSessions clients, final Runnable turnUnready) {
        this.drainMs = drainMs;
        this.clients = clients;
        this.turnUnready = turnUnready;
    }

    /** The longest time of a drain with this time for its steps. */
    static long durationMsMax(final int drainMs) {
        return 2L * drainMs + DrainStep.SendAway.RESPONSES_MS_MAX + CLOSING_MS_MAX + CANCELS_MS_MAX;
    }

    /** Adds a port that must accept connections until the load balancer has noticed. Returns its number. */
    int addHttpPort(final ListeningPort port) {
        httpPorts.add(port);
        return port.number();
    }

    /** Adds a port whose clients try another gateway by themselves if it refuses them. Returns its number. */
    int addSessionPort(final ListeningPort port) {
        sessionPorts.add(port);
        return port.number();
    }

    /** Returns when the gateway has nothing left to do for its clients, or is closed. */
    void run() {
        if (drainMs == 0) {
            return;
        }
        LOG.info("the gateway drains: it leaves the load balancer, and sends its clients away within {} ms", drainMs);
        clients.awaitMovesFromNow();
        leave();
        sendAway();
        // Without the cluster, the gateway can neither see a move nor cancel an order.
        await(() -> clients.haveAllMoved() || clients.isCutOff(), drainMs + CANCELS_MS_MAX);
        LOG.info("the gateway has drained");
    }

    /** Ends the waits of a drain that is under way. */
    @Override
    public void close() {
        isClosed = true;
    }

    private void leave() {
        turnUnready.run();
        sessionPorts.forEach(ListeningPort::close);
        tell(new DrainStep.Leave(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(drainMs), drainMs));
        // Also an idle gateway waits, because it cannot know when its load balancer will send the next request.
        await(() -> false, drainMs);
    }

    private void sendAway() {
        httpPorts.forEach(ListeningPort::close);
        tell(new DrainStep.SendAway(drainMs));
        await(() -> areEmpty(sessionPorts) && areEmpty(httpPorts), DrainStep.SendAway.RESPONSES_MS_MAX + CLOSING_MS_MAX);
    }

    private void tell(final DrainStep step) {
        httpPorts.forEach(port -> port.tell(step));
        sessionPorts.forEach(port -> port.tell(step));
    }

    private static boolean areEmpty(final List<ListeningPort> ports) {
        return ports.stream().allMatch(port -> port.connectionCount() == 0);
    }

    private void await(final BooleanSupplier condition, final long limitMs) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        while (!isClosed && !condition.getAsBoolean() && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
