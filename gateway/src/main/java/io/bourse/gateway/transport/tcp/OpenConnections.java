package io.bourse.gateway.transport.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;

import java.util.LinkedHashSet;
import java.util.Set;

/** The open connections of a port. It is the handler of the port itself, whose messages are the accepted connections. */
final class OpenConnections extends ChannelInboundHandlerAdapter {
    static final AttributeKey<DrainStep> TOLD = AttributeKey.valueOf("drain");

    private final Set<Channel> channels = new LinkedHashSet<>();
    /** Null unless the gateway drains. */
    private DrainStep step;

    @Override
    public void channelRead(final ChannelHandlerContext ctx, final Object accepted) {
        // This gives the connection its event loop, without which it cannot be told anything.
        ctx.fireChannelRead(accepted);
        final Channel channel = (Channel) accepted;
        add(channel);
        channel.closeFuture().addListener(closed -> remove(channel));
    }

    synchronized int count() {
        return channels.size();
    }

    synchronized void tell(final DrainStep newStep) {
        step = newStep;
        channels.forEach(channel -> tell(channel, newStep));
    }

    private synchronized void add(final Channel channel) {
        channels.add(channel);
        if (step != null) {
            tell(channel, step);
        }
    }

    private static void tell(final Channel channel, final DrainStep told) {
        channel.eventLoop().execute(() -> {
            channel.attr(TOLD).set(told);
            channel.pipeline().fireUserEventTriggered(told);
        });
    }

    private synchronized void remove(final Channel channel) {
        channels.remove(channel);
    }
}
