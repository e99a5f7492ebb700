package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.ErrorCode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Metrics of the duration and the outcome of requests. By default nothing collects them. */
public final class RequestMetrics {
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(5), Duration.ofMillis(10), Duration.ofMillis(20),
        Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(5)};

    private record Labels(String method, String path, int status) {
    }

    private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();

    /**
     * A request got its response.
     *
     * @param method  of its route, as {@code path}; both are empty if no route matches, which bounds the number of metrics
     * @param startNs of {@link System#nanoTime()}
     */
    public void onResponse(final String method, final String path, final int status, final long startNs) {
        timers.computeIfAbsent(new Labels(method, path, status), RequestMetrics::timer)
            .record(System.nanoTime() - startNs, TimeUnit.NANOSECONDS);
    }

    private static Timer timer(final Labels labels) {
        return Timer.builder("bourse.http.requests").description("Time from the last byte of a request to its response")
            .tags("method", labels.method, "path", labels.path, "status", Integer.toString(labels.status))
            .serviceLevelObjectives(BUCKETS).register(Metrics.globalRegistry);
    }

    /** A request was refused or failed. */
    public static void refused(final ErrorCode code) {
        Counter.builder("bourse.http.refusals").description("REST requests that were rejected or failed, also by a limit")
            .tag("code", code.name()).register(Metrics.globalRegistry).increment();
    }
}
