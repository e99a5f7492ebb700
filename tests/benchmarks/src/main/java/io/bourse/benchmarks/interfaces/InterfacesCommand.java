package io.bourse.benchmarks.interfaces;

import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterOptions;
import io.bourse.deploy.process.Progress;
import io.bourse.load.Chart;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code ./bourse bench interfaces}. */
@Command(
    name = "interfaces", mixinStandardHelpOptions = true,
    description = "Times orders in every protocol, public and private reads, the fan-out of streams, the event feed, an export "
        + "and status, on a new and on a large exchange. It ranks them by their distance from their reference.")
public final class InterfacesCommand implements Callable<Integer> {
    private static final int RUNS_MAX = 99;
    private static final int SECONDS_MAX = 20;
    private static final int WARM_UP_SECONDS_MAX = 600;
    private static final int ACCOUNTS_MAX = 900_000;

    @Spec
    private CommandSpec spec;
    @Option(names = "--release", paramLabel = "DIR",
        description = "The built source tree of another release. Both exchanges keep running, and take the load in turns.")
    private Path release;
    @Option(names = "--script", defaultValue = "${sys:bourse.root:-.}/bourse", hidden = true)
    private Path script;
    @Option(names = "--calls", split = ",", paramLabel = "CALL",
        description = "Some of ${COMPLETION-CANDIDATES}. Default: all")
    private EnumSet<UserCall> calls = EnumSet.allOf(UserCall.class);
    @Option(names = "--runs", paramLabel = "N", defaultValue = "7",
        description = "How often each call is timed at each size; medians are reported. Default: ${DEFAULT-VALUE}")
    private int runs;
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "2",
        description = "How long orders are sent at the highest rate. Reads take half as long. Default: ${DEFAULT-VALUE}")
    private int seconds;
    @Option(names = "--warm-up", paramLabel = "S", defaultValue = "25", description = "How long each build first takes orders in "
        + "each protocol, without being timed. Other calls get a fifth of it. Default: ${DEFAULT-VALUE}")
    private int warmUpSeconds;
    @Option(names = "--accounts", paramLabel = "N", defaultValue = "100000",
        description = "The users of the large exchange, each with an open order in the timed market; "
            + "0 leaves that size out. Default: ${DEFAULT-VALUE}")
    private int accounts;
    @Option(names = "--json", description = "Prints one JSON object instead of the tables.")
    private boolean isJson;
    @Option(names = "--plot", paramLabel = "FILE", description = "Draws the ranking as an SVG file.")
    private Path plot;

    private final Progress progress = new Progress(System.err);
    private final List<Build> builds = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        if (calls.stream().anyMatch(call -> call.kind == UserCall.Kind.ORDERS)) {
            calls.add(UserCall.BINARY);
        }
        final List<AutoCloseable> started = new ArrayList<>();
        final Map<String, Ranking> rankings = new LinkedHashMap<>();
        try {
            for (final Path each : release == null ? List.of(script) : List.of(script, release.resolve("bourse"))) {
                final MeasuredExchange exchange = new MeasuredExchange(each, null);
                started.add(exchange);
                progress.step("starting " + exchange.version() + " in " + exchange.folder().root());
                exchange.start(1);
                builds.add(new Build(exchange));
                started.add(builds.getLast());
            }
            warmUp();
            rankings.put("new", measure("a new exchange"));
            if (accounts > 0) {
                for (final Build build : builds) {
                    build.growTo(accounts, progress);
                }
                rankings.put("large", measure(String.format(Locale.ROOT, "an exchange with %,d users", accounts)));
            }
        } finally {
            CloseHelper.closeAll(started.reversed());
        }
        report(rankings);
        return 0;
    }

    /** Each call is repeated without a pause, because the JVM does not compile a method that nobody calls any more. */
    private void warmUp() throws IOException, InterruptedException {
        for (final UserCall call : calls) {
            final long durationNs = TimeUnit.SECONDS.toNanos(warmUpSeconds) / (call.kind == UserCall.Kind.ORDERS ? 1 : 5);
            for (final Build build : builds) {
                progress.step("warming up " + call.text() + " in " + build.name);
                build.warmUp(call, durationNs);
            }
        }
    }

    private Ranking measure(final String size) throws IOException, InterruptedException {
        final Map<UserCall, List<Ranking.Run>> all = new EnumMap<>(UserCall.class);
        for (int i = 0; i < runs; i++) {
            double binaryPerSecond = Double.NaN;
            for (final UserCall call : calls) {
                final Ranking.Run run = run(call, i % 2 == 0);
                binaryPerSecond = call == UserCall.BINARY ? run.own().perSecond() : binaryPerSecond;
                all.computeIfAbsent(call, _ -> new ArrayList<>())
                    .add(call.kind == UserCall.Kind.ORDERS ? new Ranking.Run(run.own(), binaryPerSecond, run.release()) : run);
                progress.step(String.format(Locale.ROOT, "%s, %d of %d: %s has %,.1f per second%s", size, i + 1, runs,
                    call.text(), run.own().perSecond(), Double.isNaN(run.release().perSecond()) ? "" :
                        String.format(Locale.ROOT, ", and %,.1f in %s", run.release().perSecond(), builds.getLast().name)));
            }
        }
        return Ranking.of(size, all);
    }

    /** The builds take turns at being first. */
    private Ranking.Run run(final UserCall call, final boolean isOwnFirst) throws IOException, InterruptedException {
        final Build own = builds.getFirst();
        final List<Build> taking = call == UserCall.FANOUT ? List.of(own) : builds;
        Build.Pair pair = null;
        Turn other = Turn.ofRate(Double.NaN);
        for (final Build build : isOwnFirst ? taking : taking.reversed()) {
            builds.forEach(Build::settle);
            final Build.Pair measured = build.measure(call, TimeUnit.SECONDS.toNanos(seconds), build == own);
            if (build == own) {
                pair = measured;
            } else {
                other = measured.own();
            }
        }
        return new Ranking.Run(pair.own(), pair.referencePerSecond(), other);
    }

    private void report(final Map<String, Ranking> rankings) throws IOException {
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            final ObjectNode json = RestClient.JSON.createObjectNode();
            rankings.forEach((size, ranking) -> json.set(size, ranking.json()));
            out.println(json.toPrettyString());
        } else {
            rankings.values().forEach(ranking -> ranking.print(out));
        }
        if (plot != null) {
            Files.writeString(plot, Chart.svg(rankings.values().stream().map(Ranking::chart).toArray(Chart[]::new)));
        }
    }

    private void validate() {
        try {
            ClusterOptions.requireRange("--runs", runs, 1, RUNS_MAX, "");
            ClusterOptions.requireRange("--seconds", seconds, 1, SECONDS_MAX, "");
            ClusterOptions.requireRange("--warm-up", warmUpSeconds, 0, WARM_UP_SECONDS_MAX, " seconds");
            ClusterOptions.requireRange("--accounts", accounts, 0, ACCOUNTS_MAX, "");
            MeasuredExchange.requireUsable(release, plot);
        } catch (final IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
    }
}
