package io.bourse.gateway.transport.websocket;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.codec.http.HttpResponse;

/**
 * Lets only the response to the handshake pass. All frames, also those that an {@link UpdateBatch} has encoded, wait until this
 * handler is removed. They count as unread by the client, so the limit for a slow reader bounds them.
 */
final class HeldFrames extends ChannelOutboundHandlerAdapter {
    private PendingWriteQueue frames;

    @Override
    public void handlerAdded(final ChannelHandlerContext ctx) {
        frames = new PendingWriteQueue(ctx);
    }

    @Override
    public void write(final ChannelHandlerContext ctx, final Object message, final ChannelPromise promise) {
        if (message instanceof HttpResponse) {
            ctx.write(message, promise);
        } else {
            frames.add(message, promise.unvoid());
        }
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext ctx) {
        frames.removeAndWriteAll();
        ctx.flush();
    }
}
