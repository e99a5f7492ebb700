package io.bourse.media;

import io.aeron.CommonContext;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Gives each cluster session an egress stream of its own. The leader shares one publication between sessions with the same port
 * and stream. If a client got the port of one that has just left, that publication would still count as connected, and the leader
 * would send its challenge before the new client can receive it.
 */
public final class EgressStreams {
    /** Above all fixed stream ids. */
    private static final int FIRST_ID = 1 << 16;

    private EgressStreams() {
    }

    /** The id for one attempt to connect. It is random, because other processes use the same ports. */
    public static int newId() {
        return ThreadLocalRandom.current().nextInt(FIRST_ID, Integer.MAX_VALUE);
    }

    /**
     * A parameter that a program appends to the egress channel of each of its sessions. The leader closes a session when a later
     * one has the same principal and alias, because a program cannot close its session with a leader that is gone.
     */
    public static String newProgramAlias() {
        return "|" + CommonContext.ALIAS_PARAM_NAME + "=" + UUID.randomUUID();
    }
}
