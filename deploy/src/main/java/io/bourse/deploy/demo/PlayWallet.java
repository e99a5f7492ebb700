package io.bourse.deploy.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;

/**
 * The wallet service of the demonstration. Like that of a custodian, it receives withdrawals through the signed webhook and
 * settles them with a key of scope CUSTODY. It pays nothing, so it needs no record of what it has paid.
 */
public final class PlayWallet implements AutoCloseable {
    private static final int BODY_LENGTH_MAX = 4_096;
    private static final long AGE_MS_MAX = 60_000;

    private final HttpServer server;
    private final String secret;
    private final RestClient custodian;

    /**
     * Starts listening.
     *
     * @param secret of the webhook's signatures
     * @throws IOException if the port is in use
     */
    public PlayWallet(final URI address, final String secret, final RestClient custodian) throws IOException {
        this.secret = secret;
        this.custodian = custodian;
        server = HttpServer.create(new InetSocketAddress(address.getHost(), address.getPort()), 0);
        server.createContext("/", request -> {
            try (request) {
                request.sendResponseHeaders(receive(request), -1);
            }
        });
        server.start();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** Returns the status of the response. After any failure the gateway sends the event again. */
    private int receive(final HttpExchange request) throws IOException {
        final String body = new String(request.getRequestBody().readNBytes(BODY_LENGTH_MAX), StandardCharsets.UTF_8);
        final String timestamp = request.getRequestHeaders().getFirst("X-TIMESTAMP");
        final String signature = String.valueOf(request.getRequestHeaders().getFirst("X-SIGNATURE"));
        final String expected = RestClient.sign(secret, timestamp + "\nPOST\n" + request.getRequestURI() + "\n" + body);
        if (!MessageDigest.isEqual(expected.getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8)) ||
            System.currentTimeMillis() - Long.parseLong(timestamp) > AGE_MS_MAX) {
            return 401;
        }
        final String id = RestClient.JSON.readTree(body).path("withdrawal_id").asString();
        final RestClient.Response response = custodian.post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle"));
        // The withdrawal of a repeated event is no longer pending.
        return response.isOk() || "UNKNOWN_WITHDRAWAL".equals(response.text("code")) ? 204 : 503;
    }
}
