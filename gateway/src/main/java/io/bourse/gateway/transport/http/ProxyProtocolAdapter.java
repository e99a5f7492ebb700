package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.haproxy.HAProxyMessage;

import java.util.concurrent.TimeUnit;

/**
 * Takes the client's address from the header of the PROXY protocol. The connection becomes active for the later handlers only
 * then, so that their limits apply to the client. A connection without a valid header is closed.
 */
final class ProxyProtocolAdapter extends SimpleChannelInboundHandler<HAProxyMessage> {
    @Override
    public void channelActive(final ChannelHandlerContext ctx) {
        ctx.executor().schedule(() -> {
            if (!ctx.isRemoved()) {
                ctx.close();
            }
        }, HttpLimits.HEADERS_DEADLINE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext ctx, final HAProxyMessage header) {
        // A health check of the proxy itself names no client.
        if (header.sourceAddress() != null && Networks.isAddress(header.sourceAddress())) {
            ctx.channel().attr(ConnectionLimiter.CLIENT).set(header.sourceAddress());
        }
        ctx.fireChannelActive();
        ctx.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext ctx, final Throwable cause) {
        RequestMetrics.refused(RequestCode.BAD_PROXY_HEADER);
        ctx.close();
    }
}
