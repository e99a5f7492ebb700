package io.bourse.service;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;

import java.util.Arrays;

/**
 * Keeps each program at one session. A program that gives up on a slow election opens a new one, and each abandoned session would
 * make the next election slower still. The leader's decision reaches the state only through the log.
 */
final class AbandonedSessions {
    private AbandonedSessions() {
    }

    /** Closes the earlier sessions of the program that has opened this one. */
    static void close(final Cluster cluster, final ClientSession opened) {
        final String program = cluster.role() == Cluster.Role.LEADER ? program(opened) : null;
        if (program == null) {
            return;
        }
        for (final ClientSession other : cluster.clientSessions()) {
            if (other.id() < opened.id() && Arrays.equals(other.encodedPrincipal(), opened.encodedPrincipal()) &&
                program.equals(program(other))) {
                cluster.closeClientSession(other.id());
            }
        }
    }

    /** Null for a program that does not name itself. */
    private static String program(final ClientSession session) {
        return ChannelUri.parse(session.responseChannel()).get(CommonContext.ALIAS_PARAM_NAME);
    }
}
