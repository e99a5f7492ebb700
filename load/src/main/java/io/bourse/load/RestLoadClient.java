package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends load through REST, with one connection per pending request. Unsigned requests name the user, which only an
 * exchange on the loopback address accepts. The sending thread serves all sockets: the threads of an HTTP client library
 * compete with the exchange for the processors, which made the measured latency on two cores half as high again.
 */
public final class RestLoadClient extends SocketLoadClient {
    private static final int RESPONSE_LENGTH_MAX = 16 * 1024;
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final String LENGTH = "content-length: ";
    private static final int STATUS_OFFSET = "HTTP/1.1 ".length();

    private final Deque<HttpConnection> idle = new ArrayDeque<>();
    private final URI url;
    private final Instrument instrument;
    private final RestClient[] users;
    private final boolean isSigned;
    private final int connectionsMax;

    private final class HttpConnection implements Connection {
        private final ByteBuffer received = ByteBuffer.allocate(RESPONSE_LENGTH_MAX);
        private final SocketChannel channel = connect(url, this);
        private long requestId;
        private boolean isNewOrder;

        @Override
        public void read() throws IOException {
            final String text = receive(channel, received);
            final int body = text.indexOf(END_OF_HEADERS) + END_OF_HEADERS.length();
            final int length = text.indexOf(LENGTH) + LENGTH.length();
            if (body < END_OF_HEADERS.length() ||
                text.length() < body + Integer.parseInt(text.substring(length, text.indexOf('\r', length)))) {
                return;
            }
            received.clear();
            idle.push(this);
            final boolean isAccepted = text.charAt(STATUS_OFFSET) == '2';
            listener.onResponse(requestId, isAccepted, isAccepted && isNewOrder ? restingOrderId(text.substring(body)) : 0);
        }
    }

    public RestLoadClient(final LoadMarket market, final RestClient[] users, final int connectionsMax, final boolean isSigned)
        throws IOException {
        url = URI.create(market.exchange().httpUrl());
        instrument = market.instrument();
        this.users = users;
        this.isSigned = isSigned;
        this.connectionsMax = connectionsMax;
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        if (idle.isEmpty() && selector.keys().size() == connectionsMax) {
            return false;
        }
        final HttpConnection connection = idle.isEmpty() ? new HttpConnection() : idle.pop();
        connection.requestId = requestId;
        connection.isNewOrder = request.orderId == 0;
        write(connection.channel, message(request, requestId));
        return true;
    }

    private String message(final LoadRequest request, final long requestId) {
        final RestClient user = users[request.account];
        final String method = request.orderId == 0 ? "POST" : "DELETE";
        // The user_id of a signed request is ignored. Here it gives equal orders of one millisecond different signatures.
        final String body = "{\"user_id\":\"" + (isSigned ? Long.toString(requestId) : user.userId()) + "\"," +
            (request.orderId == 0 ? terms(request) : "\"order_id\":\"" + request.orderId + "\"}");
        return method + " /api/v1/order HTTP/1.1\r\nHost: " + url.getAuthority() + (isSigned ? sign(user, method, body) : "") +
            "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + END_OF_HEADERS + body;
    }

    private static String sign(final RestClient user, final String method, final String body) {
        final long nowMs = System.currentTimeMillis();
        return "\r\nX-API-KEY: " + user.apiKey() + "\r\nX-TIMESTAMP: " + nowMs + "\r\nX-SIGNATURE: " +
            RestClient.sign(user.apiSecret(), nowMs + "\n" + method + "\n/api/v1/order\n" + body);
    }

    private String terms(final LoadRequest request) {
        return "\"market\":\"" + instrument.symbol() + "\",\"side\":\"" + request.side + "\",\"time_in_force\":\"" +
            (request.isImmediate ? "IOC" : "GTC") + "\",\"price\":\"" + instrument.priceText(request.priceTicks) +
            "\",\"quantity\":\"" + instrument.quantityText(request.quantityLots) + "\"}";
    }

    private static long restingOrderId(final String body) throws IOException {
        final JsonNode json = RestClient.JSON.readTree(body);
        final String status = json.path("order_status").asString();
        return status.equals("NEW") || status.equals("PARTIALLY_FILLED") ? json.path("order_id").asLong() : 0;
    }
}
