package io.bourse.deploy.process;

import io.bourse.net.Deadline;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.StringNode;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Client of the gateway's health endpoint. */
public final class HealthCheck {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int OK = 200;

    /** Response of the gateway; {@code status} is 0 if it did not answer. */
    public record Health(int status, String text) {
        public boolean isServing() {
            return status == OK;
        }

        /** The parsed response, or a text node if it is not JSON. */
        public JsonNode json() {
            try {
                return new ObjectMapper().readTree(text);
            } catch (final JacksonException e) {
                return StringNode.valueOf(text);
            }
        }
    }

    private HealthCheck() {
    }

    /** Sends one request. */
    public static Health of(final String httpUrl) {
        try {
            return Deadline.of(LIMIT, () -> {
                final HttpURLConnection connection =
                    (HttpURLConnection) URI.create(httpUrl + "/api/v1/health").toURL().openConnection();
                final int status = connection.getResponseCode();
                final InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
                return new Health(status, body == null ? "" : text(body));
            });
        } catch (final IOException e) {
            return new Health(0, e.toString());
        }
    }

    /** The response of the first gateway that gives one, because a gateway that is not ready may keep its port closed. */
    public static Health ofAny(final List<String> httpUrls) {
        return httpUrls.stream().map(HealthCheck::of).filter(health -> health.status() != 0).findFirst()
            .orElseGet(() -> of(httpUrls.getFirst()));
    }

    private static String text(final InputStream body) throws IOException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
            return reader.lines().collect(Collectors.joining(" "));
        }
    }
}
