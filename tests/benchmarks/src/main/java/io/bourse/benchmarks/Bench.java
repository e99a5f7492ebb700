package io.bourse.benchmarks;

import io.bourse.benchmarks.failover.FailoverCommand;
import io.bourse.benchmarks.interfaces.InterfacesCommand;
import io.bourse.benchmarks.makers.MakersCommand;
import io.bourse.benchmarks.pauses.PausesCommand;
import io.bourse.client.orderflow.OrderFlowException;
import io.bourse.load.LoadException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.lang.management.ManagementFactory;
import java.util.Objects;

/** The {@code ./bourse bench} commands. Exit codes: 0 success, 1 failure with a message, 2 invalid command line. */
@Command(
    name = "bench", mixinStandardHelpOptions = true,
    description = "Benchmarks the exchange and its order book against other implementations.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {ClusterCommand.class, WorkloadCommand.class, GenerateCommand.class, GrowthCommand.class, CapacityCommand.class,
        HistoryCommand.class, InterfacesCommand.class, WalletCommand.class, PerpetualsCommand.class, PausesCommand.class,
        FailoverCommand.class, MakersCommand.class, LongCommandsCommand.class, EmbeddedCommand.class, HelpCommand.class})
public final class Bench implements Runnable {
    @Spec
    private CommandLine.Model.CommandSpec spec;

    /** Runs a command and exits the process. */
    public static void main(final String[] args) {
        System.exit(execute(args));
    }

    /** Runs a command and returns its exit code. */
    static int execute(final String... args) {
        return new CommandLine(new Bench())
            .setOverwrittenOptionsAllowed(true)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler((failure, command, result) -> report(failure, command))
            .execute(args);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: cluster, workload, generate, growth, "
            + "capacity, history, interfaces, wallet, perpetuals, pauses, failover, makers, embedded or commands");
    }

    private static int report(final Exception failure, final CommandLine command) throws Exception {
        if (failure instanceof BenchException || failure instanceof LoadException || failure instanceof OrderFlowException) {
            command.getErr().println("bourse: " + failure.getMessage());
            command.getErr().flush();
            return 1;
        }
        throw failure;
    }

    static long usedHeapBytes() {
        long bytes = Long.MAX_VALUE;
        // The serial collector removes all garbage only in every fourth full collection.
        for (int i = 0; i < 4; i++) {
            System.gc();
            bytes = Math.min(bytes, ManagementFactory.getMemoryPoolMXBeans().stream().map(pool -> pool.getCollectionUsage())
                .filter(Objects::nonNull).mapToLong(usage -> usage.getUsed()).sum());
        }
        return bytes;
    }
}
