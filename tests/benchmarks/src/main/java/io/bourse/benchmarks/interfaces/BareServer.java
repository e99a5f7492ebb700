package io.bourse.benchmarks.interfaces;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** A Netty server that returns the same status, headers and body to every request. */
final class BareServer implements AutoCloseable {
    private final EventLoops loops = EventLoops.create(1, "bare-http");
    private final ListeningPort port;

    BareServer(final RestClient.Response copied) {
        final ByteBuf body = Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(copied.body().getBytes(StandardCharsets.UTF_8)));
        final HttpHeaders headers = new DefaultHttpHeaders();
        copied.headers().map().forEach(headers::add);
        port = new ListeningPort(loops, Broadcast.LOOPBACK, "", new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(final Channel channel) {
                channel.pipeline().addLast(new HttpServerCodec(), new SimpleChannelInboundHandler<LastHttpContent>() {
                    @Override
                    protected void channelRead0(final ChannelHandlerContext context, final LastHttpContent end) {
                        context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK,
                            body.duplicate(), headers, EmptyHttpHeaders.INSTANCE), context.voidPromise());
                    }
                });
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + port.number();
    }

    @Override
    public void close() {
        port.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
