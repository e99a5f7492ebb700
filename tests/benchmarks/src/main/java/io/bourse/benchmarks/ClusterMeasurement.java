package io.bourse.benchmarks;

import io.bourse.benchmarks.ProcessorTime.PerMessage;
import io.bourse.load.ExchangeAddress;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.load.LoadResult;
import org.HdrHistogram.Histogram;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/** The measurements of one start of a subject. A figure that a subject does not have is absent. */
final class ClusterMeasurement {
    private static final int QUIET_RATE = 100;
    private static final int SLOW_RATE = 1_000;
    private static final int FAST_RATE = 10_000;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long COLD_NS = 10 * SECOND_NS;
    private static final long WARM_UP_WINDOW_NS = 10 * SECOND_NS;
    /** The rate is steady when so many windows in a row have not exceeded the best one by this factor. */
    private static final int STEADY_WINDOWS = 2;
    private static final double STEADY_GAIN = 1.05;
    private static final double SUSTAINED_SHARE = 0.8;
    /** A sustained load looks at the consumers after each such step. */
    private static final long STEP_NS = SECOND_NS / 5;
    private static final long CATCH_UP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    private final Map<String, PerMessage> cpuByRole = new LinkedHashMap<>();
    private final RunningSubject running;
    private final ClusterSubject subject;
    private final ClusterProcesses processes;
    private final LoadGenerator load;
    private final int window;
    private final long durationNs;
    private double coldP50Us;
    private Histogram latencyNs;

    ClusterMeasurement(final RunningSubject running, final ClusterProcesses processes, final LoadGenerator load, final int window,
        final long durationNs) {
        this.running = running;
        subject = running.subject();
        this.processes = processes;
        this.load = load;
        this.window = window;
        this.durationNs = durationNs;
    }

    /** What has been measured, without the clients and their buffers. */
    Results results() {
        return new Results(new EnumMap<>(figures), new LinkedHashMap<>(cpuByRole), latencyNs);
    }

    /** To be called first. */
    void cold() {
        coldP50Us = load.atRate(SLOW_RATE, COLD_NS).percentileUs(50);
    }

    /** Sends at the highest rate until that has stopped rising. */
    void warmUp(final long lengthNsMax) {
        final long startNs = System.nanoTime();
        double bestRate = 0;
        int steadyCount = 0;
        long leftNs = lengthNsMax;
        while (leftNs > 0 && steadyCount < STEADY_WINDOWS) {
            final double rate = rateInSteps(Math.min(WARM_UP_WINDOW_NS, leftNs));
            steadyCount = rate > bestRate * STEADY_GAIN ? 0 : steadyCount + 1;
            bestRate = Math.max(bestRate, rate);
            leftNs = lengthNsMax - (System.nanoTime() - startNs);
        }
        figures.put(Figure.WARM_UP, (System.nanoTime() - startNs) / 1e9);
    }

    void highest() throws IOException {
        settle();
        final long bytesBefore = subject.hasPersistence() ? databaseBytes(ExchangeAddress.of(processes.data())) : 0;
        final long eventBytesBefore = subject.hasGateway() ? running.eventBytes() : 0;
        final Map<String, ProcessorTime> before = processes.processorTimes();
        final Usage usage = usage();
        final LoadResult result = load.withWindow(window, durationNs);
        final long endNs = System.nanoTime();
        awaitStored();
        figures.put(Figure.STORED_RATE, result.answered() / (result.seconds() + (System.nanoTime() - endNs) / 1e9));
        figures.put(Figure.RATE_IDLE, usage().idlePercentSince(usage));
        processes.processorTimes().forEach((role, time) -> cpuByRole.put(role, time.since(before.get(role), result.answered())));
        if (subject.hasPersistence()) {
            final double addedBytes = databaseBytes(ExchangeAddress.of(processes.data())) - bytesBefore;
            figures.put(Figure.STORED_BYTES, addedBytes / result.answered());
        }
        if (subject.hasGateway()) {
            figures.put(Figure.EVENT_BYTES, (double) (running.eventBytes() - eventBytesBefore) / result.answered());
        }
        final double cpuUs = cpuByRole.values().stream().mapToDouble(PerMessage::totalUs).sum();
        figures.put(Figure.CPU_WITH_LOAD, cpuUs);
        figures.put(Figure.CPU, cpuUs - cpuByRole.get(ClusterProcesses.LOAD_GENERATOR).totalUs());
        figures.put(Figure.REJECTED, 100.0 * (result.answered() - result.accepted()) / result.answered());
        figures.put(Figure.RATE, result.rate());
        figures.put(Figure.RATE_P50, result.percentileUs(50));
        figures.put(Figure.RATE_P99, result.percentileUs(99));
    }

