package io.bourse.service;

import org.agrona.DirectBuffer;

/** Receives the messages of a snapshot in their order. */
@FunctionalInterface
public interface SnapshotSink {
    /** Stores the message at offset 0 of the buffer, and waits while there is no room for it. */
    void write(DirectBuffer message, int length);
}
