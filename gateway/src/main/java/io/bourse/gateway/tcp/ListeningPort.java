package io.bourse.gateway.tcp;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;

import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP port that clients connect to. */
public final class ListeningPort implements AutoCloseable {
    /** Connections of a port that are not yet accepted. */
    private static final int ACCEPT_BACKLOG = 1_024;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(32 * 1024, 64 * 1024);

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
            .handler(countConnections(option))
            .childHandler(connections)
            .bind(address)
            .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new PortInUseException("cannot listen at " + address.getHostString() + ":" + address.getPort() + " (" +
                bound.cause().getMessage() + "): end the process that uses the port, or choose another with " + option,
                bound.cause());
        }
        channel = bound.channel();
    }

    private static ChannelHandler countConnections(final String option) {
        final AtomicInteger count = new AtomicInteger();
        Gauge.builder("bourse.gateway.connections", count, AtomicInteger::get).tag("port", option.replaceAll("^--|-port$", ""))
            .description("Open client connections").register(Metrics.globalRegistry);
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(final ChannelHandlerContext ctx, final Object accepted) {
                count.incrementAndGet();
                ((Channel)accepted).closeFuture().addListener(closed -> count.decrementAndGet());
                ctx.fireChannelRead(accepted);
            }
        };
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

        private PortInUseException(final String message, final Throwable cause) {
            super(message, cause);
        }
    }
}
