package io.bourse.gateway.transport.http;

import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.gateway.transport.tcp.ReloadingTls;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.testing.Certificates.certificate;
import static io.bourse.gateway.testing.Certificates.trusting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests client address resolution behind a proxy, and HTTPS without a proxy. */
class ProxiesTest {
    private static final Proxies PROXIES =
        new Proxies(List.of("10.0.0.0/24", "127.0.0.1", "2001:db8::/32"), "X-Forwarded-For");

    private final EventLoops loops = EventLoops.create(1, "test-http");

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
        "192.0.2.1 | 198.51.100.7 | 192.0.2.1",
        "10.0.0.9 | 198.51.100.7 | 198.51.100.7",
        "10.0.0.9 | 203.0.113.5, 198.51.100.7 | 198.51.100.7",
        "10.0.0.9 | 203.0.113.5, 198.51.100.7, 10.0.0.8 | 198.51.100.7",
        "10.0.0.9 | nonsense, 198.51.100.7 | 198.51.100.7",
        "10.0.0.9 | 10.0.0.1 | 10.0.0.1",
        "10.0.0.9 | 192.0.2.7:51234, 10.0.0.8:1 | 192.0.2.7",
        "10.0.0.9 | [2001:dc8::7]:51234 | 2001:dc8::7",
        "10.0.0.9 | - | 10.0.0.9",
        "2001:db8::1 | 2001:dc8::7 | 2001:dc8::7"
    })
    void shouldBelieveOnlyTrustedProxies(final String remote, final String forwarded, final String client) {
        assertEquals(client, PROXIES.client(remote, forwarded(forwarded)));
        assertEquals(remote, Proxies.NONE.client(remote, forwarded(forwarded)));
    }

    @Test
    void shouldRefuseWhatIsNoAddress() {
        for (final String text : List.of("nonsense", "198.51.100.7:http", "198.51.100.0/24", "10.0.0")) {
            assertThrows(RequestError.class, () -> PROXIES.client("10.0.0.9", forwarded(text)), text);
        }
        assertThrows(IllegalArgumentException.class, () -> new Proxies(List.of("10.0.0"), "Forwarded"));
    }

    private static HttpHeaders forwarded(final String text) {
        final HttpHeaders headers = new DefaultHttpHeaders();
        return text == null ? headers : headers.add("X-Forwarded-For", text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "for=198.51.100.7 | 198.51.100.7",
        "for=203.0.113.5, proto=https;For=\"198.51.100.7:4711\";by=10.0.0.9, for=10.0.0.8 | 198.51.100.7",
        "for=\"[2001:dc8::7]:4711\" | 2001:dc8::7"})
    void shouldReadOnlyTheConfiguredHeader(final String forwarded, final String client) {
        final HttpHeaders both = forwarded("192.0.2.1").add("Forwarded", forwarded);
        assertEquals(client, new Proxies(List.of("10.0.0.0/24"), "Forwarded").client("10.0.0.9", both));
        assertEquals("192.0.2.1", PROXIES.client("10.0.0.9", both));
    }

    @Test
    void shouldCountAbbreviatedAddressesWithTheirNetwork() {
        assertEquals(Networks.keyOf("2001:db8:0:0:1:2:3:4"), Networks.keyOf("2001:DB8::7"));
    }

    @Test
    void shouldTakeTheClientFromTheProxyProtocolOfTrustedProxiesOnly() throws IOException {
        final String who = "GET /who HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n";
        final String version1 = "PROXY TCP4 198.51.100.7 10.0.0.1 4711 80\r\n";
        final byte[] version2 = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a2111000cc63364080a00000112670050");
        try (HttpServer server = start(new Proxies(List.of("127.0.0.1"), "PROXY"), null);
            HttpServer distrustful = start(new Proxies(List.of("10.0.0.9"), "PROXY"), null);
            RawClient first = new RawClient(server.port());
            RawClient second = new RawClient(server.port());
            RawClient firstAgain = new RawClient(server.port());
            RawClient withoutHeader = new RawClient(server.port());
            RawClient forger = new RawClient(distrustful.port())) {
            assertEquals("{\"address\":\"198.51.100.7\"}", first.send(version1 + who).response().body());
            assertEquals("{\"address\":\"198.51.100.8\"}", second.send(version2).send(who).response().body());
            assertTrue(firstAgain.send(version1 + who).isClosedByServer(), "one connection per client");
            assertTrue(withoutHeader.send(who).isClosedByServer());
            assertEquals(400, forger.send(version1 + who).response().status());
        }
    }

    @Test
    @Tag("protocols")
    void shouldSpeakHttpsAndFollowARenewedCertificate(@TempDir final Path folder) throws Exception {
        final X509Certificate old = certificate(folder, "old");
        final X509Certificate renewed = certificate(folder, "new");
        try (ReloadingTls tls = new ReloadingTls(folder.resolve("old.crt"), folder.resolve("old.key"), builder -> builder);
            HttpServer server = start(PROXIES, tls)) {
            assertServedWith(old, server);
            Files.move(folder.resolve("new.crt"), folder.resolve("old.crt"), StandardCopyOption.ATOMIC_MOVE);
            tls.reload();
            assertServedWith(old, server);

            final Object before = tls.sessionContext();
            Files.move(folder.resolve("new.key"), folder.resolve("old.key"), StandardCopyOption.ATOMIC_MOVE);
            TestExchange.await(() -> tls.sessionContext() != before);
            assertServedWith(renewed, server);
        }
    }

    private HttpServer start(final Proxies proxies, final SslContext tls) {
        final Origins origins = new Origins(Set.of(), false);
        final List<Route> routes = List.of(Route.get("/who", Access.PUBLIC, call ->
            HttpResponse.ok(Json.object("address", call.request().remoteAddress()))));
        return HttpServer.start(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new Router(routes, Map.of(), null, origins, request -> null, new Workers(), RateLimits.none(), null), origins,
            new HttpProtocolTest.NoUpgrade(), 1, proxies, tls);
    }

    private static void assertServedWith(final X509Certificate certificate, final HttpServer server) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(trusting(certificate)).build()) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create("https://localhost:" + server.port() + "/who"))
                .header("X-Forwarded-For", "198.51.100.7").build();
            // The per-address connection limit does not apply to the proxy.
            final var responses = List.of(
                client.sendAsync(request, BodyHandlers.ofString()),
                client.sendAsync(request, BodyHandlers.ofString()));
            for (final var response : responses) {
                assertEquals("{\"address\":\"198.51.100.7\"}", response.get(10, TimeUnit.SECONDS).body());
            }
        }
    }
}
