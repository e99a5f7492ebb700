package io.bourse.client.rest;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(90)
@Tag("protocols")
final class SlowFeedTest {
    /** The page takes 24 seconds, and any other request would fail after 20. */
    @Test
    void shouldReadAPageThatArrivesSlowlyButSteadily() throws Exception {
        final byte[] page = "{\"events\":[],\"cursor\":\"end\"}".getBytes(StandardCharsets.UTF_8);
        final HttpServer gateway = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            call.sendResponseHeaders(200, page.length);
            for (final byte each : page) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(24) / page.length);
                call.getResponseBody().write(each);
                call.getResponseBody().flush();
            }
            call.close();
        });
        gateway.start();
        try {
            final RestClient client = RestClient.anonymous("http://127.0.0.1:" + gateway.getAddress().getPort());
            assertEquals("end",
                new EventFeedClient(List.of(client), List.of(), Duration.ZERO).read(null, Duration.ZERO).cursor());
        } finally {
            gateway.stop(0);
        }
    }
}
