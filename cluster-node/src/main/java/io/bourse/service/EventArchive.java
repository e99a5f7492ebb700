package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.FragmentHandler;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableLong;
import org.agrona.collections.MutableReference;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;

/**
 * The client with which the service uses its member's archive during startup. It is closed right afterwards: recordings
 * continue without the control session, and the archive closes a session that is not polled.
 */
final class EventArchive implements AutoCloseable {
    /** Stream id of the archive's responses to this client; the container and the consensus module use others. */
    private static final int CONTROL_RESPONSE_STREAM_ID = 771;
    private static final int REPLAY_STREAM_ID = 772;
    private static final int RECORDINGS_MAX = 1_000;
    private static final int FRAGMENT_LIMIT = 100;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final String REPLAY_CHANNEL = "aeron:ipc?alias=bourse-events-tail";

    private final Aeron aeron;
    private final IdleStrategy idleStrategy;
    private final AeronArchive archive;

    EventArchive(final Cluster cluster) {
        aeron = cluster.aeron();
        idleStrategy = cluster.idleStrategy();
        archive = AeronArchive.connect(cluster.context().archiveContext().clone()
            .controlResponseStreamId(CONTROL_RESPONSE_STREAM_ID));
    }

    /** Finds the newest recording of events, and stops it if it is active. Returns null if there is none. */
    Recording findRecording() {
        final MutableReference<Recording> newest = new MutableReference<>();
        archive.listRecordingsForUri(
            0, RECORDINGS_MAX, "alias=" + EventFrame.ALIAS, EventFrame.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                originalChannel, sourceIdentity) -> {
                if (termBufferLength != EventFrame.TERM_LENGTH) {
                    throw new ClusterException("recorded events have term length " + termBufferLength +
                        ", this version writes " + EventFrame.TERM_LENGTH);
                }
                newest.set(new Recording(recordingId, startPosition, stopPosition, mtuLength));
            });
        final Recording recording = newest.get();
        if (recording == null || recording.stopPosition() != AeronArchive.NULL_POSITION) {
            return recording;
        }
        archive.tryStopRecordingByIdentity(recording.recordingId());
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        long stopPosition = archive.getStopPosition(recording.recordingId());
        while (stopPosition == AeronArchive.NULL_POSITION) {
            idle(deadlineNs, "the old recording of events to stop");
            stopPosition = archive.getStopPosition(recording.recordingId());
        }
        return new Recording(recording.recordingId(), recording.startPosition(), stopPosition, recording.mtuLength());
    }

    /** Replays the last term of a recording to find its newest event. A term always begins with a frame. */
    RecordedTail readTail(final Recording recording) {
        final long stop = recording.stopPosition();
        final long lastTerm = (stop - 1) / EventFrame.TERM_LENGTH * EventFrame.TERM_LENGTH;
        final long from = Math.max(recording.startPosition(), lastTerm);
        if (from >= stop) {
            return RecordedTail.EMPTY;
        }
        final MutableReference<RecordedTail> tail = new MutableReference<>(RecordedTail.EMPTY);
        final FragmentHandler handler =
            (buffer, offset, length, header) -> tail.set(RecordedTail.of(buffer, offset, length, header.position()));
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        try (Subscription subscription = archive.replay(
            recording.recordingId(), from, stop - from, REPLAY_CHANNEL, REPLAY_STREAM_ID)) {
            while (subscription.hasNoImages()) {
                archive.checkForErrorResponse();
                idle(deadlineNs, "the replay of the recorded events");
            }
            final Image image = subscription.imageAtIndex(0);
            final MutableLong position = new MutableLong(from);
            while (position.get() < stop) {
                if (image.poll(handler, FRAGMENT_LIMIT) == 0) {
                    archive.checkForErrorResponse();
                    if (image.isClosed()) {
                        throw new ClusterException("replay of the recorded events ended at position=" + position.get() +
                            " before " + stop);
                    }
                    idle(deadlineNs, "the replay of the recorded events");
                }
                position.set(image.position());
            }
        }
        return tail.get();
    }

    /**
     * Starts to record a publication of events, as a new recording or as the extension of an existing one.
     *
     * @return id of the counter of the recorded position
     */
    int record(final long recordingId, final int sessionId) {
        final String channel = "aeron:ipc?alias=" + EventFrame.ALIAS + "|" +
            CommonContext.SESSION_ID_PARAM_NAME + "=" + sessionId;
        if (recordingId == Aeron.NULL_VALUE) {
            archive.startRecording(channel, EventFrame.STREAM_ID, SourceLocation.LOCAL, true);
        } else {
            archive.extendRecording(recordingId, channel, EventFrame.STREAM_ID, SourceLocation.LOCAL, true);
        }
        final CountersReader counters = aeron.countersReader();
        final long archiveId = archive.archiveId();
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        int counterId = RecordingPos.findCounterIdBySession(counters, sessionId, archiveId);
        while (counterId == CountersReader.NULL_COUNTER_ID) {
            archive.checkForErrorResponse();
            idle(deadlineNs, "the recording of events to begin");
            counterId = RecordingPos.findCounterIdBySession(counters, sessionId, archiveId);
        }
        // The counter exists before the recording has read its settings. The answer to a later request does not.
        archive.getRecordingPosition(RecordingPos.getRecordingId(counters, counterId));
        return counterId;
    }

    @Override
    public void close() {
        CloseHelper.close(archive);
    }

    /** Uses local time, which is safe here: it only limits how long this member may take to start. */
    private void idle(final long deadlineNs, final String awaited) {
        if (deadlineNs - System.nanoTime() < 0) {
            throw new ClusterException("timed out waiting for " + awaited);
        }
        idleStrategy.idle();
    }

    /**
     * A recording of events.
     *
     * @param recordingId   recording id in this archive
     * @param startPosition position of the first frame
     * @param stopPosition  position after the last frame
     * @param mtuLength     MTU of the stream, in bytes; cannot be changed
     */
    record Recording(long recordingId, long startPosition, long stopPosition, int mtuLength) {
    }
}
