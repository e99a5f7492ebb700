package io.bourse.simulator.client;

import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;
import io.bourse.simulator.net.Socket;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A TCP connection of a client, with buffers in both directions. Its changes unpark the thread that has opened it. */
public final class Connection implements AutoCloseable {
    private static final int READ_LENGTH = 4_096;

    private final ArrayDeque<ByteBuffer> unsent = new ArrayDeque<>();
    private final ByteBuffer readBuffer = ByteBuffer.allocate(READ_LENGTH);
    /** The received bytes that have not been taken, one character each. */
    private final StringBuilder received = new StringBuilder();
    private final Socket socket;
    private final int port;

    public Connection(final Network network, final int port) throws IOException {
        final Thread owner = Thread.currentThread();
        this.port = port;
        socket = network.connect(port);
        socket.onChange(() -> LockSupport.unpark(owner));
    }

    int port() {
        return port;
    }

    /** Sets a task that runs when the gateway next writes, which is before those bytes arrive. */
    void onNextResponse(final Runnable task) {
        socket.peer().onNextWrite(task);
    }

    public void send(final String bytes) {
        unsent.addLast(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Sends and receives what is possible without blocking. Returns whether something was received. */
    boolean poll() throws IOException {
        final int length = socket.read(readBuffer.clear());
        if (length < 0) {
            throw new EOFException("the gateway has closed the connection");
        }
        received.append(new String(readBuffer.array(), 0, length, StandardCharsets.ISO_8859_1));
        while (length == 0 && !unsent.isEmpty() && socket.write(unsent.getFirst()) > 0) {
            unsent.removeIf(bytes -> !bytes.hasRemaining());
        }
        return length > 0;
    }

    /** Blocks until a condition on the received bytes holds. Returns false if it does not within the time. */
    public boolean await(final BooleanSupplier condition, final long timeoutNs) throws IOException {
        final Scheduler scheduler = socket.host().scheduler();
        final long endNs = scheduler.nowNs() + timeoutNs;
        while (!condition.getAsBoolean()) {
            if (poll()) {
                continue;
            }
            if (scheduler.nowNs() >= endNs) {
                return false;
            }
            socket.host().park(endNs - scheduler.nowNs());
        }
        return true;
    }

    /** The received bytes that have not been taken. */
    public StringBuilder received() {
        return received;
    }

    public String take(final int length) {
        final String bytes = received.substring(0, length);
        received.delete(0, length);
        return bytes;
    }

    @Override
    public void close() {
        socket.close();
    }
}
