package io.bourse.client.cluster;

import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.Header;
import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.ClusterTransport;
import io.bourse.client.MarketPiece;
import io.bourse.client.PieceRequester;
import io.bourse.schema.GatewayLogonReplyDecoder;
import io.bourse.schema.LivePacketDecoder;
import io.bourse.schema.MarketPieceDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SequenceReplyDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;

/**
 * The duty cycle of the thread that communicates with the cluster. After a change of leader or session, it queries the last
 * command that the leader has executed and resends the later ones, in order and before any new ones. The results of commands
 * arrive as events.
 */
final class SessionAgent implements Agent, ReplyAdapter.Listener {
    private static final Logger LOGGER = LoggerFactory.getLogger(SessionAgent.class);
    private static final long LOGON_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LOGON_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** After this time without a message, the leader is pinged. Nothing else detects a failed leader quickly. */
    private static final long PING_SILENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PING_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(400);
    /** If pings are unanswered for this time, a new session is opened. */
    private static final long PING_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(1_200);
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REFUSED_RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long EXPIRY_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final int gatewayId;
    private final NanoClock clock;
    private final ClusterConnection connection;
    private final EventFollower follower;
    private final RequestTracker tracker;
    private final ReplyAdapter replies = new ReplyAdapter(this);
    private final SessionPublisher publisher;
    private final PieceRequester.Sender pieceSender;
    private final BatchPacer pacer = new BatchPacer();
    private final IdleStrategy waiter;
    private ClientSessionListener clientSessions;

    private volatile SessionState state = SessionState.DISCONNECTED;
    private volatile Leader leader;
    private long gatewayEpoch;
    private boolean loggedOnBefore;
    private boolean isStreamLost;
    private long logonCorrelationId;
    private long logonNs;
    private long logonSentNs;
    /**
     * The highest answered number when the logon was sent. The reply must know of that one, but of no later one: commands of an
     * earlier session can reach the leader after the logon, and their results can overtake its reply.
     */
    private long answeredAtLogon;
    private long nowNs;
    private long heardNs;
    private boolean isPingUnanswered;
    private long pingNs;
    private long pingFirstNs;
    private long keepAliveNs;
    private long retryNs;
    private long expiryCheckNs;
    private long disconnectedNs;
    private boolean attemptFailureLogged;

    SessionAgent(
        final int gatewayId,
        final ClusterTransport transport,
        final long gatewayEpoch,
        final NanoClock clock,
        final RequestQueue queue,
        final EventFollower follower, final IdleStrategy waiter) {
        this.waiter = waiter;
        this.gatewayId = gatewayId;
        this.gatewayEpoch = gatewayEpoch;
        this.clock = clock;
        this.follower = follower;
        this.connection = new ClusterConnection(transport, new SessionListener());
        this.tracker = new RequestTracker(queue, connection);
        final ResultAdapter results = new ResultAdapter(gatewayId, tracker);
        this.publisher = new SessionPublisher(connection, gatewayId);
        this.pieceSender = connection::send;
        nowNs = clock.nanoTime();
        retryNs = nowNs;
        disconnectedNs = nowNs;
        expiryCheckNs = nowNs;
        keepAliveNs = nowNs;
        follower.addListener((buffer, offset, length) -> results.onFrame(buffer, offset));
    }

    void clientSessionListener(final ClientSessionListener listener) {
        clientSessions = listener;
        tracker.clientSessionListener(listener);
    }

    /** Whether new requests are sent to the cluster. May be called from any thread. */
    boolean isActive() {
        return state == SessionState.ACTIVE;
    }

    @Override
    public String roleName() {
        return "cluster-agent";
    }

    @Override
    public int doWork() {
        nowNs = clock.nanoTime();
        tracker.onTime(nowNs);
        int workCount = 0;
        try {
            workCount += switch (state) {
                case DISCONNECTED -> disconnected();
                case CONNECTING -> connecting();
                case LOGON -> logon();
                case RECOVERING -> recovering();
                case ACTIVE -> active();
            };
            sendBatch();
        } catch (final AgentTerminationException termination) {
            throw termination;
        } catch (final RuntimeException failure) {
            onFailure(failure);
        }
        workCount += follower.poll(nowNs);
        if (!follower.hasFollowed() && loggedOnBefore && !isStreamLost) {
            onStreamLost();
        }
        if (clientSessions != null) {
            workCount += clientSessions.doWork(nowNs);
        }
        if (nowNs - expiryCheckNs >= EXPIRY_CHECK_INTERVAL_NS) {
            expiryCheckNs = nowNs;
            tracker.check(state == SessionState.ACTIVE);
        }
        return workCount;
    }

    @Override
    public void onClose() {
        connection.close();
        follower.close();
        tracker.close();
    }

    // ---- one method per state

    private int disconnected() {
        if (nowNs - retryNs < 0) {
            return 0;
        }
        connection.closeSession();
        state = SessionState.CONNECTING;
        return 1;
    }

