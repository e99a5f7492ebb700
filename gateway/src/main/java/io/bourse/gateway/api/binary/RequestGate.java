package io.bourse.gateway.api.binary;

import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.transport.limits.RequestBudget;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.SessionCode;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/** Admits the requests of one connection by their numbers and rates, and remembers their times. Runs on its event loop. */
final class RequestGate {
    private static final int QUERIES_PER_SECOND = 100;
    private static final int BUSY_RETRY_MS = 10;
    private static final int NO_LEADER_RETRY_MS = 500;
    private static final int REQUEST = Frame.BODY + 8 + RequestDoneDecoder.requestEncodingOffset();
    private static final int SESSION = Frame.BODY + 8 + RequestDoneDecoder.sessionIdEncodingOffset();
    private static final int LOG_TIME = Frame.BODY + 8 + RequestDoneDecoder.timeNsEncodingOffset();
    private static final int TIMES = Frame.BODY + 8 + RequestDoneDecoder.sendTimeNsEncodingOffset();

    private final EpochNanoClock clock = new OffsetEpochNanoClock();
    private final ResponsePublisher responses;
    private final int sessionId;
    private final boolean mayTrade;
    private final RequestBudget budget;
    private final RequestBudget cancelBudget;
    private final RequestBudget queryBudget;
    private RequestTimes times;
    private long lastRequest;
    private long respondedRequest;

    RequestGate(
        final ResponsePublisher responses, final int sessionId, final boolean mayTrade, final long lastRequest,
        final int requestsPerSecond) {
        this.mayTrade = mayTrade;
        this.responses = responses;
        this.sessionId = sessionId;
        this.lastRequest = lastRequest;
        respondedRequest = lastRequest;
        final long nowNs = System.nanoTime();
        budget = new RequestBudget(requestsPerSecond, nowNs);
        cancelBudget = new RequestBudget(RequestBudget.CANCEL_FACTOR * requestsPerSecond, nowNs);
        queryBudget = new RequestBudget(QUERIES_PER_SECOND, nowNs);
    }

    /** Whether a query or a subscription is within the limit. */
    boolean mayQuery() {
        return queryBudget.take(System.nanoTime()) == 0;
    }

    /** Whether a request, which counts as {@code weight} requests, is accepted; if not, the client receives the reason. */
    boolean mayRequest(final long request, final long sendTimeNs, final boolean isCancel, final int weight) {
        if (!mayTrade || request <= lastRequest) {
            responses.refused(request, sendTimeNs, mayTrade ? SessionCode.NUMBER_TOO_LOW : SessionCode.SCOPE_MISSING, 0);
            return false;
        }
        final long waitNs = (isCancel ? cancelBudget : budget).take(System.nanoTime(), weight);
        if (waitNs > 0) {
            responses.refused(request, sendTimeNs, SessionCode.THROTTLED, (int) TimeUnit.NANOSECONDS.toMillis(waitNs) + 1);
            return false;
        }
        if (times == null) {
            times = new RequestTimes();
        }
        times.put(request, sendTimeNs, clock.nanoTime());
        return true;
    }

    /** A request was sent to the cluster, or ({@code !isSent}) there was no room for it. */
    void onRequested(final long request, final boolean isSent) {
        if (isSent) {
            lastRequest = request;
        } else {
            refuse(request, SessionCode.BUSY, BUSY_RETRY_MS);
        }
    }

    /** Whether the last request that was sent to the cluster has its response. Responses come in order. */
    boolean hasAllResponses() {
        return respondedRequest >= lastRequest;
    }

    void onNotSent(final long request) {
        respondedRequest = Math.max(respondedRequest, request);
        refuse(request, SessionCode.NO_LEADER, NO_LEADER_RETRY_MS);
    }

    /**
     * Adds the times that only this connection knows to the response to one of its requests. The clocks of the gateway and the
     * leader differ even on one host, so the time of the log bounds both times of the gateway.
     */
    void stamp(final UnsafeBuffer frame) {
        if (frame.getShort(Frame.BODY + 2, ByteOrder.LITTLE_ENDIAN) == RequestDoneDecoder.TEMPLATE_ID) {
            final long logTimeNs = frame.getLong(LOG_TIME, ByteOrder.LITTLE_ENDIAN);
            if (times != null && frame.getInt(SESSION, ByteOrder.LITTLE_ENDIAN) == sessionId) {
                final long request = frame.getLong(REQUEST, ByteOrder.LITTLE_ENDIAN);
                respondedRequest = Math.max(respondedRequest, request);
                frame.putLong(TIMES, times.sendTimeNs(request), ByteOrder.LITTLE_ENDIAN);
                frame.putLong(TIMES + 8, Math.min(times.receivedTimeNs(request), logTimeNs), ByteOrder.LITTLE_ENDIAN);
            }
            frame.putLong(TIMES + 16, Math.max(clock.nanoTime(), logTimeNs), ByteOrder.LITTLE_ENDIAN);
        }
    }

    void refuse(final long request, final SessionCode code, final int retryAfterMs) {
        // There are no times if the request was received on an earlier connection.
        final long sendTimeNs = times == null ? 0 : times.sendTimeNs(request);
        responses.refused(request, sendTimeNs, code, retryAfterMs);
    }
}
