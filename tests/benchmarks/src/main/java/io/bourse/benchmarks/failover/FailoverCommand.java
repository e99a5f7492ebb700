package io.bourse.benchmarks.failover;

import io.bourse.benchmarks.failover.FailoverReport.Series;
import io.bourse.benchmarks.failover.FailoverRun.Sample;
import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.config.ClusterOptions;
import io.bourse.deploy.process.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code ./bourse bench failover}. */
@Command(
    name = "failover", mixinStandardHelpOptions = true,
    description = "Sends requests to three members and two gateways: quotes through the Java client and FIX, and signed "
        + "REST orders. It reports the slowest request, the failed requests and the cancelled quotes while the leader is "
        + "stopped, killed or silent, and while all members and gateways restart in turn. The exit code is 1 if an "
        + "acknowledged REST order is lost or doubled in PostgreSQL.")
public final class FailoverCommand implements Callable<Integer> {
    private static final int RUNS_MAX = 9;
    private static final int RATE_MIN = 50;
    private static final int RATE_MAX = 2_000;
    private static final int WARM_UP_SECONDS_MAX = 600;

    @Spec
    private CommandSpec spec;

    @Option(names = "--release", paramLabel = "DIR",
        description = "The built source tree of another release, which is measured first as the reference.")
    private Path release;

    @Option(names = "--script", defaultValue = "${sys:bourse.root:-.}/bourse", hidden = true)
    private Path script;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "5",
        description = "How often each event happens. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Requests per second, best a multiple of " + RATE_MIN + ". Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--events", split = ",", paramLabel = "EVENT", defaultValue = "stop,kill,silence,restart",
        description = "The events to measure. Default: ${DEFAULT-VALUE}")
    private EnumSet<FailoverEvent> events;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "4",
        description = "Unmeasured time before each event. The start gets three times as much. Default: ${DEFAULT-VALUE}")
    private int warmUpSeconds;

    @Option(names = "--json", description = "Prints one JSON object instead of the table.")
    private boolean isJson;

    @Option(names = "--plot", paramLabel = "FILE", description = "Draws the latency over time as an SVG file.")
    private Path plot;

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        final Progress progress = new Progress(System.err);
        final Optional<Series> reference =
            release == null ? Optional.empty() : Optional.of(measure(release.resolve("bourse"), progress));
        final Series current = measure(script, progress);
        final FailoverReport report = new FailoverReport(rate, current, reference);
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            out.println(report.json().toPrettyString());
        } else {
            report.print(out);
        }
        if (plot != null) {
            Files.writeString(plot, report.svg());
            progress.step("the chart is in " + plot);
        }
        return current.orders().areRight() ? 0 : 1;
    }

    private Series measure(final Path measured, final Progress progress) throws IOException, InterruptedException {
        try (MeasuredExchange exchange = new MeasuredExchange(measured, null)) {
            final String name = exchange.version();
            progress.step("starting " + name + " in " + exchange.folder().root());
            exchange.start(FailoverRun.GATEWAYS);
            try (FailoverRun run = new FailoverRun(exchange, rate, TimeUnit.SECONDS.toMillis(warmUpSeconds), progress)) {
                final List<Sample> samples = new ArrayList<>();
                for (final FailoverEvent event : events) {
                    for (int i = 0; i < runs; i++) {
                        samples.add(run.measure(event));
                    }
                }
                return new Series(name, samples, run.timeline(), run.finish());
            }
        }
    }

    private void validate() {
        try {
            ClusterOptions.requireRange("--runs", runs, 1, RUNS_MAX, "");
            ClusterOptions.requireRange("--rate", rate, RATE_MIN, RATE_MAX, "");
            ClusterOptions.requireRange("--warm-up", warmUpSeconds, 0, WARM_UP_SECONDS_MAX, " seconds");
            MeasuredExchange.requireUsable(release, plot);
        } catch (final IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
    }
}
