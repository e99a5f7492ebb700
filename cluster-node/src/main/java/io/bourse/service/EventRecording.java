package io.bourse.service;

import org.agrona.DirectBuffer;

/**
 * The place where a member records its events. {@link ArchiveRecording} is the real one, and the simulator has a stand-in. Only
 * the thread of the service uses it.
 */
public interface EventRecording extends AutoCloseable {
    /**
     * Where an opened recording continues.
     *
     * @param position the position at which the next packet is recorded
     * @param tail     the newest event before that position
     */
    record End(long position, RecordedTail tail) {
    }

    /**
     * Continues the newest recording if it reaches the loaded state, and otherwise begins a new one at that position.
     *
     * @param statePosition the position after the newest event of the loaded state, or 0 for the empty state
     */
    End open(long statePosition);

    /** Records the packet at offset 0 of the buffer, and returns the position after it. Waits while there is no room. */
    long append(DirectBuffer packet, int length);

    /** Waits until everything that was appended is on disk. */
    void sync();

    /** Terminates the member if the recording has stopped, because events would be lost. */
    void verify();

    @Override
    void close();
}
