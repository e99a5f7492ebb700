package io.bourse.simulator.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.SingleThreadEventExecutor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;

/** The server's end of a simulated connection as a channel of Netty. */
final class NettySocket extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int READ_LENGTH_MAX = 2_048;
    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000);

    private final ChannelConfig config = new NettyOptions(this);
    private final Runnable closer = () -> unsafe().close(voidPromise());
    private final Socket socket;
    private boolean isClosed;
    private boolean isReadWanted;

    NettySocket(final NettyPort port, final Socket socket) {
        super(port);
        this.socket = socket;
    }

    /** A loop that stops closes its connections, as it does with those of the operating system. */
    @Override
    protected void doRegister(final ChannelPromise promise) {
        ((SingleThreadEventExecutor) eventLoop()).addShutdownHook(closer);
        promise.setSuccess();
    }

    @Override
    protected void doBeginRead() {
        isReadWanted = true;
        socket.onChange(() -> NettyPort.unlessStopped(eventLoop(), this::onChange));
        if (socket.isReadable()) {
            eventLoop().execute(this::onChange);
        }
    }

    private void onChange() {
        if (!isClosed) {
            ((Operations) unsafe()).writeWaiting();
        }
        if (!isClosed && isReadWanted && socket.isReadable()) {
            receive();
        }
    }

    private void receive() {
        isReadWanted = false;
        final ByteBuffer bytes = ByteBuffer.allocate(READ_LENGTH_MAX);
        try {
            if (socket.read(bytes) < 0) {
                unsafe().close(voidPromise());
            } else {
                pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes.array(), 0, bytes.position())).fireChannelReadComplete();
            }
        } catch (final IOException reset) {
            pipeline().fireExceptionCaught(reset);
            unsafe().close(voidPromise());
        }
    }

    @Override
    protected void doWrite(final ChannelOutboundBuffer waiting) throws IOException {
        while (waiting.current() instanceof ByteBuf message) {
            final int length = message.readableBytes();
            final int written = length == 0 ? 0 : socket.write(message.nioBuffer());
            waiting.removeBytes(written);
            if (written < length) {
                return;
            }
        }
    }

    @Override
    protected void doClose() {
        isClosed = true;
        socket.close();
        ((SingleThreadEventExecutor) eventLoop()).removeShutdownHook(closer);
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(final SocketAddress address) {
        throw new UnsupportedOperationException("an accepted connection is bound");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new Operations();
    }

    @Override
    protected boolean isCompatible(final EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return parent().localAddress();
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return CLIENT;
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
        return !isClosed;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    private final class Operations extends AbstractUnsafe {
        void writeWaiting() {
            flush0();
        }

        @Override
        public void connect(final SocketAddress remote, final SocketAddress local, final ChannelPromise promise) {
            promise.setFailure(new AlreadyConnectedException());
        }
    }
}
