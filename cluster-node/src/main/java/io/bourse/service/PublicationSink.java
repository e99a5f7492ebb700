package io.bourse.service;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/** Writes a snapshot into the publication that Aeron Cluster records. */
final class PublicationSink implements SnapshotSink {
    /** A wake-up is a system call, and the archive writes a large block as fast as a small one. */
    private static final int MESSAGES_PER_WAKE = 64;

    private final ExclusivePublication publication;
    private final IdleStrategy idleStrategy;
    private long messageCount;

    PublicationSink(final ExclusivePublication publication, final IdleStrategy idleStrategy) {
        this.publication = publication;
        this.idleStrategy = idleStrategy;
    }

    @Override
    public void write(final DirectBuffer message, final int length) {
        while (true) {
            final long result = publication.offer(message, 0, length);
            if (result > 0) {
                // Wakes the archive, which would otherwise sleep until the window is full.
                messageCount++;
                if (messageCount % MESSAGES_PER_WAKE == 0) {
                    idleStrategy.idle(1);
                }
                return;
            }
            if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                throw new AgentTerminationException("snapshot cannot be written: " + Publication.errorString(result));
            }
            idleStrategy.idle();
        }
    }
}
