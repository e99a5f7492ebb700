package io.bourse.load;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.bourse.client.AeronConnection;
import io.bourse.client.PrincipalCredentials;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.media.EgressStreams;
import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.FollowEventsEncoder;
import io.bourse.schema.GatewayLogonEncoder;
import io.bourse.schema.GatewayLogonReplyDecoder;
import io.bourse.schema.LivePacketDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.MessageBatch;
import io.bourse.wire.OrderRecordLayout;
import io.bourse.wire.PackedAscii;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Sends load directly to the cluster, as a gateway does: over one session, with messages encoded in place and without
 * allocation. It also accepts echoed messages as answers, so that a cluster with an echo service can be measured with the
 * same client.
 */
public final class ClusterLoadClient implements LoadClient, EgressListener {
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /** After this time without answers the client asks the cluster which requests it has executed. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int POLLS_MAX = 10;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderEncoder newOrder = new NewOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
    private final GatewayLogonEncoder logon = new GatewayLogonEncoder();
    private final GatewayLogonReplyDecoder logonReply = new GatewayLogonReplyDecoder();
    private final MessageHeaderDecoder replyHeader = new MessageHeaderDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final NewOrderDecoder echo = new NewOrderDecoder();
    private final LivePacketDecoder live = new LivePacketDecoder();
    private final EventPacketReader packet = new EventPacketReader();
    private final MessageBatch batch = new MessageBatch();
    private final StringBuilder clientOrderId = new StringBuilder();
    private final IdleStrategy idle;
    private final AeronCluster cluster;
    private final int gatewayId;
    private final int[] instrumentIds;
    private final long[] accountIds;
    private final long gatewayEpoch = System.currentTimeMillis();
    private long sleepLimitNs = Long.MAX_VALUE;
    private Listener listener;
    /** Sequence of the newest request sent, whose id is {@link #newestRequestId}. Both increase by one per request. */
    private long inSequence;
    private long newestRequestId = -1;
    private long requestIdAtLogon;
    private long nextResponse;
    private boolean isLoggedOn;
    private long nextQuestionNs;
    private long nextKeepAliveNs = System.nanoTime();

