package io.bourse.media;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A selector on all sockets of a media driver. It lets the driver sleep until a packet arrives. It also saves system calls:
 * Aeron reads every socket in every duty cycle, and here only those with a packet are read.
 */
final class DriverSockets implements AutoCloseable {
    private static final int BIND_ATTEMPTS_MAX = 100;
    private static final long BIND_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Selector selector;
    private OptionalInt pausedStreamId = OptionalInt.empty();

    /** @param driver settings of a driver that is about to be launched; its endpoint suppliers are replaced */
    DriverSockets(final MediaDriver.Context driver) {
        try {
            selector = Selector.open();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot open a selector: " + e.getMessage(), e);
        }
        watchSendEndpoints(driver);
        // With other endpoints, such as those of a test that drops packets, the driver polls.
        if (System.getProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null) {
            watchReceiveEndpoints(driver);
        }
    }

    /**
     * Finds the sockets that the next duty cycle reads.
     *
     * @param timeoutMs longest wait for a packet or for {@link #wake}; 0 returns at once
     * @return the number of these sockets
     */
    int select(final long timeoutMs) {
        try {
            return timeoutMs == 0 ? selector.selectNow(DriverSockets::onReadable) :
                selector.select(DriverSockets::onReadable, timeoutMs);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot wait for the sockets of the media driver: " + e.getMessage(), e);
        }
    }

    /** Drops the arriving packets of a stream, or of none. Only the driver's thread may call this. */
    void pause(final OptionalInt streamId) {
        pausedStreamId = streamId;
    }

    Selector selector() {
        return selector;
    }

    /** Ends the wait in {@link #select}. May be called from any thread. */
    void wake() {
        selector.wakeup();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(selector);
    }

    private void watchSendEndpoints(final MediaDriver.Context driver) {
        driver.sendChannelEndpointSupplier((udpChannel, status, context) ->
            new SendChannelEndpoint(udpChannel, status, context) {
                private final MutableBoolean isReadable = new MutableBoolean();

                @Override
                public void openDatagramChannel(final AtomicCounter statusIndicator) {
                    openWhenFree(super::openDatagramChannel, statusIndicator);
                    register(receiveDatagramChannel, isReadable);
                }

                /** The replay of a recording fills packets up to the recording's MTU, which may be above the network's. */
                @Override
                public int send(final ByteBuffer frames) {
                    final int end = frames.limit();
                    final int split = endOfPacket(frames, driver.mtuLength());
                    return split == end ? super.send(frames) :
                        super.send(frames.limit(split)) + send(frames.limit(end).position(split));
                }

                @Override
                public InetSocketAddress receive(final ByteBuffer buffer) {
                    return getAndClear(isReadable) ? super.receive(buffer) : null;
                }
            });
    }

    /** The index after the frames that fit into a packet, or after the first one if that is longer. */
    private static int endOfPacket(final ByteBuffer frames, final int packetLength) {
        if (frames.remaining() <= packetLength) {
            return frames.limit();
        }
        int end = endOfFrame(frames, frames.position());
        while (end < frames.limit() && endOfFrame(frames, end) - frames.position() <= packetLength) {
            end = endOfFrame(frames, end);
        }
        return end;
    }

    /** Of a padding frame only the header is sent, as the last of the frames. */
    private static int endOfFrame(final ByteBuffer frames, final int start) {
        final int length = frames.order(ByteOrder.LITTLE_ENDIAN).getInt(start);
        return Math.min(frames.limit(), start + BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT));
    }

    private void watchReceiveEndpoints(final MediaDriver.Context driver) {
        driver.receiveChannelEndpointSupplier((udpChannel, dispatcher, status, context) ->
            new ReceiveChannelEndpoint(udpChannel, dispatcher, status, context) {
                private final MutableBoolean isReadable = new MutableBoolean();

                @Override
                public void openDatagramChannel(final AtomicCounter statusIndicator) {
                    openWhenFree(super::openDatagramChannel, statusIndicator);
                    register(receiveDatagramChannel, isReadable);
                }

                @Override
                public int addDestination(final ReceiveDestinationTransport transport) {
                    register(transport.receiveDatagramChannel(), isReadable);
                    return super.addDestination(transport);
                }

                @Override
                public void onSetupMessage(
                    final SetupFlyweight header, final UnsafeBuffer buffer, final int length, final InetSocketAddress source,
                    final int transportIndex) {
                    super.onSetupMessage(header, buffer, length, source, transportIndex);
                    FailedImages.forget(dispatcher, header.sessionId(), header.streamId());
                }

                @Override
                public int onDataPacket(
                    final DataHeaderFlyweight header, final UnsafeBuffer buffer, final int length,
                    final InetSocketAddress source, final int transportIndex) {
                    final boolean isPaused = pausedStreamId.isPresent() && pausedStreamId.getAsInt() == header.streamId();
                    return isPaused ? 0 : super.onDataPacket(header, buffer, length, source, transportIndex);
                }

                @Override
                public InetSocketAddress receive(final ByteBuffer buffer) {
                    return getAndClear(isReadable) ? super.receive(buffer) : null;
                }
            });
    }

    /**
     * A child process, such as a snapshot writer, holds copies of all sockets while it starts. A port that this process has just
     * closed, as {@link ResponsePorts} does before each use, is then still taken for a moment.
     */
    private static void openWhenFree(final Consumer<AtomicCounter> open, final AtomicCounter status) {
        for (int attempt = 1; attempt < BIND_ATTEMPTS_MAX; attempt++) {
            try {
                // Only the last attempt gets the status, because an endpoint never leaves the status of an error.
                open.accept(null);
                return;
            } catch (final AeronException failure) {
                if (!(failure.getCause() instanceof BindException)) {
                    throw failure;
                }
                LockSupport.parkNanos(BIND_PAUSE_NS);
            }
        }
        open.accept(status);
    }

    private void register(final DatagramChannel channel, final MutableBoolean isReadable) {
        try {
            if (channel != null) {
                channel.register(selector, SelectionKey.OP_READ, isReadable);
            }
        } catch (final ClosedChannelException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void onReadable(final SelectionKey key) {
        ((MutableBoolean) key.attachment()).set(true);
    }

    private static boolean getAndClear(final MutableBoolean flag) {
        final boolean value = flag.get();
        flag.set(false);
        return value;
    }
}
