package io.bourse.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests.InstrumentDefinition;
import io.bourse.client.cluster.OperatorRequests.PriceBand;
import io.bourse.config.ClusterKey;
import io.bourse.deploy.load.BinaryLoadClient;
import io.bourse.deploy.load.ClusterLoadClient;
import io.bourse.deploy.load.LoadAccounts;
import io.bourse.deploy.load.LoadClient;
import io.bourse.deploy.load.LoadException;
import io.bourse.deploy.load.LoadGenerator;
import io.bourse.deploy.load.LoadResult;
import io.bourse.deploy.load.OrderMix;
import io.bourse.schema.InstrumentState;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/** {@code ./bourse bench cluster}: compares the exchange with a bare Aeron Cluster. */
@Command(
    name = "cluster", mixinStandardHelpOptions = true,
    description = "Measures the exchange and a bare Aeron Cluster alternately, with the same settings: maximum rate, latency, " +
        "CPU time. Run it on an idle machine.")
final class ClusterCommand implements Callable<Integer> {
    private static final int SETUP_GATEWAY_ID = 901;
    private static final int LOAD_GATEWAY_ID = 902;
    private static final String SYMBOL = "LOADBASE_QUOTE";
    private static final int ACCOUNTS = 100;
    private static final long MIDDLE_TICKS = 10_000;
    private static final int SLOW_RATE = 1_000;
    private static final int FAST_RATE = 10_000;
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long CATCH_UP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(names = "--runs", paramLabel = "N", defaultValue = "5",
        description = "Runs per subject; medians are reported. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "10",
        description = "Duration of each measurement. Default: ${DEFAULT-VALUE}")
    private int seconds;

    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "30",
        description = "Seconds of unmeasured warm-up at the maximum rate. Default: ${DEFAULT-VALUE}")
    private int warmUpSeconds;

    @Option(names = "--window", paramLabel = "N", defaultValue = "512",
        description = "Messages in flight at the maximum rate. Default: ${DEFAULT-VALUE}")
    private int window;

    @Option(names = "--durability", paramLabel = "power|process", defaultValue = "process",
        description = "Durability mode of all members. Default: ${DEFAULT-VALUE}")
    private String durability;

    @Option(names = "--subjects", split = ",", paramLabel = "NAME", defaultValue = "echo,members,everything,binary",
        description = "What to measure; live is everything but persistence. Default: ${DEFAULT-VALUE}")
    private List<ClusterSubject> subjects;

    @Option(names = "--json", description = "Print one JSON object on standard output, progress on standard error.")
    private boolean isJson;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        final PrintWriter progress = isJson ? spec.commandLine().getErr() : out;
        final Map<ClusterSubject, List<ClusterMeasurement>> all = new EnumMap<>(ClusterSubject.class);
        for (int run = 1; run <= runs; run++) {
            for (final ClusterSubject subject : subjects) {
                final ClusterMeasurement measured = measureWithRetry(subject, progress);
                all.computeIfAbsent(subject, key -> new ArrayList<>()).add(measured);
                progress.printf("run %d of %d: %-10s %,8.0f messages/s%n", run, runs, subject.text(), measured.highest().rate());
                progress.flush();
            }
        }
        if (isJson) {
            final ObjectNode report = JSON.createObjectNode();
            all.forEach((subject, list) -> report.set(subject.text(), json(list)));
            out.println(report);
        } else {
            new ClusterReport(all).print(out);
        }
        out.flush();
        return 0;
    }

    /** The median of one figure over all runs; of two runs, the higher value. */
    static double median(final List<ClusterMeasurement> runs, final ToDoubleFunction<ClusterMeasurement> figure) {
        final List<Double> sorted = runs.stream().map(figure::applyAsDouble).sorted(Comparator.naturalOrder()).toList();
        return sorted.get(sorted.size() / 2);
    }

    private static ObjectNode json(final List<ClusterMeasurement> runs) {
        return JSON.createObjectNode()
            .put("messagesPerSecond", Math.round(median(runs, run -> run.highest().rate())))
            .put("p50Us", Math.round(median(runs, run -> run.slow().percentileUs(50))))
            .put("p99Us", Math.round(median(runs, run -> run.slow().percentileUs(99))))
            .put("cpuUsPerMessage", Math.round(10 * median(runs, ClusterMeasurement::totalCpuUs)) / 10.0);
    }

    /** One stall of the machine must not discard half an hour of results. */
    private ClusterMeasurement measureWithRetry(final ClusterSubject subject, final PrintWriter progress) {
        try {
            return measure(subject);
        } catch (final LoadException e) {
            progress.println(subject.text() + " failed and is repeated once: " + e.getMessage());
            progress.flush();
            return measure(subject);
        }
    }

    private ClusterMeasurement measure(final ClusterSubject subject) {
        try (ClusterProcesses processes = ClusterProcesses.start(subject, durability);
            AeronConnection aeron = AeronConnection.connect(null, processes.endpoints())) {
            final ClusterKey key = ClusterKey.readOrCreate(processes.keyFile());
            final Market market = subject == ClusterSubject.ECHO ? Market.NONE : openMarket(processes, aeron, key);
            try (LoadClient client =
                subject == ClusterSubject.BINARY ? BinaryLoadClient.open(processes.data(), SYMBOL, ACCOUNTS) :
                new ClusterLoadClient(aeron, processes.endpoints(), LOAD_GATEWAY_ID,
                    key.principal("gw-" + LOAD_GATEWAY_ID), market.instrumentId(), market.accountIds())) {
                return measure(subject, processes, new LoadGenerator(
                    client, new OrderMix(50, 10, ACCOUNTS, MIDDLE_TICKS, 1, subject.ordinal())));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClusterMeasurement measure(
        final ClusterSubject subject, final ClusterProcesses processes, final LoadGenerator load) throws IOException {
        final long durationNs = TimeUnit.SECONDS.toNanos(seconds);
        // The members are faster than PostgreSQL. Short steps keep the backlog of the warm-up small.
        final long warmNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUpSeconds);
        while (System.nanoTime() - warmNs < 0) {
            load.withWindow(window, TimeUnit.SECONDS.toNanos(1));
            awaitPersistence(subject, load);
        }
        final Map<String, Long> before = processes.cpuUs();
        final LoadResult highest = load.withWindow(window, durationNs);
        final double catchUpSeconds = awaitPersistence(subject, load);
        final Map<String, Long> after = processes.cpuUs();
        final Map<String, Double> cpu = new LinkedHashMap<>();
        after.forEach((role, us) -> cpu.put(role, (double) (us - before.getOrDefault(role, 0L)) / highest.answered()));
        return new ClusterMeasurement(
            highest, load.atRate(SLOW_RATE, durationNs), load.atRate(FAST_RATE, durationNs), cpu, catchUpSeconds);
    }

    /** Waits until persistence has stored all events and returns the time this took, in seconds. */
    private static double awaitPersistence(final ClusterSubject subject, final LoadGenerator load) throws IOException {
        if (!subject.hasPersistence()) {
            return 0;
        }
        final long startNs = System.nanoTime();
        final long wanted = health().path("event_sequence").asLong();
        while (health().path("persistence").path("event_sequence").asLong() < wanted) {
            if (System.nanoTime() - startNs > CATCH_UP_TIMEOUT_NS) {
                throw new BenchException("persistence does not catch up");
            }
            load.keepAlive();
            LockSupport.parkNanos(POLL_NS);
        }
        return (System.nanoTime() - startNs) / 1e9;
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

    private static Market openMarket(
        final ClusterProcesses processes, final AeronConnection aeron, final ClusterKey key) {
        try (ClusterAgent agent = new ClusterAgent(new ClusterAgentConfiguration(SETUP_GATEWAY_ID,
            key.principal("gw-" + SETUP_GATEWAY_ID), processes.endpoints(), aeron, CONNECT_TIMEOUT_NS))) {
            agent.start();
            final ClusterRequests requests = agent.requests();
            final int base = (int) LoadAccounts.require(requests.operator().defineAsset("LOADBASE", 8)).subjectId();
            final int quote = (int) LoadAccounts.require(requests.operator().defineAsset("LOADQUOTE", 8)).subjectId();
            final int instrumentId = (int) LoadAccounts.require(requests.operator().defineInstrument(new InstrumentDefinition(
                SYMBOL, base, quote, 100, 100_000_000, 1, 1_000_000, 1_000_000, 1, Long.MAX_VALUE / 4, 200, 500, 0,
                InstrumentState.TRADING, PriceBand.NONE))).subjectId();
            return new Market(instrumentId, LoadAccounts.open(requests, ACCOUNTS, base, quote));
        }
    }

    private record Market(int instrumentId, long[] accountIds) {
        private static final Market NONE = new Market(0, new long[ACCOUNTS]);
    }
}
