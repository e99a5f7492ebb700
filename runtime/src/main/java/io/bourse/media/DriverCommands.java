package io.bourse.media;

import io.aeron.CncFileDescriptor;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.io.File;
import java.nio.MappedByteBuffer;

/** Watches the commands that clients send to a media driver, and its notices to them. No stream begins or ends without one. */
final class DriverCommands implements AutoCloseable {
    private final MappedByteBuffer file;
    private final RingBuffer toDriver;
    private final AtomicBuffer toClients;
    private long seen;

    DriverCommands(final File cncFile) {
        file = IoUtil.mapExistingFile(cncFile, "cnc");
        final DirectBuffer layout = CncFileDescriptor.createMetaDataBuffer(file);
        toDriver = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(file, layout));
        toClients = CncFileDescriptor.createToClientsBuffer(file, layout);
    }

    /** Whether the driver has read a command or has written a notice since the last call. */
    boolean haveMoved() {
        final long before = seen;
        seen = toDriver.consumerPosition() + toClients.getLongVolatile(
            toClients.capacity() - BroadcastBufferDescriptor.TRAILER_LENGTH + BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET);
        return seen != before;
    }

    @Override
    public void close() {
        BufferUtil.free(file);
    }
}
