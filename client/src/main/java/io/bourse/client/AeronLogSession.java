package io.bourse.client;

import io.aeron.cluster.client.AeronCluster;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** A session with Aeron Cluster. */
final class AeronLogSession implements LogSession {
    private AeronCluster.AsyncConnect attempt;
    private AeronCluster session;

    AeronLogSession(final AeronCluster.Context context) {
        attempt = AeronCluster.asyncConnect(context);
    }

    @Override
    public boolean pollConnect() {
        session = attempt.poll();
        if (session == null) {
            return false;
        }
        attempt = null;
        return true;
    }

    @Override
    public boolean isAwaitingLeader() {
        return attempt != null && attempt.state() == AeronCluster.AsyncConnect.State.POLL_RESPONSE;
    }

    @Override
    public boolean isClosed() {
        return session.isClosed();
    }

    @Override
    public ClusterOperator.Leader leader() {
        return new ClusterOperator.Leader(session.leaderMemberId(), session.leadershipTermId());
    }

    @Override
    public int pollEgress() {
        return session.pollEgress();
    }

    @Override
    public boolean offer(final DirectBuffer message, final int offset, final int length) {
        return session.offer(message, offset, length) > 0;
    }

    @Override
    public void keepAlive() {
        session.sendKeepAlive();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(attempt, session);
    }
}
