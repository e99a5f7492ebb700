package io.bourse.system;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.client.rest.RestClient;

import java.time.Duration;

/** Reads the output of {@code ./bourse cluster status --json}. */
final class ClusterStatus {
    private ClusterStatus() {
    }

    /** Name of the leader, such as {@code member-0}. Waits until there is one. */
    static String leader(final ExchangeProcess exchange) {
        final int[] leader = {-1};
        Await.until("a leader in the status", Duration.ofSeconds(30), () -> {
            leader[0] = status(exchange).path("leader").asInt(-1);
            return leader[0] >= 0;
        });
        return "member-" + leader[0];
    }

    private static JsonNode status(final ExchangeProcess exchange) throws JsonProcessingException {
        return RestClient.JSON.readTree(exchange.command("status", "--json").output());
    }
}
