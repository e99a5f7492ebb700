package io.bourse.gateway.transport.tcp;

import io.bourse.media.Core;
import io.netty.channel.ChannelFactory;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.nio.channels.spi.SelectorProvider;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** Event loops, with the kind of socket that they serve. The simulator supplies its own sockets through the constructor. */
public final class EventLoops extends MultiThreadIoEventLoopGroup {
    private static final ChannelFactory<ServerChannel> SYSTEM_PORTS =
        () -> Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();

    private final ChannelFactory<ServerChannel> ports;

    /** Creates loops whose ports listen with the channels of a factory. */
    public EventLoops(
        final int count, final ThreadFactory threads, final IoHandlerFactory handlers,
        final ChannelFactory<ServerChannel> ports) {
        super(count, threads, handlers);
        this.ports = ports;
    }

    /** Creates event loops for ports. They use epoll where possible, because NIO allocates for each read and write. */
    public static EventLoops create(final int count, final String name) {
        return new EventLoops(count, new DefaultThreadFactory(name, true),
            Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory(), SYSTEM_PORTS);
    }

    /** Creates an event loop for each core, which polls its sockets without ever sleeping. */
    public static EventLoops spinning(final List<Core> cores, final String name) {
        final Iterator<Core> next = cores.iterator();
        final SelectStrategyFactory spinning = () -> {
            final Core core = next.next();
            return (selectNow, hasTasks) -> {
                core.spin();
                return selectNow.get();
            };
        };
        return new EventLoops(cores.size(), new DefaultThreadFactory(name, true), Epoll.isAvailable() ?
            EpollIoHandler.newFactory(0, spinning) : NioIoHandler.newFactory(SelectorProvider.provider(), spinning),
            SYSTEM_PORTS);
    }

    ChannelFactory<ServerChannel> ports() {
        return ports;
    }
}
