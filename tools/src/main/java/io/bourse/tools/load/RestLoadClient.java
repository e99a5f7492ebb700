package io.bourse.tools.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends load through REST, with one connection per pending request. Unsigned requests name the user, which only an
 * exchange on the loopback address accepts. The sending thread serves all sockets: the threads of an HTTP client library
 * compete with the exchange for the processors, which made the measured latency on two cores half as high again.
 */
public final class RestLoadClient implements LoadClient {
    private static final int RESPONSE_LENGTH_MAX = 16 * 1024;
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final String LENGTH = "content-length: ";
    private static final int STATUS_OFFSET = "HTTP/1.1 ".length();
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Deque<Connection> idle = new ArrayDeque<>();
    private final Selector selector;
    private final SocketWait wait;
    private final URI url;
    private final Instrument instrument;
    private final LoadUser[] users;
    private final boolean isSigned;
    private final int connectionsMax;
    private Listener listener;
    private int answerCount;

    private static final class Connection {
        private final ByteBuffer received = ByteBuffer.allocate(RESPONSE_LENGTH_MAX);
        private final SocketChannel channel;
        private long requestId;
        private boolean isNewOrder;

        private Connection(final SocketChannel channel) {
            this.channel = channel;
        }
    }

    RestLoadClient(
        final String httpUrl,
        final Instrument instrument,
        final LoadUser[] users,
        final int connectionsMax,
        final boolean isSigned) throws IOException {
        selector = Selector.open();
        wait = new SocketWait(selector);
        url = URI.create(httpUrl);
        this.instrument = instrument;
        this.users = users;
        this.isSigned = isSigned;
        this.connectionsMax = connectionsMax;
    }

    /**
     * Creates funded users at the exchange that runs on a data folder, for signed requests with one connection each.
     *
     * @throws LoadException if the exchange does not run, lacks the market or refuses the users
     */
    public static RestLoadClient openSigned(final Path dataFolder, final String symbol, final int accountCount)
        throws IOException, InterruptedException {
        final LoadMarket market = LoadMarket.of(ExchangeAddress.of(dataFolder), symbol);
        return new RestLoadClient(
            market.exchange().httpUrl(), market.instrument(), market.newUsers(accountCount), accountCount, true);
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        if (idle.isEmpty() && selector.keys().size() == connectionsMax) {
            return false;
        }
        try {
            final Connection connection = idle.isEmpty() ? connect() : idle.pop();
            connection.requestId = requestId;
            connection.isNewOrder = request.orderId == 0;
            final ByteBuffer message = ByteBuffer.wrap(message(request, requestId).getBytes(StandardCharsets.US_ASCII));
            while (message.hasRemaining()) {
                connection.channel.write(message);
            }
            return true;
        } catch (final IOException failure) {
            throw new LoadException("REST does not respond: " + failure.getMessage(), failure);
        }
    }

    @Override
    public int poll(final Listener answers) {
        listener = answers;
        answerCount = 0;
        try {
            selector.selectNow(this::receive);
        } catch (final IOException failure) {
            throw new LoadException("REST does not respond: " + failure.getMessage(), failure);
        }
        return answerCount;
    }

    @Override
    public void await(final long timeoutNs) {
        wait.await(timeoutNs);
    }

    @Override
    public void close() {
        selector.keys().forEach(key -> CloseHelper.quietClose(key.channel()));
        CloseHelper.quietCloseAll(wait, selector);
    }

    private Connection connect() throws IOException {
        final SocketChannel channel = SocketChannel.open(new InetSocketAddress(url.getHost(), url.getPort()));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        final Connection connection = new Connection(channel);
        channel.register(selector, SelectionKey.OP_READ, connection);
        return connection;
    }

    private String message(final LoadRequest request, final long requestId) {
        final LoadUser user = users[request.account];
        final String method = request.orderId == 0 ? "POST" : "DELETE";
        // The user_id of a signed request is ignored. Here it gives equal orders of one millisecond different signatures.
        final String body = "{\"user_id\":\"" + (isSigned ? Long.toString(requestId) : user.userId()) + "\"," +
            (request.orderId == 0 ? terms(request) : "\"order_id\":\"" + request.orderId + "\"}");
        return method + " /api/v1/order HTTP/1.1\r\nHost: " + url.getAuthority() + (isSigned ? sign(user, method, body) : "") +
            "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + END_OF_HEADERS + body;
    }

    private static String sign(final LoadUser user, final String method, final String body) {
        final long nowMs = System.currentTimeMillis();
        return "\r\nX-API-KEY: " + user.apiKey() + "\r\nX-TIMESTAMP: " + nowMs + "\r\nX-SIGNATURE: " +
            RestClient.sign(user.apiSecret(), nowMs + "\n" + method + "\n/api/v1/order\n" + body);
    }

    private String terms(final LoadRequest request) {
        return "\"market\":\"" + instrument.symbol() + "\",\"side\":\"" + request.side + "\",\"time_in_force\":\"" +
            (request.isImmediate ? "IOC" : "GTC") + "\",\"price\":\"" + instrument.priceText(request.priceTicks) +
            "\",\"quantity\":\"" + instrument.quantityText(request.quantityLots) + "\"}";
    }

    private void receive(final SelectionKey key) {
        final Connection connection = (Connection) key.attachment();
        try {
            if (connection.channel.read(connection.received) < 0) {
                throw new IOException("the gateway has closed a connection");
            }
            final String text =
                new String(connection.received.array(), 0, connection.received.position(), StandardCharsets.ISO_8859_1);
            final int body = text.indexOf(END_OF_HEADERS) + END_OF_HEADERS.length();
            final int length = text.indexOf(LENGTH) + LENGTH.length();
            if (body < END_OF_HEADERS.length() ||
                text.length() < body + Integer.parseInt(text.substring(length, text.indexOf('\r', length)))) {
                return;
            }
            connection.received.clear();
            idle.push(connection);
            answerCount++;
            final boolean isAccepted = text.charAt(STATUS_OFFSET) == '2';
            listener.onAnswer(connection.requestId, isAccepted,
                isAccepted && connection.isNewOrder ? restingOrderId(text.substring(body)) : 0);
        } catch (final IOException failure) {
            throw new LoadException("REST does not respond: " + failure.getMessage(), failure);
        }
    }

    private static long restingOrderId(final String body) throws IOException {
        final JsonNode json = JSON.readTree(body);
        final String status = json.path("order_status").asText();
        return status.equals("NEW") || status.equals("PARTIALLY_FILLED") ? json.path("order_id").asLong() : 0;
    }
}
