package io.bourse.client;

import org.agrona.DirectBuffer;

/**
 * One attempt to read the recorded events of one member. No method blocks. Any error ends the attempt, and the
 * {@link EventStreamReader} continues with the next member.
 */
public interface MemberEvents extends AutoCloseable {
    /** A position that is unknown. As the wanted position, it selects the newest recording. */
    long NONE = -1;

    /** The state of an attempt. */
    enum State {
        /** Waiting for the member to describe its recording or to begin the replay. */
        WAITING,
        /** The recording and its end position are known, and no replay has been requested. */
        READY,
        /** Receiving events. */
        FOLLOWING,
        /** The attempt has ended. */
        FAILED
    }

    /** The members whose events can be read. */
    interface Source {
        /** The number of members. */
        int memberCount();

        /**
         * Begins an attempt.
         *
         * @param wantedPosition the position that the recording must contain, or {@link MemberEvents#NONE}
         */
        MemberEvents events(int memberId, long wantedPosition);
    }

    /** Receives the packets of a replay. */
    @FunctionalInterface
    interface PacketHandler {
        /** Returns false to receive the same packet again in the next poll. */
        boolean onPacket(DirectBuffer buffer, int offset, int length, long endPosition);
    }

    /** The present state. */
    State state();

    /** The reason why the attempt failed. */
    String failure();

    /** Whether the attempt failed because no event of the recording begins at the requested position. */
    boolean isPlaceUnknown();

    /** The end of the recording when the member was last asked, or {@link #NONE} if none contains the wanted position. */
    long endPosition();

    /** The start of what remains of the recording, or {@link #NONE} if there is none. */
    long startPosition();

    /** The start of the oldest recording of events, or {@link #NONE} if there is none. */
    long oldestStartPosition();

    /** Performs the next step if it is due. */
    void poll(long nowNs);

    /** Requests a replay from a position on, which then follows new events. The state must be {@link State#READY}. */
    void replayFrom(long position, long nowNs);

    /** Passes at most {@code limit} packets to the handler. The state must be {@link State#FOLLOWING}. */
    void pollPackets(PacketHandler handler, int limit);

    /** The position after the last packet that the handler has taken. The state must be {@link State#FOLLOWING}. */
    long position();

    /** Whether the member has stopped sending. The state must be {@link State#FOLLOWING}. */
    boolean hasReplayEnded();

    /** Ends the attempt with a reason. */
    void fail(String reason);

    @Override
    void close();
}
