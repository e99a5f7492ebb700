package io.bourse.benchmarks.pauses;

import java.util.Locale;

/** What happens to the exchange while its requests are timed, in the order of a run. */
enum PauseEvent {
    /** The accounts are created, until the stores have them and the snapshots that this causes are complete. */
    GROWTH,
    /** Nothing happens. */
    QUIET,
    SNAPSHOT,
    BACKUP,
    /** Redis is rebuilt. */
    REDIS,
    RECONCILE,
    /** A gateway gets its first subscriber, for the market that has the orders of all accounts. */
    SUBSCRIPTION,
    /** The leader is killed. */
    FAILOVER;

    /** The event of the nearly empty exchange with which this one is compared. */
    PauseEvent reference() {
        return this == GROWTH ? SNAPSHOT : this;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
