package io.bourse.service;

import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The recorded event stream of this member. Positions are computed, not taken from the publication. During a replay of the
 * log after a start, events that are already recorded are only counted, and the newest of them must match the recording. The
 * recordings of all members therefore have the same frame at the same position, and a restart causes neither gaps nor
 * duplicates. Not final, because {@link LogReplay} uses it without a member.
 */
class EventStream implements AutoCloseable {
    private final ServiceCounters counters;

    private EventRecording recording;
    private RecordedTail tail;
    private long recordedPosition;
    private long position;
    private boolean isTailVerified;

    EventStream(final ServiceCounters counters) {
        this.counters = counters;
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
     * Opens the recording.
     *
     * @param statePosition position after the newest event in the loaded state; 0 for the empty state
     */
    void start(final EventRecording newRecording, final long statePosition) {
        recording = newRecording;
        position = statePosition;
        final EventRecording.End end = recording.open(statePosition);
        recordedPosition = end.position();
        tail = end.tail();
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
            final long result = recording.append(packet, length);
            if (result != end) {
                throw new IllegalStateException("packet ended at position=" + result + " instead of " + end);
            }
            counters.events.getAndAdd(eventCount);
        }
        position = end;
    }

    /** Waits until everything published is recorded and synced, so that a snapshot is never ahead of the recording. */
    void awaitRecorded() {
        recording.sync();
    }

    /** Terminates the member if its recording has stopped, because events would be lost. */
    void verifyRecording() {
        recording.verify();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(recording);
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
}
