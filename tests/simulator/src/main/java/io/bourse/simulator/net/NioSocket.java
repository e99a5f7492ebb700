package io.bourse.simulator.net;

import io.bourse.simulator.loader.Replaces;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * The client's end of a simulated connection as a non-blocking channel of the JDK, which the Java trading client uses. A change
 * of the connection unparks the thread that has connected it.
 */
public final class NioSocket extends SocketChannel {
    private static Network network;

    private Socket socket;

    private NioSocket() {
        super(SelectorProvider.provider());
    }

    /** Directs all later connections to the network of a run. */
    public static void use(final Network ofRun) {
        network = ofRun;
    }

    @Replaces(SocketChannel.class)
    public static SocketChannel open() {
        return new NioSocket();
    }

    @Override
    public boolean connect(final SocketAddress remote) throws IOException {
        final Thread owner = Thread.currentThread();
        socket = network.connect(((InetSocketAddress) remote).getPort());
        socket.onChange(() -> LockSupport.unpark(owner));
        return true;
    }

    @Override
    public boolean finishConnect() {
        return isConnected();
    }

    @Override
    public boolean isConnected() {
        return socket != null;
    }

    @Override
    public boolean isConnectionPending() {
        return false;
    }

    @Override
    public int read(final ByteBuffer target) throws IOException {
        return socket.read(target);
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        return socket.write(source);
    }

    @Override
    protected void implCloseSelectableChannel() {
        if (socket != null) {
            socket.close();
        }
    }

    @Override
    protected void implConfigureBlocking(final boolean isBlocking) {
        if (isBlocking) {
            throw unsupported();
        }
    }

    @Override
    public <T> SocketChannel setOption(final SocketOption<T> option, final T value) {
        return this;
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }

    @Override
    public <T> T getOption(final SocketOption<T> option) {
        throw unsupported();
    }

    @Override
    public long read(final ByteBuffer[] targets, final int offset, final int length) {
        throw unsupported();
    }

    @Override
    public long write(final ByteBuffer[] sources, final int offset, final int length) {
        throw unsupported();
    }

    @Override
    public SocketChannel bind(final SocketAddress local) {
        throw unsupported();
    }

    @Override
    public SocketChannel shutdownInput() {
        throw unsupported();
    }

    @Override
    public SocketChannel shutdownOutput() {
        throw unsupported();
    }

    @Override
    public java.net.Socket socket() {
        throw unsupported();
    }

    @Override
    public SocketAddress getRemoteAddress() {
        throw unsupported();
    }

    @Override
    public SocketAddress getLocalAddress() {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("the simulated socket has only what the trading client uses");
    }
}
