package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/** A client of the public WebSocket. It subscribes to streams and stores every frame with its arrival time. */
final class StreamClient implements WebSocket.Listener, AutoCloseable {
    /** One frame of a stream. */
    record Frame(String stream, JsonNode data, long receivedNs) {
    }

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final HttpClient HTTP = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(3)).build();

    private final List<Frame> frames = new CopyOnWriteArrayList<>();
    private final List<JsonNode> responses = new CopyOnWriteArrayList<>();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final List<Consumer<Frame>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicInteger nextId = new AtomicInteger();
    private final StringBuilder partial = new StringBuilder();
    private final boolean isKeeping;
    private volatile boolean isClosed;
    private WebSocket socket;

    private StreamClient(final boolean isKeeping) {
        this.isKeeping = isKeeping;
    }

    /** Connects and subscribes. Frames are stored. */
    static StreamClient subscribe(final String httpUrl, final String... streams) {
        final StreamClient client = new StreamClient(true);
        client.open(httpUrl);
        client.request("SUBSCRIBE", streams);
        return client;
    }

    /**
     * Connects and subscribes. Frames are passed to the listener instead of being stored. Fails if the exchange rejects a
     * stream.
     */
    static StreamClient listen(final String httpUrl, final Consumer<Frame> listener, final String... streams) {
        final StreamClient client = new StreamClient(false);
        client.listeners.add(listener);
        client.open(httpUrl);
        boolean isSubscribed = false;
        try {
            final JsonNode response = client.request("SUBSCRIBE", streams);
            isSubscribed = !response.has("error");
            if (!isSubscribed) {
                throw new IllegalStateException("the exchange refuses " + List.of(streams) + ": " + response);
            }
            return client;
        } finally {
            // If the subscription has timed out, a late response would leave a second connection that also delivers frames.
            if (!isSubscribed) {
                client.close();
            }
        }
    }

    private void open(final String httpUrl) {
        socket = HTTP.newWebSocketBuilder().connectTimeout(PATIENCE)
            .buildAsync(URI.create(httpUrl.replaceFirst("^http", "ws") + "/ws"), this).join();
    }

    /** Sends a request and returns the response with the same id. */
    JsonNode request(final String method, final String... params) {
        final int id = nextId.incrementAndGet();
        final ObjectNode request = RestClient.JSON.createObjectNode().put("method", method).put("id", id);
        final ArrayNode array = request.putArray("params");
        for (final String param : params) {
            array.add(param);
        }
        send(request.toString());
        Await.until("the answer to " + request, PATIENCE, () -> responseTo(id) != null);
        return responseTo(id);
    }

    /** Sends a text unchanged. */
    void send(final String text) {
        try {
            socket.sendText(text, true).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (final Exception ex) {
            throw new IllegalStateException("cannot send on the WebSocket", ex);
        }
    }

    /** Frames received from one stream so far. */
    List<Frame> frames(final String stream) {
        return frames.stream().filter(frame -> frame.stream().equals(stream)).toList();
    }

    /** Errors of the connection; empty if there were none. */
    List<String> faults() {
        return faults;
    }

    boolean isClosed() {
        return isClosed;
    }

    private JsonNode responseTo(final int id) {
        return StreamSupport.stream(responses.spliterator(), false)
            .filter(response -> response.path("id").asInt(-1) == id).findFirst().orElse(null);
    }

    @Override
    public CompletionStage<?> onText(final WebSocket webSocket, final CharSequence data, final boolean last) {
        partial.append(data);
        if (last) {
            final String text = partial.toString();
            partial.setLength(0);
            onMessage(text, System.nanoTime());
        }
        webSocket.request(1);
        return null;
    }

    private void onMessage(final String text, final long nowNs) {
        try {
            final JsonNode message = RestClient.JSON.readTree(text);
            if (!message.has("stream")) {
                responses.add(message);
                return;
            }
            final Frame frame = new Frame(message.path("stream").asString(), message.path("data"), nowNs);
            if (isKeeping) {
                frames.add(frame);
            }
            listeners.forEach(listener -> listener.accept(frame));
        } catch (final RuntimeException ex) {
            faults.add("cannot read " + text + ": " + ex);
        }
    }

    @Override
    public CompletionStage<?> onClose(final WebSocket webSocket, final int statusCode, final String reason) {
        isClosed = true;
        faults.add("closed by the exchange: " + statusCode + " " + reason);
        return null;
    }

    @Override
    public void onError(final WebSocket webSocket, final Throwable error) {
        isClosed = true;
        faults.add("connection lost: " + error);
    }

    @Override
    public void close() {
        isClosed = true;
        socket.abort();
    }
}
