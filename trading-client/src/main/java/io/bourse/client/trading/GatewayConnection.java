package io.bourse.client.trading;

import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.LogonRejectDecoder;
import io.bourse.trading.LogoutDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.MoveRequestDecoder;
import io.bourse.trading.RequestRefusedDecoder;
import io.bourse.trading.SessionCode;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Stays connected to one of the gateways: connects, logs on, exchanges heartbeats, and changes the gateway after a failure. */
final class GatewayConnection {
    /** MOVING: the connection has ended during the logon of a {@link GatewayMove}, which requests now wait for. */
    private enum State { WAITING, CONNECTING, LOGGING_ON, LOGGED_ON, MOVING, CLOSED }

    static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    /** Longer than a gateway waits for the response of the exchange. */
    static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    /** After a connection that has lasted this long, the client reconnects without a longer delay. */
    private static final long STABLE_NS = TimeUnit.SECONDS.toNanos(5);
    /** How long after a logon was given up its gateway may still open the session, for example after a pause. */
    private static final long LATE_LOGON_NS = TimeUnit.MINUTES.toNanos(1);
    /** If the response to a logon takes longer, its timestamp may have expired on the way, for example in a paused gateway. */
    private static final long PROMPT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RETRY_MS_MIN = 10;
    private static final int RETRY_DOUBLINGS_MAX = 7;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RequestRefusedDecoder refusal = new RequestRefusedDecoder();
    private final FrameChannel channel;
    private final SessionPublisher publisher;
    private final TradingSession session;
    private final TradingClientConfiguration configuration;
    private final long heartbeatNs;

    private State state = State.WAITING;
    private int gatewayIndex;
    /** Number of consecutive connections that did not last. */
    private int failures;
    /** Number of consecutive gateways that refused the logon for a lasting reason. */
    private int refusals;
    /** Number of recent logons without a response, and when the last one was given up. */
    private int unansweredLogons;
    private long unansweredNs;
    /** Start time of the current state. */
    private long sinceNs = System.nanoTime();
    private long retryDelayNs;
    private long heardNs;
    private long saidNs;
    /** Null unless the gateway has asked the client to move. */
    private GatewayMove move;

    GatewayConnection(final TradingClientConfiguration configuration, final FrameChannel channel, final TradingSession session) {
        this.configuration = configuration;
        this.channel = channel;
        this.session = session;
        publisher = new SessionPublisher(channel);
        heartbeatNs = TimeUnit.MILLISECONDS.toNanos(configuration.heartbeatMs());
    }

