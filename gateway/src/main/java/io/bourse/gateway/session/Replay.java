package io.bourse.gateway.session;

/** Rebuilds earlier reports of one account for a connection, on a thread of the {@link Recordings}. */
public interface Replay {
    /** Runs the replay to its end. */
    void run();

    /** Whether it delivers no more reports. May be called on any thread. */
    boolean isEnded();

    /** Ends it early. May be called on any thread. */
    void cancel();
}
