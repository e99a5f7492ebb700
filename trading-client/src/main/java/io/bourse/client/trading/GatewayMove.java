package io.bourse.client.trading;

import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.LogonRejectDecoder;
import io.bourse.trading.LogoutDecoder;
import io.bourse.trading.MessageHeaderDecoder;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Logs on at another gateway while the client still trades through one that drains. The session thus always has a connection,
 * and requests need not wait for a logon. It tries the gateways in turn, including the present address, which may be that of a
 * load balancer.
 */
final class GatewayMove {
    /** The result of a {@link #poll}. After a failure, the next gateway is tried. */
    enum Progress { UNDER_WAY, LOGON_FAILED, LOGGED_ON }

    private enum State { WAITING, CONNECTING, LOGGING_ON }

    /** Room for a Logon, in bytes. */
    private static final int SEND_CAPACITY = 256;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradingClientConfiguration configuration;
    private final FrameChannel channel;
    private State state = State.WAITING;
    private int gatewayIndex;
    private int failures;
    private long deadlineNs = System.nanoTime();
    private int logonAck;
    private int failureCode;

    GatewayMove(final TradingClientConfiguration configuration, final FrameChannel present, final int presentIndex) {
        this.configuration = configuration;
        channel = present.sibling(SEND_CAPACITY);
        gatewayIndex = (presentIndex + 1) % configuration.gateways().size();
    }

    /** Whether a Logon is under way, which may end the present connection at any moment. */
    boolean isLoggingOn() {
        return state == State.LOGGING_ON;
    }

    int gatewayIndex() {
        return gatewayIndex;
    }

    /** Why the last logon has failed; 0 if it had no response. */
    int failureCode() {
        return failureCode;
    }

    Progress poll(final long nowNs, final long nextReport) {
        try {
            if (state == State.WAITING && nowNs - deadlineNs >= 0) {
                channel.open(configuration.gateways().get(gatewayIndex), configuration.sslContext());
                enter(State.CONNECTING, nowNs + GatewayConnection.CONNECT_TIMEOUT_NS);
            }
            if (state == State.CONNECTING && channel.isOpen()) {
                new SessionPublisher(channel).logon(configuration, nextReport);
                enter(State.LOGGING_ON, nowNs + GatewayConnection.LOGON_TIMEOUT_NS);
            }
            if (state == State.WAITING) {
                return Progress.UNDER_WAY;
            }
            final Progress progress = state == State.LOGGING_ON ? readResponse(nowNs) : Progress.UNDER_WAY;
            return progress == Progress.UNDER_WAY && nowNs - deadlineNs > 0 ? fail(0, nowNs) : progress;
        } catch (final IOException lost) {
            return fail(0, nowNs);
        }
    }

    /** Gives the new connection to the client's channel, whose next message is then the LogonAck. */
    void handOver(final FrameChannel present) {
        present.takeOver(channel, logonAck);
    }

    void close() {
        channel.close();
    }

    private Progress readResponse(final long nowNs) throws IOException {
        channel.flush();
        final int length = channel.receive();
        for (int message = channel.next(); message != FrameChannel.NONE; message = channel.next()) {
            switch (header.wrap(channel.buffer(), message).templateId()) {
                case LogonAckDecoder.TEMPLATE_ID -> {
                    logonAck = message;
                    return Progress.LOGGED_ON;
                }
                case LogonRejectDecoder.TEMPLATE_ID -> {
                    return fail(new LogonRejectDecoder().wrapAndApplyHeader(channel.buffer(), message, header).code(), nowNs);
                }
                case LogoutDecoder.TEMPLATE_ID -> {
                    return fail(new LogoutDecoder().wrapAndApplyHeader(channel.buffer(), message, header).codeRaw(), nowNs);
                }
                default -> {
                    // A message of a later version.
                }
            }
        }
        return length < 0 ? fail(0, nowNs) : Progress.UNDER_WAY;
    }

    private Progress fail(final int code, final long nowNs) {
        final Progress progress = isLoggingOn() ? Progress.LOGON_FAILED : Progress.UNDER_WAY;
        channel.close();
        failureCode = code;
        gatewayIndex = (gatewayIndex + 1) % configuration.gateways().size();
        enter(State.WAITING, nowNs + TimeUnit.MILLISECONDS.toNanos(GatewayConnection.retryDelayMs(failures)));
        failures++;
        return progress;
    }

    private void enter(final State next, final long nextDeadlineNs) {
        state = next;
        deadlineNs = nextDeadlineNs;
    }
}
