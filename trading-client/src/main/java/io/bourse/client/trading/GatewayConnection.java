package io.bourse.client.trading;

import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.LogonRejectDecoder;
import io.bourse.trading.LogoutDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.RequestRefusedDecoder;
import io.bourse.trading.SessionCode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Stays connected to one of the gateways: connects, logs on, exchanges heartbeats, and changes the gateway after a failure. */
final class GatewayConnection {
    private enum State { WAITING, CONNECTING, LOGGING_ON, LOGGED_ON, CLOSED }

    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    /** Longer than a gateway waits for the answer of the exchange. */
    private static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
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
    /** Number of recent logons without an answer, and when the last one was given up. */
    private int unansweredLogons;
    private long unansweredNs;
    /** Start time of the current state. */
    private long sinceNs = System.nanoTime();
    private long retryDelayNs;
    private long heardNs;
    private long saidNs;

    GatewayConnection(final TradingClientConfiguration configuration, final FrameChannel channel, final TradingSession session) {
        this.configuration = configuration;
        this.channel = channel;
        this.session = session;
        publisher = new SessionPublisher(channel);
        heartbeatNs = TimeUnit.MILLISECONDS.toNanos(configuration.heartbeatMs());
    }

    boolean isLoggedOn() {
        return state == State.LOGGED_ON;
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
    }

    int poll(final TradingListener listener) {
        final long nowNs = System.nanoTime();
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
                    // Closed.
                }
            }
        } catch (final IOException lost) {
            refusals = 0;
            disconnect(listener, 0, gateway() + ": " + lost.getMessage(), 0);
        }
        return 0;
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
        final boolean isTls = gateway().startsWith(TradingClientConfiguration.TLS_PREFIX);
        final String gateway = gateway().substring(isTls ? TradingClientConfiguration.TLS_PREFIX.length() : 0);
        final int colon = gateway.lastIndexOf(':');
        final InetSocketAddress address =
            new InetSocketAddress(gateway.substring(0, colon), Integer.parseInt(gateway.substring(colon + 1)));
        if (address.isUnresolved()) {
            throw new IOException("no such host");
        }
        channel.open(address, isTls ? TlsChannel.engine(configuration.sslContext(), address) : null);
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
        retryDelayNs = TimeUnit.MILLISECONDS.toNanos(Math.max(waitMs, (long) RETRY_MS_MIN << failures));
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
        if (state == State.LOGGING_ON &&
            (code == 0 || code == SessionCode.LOGON_TIMEOUT.value() || code == SessionCode.NO_LEADER.value())) {
            unansweredLogons++;
            unansweredNs = nowNs;
        }
        return false;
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
                final LogonAckDecoder answer = new LogonAckDecoder().wrapAndApplyHeader(channel.buffer(), offset, header);
                refusals = 0;
                saidNs = heardNs;
                session.onLoggedOn(answer);
                enter(State.LOGGED_ON, heardNs);
                listener.onLoggedOn(answer);
            }
            case LogonRejectDecoder.TEMPLATE_ID -> {
                final LogonRejectDecoder answer = new LogonRejectDecoder().wrapAndApplyHeader(channel.buffer(), offset, header);
                final int code = answer.code();
                refusals = isLasting(code) ? refusals + 1 : 0;
                disconnect(listener, code, gateway() + " rejects the logon: " + name(code) +
                    (code == SessionCode.REPORTS_GONE.value() ? "; the oldest report is " + answer.oldestReport() : ""), 0);
            }
            case LogoutDecoder.TEMPLATE_ID -> {
                final int code = new LogoutDecoder().wrapAndApplyHeader(channel.buffer(), offset, header).codeRaw();
                disconnect(listener, code, gateway() + " closes the connection: " + name(code), 0);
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
