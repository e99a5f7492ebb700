package io.bourse.benchmarks.failover;

import io.bourse.client.rest.RestClient;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Knows which gateways were ready at the last check, as a load balancer in front of them would. */
final class LoadBalancer implements AutoCloseable {
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final ScheduledExecutorService checks =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    private final List<String> urls;
    private volatile List<String> readyUrls;

    LoadBalancer(final List<String> urls) {
        this.urls = urls;
        readyUrls = urls;
        checks.scheduleWithFixedDelay(this::check, 0, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    static boolean isReady(final String url) {
        try {
            return RestClient.anonymous(url).get("/api/v1/ready").isOk();
        } catch (final UncheckedIOException isDown) {
            return false;
        }
    }

    /** The gateway for the request with this number. */
    String url(final long number) {
        final List<String> ready = readyUrls;
        return ready.get((int) (number % ready.size()));
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }

    /** No gateway is ready during an election, so the last choice stays. */
    private void check() {
        final List<String> ready = urls.stream().filter(LoadBalancer::isReady).toList();
        if (!ready.isEmpty()) {
            readyUrls = ready;
        }
    }
}
