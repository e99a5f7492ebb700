package io.bourse.gateway.transport.tcp;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A TCP port that clients connect to. */
public final class ListeningPort implements AutoCloseable {
    /** Connections of a port that are not yet accepted. */
    private static final int ACCEPT_BACKLOG = 1_024;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(32 * 1024, 64 * 1024);

    private final OpenConnections open = new OpenConnections();
    private final Channel channel;

    /**
     * Starts to listen.
     *
     * @param address     port 0 for any
     * @param option      that sets the port, for the error message
     * @param connections sets up each new connection
     * @throws PortInUseException if the port is in use
     */
    public ListeningPort(
        final EventLoops group, final InetSocketAddress address, final String option, final ChannelHandler connections) {
        this(group, group, address, option, connections);
    }

    /** The same, with other loops for the connections than for the port. */
    public ListeningPort(
        final EventLoops group, final EventLoopGroup connectionLoops, final InetSocketAddress address, final String option,
        final ChannelHandler connections) {
        final ChannelFuture bound = new ServerBootstrap()
            .group(group, connectionLoops)
            .channelFactory(group.ports())
            .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
            .handler(open)
            .childHandler(connections)
            .bind(address)
            .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new PortInUseException(address, option, bound.cause());
        }
        channel = bound.channel();
        Gauge.builder("bourse.gateway.connections", open, OpenConnections::count).tag("port", option.replaceAll("^--|-port$", ""))
            .description("Open client connections").register(Metrics.globalRegistry);
    }

    /** Throws {@link PortInUseException} if a port could not listen at the address. It accepts no connection itself. */
    public static void requireFree(final InetSocketAddress address, final String option) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        } catch (final IOException inUse) {
            throw new PortInUseException(address, option, inUse);
        }
    }

    /** The number of open connections. They outlast {@link #close}. */
    public int connectionCount() {
        return open.count();
    }

    /** Passes a step of a drain to the open connections, and to those that are accepted later. */
    public void tell(final DrainStep step) {
        open.tell(step);
    }

    /** The port number. */
    public int number() {
        return ((InetSocketAddress)channel.localAddress()).getPort();
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }

    /** Thrown when the gateway cannot listen; the message is for the operator. */
    public static final class PortInUseException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private PortInUseException(final InetSocketAddress address, final String option, final Throwable cause) {
            super("cannot listen at " + address.getHostString() + ":" + address.getPort() + " (" + cause.getMessage() +
                "): end the process that uses the port, or choose another with " + option, cause);
        }
    }
}
