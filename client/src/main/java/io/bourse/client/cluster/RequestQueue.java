package io.bourse.client.cluster;

import io.bourse.client.cluster.ClusterUnavailableException.Reason;
import io.bourse.schema.CommandHeaderDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Passes requests from any thread to the agent: a bounded ring buffer of encoded messages, and the requests that wait for an
 * answer. If it is full, requests fail with BUSY at once.
 */
final class RequestQueue {
    /** Capacity for encoded requests that wait for the agent, in bytes. */
    static final int RING_CAPACITY = 1024 * 1024;
    /** Bytes that the client sessions of one account may add while the ring is more than half full. */
    static final int ACCOUNT_SHARE = 16 * 1024;
    /** Maximum number of unanswered requests, in the ring or sent. */
    static final int PENDING_MAX = 16_384;

    /** Type of a message with a pending request. */
    static final int AWAITED = 1;
    /**
     * Type of a request of a client session. The message is preceded by the monotonic time until which it may be sent, and
     * followed by the engine time until which it may be executed (both int64, ns).
     */
    static final int NUMBERED = 2;
    /** Like {@link #NUMBERED}, but after that time a {@link Skip} is sent in its place. */
    static final int NUMBERED_OR_SKIPPED = 3;
    /** Length of each time around a {@link #NUMBERED} message, in bytes. */
    static final int DEADLINE_LENGTH = 8;

    /**
     * Correlation ids begin with the gateway epoch in ms. This leaves room for a million requests per ms, so that two
     * processes never use the same id.
     */
    private static final int CORRELATION_BITS = 20;
    private static final int ACCOUNT_OFFSET =
        DEADLINE_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.accountIdEncodingOffset();

    private final ManyToOneRingBuffer ring = new ManyToOneRingBuffer(
        new UnsafeBuffer(ByteBuffer.allocateDirect(RING_CAPACITY + RingBufferDescriptor.TRAILER_LENGTH)));
    private final ConcurrentHashMap<Long, PendingRequest<?>> pending = new ConcurrentHashMap<>();
    /** Bytes by account since the ring was last half empty. */
    private final ConcurrentHashMap<Long, Long> usedShares = new ConcurrentHashMap<>();
    private final AtomicInteger pendingCount = new AtomicInteger();
    private final AtomicLong correlationIds;
    private final NanoClock clock;
    private final long deadlineNs;
    private Runnable wake = () -> { };
    private volatile boolean closed;
    private volatile boolean isHeld;

    RequestQueue(final long gatewayEpoch, final long deadlineNs, final NanoClock clock) {
        this.correlationIds = new AtomicLong(gatewayEpoch << CORRELATION_BITS);
        this.clock = clock;
        this.deadlineNs = deadlineNs;
    }

    /** Sets the action to run after each new request. Must be set before the first request. */
    void wakeWith(final Runnable newWake) {
        wake = newWake;
    }

    /** Agent: whether it holds a batch. It then looks at the queue again soon, so new requests need not wake it. */
    void hold(final boolean isHeldNow) {
        if (isHeld != isHeldNow) {
            isHeld = isHeldNow;
        }
    }

    /** Encodes a message with the given correlation id. */
    @FunctionalInterface
    interface Encoder {
        void encode(MutableDirectBuffer buffer, long correlationId);
    }

    <T> CompletableFuture<T> submit(
        final Class<T> responseType, final RequestKind kind, final int length, final Encoder encoder) {
        final long correlationId = correlationIds.incrementAndGet();
        final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
        encoder.encode(message, correlationId);
        final PendingRequest<T> request =
            new PendingRequest<>(correlationId, clock.nanoTime() + deadlineNs, responseType, kind, message);
        if (pendingCount.incrementAndGet() > PENDING_MAX) {
            pendingCount.decrementAndGet();
            request.fail(Reason.BUSY);
            return request.future();
        }
        pending.put(correlationId, request);
        if (!ring.write(AWAITED, message, 0, length)) {
            if (take(correlationId) != null) {
                request.fail(Reason.BUSY);
            }
        } else if (closed) {
            end(request);
        } else if (!isHeld) {
            wake.run();
        }
        return request.future();
    }

    /** Returns a correlation id for a message without a pending request. */
    long nextCorrelationId() {
        return correlationIds.incrementAndGet();
    }

    /**
     * Adds a request of a client session. The message begins with free space for the deadline. Returns false if the queue is
     * full or closed, or if the account has used up its share.
     */
    boolean offerNumbered(final int type, final MutableDirectBuffer message, final int length, final long engineDeadlineNs) {
        message.putLong(0, clock.nanoTime() + deadlineNs, ByteOrder.LITTLE_ENDIAN);
        if (closed || !takeShare(message, length)) {
            return false;
        }
        final int index = ring.tryClaim(type, length + DEADLINE_LENGTH);
        if (index < 0) {
            return false;
        }
        ring.buffer().putBytes(index, message, 0, length);
        ring.buffer().putLong(index + length, engineDeadlineNs, ByteOrder.LITTLE_ENDIAN);
        ring.commit(index);
        wake.run();
        return true;
    }

    /** Keeps the second half of the ring for all accounts, so that one cannot block the cancels of others during an election. */
    private boolean takeShare(final MutableDirectBuffer message, final int length) {
        if (ring.size() > RING_CAPACITY / 2) {
            final long accountId = message.getLong(ACCOUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
            return usedShares.merge(accountId, (long) length, Long::sum) <= ACCOUNT_SHARE;
        }
        if (!usedShares.isEmpty()) {
            usedShares.clear();
        }
        return true;
    }

    /** Agent: passes messages to the handler in order until it aborts. */
    int drain(final ControlledMessageHandler handler, final int limit) {
        return ring.controlledRead(handler, limit);
    }

    /** Agent: returns a pending request; null if it has been completed. */
    PendingRequest<?> find(final long correlationId) {
        return pending.get(correlationId);
    }

    /** Agent: removes and returns a pending request; null if it has been completed. */
    PendingRequest<?> take(final long correlationId) {
        final PendingRequest<?> request = pending.remove(correlationId);
        if (request != null) {
            pendingCount.decrementAndGet();
        }
        return request;
    }

    /** The time at which a request with this deadline was added. */
    long queuedNs(final long requestDeadlineNs) {
        return requestDeadlineNs - deadlineNs;
    }

    double ringUsage() {
        return (double) ring.size() / RING_CAPACITY;
    }

    double pendingUsage() {
        return (double) pendingCount.get() / PENDING_MAX;
    }

    boolean isEmpty() {
        return pendingCount.get() == 0;
    }

    void forEach(final Consumer<PendingRequest<?>> action) {
        pending.values().forEach(action);
    }

    /** Agent: refuses new requests and ends the waiting ones. */
    void close() {
        closed = true;
        forEach(this::end);
    }

    private void end(final PendingRequest<?> request) {
        if (take(request.correlationId()) != null) {
            request.fail();
        }
    }
}
