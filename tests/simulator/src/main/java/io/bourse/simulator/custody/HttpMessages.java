package io.bourse.simulator.custody;

import io.bourse.simulator.Exchange;
import io.bourse.simulator.client.Connection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;

/** Carries the requests of the JDK's HTTP client as bytes to a simulated gateway, and makes its responses. */
final class HttpMessages {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");
    private static final HttpHeaders NO_HEADERS = HttpHeaders.of(Map.of(), (name, value) -> true);

    record Reply(int status, byte[] body) {
    }

    private record Response<T>(int statusCode, HttpRequest request, T body) implements HttpResponse<T>,
        HttpResponse.ResponseInfo {
        @Override
        public Optional<HttpResponse<T>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public HttpHeaders headers() {
            return NO_HEADERS;
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }

        @Override
        public URI uri() {
            return request.uri();
        }

        @Override
        public HttpClient.Version version() {
            return HttpClient.Version.HTTP_1_1;
        }
    }

    /** Both ends of a body, which pass all its bytes at once. */
    private static final class Whole implements Flow.Subscriber<ByteBuffer>, Flow.Subscription {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void onSubscribe(final Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(final ByteBuffer part) {
            bytes.write(part.array(), part.position(), part.remaining());
        }

        @Override
        public void onError(final Throwable failure) {
            throw new IllegalStateException(failure);
        }

        @Override
        public void onComplete() {
            // The caller takes the bytes.
        }

        @Override
        public void request(final long count) {
            // The caller passes the bytes.
        }

        @Override
        public void cancel() {
            // Nothing is left to stop.
        }
    }

    private HttpMessages() {
    }

    static byte[] body(final HttpRequest request) {
        final Whole whole = new Whole();
        request.bodyPublisher().ifPresent(publisher -> publisher.subscribe(whole));
        return whole.bytes.toByteArray();
    }

    /** Sends a request to any gateway, as a load balancer does. */
    static Reply send(final Exchange exchange, final HttpRequest request) throws IOException {
        final byte[] body = body(request);
        final StringBuilder text = new StringBuilder(request.method() + " " + request.uri().getRawPath() +
            Optional.ofNullable(request.uri().getRawQuery()).map(query -> "?" + query).orElse("") +
            " HTTP/1.1\r\nHost: localhost");
        request.headers().map().forEach((name, values) -> text.append("\r\n").append(name).append(": ")
            .append(values.getFirst()));
        try (Connection connection = exchange.connect()) {
            connection.send(text + "\r\nContent-Length: " + body.length + END_OF_HEADERS +
                new String(body, StandardCharsets.ISO_8859_1));
            await(connection, () -> connection.received().indexOf(END_OF_HEADERS) >= 0);
            final String headers = connection.take(connection.received().indexOf(END_OF_HEADERS) + END_OF_HEADERS.length());
            final Matcher matcher = LENGTH.matcher(headers);
            final int length = matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
            await(connection, () -> connection.received().length() >= length);
            return new Reply(Integer.parseInt(headers.split(" ")[1]), connection.take(length)
                .getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    static <T> HttpResponse<T> response(final HttpRequest request, final Reply reply, final HttpResponse.BodyHandler<T> handler) {
        final HttpResponse.BodySubscriber<T> subscriber = handler.apply(new Response<>(reply.status, request, null));
        subscriber.onSubscribe(new Whole());
        subscriber.onNext(List.of(ByteBuffer.wrap(reply.body)));
        subscriber.onComplete();
        return new Response<>(reply.status, request, subscriber.getBody().toCompletableFuture().join());
    }

    private static void await(final Connection connection, final BooleanSupplier condition) throws IOException {
        if (!connection.await(condition, TIMEOUT_NS)) {
            throw new SocketTimeoutException("no response");
        }
    }
}