    boolean isLoggedOn() {
        return state == State.LOGGED_ON || state == State.MOVING;
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    void close() {
        if (state == State.LOGGED_ON) {
            publisher.logout();
            try {
                channel.flush();
            } catch (final IOException gone) {
                // The gateway detects the end of the connection as well.
                failures++;
            }
        }
        state = State.CLOSED;
        channel.close();
        endMove();
    }

    int poll(final TradingListener listener) {
        final long nowNs = System.nanoTime();
        if (move != null) {
            advanceMove(listener, nowNs);
        }
        try {
            switch (state) {
                case WAITING -> {
                    if (nowNs - sinceNs >= retryDelayNs) {
                        connect(nowNs);
                    }
                }
                case CONNECTING -> {
                    if (channel.isOpen()) {
                        logOn(nowNs);
                    } else if (nowNs - sinceNs > CONNECT_TIMEOUT_NS) {
                        throw new IOException("does not respond");
                    }
                }
                case LOGGING_ON, LOGGED_ON -> {
                    return exchange(listener, nowNs);
                }
                default -> {
                    // It is closed, or only the move has a connection.
                }
            }
        } catch (final IOException lost) {
            refusals = 0;
            disconnect(listener, 0, gateway() + ": " + lost.getMessage(), 0);
        }
        return 0;
    }

    /** After a successful move, the same poll finds the LogonAck, so the caller never sees a client that is not logged on. */
    private void advanceMove(final TradingListener listener, final long nowNs) {
        final GatewayMove.Progress progress = move.poll(nowNs, session.nextReport());
        if (progress == GatewayMove.Progress.LOGGED_ON) {
            final String former = gateway();
            move.handOver(channel);
            gatewayIndex = move.gatewayIndex();
            move = null;
            heardNs = nowNs;
            enter(State.LOGGING_ON, nowNs);
            listener.onDisconnected(SessionCode.GATEWAY_STOPS.value(), former + " stops: the session moves to " + gateway());
        } else if (progress == GatewayMove.Progress.LOGON_FAILED) {
            onLogonFailed(move.failureCode(), nowNs);
            if (state == State.MOVING) {
                disconnect(listener, SessionCode.GATEWAY_STOPS.value(), gateway() + " stops, and the next logon has failed", 0);
            }
        }
    }

    private void endMove() {
        if (move != null) {
            move.close();
            move = null;
        }
    }

    /** The pause after so many consecutive failures. */
    static long retryDelayMs(final int failureCount) {
        return (long) RETRY_MS_MIN << Math.min(failureCount, RETRY_DOUBLINGS_MAX);
    }

    private int exchange(final TradingListener listener, final long nowNs) throws IOException {
        channel.flush();
        final int length = channel.receive();
        if (length > 0) {
            heardNs = nowNs;
        }
        int messages = 0;
        for (int message = channel.next(); message != FrameChannel.NONE; message = channel.next()) {
            onMessage(listener, message);
            messages++;
        }
        if (state == State.LOGGED_ON || state == State.LOGGING_ON) {
            if (length < 0) {
                throw new IOException("the gateway has closed the connection");
            }
            if (nowNs - heardNs > (state == State.LOGGED_ON ? 2 * heartbeatNs : LOGON_TIMEOUT_NS)) {
                throw new IOException("nothing was received for " + TimeUnit.NANOSECONDS.toMillis(nowNs - heardNs) + " ms");
            }
            if (state == State.LOGGED_ON) {
                session.sendPending(publisher, nowNs);
                if (nowNs - saidNs > heartbeatNs / 2 && publisher.heartbeat(session.nextReport() - 1)) {
                    saidNs = nowNs;
                }
            }
            channel.flush();
        }
        return messages;
    }

    private void connect(final long nowNs) throws IOException {
        channel.open(gateway(), configuration.sslContext());
        enter(State.CONNECTING, nowNs);
    }

    private void logOn(final long nowNs) throws IOException {
        publisher.logon(configuration, session.nextReport());
        channel.flush();
        heardNs = nowNs;
        enter(State.LOGGING_ON, nowNs);
    }

    /** Handles a lost or refused connection and selects the next gateway. */
    private void disconnect(final TradingListener listener, final int code, final String reason, final long waitMs) {
        final long nowNs = System.nanoTime();
        if (state == State.LOGGED_ON && nowNs - sinceNs > STABLE_NS) {
            failures = 0;
        }
        channel.close();
        if (move != null && move.isLoggingOn()) {
            enter(State.MOVING, nowNs);
            return;
        }
        endMove();
        retryDelayNs = TimeUnit.MILLISECONDS.toNanos(Math.max(waitMs, retryDelayMs(failures)));
        failures = Math.min(failures + 1, RETRY_DOUBLINGS_MAX);
        gatewayIndex = (gatewayIndex + 1) % configuration.gateways().size();
        final boolean isFinal = isTakenByAnother(code, nowNs) || code == SessionCode.MALFORMED_FRAME.value() ||
            code == SessionCode.REPORTS_GONE.value();
        enter(isFinal || refusals == configuration.gateways().size() ? State.CLOSED : State.WAITING, nowNs);
        listener.onDisconnected(code, reason);
    }

    /** Whether another program has taken the session. A logon that this client gave up may also take it, once. */
    private boolean isTakenByAnother(final int code, final long nowNs) {
        if (nowNs - unansweredNs > LATE_LOGON_NS) {
            unansweredLogons = 0;
        }
        if (code == SessionCode.SESSION_MOVED.value()) {
            return unansweredLogons-- == 0;
        }
        if (state == State.LOGGING_ON) {
            onLogonFailed(code, nowNs);
        }
        return false;
    }

    private void onLogonFailed(final int code, final long nowNs) {
        if (code == 0 || code == SessionCode.LOGON_TIMEOUT.value() || code == SessionCode.NO_LEADER.value()) {
            unansweredLogons = nowNs - unansweredNs > LATE_LOGON_NS ? 1 : unansweredLogons + 1;
            unansweredNs = nowNs;
        }
    }

    private void enter(final State next, final long nowNs) {
        state = next;
        sinceNs = nowNs;
    }

    private String gateway() {
        return configuration.gateways().get(gatewayIndex);
    }

    private void onMessage(final TradingListener listener, final int offset) throws IOException {
        header.wrap(channel.buffer(), offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            throw new IOException("a message of schema " + header.schemaId() + ": is that the port of the binary protocol?");
        }
        switch (header.templateId()) {
            case LogonAckDecoder.TEMPLATE_ID -> {
                final LogonAckDecoder response = new LogonAckDecoder().wrapAndApplyHeader(channel.buffer(), offset, header);
                refusals = 0;
                saidNs = heardNs;
                session.onLoggedOn(response);
                enter(State.LOGGED_ON, heardNs);
                listener.onLoggedOn(response);
            }
            case LogonRejectDecoder.TEMPLATE_ID -> {
                final LogonRejectDecoder response = new LogonRejectDecoder().wrapAndApplyHeader(channel.buffer(), offset, header);
                final int code = response.code();
                refusals = isLasting(code) ? refusals + 1 : 0;
                disconnect(listener, code, gateway() + " rejects the logon: " + name(code) +
                    (code == SessionCode.REPORTS_GONE.value() ? "; the oldest report is " + response.oldestReport() : ""), 0);
            }
            case LogoutDecoder.TEMPLATE_ID -> {
                final int code = new LogoutDecoder().wrapAndApplyHeader(channel.buffer(), offset, header).codeRaw();
                disconnect(listener, code, gateway() + " closes the connection: " + name(code), 0);
            }
            case MoveRequestDecoder.TEMPLATE_ID -> {
                if (move == null) {
                    move = new GatewayMove(configuration, channel, gatewayIndex);
                }
            }
            case RequestRefusedDecoder.TEMPLATE_ID -> {
                if (!session.onRefused(listener, refusal.wrapAndApplyHeader(channel.buffer(), offset, header))) {
                    disconnect(listener, refusal.code(), gateway() + " does not take request " + refusal.request() +
                        " again: " + name(refusal.code()), refusal.retryAfterMs());
                }
            }
            default -> session.onMessage(listener, offset, header);
        }
    }

    /** Whether the same gateway would refuse another attempt as well. */
    private boolean isLasting(final int code) {
        if (code == SessionCode.BAD_TIMESTAMP.value()) {
            return heardNs - sinceNs < PROMPT_NS;
        }
        return code != SessionCode.BUSY.value() && code != SessionCode.LOGON_TIMEOUT.value() &&
            code != SessionCode.NO_LEADER.value() && code != SessionCode.GATEWAY_STOPS.value();
    }

    private static String name(final int code) {
        final SessionCode known = SessionCode.get(code);
        return known == SessionCode.NULL_VAL || known == SessionCode.SBE_UNKNOWN ? "code " + code : known.name();
    }
}
