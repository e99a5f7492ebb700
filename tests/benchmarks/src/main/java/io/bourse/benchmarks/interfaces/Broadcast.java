package io.bourse.benchmarks.interfaces;

import io.bourse.client.Asset;
import io.bourse.gateway.api.rest.NativeStreams;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpServer;
import io.bourse.gateway.transport.http.Origins;
import io.bourse.gateway.transport.http.Proxies;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.bourse.gateway.transport.websocket.StreamHub;
import io.bourse.gateway.transport.websocket.Streams;
import io.bourse.gateway.transport.websocket.WebSocketServer;
import io.bourse.schema.InstrumentDefinedEncoder;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.wire.PackedAscii;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A server that sends trades to WebSocket readers. It ends with its event loops.
 *
 * @param publisher takes the JSON of a trade, always on the same thread
 */
record Broadcast(int port, Consumer<String> publisher) {
    static final String STREAM = "trade.SOL_USDC";

    static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The gateway's own servers, fed at the point where updates arrive from Redis. */
    static Broadcast gateway(final EventLoops loops) {
        final Catalogue catalogue = new Catalogue(null, null);
        catalogue.add(new Asset(1, "SOL", 2));
        catalogue.add(new Asset(2, "USDC", 2));
        final UnsafeBuffer event = new UnsafeBuffer(new byte[512]);
        new InstrumentDefinedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder()).instrumentId(1)
            .baseAssetId(1).quoteAssetId(2).tickQuoteUnits(1).lotBaseUnits(1).state(InstrumentState.TRADING)
            .symbol().word0(PackedAscii.pack("SOL_USDC", 0));
        catalogue.onEvent(event, 0, event.capacity());
        final StreamHub hub = new StreamHub(loops);
        final Streams streams = new NativeStreams(catalogue, null, null, null);
        final Origins origins = new Origins(Set.of(), true);
        final WebSocketServer sockets =
            new WebSocketServer(hub, catalogue, null, List.of(streams), null, origins);
        return new Broadcast(
            HttpServer.start(loops, LOOPBACK, null, origins, sockets, Integer.MAX_VALUE, Proxies.NONE, null).port(),
            data -> hub.onUpdate(STREAM, data));
    }

    /** Netty without any handler: each loop writes all frames that have arrived, in one shared buffer, to each socket. */
    static Broadcast bare(final EventLoops loops) {
        final Map<Executor, BareLoop> byLoop = new HashMap<>();
        loops.forEach(loop -> byLoop.put(loop, new BareLoop(new ArrayList<>(), new ConcurrentLinkedQueue<>())));
        final ListeningPort port = new ListeningPort(loops, LOOPBACK, "", new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(final Channel channel) {
                byLoop.get(channel.eventLoop()).channels.add(channel);
                channel.writeAndFlush(Unpooled.copiedBuffer("HTTP/1.1 101 OK\r\n\r\n", StandardCharsets.US_ASCII));
            }
        });
        return new Broadcast(port.number(), data -> {
            final byte[] frame = frame(data);
            byLoop.forEach((executor, loop) -> {
                loop.frames.add(frame);
                executor.execute(loop);
            });
        });
    }

    /** The bytes that a reader must receive for a trade; its payload has 126 to 65,535 bytes. */
    static byte[] frame(final String data) {
        final byte[] payload = ("{\"stream\":\"" + STREAM + "\",\"data\":" + data + '}').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(4 + payload.length).putInt(0x817E0000 | payload.length).put(payload).array();
    }

    private record BareLoop(List<Channel> channels, Queue<byte[]> frames) implements Runnable {
        @Override
        public void run() {
            if (!frames.isEmpty()) {
                final ByteBuf all = ByteBufAllocator.DEFAULT.directBuffer();
                while (!frames.isEmpty()) {
                    all.writeBytes(frames.poll());
                }
                channels.forEach(channel -> channel.writeAndFlush(all.retainedDuplicate(), channel.voidPromise()));
                all.release();
            }
        }
    }
}
