package io.bourse.gateway.transport.tcp;

import io.bourse.gateway.transport.request.Networks;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Closes connections beyond the limits at once: a limit for all connections, and one per client address, which does not apply
 * to trusted proxies. Shared by all event loops.
 */
@ChannelHandler.Sharable
public final class ConnectionLimiter extends ChannelInboundHandlerAdapter {
    /** Connections of all clients; further ones are closed at once. */
    public static final int CONNECTIONS_MAX = 10_000;
    /** The address of the client, if a proxy has named it. */
    public static final AttributeKey<String> CLIENT = AttributeKey.valueOf("client");

    private final Map<String, Integer> countByAddress = new HashMap<>();
    private final int connectionsPerAddressMax;
    private final Predicate<String> isProxy;
    private int count;

    /** Creates a limiter with this maximum of connections per client address. */
    public ConnectionLimiter(final int connectionsPerAddressMax) {
        this(connectionsPerAddressMax, address -> false);
    }

    /** The same, except for the addresses of trusted proxies. */
    public ConnectionLimiter(final int connectionsPerAddressMax, final Predicate<String> isProxy) {
        this.connectionsPerAddressMax = connectionsPerAddressMax;
        this.isProxy = isProxy;
    }

    @Override
    public void channelActive(final ChannelHandlerContext ctx) {
        final String address = address(ctx);
        if (!acquire(address)) {
            ctx.close();
            return;
        }
        ctx.channel().closeFuture().addListener(future -> release(address));
        ctx.fireChannelActive();
    }

    /** The address of a client, without its port. */
    public static String address(final ChannelHandlerContext ctx) {
        if (ctx.channel().hasAttr(CLIENT)) {
            return ctx.channel().attr(CLIENT).get();
        }
        return ctx.channel().remoteAddress() instanceof final InetSocketAddress address ?
            address.getAddress().getHostAddress() : "";
    }

    private synchronized boolean acquire(final String address) {
        final int ofAddress = countByAddress.getOrDefault(Networks.keyOf(address), 0);
        if (count >= CONNECTIONS_MAX || ofAddress >= connectionsPerAddressMax && !isProxy.test(address)) {
            return false;
        }
        count++;
        countByAddress.put(Networks.keyOf(address), ofAddress + 1);
        return true;
    }

    private synchronized void release(final String address) {
        count--;
        countByAddress.computeIfPresent(Networks.keyOf(address), (key, ofAddress) -> ofAddress == 1 ? null : ofAddress - 1);
    }
}
