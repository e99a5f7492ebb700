package io.bourse.load;

import io.bourse.client.orderflow.OrderFlowException;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** A subcommand of {@code ./bourse load}. It prints the errors that the user can fix without a stack trace. */
abstract class ExchangeCommand implements Callable<Integer> {
    static final int GATEWAY_ID = 910;

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "bourse-data",
        description = "Data folder of the running exchange. Default: ./${DEFAULT-VALUE}")
    Path dataFolder;

    abstract void run() throws IOException, InterruptedException, SQLException;

    @Override
    public Integer call() throws InterruptedException {
        try {
            run();
            return 0;
        } catch (final SQLException failure) {
            System.err.println("bourse: PostgreSQL: " + failure.getMessage() + "; is the exchange up?");
        } catch (final IOException | UncheckedIOException failure) {
            System.err.println("bourse: cannot use a file or reach the exchange: " + failure);
        } catch (final LoadException | OrderFlowException | IllegalArgumentException failure) {
            System.err.println("bourse: " + failure.getMessage());
        }
        return 1;
    }
}
