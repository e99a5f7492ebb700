package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.tcp.WriteProgress;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

import java.util.concurrent.TimeUnit;

/**
 * Closes idle connections, those whose client takes no more of a response, and those whose request does not arrive in time, even
 * if bytes keep arriving. Placed before the decoder, because only there the first byte of a request is visible. One timer per
 * connection.
 */
final class RequestDeadlines extends ChannelInboundHandlerAdapter {
    private enum Phase { IDLE, HEADERS, BODY, RESPONDING }

    private final Timing timing;
    private Phase phase = Phase.IDLE;
    private long beginNs;
    private long deadlineNs;
    private ChannelHandlerContext context;
    private WriteProgress output;

    /**
     * The deadlines.
     *
     * @param headersMs   from a request's first byte to the end of its headers
     * @param requestMs   from a request's first byte to its last
     * @param keepAliveMs without a request
     * @param stallMs     in which the client takes nothing of a response
     */
    record Timing(long headersMs, long requestMs, long keepAliveMs, long stallMs) {
        static final Timing DEFAULT = new Timing(
            HttpLimits.HEADERS_DEADLINE_MS, HttpLimits.REQUEST_DEADLINE_MS, HttpLimits.KEEP_ALIVE_DEADLINE_MS,
            TimeUnit.SECONDS.toMillis(HttpLimits.WRITE_STALL_SECONDS));
    }

    RequestDeadlines(final Timing timing) {
        this.timing = timing;
    }

    @Override
    public void channelActive(final ChannelHandlerContext ctx) {
        context = ctx;
        output = new WriteProgress(ctx.channel());
        enter(Phase.IDLE, System.nanoTime(), timing.keepAliveMs);
        schedule(timing.headersMs);
        ctx.fireChannelActive();
    }

    @Override
    public void channelRead(final ChannelHandlerContext ctx, final Object message) {
        if (phase == Phase.IDLE) {
            enter(Phase.HEADERS, System.nanoTime(), timing.headersMs);
        }
        ctx.fireChannelRead(message);
    }

    /** The headers of a request are complete. */
    void onHeaders() {
        enter(Phase.BODY, phase == Phase.HEADERS ? beginNs : System.nanoTime(), timing.requestMs);
    }

    /** A request is complete. No deadline applies until it gets its response. */
    void onRequest() {
        phase = Phase.RESPONDING;
    }

    /** All requests have their responses. */
    void onResponded() {
        if (phase == Phase.RESPONDING) {
            enter(Phase.IDLE, System.nanoTime(), timing.keepAliveMs);
        }
    }

    /** Whether no request is arriving or waiting for its response. */
    boolean isIdle() {
        return phase == Phase.IDLE;
    }

    private void enter(final Phase newPhase, final long newBeginNs, final long afterMs) {
        phase = newPhase;
        beginNs = newBeginNs;
        deadlineNs = newBeginNs + TimeUnit.MILLISECONDS.toNanos(afterMs);
    }

    private void schedule(final long delayMs) {
        context.executor().schedule(this::check, delayMs, TimeUnit.MILLISECONDS);
    }

    private void check() {
        if (!context.channel().isActive() || context.isRemoved()) {
            return;
        }
        if (phase == Phase.IDLE && output.isWaiting()) {
            enter(Phase.IDLE, System.nanoTime(), timing.keepAliveMs);
        }
        final long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
        if (output.hasStalled(timing.stallMs) || phase != Phase.RESPONDING && leftMs <= 0) {
            context.close();
        } else {
            // A shorter deadline may start meanwhile, so the delay is never longer than the shortest one.
            schedule(phase == Phase.RESPONDING ? timing.headersMs : Math.clamp(leftMs, 10, timing.headersMs));
        }
    }
}
