package io.bourse.benchmarks;

import java.util.EnumSet;
import java.util.Locale;

/** The subjects of {@code ./bourse bench cluster}. Members are separate processes, three unless they spin. */
enum ClusterSubject {
    /** A bare Aeron Cluster whose service echoes every message. */
    ECHO,
    /** The members of the exchange, without consumers of their events. */
    MEMBERS,
    /** Members, gateway, market-data and Redis: the exchange without its history. */
    LIVE,
    /** Members, gateway, market-data, persistence, Redis and PostgreSQL. */
    EVERYTHING,
    /** Everything, with the load sent through the gateway's binary protocol. */
    BINARY,
    /** Like binary, with the same requests in flight on ten connections instead of 100. */
    PIPELINED,
    /** Like binary, but one request in 100 takes instead of one in ten. */
    PASSIVE,
    /** Like binary, with the amends and quotes of market makers. */
    MAKERS,
    /** Like makers, on ten connections. */
    TEN_MAKERS,
    /** Like binary, with the four event loops of a gateway on a larger host. */
    LOOPS,
    /** Everything, with 200 markets and 10,000 accounts instead of one and 100. */
    WIDE,
    /** An echo of one member, whose consensus thread spins. */
    SPINNING_ECHO,
    /** Like binary, with one member; its consensus thread spins, and with enough cores the media driver of the gateway. */
    SPINNING;

    /** The subject with which this one is compared. */
    ClusterSubject reference() {
        return this == WIDE ? EVERYTHING : isSpinning() ? SPINNING_ECHO : ECHO;
    }

    boolean isEcho() {
        return this == ECHO || this == SPINNING_ECHO;
    }

    boolean isSpinning() {
        return this == SPINNING || this == SPINNING_ECHO;
    }

    /** Whether the load goes through the gateway. */
    boolean isBinary() {
        return EnumSet.of(BINARY, PIPELINED, PASSIVE, MAKERS, TEN_MAKERS, LOOPS, SPINNING).contains(this);
    }

    int memberCount() {
        return isSpinning() ? 1 : 3;
    }

    int marketCount() {
        return this == WIDE ? 200 : 1;
    }

    int accountCount() {
        return switch (this) {
            case WIDE -> 10_000;
            case PIPELINED, TEN_MAKERS -> 10;
            default -> 100;
        };
    }

    /** Whether the subject is started by {@code cluster up}. */
    boolean hasGateway() {
        return !isEcho() && this != MEMBERS;
    }

    boolean hasPersistence() {
        return hasGateway() && this != LIVE;
    }

    /** Name in the report. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
