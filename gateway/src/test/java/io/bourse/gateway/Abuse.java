package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.RawClient;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Five hostile clients at a gateway that trusts the test as its proxy. Each has an address and a kind of request of its own. */
final class Abuse implements AutoCloseable {
    /** Forged keys, wrong signatures for a real key, forged tokens, malformed bodies, and wrong passwords. */
    enum Kind {
        KEY, SIGNATURE, TOKEN, BODY, PASSWORD
    }

    private static final String ORDER = "{\"market\":\"AAA_QQQ\",\"side\":\"BUY\",\"price\":\"1\",\"quantity\":\"1\"}";

    private final Map<Kind, Set<Integer>> statuses = new EnumMap<>(Kind.class);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<Void>> clients;
    private volatile boolean isOver;

    /** Begins. {@code apiKey} is that of the healthy client. */
    Abuse(final int port, final String apiKey) {
        Stream.of(Kind.values()).forEach(kind -> statuses.put(kind, ConcurrentHashMap.newKeySet()));
        clients = Stream.of(Kind.values()).map(kind -> threads.submit(() -> send(kind, port, apiKey))).toList();
    }

    /** Enters an order and cancels it, as a healthy client does. Returns the longer of the two latencies in microseconds. */
    static long trade(final RestClient user) {
        final long startNs = System.nanoTime();
        user.send("POST", "/api/v1/order", ORDER).ok();
        final long enteredNs = System.nanoTime();
        user.delete("/api/v1/orders").ok();
        return TimeUnit.NANOSECONDS.toMicros(Math.max(enteredNs - startNs, System.nanoTime() - enteredNs));
    }

    /** The statuses that the requests of a kind have had so far. */
    Set<Integer> statuses(final Kind kind) {
        return Set.copyOf(statuses.get(kind));
    }

    /** Sends up to 200 requests per second, and holds a connection with an unfinished request. */
    private Void send(final Kind kind, final int port, final String apiKey) throws IOException {
        try (RawClient client = new RawClient(port); RawClient slow = new RawClient(port)) {
            slow.send("GET / HTTP/1.1\r\nHost");
            while (!isOver) {
                final String forged = UUID.randomUUID().toString().substring(0, 22);
                final String head = switch (kind) {
                    case KEY, SIGNATURE -> "DELETE /api/v1/orders HTTP/1.1\r\nX-SIGNATURE: 00\r\nX-TIMESTAMP: " +
                        System.currentTimeMillis() + "\r\nX-API-KEY: " + (kind == Kind.KEY ? forged : apiKey);
                    case TOKEN -> "GET /api/v1/orders HTTP/1.1\r\nAuthorization: Bearer " + forged + forged.substring(1);
                    case BODY, PASSWORD -> "POST /api/v1/session HTTP/1.1";
                };
                final String body = switch (kind) {
                    case BODY -> "{\"a\":" + "[".repeat(10_000);
                    case PASSWORD -> "{\"username\":\"victim\",\"password\":\"" + forged + "\"}";
                    default -> "{}";
                };
                statuses.get(kind).add(client.send(head + "\r\nHost: a\r\nContent-Type: application/json\r\n" +
                    "X-Forwarded-For: 192.0.2." + kind.ordinal() + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                    .response().status());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        }
        return null;
    }

    /** Ends the clients, and fails if one of them has. */
    @Override
    public void close() {
        isOver = true;
        threads.close();
        clients.forEach(client -> assertDoesNotThrow(() -> client.get()));
    }
}
