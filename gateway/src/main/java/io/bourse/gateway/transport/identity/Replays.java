package io.bourse.gateway.transport.identity;

import io.bourse.client.cluster.CarriedNonce;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.schema.ResultCode;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;

/** Asks the engine whether a request is new, so that the response is the same at every gateway and after every restart. */
public final class Replays {
    private static final Set<Scope> READ_ONLY = Set.of(Scope.READ);
    private static final int RECENT_COUNT = 1 << 16;

    /** How often a signature is accepted. */
    public enum Policy {
        /** A query: any number of times. */
        REPEATABLE,
        /** A query whose signature would also be valid for a log-on: any number of times, but no longer as {@link #ONCE}. */
        QUERIES_ONLY,
        /** A change or a log-on. */
        ONCE
    }

    /** Nonces that this gateway has seen, as far as later ones have not taken their places. */
    private final AtomicLongArray recent = new AtomicLongArray(RECENT_COUNT);
    private final ClusterRequests cluster;

    Replays(final ClusterRequests cluster) {
        this.cluster = cluster;
    }

    /**
     * Marks a request as received. Blocks for {@link Policy#ONCE}, except within {@link #inOneTrip}.
     *
     * @param content identifies the request, and depends on its timestamp
     * @throws RequestError 409 if it was received before, 503 if the engine does not respond
     */
    void admit(final Policy policy, final Principal caller, final long timestampMs, final byte[]... content) {
        // A key that only reads must not use up the nonces of its account.
        if (policy == Policy.REPEATABLE || READ_ONLY.equals(caller.scopes())) {
            return;
        }
        final byte[] hash = RequestSignature.hmac(caller.userId().getBytes(StandardCharsets.US_ASCII), content);
        final long nonce = ByteBuffer.wrap(hash).getLong();
        final CarriedNonce carried = CarriedNonce.current();
        if (policy == Policy.ONCE && carried != null) {
            carried.set(caller.accountId(), nonce, timestampMs);
            // A likely replay is checked at once, so that it does not count against the limits of the account.
            if (recent.getAndSet((int) nonce & RECENT_COUNT - 1, nonce) == nonce) {
                requireNew(carried.sendAlone(cluster));
            }
        } else if (policy == Policy.ONCE) {
            requireNew(cluster.useNonce(caller.accountId(), nonce, timestampMs));
        } else {
            cluster.useNonce(caller.accountId(), nonce, timestampMs);
        }
    }

    /**
     * Handles a request that changes something only by commands that it sends on this thread. Its nonce travels with the
     * first of them.
     *
     * @throws RequestError 409 if it was received before, whatever else has happened to it
     */
    <T> T inOneTrip(final Supplier<T> handling) {
        final CarriedNonce nonce = new CarriedNonce();
        try {
            return nonce.during(handling);
        } finally {
            if (nonce.isWaiting()) {
                requireNew(nonce.sendAlone(cluster));
            } else if (nonce.isRefused()) {
                throw receivedBefore();
            }
        }
    }

    private static void requireNew(final CompletableFuture<Outcome> command) {
        final ResultCode code = await(command);
        if (code == ResultCode.ALREADY_EXECUTED) {
            throw receivedBefore();
        }
        RequestErrors.requireOk(code);
    }

    private static RequestError receivedBefore() {
        return AccessCode.ALREADY_RECEIVED.error("This request was already received, or is older than the requests " +
            "that are remembered for the account. It is not executed now; query its outcome.");
    }

    private static ResultCode await(final CompletableFuture<Outcome> command) {
        try {
            return command.join().code();
        } catch (final CompletionException failure) {
            final RequestError error = RequestErrors.of(failure);
            // Only the outcome of the nonce is unknown. The request itself was not sent.
            throw error.code() == ServerCode.OUTCOME_UNKNOWN ?
                ServerCode.NO_LEADER.error("The cluster does not respond now; nothing was done.") : failure;
        }
    }
}
