package io.bourse.client.cluster;

import java.util.function.Supplier;

/**
 * The deadline of the commands that a thread sends for one request of a client. The members reject a command that reaches the
 * log after its deadline. Without this class a command has the timeout of {@link ClusterAgentConfiguration} as its deadline, and
 * a cancel has none. This class can only make a deadline earlier. Deadlines are times of the engine, in ns since the epoch.
 *
 * <pre>{@code
 * new RequestDeadline(timeoutNs).require(deadlineNs).during(() -> requests.newOrder(accountId, instrumentId, side, order));
 * }</pre>
 */
public final class RequestDeadline {
    /** Stands for no deadline. */
    public static final long NONE = Long.MAX_VALUE;

    private static final ScopedValue<RequestDeadline> CURRENT = ScopedValue.newInstance();

    private final long givenUpNs;
    private volatile long requiredNs = NONE;
    private volatile long limitNs = NONE;
    private volatile long sentNs = NONE;

    /** Begins a request whose client is told after {@code timeoutNs} that the outcome is unknown. */
    public RequestDeadline(final long timeoutNs) {
        givenUpNs = System.nanoTime() + timeoutNs;
    }

    /** The deadline of the request that this thread handles; null outside of {@link #during}. */
    public static RequestDeadline current() {
        return CURRENT.isBound() ? CURRENT.get() : null;
    }

    /** Handles the request. The deadline applies to the commands that are sent on this thread. */
    public <T> T during(final Supplier<T> handling) {
        return ScopedValue.where(CURRENT, this).call(handling::get);
    }

    /**
     * Sets a deadline that the client has asked for. It also applies to cancels. A late command has the outcome
     * DEADLINE_EXCEEDED.
     */
    public RequestDeadline require(final long deadlineNs) {
        requiredNs = deadlineNs;
        return this;
    }

    /**
     * Sets a deadline that follows from other terms of the request. A late command has the outcome DEADLINE_EXCEEDED. It does not
     * apply to cancels.
     */
    public RequestDeadline limit(final long deadlineNs) {
        limitNs = deadlineNs;
        return this;
    }

    /** The deadline of the newest command that was sent; {@link #NONE} if it had none, or if nothing was sent. */
    public long sentNs() {
        return sentNs;
    }

    /** The ns until the client is told that the outcome is unknown. */
    public long leftNs() {
        return givenUpNs - System.nanoTime();
    }

    long requiredNs() {
        return requiredNs;
    }

    long limitNs() {
        return limitNs;
    }

    /** The monotonic time at which the client stops waiting. */
    long givenUpNs() {
        return givenUpNs;
    }

    void onSent(final long deadlineNs) {
        sentNs = deadlineNs;
    }
}
