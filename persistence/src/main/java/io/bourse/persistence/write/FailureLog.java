package io.bourse.persistence.write;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Logs why PostgreSQL takes no rows: when the cause changes, and as an error once it has lasted. */
final class FailureLog {
    /** A restart or a failover of the server takes a while, but a rejection seldom ends by itself. */
    static final long OUTAGE_NS_MAX = TimeUnit.MINUTES.toNanos(5);
    static final long REJECTION_NS_MAX = TimeUnit.SECONDS.toNanos(15);

    private static final Logger LOGGER = LoggerFactory.getLogger(PersistenceAgent.class);
    /** The classes of SQLSTATE for a lost connection, and for a server that stops or starts. */
    private static final List<String> UNREACHABLE = List.of("08", "57P");

    private Kind kind = Kind.NONE;
    private long sinceNs;

    private enum Kind { NONE, OUTAGE, REJECTION }

    /** @param sqlState null if the server has sent none */
    void onFailure(final String cause, final String sqlState, final long nowNs) {
        final boolean isOutage = sqlState == null || UNREACHABLE.stream().anyMatch(sqlState::startsWith);
        final Kind next = isOutage ? Kind.OUTAGE : Kind.REJECTION;
        final String what = isOutage ? "PostgreSQL is unreachable" : "PostgreSQL rejects the history";
        if (next != kind) {
            kind = next;
            sinceNs = nowNs;
            LOGGER.info("{} ({}): trying again, nothing is lost", what, cause);
        } else if (nowNs - sinceNs >= (isOutage ? OUTAGE_NS_MAX : REJECTION_NS_MAX)) {
            LOGGER.error("{}, so none was stored for {} s: {}. Remove the cause; persistence then continues by itself.", what,
                TimeUnit.NANOSECONDS.toSeconds(nowNs - sinceNs), cause);
            sinceNs = nowNs;
        }
    }

    void onSuccess() {
        kind = Kind.NONE;
    }
}
