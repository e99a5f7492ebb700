package io.bourse.client.trading;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** A non-blocking TCP connection with a buffer for each direction. Splits the received bytes into frames. */
final class FrameChannel {
    /** Length of the length field before the header of a message, in bytes. */
    static final int LENGTH_FIELD = 2;
    /** Returned by {@link #next} if no complete frame has been received. */
    static final int NONE = -1;

    private static final int HEADER_LENGTH = 8;
    private static final int FRAME_LENGTH_MAX = 1_024;
    private static final int RECEIVE_CAPACITY = 128 * 1_024;

    private final ByteBuffer sent;
    private final UnsafeBuffer sentView;
    private final ByteBuffer received = ByteBuffer.allocateDirect(RECEIVE_CAPACITY);
    private final UnsafeBuffer receivedView = new UnsafeBuffer(received);
    private SocketChannel socket;
    /** The socket itself, or TLS on it. */
    private ByteChannel channel;
    private Selector selector;
    private Object attachment;
    private int begin;
    private int end;

    FrameChannel(final int sendCapacity) {
        sent = ByteBuffer.allocateDirect(sendCapacity);
        sentView = new UnsafeBuffer(sent);
    }

    /** Creates a second channel, whose connections are registered as those of this one. */
    FrameChannel sibling(final int sendCapacity) {
        final FrameChannel sibling = new FrameChannel(sendCapacity);
        sibling.register(selector, attachment);
        return sibling;
    }

    /** Closes this connection and continues with that of a sibling, at a message that its {@link #next} has returned. */
    void takeOver(final FrameChannel sibling, final int message) {
        close();
        sent.clear();
        socket = sibling.socket;
        channel = sibling.channel;
        end = sibling.end - message + LENGTH_FIELD;
        receivedView.putBytes(0, sibling.receivedView, message - LENGTH_FIELD, end);
    }

    /** Starts to connect to one of {@link TradingClientConfiguration#gateways}. */
    void open(final String gateway, final SSLContext sslContext) throws IOException {
        final boolean isTls = gateway.startsWith(TradingClientConfiguration.TLS_PREFIX);
        final int colon = gateway.lastIndexOf(':');
        final String host = gateway.substring(isTls ? TradingClientConfiguration.TLS_PREFIX.length() : 0, colon);
        final InetSocketAddress address = new InetSocketAddress(host, Integer.parseInt(gateway.substring(colon + 1)));
        if (address.isUnresolved()) {
            throw new IOException("no such host");
        }
        final SSLEngine tls = isTls ? TlsChannel.engine(sslContext, address) : null;
        sent.clear();
        begin = 0;
        end = 0;
        socket = SocketChannel.open();
        channel = tls == null ? socket : new TlsChannel(socket, tls);
        socket.configureBlocking(false);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.connect(address);
    }

    /** Registers all later connections for reading. */
    void register(final Selector newSelector, final Object newAttachment) {
        if (socket != null) {
            throw new IllegalStateException("register the client before its first poll");
        }
        selector = newSelector;
        attachment = newAttachment;
    }

    /** Whether the connection is established. */
    boolean isOpen() throws IOException {
        final boolean isOpen = socket.finishConnect();
        if (isOpen && selector != null) {
            socket.register(selector, SelectionKey.OP_READ, attachment);
        }
        return isOpen;
    }

    /** Closes the connection and discards all unread and unsent data. */
    void close() {
        CloseHelper.quietClose(channel);
        channel = null;
        begin = 0;
        end = 0;
    }

    /**
     * Adds a frame, including its length field, to the send buffer for the next {@link #flush}. Returns false if there is no
     * room for it.
     */
    boolean send(final DirectBuffer frame, final int offset, final int length) {
        if (sent.remaining() < length) {
            return false;
        }
        sentView.putBytes(sent.position(), frame, offset, length);
        sent.position(sent.position() + length);
        return true;
    }

    /** Writes as much of the send buffer as the socket accepts. */
    void flush() throws IOException {
        if (sent.position() > 0 || channel != socket) {
            sent.flip();
            channel.write(sent);
            sent.compact();
        }
    }

    /** Reads the available data. Returns the number of bytes, or -1 if the other side has closed the connection. */
    int receive() throws IOException {
        received.limit(end).position(begin).compact();
        end -= begin;
        begin = 0;
        final int length = channel.read(received);
        end += Math.max(length, 0);
        return length;
    }

    /**
     * Returns the offset of the next message in {@link #buffer}, beginning with its header, or {@link #NONE} if it is
     * incomplete.
     */
    int next() throws IOException {
        if (end - begin < LENGTH_FIELD) {
            return NONE;
        }
        final int length = receivedView.getShort(begin, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        if (length < HEADER_LENGTH || length > FRAME_LENGTH_MAX - LENGTH_FIELD) {
            throw new IOException("invalid frame length " + length + ": is that the port of the binary protocol?");
        }
        if (end - begin - LENGTH_FIELD < length) {
            return NONE;
        }
        final int message = begin + LENGTH_FIELD;
        begin = message + length;
        return message;
    }

    DirectBuffer buffer() {
        return receivedView;
    }
}
