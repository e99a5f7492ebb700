package io.bourse.client.rest;

import tools.jackson.databind.JsonNode;

import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Reads the event feed, and turns to the next gateway when one fails. It needs only a key that can read. Not thread-safe. */
public final class EventFeedClient {
    private static final int PAGE_EVENTS = 10_000;
    private static final long RETRY_MS = 250;
    private static final int SERVER_ERROR = 500;

    /**
     * Events in their order.
     *
     * @param cursor    where the next page begins; store it together with what you have made of the events
     * @param isCurrent whether the page has reached the newest event
     */
    public record Page(List<JsonNode> events, String cursor, boolean isCurrent) {
    }

    /** The exchange has rejected the key or the cursor, or no gateway has responded in time. */
    public static final class FeedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String code;

        private FeedException(final String code, final String reason) {
            super(code + ": " + reason);
            this.code = code;
        }

        /** The code of the last error, such as {@code CURSOR_TOO_OLD}; {@code NO_RESPONSE} if no gateway was reached. */
        public String code() {
            return code;
        }
    }

    private final List<RestClient> gateways;
    private final String types;
    private final Duration patience;
    private int gatewayIndex;

    /**
     * @param gateways clients with the same key
     * @param types    the event types that are wanted; empty for all
     * @param patience how long a read goes on trying while the gateways or the cluster are unavailable
     */
    public EventFeedClient(final List<RestClient> gateways, final List<String> types, final Duration patience) {
        this.gateways = List.copyOf(gateways);
        this.types = types.isEmpty() ? "" : "&event_types=" + encode(String.join(",", types));
        this.patience = patience;
    }

    /**
     * Reads the events after a cursor.
     *
     * @param cursor of an event or a page; null for the first event of the exchange, or {@code now} to skip the past
     * @param wait   how long to wait for a new event if there is none, at most 10 seconds
     * @throws FeedException if a repetition would not help, or the patience has run out
     */
    public Page read(final String cursor, final Duration wait) throws InterruptedException {
        final String target = "/api/v1/admin/events?limit=" + PAGE_EVENTS + "&wait_ms=" + wait.toMillis() + types +
            (cursor == null ? "" : "&cursor=" + encode(cursor));
        final long beginNs = System.nanoTime();
        while (true) {
            FeedException failure;
            try {
                final RestClient.Response response = gateways.get(gatewayIndex).download(target);
                if (response.isOk()) {
                    return new Page(response.json().path("events").valueStream().toList(), response.text("cursor"),
                        response.json().path("is_current").asBoolean());
                }
                failure = new FeedException(response.json().path("code").asString("HTTP_" + response.status()),
                    response.text("reason"));
                if (!response.isBusy() && response.status() < SERVER_ERROR) {
                    throw failure;
                }
            } catch (final UncheckedIOException lost) {
                failure = new FeedException("NO_RESPONSE", lost.getMessage());
            }
            if (Duration.ofNanos(System.nanoTime() - beginNs).compareTo(patience) > 0) {
                throw failure;
            }
            gatewayIndex = (gatewayIndex + 1) % gateways.size();
            Thread.sleep(RETRY_MS);
        }
    }

    private static String encode(final String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
