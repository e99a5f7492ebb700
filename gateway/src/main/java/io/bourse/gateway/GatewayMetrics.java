package io.bourse.gateway;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.core.Freshness;
import io.bourse.gateway.users.Registry;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.persistence.query.History;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;

import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Metrics of the connection to the cluster and of the progress of the projections. Each reading queries Redis and PostgreSQL.
 */
final class GatewayMetrics {
    private GatewayMetrics() {
    }

    /** Registers the gauges. They end when the objects that they measure are garbage-collected. */
    static void register(
        final ClusterRequests cluster, final Registry registry, final Freshness events, final MarketDataReader marketData,
        final History history) {
        Gauge.builder("bourse.gateway.connected", cluster, it -> it.isConnected() ? 1 : 0)
            .description("1 while the gateway has a session with the leader").register(Metrics.globalRegistry);
        Gauge.builder("bourse.gateway.ring.usage", cluster, ClusterRequests::ringUsage)
            .description("Used share of the ring buffer of unsent requests, 0 to 1").register(Metrics.globalRegistry);
        Gauge.builder("bourse.gateway.pending.usage", cluster, ClusterRequests::pendingUsage)
            .description("Unanswered requests as a share of their limit, 0 to 1").register(Metrics.globalRegistry);
        eventSequence("members", events, Freshness::eventSequence);
        eventSequence("market-data", marketData, MarketDataReader::appliedEventSequence);
        eventSequence("persistence", history, History::appliedEventSequence);
        undone("market-data", marketData, it -> cluster.isConnected() && registry.wasUndone(it.appliedEventSequence()));
        undone("persistence", history, it -> cluster.isConnected() && registry.wasUndone(it.appliedEventSequence()));
    }

    private static <T> void undone(final String source, final T of, final Predicate<T> isUndone) {
        Gauge.builder("bourse.event.undone", of, it -> isUndone.test(it) ? 1 : 0).tag("source", source)
            .description("1 if a restore has undone the newest event of a source").register(Metrics.globalRegistry);
    }

    private static <T> void eventSequence(final String source, final T of, final ToDoubleFunction<T> value) {
        Gauge.builder("bourse.event.sequence", of, value).tag("source", source)
            .description("Sequence number of the newest event of a source").register(Metrics.globalRegistry);
    }
}
