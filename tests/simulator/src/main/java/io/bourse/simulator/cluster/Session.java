package io.bourse.simulator.cluster;

import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.LogSession;
import io.bourse.schema.LivePacketDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;

/** A session with the simulated log, as its client sees it. */
final class Session implements LogSession {
    private static final long NOT_OPEN = -1;
    /** Messages that wait for a client which does not poll. The leader drops further ones. */
    private static final int EGRESS_MAX = 1_000;
    private static final int POLL_LIMIT = 10;

    private final ArrayDeque<Runnable> arrived = new ArrayDeque<>();
    private final Transport transport;
    private final ReplicatedLog log;
    private final EgressListener listener;
    private final Link ingress;
    private final Link egress;
    private final long connectDeadlineNs;
    private long id = NOT_OPEN;
    private Leader leader;
    private boolean wasCommitted;
    private boolean isClosed;

    Session(
        final Transport transport, final ReplicatedLog log, final String principal, final EgressListener listener,
        final long timeoutNs) {
        this.transport = transport;
        this.log = log;
        this.listener = listener;
        ingress = new Link(transport);
        egress = new Link(transport);
        connectDeadlineNs = transport.scheduler().nowNs() + timeoutNs;
        ingress.send(() -> log.onConnect(this, principal));
    }

    @Override
    public boolean pollConnect() {
        if (id == NOT_OPEN && transport.scheduler().nowNs() > connectDeadlineNs) {
            throw new IllegalStateException("timed out connecting to the cluster");
        }
        return id != NOT_OPEN;
    }

    @Override
    public boolean isAwaitingLeader() {
        return id == NOT_OPEN;
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public Leader leader() {
        return leader;
    }

    @Override
    public int pollEgress() {
        int count = 0;
        while (count < POLL_LIMIT && !arrived.isEmpty()) {
            arrived.removeFirst().run();
            count++;
        }
        return count;
    }

    @Override
    public boolean offer(final DirectBuffer message, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        message.getBytes(offset, bytes);
        transport.countStep();
        send(bytes);
        return true;
    }

    @Override
    public void keepAlive() {
        send(null);
    }

    @Override
    public void close() {
        if (!isClosed && id != NOT_OPEN) {
            final long termId = leader.leadershipTermId();
            ingress.send(() -> log.onClose(id, termId));
        }
        isClosed = true;
    }

    // ---- called by the log

    boolean wasCommitted() {
        return wasCommitted;
    }

    void onOpened(final long sessionId, final int leaderId, final long termId) {
        wasCommitted = true;
        egress.send(() -> {
            id = sessionId;
            leader = new Leader(leaderId, termId);
            transport.signal();
        });
    }

    void onNewLeader(final int leaderId, final long termId) {
        deliver(() -> {
            leader = new Leader(leaderId, termId);
            listener.onNewLeader(id, termId, leaderId, "");
        });
    }

    void onClosedByCluster() {
        deliver(() -> {
            isClosed = true;
            listener.onSessionEvent(0, id, leader.leadershipTermId(), leader.memberId(), EventCode.CLOSED, "TIMEOUT");
        });
    }

    void onEgress(final byte[] message, final long timeNs) {
        final boolean isLive = EventFrame.templateId(new UnsafeBuffer(message), 0) == LivePacketDecoder.TEMPLATE_ID;
        if (isLive && transport.losesLivePacket()) {
            return;
        }
        if (arrived.size() < EGRESS_MAX) {
            deliver(() -> listener.onMessage(id, timeNs, new UnsafeBuffer(message), 0, message.length, null));
        }
    }

    private void send(final byte[] message) {
        final long termId = leader.leadershipTermId();
        ingress.send(() -> log.onIngress(id, termId, message));
    }

    private void deliver(final Runnable onPoll) {
        if (!isClosed) {
            egress.send(() -> {
                arrived.addLast(onPoll);
                transport.signal();
            });
        }
    }
}
