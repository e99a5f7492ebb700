package io.bourse.index;

import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The feeder against hosts on loopback. The reports of a well-behaved source measure how many intervals have passed. */
@Timeout(30)
final class IndexFeederTest {
    private static final Duration INTERVAL = Duration.ofMillis(20);
    private static final String PRICE = "{\"p\":1}";

    private final List<HttpServer> servers = new ArrayList<>();
    private final Semaphore requests = new Semaphore(0);
    private final Semaphore reports = new Semaphore(0);

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void shouldShareOneReplyBetweenTheSourcesOfAnAddress() throws Exception {
        final String url = serve(requests, 200, null, PRICE);
        awaitReports(3, Duration.ofMinutes(1), source(1, url, null), source(2, url, null), source(3, url, null));
        assertEquals(1, requests.availablePermits());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"403|0", "429|60", "418|99999999999", "503|Fri, 1 Jan 2100 00:00:00 GMT"})
    @Tag("tools")
    void shouldLeaveAHostAloneForTheTimeThatItNames(final int status, final String retryAfter) throws Exception {
        awaitReports(110, INTERVAL, source(1, serve(requests, status, retryAfter, "{}"), null),
            source(2, serve(new Semaphore(0), 200, null, PRICE), null));
        assertEquals(1, requests.availablePermits());
    }

    @Test
    void shouldPauseAllAddressesOfAHostThatRefusesInItsBody() throws IOException {
        final String url = serve(requests, 200, null, "{\"error\":[\"EGeneral:Too many requests\"]}");
        final Venue venue = new Venue(Duration.ZERO);
        for (final String path : List.of("/a", "/b")) {
            assertTrue(assertThrows(IOException.class, () -> venue.fetch(url + path)).getMessage().contains("too many requests"));
        }
        assertEquals(1, requests.availablePermits());
    }

    @ParameterizedTest
    @CsvSource({"/1/p, 1", "/[symbol=B]/p, 5"})
    void shouldNeverReportAnotherPairAfterAVenueHasRemovedOne(final String pointer, final int reportCount) throws Exception {
        final String pairs = "{\"symbol\":\"B\",\"p\":2},{\"symbol\":\"C\",\"p\":3}]";
        final Semaphore asked = new Semaphore(0);
        final HttpServer venue = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            final String body = (requests.availablePermits() == 0 ? "[{\"symbol\":\"A\",\"p\":1}," : "[") + pairs;
            requests.release();
            asked.release();
            call.sendResponseHeaders(200, body.length());
            call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            call.close();
        });
        servers.add(venue);
        venue.start();
        final PriceSource source =
            new PriceSource("A_B-PERP", 1, "http://127.0.0.1:" + venue.getAddress().getPort(), pointer, null, null, null);
        final RestClient exchange = RestClient.anonymous(serve(reports, 200, null, ""));
        try (IndexFeeder _ = new IndexFeeder(List.of(source), exchange, INTERVAL)) {
            asked.acquire(10);
            reports.acquire(reportCount);
        }
        assertTrue(reportCount > 1 || reports.availablePermits() == 0, "another pair was reported");
    }

    @Test
    void shouldKeepToTheRateOfAHost() throws Exception {
        final String url = serve(requests, 200, null, PRICE);
        final long begunNs = System.nanoTime();
        awaitReports(6, INTERVAL, source(1, url + "/a", 5.0), source(2, url + "/b", null));
        assertTrue(System.nanoTime() - begunNs >= TimeUnit.SECONDS.toNanos(1));
    }

    private void awaitReports(final int count, final Duration interval, final PriceSource... sources) throws Exception {
        try (IndexFeeder _ = new IndexFeeder(List.of(sources), RestClient.anonymous(serve(reports, 200, null, "")), interval)) {
            reports.acquire(count);
        }
    }

    private static PriceSource source(final int number, final String url, final Double rate) {
        return new PriceSource("A_B-PERP", number, url, "/p", null, rate, null);
    }

    private String serve(final Semaphore calls, final int status, final String retryAfter, final String body) throws IOException {
        servers.add(HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            calls.release();
            if (retryAfter != null) {
                call.getResponseHeaders().add("Retry-After", retryAfter);
            }
            call.getResponseHeaders().add("Connection", "close");
            call.sendResponseHeaders(status, body.length());
            call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            call.close();
        }));
        servers.getLast().start();
        return "http://127.0.0.1:" + servers.getLast().getAddress().getPort();
    }
}