    private int connecting() {
        int workCount = 0;
        if (connection.isOpen()) {
            final long heardBeforeNs = heardNs;
            workCount += connection.pollEgress();
            if (heardNs != heardBeforeNs && connection.isOpen()) {
                connection.cancelAttempt();
                beginLogon();
                return 1;
            }
        }
        if (!connection.isAttempting()) {
            if (nowNs - retryNs >= 0) {
                connection.startAttempt();
                workCount++;
            }
        } else if (connection.pollAttempt()) {
            onHeard();
            attemptFailureLogged = false;
            leader = connection.leader();
            LOGGER.info("connected to the cluster, leader={} after {} ms", leader.memberId(),
                TimeUnit.NANOSECONDS.toMillis(nowNs - disconnectedNs));
            beginLogon();
            workCount++;
        }
        return workCount;
    }

    /** Logs on, but only after the event stream has been joined, because it delivers the results. */
    private int logon() {
        int workCount = pollSession();
        if (state == SessionState.LOGON && follower.hasFollowed() && nowNs - logonNs >= 0) {
            final boolean isSent = publisher.sendLogon(gatewayEpoch);
            logonCorrelationId = publisher.correlationId();
            logonSentNs = nowNs;
            answeredAtLogon = tracker.answeredSequenceMax();
            logonNs = nowNs + (isSent ? LOGON_PATIENCE_NS : LOGON_RETRY_NS);
            workCount++;
        }
        return workCount;
    }

    private int recovering() {
        int workCount = pollSession();
        if (state == SessionState.RECOVERING) {
            workCount += tracker.resend();
            if (tracker.isResent()) {
                state = SessionState.ACTIVE;
            }
        }
        return workCount;
    }

    private int active() {
        if (follower.feed().isRequestDue(nowNs)) {
            requestLiveFeed();
        }
        follower.pieces().poll(pieceSender, nowNs);
        final int workCount = pollSession();
        return state == SessionState.ACTIVE ? workCount + tracker.sendNew() : workCount;
    }

    // ---- what the states share

    private void sendBatch() {
        if (!connection.hasWaiting()) {
            return;
        }
        if (!pacer.isDue(tracker.answeredSequenceMax(), tracker.numberedSequenceMax(), nowNs)) {
            // The next sleep is then short, in case no response ends it.
            waiter.reset();
            tracker.onHeld();
            return;
        }
        final boolean isSent = connection.flush();
        if (isSent) {
            pacer.onSent(tracker.sentSequenceMax(), nowNs);
        }
    }

    private int pollSession() {
        final int workCount = connection.pollEgress();
        if (state == SessionState.DISCONNECTED) {
            return workCount;
        }
        if (!connection.isOpen()) {
            LOGGER.info("the cluster closed the session");
            reconnect();
            return workCount + 1;
        }
        if (nowNs - keepAliveNs >= KEEP_ALIVE_INTERVAL_NS) {
            keepAliveNs = nowNs;
            connection.keepAlive();
        }
        watchLeader();
        return workCount;
    }

    private void requestLiveFeed() {
        publisher.sendFollowEvents();
        follower.feed().onRequested(nowNs);
    }

    private void watchLeader() {
        if (isPingUnanswered && nowNs - pingFirstNs >= PING_PATIENCE_NS) {
            LOGGER.info("the leader is silent for {} ms", TimeUnit.NANOSECONDS.toMillis(nowNs - heardNs));
            reconnect();
        } else if (!isPingUnanswered && nowNs - heardNs >= PING_SILENCE_NS) {
            isPingUnanswered = true;
            pingFirstNs = nowNs;
            pingNs = nowNs;
            publisher.sendPing();
        } else if (isPingUnanswered && nowNs - pingNs >= PING_INTERVAL_NS) {
            pingNs = nowNs;
            publisher.sendPing();
        }
    }

    private void onHeard() {
        heardNs = nowNs;
        isPingUnanswered = false;
    }

    private void reconnect() {
        disconnectedNs = heardNs;
        retryNs = nowNs;
        state = SessionState.CONNECTING;
    }

    private void onFailure(final RuntimeException failure) {
        if (!attemptFailureLogged) {
            attemptFailureLogged = true;
            LOGGER.warn("no session with the cluster ({}), retrying: {}", state, failure.getMessage());
        }
        if (connection.isAttempting()) {
            connection.cancelAttempt();
        } else {
            connection.closeSession();
        }
        retryNs = nowNs + RETRY_INTERVAL_NS;
        state = connection.isOpen() ? SessionState.CONNECTING : SessionState.DISCONNECTED;
    }

    /** The newest leader that is known; may be read by any thread. */
    Leader leader() {
        return leader;
    }

    private void beginLogon() {
        connection.discard();
        state = SessionState.LOGON;
        logonNs = nowNs;
    }

