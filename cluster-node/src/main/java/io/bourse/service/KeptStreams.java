package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.RegistrationException;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a follower connected to every cluster session. The media driver shares a stream between all who open it, so a follower
 * that becomes the leader finds its streams open. Nothing is sent through them before, and the state is not affected.
 */
final class KeptStreams {
    /** A session must outlast this time, so that neither a short command nor a replayed log opens streams. */
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Long, Publication> streams = new HashMap<>();
    private final Set<Long> connectedIds = new HashSet<>();
    private final Cluster cluster;
    private long seenSessionIdMax = Aeron.NULL_VALUE;
    private long checkNs;

    KeptStreams(final Cluster cluster) {
        this.cluster = cluster;
    }

    void poll(final long nowNs) {
        if (nowNs - checkNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkNs = nowNs;
        streams.forEach((id, stream) -> {
            // A client refuses a stream for good once it has timed out, so only a new one can reach it again.
            final boolean isLost = !stream.isConnected() && connectedIds.contains(id);
            if (isLost || cluster.getClientSession(id) == null) {
                stream.close();
                connectedIds.remove(id);
            } else if (stream.isConnected()) {
                connectedIds.add(id);
            }
        });
        streams.values().removeIf(Publication::isClosed);
        final long lastingIdMax = seenSessionIdMax;
        for (final ClientSession session : cluster.clientSessions()) {
            seenSessionIdMax = Math.max(seenSessionIdMax, session.id());
            if (session.id() <= lastingIdMax && cluster.role() == Cluster.Role.FOLLOWER) {
                streams.computeIfAbsent(session.id(), _ -> open(session));
            }
        }
    }

    /** Null if this host cannot reach the session now. The next check tries again. */
    private Publication open(final ClientSession session) {
        try {
            return cluster.aeron().addPublication(session.responseChannel(), session.responseStreamId());
        } catch (final RegistrationException unreachable) {
            return null;
        }
    }
}
