package io.bourse.client;

/**
 * The position of a consumer in the event stream: the newest event it has taken, with the data that identifies this event. A
 * reader uses them to detect that a member has another history.
 */
public final class EventCheckpoint {
    private long epoch;
    private long eventSequence;
    private long startPosition;
    private long nextPosition;
    private int chainHash;

    /** Creates a checkpoint before the first event. */
    public EventCheckpoint() {
    }

    /** Creates a checkpoint at an event that was taken earlier. */
    public EventCheckpoint(
        final long epoch,
        final long eventSequence,
        final long startPosition,
        final long nextPosition,
        final int chainHash) {
        set(epoch, eventSequence, startPosition, nextPosition, chainHash);
    }

    /** Moves to another event. */
    public EventCheckpoint set(
        final long newEpoch,
        final long newEventSequence,
        final long newStartPosition,
        final long newNextPosition,
        final int newChainHash) {
        epoch = newEpoch;
        eventSequence = newEventSequence;
        startPosition = newStartPosition;
        nextPosition = newNextPosition;
        chainHash = newChainHash;
        return this;
    }

    /** Moves to the event of another checkpoint. */
    public EventCheckpoint set(final EventCheckpoint other) {
        return set(other.epoch, other.eventSequence, other.startPosition, other.nextPosition, other.chainHash);
    }

    /** Returns an independent copy. */
    public EventCheckpoint copy() {
        return new EventCheckpoint(epoch, eventSequence, startPosition, nextPosition, chainHash);
    }

    /** Whether no event has been taken yet. */
    public boolean isBeginning() {
        return eventSequence == 0;
    }

    /** Epoch of the stream; 0 at the beginning. */
    public long epoch() {
        return epoch;
    }

    /** Sequence of the newest event taken; 0 at the beginning. */
    public long eventSequence() {
        return eventSequence;
    }

    /** Stream position at which the newest event taken begins. */
    public long startPosition() {
        return startPosition;
    }

    /** Stream position at which the next event begins. */
    public long nextPosition() {
        return nextPosition;
    }

    /** Chain hash of the newest event taken, an unsigned 32-bit number. */
    public int chainHash() {
        return chainHash;
    }

    @Override
    public String toString() {
        return "EventCheckpoint{epoch=" + epoch + ", eventSequence=" + eventSequence +
            ", startPosition=" + startPosition + ", nextPosition=" + nextPosition +
            ", chainHash=" + Integer.toHexString(chainHash) + '}';
    }
}
