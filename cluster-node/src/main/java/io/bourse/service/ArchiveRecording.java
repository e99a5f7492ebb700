package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.Cluster;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/** Records the events of a member in its Aeron Archive. */
final class ArchiveRecording implements EventRecording {
    private static final int INITIAL_TERM_ID = 0;

    private final Cluster cluster;
    private final EventSync sync;

    private ExclusivePublication publication;
    private CountersReader aeronCounters;
    private long recordingId = Aeron.NULL_VALUE;
    private int recordingCounterId = CountersReader.NULL_COUNTER_ID;

    ArchiveRecording(final Cluster cluster, final EventSync sync) {
        this.cluster = cluster;
        this.sync = sync;
    }

    /** Waits for the local archive, so it may be called from {@code onStart} only. */
    @Override
    public End open(final long statePosition) {
        final Aeron aeron = cluster.aeron();
        aeronCounters = aeron.countersReader();
        try (EventArchive archive = new EventArchive(cluster)) {
            final EventArchive.Recording recording = archive.findRecording();
            final boolean isContinuing = recording != null && recording.stopPosition() >= statePosition;
            final long recordedPosition = isContinuing ? recording.stopPosition() : statePosition;
            final RecordedTail tail = isContinuing ? archive.readTail(recording) : RecordedTail.EMPTY;
            final ChannelUriStringBuilder channel = new ChannelUriStringBuilder()
                .media(CommonContext.IPC_MEDIA)
                .alias(EventFrame.ALIAS)
                .mtu(isContinuing ? recording.mtuLength() : null)
                .initialPosition(recordedPosition, INITIAL_TERM_ID, EventFrame.TERM_LENGTH);
            publication = aeron.addExclusivePublication(channel.build(), EventFrame.STREAM_ID);
            recordingCounterId = sync.withoutSyncs(() -> archive.record(
                isContinuing ? recording.recordingId() : Aeron.NULL_VALUE, publication.sessionId()));
            recordingId = RecordingPos.getRecordingId(aeronCounters, recordingCounterId);
            sync.recordingId(recordingId);
            return new End(recordedPosition, tail);
        }
    }

    @Override
    public long append(final DirectBuffer packet, final int length) {
        long result = publication.offer(packet, 0, length);
        if (result > 0) {
            return result;
        }
        final IdleStrategy idleStrategy = cluster.idleStrategy();
        idleStrategy.reset();
        while (result < 0) {
            if (result == Publication.BACK_PRESSURED) {
                idleStrategy.idle();
            } else if (result != Publication.ADMIN_ACTION) {
                throw new AgentTerminationException("event stream is gone: " + Publication.errorString(result));
            }
            result = publication.offer(packet, 0, length);
        }
        return result;
    }

    @Override
    public void sync() {
        final IdleStrategy idleStrategy = cluster.idleStrategy();
        idleStrategy.reset();
        while (aeronCounters.getCounterValue(recordingCounterId) < publication.position()) {
            verify();
            idleStrategy.idle();
        }
        sync.sync();
    }

    @Override
    public void verify() {
        if (publication != null && recordingId != Aeron.NULL_VALUE &&
            !RecordingPos.isActive(aeronCounters, recordingCounterId, recordingId)) {
            throw new AgentTerminationException("recording of events has stopped: recordingId=" + recordingId);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(publication);
    }
}
