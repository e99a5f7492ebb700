package io.bourse.gateway.transport.identity;

/** How requests of {@code /api/v1} are authenticated. */
public enum Identity {
    /** By a signature or a session only. */
    SIGNED,
    /** Also by naming a demo user, unsigned; for play money on a loopback address. */
    DEMO
}
