package io.bourse.wire;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * What programs of release 0.4.0 pass to the client library.
 *
 * @deprecated a connection has its own idle strategy, and the members have {@link io.bourse.config.Durability}
 */
@Deprecated(since = "0.8.0")
public enum Profile {
    /** Sleeps for up to 10 ms while idle. */
    DEV(100_000, 10_000_000),
    /** Sleeps for up to 0.1 ms while idle. */
    FAST(1_000, 100_000),
    /** Like {@link #FAST}. */
    DURABLE(1_000, 100_000);

    private final long idleParkNsMin;
    private final long idleParkNsMax;

    Profile(final long idleParkNsMin, final long idleParkNsMax) {
        this.idleParkNsMin = idleParkNsMin;
        this.idleParkNsMax = idleParkNsMax;
    }

    /** Creates an idle strategy for one agent of the program. */
    public IdleStrategy idleStrategy() {
        return new BackoffIdleStrategy(1, 1, idleParkNsMin, idleParkNsMax);
    }

    /** Longest sleep of an idle agent. */
    public long idleParkNsMax() {
        return idleParkNsMax;
    }
}
