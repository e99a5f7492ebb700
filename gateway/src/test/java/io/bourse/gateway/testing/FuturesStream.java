package io.bourse.gateway.testing;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.util.Map;

/** The user stream of {@code /fapi}. */
public final class FuturesStream implements AutoCloseable {
    private final String key;
    private final WebSocketClient socket;

    /** Returns when the subscription has begun. */
    public FuturesStream(final int port, final RestClient user) throws InterruptedException {
        key = user.sendWith("POST", "/fapi/v1/listenKey", "", Map.of("X-MBX-APIKEY", user.apiKey())).ok().text("listenKey");
        socket = new WebSocketClient(port, "/private/stream?streams=" + key);
        socket.send("{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":1}");
        socket.awaitReply();
    }

    /** Skips to the next event of a kind. */
    public JsonNode await(final String kind) throws InterruptedException {
        JsonNode event = socket.awaitStream(key);
        while (!kind.equals(event.findPath("e").asString())) {
            event = socket.awaitStream(key);
        }
        return event;
    }

    @Override
    public void close() {
        socket.close();
    }
}
