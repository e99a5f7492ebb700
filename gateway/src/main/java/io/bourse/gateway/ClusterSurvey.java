package io.bourse.gateway;

import io.bourse.client.ClusterOperator;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.gateway.transport.request.Json;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks all members and gateways for their state, for the operator's page. */
final class ClusterSurvey {
    /** Each survey opens a session with every member, so operators share its result for this time. */
    private static final long REUSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long HEALTH_TIMEOUT_S = 4;
    private static final long HEALTH_LENGTH_MAX = 4_096;

    private final ClusterAgent cluster;
    private final GatewayOptions options;
    private Map<String, Object> newest;
    private long newestNs;

    ClusterSurvey(final ClusterAgent cluster, final GatewayOptions options) {
        this.cluster = cluster;
        this.options = options;
    }

    /** Blocks for some seconds if a member or gateway does not respond. */
    synchronized Map<String, Object> read() {
        if (newest == null || System.nanoTime() - newestNs > REUSE_NS) {
            final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            try {
                newest = ask(http);
                newestNs = System.nanoTime();
            } finally {
                http.shutdownNow();
            }
        }
        return newest;
    }

    private Map<String, Object> ask(final HttpClient http) {
        final List<CompletableFuture<Object>> gateways = options.gatewayUrls().stream().map(url -> health(http, url)).toList();
        final List<Map<String, Object>> members = cluster.members().stream().map(member -> Json.object(
            "member", member.memberId(), "host", options.endpoints().host(member.memberId()),
            "event_position", member.isWell() ? member.eventPosition() : null, "failure", member.failure())).toList();
        final Optional<ClusterOperator.Leader> leader = cluster.leader();
        return Json.object("members", members, "leader", leader.map(ClusterOperator.Leader::memberId).orElse(null),
            "term", leader.map(ClusterOperator.Leader::leadershipTermId).orElse(null),
            "gateways", gateways.stream().map(CompletableFuture::join).toList());
    }

    /** The health is null if the gateway does not respond with one. */
    private static CompletableFuture<Object> health(final HttpClient http, final URI url) {
        final HttpRequest request = HttpRequest.newBuilder(url.resolve("/api/v1/health")).build();
        return http.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), HEALTH_LENGTH_MAX))
            .thenApply(response -> Json.tree(response.body())).orTimeout(HEALTH_TIMEOUT_S, TimeUnit.SECONDS)
            .handle((health, failure) -> Json.object("url", url.toString(), "health", health));
    }
}
