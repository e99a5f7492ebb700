package io.bourse.load;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends load through HTTP, with one connection per pending request. The sending thread serves all sockets: the threads of an HTTP
 * client library compete with the exchange for the processors, which made the measured latency on two cores half as high again.
 */
public final class RestLoadClient extends SocketLoadClient {
    /** It holds the response to any order. Longer responses are only counted. */
    private static final int BUFFER_LENGTH = 32 * 1024;
    /** A gateway allows an address 100 connections, and other programs may have some. */
    private static final int CONNECTIONS_OF_ADDRESS = 90;
    private static final int HEADERS_LENGTH_MAX = 1_024;
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final String LENGTH = "content-length: ";
    private static final int STATUS_OFFSET = "HTTP/1.1 ".length();

    private final Deque<HttpConnection> idle = new ArrayDeque<>();
    private final URI url;
    private final RestRequests requests;
    private final int connectionsMax;

    private final class HttpConnection implements Connection {
        private final ByteBuffer received = ByteBuffer.allocate(BUFFER_LENGTH);
        private final SocketChannel channel =
            connect(url, this, requests.isLimitedByAddress() || selector.keys().size() >= CONNECTIONS_OF_ADDRESS);
        private long requestId;
        private boolean isNewOrder;
        private boolean isAccepted;
        /** 0 until the headers have arrived. */
        private int bodyOffset;
        private int missingLength;

        @Override
        public void read() throws IOException {
            missingLength -= fill(channel, received);
            if (bodyOffset == 0 && !readHeaders()) {
                return;
            }
            final int length = received.position() - bodyOffset;
            if (!isNewOrder || missingLength == 0) {
                received.clear();
            }
            if (missingLength == 0) {
                final long orderId = isAccepted && isNewOrder ? requests.restingOrderId(text(bodyOffset, length)) : 0;
                bodyOffset = 0;
                idle.add(this);
                listener.onResponse(requestId, isAccepted, orderId);
            }
        }

        private boolean readHeaders() {
            final String text = text(0, Math.min(received.position(), HEADERS_LENGTH_MAX));
            final int end = text.indexOf(END_OF_HEADERS);
            if (end >= 0) {
                final int length = text.indexOf(LENGTH) + LENGTH.length();
                bodyOffset = end + END_OF_HEADERS.length();
                missingLength += bodyOffset + Integer.parseInt(text, length, text.indexOf('\r', length), 10);
                isAccepted = text.charAt(STATUS_OFFSET) == '2';
            }
            return end >= 0;
        }

        private String text(final int offset, final int length) {
            return new String(received.array(), offset, length, StandardCharsets.ISO_8859_1);
        }
    }

    /** Connects to a server such as {@code http://127.0.0.1:8080} when the requests need it. */
    public RestLoadClient(final String url, final RestRequests requests, final int connectionsMax) throws IOException {
        this.url = URI.create(url);
        this.requests = requests;
        this.connectionsMax = connectionsMax;
    }

    /** The request line and the header that every request needs. */
    public static String head(final String method, final String target) {
        return method + " " + target + " HTTP/1.1\r\nHost: localhost\r\n";
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        final boolean takesTurns = requests.isLimitedByAddress();
        if (selector.keys().size() < connectionsMax && (idle.isEmpty() || takesTurns)) {
            idle.push(new HttpConnection());
        }
        final HttpConnection connection = takesTurns ? idle.pollFirst() : idle.pollLast();
        if (connection == null) {
            return false;
        }
        connection.requestId = requestId;
        connection.isNewOrder = request.kind == LoadRequest.Kind.NEW_ORDER;
        write(connection.channel, requests.message(request, requestId));
        return true;
    }
}
