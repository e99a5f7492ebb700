package io.bourse.system;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.status.StatusCommand;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.List;

/** What {@code ./bourse status --json} shows. It is read in this process, because a JVM per look would fill a core. */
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

    /** The value of a field for each member; empty where it is missing. */
    static List<String> members(final ExchangeProcess exchange, final String field) {
        return status(exchange).path("members").valueStream().map(member -> member.path(field).asString("")).toList();
    }

    private static JsonNode status(final ExchangeProcess exchange) {
        return StatusCommand.collect(DataFolder.at(exchange.data()));
    }
}
