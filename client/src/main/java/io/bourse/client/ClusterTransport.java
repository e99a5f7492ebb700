package io.bourse.client;

import io.aeron.cluster.client.EgressListener;
import io.bourse.media.Core;
import io.bourse.media.WakeableIdleStrategy;

import java.util.concurrent.ThreadFactory;

/**
 * How a process reaches the members: sessions with the replicated log, and the recordings of their events.
 * {@link AeronTransport} is the real one, and the simulator has a stand-in.
 */
public interface ClusterTransport extends MemberEvents.Source {
    /**
     * Begins to open a session with the leader.
     *
     * @param listener  receives the egress of the session
     * @param timeoutNs time after which the attempt fails
     */
    LogSession connect(EgressListener listener, long timeoutNs);

    /** Creates the idle strategy of an agent that uses this transport. It spins on the core if that is dedicated. */
    WakeableIdleStrategy idleStrategy(Core core);

    /** Creates the thread of that agent. */
    default ThreadFactory threadFactory() {
        return Thread.ofPlatform().daemon().factory();
    }

    /** Wakes all agents that use this transport, because there is new work. Any thread may call it. */
    void signal();

    /** The most entries that a piece of the markets should have on this transport. */
    default int pieceEntriesMax() {
        return PieceRequester.FULL_PIECES;
    }
}
