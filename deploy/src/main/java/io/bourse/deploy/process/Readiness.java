package io.bourse.deploy.process;

import io.bourse.deploy.process.HealthCheck.Health;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.OptionalLong;

/**
 * Decides when one start is complete. A gateway tolerates a consumer that lags by a few seconds, so it may serve while a consumer
 * is still starting, and stop serving a moment later. The consumers must therefore also reach the newest event that the gateways
 * knew when they first served. Later events do not count, because a busy exchange always has some that are not stored yet.
 */
public final class Readiness {
    static final List<String> CONSUMERS = List.of("persistence", "market_data");

    private OptionalLong targetSequence = OptionalLong.empty();

    /** Asks each gateway once. */
    public boolean isReachedAt(final List<String> httpUrls) {
        return isReachedBy(httpUrls.stream().map(HealthCheck::of).toList());
    }

    /** @param gateways the current response of each gateway */
    public boolean isReachedBy(final List<Health> gateways) {
        if (!gateways.stream().allMatch(Health::isServing)) {
            return false;
        }
        final List<JsonNode> responses = gateways.stream().map(Health::json).toList();
        if (targetSequence.isEmpty()) {
            targetSequence = responses.stream().mapToLong(Readiness::eventSequence).max();
        }
        return responses.stream().flatMap(response -> CONSUMERS.stream().map(response::path))
            .allMatch(consumer -> eventSequence(consumer) >= targetSequence.orElseThrow());
    }

    private static long eventSequence(final JsonNode part) {
        return part.path("event_sequence").asLong();
    }
}
