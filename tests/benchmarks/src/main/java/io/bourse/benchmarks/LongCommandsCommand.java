package io.bourse.benchmarks;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.Locale;

/** Prints the times of docs/reference/long-commands.md. */
@Command(
    name = "commands", mixinStandardHelpOptions = true,
    description = "Measures the commands whose cost grows with the state: the processor time of the longest step of each.")
final class LongCommandsCommand implements Runnable {
    private static final int ACCOUNTS_MIN = 900;
    private static final int ACCOUNTS_MAX = 900_000;
    private static final int WARM_UP_ACCOUNTS = 45_000;
    private static final int WARM_UP_ROUNDS = 3;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "900000",
        description = "Accounts with one open order each. A long command has a ninth as many orders (default: ${DEFAULT-VALUE}).")
    private int accountCount;

    @Override
    public void run() {
        if (accountCount < ACCOUNTS_MIN || accountCount > ACCOUNTS_MAX) {
            throw new BenchException("--accounts must be from " + ACCOUNTS_MIN + " to " + ACCOUNTS_MAX);
        }
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            new LongCommands(Math.min(accountCount, WARM_UP_ACCOUNTS), (name, timeNs) -> { }).run();
        }
        System.out.printf("| Work | Longest step, ms |%n|---|--:|%n");
        new LongCommands(accountCount, (name, timeNs) -> System.out.printf(Locale.ROOT, "| %s | %,.2f |%n", name, timeNs / 1e6))
            .run();
    }
}
