package io.bourse.node;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.bourse.config.ClusterKey;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import org.agrona.collections.Long2ObjectHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.function.BooleanSupplier;

/**
 * Admits sessions that prove the name in their credentials, by answering a random challenge that is new for each session. The
 * ingress and the archive each use their own instance, on their own thread. The number of pending sessions and their time to
 * answer are limited. A handshake that only breaks off, as in a crash or an election, is logged but is no reason for an alert.
 */
final class PrincipalAuthenticator implements Authenticator {
    static final int PENDING_MAX = 1_000;
    static final long RESPONSE_TIMEOUT_MS = 5_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(PrincipalAuthenticator.class);
    private static final long LOG_INTERVAL_MS = 1_000;

    private final Long2ObjectHashMap<Pending> pendingBySessionId = new Long2ObjectHashMap<>();
    private final SecureRandom random = new SecureRandom();
    private final String door;
    private final ClusterKey clusterKey;
    private final Runnable onSuspicious;
    private BooleanSupplier isFullExceptForGateways = () -> false;
    private long nextLogMs = Long.MIN_VALUE;
    private long unloggedCount;

    /**
     * @param door         name of the protected interface, for log messages
     * @param onSuspicious called for each session with a wrong name or key, and for each one beyond {@link #PENDING_MAX}
     */
    PrincipalAuthenticator(final String door, final ClusterKey clusterKey, final Runnable onSuspicious) {
        this.door = door;
        this.clusterKey = clusterKey;
        this.onSuspicious = onSuspicious;
    }

    /** Admits only gateways while the condition holds, so that no other program can keep them from reconnecting. */
    PrincipalAuthenticator onlyGatewaysWhile(final BooleanSupplier condition) {
        isFullExceptForGateways = condition;
        return this;
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        if (pendingBySessionId.size() >= PENDING_MAX) {
            pendingBySessionId.values().removeIf(pending -> pending.deadlineMs - nowMs < 0);
        }
        if (pendingBySessionId.size() < PENDING_MAX && Principal.kindOf(encodedCredentials) != null) {
            pendingBySessionId.put(sessionId, new Pending(encodedCredentials, nowMs + RESPONSE_TIMEOUT_MS));
        } else {
            pendingBySessionId.remove(sessionId);
        }
    }

    @Override
    public void onConnectedSession(final SessionProxy session, final long nowMs) {
        final Pending pending = pendingBySessionId.get(session.sessionId());
        if (pending == null) {
            onSuspicious.run();
            reject(session, "its principal name is unknown, or too many authentications are pending", nowMs);
            return;
        }
        if (Principal.kindOf(pending.encodedName) != Principal.GATEWAY && isFullExceptForGateways.getAsBoolean()) {
            reject(session, "the remaining sessions are reserved for gateways, so " + pending.name + " must try later", nowMs);
            return;
        }
        if (pending.challenge == null) {
            pending.challenge = new byte[PrincipalKey.CHALLENGE_LENGTH];
            random.nextBytes(pending.challenge);
        }
        // If the challenge cannot be sent now, Aeron calls again.
        if (!session.challenge(pending.challenge) && pending.deadlineMs - nowMs < 0) {
            reject(session, pending.name + " could not be challenged in time", nowMs);
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        final Pending pending = pendingBySessionId.get(sessionId);
        if (pending != null && pending.challenge != null && pending.response == Response.NONE) {
            if (clusterKey.isProof(pending.name, pending.challenge, encodedCredentials)) {
                pending.response = pending.deadlineMs - nowMs >= 0 ? Response.PROOF : Response.LATE;
            } else {
                pending.response = Response.WRONG;
            }
        }
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs) {
        final Pending pending = pendingBySessionId.get(session.sessionId());
        if (pending == null) {
            reject(session, "it was challenged by an earlier leader", nowMs);
        } else if (pending.response == Response.PROOF) {
            if (session.authenticate(pending.encodedName)) {
                pendingBySessionId.remove(session.sessionId());
            }
        } else if (pending.response == Response.WRONG) {
            onSuspicious.run();
            reject(session, "its key does not belong to " + pending.name, nowMs);
        } else if (pending.deadlineMs - nowMs < 0) {
            reject(session, pending.name + " did not respond in " + RESPONSE_TIMEOUT_MS / 1_000 + " s", nowMs);
        }
    }

    private void reject(final SessionProxy session, final String reason, final long nowMs) {
        pendingBySessionId.remove(session.sessionId());
        session.reject();
        if (nowMs >= nextLogMs) {
            nextLogMs = nowMs + LOG_INTERVAL_MS;
            LOGGER.warn("{}: rejected a session: {} ({} others not logged)", door, reason, unloggedCount);
            unloggedCount = 0;
        } else {
            unloggedCount++;
        }
    }

    /** What a session has responded to its challenge. Only its first response counts. */
    private enum Response { NONE, PROOF, LATE, WRONG }

    /** A session that is not authenticated yet. */
    private static final class Pending {
        private final byte[] encodedName;
        private final String name;
        private final long deadlineMs;
        private byte[] challenge;
        private Response response = Response.NONE;

        private Pending(final byte[] encodedName, final long deadlineMs) {
            this.encodedName = encodedName;
            this.name = new String(encodedName, StandardCharsets.US_ASCII);
            this.deadlineMs = deadlineMs;
        }
    }
}
