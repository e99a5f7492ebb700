package io.bourse.gateway;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.StoredOrders;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/**
 * Metrics of the connection to the cluster, of the stores and of their projections. A scrape must not wait for a store, so it
 * gets the newest sample. The gauges end when the objects that they measure are garbage-collected.
 */
final class GatewayMetrics implements AutoCloseable {
    private static final long SAMPLE_INTERVAL_MS = 1_000;
    /** A store that has not responded within this time counts as down until it does. */
    private static final long RESPONSE_MS_MAX = 1_000;

    private final ScheduledExecutorService sampler =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("gateway-metrics").factory());
    private final ClusterRequests cluster;
    private final Registry registry;
    private final Freshness events;
    private final List<Store> stores;
    private volatile long membersEventSequence;

    GatewayMetrics(
        final ClusterRequests cluster, final Registry registry, final Freshness events, final MarketDataView marketData,
        final StoredOrders orders) {
        this.cluster = cluster;
        this.registry = registry;
        this.events = events;
        Gauge.builder("bourse.gateway.connected", cluster, it -> it.isConnected() ? 1 : 0)
            .description("1 while the gateway has a session with the leader").register(Metrics.globalRegistry);
        Gauge.builder("bourse.gateway.ring.usage", cluster, ClusterRequests::ringUsage)
            .description("Used share of the ring buffer of unsent requests, 0 to 1").register(Metrics.globalRegistry);
        Gauge.builder("bourse.gateway.pending.usage", cluster, ClusterRequests::pendingUsage)
            .description("Unanswered requests as a share of their limit, 0 to 1").register(Metrics.globalRegistry);
        eventSequence("members", this, it -> it.membersEventSequence);
        stores = List.of(new Store("redis", "market-data", marketData::appliedEventSequence),
            new Store("postgres", "persistence", orders::appliedEventSequence));
        sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }

    /** Alerts subtract the sequences from each other, so all are of one moment. */
    private void sample() {
        if (Metrics.globalRegistry.getRegistries().isEmpty()) {
            return;
        }
        CompletableFuture.allOf(stores.stream().map(Store::ask).toArray(CompletableFuture[]::new)).exceptionally(down -> null)
            .completeOnTimeout(null, RESPONSE_MS_MAX, TimeUnit.MILLISECONDS).join();
        membersEventSequence = events.eventSequence();
        stores.forEach(Store::publish);
    }

    private static <T> void eventSequence(final String source, final T of, final ToDoubleFunction<T> value) {
        Gauge.builder("bourse.event.sequence", of, value).tag("source", source)
            .description("Sequence number of the newest event of a source").register(Metrics.globalRegistry);
    }

    private record Sample(double eventSequence, int up, int undone) {
        static final Sample DOWN = new Sample(Double.NaN, 0, 0);
    }

    private final class Store {
        private final LongSupplier appliedEventSequence;
        private CompletableFuture<Sample> response = CompletableFuture.completedFuture(Sample.DOWN);
        private volatile Sample newest = Sample.DOWN;

        Store(final String name, final String source, final LongSupplier appliedEventSequence) {
            this.appliedEventSequence = appliedEventSequence;
            eventSequence(source, this, it -> it.newest.eventSequence);
            Gauge.builder("bourse.store.up", this, it -> it.newest.up).tag("store", name)
                .description("1 while the gateway can read a store").register(Metrics.globalRegistry);
            Gauge.builder("bourse.event.undone", this, it -> it.newest.undone).tag("source", source)
                .description("1 if a restore has undone the newest event of a source").register(Metrics.globalRegistry);
        }

        CompletableFuture<Sample> ask() {
            if (response.isDone()) {
                response = CompletableFuture.supplyAsync(this::read, Thread::startVirtualThread);
            }
            return response;
        }

        void publish() {
            newest = response.exceptionally(down -> Sample.DOWN).getNow(Sample.DOWN);
        }

        private Sample read() {
            final long applied = appliedEventSequence.getAsLong();
            return new Sample(applied, 1, cluster.isConnected() && registry.wasUndone(applied) ? 1 : 0);
        }
    }
}