    /** Answers may have been lost. Another logon shows which commands the leader has executed. */
    private void onStreamLost() {
        isStreamLost = true;
        if (state == SessionState.ACTIVE || state == SessionState.RECOVERING) {
            beginLogon();
        }
    }

    // ---- what comes back

    @Override
    public void onResponse(final long correlationId, final Object response) {
        tracker.onResponse(correlationId, response);
    }

    @Override
    public void onLogonReply(final GatewayLogonReplyDecoder reply, final long engineTimeNs) {
        if (state != SessionState.LOGON || reply.correlationId() != logonCorrelationId) {
            return;
        }
        final long lastInSequence = reply.lastInSequence();
        if (reply.resultCode() != ResultCode.OK) {
            onLogonRefused(reply);
        } else if (lastInSequence < answeredAtLogon || lastInSequence > tracker.sentSequenceMax()) {
            LOGGER.error("the cluster executed up to inSequence={} of gatewayId={}, this process sent up to {} and has " +
                "answers up to {}: history was reset, or another process uses this gateway id; starting a new sequence",
                lastInSequence, gatewayId, tracker.sentSequenceMax(), tracker.answeredSequenceMax());
            restartSequence();
        } else {
            if (isStreamLost) {
                isStreamLost = false;
                tracker.abandonThrough(lastInSequence);
            }
            loggedOnBefore = true;
            tracker.onLoggedOn(engineTimeNs, logonSentNs);
            requestLiveFeed();
            tracker.beginResend(lastInSequence);
            state = SessionState.RECOVERING;
        }
    }

    @Override
    public void onOutdatedLeader() {
        LOGGER.error("the leader runs a release before 0.12.0, which gatewayId={} cannot work with: stop all roles, and start "
            + "them with this release; see docs/operate/upgrade.md", gatewayId);
        retryNs = nowNs + REFUSED_RETRY_INTERVAL_NS;
        state = SessionState.DISCONNECTED;
    }

    /**
     * Handles a refused logon. Before the first successful logon, the cause may be a clock that was set back since the last
     * process of this gateway, which resolves itself. Later, another process uses the same gateway id, and this process must
     * not send anything under it any more.
     */
    private void onLogonRefused(final GatewayLogonReplyDecoder reply) {
        LOGGER.error("logon of gatewayId={} epoch={} ms refused: {}; is there another process with this gateway id?",
            gatewayId, gatewayEpoch, reply.resultCode());
        if (!loggedOnBefore) {
            gatewayEpoch = Math.max(gatewayEpoch, System.currentTimeMillis());
        }
        retryNs = nowNs + REFUSED_RETRY_INTERVAL_NS;
        state = SessionState.DISCONNECTED;
    }

    private void restartSequence() {
        tracker.restart();
        gatewayEpoch = Math.max(gatewayEpoch + 1, System.currentTimeMillis());
        beginLogon();
    }

    @Override
    public void onSequenceReply(final SequenceReplyDecoder reply) {
        final boolean isGap = reply.inSequence() > reply.lastInSequence();
        if (isGap && state == SessionState.ACTIVE) {
            LOGGER.info("inSequence={} was not executed after {}, sending again", reply.inSequence(), reply.lastInSequence());
            beginLogon();
        }
    }

    /** Handles the messages and events of the session. */
    private final class SessionListener implements EgressListener {
        @Override
        public void onMessage(
            final long clusterSessionId, final long timestamp, final DirectBuffer buffer, final int offset,
            final int length, final Header header) {
            onHeard();
            if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
                return;
            }
            final int templateId = EventFrame.templateId(buffer, offset);
            if (ReplyAdapter.isReply(templateId)) {
                if (follower.isLive()) {
                    // A reply should not overtake the events that have arrived before it.
                    follower.poll(nowNs);
                }
                tracker.onLogTime(timestamp);
                replies.onReply(templateId, buffer, offset, length);
            } else if (templateId == LivePacketDecoder.TEMPLATE_ID) {
                tracker.onLogTime(timestamp);
                follower.feed().onMessage(buffer, offset, length, leader.memberId(), nowNs);
            } else if (templateId == MarketPieceDecoder.TEMPLATE_ID) {
                follower.pieces().onPiece(MarketPiece.of(buffer, offset));
            }
        }

        @Override
        public void onNewLeader(
            final long clusterSessionId, final long leadershipTermId, final int leaderMemberId,
            final String ingressEndpoints) {
            onHeard();
            leader = new Leader(leaderMemberId, leadershipTermId);
            LOGGER.info("new leader={} term={}", leaderMemberId, leadershipTermId);
            if (state != SessionState.CONNECTING) {
                beginLogon();
            }
        }

        @Override
        public void onSessionEvent(
            final long correlationId, final long clusterSessionId, final long leadershipTermId, final int leaderMemberId,
            final EventCode code, final String detail) {
            onHeard();
        }
    }
}
