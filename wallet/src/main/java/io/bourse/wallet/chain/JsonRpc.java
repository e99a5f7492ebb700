package io.bourse.wallet.chain;

import io.bourse.net.Deadline;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/** A client of a node. Its messages never show the URL, which may contain a key. */
public final class JsonRpc {
    /** A trace has two levels for each of the 1,024 calls that the EVM can nest. */
    private static final int DEPTH_MAX = 2_100;
    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
        .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build()).build())
        .configureForJackson2().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int RESPONSE_BYTES_MAX = 64 << 20;
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI url;
    private final Path cookieFile;

    /** @param cookieFile has {@code user:password} and is read for each call, because nodes write it anew; null for none */
    public JsonRpc(final URI url, final Path cookieFile) {
        this.url = url;
        this.cookieFile = cookieFile;
    }

    /**
     * Calls a method and returns its result, which may be JSON's null.
     *
     * @throws Problem.Refused if the node answers with an error
     * @throws Problem         if the outcome is unknown
     */
    public JsonNode call(final String method, final Object... parameters) {
        final HttpResponse<byte[]> response = send(method, parameters);
        final JsonNode answer;
        try {
            answer = JSON.readTree(response.body());
        } catch (final JacksonException notJson) {
            throw unexpected(method, response);
        }
        if (answer.hasNonNull("error")) {
            throw new Problem.Refused(answer.path("error").path("code").asString(""),
                "the node rejects " + method + ": " + answer.path("error").path("message").asString(""));
        }
        if (!answer.has("result")) {
            throw unexpected(method, response);
        }
        return answer.get("result");
    }

    /** Like {@link #call}, for what must exist. A node that has just replaced a block answers null. */
    public JsonNode require(final String method, final Object... parameters) {
        final JsonNode result = call(method, parameters);
        if (result.isNull()) {
            throw new Problem("the node has no response to " + method + " " + Arrays.toString(parameters));
        }
        return result;
    }

    private HttpResponse<byte[]> send(final String method, final Object... parameters) {
        try {
            final HttpRequest.Builder request = HttpRequest.newBuilder(url).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(
                    JSON.writeValueAsBytes(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", parameters))));
            if (cookieFile != null) {
                request.header("Authorization", "Basic " +
                    Base64.getEncoder().encodeToString(Files.readString(cookieFile).strip().getBytes(StandardCharsets.UTF_8)));
            }
            return Deadline.of(TIMEOUT, () -> HTTP.send(request.build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX)));
        } catch (final IOException ex) {
            throw new Problem("the node does not respond: " + ex);
        }
    }

    private static Problem unexpected(final String method, final HttpResponse<?> response) {
        final String advice = switch (response.statusCode()) {
            case 401, 403, 404 -> ": check url and cookie_file";
            case 429 -> ": its provider limits the rate of requests";
            default -> "";
        };
        return new Problem("the node responds to " + method + " with status " + response.statusCode() + " and no result" +
            advice);
    }
}
