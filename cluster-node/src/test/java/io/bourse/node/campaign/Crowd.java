package io.bourse.node.campaign;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.security.AuthenticationException;
import io.bourse.client.AeronConnection;
import io.bourse.client.PrincipalCredentials;
import io.bourse.client.cluster.MemberProcesses;
import io.bourse.media.EgressStreams;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program that opens many cluster sessions, and then ends without closing them. */
final class Crowd implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 16;
    private static final long KEEP_ALIVE_INTERVAL_MS = 1_000;

    private final MemberProcesses members;
    private final AeronConnection connection;
    private final String principal;
    private final int wantedCount;
    private final List<AeronCluster.AsyncConnect> attempts = new ArrayList<>();
    private final List<AeronCluster> sessions = new ArrayList<>();
    private boolean isRefused;
    private long keepAliveMs;

    Crowd(final MemberProcesses members, final String principal, final int wantedCount) {
        this.members = members;
        this.principal = principal;
        this.wantedCount = wantedCount;
        connection = AeronConnection.connect(null, members.endpoints());
    }

    /** Returns true when all sessions are open, or the cluster allows no more. */
    boolean poll(final int leaderId) {
        while (!isRefused && attempts.size() < ATTEMPTS_MAX && attempts.size() + sessions.size() < wantedCount) {
            attempts.add(AeronCluster.asyncConnect(new AeronCluster.Context()
                .aeron(connection.aeron())
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(members.endpoints().ingressEndpoints().split(",")[leaderId])
                .isIngressExclusive(false)
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=64k")
                .egressStreamId(EgressStreams.newId())
                .credentialsSupplier(new PrincipalCredentials(members.key(principal)))
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(20))));
        }
        attempts.removeIf(this::hasEnded);
        if (System.currentTimeMillis() - keepAliveMs > KEEP_ALIVE_INTERVAL_MS) {
            keepAliveMs = System.currentTimeMillis();
            sessions.forEach(AeronCluster::sendKeepAlive);
        }
        return attempts.isEmpty() && (isRefused || sessions.size() == wantedCount);
    }

    int sessionCount() {
        return sessions.size();
    }

    @Override
    public void close() {
        connection.close();
    }

    private boolean hasEnded(final AeronCluster.AsyncConnect attempt) {
        try {
            final AeronCluster session = attempt.poll();
            return session != null && sessions.add(session);
        } catch (final ClusterException | AuthenticationException refusal) {
            isRefused = true;
            return true;
        }
    }
}
