package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The bars of one second that the stream of a gateway reports as closed. */
final class ClosedBars implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<JsonNode> bars = new CopyOnWriteArrayList<>();
    private final String url;
    private final String market;
    private final StreamClient stream;

    ClosedBars(final String url, final String market) {
        this.url = url;
        this.market = market;
        stream = StreamClient.listen(url, frame -> {
            if (frame.data().at("/k/x").asBoolean()) {
                bars.add(frame.data().path("k"));
            }
        }, "kline_1s." + market);
        awaitTrades();
    }

    /** Each second was closed once, and no trade was added to it afterwards. */
    void assertAsStored(final Database database) {
        awaitTrades();
        final List<JsonNode> closed = List.copyOf(bars);
        final JsonNode stored = RestClient.anonymous(url).get("/api/v1/klines?interval=1s&symbol=" + market + "&limit=" +
            closed.size() + "&startTime=" + closed.getFirst().path("t")).ok().json();
        assertEquals(stored.findValues("start"), closed.stream().map(bar -> bar.path("t")).toList());
        assertEquals(stored.findValues("volume"), closed.stream().map(bar -> bar.path("v")).toList());
        assertEquals(stored.findValues("close"), closed.stream().map(bar -> bar.path("c")).toList());
        assertEquals(
            database.number("select count(*) from trades join instruments using (instrument_id) where symbol = '" + market +
            "' and timestamp_ns / 1000000000 * 1000 between " + closed.getFirst().path("t") + " and " + closed.getLast()
                .path("t")),
            closed.stream().mapToLong(bar -> bar.path("n").asLong()).sum());
        assertTrue(stream.faults().isEmpty(), () -> stream.faults().toString());
    }

    private void awaitTrades() {
        final long nowMs = System.currentTimeMillis();
        Await.until("a new bar with trades", PATIENCE,
            () -> bars.stream().anyMatch(bar -> bar.path("t").asLong() > nowMs && bar.path("n").asInt() > 0));
    }

    @Override
    public void close() {
        stream.close();
    }
}
