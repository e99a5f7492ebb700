package io.bourse.benchmarks.pauses;

import io.bourse.benchmarks.pauses.PauseRun.Sample;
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
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code ./bourse bench pauses}. */
@Command(
    name = "pauses", mixinStandardHelpOptions = true,
    description = "Sends 1,000 requests/s through the binary protocol to three members, and reports the slowest request during "
        + "maintenance and a failover. It measures a nearly empty exchange first, then lets it grow, and measures again.")
public final class PausesCommand implements Callable<Integer> {
    private static final int NEARLY_EMPTY = 200;
    /** The default limit of accounts leaves this much room beside the users of the demo and of the load. */
    private static final int ACCOUNTS_MAX = 999_000;
    private static final int RUNS_MAX = 9;
    private static final int WARM_UP_SECONDS_MAX = 600;

    @Spec
    private CommandSpec spec;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "900000", description = "Number of users. Each has a balance "
        + "and an open order, and every tenth one has a position. Default: ${DEFAULT-VALUE}")
    private int accounts;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "3",
        description = "How often each event happens at each size. The exchange grows only once. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--events", split = ",", paramLabel = "EVENT",
        defaultValue = "quiet,snapshot,backup,redis,reconcile,subscription,failover",
        description = "The events to measure. Growth is always measured. Default: ${DEFAULT-VALUE}")
    private EnumSet<PauseEvent> events;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "10",
        description = "Unmeasured time after a restart. The first start gets twice as much. Default: ${DEFAULT-VALUE}")
    private int warmUpSeconds;

    @Option(names = "--script", paramLabel = "FILE", defaultValue = "${sys:bourse.root:-.}/bourse",
        description = "The script bourse of another release that is built already, to measure that release instead.")
    private Path script;

    @Option(names = "--prepare", paramLabel = "COMMAND", description = "A shell command that runs before each event and is not "
        + "measured. For example, it can wait until a periodic job of the machine has ended.")
    private String preparation;

    @Option(names = "--json", description = "Prints one JSON object instead of the table.")
    private boolean isJson;

    @Option(names = "--plot", paramLabel = "FILE", description = "Draws the latency over time as an SVG file.")
    private Path plot;

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        final PauseReport report = measure(new Progress(System.err));
        final PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            out.println(report.json().toPrettyString());
        } else {
            report.print(out);
        }
        if (plot != null) {
            Files.writeString(plot, report.svg());
        }
        return 0;
    }

    private PauseReport measure(final Progress progress) throws IOException, InterruptedException {
        try (MeasuredExchange exchange = new MeasuredExchange(script, preparation)) {
            progress.step("starting an exchange in " + exchange.folder().root());
            exchange.start(1);
            try (PauseRun run = new PauseRun(exchange, NEARLY_EMPTY, TimeUnit.SECONDS.toMillis(warmUpSeconds), progress)) {
                events.remove(PauseEvent.GROWTH);
                final EnumSet<PauseEvent> references = events.clone();
                references.add(PauseEvent.GROWTH.reference());
                final List<Sample> empty = repeat(run, references, NEARLY_EMPTY);
                final List<Sample> large = new ArrayList<>();
                large.add(run.measure(PauseEvent.GROWTH, accounts));
                large.addAll(repeat(run, events, accounts));
                return new PauseReport(empty, large, run.timeline(), run.peakMemoryBytes());
            }
        }
    }

    private List<Sample> repeat(final PauseRun run, final Set<PauseEvent> repeated, final int size)
        throws IOException, InterruptedException {
        final List<Sample> samples = new ArrayList<>();
        for (final PauseEvent event : repeated) {
            for (int i = 0; i < runs; i++) {
                samples.add(run.measure(event, size));
            }
        }
        return samples;
    }

    private void validate() {
        try {
            ClusterOptions.requireRange("--accounts", accounts, NEARLY_EMPTY, ACCOUNTS_MAX, "");
            ClusterOptions.requireRange("--runs", runs, 1, RUNS_MAX, "");
            ClusterOptions.requireRange("--warm-up", warmUpSeconds, 0, WARM_UP_SECONDS_MAX, " seconds");
            MeasuredExchange.requireUsable(null, plot);
        } catch (final IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
    }
}
