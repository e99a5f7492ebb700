package io.bourse.gateway.transport.tcp;

import io.bourse.gateway.transport.request.Networks;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * The peers that may connect without TLS. This machine always may.
 *
 * @param networks of the tunnel and the trusted proxies
 */
public record PlainText(List<String> networks) {
    public static final PlainText FROM_ANYWHERE = new PlainText(List.of("0.0.0.0/0", "::/0"));

    /** Whether a connection lacks TLS although it needs it. The peer counts, and not a client that a proxy names. */
    public boolean refuses(final Channel channel) {
        if (!(channel.remoteAddress() instanceof final InetSocketAddress peer) || peer.getAddress().isLoopbackAddress()
            || channel.pipeline().get(SslHandler.class) != null) {
            return false;
        }
        final boolean isThisMachine =
            channel.localAddress() instanceof final InetSocketAddress own && peer.getAddress().equals(own.getAddress());
        return !isThisMachine && (networks.isEmpty() || !Networks.contain(networks, peer.getAddress().getHostAddress()));
    }
}
