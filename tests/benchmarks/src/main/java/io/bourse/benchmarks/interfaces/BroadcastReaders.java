package io.bourse.benchmarks.interfaces;

import io.bourse.load.LoadException;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.collections.LongLongConsumer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Reads many WebSockets on one thread, and compares every byte with what was published. */
final class BroadcastReaders implements AutoCloseable {
    /** Updates that the slowest reader may lack when the highest rate is measured. */
    private static final int WINDOW = 128;
    private static final int READ_BYTES = 64 * 1024;
    private static final long STALL_MS = 20_000;
    private static final String TRADE = "{\"e\":\"trade\",\"E\":1797546754027,\"s\":\"SOL_USDC\",\"t\":1234567," +
        "\"p\":\"150.25\",\"q\":\"1.125\",\"m\":true,\"T\":1797546754027}";
    private static final byte[] FRAME = Broadcast.frame(TRADE);

    private final Selector selector = Selector.open();
    private final ByteBuffer received = ByteBuffer.allocateDirect(READ_BYTES);
    private final ByteBuffer expected = ByteBuffer.allocateDirect(READ_BYTES + 2 * FRAME.length);
    private final Broadcast server;
    private final long[] byteCounts;

    BroadcastReaders(final Broadcast server, final int count) throws IOException {
        this.server = server;
        byteCounts = new long[count];
        while (expected.remaining() >= FRAME.length) {
            expected.put(FRAME);
        }
        for (int i = 0; i < count; i++) {
            final SocketChannel socket =
                SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            socket.write(StandardCharsets.US_ASCII.encode("GET /ws/" + Broadcast.STREAM + " HTTP/1.1\r\nHost: localhost\r\n" +
                "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n" +
                "Sec-WebSocket-Version: 13\r\n\r\n"));
            socket.read(received.clear());
            socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, i);
        }
    }

    /** Messages per second to all readers together, while each reader receives every update. */
    double highestRate(final long durationNs) throws IOException {
        Arrays.fill(byteCounts, 0);
        final long startNs = System.nanoTime();
        long published = 0;
        while (System.nanoTime() - startNs < durationNs) {
            for (final long end = slowest() + WINDOW; published < end; published++) {
                server.publisher().accept(TRADE);
            }
            readUntil(published - WINDOW / 2, (index, nowNs) -> { });
        }
        readUntil(published, (index, nowNs) -> { });
        return 1e9 * published * byteCounts.length / (System.nanoTime() - startNs);
    }

    /** Times from the scheduled publication of each update to each reader, in ns. */
    Histogram latencies(final int perSecond, final long durationNs) throws IOException {
        Arrays.fill(byteCounts, 0);
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        final long count = durationNs / intervalNs;
        final long startNs = System.nanoTime();
        Thread.ofPlatform().daemon().start(() -> {
            for (long i = 0; i < count; i++) {
                LockSupport.parkNanos(startNs + i * intervalNs - System.nanoTime());
                server.publisher().accept(TRADE);
            }
        });
        final Histogram latenciesNs = new Histogram(2);
        readUntil(count, (index, nowNs) -> latenciesNs.recordValue(Math.max(0, nowNs - startNs - index * intervalNs)));
        return latenciesNs;
    }

    private void readUntil(final long count, final LongLongConsumer onMessage) throws IOException {
        while (slowest() < count) {
            if (selector.select(STALL_MS) == 0) {
                throw new LoadException("a reader has received only " + slowest() + " of " + count + " updates");
            }
            for (final SelectionKey key : selector.selectedKeys()) {
                final int reader = (Integer) key.attachment();
                final long before = byteCounts[reader];
                final int length = ((SocketChannel) key.channel()).read(received.clear());
                if (length < 0 || !received.flip().equals(expected.slice((int) (before % FRAME.length), length))) {
                    throw new LoadException("a reader was too slow for the server");
                }
                byteCounts[reader] += length;
                final long nowNs = System.nanoTime();
                for (long index = before / FRAME.length, end = byteCounts[reader] / FRAME.length; index < end; index++) {
                    onMessage.accept(index, nowNs);
                }
            }
            selector.selectedKeys().clear();
        }
    }

    private long slowest() {
        return Arrays.stream(byteCounts).min().orElseThrow() / FRAME.length;
    }

    @Override
    public void close() {
        selector.keys().forEach(key -> CloseHelper.quietClose(key.channel()));
        CloseHelper.quietClose(selector);
    }
}
