package io.bourse.client.cluster;

import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.WithDeadlineEncoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The sequenced messages from the oldest unanswered one to the newest one, as they were sent, so that they can be resent. A
 * number is never reused for another message. Answers may arrive in any order.
 */
final class InFlightWindow {
    /** Maximum number of messages in flight. */
    static final int CAPACITY = 8_192;
    /** Longest message that fits into a slot, in bytes. A longer one, which is rare, gets memory of its own. */
    static final int MESSAGE_LENGTH_MAX = 704;

    private static final long ANSWERED = 0;
    private static final int SEQUENCE_OFFSET =
        MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.inSequenceEncodingOffset();
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ENVELOPE_LENGTH = HEADER_LENGTH + WithDeadlineEncoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final WithDeadlineEncoder envelope = new WithDeadlineEncoder();
    private final UnsafeBuffer messages;
    private final UnsafeBuffer[] longMessages;
    private final int[] lengths;
    private final long[] correlationIds;
    private final long[] deadlinesNs;
    private final int capacity;
    private long headSequence = 1;
    private long nextSequence = 1;
    private long answeredSequenceMax;

    InFlightWindow() {
        this(CAPACITY);
    }

    InFlightWindow(final int capacity) {
        if (!BitUtil.isPowerOfTwo(capacity)) {
            throw new IllegalArgumentException("capacity must be a power of two: " + capacity);
        }
        this.capacity = capacity;
        this.messages = new UnsafeBuffer(new byte[capacity * MESSAGE_LENGTH_MAX]);
        this.longMessages = new UnsafeBuffer[capacity];
        this.lengths = new int[capacity];
        this.correlationIds = new long[capacity];
        this.deadlinesNs = new long[capacity];
    }

    boolean isFull() {
        return nextSequence - headSequence == capacity;
    }

    /** Oldest unanswered number; {@link #nextSequence()} if there is none. */
    long headSequence() {
        return headSequence;
    }

    /** Number of the next new message. */
    long nextSequence() {
        return nextSequence;
    }

    /** Highest answered number. */
    long answeredSequenceMax() {
        return answeredSequenceMax;
    }

    /**
     * Copies a message into the slot of number {@link #nextSequence()}. It is not part of the window until {@link #commit}.
     * Unless the deadline is {@link RequestDeadline#NONE}, the message is enclosed in a WithDeadline.
     */
    void stage(final DirectBuffer message, final int offset, final int length, final long engineDeadlineNs) {
        final int envelopeLength = engineDeadlineNs == RequestDeadline.NONE ? 0 : ENVELOPE_LENGTH;
        final int totalLength = envelopeLength + length;
        longMessages[slot(nextSequence)] = totalLength > MESSAGE_LENGTH_MAX ? new UnsafeBuffer(new byte[totalLength]) : null;
        lengths[slot(nextSequence)] = totalLength;
        final UnsafeBuffer buffer = buffer(nextSequence);
        final int index = messageOffset(nextSequence);
        buffer.putBytes(index + envelopeLength, message, offset, length);
        buffer.putLong(index + envelopeLength + SEQUENCE_OFFSET, nextSequence, ByteOrder.LITTLE_ENDIAN);
        if (envelopeLength > 0) {
            envelope.wrapAndApplyHeader(buffer, index, messageHeader).deadlineNs(engineDeadlineNs);
            buffer.putBytes(
                index + HEADER_LENGTH, buffer, index + ENVELOPE_LENGTH + HEADER_LENGTH, CommandHeaderEncoder.ENCODED_LENGTH);
        }
    }

    /** Sets the deadline of the request of the staged message. */
    void stageDeadline(final long deadlineNs) {
        deadlinesNs[slot(nextSequence)] = deadlineNs;
    }

    long deadlineNs(final long sequence) {
        return deadlinesNs[slot(sequence)];
    }

    /** Adds the staged message after it was sent. Returns its number. */
    long commit(final long correlationId) {
        correlationIds[slot(nextSequence)] = correlationId;
        return nextSequence++;
    }

    boolean isUnanswered(final long sequence) {
        return sequence >= headSequence && sequence < nextSequence && correlationIds[slot(sequence)] != ANSWERED;
    }

    /** Correlation id of an unanswered message. */
    long correlationId(final long sequence) {
        return correlationIds[slot(sequence)];
    }

    /** Marks a message as answered. Returns false if it was answered before or belongs to another process. */
    boolean answer(final long sequence, final long correlationId) {
        if (!isUnanswered(sequence) || correlationIds[slot(sequence)] != correlationId) {
            return false;
        }
        answeredSequenceMax = Math.max(answeredSequenceMax, sequence);
        release(sequence);
        return true;
    }

    /** Removes a message whose response will never arrive. */
    void release(final long sequence) {
        correlationIds[slot(sequence)] = ANSWERED;
        longMessages[slot(sequence)] = null;
        while (headSequence < nextSequence && correlationIds[slot(headSequence)] == ANSWERED) {
            headSequence++;
        }
    }

    /** Clears the window and restarts at number 1. */
    void clear() {
        Arrays.fill(correlationIds, ANSWERED);
        headSequence = 1;
        nextSequence = 1;
        answeredSequenceMax = 0;
    }

    UnsafeBuffer buffer(final long sequence) {
        return longMessages[slot(sequence)] == null ? messages : longMessages[slot(sequence)];
    }

    int messageOffset(final long sequence) {
        return longMessages[slot(sequence)] == null ? slot(sequence) * MESSAGE_LENGTH_MAX : 0;
    }

    int messageLength(final long sequence) {
        return lengths[slot(sequence)];
    }

    private int slot(final long sequence) {
        return (int) (sequence & (capacity - 1));
    }
}
