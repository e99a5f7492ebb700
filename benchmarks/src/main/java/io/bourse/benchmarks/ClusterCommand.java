package io.bourse.benchmarks;

import io.bourse.benchmarks.ClusterMeasurement.Results;
import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests.InstrumentDefinition;
import io.bourse.client.cluster.OperatorRequests.PriceBand;
import io.bourse.config.ClusterKey;
import io.bourse.deploy.local.StartCache;
import io.bourse.schema.InstrumentState;
import io.bourse.tools.load.BinaryLoadClient;
import io.bourse.tools.load.ClusterLoadClient;
import io.bourse.tools.load.LoadAccounts;
import io.bourse.tools.load.LoadClient;
import io.bourse.tools.load.LoadException;
import io.bourse.tools.load.LoadGenerator;
import io.bourse.tools.load.LoadMarket;
import io.bourse.tools.load.MakerMix;
import io.bourse.tools.load.OrderMix;
import io.bourse.tools.load.RequestMix;
import io.bourse.tools.load.RestLoadClient;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code ./bourse bench cluster}: compares the exchange with a bare Aeron Cluster. */
@Command(
    name = "cluster", mixinStandardHelpOptions = true,
    description = "Measures the exchange and a bare Aeron Cluster alternately, with the same settings: maximum rate, latency, " +
        "CPU time. Run it on an idle machine.")
