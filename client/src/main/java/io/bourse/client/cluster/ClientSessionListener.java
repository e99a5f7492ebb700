package io.bourse.client.cluster;

import org.agrona.DirectBuffer;

/**
 * Receives the events and results for client sessions, whose requests are sent with {@link ClusterRequests#sendNumbered}.
 * Called on the cluster agent's thread: implementations must not block or take long, and must not keep the buffers.
 */
public interface ClientSessionListener {
    /**
     * An event of the stream, see {@link ClusterEventListener}. All events are delivered in order, including some from
     * shortly before the start of this process.
     */
    void onStreamEvent(DirectBuffer buffer, int offset);

    /**
     * Receives the order events, the trades and the result of a command of this gateway, after {@link #onStreamEvent} has
     * received them. A command with more than 8 KB of these events is left out.
     */
    default void onEgressEvent(final DirectBuffer buffer, final int offset) {
    }

    /** Returns false to save the work of calling {@link #onEgressEvent}. The agent asks once, when the listener is set. */
    default boolean wantsEgressEvents() {
        return true;
    }

    /** Does the work that other threads have requested, and returns its amount. Called in each duty cycle. */
    int doWork(long nowNs);

    /** Whether the listener waits for a market snapshot in the stream. */
    boolean wantsMarketSnapshot();

    /** Events are missing between the last one and the next. */
    void onEventsLost();

    /** A request could not be sent in time and will never be sent. */
    void onNotSent(long accountId, int clientSessionId, long request);
}
