package io.bourse.index;

import io.bourse.net.Deadline;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A host that serves prices. All requests to it share its rate limit, and all wait after it has refused one. */
final class Venue {
    /** The longest wait of the index feeder for a source. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** The largest response of an index source, in bytes. */
    private static final int BODY_BYTES_MAX = 1 << 20;
    /** The longest pause of the index feeder after refusals that name no time. */
    private static final Duration BACK_OFF_MAX = Duration.ofMinutes(1);
    /** The longest Retry-After that the index feeder honours. It is the longest ban that Binance documents. */
    private static final Duration RETRY_AFTER_MAX = Duration.ofDays(3);
    private static final int AGE_DIGITS = 9;
    private static final Duration FIRST_BACK_OFF = Duration.ofSeconds(2);
    /** Bybit responds with 403 at its rate limit, and demands this much silence. */
    private static final Duration FORBIDDEN_PAUSE = Duration.ofMinutes(10);
    /** Binance responds with 418 to an address that has ignored a 429. */
    private static final Set<Integer> REFUSING_STATUSES = Set.of(418, 429);
    /** Some hosts refuse with the status 200 and such a text. */
    private static final Pattern REFUSAL = Pattern.compile("(?i)too many (requests|visits)|rate limit|throttled");
    private static final List<String> ERROR_FIELDS = List.of("error", "msg", "message", "retMsg");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON =
        JsonMapper.builderWithJackson2Defaults().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    private final long gapNs;
    private long nextTurnNs = System.nanoTime();
    private long pauseEndNs = nextTurnNs;
    private Duration backOff = FIRST_BACK_OFF;

    /** @param made when the venue made the response at the latest: the time of the request, unless a cache has kept it */
    record Reply(JsonNode body, Instant made) {
    }

    /** The gap is the shortest time between two requests. */
    Venue(final Duration gap) {
        gapNs = gap.toNanos();
    }

    /**
     * Waits for its turn and asks.
     *
     * @throws IOException if the host is down, late or limiting
     */
    Reply fetch(final String url) throws IOException, InterruptedException {
        // The wait keeps the requests of all sources within the rate limit of the host.
        Thread.sleep(takeTurn());
        if (isPaused()) {
            throw limited();
        }
        final Instant asked = Instant.now();
        final HttpResponse<byte[]> response = Deadline.of(TIMEOUT, () -> HTTP.send(HttpRequest.newBuilder(URI.create(url))
            .build(), HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), BODY_BYTES_MAX)));
        final Duration retryAfter = response.headers().firstValue("Retry-After").map(Venue::retryAfter).orElse(Duration.ZERO);
        final boolean isOk = response.statusCode() == HttpURLConnection.HTTP_OK;
        if (response.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
            pause(retryAfter.isPositive() ? retryAfter : FORBIDDEN_PAUSE);
            throw limited();
        }
        if (REFUSING_STATUSES.contains(response.statusCode()) || !isOk && retryAfter.isPositive()) {
            pause(retryAfter);
            throw limited();
        }
        if (!isOk) {
            throw new IOException("it responds with the status " + response.statusCode());
        }
        final JsonNode body = parse(response.body());
        if (ERROR_FIELDS.stream().anyMatch(field -> REFUSAL.matcher(body.path(field).toString()).find())) {
            pause(retryAfter);
            throw limited();
        }
        return new Reply(body, made(response.headers(), asked));
    }

    /** A cache counts the seconds in Age, and repeats the Date of the venue, which is rounded down (RFC 9111). */
    private static Instant made(final HttpHeaders headers, final Instant asked) {
        final Instant byAge = asked.minusSeconds(headers.firstValue("Age").filter(text -> text.matches("[0-9]+"))
            .map(text -> text.length() > AGE_DIGITS ? Integer.MAX_VALUE : Integer.parseInt(text)).orElse(0));
        return headers.firstValue("Date").flatMap(Venue::date).map(date -> date.plusSeconds(1)).filter(byAge::isAfter)
            .orElse(byAge);
    }

    private static Optional<Instant> date(final String text) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
        } catch (final DateTimeParseException unreadable) {
            return Optional.empty();
        }
    }

    private synchronized Duration takeTurn() {
        final long nowNs = System.nanoTime();
        final long waitNs = Math.max(0, nextTurnNs - nowNs);
        nextTurnNs = nowNs + waitNs + gapNs;
        return Duration.ofNanos(waitNs);
    }

    private synchronized boolean isPaused() {
        return pauseEndNs - System.nanoTime() > 0;
    }

    /** The pause doubles while refusals follow each other within a minute. Requests that were under way count as one. */
    private synchronized void pause(final Duration retryAfter) {
        final long nowNs = System.nanoTime();
        final long leftNs = pauseEndNs - nowNs;
        if (leftNs > 0) {
            pauseEndNs = nowNs + Math.max(leftNs, retryAfter.toNanos());
            return;
        }
        final Duration own = -leftNs > BACK_OFF_MAX.toNanos() ? FIRST_BACK_OFF : backOff;
        pauseEndNs = nowNs + Math.max(own.toNanos(), retryAfter.toNanos());
        backOff = shorter(own.multipliedBy(2), BACK_OFF_MAX);
    }

    /** The header has seconds or a date. */
    private static Duration retryAfter(final String text) {
        final Duration wait = text.matches("[0-9]{1,18}") ? Duration.ofSeconds(Long.parseLong(text)) :
            date(text).map(end -> Duration.between(Instant.now(), end)).orElse(Duration.ZERO);
        return wait.isNegative() ? Duration.ZERO : shorter(wait, RETRY_AFTER_MAX);
    }

    private static Duration shorter(final Duration one, final Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static IOException limited() {
        return new IOException("its host has refused too many requests, so the feeder waits; set a lower requests_per_second");
    }

    private static JsonNode parse(final byte[] body) throws IOException {
        try {
            return JSON.readTree(body);
        } catch (final JacksonException malformed) {
            throw new IOException("its response is not JSON", malformed);
        }
    }
}
