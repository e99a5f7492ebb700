package io.bourse.system;

import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The wallet service of a campaign, with books of its own. It pays each event of the webhook once, except that it refuses
 * quantities that divide by {@link #REFUSED_DIVISOR}, and then tells the exchange.
 */
final class ChaosWallet implements AutoCloseable {
    static final int PORT = 8500;
    static final int REFUSED_DIVISOR = 7;

    private final HttpServer server;
    private final Map<String, JsonNode> events = new HashMap<>();
    private final Map<String, Long> paidByAddress = new HashMap<>();
    private final List<JsonNode> untold = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private long holding;

    ChaosWallet() {
        try {
            server = HttpServer.create(new InetSocketAddress(ChaosNetwork.CLIENT_ADDRESS, PORT), 0);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        server.createContext("/", request -> {
            try (request) {
                onEvent(RestClient.JSON.readTree(request.getRequestBody()));
                request.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    synchronized void receive(final long quantity) {
        holding += quantity;
    }

    synchronized long holding() {
        return holding;
    }

    synchronized long paidTo(final String address) {
        return paidByAddress.getOrDefault(address, 0L);
    }

    /** Removes and returns the withdrawals that the exchange is to settle or reject. */
    synchronized List<JsonNode> takeUntold() {
        final List<JsonNode> taken = List.copyOf(untold);
        untold.clear();
        return taken;
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    static boolean pays(final long quantity) {
        return quantity % REFUSED_DIVISOR != 0;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private synchronized void onEvent(final JsonNode event) {
        final JsonNode before = events.putIfAbsent(event.path("event_id").asString(), event);
        final long quantity = event.path("quantity").asDecimal().longValue();
        if (before == null) {
            untold.add(event);
            if (pays(quantity)) {
                holding -= quantity;
                paidByAddress.merge(event.path("address").asString(), quantity, Long::sum);
            }
        } else if (!before.equals(event)) {
            violations.add("I18 one event id was sent for " + before + " and for " + event);
        }
    }
}
