package io.bourse.client.rest;

import io.bourse.net.Deadline;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A client of {@code /api/v1} for one user. It shares no code with the gateway. Thread-safe; all clients share their connections.
 * A request throws {@link UncheckedIOException} if there is no response within 20 s, or if the thread is interrupted.
 */
public final class RestClient {
    /** Reads and writes the bodies. */
    public static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

    private static final long RETRY_INTERVAL_MS = 500;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
    private static final String ALGORITHM = "HmacSHA256";
    private static final HttpClient HTTP =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(3)).build();

    /** The exchange accepts each signature only once, so every request needs a different timestamp. */
    private final AtomicLong lastTimestampMs = new AtomicLong();
    private final String baseUrl;
    private final Credentials credentials;
    private final Consumer<HttpResponse<String>> observer;

    /** Texts are empty if they are not known. */
    private record Credentials(String userId, String apiKey, String apiSecret, String token) {
    }

    /** The response to a request. {@code json} is a missing node if the body is not JSON. */
    public record Response(int status, HttpHeaders headers, String body, JsonNode json) {
        /** Whether the status is 2xx. */
        public boolean isOk() {
            return status / 100 == 2;
        }

        /** Whether the request can be retried later: the exchange is busy or has no leader. */
        public boolean isBusy() {
            return status == 503 || status == 429;
        }

        /** A field of the body; empty if it is missing. */
        public String text(final String field) {
            return json.path(field).asString("");
        }

        /** A header; empty if it is missing. */
        public String header(final String name) {
            return headers.firstValue(name).orElse("");
        }

        /** Throws {@link AssertionError} unless the status is 2xx. */
        public Response ok() {
            if (!isOk()) {
                throw new AssertionError("expected success, got " + this);
            }
            return this;
        }

        /** Throws {@link AssertionError} unless the response has this status, an error code and a reason. */
        public Response refused(final int expectedStatus) {
            if (status != expectedStatus || text("code").length() <= 2 || text("reason").length() <= 5) {
                throw new AssertionError("expected status " + expectedStatus + " with code and reason, got " + this);
            }
            return this;
        }

        @Override
        public String toString() {
            return status + " " + body;
        }
    }

    private RestClient(final String baseUrl, final Credentials credentials, final Consumer<HttpResponse<String>> observer) {
        this.baseUrl = baseUrl;
        this.credentials = credentials;
        this.observer = observer;
    }

    /** Creates a client for public requests to a gateway such as {@code http://127.0.0.1:8080}. */
    public static RestClient anonymous(final String baseUrl) {
        return signed(baseUrl, "", "", "");
    }

    /** Creates a client that signs with the HMAC key of a user. */
    public static RestClient signed(final String baseUrl, final String userId, final String apiKey, final String apiSecret) {
        return new RestClient(baseUrl, new Credentials(userId, apiKey, apiSecret, ""), response -> { });
    }

    /** Returns a client of the same gateway that signs with this HMAC key. */
    public RestClient signedBy(final String apiKey, final String apiSecret) {
        return new RestClient(baseUrl, new Credentials("", apiKey, apiSecret, ""), observer);
    }

    /** Returns a client of the same gateway that sends the token of a session. */
    public RestClient withToken(final String token) {
        return new RestClient(baseUrl, new Credentials("", "", "", token), observer);
    }

    /** Returns a client of the same user at another gateway. */
    public RestClient at(final String otherBaseUrl) {
        return new RestClient(otherBaseUrl, credentials, observer);
    }

    /** Returns a client that shows every response to an observer, as do all clients that are derived from it. */
    public RestClient observedBy(final Consumer<HttpResponse<String>> newObserver) {
        return new RestClient(baseUrl, credentials, newObserver);
    }

    /** Signs up a user and returns a client with the user's key. Fails like {@link Response#ok}. */
    public RestClient newUser() {
        final Response user = post("/api/v1/users", Map.of()).ok();
        return signed(baseUrl, user.text("user_id"), user.text("api_key"), user.text("api_secret")).observedBy(observer);
    }

    /** The id of the user; empty if it is not known. */
    public String userId() {
        return credentials.userId;
    }

    /** The API key; empty for none. */
    public String apiKey() {
        return credentials.apiKey;
    }

    /** The secret of the API key; empty for none. */
    public String apiSecret() {
        return credentials.apiSecret;
    }

    /** Sends a GET request for a path and query. */
    public Response get(final String target) {
        return send("GET", target, "");
    }

    /** Sends a DELETE request for a path and query. */
    public Response delete(final String target) {
        return send("DELETE", target, "");
    }

    /** Sends a POST request with a JSON object; null for no body. */
    public Response post(final String target, final Map<String, ?> fields) {
        return send("POST", target, fields == null ? "" : JSON.writeValueAsString(fields));
    }

    /** Repeats a POST request every 500 ms while the exchange is busy. The request may be executed more than once. */
    public Response postPatiently(final String target, final Map<String, ?> fields, final int retriesMax)
        throws InterruptedException {
        Response response = post(target, fields);
        for (int i = 0; i < retriesMax && response.isBusy(); i++) {
            Thread.sleep(RETRY_INTERVAL_MS);
            response = post(target, fields);
        }
        return response;
    }

    /** Sends a request with the signature or token of this client. The body is JSON, or empty. */
    public Response send(final String method, final String target, final String body) {
        return sendWith(method, target, body, credentialHeaders(method, target, body));
    }

    /** Like {@link #get}, for a response that may take any time while its bytes keep arriving. */
    Response download(final String target) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(baseUrl + target));
        credentialHeaders("GET", target, "").forEach(request::header);
        final ByteArrayOutputStream body = new ByteArrayOutputStream();
        final AtomicInteger seenLength = new AtomicInteger();
        return send(request.build(), () -> seenLength.getAndSet(body.size()) < seenLength.get(), _ -> BodySubscribers.mapping(
            BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(body::writeBytes)),
            _ -> body.toString(StandardCharsets.UTF_8)));
    }

    private Map<String, String> credentialHeaders(final String method, final String target, final String body) {
        if (!credentials.token.isEmpty()) {
            return Map.of("Authorization", "Bearer " + credentials.token);
        }
        return apiKey().isEmpty() ? Map.of() : signatureHeaders(method, target, body);
    }

    /** Sends a request with these headers in place of the signature or token. */
    public Response sendWith(final String method, final String target, final String body, final Map<String, String> headers) {
        final HttpRequest.Builder request = request(method, target, body);
        headers.forEach(request::header);
        return send(request);
    }

    /** Sends a request as it is. */
    public Response send(final HttpRequest.Builder builder) {
        return send(builder.build(), () -> false, HttpResponse.BodyHandlers.ofString());
    }

    private Response send(
        final HttpRequest request, final BooleanSupplier hasProgressed, final HttpResponse.BodyHandler<String> reader) {
        try {
            final HttpResponse<String> response =
                Deadline.of(request.timeout().orElse(RESPONSE_TIMEOUT), hasProgressed, () -> HTTP.send(request, reader));
            observer.accept(response);
            return new Response(response.statusCode(), response.headers(), response.body(), parse(response.body()));
        } catch (final IOException ex) {
            throw new UncheckedIOException(request.method() + " " + request.uri() + ": " + ex, ex);
        }
    }

    /** Prepares a request without signature or token. */
    public HttpRequest.Builder request(final String method, final String target, final String body) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(baseUrl + target)).timeout(RESPONSE_TIMEOUT);
        return body.isEmpty() ? request.method(method, HttpRequest.BodyPublishers.noBody()) :
            request.method(method, HttpRequest.BodyPublishers.ofString(body)).header("Content-Type", "application/json");
    }

    /** The authentication headers of a request that is sent now. */
    public Map<String, String> signatureHeaders(final String method, final String target, final String body) {
        return signatureHeaders(
            method, target, body, lastTimestampMs.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis())));
    }

    /** The authentication headers of a request with a timestamp in ms since 1970. */
    public Map<String, String> signatureHeaders(
        final String method, final String target, final String body, final long timestampMs) {
        return Map.of("X-API-KEY", apiKey(), "X-TIMESTAMP", Long.toString(timestampMs),
            "X-SIGNATURE", sign(apiSecret(), timestampMs + "\n" + method + "\n" + target + "\n" + body));
    }

    /** The HMAC-SHA256 of a text, in lower-case hex. */
    public static String sign(final String secret, final String text) {
        try {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, ex);
        }
    }

    private static JsonNode parse(final String body) {
        try {
            return JSON.readTree(body);
        } catch (final JacksonException notJson) {
            return JSON.missingNode();
        }
    }
}
