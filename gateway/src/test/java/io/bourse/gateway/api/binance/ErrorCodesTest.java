package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestErrors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeoutException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ErrorCodesTest {
    @Test
    void shouldReportAnUnknownOutcomeInTheWordsThatHummingbotLooksFor() {
        for (final Product product : Product.values()) {
            final HttpResponse response = ErrorCodes.response(RequestErrors.of(new TimeoutException()), false, product);
            final JsonNode body = Json.tree(new String(response.body(), StandardCharsets.UTF_8));

            assertEquals(List.of(503, -1007), List.of(response.status(), body.get("code").asInt()));
            assertTrue(body.get("msg").asString().contains("Unknown error, please check your request or try again later."));
        }
    }
}
