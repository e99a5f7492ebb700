package io.bourse.client.trading;

import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.RequestRefusedDecoder;
import io.bourse.trading.ResetProtectionEncoder;
import org.agrona.DirectBuffer;

import java.io.IOException;

/** What outlasts a connection: the numbers of requests and reports, unanswered requests and queries, and subscriptions. */
final class TradingSession {
    static final int VERSION_OF_0_10 = NewOrderEncoder.flagsSinceVersion();
    static final int VERSION_OF_0_12 = ResetProtectionEncoder.maxNetQuantitySinceVersion();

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
    /** By version of the protocol, the highest request with a field that older gateways would ignore. */
    private final long[] lastRequestByVersion = new long[VERSION_OF_0_12 + 1];
    private int gatewayVersion;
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

    int gatewayVersion() {
        return gatewayVersion;
    }

    /** Sends the request or batch with the number {@link #nextRequest}. Returns false if there is no room for it. */
    boolean send(final DirectBuffer frame, final int length, final int neededVersion, final boolean isWithdrawal) {
        final int batchCount = batch.wrap(frame);
        final boolean hasRoom = batchCount == 0 ?
            unanswered.hasRoom(1, length, isWithdrawal) : unanswered.hasRoom(batchCount, batch.frameLength(), isWithdrawal);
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
        lastRequestByVersion[neededVersion] = nextRequest - 1;
        return true;
    }

    void query(final Query query) {
        queriesWanted |= 1 << query.ordinal();
        queriesRepeated |= query == Query.POSITIONS || query == Query.PERPETUALS ? 1 << query.ordinal() : 0;
    }

    /** Sends the subscriptions and the next query. */
    void sendPending(final SessionPublisher publisher, final long nowNs) {
        subscriptions.send(publisher, nowNs);
        final int possible = queriesWanted & ~(gatewayVersion < VERSION_OF_0_10 ? queriesRepeated : 0) &
            ~(gatewayVersion < VERSION_OF_0_12 ? 1 << Query.PROTECTION.ordinal() : 0);
        if (queryInFlight == null && possible != 0) {
            final Query query = QUERIES[Integer.numberOfTrailingZeros(possible)];
            if (publisher.query(query)) {
                queryInFlight = query;
                queriesWanted &= ~(1 << query.ordinal());
            }
        }
    }

    void onLoggedOn(final LogonAckDecoder answer) throws IOException {
        gatewayVersion = answer.actingVersion();
        final long firstResent = Math.max(unanswered.oldest(), answer.lastRequest() + 1);
        if (gatewayVersion < VERSION_OF_0_10 && lastRequestByVersion[VERSION_OF_0_10] >= firstResent) {
            throw new IOException("it is older than release 0.10 and would ignore the deadlines or flags of unanswered requests");
        }
        if (gatewayVersion < VERSION_OF_0_12 && lastRequestByVersion[VERSION_OF_0_12] >= firstResent) {
            throw new IOException("it is older than release 0.12 and would ignore the net limit of an unanswered request");
        }
        // Requests of an earlier run of this program may still be in transit. Their numbers are skipped.
        nextRequest = nextRequest == 0 ?
            answer.lastRequest() + 1 + TradingClient.UNANSWERED_MAX + TradingClient.WITHDRAWAL_RESERVE :
            Math.max(nextRequest, answer.lastRequest() + 1);
        // During a move, the former connection has delivered reports after the Logon was sent.
        nextReport = Math.max(nextReport, answer.nextReport());
        repeatedRequest = unanswered.sendAgain(channel, answer.lastRequest());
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
