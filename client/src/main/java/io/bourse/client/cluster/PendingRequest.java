package io.bourse.client.cluster;

import io.bourse.client.cluster.ClusterUnavailableException.Reason;
import org.agrona.DirectBuffer;

import java.util.concurrent.CompletableFuture;

/**
 * A request without an answer. After submission, only the agent changes it.
 *
 * @param <T> type of the answer
 */
final class PendingRequest<T> {
    static final long NOT_SENT = 0;

    private final long correlationId;
    private final long deadlineNs;
    private final Class<T> answerType;
    private final CompletableFuture<T> future = new CompletableFuture<>();
    private final DirectBuffer query;
    private long inSequence = NOT_SENT;
    private boolean asked;
    private long askedNs;

    /** Creates a request. {@code query} is the encoded message of a query, which may be repeated; null for a command. */
    PendingRequest(final long correlationId, final long deadlineNs, final Class<T> answerType, final DirectBuffer query) {
        this.correlationId = correlationId;
        this.deadlineNs = deadlineNs;
        this.answerType = answerType;
        this.query = query;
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

    void onSent(final long sequence) {
        inSequence = sequence;
    }

    void onAsked(final long nowNs) {
        asked = true;
        askedNs = nowNs;
    }

    boolean isLate(final long nowNs, final long patienceNs) {
        return asked && nowNs - askedNs >= patienceNs;
    }

    void complete(final Object answer) {
        future.complete(answerType.cast(answer));
    }

    /**
     * Completes the request without an answer. The reason is OUTCOME_UNKNOWN only for commands that were sent: queries change
     * nothing.
     */
    void fail() {
        fail(inSequence == NOT_SENT ? Reason.NO_LEADER : Reason.OUTCOME_UNKNOWN);
    }

    void fail(final Reason reason) {
        future.completeExceptionally(new ClusterUnavailableException(reason));
    }
}
