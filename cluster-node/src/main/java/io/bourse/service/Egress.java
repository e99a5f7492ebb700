package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The fast but unreliable path to a gateway: the private events of one log entry in as few messages as hold them. The
 * events of a command that no message can hold, and a message that is not accepted after a few attempts, are dropped;
 * the gateway then reads the events from the event stream. Never
 * blocks and never changes state.
 */
final class Egress {
    /** Maximum length of a message, in bytes; given by a term length of 64 KB. */
    static final int MAX_LENGTH = 8 * 1024 - 64;
    private static final int ATTEMPTS_MAX = 3;

    private final UnsafeBuffer frames = new UnsafeBuffer(new byte[2 * MAX_LENGTH]);
    private final AtomicCounter droppedReplies;
    /** Length of the frames of complete commands. */
    private int keptLength;
    private int length;
    private boolean isOverflowing;

    Egress(final AtomicCounter droppedReplies) {
        this.droppedReplies = droppedReplies;
    }

    /** Begins a command. */
    void begin() {
        length = keptLength;
        isOverflowing = false;
    }

    /** Adds a frame of the command. */
    void append(final DirectBuffer buffer, final int offset, final int frameLength) {
        if (isOverflowing || frameLength > MAX_LENGTH - (length - keptLength)) {
            isOverflowing = true;
            return;
        }
        frames.putBytes(length, buffer, offset, frameLength);
        length += frameLength;
    }

    /** Keeps the frames of the command for {@link #flush}. Earlier ones are sent if they leave no room. */
    void keep(final ClientSession session) {
        if (isOverflowing) {
            droppedReplies.increment();
            return;
        }
        if (length > MAX_LENGTH) {
            offer(session, frames, keptLength);
            length -= keptLength;
            frames.putBytes(0, frames.byteArray(), keptLength, length);
        }
        keptLength = length;
    }

    /** Sends the frames that were kept. */
    void flush(final ClientSession session) {
        if (keptLength > 0) {
            offer(session, frames, keptLength);
            keptLength = 0;
        }
    }

    /** Sends a reply, after the frames of earlier commands. */
    void send(final ClientSession session, final DirectBuffer buffer, final int messageLength) {
        flush(session);
        offer(session, buffer, messageLength);
    }

    private void offer(final ClientSession session, final DirectBuffer buffer, final int messageLength) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            if (session.offer(buffer, 0, messageLength) > 0) {
                return;
            }
        }
        droppedReplies.increment();
    }
}
