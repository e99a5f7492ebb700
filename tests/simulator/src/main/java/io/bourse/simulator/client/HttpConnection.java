package io.bourse.simulator.client;

import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.truth.Witness;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A blocking HTTP/1.1 client on a simulated connection. It can become a WebSocket. */
final class HttpConnection implements AutoCloseable {
    /** Longer than the 15 s within which a gateway responds. */
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(17);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final int TEXT = 1;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int SHORT_LENGTH_MAX = 125;

    private final Connection connection;
    private final Witness witness;
    private final Scheduler scheduler;

    /** A response. The names of its headers are in lower case. */
    record Response(int status, Map<String, String> headers, JsonNode body) {
    }

    HttpConnection(final Surroundings world, final Witness witness, final int port) throws IOException {
        connection = new Connection(world.network(), port);
        scheduler = world.scheduler();
        this.witness = witness;
    }

    /** Opens a WebSocket at any gateway. */
    static HttpConnection webSocket(final Surroundings world, final Witness witness, final String path) throws IOException {
        return webSocket(world, witness, path, () -> { });
    }

    /** @param onResponse runs when the gateway writes its response to the handshake */
    static HttpConnection webSocket(final Surroundings world, final Witness witness, final String path, final Runnable onResponse)
        throws IOException {
        final HttpConnection socket = new HttpConnection(world, witness, world.anyHttpPort());
        socket.connection.onNextResponse(onResponse);
        try {
            final Response response = socket.exchange("GET", path, "Upgrade: websocket\r\nConnection: Upgrade\r\n" +
                "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n", "");
            if (response.status != 101) {
                throw new IOException("no WebSocket: " + response);
            }
            return socket;
        } catch (final IOException failure) {
            socket.close();
            throw failure;
        }
    }

    static String json(final Object value) {
        return JSON.valueToTree(value).toString();
    }

    int port() {
        return connection.port();
    }

    /** Sends a request and waits for its response. Each of the headers ends with a line break. */
    Response exchange(final String method, final String target, final String headers, final String body) throws IOException {
        connection.send(method + " " + target + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "Content-Length: " +
            body.length() + END_OF_HEADERS + body);
        await(method + " " + target, () -> connection.received().indexOf(END_OF_HEADERS) >= 0);
        final String[] lines =
            connection.take(connection.received().indexOf(END_OF_HEADERS) + END_OF_HEADERS.length()).split("\r\n");
        final Map<String, String> fields = new HashMap<>();
        Stream.of(lines).skip(1).map(line -> line.split(": ", 2))
            .forEach(field -> fields.put(field[0].toLowerCase(Locale.ROOT), field[1]));
        final int length = Integer.parseInt(fields.getOrDefault("content-length", "0"));
        await(method + " " + target, () -> connection.received().length() >= length);
        return new Response(Integer.parseInt(lines[0].split(" ")[1]), fields, JSON.readTree(connection.take(length)));
    }

    /** Sends a message on a WebSocket and waits for the one with its id. Messages before that go to the consumer. */
    JsonNode call(final Map<String, Object> request, final Consumer<JsonNode> others) throws IOException {
        sendFrame(TEXT, json(request));
        while (true) {
            await(request.get("method").toString(), this::hasFrame);
            final JsonNode message = receive(0);
            if (message != null && message.has("id")) {
                return message;
            }
            if (message != null) {
                others.accept(message);
            }
        }
    }

    /** The next message of a WebSocket; null if none arrives in time. */
    JsonNode receive(final long timeoutNs) throws IOException {
        if (!connection.await(this::hasFrame, timeoutNs)) {
            return null;
        }
        final int opcode = connection.received().charAt(0) & 0xF;
        final int headerLength = headerLength();
        final String payload = connection.take(headerLength + payloadLength()).substring(headerLength);
        if (opcode == CLOSE) {
            throw new ClosedException(payload.charAt(0) << Byte.SIZE | payload.charAt(1));
        }
        if (opcode == PING) {
            sendFrame(PONG, payload);
        }
        return opcode == TEXT ? JSON.readTree(payload) : null;
    }

    @Override
    public void close() {
        connection.close();
    }

    private void await(final String request, final BooleanSupplier condition) throws IOException {
        final long sentNs = scheduler.nowNs();
        if (!connection.await(condition, TIMEOUT_NS)) {
            witness.checkResponseArrives(request, sentNs, TIMEOUT_NS - 1);
            throw new SocketTimeoutException("no response");
        }
    }

    /** The mask is zero, which leaves the payload as it is. */
    private void sendFrame(final int opcode, final String payload) {
        final int length = payload.length();
        final String lengthField = length <= SHORT_LENGTH_MAX ? "" + (char) (0x80 | length) :
            "" + (char) 0xFE + (char) (length >> Byte.SIZE) + (char) (length & 0xFF);
        connection.send((char) (0x80 | opcode) + lengthField + "\0\0\0\0" + payload);
    }

    private boolean hasFrame() {
        final int length = connection.received().length();
        return length >= 2 && length >= headerLength() && length >= headerLength() + payloadLength();
    }

    /** No message in the simulation needs the longest form of the length. */
    private int headerLength() {
        return connection.received().charAt(1) <= SHORT_LENGTH_MAX ? 2 : 4;
    }

    private int payloadLength() {
        final StringBuilder bytes = connection.received();
        return headerLength() == 2 ? bytes.charAt(1) : bytes.charAt(2) << Byte.SIZE | bytes.charAt(3);
    }

    /** The gateway has closed a WebSocket with a code. */
    static final class ClosedException extends EOFException {
        private static final long serialVersionUID = 1;
        private static final int TAKEN_OVER = 1008;

        private final int code;

        ClosedException(final int code) {
            super("the WebSocket was closed with " + code);
            this.code = code;
        }

        boolean isTakenOver() {
            return code == TAKEN_OVER;
        }
    }
}
