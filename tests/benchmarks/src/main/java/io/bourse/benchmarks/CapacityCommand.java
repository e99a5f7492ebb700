package io.bourse.benchmarks;

import io.bourse.accounts.Accounts;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.service.SnapshotRoundTrip;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;

/** Measures the memory of a large exchange and the duration of its snapshot and restore. */
@Command(name = "capacity", mixinStandardHelpOptions = true,
    description = "Fill an engine, and measure its memory, its snapshot and the restore from it.")
final class CapacityCommand implements Callable<Integer> {
    private static final long MEBIBYTE = 1 << 20;
    private static final double NANOS_PER_SECOND = 1e9;

    @Option(names = "--orders", defaultValue = "1000000", description = "Resting orders. Default: ${DEFAULT-VALUE}.")
    private int orders;

    @Option(names = "--instruments", defaultValue = "100", description = "Default: ${DEFAULT-VALUE}.")
    private int instruments;

    @Option(names = "--accounts", defaultValue = "100000", description = "Default: ${DEFAULT-VALUE}.")
    private int accounts;

    @Option(names = "--users", defaultValue = "0",
        description =
            "Users with a name, a password, a key and an empty account, in addition to --accounts. Default: ${DEFAULT-VALUE}.")
    private int users;

    @Option(
        names = "--ended-between", defaultValue = "0",
        description = "Ended orders before each resting order; at 15, resting orders use the most memory. Default: " +
            "${DEFAULT-VALUE}.")
    private int endedBetween;

    @Option(names = "--no-client-order-ids", description = "Enter orders without client order ids.")
    private boolean nameless;

    @Option(
        names = "--runs", defaultValue = "5",
        description = "Number of snapshots and restores; the median is reported. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final PrintWriter out = spec.commandLine().getOut();
        final Path folder = Files.createTempDirectory("bourse-capacity-");
        try (SnapshotRoundTrip trip = new SnapshotRoundTrip(folder)) {
            final double take = median(takes(trip, out));
            // A starting member has an empty heap; the engine filled above is garbage by now.
            final double restore = median(restores(trip, out));
            out.printf("median: snapshot %.2f s, restore %.2f s%n", take, restore);
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private double[] takes(final SnapshotRoundTrip trip, final PrintWriter out) {
        final long before = Bench.usedHeapBytes();
        final LargeExchange exchange = new LargeExchange(instruments, accounts, orders, endedBetween, !nameless);
        final Engine engine = exchange.engine();
        out.printf("%,d resting orders over %,d instruments, %,d accounts: %,d MiB of heap%n", engine.openOrderCount(),
            engine.instrumentCount(), engine.accountCount(), (Bench.usedHeapBytes() - before) / MEBIBYTE);
        final long withoutUsers = Bench.usedHeapBytes();
        final Accounts withUsers = ManyUsers.of(exchange, users);
        out.printf("%,d users with a key each: %,d MiB of heap%n", users, (Bench.usedHeapBytes() - withoutUsers) / MEBIBYTE);
        final double[] seconds = new double[runs];
        for (int i = 0; i < runs; i++) {
            seconds[i] = trip.take(engine, withUsers) / NANOS_PER_SECOND;
            out.printf("snapshot %.2f s, %,d MiB%n", seconds[i], trip.length() / MEBIBYTE);
        }
        return seconds;
    }

    private double[] restores(final SnapshotRoundTrip trip, final PrintWriter out) {
        final double[] seconds = new double[runs];
        for (int i = 0; i < runs; i++) {
            System.gc();
            final Engine engine = new Engine(EngineLimits.defaults(), LargeExchange.DEAF);
            seconds[i] = trip.restore(engine, ManyUsers.none(engine)) / NANOS_PER_SECOND;
            out.printf("restore %.2f s%n", seconds[i]);
        }
        return seconds;
    }

    private static double median(final double[] values) {
        return Median.of(Arrays.stream(values));
    }
}