final class ClusterCommand implements Callable<Integer> {
    private static final int SETUP_GATEWAY_ID = 901;
    private static final int LOAD_GATEWAY_ID = 902;
    private static final String SYMBOL = "LOADBASE_QUOTE";
    private static final long MIDDLE_TICKS = 10_000;
    private static final int REST_ACCOUNTS = 20;
    private static final int REST_WARM_UP_SECONDS = 15;
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_INTERVAL_MS = 200;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "5",
        description = "Runs per subject; medians are reported. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "10",
        description = "Duration of each measurement. Default: ${DEFAULT-VALUE}")
    private int seconds;

    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "120",
        description = "The longest warm-up. It ends earlier when the maximum rate is steady. Default: ${DEFAULT-VALUE}")
    private int warmUpSeconds;

    @Option(names = "--sustain", paramLabel = "S", defaultValue = "0",
        description = "Also send for this long at four fifths of the highest stored rate. Default: ${DEFAULT-VALUE}")
    private int sustainSeconds;

    @Option(names = "--window", paramLabel = "N", defaultValue = "512",
        description = "Messages in flight at the maximum rate. Default: ${DEFAULT-VALUE}")
    private int window;

    @Option(names = "--durability", paramLabel = "power|process", defaultValue = "power",
        description = "Durability mode of all members. Default: ${DEFAULT-VALUE}")
    private String durability;

    @Option(names = "--subjects", split = ",", paramLabel = "NAME", defaultValue = "echo,members,everything,binary,pipelined",
        description = "What to measure; there are also live, wide, passive, makers, loops, release, spinning_echo and " +
            "spinning. Default: ${DEFAULT-VALUE}")
    private List<ClusterSubject> subjects;

    @Option(names = "--json", description = "Print one JSON object on standard output, progress on standard error.")
    private boolean isJson;

    @Option(names = "--plot", paramLabel = "FILE", description = "Also draw the latency by percentile into this SVG file.")
    private Path plot;

    @Option(names = "--no-cache", description = "Run without the startup cache, like the first start after a build.")
    private boolean isUncached;

    @Option(names = "--release", paramLabel = "DIR",
        description = "A built source tree for the subject release. No subject then uses the startup cache.")
    private Path release;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    private List<String> jvmOptions = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        final PrintWriter out = spec.commandLine().getOut();
        final PrintWriter progress = isJson ? spec.commandLine().getErr() : out;
        if (subjects.contains(ClusterSubject.RELEASE) != (release != null)) {
            throw new BenchException("the subject release and the option --release need each other");
        }
        if (!isUncached && release == null) {
            progress.println("making the startup cache");
            final Path cache = Files.createTempFile("bourse-bench-", ".aot");
            cache.toFile().deleteOnExit();
            Files.delete(cache);
            StartCache.make(cache);
            jvmOptions = List.of("-XX:AOTCache=" + cache.toRealPath(), "-Xlog:aot=off", "-Xlog:cds=off");
        }
        final Map<ClusterSubject, List<Results>> all = new EnumMap<>(ClusterSubject.class);
        for (int run = 1; run <= runs; run++) {
            for (final ClusterSubject subject : subjects) {
                final Results measured = measure(subject).results();
                all.computeIfAbsent(subject, key -> new ArrayList<>()).add(measured);
                progress.printf("run %d of %d: %-13s %,8.0f messages/s, %.1f us of CPU each%n", run, runs, subject.text(),
                    measured.figures().get(Figure.RATE), measured.figures().get(Figure.CPU));
            }
        }
        if (isJson) {
            out.println(new ClusterReport(all).json());
        } else {
            new ClusterReport(all).print(out);
        }
        if (plot != null) {
            Files.writeString(plot, new ClusterReport(all).plot());
        }
        return 0;
    }

    private ClusterMeasurement measure(final ClusterSubject subject) throws IOException, InterruptedException {
        try (ClusterProcesses processes = ClusterProcesses.start(subject, durability, jvmOptions, release);
            AeronConnection aeron = AeronConnection.connect(null, processes.endpoints())) {
            final ClusterKey key = ClusterKey.readOrCreate(processes.keyFile());
            final Market market = subject.isEcho() ? new Market(new int[0], new long[subject.accountCount()]) :
                openMarkets(subject, processes, aeron, key);
            final LoadMarket traded = subject.isBinary() ? awaitMarket(processes) : null;
            final ClusterMeasurement measurement;
            try (LoadClient client =
                subject.isBinary() ? new BinaryLoadClient(traded, traded.newUsers(subject.accountCount())) :
                new ClusterLoadClient(aeron, processes.endpoints(), LOAD_GATEWAY_ID,
                    key.principal("gw-" + LOAD_GATEWAY_ID), market.instrumentIds(), market.accountIds())) {
                measurement = measure(subject, processes, new LoadGenerator(client, mix(subject, subject.accountCount())));
            }
            if (subject == ClusterSubject.BINARY) {
                try (LoadClient rest = new RestLoadClient(traded, traded.newUsers(REST_ACCOUNTS), REST_ACCOUNTS, true)) {
                    measurement.signedRest(new LoadGenerator(rest, mix(subject, REST_ACCOUNTS)),
                        TimeUnit.SECONDS.toNanos(Math.min(warmUpSeconds, REST_WARM_UP_SECONDS)));
                }
            }
            return measurement;
        }
    }

    private ClusterMeasurement measure(
        final ClusterSubject subject, final ClusterProcesses processes, final LoadGenerator load) throws IOException {
        final ClusterMeasurement measurement = new ClusterMeasurement(subject, load, window, TimeUnit.SECONDS.toNanos(seconds));
        if (subject == ClusterSubject.BINARY) {
            measurement.cold();
        }
        measurement.warmUp(TimeUnit.SECONDS.toNanos(warmUpSeconds));
        measurement.highest(processes);
        measurement.latencies();
        if (sustainSeconds > 0 && subject.hasPersistence()) {
            measurement.sustained(TimeUnit.SECONDS.toNanos(sustainSeconds));
        }
        return measurement;
    }

    private static RequestMix mix(final ClusterSubject subject, final int accountCount) {
        if (subject == ClusterSubject.MAKERS) {
            return new MakerMix(accountCount, MIDDLE_TICKS, 1, accountCount);
        }
        return new OrderMix(50, subject == ClusterSubject.PASSIVE ? 1 : 10, accountCount, MIDDLE_TICKS, 1, accountCount);
    }

    private static Market openMarkets(
        final ClusterSubject subject, final ClusterProcesses processes, final AeronConnection aeron, final ClusterKey key) {
        try (ClusterAgent agent = new ClusterAgent(new ClusterAgentConfiguration(SETUP_GATEWAY_ID,
            key.principal("gw-" + SETUP_GATEWAY_ID), processes.endpoints(), aeron, CONNECT_TIMEOUT_NS))) {
            agent.start();
            final ClusterRequests requests = agent.requests();
            final int base = (int) LoadAccounts.require(requests.operator().defineAsset("LOADBASE", 8)).subjectId();
            final int quote = (int) LoadAccounts.require(requests.operator().defineAsset("LOADQUOTE", 8)).subjectId();
            final int[] instrumentIds = new int[subject.marketCount()];
            for (int i = 0; i < instrumentIds.length; i++) {
                instrumentIds[i] = (int) LoadAccounts.require(requests.operator().defineInstrument(new InstrumentDefinition(
                    i == 0 ? SYMBOL : "LOAD" + i + "_QUOTE", base, quote, 100, 100_000_000, 1, 1_000_000, 1_000_000, 1,
                    Long.MAX_VALUE / 4, 200, 500, 0, InstrumentState.TRADING, PriceBand.NONE))).subjectId();
            }
            return new Market(instrumentIds, LoadAccounts.open(requests, subject.accountCount(), base, quote));
        }
    }

    /** A new market reaches Redis some time after the members have acknowledged it. */
    private static LoadMarket awaitMarket(final ClusterProcesses processes) throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (true) {
            try {
                return LoadMarket.of(processes.data(), SYMBOL);
            } catch (final LoadException missing) {
                if (System.nanoTime() - deadlineNs >= 0) {
                    throw missing;
                }
                Thread.sleep(POLL_INTERVAL_MS);
            }
        }
    }

    private record Market(int[] instrumentIds, long[] accountIds) {
    }
}
