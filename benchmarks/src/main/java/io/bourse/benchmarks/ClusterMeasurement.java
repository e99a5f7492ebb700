package io.bourse.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.bourse.tools.load.LoadGenerator;
import io.bourse.tools.load.LoadResult;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The measurements of one start of a subject. A figure that a subject does not have is absent. */
final class ClusterMeasurement {
    private static final int QUIET_RATE = 100;
    private static final int SLOW_RATE = 1_000;
    private static final int FAST_RATE = 10_000;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long COLD_NS = 10 * SECOND_NS;
    /** A sustained load looks at the consumers after each such step, and waits while they are more than one step behind. */
    private static final long STEP_NS = SECOND_NS / 5;
    private static final long CATCH_UP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    private final Map<String, Double> cpuUsByRole = new LinkedHashMap<>();
    private final ClusterSubject subject;
    private final LoadGenerator load;
    private final int window;
    private final long durationNs;
    private double coldP50Us;

    ClusterMeasurement(final ClusterSubject subject, final LoadGenerator load, final int window, final long durationNs) {
        this.subject = subject;
        this.load = load;
        this.window = window;
        this.durationNs = durationNs;
    }

    /** What has been measured, without the clients and their buffers. */
    Results results() {
        return new Results(figures, cpuUsByRole);
    }

    /** To be called first. */
    void cold() {
        coldP50Us = load.atRate(SLOW_RATE, COLD_NS).percentileUs(50);
    }

    /** The members are faster than PostgreSQL. Short steps keep the backlog small. */
    void warmUp(final long lengthNs) throws IOException {
        final long endNs = System.nanoTime() + lengthNs;
        while (System.nanoTime() - endNs < 0) {
            load.withWindow(window, SECOND_NS);
            awaitStored();
        }
    }

    void highest(final ClusterProcesses processes) throws IOException {
        final Map<String, Long> before = processes.cpuUs();
        final LoadResult result = load.withWindow(window, durationNs);
        final long endNs = System.nanoTime();
        awaitStored();
        figures.put(Figure.STORED_RATE, result.answered() / (result.seconds() + (System.nanoTime() - endNs) / 1e9));
        processes.cpuUs().forEach((role, us) ->
            cpuUsByRole.put(role, (double) (us - before.getOrDefault(role, 0L)) / result.answered()));
        figures.put(Figure.CPU, cpuUsByRole.values().stream().mapToDouble(Double::doubleValue).sum());
        figures.put(Figure.RATE, result.rate());
        figures.put(Figure.RATE_P50, result.percentileUs(50));
        figures.put(Figure.RATE_P99, result.percentileUs(99));
    }

    void latencies() throws IOException {
        final LoadResult slow = load.atRate(SLOW_RATE, durationNs);
        figures.put(Figure.P50, slow.percentileUs(50));
        figures.put(Figure.P99, slow.percentileUs(99));
        figures.put(Figure.P999, slow.percentileUs(99.9));
        if (coldP50Us > 0) {
            figures.put(Figure.COLD_P50, coldP50Us / slow.percentileUs(50));
        }
        final MachineCounts before = MachineCounts.read();
        final LoadResult quiet = load.atRate(QUIET_RATE, durationNs);
        final MachineCounts after = MachineCounts.read();
        figures.put(Figure.QUIET_P50, quiet.percentileUs(50));
        figures.put(Figure.FLUSHES, (double) (after.diskFlushes() - before.diskFlushes()) / quiet.answered());
        figures.put(Figure.SWITCHES, (after.contextSwitches() - before.contextSwitches()) / quiet.seconds());
        final LoadResult fast = load.atRate(FAST_RATE, durationNs);
        // Otherwise the latencies are those of a growing queue.
        if (fast.isRateReached()) {
            figures.put(Figure.FAST_P50, fast.percentileUs(50));
            figures.put(Figure.FAST_P99, fast.percentileUs(99));
        }
    }

    /** Sends at the highest rate at which the consumers keep up. */
    void sustained(final long lengthNs) throws IOException {
        final Deque<Step> unstored = new ArrayDeque<>();
        final long startNs = System.nanoTime();
        long answered = 0;
        long lagNsMax = 0;
        while (System.nanoTime() - startNs < lengthNs) {
            final long stepNs = System.nanoTime();
            if (unstored.size() < 2) {
                answered += load.withWindow(window, STEP_NS).answered();
            } else {
                pause();
            }
            final JsonNode health = health();
            if (unstored.size() < 2) {
                unstored.add(new Step(stepNs, health.path("event_sequence").asLong()));
            }
            lagNsMax = Math.max(lagNsMax, System.nanoTime() - unstored.getFirst().beganNs);
            unstored.removeIf(step -> step.eventSequence <= storedSequence(health));
        }
        figures.put(Figure.SUSTAINED_RATE, answered * 1e9 / (System.nanoTime() - startNs));
        figures.put(Figure.SUSTAINED_LAG, lagNsMax / 1e6);
    }

    /** To be called after {@link #latencies}. */
    void signedRest(final LoadGenerator rest, final long warmUpNs) {
        rest.atRate(SLOW_RATE, warmUpNs);
        figures.put(Figure.SIGNED_REST, rest.atRate(QUIET_RATE, durationNs).percentileUs(50) / figures.get(Figure.QUIET_P50));
    }

    private void awaitStored() throws IOException {
        if (!subject.hasPersistence()) {
            return;
        }
        final long startNs = System.nanoTime();
        final long wanted = health().path("event_sequence").asLong();
        while (storedSequence(health()) < wanted) {
            if (System.nanoTime() - startNs > CATCH_UP_TIMEOUT_NS) {
                throw new BenchException("the consumers do not catch up");
            }
            pause();
        }
    }

    private void pause() {
        load.keepAlive();
        LockSupport.parkNanos(POLL_NS);
    }

    private static long storedSequence(final JsonNode health) {
        return Math.min(health.path("persistence").path("event_sequence").asLong(),
            health.path("market_data").path("event_sequence").asLong());
    }

    private static JsonNode health() throws IOException {
        try {
            return JSON.readTree(HTTP.send(HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + ClusterProcesses.HTTP_PORT + "/api/v1/health")).build(),
                HttpResponse.BodyHandlers.ofString()).body());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    /** @param cpuUsByRole processor time per message at the highest rate, in us */
    record Results(Map<Figure, Double> figures, Map<String, Double> cpuUsByRole) {
    }

    private record Step(long beganNs, long eventSequence) {
    }
}
