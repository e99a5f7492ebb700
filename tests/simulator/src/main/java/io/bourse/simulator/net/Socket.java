package io.bourse.simulator.net;

import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;

import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;

/**
 * One end of a simulated TCP connection. Bytes arrive in order, after random delays and in random pieces. No method blocks. As in
 * an operating system, a paused process still receives into its buffer.
 */
public final class Socket {
    private enum State { OPEN, PEER_CLOSED, RESET, CLOSED }

    private static final double SPLIT_SHARE = 0.1;
    private static final int NEVER = Integer.MAX_VALUE;

    private final ArrayDeque<ByteBuffer> received = new ArrayDeque<>();
    private final Scheduler scheduler;
    private final Host host;
    private final int windowBytes;
    private Socket peer;
    private State state = State.OPEN;
    private Runnable listener = () -> { };
    private Runnable nextWriteListener = () -> { };
    /** Bytes that this end has sent and the other has not read. */
    private int unreadBytes;
    private long lastArrivalNs;
    private int bytesUntilCut = NEVER;
    private long silentUntilNs;
    private boolean isCut;
    private int stallCount;

    private Socket(final Host host, final int windowBytes) {
        this.scheduler = host.scheduler();
        this.host = host;
        this.windowBytes = windowBytes;
    }

    /** Creates a connection and returns the end of the client. */
    static Socket connect(final Host client, final Host server, final int windowBytes) {
        final Socket socket = new Socket(client, windowBytes);
        socket.peer = new Socket(server, windowBytes);
        socket.peer.peer = socket;
        return socket;
    }

    /** The process that owns this end. */
    public Host host() {
        return host;
    }

    /** The other end. */
    public Socket peer() {
        return peer;
    }

    /** Whether neither end has closed or lost the connection, as far as this end knows. */
    public boolean isOpen() {
        return state == State.OPEN;
    }

    /** Sets the task that runs in the owning process when there is something to read, room to write or an error. */
    public void onChange(final Runnable newListener) {
        listener = newListener;
    }

    /** Sets a task that runs once, when this end next writes. */
    public void onNextWrite(final Runnable task) {
        nextWriteListener = task;
    }

    /** Sends as many bytes as the window allows, and returns their number. */
    public int write(final ByteBuffer source) throws IOException {
        requireUsable();
        nextWriteListener.run();
        nextWriteListener = () -> { };
        final byte[] bytes = new byte[Math.min(source.remaining(), windowBytes - unreadBytes)];
        source.get(bytes);
        unreadBytes += bytes.length;
        scheduler.trace().onBytes(bytes);
        final int sent = Math.min(bytes.length, bytesUntilCut);
        final int split = sent > 1 && scheduler.chance(SPLIT_SHARE) ? scheduler.random().nextInt(1, sent) : 0;
        send(ByteBuffer.wrap(bytes, 0, split));
        send(ByteBuffer.wrap(bytes, split, sent - split));
        if (bytesUntilCut != NEVER) {
            bytesUntilCut -= sent;
        }
        if (bytesUntilCut == 0) {
            cut();
        }
        return bytes.length;
    }

    /** Reads what has arrived. Returns -1 if the other end has closed the connection and everything has been read. */
    public int read(final ByteBuffer target) throws IOException {
        if (stallCount > 0) {
            return 0;
        }
        if (received.isEmpty()) {
            requireUsable();
            return state == State.PEER_CLOSED ? -1 : 0;
        }
        final boolean wasFull = peer.unreadBytes == windowBytes;
        final int begin = target.position();
        while (!received.isEmpty() && target.hasRemaining()) {
            final ByteBuffer piece = received.getFirst();
            final int length = Math.min(piece.remaining(), target.remaining());
            target.put(piece.array(), piece.position(), length);
            piece.position(piece.position() + length);
            if (!piece.hasRemaining()) {
                received.removeFirst();
            }
        }
        peer.unreadBytes -= target.position() - begin;
        if (wasFull) {
            peer.notifyOwner();
        }
        return target.position() - begin;
    }

    /** Whether a read would return bytes, the end or an error. */
    public boolean isReadable() {
        return stallCount == 0 && (!received.isEmpty() || state != State.OPEN);
    }

    /** Closes this end. The other end still receives what was sent. */
    public void close() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            received.clear();
            transmit(() -> peer.end(State.PEER_CLOSED));
        }
    }

    /** Ends the connection as the death of the owning process does. */
    void abort() {
        state = State.CLOSED;
        transmit(() -> peer.end(State.RESET));
    }

    /**
     * Breaks the connection after this end has sent some more bytes.
     *
     * @param noticedNs the virtual time until which both ends receive nothing; then they get an error
     */
    public void cutAfter(final int byteCount, final long noticedNs) {
        bytesUntilCut = byteCount;
        silentUntilNs = noticedNs;
    }

    /** Makes the owner stop reading. Stalls may overlap, and each needs its own {@link #resumeReading}. */
    public void stallReading() {
        stallCount++;
    }

    /** Ends one stall. */
    public void resumeReading() {
        stallCount--;
        notifyOwner();
    }

    private void cut() {
        if (!isCut) {
            final long silenceNs = Math.max(0, silentUntilNs - scheduler.nowNs());
            isCut = true;
            peer.isCut = true;
            scheduler.after(silenceNs + Network.latencyNs(scheduler), () -> end(State.RESET));
            scheduler.after(silenceNs + Network.latencyNs(scheduler), () -> peer.end(State.RESET));
        }
    }

    private void send(final ByteBuffer piece) {
        if (piece.hasRemaining()) {
            transmit(() -> peer.receive(piece));
        }
    }

    private void transmit(final Runnable arrival) {
        if (!isCut) {
            lastArrivalNs = Math.max(lastArrivalNs, scheduler.nowNs() + Network.latencyNs(scheduler));
            scheduler.after(lastArrivalNs - scheduler.nowNs(), arrival);
        }
    }

    private void receive(final ByteBuffer piece) {
        if (state == State.OPEN) {
            received.addLast(piece);
            notifyOwner();
        } else if (state == State.CLOSED) {
            transmit(() -> peer.end(State.RESET));
        }
    }

    private void end(final State reason) {
        if (state == State.OPEN || state == State.PEER_CLOSED) {
            state = reason;
            notifyOwner();
        }
    }

    private void notifyOwner() {
        host.after(0, () -> listener.run());
    }

    private void requireUsable() throws IOException {
        if (state == State.RESET) {
            throw new SocketException("Connection reset");
        }
        if (state == State.CLOSED) {
            throw new ClosedChannelException();
        }
    }
}
