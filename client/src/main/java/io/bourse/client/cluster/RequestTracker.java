package io.bourse.client.cluster;

import io.bourse.client.CommandTelemetry;
import io.bourse.client.cluster.ClusterUnavailableException.Reason;
import io.bourse.schema.CommandHeaderDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.ResultCode;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests from the queue to the cluster and completes them with their responses. Numbers each command when it is sent,
 * keeps it until it is answered, repeats queries that are not answered in time, and ends expired requests.
 */
final class RequestTracker implements ResultAdapter.Listener {
    /** A query without a response is repeated after this time, in ns. */
    static final long QUERY_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int DRAIN_LIMIT = 256;
    private static final int CORRELATION_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.correlationIdEncodingOffset();

    private final InFlightWindow window = new InFlightWindow();
    private final EngineClock engineClock = new EngineClock();
    private final ControlledMessageHandler requestHandler = this::onRequest;
    private final ControlledMessageHandler expiredHandler = this::onExpiredRequest;
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final RequestQueue queue;
    private final ClusterConnection connection;
    private long nowNs;
    private long resendSequence;
    private long numberedSequenceMax;
    private long abandonedSequenceMax;
    private ClientSessionListener clientSessions;

    RequestTracker(final RequestQueue queue, final ClusterConnection connection) {
        this.queue = queue;
        this.connection = connection;
    }

    void clientSessionListener(final ClientSessionListener listener) {
        clientSessions = listener;
    }

    /** Sets the monotonic time, at the start of each duty cycle. */
    void onTime(final long newNowNs) {
        nowNs = newNowNs;
        queue.hold(false);
    }

    /** The waiting messages are held until a later duty cycle, which follows soon. */
    void onHeld() {
        queue.hold(true);
    }

    /** The cluster has sent a reply at a time of the log. */
    void onLogTime(final long timestampNs) {
        engineClock.onReached(timestampNs, nowNs);
    }

    /** The leader has accepted the logon that was sent at {@code askedNs}. */
    void onLoggedOn(final long engineTimeNs, final long askedNs) {
        engineClock.onResponse(engineTimeNs, askedNs, nowNs);
    }

    /** Highest number sent. */
    long sentSequenceMax() {
        return window.nextSequence() - 1;
    }

    /** Highest answered number. */
    long answeredSequenceMax() {
        return window.answeredSequenceMax();
    }

    /** The newest command that a client session has sent. */
    long numberedSequenceMax() {
        return numberedSequenceMax;
    }

    /** Sends new requests in order until the cluster applies back pressure. Returns their number. */
    int sendNew() {
        return queue.drain(requestHandler, DRAIN_LIMIT);
    }

    /** Prepares to resend all commands above {@code lastInSequence}, the last number that the cluster has executed. */
    void beginResend(final long lastInSequence) {
        resendSequence = Math.max(window.headSequence(), lastInSequence + 1);
    }

    boolean isResent() {
        return resendSequence == window.nextSequence();
    }

    /** Resends commands in order until the cluster applies back pressure. Returns their number. */
    int resend() {
        int workCount = 0;
        while (resendSequence < window.nextSequence()) {
            if (window.isUnanswered(resendSequence) && !send(resendSequence)) {
                break;
            }
            resendSequence++;
            workCount++;
        }
        return workCount;
    }

    /** Ends expired requests. Repeats late queries if the session is {@code active}. */
    void check(final boolean active) {
        if (!queue.isEmpty()) {
            queue.forEach(request -> check(request, active));
        }
        if (!active) {
            queue.drain(expiredHandler, Integer.MAX_VALUE);
        }
    }

    /**
     * Handles commands that were executed, but whose responses may have been lost with the event stream. They are kept only as
     * long as their requests wait.
     */
    void abandonThrough(final long lastInSequence) {
        abandonedSequenceMax = lastInSequence;
        for (long sequence = window.headSequence(); sequence <= lastInSequence; sequence++) {
            if (window.isUnanswered(sequence) && queue.find(window.correlationId(sequence)) == null) {
                window.release(sequence);
            }
        }
    }

    /** Restarts the sequence at 1. Commands in flight can neither be answered nor be resent. */
    void restart() {
        for (long sequence = window.headSequence(); sequence < window.nextSequence(); sequence++) {
            if (window.isUnanswered(sequence)) {
                final PendingRequest<?> request = queue.take(window.correlationId(sequence));
                if (request != null) {
                    request.fail();
                }
            }
        }
        if (clientSessions != null) {
            clientSessions.onEventsLost();
        }
        window.clear();
        abandonedSequenceMax = 0;
        numberedSequenceMax = 0;
    }

    /** Refuses new requests and ends the waiting ones. */
    void close() {
        queue.close();
    }

    @Override
    public boolean isAwaited(final long inSequence, final long correlationId) {
        return window.isUnanswered(inSequence) && window.correlationId(inSequence) == correlationId;
    }

    @Override
    public void onResult(final CommandResultDecoder result, final boolean isNumbered) {
        if (isAwaited(result.inSequence(), isNumbered ? -result.correlationId() : result.correlationId())) {
            final long queuedNs = queue.queuedNs(window.deadlineNs(result.inSequence()));
            engineClock.onResponse(result.header().timestampNs(), queuedNs, nowNs);
            CommandTelemetry.answered(result, queuedNs);
        }
    }

