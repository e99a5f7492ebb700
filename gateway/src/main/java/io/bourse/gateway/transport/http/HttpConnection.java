package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * One HTTP connection. Requests get their responses in the order of their arrival. GET and HEAD requests may run concurrently;
 * any other request runs alone, so that a pipelining client sees its effects in order. With
 * {@link HttpLimits#PIPELINED_REQUESTS_MAX} unanswered requests, nothing more is read. Runs on the event loop of the
 * connection.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    private final Router router;
    private final RequestDeadlines deadlines;
    private final WebSocketUpgrade upgrade;
    private final ArrayDeque<Exchange> exchanges = new ArrayDeque<>();
    private final ResponseMessages messages = new ResponseMessages();
    private ChannelHandlerContext context;
    private boolean isLast;
    private boolean isContinueExpected;
    private boolean isUpgraded;
    /** Null unless the gateway drains. */
    private DrainStep drainStep;

    HttpConnection(final Router router, final RequestDeadlines deadlines, final WebSocketUpgrade upgrade) {
        this.router = router;
        this.deadlines = deadlines;
        this.upgrade = upgrade;
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(final ChannelHandlerContext ctx, final Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext ctx, final Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn("closing connection of {}: {}", ConnectionLimiter.address(ctx), cause.toString());
        }
        ctx.close();
    }

    /**
     * A draining gateway ends a connection with a response, which the client cannot miss. Closing an idle one could cross a
     * request, so that happens only to connections that have sent nothing since the port has closed.
     */
    @Override
    public void userEventTriggered(final ChannelHandlerContext ctx, final Object event) {
        if (event instanceof final DrainStep step) {
            drainStep = step;
        }
        if (event instanceof DrainStep.SendAway) {
            isLast |= !exchanges.isEmpty();
            ctx.executor().schedule(this::closeIfUnused, HttpLimits.LAST_REQUEST_MS, TimeUnit.MILLISECONDS);
        }
    }

    private boolean isEndedByDrain() {
        return drainStep instanceof final DrainStep.Leave leave ? !leave.keepsConnections() : drainStep != null;
    }

    private void closeIfUnused() {
        // After its last response, a connection closes by itself.
        if (!isLast && deadlines.isIdle()) {
            context.close();
        }
    }

    void onRequest(final RawRequest request) {
        if (isLast) {
            return;
        }
        isContinueExpected = false;
        isLast = !request.keepAlive();
        exchanges.add(new Exchange(request));
        if (exchanges.size() >= HttpLimits.PIPELINED_REQUESTS_MAX) {
            context.channel().config().setAutoRead(false);
        }
        startWhatMay();
    }

    void onRefused(final RequestError error) {
        if (isLast) {
            return;
        }
        isLast = true;
        isContinueExpected = false;
        deadlines.onRequest();
        final Exchange exchange = new Exchange(null);
        exchange.response = HttpErrors.response(error);
        exchanges.add(exchange);
        writeResponses();
    }

    void onExpectContinue() {
        isContinueExpected = true;
        writeContinue();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext ctx) {
        ctx.executor().execute(this::startWhatMay);
    }

    private void startWhatMay() {
        if (!context.channel().isWritable()) {
            // The client does not read its responses, or is gone.
            return;
        }
        boolean allSafe = true;
        boolean first = true;
        for (final Exchange exchange : exchanges.toArray(new Exchange[0])) {
            final boolean isSafe = exchange.request != null && exchange.request.isSafe();
            if (!exchange.isStarted && exchange.request != null && (first || allSafe && isSafe)) {
                start(exchange);
            }
            allSafe &= isSafe;
            first = false;
        }
    }

    private void start(final Exchange exchange) {
        exchange.isStarted = true;
        if (upgrade != null && upgrade.isUpgrade(exchange.request)) {
            upgrade(exchange);
            return;
        }
        router.respond(exchange.request).whenComplete((response, ex) -> {
            // Always through the event loop, even if the response is complete: pipelined requests would recurse.
            context.executor().execute(() -> {
                exchange.response = response;
                writeResponses();
            });
        });
    }

    private void upgrade(final Exchange exchange) {
        final HttpResponse refusal = upgrade.refusal(exchange.request);
        if (refusal != null || exchanges.peek() != exchange) {
            exchange.response = refusal != null ? refusal :
                HttpErrors.response(RequestCode.BAD_UPGRADE.error("An upgrade cannot be pipelined."));
            writeResponses();
            return;
        }
        isLast = true;
        isUpgraded = true;
        exchanges.clear();
        upgrade.upgrade(context, exchange.request);
    }

    private void writeResponses() {
        if (isUpgraded) {
            return;
        }
        boolean written = false;
        while (!exchanges.isEmpty() && exchanges.peek().response != null) {
            final Exchange exchange = exchanges.poll();
            isLast |= isEndedByDrain() && exchanges.isEmpty();
            final boolean isClosing = isLast && exchanges.isEmpty();
            final boolean isHead = exchange.request != null && "HEAD".equals(exchange.request.method());
            final ChannelFuture future = context.write(messages.of(exchange.response, isHead, isClosing));
            written = true;
            if (isClosing) {
                future.addListener(ignored -> linger());
            }
        }
        if (written) {
            context.flush();
            writeContinue();
            if (exchanges.isEmpty()) {
                deadlines.onResponded();
            }
            if (!isLast && exchanges.size() < HttpLimits.PIPELINED_REQUESTS_MAX) {
                context.channel().config().setAutoRead(true);
            }
            startWhatMay();
        }
    }

    private void writeContinue() {
        if (isContinueExpected && exchanges.isEmpty()) {
            isContinueExpected = false;
            context.writeAndFlush(new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
    }

    /** Delays the close: a socket that is closed with unread bytes sends a reset, which may overtake the response. */
    private void linger() {
        if (context.channel() instanceof final DuplexChannel channel) {
            channel.config().setAutoRead(true);
            channel.shutdownOutput();
        }
        context.executor().schedule(() -> context.close(), HttpLimits.LINGER_MS, TimeUnit.MILLISECONDS);
    }

    private static final class Exchange {
        private final RawRequest request;
        private boolean isStarted;
        private HttpResponse response;

        private Exchange(final RawRequest request) {
            this.request = request;
        }
    }
}
