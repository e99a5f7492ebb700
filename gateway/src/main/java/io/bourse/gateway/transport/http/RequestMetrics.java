package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.ErrorCode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Metrics of the duration and the outcome of requests. By default nothing collects them. */
public final class RequestMetrics {
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(5), Duration.ofMillis(10), Duration.ofMillis(20),
        Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(5)};

    private RequestMetrics() {
    }

    /**
     * A request got its response.
     *
     * @param method  of its route, as {@code path}; both are empty if no route matches, which bounds the number of metrics
     * @param startNs of {@link System#nanoTime()}
     */
    public static void onResponse(final String method, final String path, final int status, final long startNs) {
        Timer.builder("bourse.http.requests").description("Time from the last byte of a request to its response")
            .tags("method", method, "path", path, "status", Integer.toString(status))
            .serviceLevelObjectives(BUCKETS).register(Metrics.globalRegistry)
            .record(System.nanoTime() - startNs, TimeUnit.NANOSECONDS);
    }

    /** A request was refused or failed. */
    public static void refused(final ErrorCode code) {
        Counter.builder("bourse.http.refusals").description("REST requests that were rejected or failed, also by a limit")
            .tag("code", code.name()).register(Metrics.globalRegistry).increment();
    }
}
