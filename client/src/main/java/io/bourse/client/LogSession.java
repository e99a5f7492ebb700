package io.bourse.client;

import org.agrona.DirectBuffer;

/** A session with the replicated log, from the attempt to open it until it is closed. One thread calls all methods. */
public interface LogSession extends AutoCloseable {
    /**
     * Continues the attempt, and returns true once the session is open. The other methods need an open session, except for
     * {@link #isAwaitingLeader} and {@link #close}.
     *
     * @throws RuntimeException if the attempt has failed or timed out
     */
    boolean pollConnect();

    /** Whether the request to connect was sent and has no response yet. */
    boolean isAwaitingLeader();

    /** Whether the cluster or this process has closed the session. */
    boolean isClosed();

    /** The newest leader that the session knows. */
    ClusterOperator.Leader leader();

    /** Passes the egress that has arrived to the listener, and returns the number of messages. */
    int pollEgress();

    /** Sends one entry of the log. Returns false if there is no room for it now. True does not mean that it arrives. */
    boolean offer(DirectBuffer message, int offset, int length);

    /** Tells the leader that the session is still in use. */
    void keepAlive();

    @Override
    void close();
}
