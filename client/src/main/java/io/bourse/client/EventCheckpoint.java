package io.bourse.client;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The position of a consumer in the event stream: the newest event it has taken, with the data that identifies this event. A
 * reader uses them to detect that a member has another history.
 */
public final class EventCheckpoint {
    private static final Pattern CURSOR = Pattern.compile("-?[0-9]+([.][0-9]+){3}[.]-?[0-9]+");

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

    /**
     * Reads a cursor of the event feed: the five numbers of the constructor, joined by dots.
     *
     * @return empty if the text is no cursor
     */
    public static Optional<EventCheckpoint> ofCursor(final String cursor) {
        if (!CURSOR.matcher(cursor).matches()) {
            return Optional.empty();
        }
        try {
            final long[] numbers = Stream.of(cursor.split("[.]")).mapToLong(Long::parseLong).toArray();
            return Optional.of(new EventCheckpoint(numbers[0], numbers[1], numbers[2], numbers[3], (int) numbers[4]));
        } catch (final NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    /** Its text as a cursor of the event feed. */
    public String cursor() {
        return epoch + "." + eventSequence + "." + startPosition + "." + nextPosition + "." + Integer.toUnsignedString(chainHash);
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
