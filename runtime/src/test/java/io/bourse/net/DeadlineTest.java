package io.bourse.net;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertThrows;

@Timeout(60)
@Tag("gate")
final class DeadlineTest {
    private static final Duration LIMIT = Duration.ofSeconds(2);

    @Test
    void shouldEndACallOfASocket() throws IOException {
        assertEnds(url -> Deadline.of(LIMIT, () -> url.toURL().openStream().readAllBytes()));
    }

    @Test
    void shouldEndACallOfTheHttpClient() throws IOException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertEnds(url ->
                Deadline.of(LIMIT, () -> http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString())));
        }
    }

    /** The server sends a byte at a time, until the client closes the connection. */
    private static void assertEnds(final ThrowingConsumer<URI> call) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final var closed = CompletableFuture.supplyAsync(() -> assertThrows(IOException.class, () -> {
                try (Socket client = server.accept()) {
                    client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    while (true) {
                        client.getOutputStream().write('x');
                        Thread.sleep(20);
                    }
                }
            }));
            assertThrows(SocketTimeoutException.class,
                () -> call.accept(URI.create("http://127.0.0.1:" + server.getLocalPort())));
            closed.join();
        }
    }
}