    /** Measures the latency at 1,000 messages per second. */
    void latency() throws IOException {
        settle();
        final Usage before = usage();
        final LoadResult slow = load.atRate(SLOW_RATE, durationNs);
        figures.put(Figure.IDLE, usage().idlePercentSince(before));
        final List<Double> p99sUs = slow.windowsNs().stream().map(each -> each.getValueAtPercentile(99) / 1e3).sorted().toList();
        latencyNs = slow.latencyNs();
        figures.put(Figure.WINDOW_P99, p99sUs.get(p99sUs.size() / 2));
        figures.put(Figure.WORST_P99, p99sUs.getLast());
        figures.put(Figure.P50, slow.percentileUs(50));
        figures.put(Figure.P99, slow.percentileUs(99));
        figures.put(Figure.P999, slow.percentileUs(99.9));
        if (coldP50Us > 0) {
            figures.put(Figure.COLD_P50, coldP50Us / slow.percentileUs(50));
        }
    }

    void quietLatency() throws IOException {
        settle();
        final Usage usage = usage();
        final MachineCounts before = MachineCounts.read();
        final LoadResult quiet = load.atRate(QUIET_RATE, durationNs);
        final MachineCounts after = MachineCounts.read();
        figures.put(Figure.QUIET_P50, quiet.percentileUs(50));
        figures.put(Figure.FLUSHES, (double) (after.diskFlushes() - before.diskFlushes()) / quiet.answered());
        figures.put(Figure.SWITCHES, (after.contextSwitches() - before.contextSwitches()) / quiet.seconds());
        figures.put(Figure.QUIET_IDLE, usage().idlePercentSince(usage));
    }

    void fastLatency() throws IOException {
        final Usage before = usage();
        final LoadResult fast = load.atRate(FAST_RATE, durationNs);
        figures.put(Figure.FAST_IDLE, usage().idlePercentSince(before));
        // Otherwise the latencies are those of a growing queue.
        if (fast.isRateReached()) {
            figures.put(Figure.FAST_P50, fast.percentileUs(50));
            figures.put(Figure.FAST_P99, fast.percentileUs(99));
        }
    }

    /** Sends at the highest rate while both consumers are stopped, and then lets each catch up alone. */
    void backlog() throws IOException {
        settle();
        final LoadResult made;
        processes.signal("persistence", "STOP");
        processes.signal("market-data", "STOP");
        try {
            made = load.withWindow(window, durationNs);
            awaitDisk();
            figures.put(Figure.BACKLOG_RATE, made.rate());
            catchUp("market-data", made, Figure.MARKET_DATA_RATE, Figure.MARKET_DATA_IDLE);
            catchUp("persistence", made, Figure.PERSISTENCE_RATE, Figure.PERSISTENCE_IDLE);
        } finally {
            processes.signal("persistence", "CONT");
            processes.signal("market-data", "CONT");
        }
        figures.put(Figure.BACKLOG_RATIO,
            Math.min(figures.get(Figure.MARKET_DATA_RATE), figures.get(Figure.PERSISTENCE_RATE)) / made.rate());
    }

    /** The first quarter is not timed, because a consumer that was stopped has to connect again. */
    private void catchUp(final String consumer, final LoadResult made, final Figure rate, final Figure idle) throws IOException {
        final ToLongFunction<JsonNode> sequence =
            health -> health.path(consumer.replace('-', '_')).path("event_sequence").asLong();
        final long first = sequence.applyAsLong(processes.health());
        final long last = newestSequence();
        processes.signal(consumer, "CONT");
        final long timedFrom = awaitSequence(sequence, first + (last - first) / 4);
        final Usage before = usage();
        awaitSequence(sequence, last);
        final Usage after = usage();
        final double timedShare = (double) (last - Math.min(last, timedFrom)) / (last - first);
        figures.put(rate, timedShare * made.answered() * SECOND_NS / (after.timeNs - before.timeNs));
        figures.put(idle, after.idlePercentSince(before));
    }

    private Usage usage() {
        final long nowNs = System.nanoTime();
        return new Usage(nowNs, processes.processorTimes().values().stream().mapToLong(ProcessorTime::totalUs).sum());
    }

