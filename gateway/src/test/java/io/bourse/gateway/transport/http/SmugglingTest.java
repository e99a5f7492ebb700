package io.bourse.gateway.transport.http;

import io.bourse.gateway.testing.Programs;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * nginx in front of the HTTP server, with persistent connections between them. Each case hides a second request behind an
 * ambiguous length. nginx marks the requests that it has seen, so the server must never execute one without the mark.
 */
class SmugglingTest {
    private static final String HIDDEN = "GET /hidden HTTP/1.1~Host: a~~";
    private static final List<String> FRAMINGS = List.of("Content-Length: #", "Content-Length: 0~Content-Length: #",
        "Content-Length: #~Content-Length: 0", "Content-Length: +#", "Content-Length: 0#", "Content-Length: 0, #",
        "Content-Length : #", "Content_Length: #", "Content-Length:\t#", "Content-Length: #~Connection: Content-Length",
        "Content-Length: #~Transfer-Encoding: chunked", "Content-Length: #~Transfer-Encoding : chunked",
        "Content-Length: #~Transfer_Encoding: chunked", "Content-Length: #~Transfer-Encoding\013: chunked",
        "Content-Length: #~X: a\rTransfer-Encoding: chunked", "Content-Length: #~X: a\nTransfer-Encoding: chunked",
        "Content-Length: #~X: a~ Transfer-Encoding: chunked", "Content-Length: #~Sec-WebSocket-Key1: a~Sec-WebSocket-Key2: b",
        "Sec-WebSocket-Key1: a~Sec-WebSocket-Key2: b", "Transfer-Encoding: chunked", "Transfer-Encoding: CHUNKED",
        "Transfer-Encoding: xchunked", "Transfer-Encoding: gzip, chunked", "Transfer-Encoding: chunked, identity");
    private static final List<String> BODIES =
        List.of("", "0~~", "0\n\n", "1;a\nb~0~~", "1~ab0~~", "0~Content-Length: 5~~", "10000000000000000~~");
    private static final String CONFIGURATION = """
        daemon off; master_process off; pid pid; events { }
        http {
          access_log off; ignore_invalid_headers off; underscores_in_headers on;
          client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
          upstream gateway { server 127.0.0.1:%d; keepalive 1; }
          server {
            listen 127.0.0.1:%d;
            location / {
              proxy_pass http://gateway; proxy_http_version 1.1; proxy_request_buffering off; proxy_next_upstream off;
              proxy_set_header Connection ""; proxy_set_header X-Seen "$request_method $request_uri";
            }
          }
        }
        """;

    private final List<RawRequest> executed = new CopyOnWriteArrayList<>();

    @Test
    void shouldAgreeWithNginxWhereARequestEnds(@TempDir final Path folder) throws Exception {
        final String program = Programs.require("nginx", "request smuggling");
        final Origins origins = new Origins(Set.of(), false);
        final Router router = new Router(List.of(), Map.of(), null, origins, request -> {
            executed.add(request);
            return CompletableFuture.completedFuture(HttpResponse.jsonText(request.target()));
        }, null, RateLimits.none(), null);
        final EventLoops loops = EventLoops.create(1, "test-http");
        try (HttpServer server = HttpServer.start(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), router,
            origins, new HttpProtocolTest.NoUpgrade(), 1_000, Proxies.NONE, null)) {
            final int port = FreePorts.tcp();
            Files.writeString(folder.resolve("nginx.conf"), CONFIGURATION.formatted(server.port(), port));
            final Process nginx =
                new ProcessBuilder(program, "-p", folder.toString(), "-c", "nginx.conf", "-e", "errors").start();
            try {
                TestExchange.await(() -> Files.exists(folder.resolve("pid")));
                for (final String line : List.of("POST /outer HTTP/1.1", "GET /outer HTTP/1.1", "POST /outer HTTP/1.0")) {
                    for (final String framing : FRAMINGS) {
                        for (final String body : BODIES) {
                            attack(port, line + "~Host: a~" + framing + "~~", (body + HIDDEN).replace("~", "\r\n"));
                        }
                    }
                }
            } finally {
                nginx.destroyForcibly().waitFor();
            }
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
        executed.forEach(request -> assertEquals(request.method() + ' ' + request.target(), request.header("X-Seen")));
        assertTrue(executed.stream().anyMatch(request -> request.body().length > HIDDEN.length()), "no attack has arrived");
    }

    private static void attack(final int port, final String head, final String body) throws IOException {
        try (RawClient attacker = new RawClient(port); RawClient victim = new RawClient(port)) {
            attacker.send(head.replace("~", "\r\n").replace("#", Integer.toString(body.length())) + body);
            assertDoesNotThrow(attacker::response, head + body);
            assertEquals("/victim", victim.send("GET /victim HTTP/1.1\r\nHost: a\r\n\r\n").response().body(), head + body);
        }
    }
}
