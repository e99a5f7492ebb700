package io.bourse.benchmarks.failover;

import java.util.Locale;

/** What happens to the exchange while its requests are timed. */
enum FailoverEvent {
    /** The leader gets SIGTERM. */
    STOP,
    /** The leader gets SIGKILL. */
    KILL,
    /** The leader gets SIGSTOP, so it sends nothing and closes nothing, like a host that has lost its network. */
    SILENCE,
    /** All members and then both gateways restart in turn. */
    RESTART;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
