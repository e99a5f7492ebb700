package io.bourse.gateway.transport.websocket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import java.nio.charset.StandardCharsets;

/** An immutable frame of a stream, shared by all its readers. */
public final class Update {
    /** Binance gives the streams of spot and futures the same names. Within the gateway, those of futures begin with this. */
    public static final String FUTURES = "futures:";

    private final String stream;
    private final String data;
    private final byte[] frame;
    private final int dataOffset;

    /**
     * An update of a stream.
     *
     * @param stream such as {@code depth.SOL_USDC}
     * @param data   JSON of the frame's data
     */
    public Update(final String stream, final String data) {
        this(stream, "{\"stream\":\"" + shown(stream) + "\",\"data\":", data);
    }

    private Update(final String stream, final String prefix, final String data) {
        this.stream = stream;
        this.data = data;
        frame = (prefix + data + '}').getBytes(StandardCharsets.UTF_8);
        dataOffset = prefix.length();
    }

    /** An event of a user, in the format of the WebSocket API for one of its subscriptions. */
    public static Update ofSubscription(final String subscriptionId, final String event) {
        return new Update(subscriptionId, "{\"subscriptionId\":" + subscriptionId + ",\"event\":", event);
    }

    String stream() {
        return stream;
    }

    String data() {
        return data;
    }

    /** The whole frame as UTF-8. */
    byte[] frame() {
        return frame;
    }

    ByteBuf whole() {
        return Unpooled.wrappedBuffer(frame);
    }

    /** Only the data, without the name of the stream. */
    ByteBuf bare() {
        return Unpooled.wrappedBuffer(frame, dataOffset, frame.length - dataOffset - 1);
    }

    /** The name of a stream for clients. */
    public static String shown(final String stream) {
        return stream.startsWith(FUTURES) ? stream.substring(FUTURES.length()) : stream;
    }
}
