package io.bourse.client.trading;

import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.RequestRefusedDecoder;
import org.agrona.DirectBuffer;

import java.io.IOException;

/** What outlasts a connection: the numbers of requests and reports, unanswered requests and queries, and subscriptions. */
final class TradingSession {
    /** The protocol of release 0.12. An older gateway would ignore fields of a request, such as a net limit. */
    private static final int GATEWAY_VERSION_MIN = 6;
    private static final Query[] QUERIES = Query.values();

    private final ReportAdapter reports = new ReportAdapter();
    private final RequestDoneDecoder requestDone = new RequestDoneDecoder();
    private final QueryDoneDecoder queryDone = new QueryDoneDecoder();
    private final BatchReader batch = new BatchReader();
    private final int sessionId;
    private final FrameChannel channel;
    private final UnansweredRequests unanswered;
    private final Subscriptions subscriptions;
    private long nextRequest;
    private long nextReport;
    /** Highest request that was sent again on this connection. An earlier copy may still arrive through another gateway. */
    private long repeatedRequest;
    private int queriesWanted;
    /** The queries that subscribe to perpetuals. */
    private int queriesRepeated;
    private Query queryInFlight;

    TradingSession(
        final TradingClientConfiguration configuration, final FrameChannel channel, final UnansweredRequests unanswered,
        final Subscriptions subscriptions) {
        sessionId = configuration.sessionId();
        nextReport = configuration.nextReport();
        this.channel = channel;
        this.unanswered = unanswered;
        this.subscriptions = subscriptions;
    }

    long nextReport() {
        return nextReport;
    }

    long nextRequest() {
        return nextRequest;
    }

    /** Sends the request or batch with the number {@link #nextRequest}. Returns false if there is no room for it. */
    boolean send(final DirectBuffer frame, final int length, final boolean isCancel) {
        final int batchCount = batch.wrap(frame);
        final boolean hasRoom = batchCount == 0 ?
            unanswered.hasRoom(1, length, isCancel) : unanswered.hasRoom(batchCount, batch.frameLength(), isCancel);
        if (!hasRoom || !channel.send(frame, 0, length)) {
            return false;
        }
        if (batchCount == 0) {
            unanswered.add(nextRequest++, frame, length);
        }
        // Kept singly, so that a resend leaves out the entries that were executed or refused.
        for (int i = 0; i < batchCount; i++) {
            unanswered.add(nextRequest++, batch.frame(i), batch.frameLength());
        }
        return true;
    }

    void query(final Query query) {
        queriesWanted |= 1 << query.ordinal();
        queriesRepeated |= query == Query.POSITIONS || query == Query.PERPETUALS ? 1 << query.ordinal() : 0;
    }

    /** Sends the subscriptions and the next query. */
    void sendPending(final SessionPublisher publisher, final long nowNs) {
        subscriptions.send(publisher, nowNs);
        if (queryInFlight == null && queriesWanted != 0) {
            final Query query = QUERIES[Integer.numberOfTrailingZeros(queriesWanted)];
            if (publisher.query(query)) {
                queryInFlight = query;
                queriesWanted &= ~(1 << query.ordinal());
            }
        }
    }

    void onLoggedOn(final LogonAckDecoder response) throws IOException {
        if (response.actingVersion() < GATEWAY_VERSION_MIN) {
            throw new IOException("it is older than release 0.12: upgrade it, or use the client of its release");
        }
        // Requests of an earlier run of this program may still be in transit. Their numbers are skipped.
        nextRequest = nextRequest == 0 ?
            response.lastRequest() + 1 + TradingClient.UNANSWERED_MAX + TradingClient.WITHDRAWAL_RESERVE :
            Math.max(nextRequest, response.lastRequest() + 1);
        // During a move, the former connection has delivered reports after the Logon was sent.
        nextReport = Math.max(nextReport, response.nextReport());
        repeatedRequest = unanswered.sendAgain(channel, response.lastRequest());
        subscriptions.onLoggedOn();
        queriesWanted |= queriesRepeated;
        if (queryInFlight != null) {
            query(queryInFlight);
            queryInFlight = null;
        }
    }

    /** Returns false if an earlier copy of the request may still be executed. Another logon then shows whether it was. */
    boolean onRefused(final TradingListener listener, final RequestRefusedDecoder refusal) {
        if (refusal.request() <= repeatedRequest) {
            return false;
        }
        if (unanswered.remove(refusal.request())) {
            listener.onRequestNotExecuted(refusal.request(), refusal.code(), refusal.retryAfterMs());
        }
        return true;
    }

    void onMessage(final TradingListener listener, final int offset, final MessageHeaderDecoder header) throws IOException {
        if (ReportAdapter.isReport(header.templateId())) {
            onReport(listener, offset, header);
        } else if (header.templateId() == QueryDoneDecoder.TEMPLATE_ID) {
            final Query query = queryInFlight;
            queryInFlight = null;
            listener.onQueryDone(query, queryDone.wrapAndApplyHeader(channel.buffer(), offset, header));
        } else if (!subscriptions.onMessage(listener, channel.buffer(), offset, header)) {
            reports.onMessage(listener, channel.buffer(), offset, header);
        }
    }

    private void onReport(final TradingListener listener, final int offset, final MessageHeaderDecoder header)
        throws IOException {
        final long number = ReportAdapter.number(channel.buffer(), offset);
        if (number < nextReport) {
            return;
        }
        if (number > nextReport) {
            throw new IOException("report " + number + " came instead of " + nextReport);
        }
        nextReport++;
        if (header.templateId() == RequestDoneDecoder.TEMPLATE_ID) {
            onRequestDone(listener, requestDone.wrapAndApplyHeader(channel.buffer(), offset, header));
        } else {
            reports.onMessage(listener, channel.buffer(), offset, header);
        }
    }

    private void onRequestDone(final TradingListener listener, final RequestDoneDecoder report) {
        final boolean isOwn = report.sessionId() == sessionId;
        if (isOwn) {
            dropBelow(listener, report.request());
            unanswered.remove(report.request());
        }
        listener.onRequestDone(report, isOwn);
    }

    /**
     * Removes requests that were not executed. Executed requests have a RequestDone in the order of their numbers, so an
     * older request without one will never be executed.
     */
    private void dropBelow(final TradingListener listener, final long limit) {
        for (long request = unanswered.oldest(); request < limit; request = unanswered.oldest()) {
            unanswered.remove(request);
            listener.onRequestNotExecuted(request, 0, 0);
        }
    }
}