    /**
     * Connects and logs on.
     *
     * @param aeron        the caller must close it
     * @param gatewayId    gateway id that no other process uses
     * @param key          key of this gateway
     * @param instrumentIds each account trades one of them; with none, this is the client of an echo service
     * @param accountIds   account ids by account index
     * @throws LoadException if no leader answers within a minute
     */
    public ClusterLoadClient(
        final AeronConnection aeron, final ClusterEndpoints endpoints, final int gatewayId, final PrincipalKey key,
        final int[] instrumentIds, final long[] accountIds) {
        this.idle = aeron.idleStrategy(() -> sleepLimitNs);
        this.gatewayId = gatewayId;
        this.instrumentIds = instrumentIds.clone();
        this.accountIds = accountIds.clone();
        cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeron(aeron.aeron())
            .ownsAeronClient(false)
            .ingressChannel("aeron:udp?term-length=1m")
            .ingressEndpoints(endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + endpoints.host(0) + ":0|term-length=1m")
            .egressStreamId(EgressStreams.newId())
            .egressListener(this)
            .credentialsSupplier(new PrincipalCredentials(key))
            .messageTimeoutNs(CONNECT_TIMEOUT_NS));
        logOn();
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        final int length;
        final CommandHeaderEncoder command;
        if (request.orderId == 0) {
            newOrder.wrapAndApplyHeader(buffer, 0, header);
            command = newOrder.header();
            length = MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.BLOCK_LENGTH;
        } else {
            cancelOrder.wrapAndApplyHeader(buffer, 0, header);
            command = cancelOrder.header();
            length = MessageHeaderEncoder.ENCODED_LENGTH + CancelOrderEncoder.BLOCK_LENGTH;
        }
        command.inSequence(inSequence + 1).correlationId(requestId).accountId(accountIds[request.account])
            .gatewayId(gatewayId).clientSessionId(0);
        if (request.orderId == 0) {
            clientOrderId.setLength(0);
            clientOrderId.append(requestId + 1);
            newOrder.clientOrderId().word0(PackedAscii.pack(clientOrderId, 0)).word1(PackedAscii.pack(clientOrderId, 1))
                .word2(0).word3(0);
            newOrder.priceTicks(request.priceTicks).quantityLots(request.quantityLots).quoteAmount(0)
                .instrumentId(instrumentIds.length == 0 ? 0 : instrumentIds[request.account % instrumentIds.length])
                .side(request.side).orderType(OrderType.LIMIT)
                .timeInForce(request.isImmediate ? TimeInForce.IOC : TimeInForce.GTC).stopPriceTicks(0).displayLots(0)
                .expireTimeNs(0).sessionId(0).trailingDeltaBasisPoints(0).selfTradePrevention(SelfTradePrevention.NONE)
                .cancelOnDisconnect((short) 0).minimumLots(0).pegOffsetLevels(0).pricing(Pricing.FIXED);
        } else {
            cancelOrder.clientOrderId().word0(0).word1(0).word2(0).word3(0);
            cancelOrder.orderId(request.orderId);
        }
        if (!isLoggedOn || !(instrumentIds.length == 0 ? offer(buffer, 0, length) :
            batch.add(buffer, 0, length) || flush() && batch.add(buffer, 0, length))) {
            return false;
        }
        inSequence++;
        newestRequestId = requestId;
        return true;
    }

    @Override
    public int poll(final Listener answers) {
        listener = answers;
        flush();
        final long awaited = nextResponse;
        int work = 0;
        for (int i = 0; i < POLLS_MAX; i++) {
            final int fragments = cluster.pollEgress();
            if (fragments == 0) {
                break;
            }
            work += fragments;
        }
        if (cluster.isClosed()) {
            throw new LoadException("the cluster has closed the session");
        }
        final long nowNs = System.nanoTime();
        if (nowNs - nextKeepAliveNs > 0) {
            nextKeepAliveNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
            cluster.sendKeepAlive();
        }
        if (nextResponse > awaited && isLoggedOn) {
            nextQuestionNs = nowNs + SILENCE_NS;
        } else if (nowNs - nextQuestionNs > 0 && (nextResponse <= newestRequestId || !isLoggedOn)) {
            // The cluster drops answers that a session cannot take, and a new leader does not send the pending answers of
            // its predecessor.
            nextQuestionNs = nowNs + SILENCE_NS;
            sendLogon();
        }
        return work;
    }

    @Override
    public void await(final long timeoutNs) {
        sleepLimitNs = timeoutNs;
        idle.idle();
        sleepLimitNs = Long.MAX_VALUE;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(cluster);
    }

    @Override
    public void onMessage(
        final long clusterSessionId, final long timestamp, final DirectBuffer message, final int offset, final int length,
        final Header ignored) {
        switch (EventFrame.templateId(message, offset)) {
            case LivePacketDecoder.TEMPLATE_ID -> onEvents(live.wrapAndApplyHeader(message, offset, replyHeader));
            case NewOrderDecoder.TEMPLATE_ID ->
                onResult(echo.wrapAndApplyHeader(message, offset, replyHeader).header().correlationId(), true, 0);
            case GatewayLogonEncoder.TEMPLATE_ID -> {
                // An echo service has answered or lost all requests that were sent before the logon.
                rejectUpTo(requestIdAtLogon);
                isLoggedOn = true;
            }
            case GatewayLogonReplyDecoder.TEMPLATE_ID ->
                onLogonReply(logonReply.wrapAndApplyHeader(message, offset, replyHeader));
            default -> {
                // The next logon resolves a gap in the sequence.
            }
        }
    }

    private void onEvents(final LivePacketDecoder message) {
        final int offset = message.limit() + LivePacketDecoder.packetHeaderLength();
        final boolean hasEvents = packet.wrap(message.buffer(), offset, message.packetLength());
        while (hasEvents && !packet.isLast()) {
            if (packet.isAtOrder()) {
                onOrder(packet.takeOrder());
            } else {
                packet.next();
                onEvent(packet.frame());
            }
        }
    }

    private void onOrder(final OrderRecordDecoder order) {
        if (order.gatewayId() == gatewayId) {
            onResult(order.correlationId(), true, OrderRecordLayout.isPlaced(order) ? order.orderId() : 0);
        }
    }

    private void onEvent(final DirectBuffer event) {
        if (EventFrame.templateId(event, 0) != CommandResultDecoder.TEMPLATE_ID) {
            return;
        }
        if (result.wrapAndApplyHeader(event, 0, replyHeader).gatewayId() == gatewayId) {
            final boolean isResting = result.commandTemplateId() == NewOrderDecoder.TEMPLATE_ID &&
                (result.orderStatus() == OrderStatus.NEW || result.orderStatus() == OrderStatus.PARTIALLY_FILLED);
            onResult(result.correlationId(), result.resultCode() == ResultCode.OK, isResting ? result.subjectId() : 0);
        }
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId, final long leadershipTermId, final int leaderMemberId, final String ingressEndpoints) {
        isLoggedOn = false;
        batch.clear();
        nextQuestionNs = System.nanoTime();
    }

    /**
     * Completes pending requests after a logon. Executed ones count as accepted. After a change of leader the others are
     * lost and count as rejected.
     */
    private void onLogonReply(final GatewayLogonReplyDecoder reply) {
        if (reply.resultCode() != ResultCode.OK) {
            throw new LoadException("the cluster rejects gateway id " + gatewayId + ": " + reply.resultCode());
        }
        final long executedRequestId = newestRequestId - (inSequence - reply.lastInSequence());
        while (nextResponse <= executedRequestId) {
            listener.onResponse(nextResponse++, true, 0);
        }
        if (!isLoggedOn) {
            rejectUpTo(newestRequestId);
            inSequence = reply.lastInSequence();
            batch.add(buffer, 0, new FollowEventsEncoder().wrapAndApplyHeader(buffer, 0, header).reserved(0).limit());
            isLoggedOn = true;
        }
    }

    /**
     * Requests are executed in order. Pending requests before this one were therefore executed too, and their answers were
     * lost.
     */
    private void onResult(final long requestId, final boolean isAccepted, final long orderId) {
        while (nextResponse < requestId) {
            listener.onResponse(nextResponse++, true, 0);
        }
        if (nextResponse == requestId) {
            listener.onResponse(nextResponse++, isAccepted, orderId);
        }
    }

    private boolean flush() {
        if (!batch.isEmpty() && offer(batch.buffer(), batch.offset(), batch.length())) {
            batch.clear();
        }
        return batch.isEmpty();
    }

    private boolean offer(final DirectBuffer message, final int offset, final int length) {
        final boolean isSent = cluster.offer(message, offset, length) > 0;
        // Counts as work, so that the media driver is woken to send it.
        idle.idle(1);
        return isSent;
    }

    private void rejectUpTo(final long requestId) {
        while (nextResponse <= requestId) {
            listener.onResponse(nextResponse++, false, 0);
        }
    }

    private void logOn() {
        nextQuestionNs = System.nanoTime();
        final long deadlineNs = nextQuestionNs + CONNECT_TIMEOUT_NS;
        while (!isLoggedOn) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new LoadException("no leader accepted the logon within " +
                    TimeUnit.NANOSECONDS.toSeconds(CONNECT_TIMEOUT_NS) + " s; see ./bourse status");
            }
            idle.idle(poll((requestId, isAccepted, orderId) -> { }));
        }
    }

    private void sendLogon() {
        requestIdAtLogon = newestRequestId;
        logon.wrapAndApplyHeader(buffer, 0, header).header()
            .inSequence(0).correlationId(-1).accountId(0).gatewayId(gatewayId).clientSessionId(0);
        logon.gatewayEpoch(gatewayEpoch);
        cluster.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + GatewayLogonEncoder.BLOCK_LENGTH);
    }
}