    /** Sends at 80 % of the highest stored rate, however far the consumers fall behind. */
    void sustained(final long lengthNs) throws IOException {
        settle();
        final double perNs = SUSTAINED_SHARE * figures.get(Figure.STORED_RATE) / SECOND_NS;
        final Deque<Step> unstored = new ArrayDeque<>();
        final Usage before = usage();
        final long startNs = System.nanoTime();
        long answered = 0;
        long lagNsMax = 0;
        while (System.nanoTime() - startNs < lengthNs) {
            final long stepNs = System.nanoTime();
            // A step makes up for the time between steps, at no more than the highest rate.
            final double dueCount = Math.min(perNs * (stepNs + STEP_NS - startNs) - answered, perNs * STEP_NS / SUSTAINED_SHARE);
            answered += load.atRate((int) (dueCount * SECOND_NS / STEP_NS), STEP_NS).answered();
            final JsonNode health = processes.health();
            unstored.add(new Step(stepNs, health.path("event_sequence").asLong()));
            lagNsMax = Math.max(lagNsMax, System.nanoTime() - unstored.getFirst().beganNs);
            unstored.removeIf(step -> step.eventSequence <= storedSequence(health));
        }
        figures.put(Figure.SUSTAINED_RATE, answered * 1e9 / (System.nanoTime() - startNs));
        figures.put(Figure.SUSTAINED_IDLE, usage().idlePercentSince(before));
        figures.put(Figure.SUSTAINED_LAG, lagNsMax / 1e6);
    }

    /** The members are faster than PostgreSQL. Short steps keep the backlog small. */
    private double rateInSteps(final long lengthNs) {
        final long startNs = System.nanoTime();
        long answered = 0;
        while (System.nanoTime() - startNs < lengthNs) {
            answered += load.withWindow(window, SECOND_NS).answered();
            awaitStored();
        }
        return answered * 1e9 / (System.nanoTime() - startNs);
    }

    /** Waits for the stores, the snapshots and the page cache, so that a phase pays only for its own work. */
    void settle() throws IOException {
        awaitStored();
        awaitDisk();
    }

    private void awaitDisk() throws IOException {
        final long startNs = System.nanoTime();
        final Process sync = new ProcessBuilder("sync").start();
        while (sync.isAlive() || processes.isWritingSnapshot()) {
            if (System.nanoTime() - startNs > CATCH_UP_TIMEOUT_NS) {
                throw new BenchException("the disk or a snapshot does not finish");
            }
            pause();
        }
    }

    private void awaitStored() {
        if (subject.hasPersistence()) {
            awaitSequence(ClusterMeasurement::storedSequence, newestSequence());
        }
    }

    private long newestSequence() {
        return processes.health().path("event_sequence").asLong();
    }

    /** Returns the first value of a sequence that is at least the wanted one. */
    private long awaitSequence(final ToLongFunction<JsonNode> sequence, final long wanted) {
        final long startNs = System.nanoTime();
        long reached = sequence.applyAsLong(processes.health());
        while (reached < wanted) {
            if (System.nanoTime() - startNs > CATCH_UP_TIMEOUT_NS) {
                throw new BenchException("the consumers do not catch up");
            }
            pause();
            reached = sequence.applyAsLong(processes.health());
        }
        return reached;
    }

    private void pause() {
        load.keepAlive();
        LockSupport.parkNanos(POLL_NS);
    }

    private static long storedSequence(final JsonNode health) {
        return Math.min(health.path("persistence").path("event_sequence").asLong(),
            health.path("market_data").path("event_sequence").asLong());
    }

    /** The processor time is that at the highest rate, and the latency that at 1,000 messages per second. */
    record Results(Map<Figure, Double> figures, Map<String, PerMessage> cpuByRole, Histogram latencyNs) {
    }

    /** The time of the subject's processes and the load. Linux's own idle time is sampled, and errs under a periodic load. */
    private record Usage(long timeNs, long usedUs) {
        double idlePercentSince(final Usage before) {
            final double offeredUs = (timeNs - before.timeNs) / 1e3 * Runtime.getRuntime().availableProcessors();
            return 100 * Math.max(0, 1 - (usedUs - before.usedUs) / offeredUs);
        }
    }

    private record Step(long beganNs, long eventSequence) {
    }

    /** The size of the tables and indexes in PostgreSQL, in bytes. */
    private static long databaseBytes(final ExchangeAddress exchange) throws IOException {
        try (Connection connection = exchange.connectToPostgres();
            ResultSet size = connection.createStatement().executeQuery("select pg_database_size(current_database())")) {
            size.next();
            return size.getLong(1);
        } catch (final SQLException e) {
            throw new LoadException("PostgreSQL does not respond: " + e.getMessage(), e);
        }
    }
}
