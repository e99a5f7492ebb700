package io.bourse.benchmarks;

import io.bourse.benchmarks.ClusterMeasurement.Results;
import io.bourse.deploy.local.StartCache;
import io.bourse.load.LoadGenerator;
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
        description = "What to measure; there are also live, wide, passive, makers, ten_makers, loops, " +
            "spinning_echo and spinning. Default: ${DEFAULT-VALUE}")
    private List<ClusterSubject> subjects;

    @Option(names = "--json", description = "Print one JSON object on standard output, progress on standard error.")
    private boolean isJson;

    @Option(names = "--plot", paramLabel = "FILE", description = "Also draw the latency by percentile into this SVG file.")
    private Path plot;

    @Option(names = "--no-cache", description = "Run without the startup cache, like the first start after a build.")
    private boolean isUncached;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    private List<String> jvmOptions = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        final PrintWriter out = spec.commandLine().getOut();
        final PrintWriter progress = isJson ? spec.commandLine().getErr() : out;
        if (!isUncached) {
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
                final Results measured = measure(subject);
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

    private Results measure(final ClusterSubject subject) throws IOException, InterruptedException {
        try (RunningSubject running = new RunningSubject(subject)) {
            final ClusterMeasurement measurement = start(running);
            if (subject == ClusterSubject.BINARY) {
                measurement.cold();
            }
            measurement.warmUp(TimeUnit.SECONDS.toNanos(warmUpSeconds));
            measurement.highest();
            measurement.latency();
            measurement.quietLatency();
            measurement.fastLatency();
            if (subject.hasPersistence()) {
                measurement.backlog();
            }
            if (sustainSeconds > 0 && subject.hasPersistence()) {
                measurement.sustained(TimeUnit.SECONDS.toNanos(sustainSeconds));
            }
            return measurement.results();
        }
    }

    private ClusterMeasurement start(final RunningSubject running) throws IOException, InterruptedException {
        final ClusterProcesses processes = ClusterProcesses.start(running.subject(), durability, jvmOptions);
        final LoadGenerator load = running.connect(processes);
        return new ClusterMeasurement(running, processes, load, window, TimeUnit.SECONDS.toNanos(seconds));
    }
}
