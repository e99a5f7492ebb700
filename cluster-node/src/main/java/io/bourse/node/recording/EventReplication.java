package io.bourse.node.recording;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.exceptions.AeronException;
import io.bourse.wire.EventFrame;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Copies the recorded events of any member that serves them into the archive of a backup, and follows them. All members
 * record the same bytes, so a copy can be continued from another member.
 */
public final class EventReplication implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(EventReplication.class);
    private static final int RECORDINGS_MAX = 1_000;
    /** Time that a new replication has to become active, in ns. */
    private static final long START_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final AeronArchive archive;
    private final MemberArchives members;
    private long recordingId = Aeron.NULL_VALUE;
    private long replicationId = Aeron.NULL_VALUE;
    private long startedNs;
    private int memberId = Aeron.NULL_VALUE;

    private record Recording(long recordingId, long startPosition, long stopPosition) {
    }

    /** Nothing is copied before the first {@link #poll}. */
    public EventReplication(final AeronArchive archive, final MemberArchives members) {
        this.archive = archive;
        this.members = members;
    }

    /**
     * Starts a replication if none is running. Blocks for seconds if a member does not answer.
     *
     * @param firstMemberId the member that is asked first; after a failure, the members are asked in turn
     */
    public void poll(final int firstMemberId) {
        // A member can end, or purge the first events, after it has listed them.
        final String error = archive.pollForErrorResponse();
        if (error != null) {
            LOGGER.info("the copy of the events of member {} begins again: {}", memberId, error);
        } else if (isRunning()) {
            return;
        }
        memberId = memberId == Aeron.NULL_VALUE ? firstMemberId : (memberId + 1) % members.endpoints().memberCount();
        try {
            begin();
        } catch (final AeronException failure) {
            LOGGER.info("member {} does not serve its events: {}", memberId, failure.getMessage());
        }
    }

    /** End position of the copy; {@link AeronArchive#NULL_POSITION} if there is none yet. */
    public long position() {
        final List<Recording> copies = list(archive);
        if (copies.isEmpty()) {
            return AeronArchive.NULL_POSITION;
        }
        final Recording copy = copies.getLast();
        final long running = archive.getRecordingPosition(copy.recordingId);
        return running != AeronArchive.NULL_POSITION ? running : copy.stopPosition;
    }

    @Override
    public void close() {
        if (replicationId != Aeron.NULL_VALUE) {
            archive.tryStopReplication(replicationId);
        }
    }

    private boolean isRunning() {
        if (replicationId == Aeron.NULL_VALUE) {
            return false;
        }
        final List<Recording> copies = list(archive);
        final boolean isActive = !copies.isEmpty() &&
            archive.getRecordingPosition(copies.getLast().recordingId) != AeronArchive.NULL_POSITION;
        return isActive || System.nanoTime() - startedNs < START_TIMEOUT_NS;
    }

    private void begin() {
        if (replicationId != Aeron.NULL_VALUE) {
            archive.tryStopReplication(replicationId);
            replicationId = Aeron.NULL_VALUE;
        }
        final Recording source;
        try (AeronArchive member = members.connect(memberId)) {
            final List<Recording> recordings = list(member);
            if (recordings.isEmpty()) {
                return;
            }
            source = recordings.getLast();
        }
        final List<Recording> copies = list(archive);
        final Recording copy = copies.isEmpty() ? null : copies.getLast();
        // If the member has removed the events after the end of the copy, a new recording begins after the gap.
        final boolean isExtending = copy != null && copy.stopPosition != AeronArchive.NULL_POSITION &&
            source.startPosition <= copy.stopPosition;
        recordingId = isExtending ? copy.recordingId : Aeron.NULL_VALUE;
        replicationId = archive.replicate(
            source.recordingId, AeronArchive.Configuration.controlStreamId(), members.endpoints().archiveControlChannel(memberId),
            new ReplicationParams().dstRecordingId(recordingId)
                .replicationChannel("aeron:udp?endpoint=" + members.host() + ":0"));
        startedNs = System.nanoTime();
        LOGGER.info("copies the events of member {}{}", memberId,
            isExtending ? " from position=" + copy.stopPosition + " on" : ", from position=" + source.startPosition + " on");
    }

    private static List<Recording> list(final AeronArchive archive) {
        final List<Recording> recordings = new ArrayList<>();
        archive.listRecordingsForUri(
            0, RECORDINGS_MAX, "alias=" + EventFrame.ALIAS, EventFrame.STREAM_ID,
            (controlSessionId, correlationId, id, startTimestamp, stopTimestamp, startPosition, stopPosition, initialTermId,
                segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel, originalChannel,
                sourceIdentity) -> recordings.add(new Recording(id, startPosition, stopPosition)));
        return recordings;
    }
}
