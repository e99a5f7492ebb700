package io.bourse.gateway.transport.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;

import java.util.concurrent.TimeUnit;

/** Tells a client that reads slowly from one that has stopped. Runs on the event loop of its open connection. */
public final class WriteProgress {
    private final Channel channel;
    /** The message that was being written at the last look, and how much of it the socket had taken. */
    private Object message;
    private long writtenLength;
    private long changedNs;

    public WriteProgress(final Channel channel) {
        this.channel = channel;
    }

    /** Whether output waits for room in the socket. */
    public boolean isWaiting() {
        final ChannelOutboundBuffer output = channel.unsafe().outboundBuffer();
        return output != null && !output.isEmpty();
    }

    /** Whether output waits, and the client has taken none for this time. It must be called regularly. */
    public boolean hasStalled(final long stallMs) {
        if (!isWaiting()) {
            message = null;
            return false;
        }
        final ChannelOutboundBuffer output = channel.unsafe().outboundBuffer();
        if (output.current() != message || output.currentProgress() != writtenLength) {
            message = output.current();
            writtenLength = output.currentProgress();
            changedNs = System.nanoTime();
        }
        return System.nanoTime() - changedNs >= TimeUnit.MILLISECONDS.toNanos(stallMs) && !hasKernelSent(stallMs);
    }

    /** Linux takes more only when a third of its buffer is free, which may be over a megabyte, so its own sending counts too. */
    private boolean hasKernelSent(final long withinMs) {
        return channel instanceof final EpollSocketChannel socket && socket.tcpInfo().lastDataSent() < withinMs;
    }
}
