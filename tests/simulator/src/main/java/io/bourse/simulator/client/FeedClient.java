package io.bourse.simulator.client;

import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.truth.Witness;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.List;

/**
 * A reporting job. It reads the event feed at any gateway, sometimes handles only a part of a page, and must get each event once
 * and in order.
 */
public final class FeedClient {
    private final Surroundings world;
    private final Scheduler scheduler;
    private final Host host;
    private final Witness witness;
    private final String apiKey;
    private final HmacUtils hmac;
    private String cursor = "0.0.0.0.0";
    private int handledCount;

    /** Creates a reader with the key of a viewer. */
    public FeedClient(final Surroundings world, final String apiKey, final String apiSecret) {
        this.world = world;
        this.apiKey = apiKey;
        scheduler = world.scheduler();
        host = new Host(scheduler, "feed");
        witness = new Witness(world.truth(), world.calm(), scheduler.trace(), host.name(), 0);
        hmac = new HmacUtils(HmacAlgorithms.HMAC_SHA_256, apiSecret);
    }

    /** Begins with the first event. */
    public void start() {
        host.threads().start(() -> {
            while (true) {
                try (HttpConnection http = new HttpConnection(world, witness, world.anyHttpPort())) {
                    readPages(http);
                } catch (final IOException lost) {
                    witness.note("has lost the feed: " + lost.getMessage());
                }
                host.sleep(scheduler.durationNs(100, 2_000));
            }
        });
    }

    /** Whether it has handled the event with this number among those of the feed, counted from 1. */
    public boolean hasHandled(final int count) {
        return handledCount >= count;
    }

    private void readPages(final HttpConnection http) throws IOException {
        while (true) {
            final int dueCount = world.truth().feed().size();
            final HttpConnection.Response response = get(http, "/api/v1/admin/events?cursor=" + cursor + "&limit=" +
                scheduler.pick(List.of(50, 10_000, 10_000)) + "&wait_ms=" + scheduler.pick(List.of(0, 0, 200)));
            witness.note("reads the feed at " + cursor + ": status " + response.status() + " " +
                response.body().path("code").asString(response.body().path("events").size() + " events"));
            if (response.body().path("code").asString().contains("CURSOR")) {
                scheduler.trace().violation(host.name(), "The feed has rejected its own cursor: " + response.body());
            }
            if (response.status() != 200) {
                return;
            }
            handle(response.body());
            if (handledCount >= dueCount || "close".equals(response.headers().get("connection"))) {
                host.sleep(scheduler.durationNs(1_000, 5_000));
            }
        }
    }

    private HttpConnection.Response get(final HttpConnection http, final String target) throws IOException {
        final long nowMs = host.timeMs();
        return http.exchange("GET", target, "X-API-KEY: " + apiKey + "\r\nX-TIMESTAMP: " + nowMs + "\r\nX-SIGNATURE: " +
            hmac.hmacHex(nowMs + "\nGET\n" + target + "\n") + "\r\n", "");
    }

    private void handle(final JsonNode page) {
        final JsonNode events = page.path("events");
        final int count = scheduler.chance(0.2) ? scheduler.random().nextInt(events.size() + 1) : events.size();
        for (int i = 0; i < count; i++) {
            check(events.get(i));
            cursor = events.get(i).path("cursor").asString();
            handledCount++;
        }
        if (count == events.size()) {
            cursor = page.path("cursor").asString();
        }
    }

    private void check(final JsonNode event) {
        final List<String> all = world.truth().feed();
        final String expected = handledCount < all.size() ? all.get(handledCount) : "no event";
        if (!expected.equals(event.path("event_type").asString() + " " + event.path("event_sequence").asString())) {
            scheduler.trace().violation(host.name(), "The feed has " + event + " in place of " + expected + ".");
        }
    }
}
