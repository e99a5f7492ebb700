package io.bourse.simulator.cluster;

import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * One direction of a stream between a process and a member. Messages arrive in order. Aeron sends again what a short cut has
 * lost, so that arrives late. After a long cut the stream has ended.
 */
final class Link {
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRANSMIT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ArrayDeque<InTransit> inTransit = new ArrayDeque<>();
    private final Transport transport;
    private final Scheduler scheduler;
    private boolean hasEnded;

    private record InTransit(long dueNs, Runnable arrival) {
    }

    Link(final Transport transport) {
        this.transport = transport;
        scheduler = transport.scheduler();
    }

    void send(final Runnable arrival) {
        send(0, arrival);
    }

    void send(final long extraDelayNs, final Runnable arrival) {
        if (hasEnded) {
            return;
        }
        final long delayNs = extraDelayNs + Network.latencyNs(scheduler);
        inTransit.addLast(new InTransit(scheduler.nowNs() + delayNs, arrival));
        if (inTransit.size() == 1) {
            scheduler.after(delayNs, this::deliver);
        }
    }

    private void deliver() {
        if (transport.cutForNs() > LIVENESS_TIMEOUT_NS || transport.isCut() && transport.isKilled()) {
            hasEnded = true;
            inTransit.clear();
        } else if (transport.isCut()) {
            scheduler.after(RETRANSMIT_NS, this::deliver);
        } else {
            final InTransit first = inTransit.removeFirst();
            if (!inTransit.isEmpty()) {
                scheduler.after(inTransit.getFirst().dueNs - scheduler.nowNs(), this::deliver);
            }
            first.arrival.run();
        }
    }
}
