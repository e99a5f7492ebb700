package io.bourse.benchmarks;

import io.bourse.load.Chart;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Measures the cost of a command as the book grows, and draws a plot. */
@Command(name = "growth", mixinStandardHelpOptions = true,
    description = "Measures and plots the cost of a command in books of 1,000 to 1,000,000 orders.")
final class GrowthCommand implements Callable<Integer> {
    private static final int[] RESTING = {1_000, 3_000, 10_000, 30_000, 100_000, 300_000, 1_000_000};
    private static final int NEAR = 500;
    private static final int WIDE = 30_000;
    private static final int ROUNDS = 7;
    private static final int COMMANDS_PER_CALL = 1_000;

    @Option(names = "--out", paramLabel = "FILE", description = "SVG file to write. Default: none.")
    private Path file;

    @Option(
        names = "--commands", defaultValue = "1000000",
        description = "Commands per round; the median of " + ROUNDS + " rounds is reported. Default: ${DEFAULT-VALUE}.")
    private int commands;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    /** An operation that leaves the number of orders in the book unchanged. */
    private interface Operation {
        long on(FilledBook book);
    }

    private record Line(String name, double[] nanos) {
    }

    @Override
    public Integer call() {
        if (commands < COMMANDS_PER_CALL) {
            throw new BenchException("--commands must be at least " + COMMANDS_PER_CALL + ", not " + commands);
        }
        final List<Line> lines = new ArrayList<>();
        for (final int prices : new int[] {NEAR, WIDE}) {
            final String where = String.format(Locale.ROOT, ", %,d prices", 2 * prices);
            lines.add(measure("cancel and new" + where, 2, prices, FilledBook::replaceAny));
            lines.add(measure("amend" + where, 1, prices, FilledBook::amendAny));
            lines.add(measure("trade and new" + where, 2, prices, book -> book.matchAndRefill(1)));
        }
        if (file != null) {
            try {
                Files.writeString(file, plot(lines));
            } catch (final IOException e) {
                throw new BenchException("cannot write " + file + ": " + e, e);
            }
        }
        return 0;
    }

    private static String plot(final List<Line> lines) {
        final Chart chart = new Chart("Processor time per command, by number of resting orders",
            Chart.Axis.logarithmic(RESTING[0], RESTING[RESTING.length - 1], ""),
            Chart.Axis.linear(lines.stream().flatMapToDouble(line -> Arrays.stream(line.nanos)).max().orElse(0), " ns"));
        lines.forEach(line -> chart.line(line.name, RESTING.length, i -> RESTING[i], i -> line.nanos[i]));
        return Chart.svg(chart);
    }

    private Line measure(
        final String name, final int commandsPerOperation, final int prices, final Operation operation) {
        final PrintWriter out = spec.commandLine().getOut();
        final double[] nanos = new double[RESTING.length];
        for (int i = 0; i < RESTING.length; i++) {
            nanos[i] = median(new FilledBook(RESTING[i], prices), operation) / commandsPerOperation;
            out.printf(Locale.ROOT, "%-32s %,10d orders %8.1f ns a command%n", name, RESTING[i], nanos[i]);
        }
        return new Line(name, nanos);
    }

    /** Median time in ns, measured as processor time, which excludes other work on the machine. */
    private double median(final FilledBook book, final Operation operation) {
        final double[] rounds = new double[ROUNDS];
        for (int round = -2; round < ROUNDS; round++) {
            final long begun = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (int i = 0; i < commands; i += COMMANDS_PER_CALL) {
                repeat(book, operation);
            }
            if (round >= 0) {
                rounds[round] = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begun) / (double) commands;
            }
        }
        Arrays.sort(rounds);
        return rounds[ROUNDS / 2];
    }

    private static long repeat(final FilledBook book, final Operation operation) {
        long sum = 0;
        for (int i = 0; i < COMMANDS_PER_CALL; i++) {
            sum += operation.on(book);
        }
        return sum;
    }
}
