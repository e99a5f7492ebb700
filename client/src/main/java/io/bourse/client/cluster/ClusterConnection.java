package io.bourse.client.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.security.CredentialsSupplier;
import io.bourse.client.ClusterOperator.Leader;
import io.bourse.config.ClusterEndpoints;
import io.bourse.media.BackgroundResolver;
import io.bourse.wire.MessageBatch;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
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
    /** The agent's own watchdog reacts faster; this timeout only limits the lifetime of the sessions that it abandons. */
    private static final long NEW_LEADER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final String INGRESS_CHANNEL = "aeron:udp?term-length=256k";
    private static final int EGRESS_POLLS_MAX = 10;

    private final Aeron aeron;
    private final ClusterEndpoints endpoints;
    private final CredentialsSupplier credentials;
    private final EgressListener listener;
    private final MessageBatch batch = new MessageBatch();
    private AeronCluster session;
    private AeronCluster.AsyncConnect attempt;
    private int unansweredCount;

    ClusterConnection(
        final Aeron aeron,
        final ClusterEndpoints endpoints,
        final CredentialsSupplier credentials,
        final EgressListener listener) {
        this.aeron = aeron;
        this.endpoints = endpoints;
        this.credentials = credentials;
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
        return new Leader(session.leaderMemberId(), session.leadershipTermId());
    }

    /** Starts to open a new session. Throws the exceptions of AeronCluster and of the host name lookup. */
    void startAttempt() {
        cancelAttempt();
        final boolean isPatient = unansweredCount % ATTEMPTS_PER_PATIENT_ONE == ATTEMPTS_PER_PATIENT_ONE - 1;
        attempt = AeronCluster.asyncConnect(new AeronCluster.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .ingressChannel(INGRESS_CHANNEL)
            .ingressEndpoints(endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + localAddress() + ":0|term-length=1m")
            .egressListener(listener)
            .credentialsSupplier(credentials)
            .messageTimeoutNs(isPatient ? PATIENT_ATTEMPT_TIMEOUT_NS : ATTEMPT_TIMEOUT_NS)
            .newLeaderTimeoutNs(NEW_LEADER_TIMEOUT_NS));
    }

    /**
     * Returns true if the attempt has succeeded; the new session then replaces the old one. Throws an exception if it has
     * failed.
     */
    boolean pollAttempt() {
        final AeronCluster connected = attempt.poll();
        if (connected == null) {
            return false;
        }
        attempt = null;
        unansweredCount = 0;
        closeSession();
        session = connected;
        return true;
    }

    void cancelAttempt() {
        if (attempt != null && attempt.state() == AeronCluster.AsyncConnect.State.POLL_RESPONSE) {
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
            flush() && (batch.add(message, offset, length) || session.offer(message, offset, length) > 0);
    }

    /** Sends the waiting messages as one entry of the log. Returns false if they have to wait longer. */
    boolean flush() {
        if (!batch.isEmpty() && isOpen() && session.offer(batch.buffer(), batch.offset(), batch.length()) > 0) {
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
            session.sendKeepAlive();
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

    /** The local address to which the members can respond: the source address of packets to them. Sends nothing. */
    private String localAddress() {
        IOException failure = null;
        for (final String host : endpoints.hosts()) {
            try (DatagramSocket socket = new DatagramSocket()) {
                final InetAddress member = BackgroundResolver.SHARED.address(host);
                if (member == null) {
                    throw new UnknownHostException(host);
                }
                socket.connect(new InetSocketAddress(member, endpoints.portBase()));
                final InetAddress address = socket.getLocalAddress();
                return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
            } catch (final IOException noWay) {
                failure = noWay;
            }
        }
        throw new UncheckedIOException("cannot reach any of the cluster hosts " + endpoints.hosts(), failure);
    }
}
