package io.bourse.gateway.transport.http;

import io.netty.channel.ChannelHandlerContext;

/** Upgrades HTTP connections to WebSockets. */
public interface WebSocketUpgrade {
    /** Whether the request asks for an upgrade, valid or not. */
    boolean isUpgrade(RawRequest request);

    /** The error response to an invalid upgrade request, or null. */
    HttpResponse refusal(RawRequest request);

    /** Upgrades the connection. {@code context} is that of the last HTTP handler. */
    void upgrade(ChannelHandlerContext context, RawRequest request);
}
