package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.Cluster;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * The recorded event stream of this member. Positions are computed, not taken from the publication. During a replay of the
 * log after a start, events that are already recorded are only counted, and the newest of them must match the recording. The
 * recordings of all members therefore have the same frame at the same position, and a restart causes neither gaps nor
 * duplicates. Not final, because {@link LogReplay} uses it without a member.
 */
class EventStream implements AutoCloseable {
    private static final int INITIAL_TERM_ID = 0;

    private final ServiceCounters counters;
    private final EventSync sync;
    private Cluster cluster;
    private ExclusivePublication publication;
    private CountersReader aeronCounters;
    private RecordedTail tail;
    private long recordingId = Aeron.NULL_VALUE;
    private int recordingCounterId = CountersReader.NULL_COUNTER_ID;
    private long recordedPosition;
    private long position;
    private boolean isTailVerified;

    /** Creates a stream whose recording is never synced. */
    EventStream(final ServiceCounters counters) {
        this(counters, new EventSync(new Archive.Context().fileSyncLevel(0)));
    }

    EventStream(final ServiceCounters counters, final EventSync sync) {
        this.counters = counters;
        this.sync = sync;
    }

    /** Position after the newest packet of events of the log processed so far. */
    long position() {
        return position;
    }

    /** Whether neither the state nor the recording has an event. */
    boolean isEmpty() {
        return position == 0 && recordedPosition == 0;
    }

    /**
     * Opens the stream and its recording. Waits for the local archive, so it may be called from {@code onStart} only.
     *
     * @param startingCluster cluster of the service
     * @param statePosition   position after the newest event in the loaded state; 0 for the empty state
     */
    void start(final Cluster startingCluster, final long statePosition) {
        cluster = startingCluster;
        position = statePosition;
        final Aeron aeron = cluster.aeron();
        aeronCounters = aeron.countersReader();
        try (EventArchive archive = new EventArchive(cluster)) {
            final EventArchive.Recording recording = archive.findRecording();
            final boolean isContinuing = recording != null && recording.stopPosition() >= statePosition;
            recordedPosition = isContinuing ? recording.stopPosition() : statePosition;
            tail = isContinuing ? archive.readTail(recording) : RecordedTail.EMPTY;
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
        }
    }

    /**
     * Compares the newest recorded event with the loaded state if both are at the same position.
     *
     * @param eventSequence sequence of the newest event in the loaded state
     * @param epoch         epoch of the loaded state
     * @param chainHash     chain hash of the newest event in the loaded state
     */
    void verifyStart(final long eventSequence, final long epoch, final int chainHash) {
        if (eventSequence != 0 && tail.endPosition() == position) {
            verifyTail(eventSequence, epoch, chainHash);
        }
    }

    /**
     * Appends a packet of events.
     *
     * @param packet        buffer that holds the packet at offset 0, see {@link io.bourse.wire.EventPacketWriter}
     * @param length        length of the packet, in bytes
     * @param eventCount    number of events in the packet
     * @param eventSequence sequence of the last event
     * @param epoch         epoch of the events
     * @param chainHash     chain hash of the last event
     */
    void append(
        final DirectBuffer packet, final int length, final int eventCount, final long eventSequence, final long epoch,
        final int chainHash) {
        if (position < tail.endPosition() && tail.schemaVersion() < MessageHeaderDecoder.SCHEMA_VERSION) {
            throw new IllegalStateException("the log after the newest snapshot was executed by an older version with other " +
                "rules: start that version, run ./bourse cluster shutdown to take a snapshot, then start this version");
        }
        final long end = EventPosition.end(position, length, EventFrame.TERM_LENGTH);
        if (end <= recordedPosition) {
            if (tail.endPosition() > 0 && epoch != tail.epoch()) {
                throw new DivergedException("recorded events are of epoch=" + tail.epoch() + ", the log is of epoch=" + epoch +
                    ": one of them belongs to another history");
            }
            if (end == tail.endPosition()) {
                verifyTail(eventSequence, epoch, chainHash);
            }
            counters.suppressedEvents.getAndAdd(eventCount);
        } else {
            if (!isTailVerified && tail.endPosition() > position) {
                throw new DivergedException("recorded events end at position=" + tail.endPosition() +
                    " which is not an event boundary: this data folder belongs to another history");
            }
            final long result = offer(packet, length);
            if (result != end) {
                throw new IllegalStateException("packet ended at position=" + result + " instead of " + end);
            }
            counters.events.getAndAdd(eventCount);
        }
        position = end;
    }

    /** Waits until everything published is recorded and synced, so that a snapshot is never ahead of the recording. */
    void awaitRecorded() {
        final IdleStrategy idleStrategy = cluster.idleStrategy();
        idleStrategy.reset();
        while (aeronCounters.getCounterValue(recordingCounterId) < publication.position()) {
            verifyRecording();
            idleStrategy.idle();
        }
        sync.sync();
    }

    /** Terminates the member if its recording has stopped, because events would be lost. */
    void verifyRecording() {
        if (publication != null && recordingId != Aeron.NULL_VALUE &&
            !RecordingPos.isActive(aeronCounters, recordingCounterId, recordingId)) {
            throw new AgentTerminationException("recording of events has stopped: recordingId=" + recordingId);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(publication);
    }

    private void verifyTail(final long eventSequence, final long epoch, final int chainHash) {
        if (eventSequence != tail.eventSequence() || epoch != tail.epoch() || chainHash != tail.chainHash()) {
            throw new DivergedException("recorded events belong to another history: at position=" +
                tail.endPosition() + " recorded eventSequence=" + tail.eventSequence() + " epoch=" + tail.epoch() +
                " chainHash=" + Integer.toHexString(tail.chainHash()) + " but now eventSequence=" + eventSequence +
                " epoch=" + epoch + " chainHash=" + Integer.toHexString(chainHash));
        }
        isTailVerified = true;
    }

    private long offer(final DirectBuffer packet, final int length) {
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
}
