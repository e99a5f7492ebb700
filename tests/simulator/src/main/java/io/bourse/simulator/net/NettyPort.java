package io.bourse.simulator.net;

import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.simulator.host.Host;
import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.local.LocalIoHandler;

import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** A listening port of the simulated network as a channel of Netty. */
public final class NettyPort extends AbstractServerChannel {
    private final ChannelConfig config = new NettyOptions(this);
    private final Network network;
    private InetSocketAddress address;
    private boolean isClosed;

    private NettyPort(final Network network) {
        this.network = network;
    }

    /** Creates one real event loop of Netty, on a thread of a simulated process, whose ports are in the simulated network. */
    public static EventLoops eventLoops(final Host host, final Network network) {
        return new EventLoops(1, host.threads().factory(), LocalIoHandler.newFactory(), () -> new NettyPort(network));
    }

    /** A loop that has stopped no longer looks at its sockets. */
    static void unlessStopped(final EventLoop loop, final Runnable task) {
        if (!loop.isShuttingDown()) {
            loop.execute(task);
        }
    }

    @Override
    protected void doBind(final SocketAddress local) {
        address = (InetSocketAddress) local;
        network.listen(address.getPort(), socket -> unlessStopped(eventLoop(),
            () -> pipeline().fireChannelRead(new NettySocket(this, socket)).fireChannelReadComplete()));
    }

    @Override
    protected void doClose() {
        isClosed = true;
        network.closePort(address.getPort());
    }

    @Override
    protected void doBeginRead() {
        // Connections are always accepted.
    }

    @Override
    protected boolean isCompatible(final EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return address;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public boolean isActive() {
        return !isClosed && address != null;
    }
}
