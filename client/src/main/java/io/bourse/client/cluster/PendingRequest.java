package io.bourse.client.cluster;

import io.bourse.client.cluster.ClusterUnavailableException.Reason;
import org.agrona.DirectBuffer;

import java.util.concurrent.CompletableFuture;

/**
 * A request without a response. After submission, only the agent changes it.
 *
 * @param <T> type of the response
 */
final class PendingRequest<T> {
    static final long NOT_SENT = 0;

    private final long correlationId;
    private final long deadlineNs;
    private final Class<T> responseType;
    private final CompletableFuture<T> future = new CompletableFuture<>();
    private final DirectBuffer query;
    private final RequestKind kind;
    /** The request of a client to which this one belongs; null for none. */
    private final RequestDeadline scope = RequestDeadline.current();
    /** The deadlines of that request at the time of submission. */
    private final long requiredNs = scope == null ? RequestDeadline.NONE : scope.requiredNs();
    private final long limitNs = scope == null ? RequestDeadline.NONE : scope.limitNs();
    private long inSequence = NOT_SENT;
    private boolean asked;
    private long askedNs;
    /** The engine time until which the members may execute the command, once it is sent. */
    private long engineDeadlineNs = RequestDeadline.NONE;

    /** Creates a request on the thread that submits it. The message is kept only for a query, which may be repeated. */
    PendingRequest(
        final long correlationId, final long deadlineNs, final Class<T> responseType, final RequestKind kind,
        final DirectBuffer message) {
        this.correlationId = correlationId;
        this.deadlineNs = deadlineNs;
        this.responseType = responseType;
        this.kind = kind;
        this.query = kind == RequestKind.QUERY ? message : null;
    }

    long correlationId() {
        return correlationId;
    }

    CompletableFuture<T> future() {
        return future;
    }

    /** The encoded message of a query; null for a command. */
    DirectBuffer query() {
        return query;
    }

    boolean isQuery() {
        return query != null;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    boolean isExpired(final long nowNs) {
        return nowNs - deadlineNs >= 0;
    }

    /** Sequence number of the command; {@link #NOT_SENT} before it is sent. */
    long inSequence() {
        return inSequence;
    }

    /** The engine time until which the members may execute the command. */
    long engineDeadlineNs(final EngineClock clock) {
        if (kind == RequestKind.CANCEL) {
            return requiredNs;
        }
        final long ownNs = clock.at(deadlineNs);
        final long timeoutNs = scope == null ? ownNs : Math.min(ownNs, clock.at(scope.givenUpNs()));
        return Math.min(timeoutNs, Math.min(requiredNs, limitNs));
    }

    /** Whether the command was sent with a deadline of the client, and not with the timeout of this process. */
    boolean hasDeadlineOfClient() {
        return engineDeadlineNs == requiredNs || engineDeadlineNs == limitNs;
    }

    void onSent(final long sequence, final long sentDeadlineNs) {
        inSequence = sequence;
        engineDeadlineNs = sentDeadlineNs;
        if (scope != null) {
            scope.onSent(sentDeadlineNs);
        }
    }

    void onAsked(final long nowNs) {
        asked = true;
        askedNs = nowNs;
    }

    boolean isLate(final long nowNs, final long patienceNs) {
        return asked && nowNs - askedNs >= patienceNs;
    }

    void complete(final Object response) {
        future.complete(responseType.cast(response));
    }

    /**
     * Completes the request without a response. The reason is OUTCOME_UNKNOWN only for commands that were sent: queries change
     * nothing.
     */
    void fail() {
        fail(inSequence == NOT_SENT ? Reason.NO_LEADER : Reason.OUTCOME_UNKNOWN);
    }

    void fail(final Reason reason) {
        future.completeExceptionally(new ClusterUnavailableException(reason, engineDeadlineNs));
    }
}
