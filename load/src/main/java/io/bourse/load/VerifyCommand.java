package io.bourse.load;

import io.bourse.client.orderflow.OrderFlow;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** {@code ./bourse load verify}. */
@Command(
    name = "verify",
    description = "Compare the trades of a replay of FILE, as they are in PostgreSQL, with the expected trades.")
final class VerifyCommand extends ExchangeCommand {
    @Parameters(paramLabel = "FILE", description = "Order flow, .bin or .bin.gz, that was replayed.")
    private Path file;

    @Option(names = "--run", paramLabel = "ID", description = "Replay to verify. Default: the newest.")
    private String runName;

    @Override
    void run() throws IOException, SQLException {
        final OrderFlow flow = OrderFlow.read(file);
        final RunRecord run = findRun(flow);
        final Expectation expected = Expectation.of(flow);
        checkPublished(flow, expected);
        try (Connection database = ExchangeAddress.of(dataFolder).connectToPostgres()) {
            final Optional<String> difference = difference(expected.trades(), new TradesOfRun(database).read(run));
            if (difference.isPresent()) {
                throw new LoadException("run " + run.run() + " differs: " + difference.get());
            }
        }
        System.out.printf("run %s: all %,d trades in PostgreSQL are those of %s, in order%n",
            run.run(), expected.trades().size(), flow.name());
    }

    private RunRecord findRun(final OrderFlow flow) throws IOException {
        final Optional<RunRecord> found = runName == null ?
            RunRecord.newest(dataFolder, flow.sha256()) : RunRecord.find(dataFolder, runName);
        final RunRecord run = found.orElseThrow(() -> new LoadException(
            "no replay of " + file + " is recorded in " + dataFolder + "; run ./bourse load replay first"));
        if (!run.fileSha256().equals(flow.sha256())) {
            throw new LoadException("run " + run.run() + " replayed another file, " + run.file());
        }
        return run;
    }

    private void checkPublished(final OrderFlow flow, final Expectation expected) throws IOException {
        final Optional<String> published = PublishedHash.find(file, flow.name());
        if (published.isEmpty()) {
            System.out.println("no published hash next to " + file +
                ": the expected trades are those of the tool's own order book");
        } else if (!published.get().equals(expected.sha256())) {
            throw new LoadException("the tool's own order book reports sha256 " + expected.sha256() + " for " +
                flow.name() + ", published is " + published.get() + ": the tool or the file is wrong");
        } else {
            System.out.printf("the expected %,d reports have the published hash %s%n", expected.reports(), published.get());
        }
    }

    /** Describes the first difference between two lists of trades; empty if they are equal. */
    static Optional<String> difference(final List<Expectation.Trade> expected, final List<Expectation.Trade> actual) {
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            if (!expected.get(i).equals(actual.get(i))) {
                return Optional.of("trade " + i + " should be [" + expected.get(i) + "] and is [" + actual.get(i) + "]");
            }
        }
        if (expected.size() != actual.size()) {
            final boolean isShort = actual.size() < expected.size();
            final Expectation.Trade first = (isShort ? expected : actual).get(Math.min(expected.size(), actual.size()));
            return Optional.of("there should be " + expected.size() + " trades and are " + actual.size() + ", the first " +
                (isShort ? "missing" : "too many") + " is [" + first + "]");
        }
        return Optional.empty();
    }
}
