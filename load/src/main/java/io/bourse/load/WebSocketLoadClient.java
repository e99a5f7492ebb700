package io.bourse.load;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Sends load through the WebSocket API, with one pending request per connection. A gateway takes only 50 messages per second from
 * a connection, so the connections take turns. A client library would need threads, which {@link RestLoadClient} avoids too.
 */
public final class WebSocketLoadClient extends SocketLoadClient {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1) / 50;
    private static final int BUFFER_LENGTH = 32 * 1024;
    private static final int TEXT = 0x81;
    private static final int PING = 0x89;
    private static final int PONG = 0x8A;
    private static final int MASKED = 0x80;
    /** The length code of a frame whose length is in the next two bytes. */
    private static final int LONGER = 126;
    private static final int HEADER_LENGTH_MAX = 8;

    private final Deque<SocketConnection> idle = new ArrayDeque<>();
    private final BinanceRequests requests;

    private final class SocketConnection implements Connection {
        private final ByteBuffer received = ByteBuffer.allocate(BUFFER_LENGTH);
        private final SocketChannel channel;
        private long sentNs = System.nanoTime() - INTERVAL_NS;
        private boolean isOpen;

        private SocketConnection(final URI url) {
            channel = connect(url, this, true);
            write(channel, RestLoadClient.head("GET", "/ws-api/v3") + "Upgrade: websocket\r\nConnection: Upgrade\r\n" +
                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n");
        }

        @Override
        public void read() throws IOException {
            final String text = receive(channel, received);
            received.flip().position(isOpen ? readFrames(text) : readHandshake(text)).compact();
        }

        private int readHandshake(final String text) {
            isOpen = text.contains("\r\n\r\n");
            if (!isOpen) {
                return 0;
            }
            if (!text.startsWith("HTTP/1.1 101")) {
                throw new LoadException("the gateway refuses a WebSocket: " + text);
            }
            idle.add(this);
            return text.length();
        }

        /** Returns the length of the complete frames. */
        private int readFrames(final String text) {
            int offset = 0;
            while (text.length() >= offset + 2) {
                final boolean isLonger = text.charAt(offset + 1) == LONGER;
                final int from = offset + (isLonger ? 4 : 2);
                final int to = from > text.length() ? from :
                    from + (isLonger ? received.getChar(offset + 2) : text.charAt(offset + 1));
                if (to > text.length()) {
                    break;
                }
                onFrame(text.charAt(offset), text.substring(from, to));
                offset = to;
            }
            return offset;
        }

        private void onFrame(final int kind, final String payload) {
            switch (kind) {
                case PING -> send(PONG, payload);
                case TEXT -> {
                    final JsonNode response = RestClient.JSON.readTree(payload);
                    idle.add(this);
                    listener.onResponse(response.path("id").asLong(), response.has("result"),
                        BinanceRequests.restingOrderId(response.path("result")));
                }
                default -> throw new LoadException("the gateway closes a WebSocket: " + payload);
            }
        }

        /** A mask of zeros leaves the payload as it is. */
        private void send(final int kind, final String payload) {
            final ByteBuffer frame = ByteBuffer.allocate(HEADER_LENGTH_MAX + payload.length()).put((byte) kind)
                .put((byte) (MASKED | Math.min(payload.length(), LONGER)));
            if (payload.length() >= LONGER) {
                frame.putChar((char) payload.length());
            }
            write(channel, frame.putInt(0).put(payload.getBytes(StandardCharsets.ISO_8859_1)).flip());
        }
    }

    /** Opens all connections. */
    public WebSocketLoadClient(final BinanceRequests requests, final int connectionCount) throws IOException {
        this.requests = requests;
        for (int i = 0; i < connectionCount; i++) {
            final SocketConnection connection = new SocketConnection(URI.create(requests.market().exchange().httpUrl()));
            awaitLogon(() -> connection.isOpen);
        }
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        if (idle.isEmpty() || System.nanoTime() - idle.peek().sentNs < INTERVAL_NS) {
            return false;
        }
        final SocketConnection connection = idle.remove();
        connection.sentNs = System.nanoTime();
        connection.send(TEXT, requests.socketMessage(request, requestId));
        return true;
    }
}
