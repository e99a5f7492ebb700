package io.bourse.load;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A client whose sockets the sending thread serves. A selector counts whole milliseconds, so another thread wakes it at the time
 * of the next request.
 */
abstract class SocketLoadClient implements LoadClient {
    private static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long MILLISECOND_NS = TimeUnit.MILLISECONDS.toNanos(1);

    final Selector selector = Selector.open();
    /** The listener of the current poll. */
    Listener listener;

    private final Consumer<SelectionKey> onReadable = key -> {
        try {
            ((Connection) key.attachment()).read();
        } catch (final IOException failure) {
            throw lost(failure);
        }
    };
    private final Thread alarm = Thread.ofPlatform().name("load-alarm").daemon().unstarted(this::run);
    private volatile long alarmNs;
    private volatile boolean isSet;

    /** The attachment of each socket. */
    interface Connection {
        void read() throws IOException;
    }

    SocketLoadClient() throws IOException {
        alarm.start();
    }

    /** @param hasOwnAddress whether it comes from a random loopback address, to which a gateway applies its limits separately */
    SocketChannel connect(final URI address, final Connection connection, final boolean hasOwnAddress) {
        try {
            final SocketChannel channel = SocketChannel.open();
            if (hasOwnAddress) {
                final ThreadLocalRandom random = ThreadLocalRandom.current();
                channel.bind(new InetSocketAddress("127.0." + random.nextInt(1, 255) + "." + random.nextInt(1, 255), 0));
            }
            channel.connect(new InetSocketAddress(address.getHost(), address.getPort()));
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false).register(selector,
                SelectionKey.OP_READ, connection);
            return channel;
        } catch (final IOException failure) {
            throw lost(failure);
        }
    }

    void awaitLogon(final BooleanSupplier isLoggedOn) {
        final long deadlineNs = System.nanoTime() + LOGON_TIMEOUT_NS;
        while (!isLoggedOn.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new LoadException("the gateway does not accept the logon; is the exchange up?");
            }
            await(MILLISECOND_NS);
            poll(null);
        }
    }

    static void write(final SocketChannel channel, final String text) {
        write(channel, ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
    }

    static void write(final SocketChannel channel, final ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (final IOException failure) {
            throw lost(failure);
        }
    }

    /** Adds what has arrived to a buffer, and returns all that is in it. */
    static String receive(final SocketChannel channel, final ByteBuffer buffer) throws IOException {
        fill(channel, buffer);
        return new String(buffer.array(), 0, buffer.position(), StandardCharsets.ISO_8859_1);
    }

    /** Adds what has arrived to a buffer, and returns its length. */
    static int fill(final SocketChannel channel, final ByteBuffer buffer) throws IOException {
        final int length = channel.read(buffer);
        if (length < 0) {
            throw new IOException("it has closed a connection");
        }
        return length;
    }

    @Override
    public int poll(final Listener answers) {
        listener = answers;
        try {
            return selector.selectNow(onReadable);
        } catch (final IOException failure) {
            throw lost(failure);
        }
    }

    @Override
    public void await(final long timeoutNs) {
        if (timeoutNs < MILLISECOND_NS && !isSet) {
            alarmNs = System.nanoTime() + timeoutNs;
            isSet = true;
            LockSupport.unpark(alarm);
        }
        try {
            selector.select(key -> { }, Math.max(1, timeoutNs / MILLISECOND_NS));
        } catch (final IOException e) {
            throw lost(e);
        }
    }

    @Override
    public void close() {
        alarm.interrupt();
        selector.keys().forEach(key -> CloseHelper.quietClose(key.channel()));
        CloseHelper.quietClose(selector);
    }

    private void run() {
        while (!alarm.isInterrupted()) {
            if (!isSet) {
                LockSupport.park();
            } else if (alarmNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(alarmNs - System.nanoTime());
            } else {
                isSet = false;
                selector.wakeup();
            }
        }
    }

    private static LoadException lost(final IOException failure) {
        return new LoadException("the gateway does not respond: " + failure.getMessage(), failure);
    }
}
