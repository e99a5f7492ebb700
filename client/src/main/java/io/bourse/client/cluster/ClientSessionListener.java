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

    /** Does the work that other threads have requested, and returns its amount. Called in each duty cycle. */
    int doWork(long nowNs);

    /** Events are missing between the last one and the next. */
    void onEventsLost();

    /** A request could not be sent in time and will never be sent. */
    void onNotSent(long accountId, int clientSessionId, long request);
}
