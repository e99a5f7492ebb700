package io.bourse.client;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.Header;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.media.EgressStreams;
import io.bourse.schema.ConsumerProgressEncoder;
import io.bourse.schema.MarketPieceDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.RequestMarketSnapshotEncoder;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;

/**
 * The cluster session of an event consumer. It reports the position up to which the consumer has stored the events, so that
 * members can remove them, and requests market snapshots. Lost messages are repeated. Without a cluster it keeps trying to
 * connect, and the consumer continues to read events. Driven by the thread that calls {@link #poll}.
 */
public final class ConsumerSession implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ConsumerSession.class);
    private static final long UNKNOWN = -1;
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REQUEST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** Messages may have been lost with a leader, or may not have reached a member that joined later. */
    private static final long REPEAT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long RETRY_DELAY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MESSAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(4);
    private static final String INGRESS_CHANNEL = "aeron:udp?term-length=64k";

    private final BufferClaim claim = new BufferClaim();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ConsumerProgressEncoder progress = new ConsumerProgressEncoder();
    private final RequestMarketSnapshotEncoder marketSnapshot = new RequestMarketSnapshotEncoder();
    private final Listener listener = new Listener();
    private final String programAlias = EgressStreams.newProgramAlias();
    private final Aeron aeron;
    private final ClusterEndpoints endpoints;
    private final PrincipalKey key;
    private PieceRequester pieces;
    private AeronCluster cluster;
    private AeronCluster.AsyncConnect connecting;
    private int attempts;
    private long retryAtNs;
    private long nextKeepAliveNs;
    private long position = UNKNOWN;
    private long reportedPosition = UNKNOWN;
    private long reportedNs;
    private long requestedNs;
    private boolean isRequested;
    private boolean isSnapshotWanted;
    private boolean isAnnounced;

    /** Prepares the session; {@link #poll} connects. The key authenticates the consumer to the members. */
    public ConsumerSession(final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key) {
        this.aeron = aeron;
        this.endpoints = endpoints;
        this.key = key;
        this.retryAtNs = System.nanoTime();
    }

    /** Confirms that the events before this stream position are stored. Sent at most once a second. */
    public void confirm(final long nextPosition) {
        position = nextPosition;
    }

    /** Sets whether a market snapshot is needed. It is requested repeatedly until this is set to false. */
    public void wantMarketSnapshot(final boolean isWanted) {
        isSnapshotWanted = isWanted;
        isRequested &= isWanted;
    }

    /** Sends the next query of a requester, which also gets the replies from now on. */
    void ask(final PieceRequester requester, final long nowNs) {
        pieces = requester;
        if (cluster != null) {
            requester.poll((message, offset, length) -> cluster.offer(message, offset, length) > 0, nowNs);
        }
    }

    /** Id of the leader; -1 without a session. */
    int leaderId() {
        return cluster == null ? Aeron.NULL_VALUE : cluster.leaderMemberId();
    }

    /** Performs all work that does not block. Returns the amount of work done. */
    public int poll() {
        final long nowNs = System.nanoTime();
        try {
            return cluster == null ? connect(nowNs) : serve(nowNs);
        } catch (final RuntimeException failure) {
            if (!isAnnounced) {
                isAnnounced = true;
                LOGGER.info("no session with the cluster, retrying: {}", failure.getMessage());
            }
            disconnect(nowNs);
            return 0;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connecting, cluster);
    }

    private int connect(final long nowNs) {
        if (connecting == null) {
            if (nowNs - retryAtNs < 0) {
                return 0;
            }
            final String channel = endpoints.archiveControlChannel(attempts++ % endpoints.memberCount());
            connecting = AeronCluster.asyncConnect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .ingressChannel(INGRESS_CHANNEL)
                .ingressEndpoints(endpoints.ingressEndpoints())
                .egressChannel("aeron:udp?endpoint=" + ArchiveEvents.localEndpoint(channel) + programAlias)
                .egressStreamId(EgressStreams.newId())
                .egressListener(listener)
                .credentialsSupplier(new PrincipalCredentials(key))
                .messageTimeoutNs(MESSAGE_TIMEOUT_NS));
            return 1;
        }
        cluster = connecting.poll();
        if (cluster == null) {
            return 0;
        }
        connecting = null;
        isAnnounced = false;
        onFresh();
        return 1;
    }

    private int serve(final long nowNs) {
        int workCount = cluster.pollEgress();
        if (cluster.isClosed()) {
            disconnect(nowNs);
            return workCount;
        }
        if (nowNs - nextKeepAliveNs >= 0) {
            nextKeepAliveNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
            cluster.sendKeepAlive();
            workCount++;
        }
        final long sinceReportNs = nowNs - reportedNs;
        final boolean isNew = position != reportedPosition &&
            (reportedPosition == UNKNOWN || sinceReportNs >= REPORT_INTERVAL_NS);
        if (position != UNKNOWN && (isNew || sinceReportNs >= REPEAT_INTERVAL_NS)) {
            progress.wrapAndApplyHeader(buffer, 0, messageHeader).nextPosition(position);
            if (send(MessageHeaderEncoder.ENCODED_LENGTH + progress.encodedLength())) {
                reportedPosition = position;
                reportedNs = nowNs;
                workCount++;
            }
        }
        if (isSnapshotWanted && (!isRequested || nowNs - requestedNs >= REQUEST_INTERVAL_NS)) {
            marketSnapshot.wrapAndApplyHeader(buffer, 0, messageHeader).reserved(0);
            if (send(MessageHeaderEncoder.ENCODED_LENGTH + marketSnapshot.encodedLength())) {
                isRequested = true;
                requestedNs = nowNs;
                workCount++;
            }
        }
        return workCount;
    }

    private boolean send(final int length) {
        if (cluster.tryClaim(length, claim) <= 0) {
            return false;
        }
        claim.buffer().putBytes(claim.offset() + AeronCluster.SESSION_HEADER_LENGTH, buffer, 0, length);
        claim.commit();
        return true;
    }

    private void onFresh() {
        reportedPosition = UNKNOWN;
        isRequested = false;
    }

    private void disconnect(final long nowNs) {
        CloseHelper.quietCloseAll(connecting, cluster);
        connecting = null;
        cluster = null;
        retryAtNs = nowNs + RETRY_DELAY_NS;
    }

    /** Repeats all messages after a change of leader, because the new leader may not have received them. */
    private final class Listener implements EgressListener {
        @Override
        public void onMessage(
            final long clusterSessionId, final long timestamp, final DirectBuffer message, final int offset,
            final int length, final Header header) {
            if (pieces == null) {
                return;
            }
            if (EventFrame.templateId(message, offset) == MarketPieceDecoder.TEMPLATE_ID) {
                pieces.onPiece(MarketPiece.of(message, offset));
            }
        }

        @Override
        public void onNewLeader(
            final long clusterSessionId, final long leadershipTermId, final int leaderMemberId,
            final String ingressEndpoints) {
            onFresh();
        }
    }
}
