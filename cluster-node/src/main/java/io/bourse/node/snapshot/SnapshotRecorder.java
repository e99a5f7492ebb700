package io.bourse.node.snapshot;

import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.ClusteredServiceContainer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Records a snapshot in the member's archive. The log has to wait for the same thread and the same disk, so it writes in small
 * portions and rests after each. A recording that was not finished is removed.
 */
final class SnapshotRecorder implements AutoCloseable {
    private static final int PORTION_LENGTH = 256 * 1024;
    private static final long WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(60);
    private static final long REST_NS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    private static final String CHANNEL = ClusteredServiceContainer.Configuration.SNAPSHOT_CHANNEL_DEFAULT;
    private static final int STREAM_ID = ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;

    private final AeronArchive archive;
    private final CountersReader counters;
    private final ExclusivePublication publication;
    private final WritePace pace;
    private final BooleanSupplier hasRoom;
    private final int counterId;
    private final long recordingId;
    private long recordedPosition;
    private boolean isFinished;

    /** The snapshot would take the disk space that the log needs. */
    static final class DiskFullException extends IOException {
        DiskFullException() {
            super("the disk has no room for it");
        }
    }

    SnapshotRecorder(final AeronArchive archive, final WritePace pace, final BooleanSupplier hasRoom) throws IOException {
        this.archive = archive;
        this.pace = pace;
        this.hasRoom = hasRoom;
        requireRoom();
        counters = archive.context().aeron().countersReader();
        publication = archive.context().aeron().addExclusivePublication(CHANNEL, STREAM_ID);
        archive.startRecording(ChannelUri.addSessionId(CHANNEL, publication.sessionId()), STREAM_ID, SourceLocation.LOCAL, true);
        await("begin the recording", () -> findCounterId() != CountersReader.NULL_COUNTER_ID && publication.isConnected());
        counterId = findCounterId();
        recordingId = RecordingPos.getRecordingId(counters, counterId);
    }

    void append(final DirectBuffer message) throws IOException {
        await("take a message", () -> publication.offer(message) > 0);
        if (publication.position() - recordedPosition >= PORTION_LENGTH) {
            final long beginNs = System.nanoTime();
            awaitRecorded();
            final long slowDiskRestNs = Math.min(System.nanoTime() - beginNs, REST_NS_MAX);
            final long pacedRestNs = pace.onWritten(recordedPosition);
            LockSupport.parkNanos(Math.max(slowDiskRestNs, pacedRestNs));
            requireRoom();
        }
    }

    /** Returns the id of the recording when all of it is as durable as the log. */
    long finish() throws IOException {
        awaitRecorded();
        stop();
        if (archive.getStopPosition(recordingId) != recordedPosition) {
            throw new IOException("the archive has ended the recording early");
        }
        isFinished = true;
        return recordingId;
    }

    @Override
    public void close() throws IOException {
        if (!isFinished) {
            stop();
            archive.purgeRecording(recordingId);
        }
    }

    private void requireRoom() throws DiskFullException {
        if (!hasRoom.getAsBoolean()) {
            throw new DiskFullException();
        }
    }

    private int findCounterId() {
        return RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
    }

    private void awaitRecorded() throws IOException {
        await("write the messages", () -> counters.getCounterValue(counterId) >= publication.position());
        recordedPosition = publication.position();
    }

    private void stop() throws IOException {
        archive.tryStopRecordingByIdentity(recordingId);
        await("end the recording", () -> !RecordingPos.isActive(counters, counterId, recordingId));
        publication.close();
    }

    private void await(final String what, final BooleanSupplier isDone) throws IOException {
        final long beginNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new IOException("the member stops");
            }
            if (System.nanoTime() - beginNs > WAIT_NS_MAX) {
                throw new IOException("the archive does not " + what);
            }
            archive.checkForErrorResponse();
            archive.context().idleStrategy().idle();
        }
    }
}
