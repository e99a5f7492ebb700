package io.bourse.system;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Stands between a wallet and its node or exchange, and can cut the wallet off before or after any request. */
final class FaultyProxy implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Pattern PASSED = Pattern.compile("(?i)x-.*|authorization|content-type");
    private static final String NO_PATH = " ";

    private final Map<String, Function<JsonNode, Optional<String>>> interceptors = new ConcurrentHashMap<>();
    private final HttpServer server;
    private volatile String refusedMethod;
    private volatile String lostPath = NO_PATH;
    private volatile String unansweredPath = NO_PATH;

    /** @param steps how many requests and answers may still pass */
    FaultyProxy(final URI target, final AtomicLong steps) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            try (call) {
                pass(call, target, steps);
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    private void pass(final HttpExchange call, final URI target, final AtomicLong steps)
        throws IOException, InterruptedException {
        final byte[] body = call.getRequestBody().readAllBytes();
        final Optional<String> own = intercepted(body);
        if (own.isPresent()) {
            answer(call, 200, own.get().getBytes(StandardCharsets.UTF_8));
        } else if (refusedMethod != null && new String(body, StandardCharsets.UTF_8).contains('"' + refusedMethod + '"')) {
            answer(call, 200, "{\"error\":{\"code\":-32005,\"message\":\"limit exceeded\"}}".getBytes(StandardCharsets.UTF_8));
        } else if (!call.getRequestURI().getPath().endsWith(lostPath) && steps.decrementAndGet() >= 0) {
            final HttpRequest.Builder request = HttpRequest.newBuilder(target.resolve(call.getRequestURI()))
                .method(call.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
            call.getRequestHeaders().keySet().stream().filter(PASSED.asMatchPredicate())
                .forEach(name -> request.header(name, call.getRequestHeaders().getFirst(name)));
            final HttpResponse<byte[]> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (!call.getRequestURI().getPath().endsWith(unansweredPath) && steps.decrementAndGet() >= 0) {
                answer(call, response.statusCode(), response.body());
            }
        }
    }

    private Optional<String> intercepted(final byte[] body) throws IOException {
        final JsonNode request = interceptors.isEmpty() ? MissingNode.getInstance() : RestClient.JSON.readTree(body);
        return interceptors.getOrDefault(request.path("method").asString(), parameters -> Optional.empty())
            .apply(request.path("params"));
    }

    private static void answer(final HttpExchange call, final int status, final byte[] body) throws IOException {
        call.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        call.getResponseBody().write(body);
    }

    /** Answers a method of JSON-RPC with an error, as a provider with limits does; null for none. */
    void refuse(final String method) {
        refusedMethod = method;
    }

    /** Lets a function of the parameters answer a method of JSON-RPC. If it gives nothing, the request passes. */
    void intercept(final String method, final Function<JsonNode, Optional<String>> interceptor) {
        interceptors.put(method, interceptor);
    }

    void stopIntercepting() {
        interceptors.clear();
    }

    static Optional<String> result(final String json) {
        return Optional.of("{\"result\":" + json + "}");
    }

    static Optional<String> error(final String message) {
        return Optional.of("{\"error\":{\"code\":-32000,\"message\":\"" + message + "\"}}");
    }

    /** Drops the requests whose path has this end; null for none. */
    void lose(final String pathEnd) {
        lostPath = pathEnd == null ? NO_PATH : pathEnd;
    }

    /** Passes the requests whose path has this end, and drops their responses; null for none. */
    void loseResponses(final String pathEnd) {
        unansweredPath = pathEnd == null ? NO_PATH : pathEnd;
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
