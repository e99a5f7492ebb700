package io.bourse.client.cluster;

import io.aeron.cluster.client.EgressListener;
import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.ClusterTransport;
import io.bourse.client.LogSession;
import io.bourse.wire.MessageBatch;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The session with the cluster and the attempt to open a new one. Both may be active at the same time: after a change of
 * leader, the new leader may resume the old session before the attempt succeeds. The first one to succeed is used.
 */
final class ClusterConnection implements AutoCloseable {
    /**
     * Timeout of a connection attempt and of the blocking steps of a change of leader, in ns. Connection requests that are
     * sent while there is no leader are never answered, so this is also the longest delay after a leader is elected.
     */
    private static final long ATTEMPT_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_000);
    /** Longer timeout for a cluster that is too loaded to answer within {@link #ATTEMPT_TIMEOUT_NS}, in ns. */
    private static final long PATIENT_ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(4);
    /** One in this many unanswered attempts uses the longer timeout. */
    private static final int ATTEMPTS_PER_PATIENT_ONE = 5;
    private static final int EGRESS_POLLS_MAX = 10;

    private final ClusterTransport transport;
    private final EgressListener listener;
    private final MessageBatch batch = new MessageBatch();
    private LogSession session;
    private LogSession attempt;
    private int unansweredCount;

    ClusterConnection(final ClusterTransport transport, final EgressListener listener) {
        this.transport = transport;
        this.listener = listener;
    }

    /** Whether there is a session that is not closed. */
    boolean isOpen() {
        return session != null && !session.isClosed();
    }

    boolean isAttempting() {
        return attempt != null;
    }

    Leader leader() {
        return session.leader();
    }

    /** Starts to open a new session. Throws the exceptions of the transport. */
    void startAttempt() {
        cancelAttempt();
        final boolean isPatient = unansweredCount % ATTEMPTS_PER_PATIENT_ONE == ATTEMPTS_PER_PATIENT_ONE - 1;
        attempt = transport.connect(listener, isPatient ? PATIENT_ATTEMPT_TIMEOUT_NS : ATTEMPT_TIMEOUT_NS);
    }

    /**
     * Returns true if the attempt has succeeded; the new session then replaces the old one. Throws an exception if it has
     * failed.
     */
    boolean pollAttempt() {
        if (!attempt.pollConnect()) {
            return false;
        }
        unansweredCount = 0;
        closeSession();
        session = attempt;
        attempt = null;
        return true;
    }

    void cancelAttempt() {
        if (attempt != null && attempt.isAwaitingLeader()) {
            unansweredCount++;
        }
        CloseHelper.quietClose(attempt);
        attempt = null;
    }

    /** Returns the amount of work done. */
    int pollEgress() {
        int workCount = 0;
        for (int i = 0; i < EGRESS_POLLS_MAX && isOpen(); i++) {
            final int work = session.pollEgress();
            if (work == 0) {
                break;
            }
            workCount += work;
        }
        return workCount;
    }

    /**
     * Adds a message to those that {@link #flush} sends. Returns false if there is no room for it now. True does not guarantee
     * that the message arrives.
     */
    boolean send(final DirectBuffer message, final int offset, final int length) {
        if (!isOpen()) {
            return false;
        }
        return batch.add(message, offset, length) ||
            flush() && (batch.add(message, offset, length) || session.offer(message, offset, length));
    }

    boolean hasWaiting() {
        return !batch.isEmpty();
    }

    /** Sends the waiting messages as one entry of the log. Returns false if they have to wait longer. */
    boolean flush() {
        if (!batch.isEmpty() && isOpen() && session.offer(batch.buffer(), batch.offset(), batch.length())) {
            batch.clear();
        }
        return batch.isEmpty();
    }

    /** Forgets the waiting messages. Commands and queries are sent again after a logon. */
    void discard() {
        batch.clear();
    }

    void keepAlive() {
        if (isOpen()) {
            session.keepAlive();
        }
    }

    void closeSession() {
        CloseHelper.quietClose(session);
        session = null;
    }

    @Override
    public void close() {
        cancelAttempt();
        closeSession();
    }
}