    @Override
    public void onOutcome(final long inSequence, final long correlationId, final Outcome outcome) {
        if (!window.answer(inSequence, correlationId)) {
            return;
        }
        final PendingRequest<?> request = queue.take(correlationId);
        if (request == null) {
            return;
        }
        if (outcome.code() == ResultCode.DEADLINE_EXCEEDED && !request.hasDeadlineOfClient()) {
            request.fail(Reason.NO_LEADER);
        } else {
            request.complete(outcome);
        }
    }

    @Override
    public void onNumberedDone(final long inSequence, final long request) {
        window.answer(inSequence, -request);
    }

    void onResponse(final long correlationId, final Object response) {
        final PendingRequest<?> request = queue.take(correlationId);
        if (request != null) {
            request.complete(response);
        }
    }

    private ControlledMessageHandler.Action onRequest(
        final int messageType, final MutableDirectBuffer buffer, final int index, final int length) {
        if (messageType != RequestQueue.AWAITED) {
            return onNumbered(buffer, index, length);
        }
        final long correlationId = buffer.getLong(index + CORRELATION_OFFSET, ByteOrder.LITTLE_ENDIAN);
        final PendingRequest<?> request = queue.find(correlationId);
        if (request == null) {
            return ControlledMessageHandler.Action.CONTINUE;
        }
        if (request.isQuery()) {
            if (!connection.send(buffer, index, length)) {
                return ControlledMessageHandler.Action.ABORT;
            }
            request.onAsked(nowNs);
            return ControlledMessageHandler.Action.CONTINUE;
        }
        if (window.isFull()) {
            return ControlledMessageHandler.Action.ABORT;
        }
        final long engineDeadlineNs = request.engineDeadlineNs(engineClock);
        window.stage(buffer, index, length, engineDeadlineNs);
        if (!send(window.nextSequence())) {
            return ControlledMessageHandler.Action.ABORT;
        }
        window.stageDeadline(request.deadlineNs());
        request.onSent(window.commit(correlationId), engineDeadlineNs);
        return ControlledMessageHandler.Action.CONTINUE;
    }

    /**
     * Sends a request of a client session. Its number is chosen by the client, so it is stored as a negative value: it must
     * not equal the correlation id of a pending request.
     */
    private ControlledMessageHandler.Action onNumbered(final MutableDirectBuffer buffer, final int index, final int length) {
        if (window.isFull()) {
            return ControlledMessageHandler.Action.ABORT;
        }
        final int begin = index + RequestQueue.DEADLINE_LENGTH;
        final int end = index + length - RequestQueue.DEADLINE_LENGTH;
        window.stage(buffer, begin, end - begin, buffer.getLong(end, ByteOrder.LITTLE_ENDIAN));
        if (!send(window.nextSequence())) {
            return ControlledMessageHandler.Action.ABORT;
        }
        commitNumbered(buffer, index);
        return ControlledMessageHandler.Action.CONTINUE;
    }

    private void stageSkip(final MutableDirectBuffer buffer, final int index) {
        wrapHeader(buffer, index);
        window.stage(Skip.encode(header.gatewayId(), header.accountId(), header.clientSessionId(), header.correlationId()),
            RequestQueue.DEADLINE_LENGTH, Skip.LENGTH, RequestDeadline.NONE);
    }

    private void commitNumbered(final MutableDirectBuffer buffer, final int index) {
        window.stageDeadline(buffer.getLong(index, ByteOrder.LITTLE_ENDIAN));
        numberedSequenceMax = window.nextSequence();
        window.commit(-buffer.getLong(index + RequestQueue.DEADLINE_LENGTH + CORRELATION_OFFSET, ByteOrder.LITTLE_ENDIAN));
    }

    private void tellNotSent(final MutableDirectBuffer buffer, final int index) {
        wrapHeader(buffer, index);
        clientSessions.onNotSent(header.accountId(), header.clientSessionId(), header.correlationId());
    }

    private void wrapHeader(final MutableDirectBuffer buffer, final int index) {
        header.wrap(buffer, index + RequestQueue.DEADLINE_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH);
    }

    private boolean send(final long sequence) {
        return connection.send(window.buffer(sequence), window.messageOffset(sequence), window.messageLength(sequence));
    }

    /** Removes expired requests from the queue while none can be sent. */
    private ControlledMessageHandler.Action onExpiredRequest(
        final int messageType, final MutableDirectBuffer buffer, final int index, final int length) {
        if (messageType == RequestQueue.AWAITED) {
            return queue.find(buffer.getLong(index + CORRELATION_OFFSET, ByteOrder.LITTLE_ENDIAN)) == null ?
                ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
        }
        if (buffer.getLong(index, ByteOrder.LITTLE_ENDIAN) - nowNs > 0) {
            return ControlledMessageHandler.Action.ABORT;
        }
        if (messageType == RequestQueue.NUMBERED_OR_SKIPPED) {
            if (window.isFull()) {
                return ControlledMessageHandler.Action.ABORT;
            }
            // The recovery of the session sends it, before any later request.
            stageSkip(buffer, index);
            commitNumbered(buffer, index);
        }
        tellNotSent(buffer, index);
        return ControlledMessageHandler.Action.CONTINUE;
    }

    private void check(final PendingRequest<?> request, final boolean active) {
        if (request.isExpired(nowNs)) {
            queue.take(request.correlationId());
            request.fail();
            final long inSequence = request.inSequence();
            if (inSequence <= abandonedSequenceMax && window.isUnanswered(inSequence)) {
                window.release(inSequence);
            }
        } else if (active && request.isLate(nowNs, QUERY_PATIENCE_NS) &&
            connection.send(request.query(), 0, request.query().capacity())) {
            request.onAsked(nowNs);
        }
    }
}
