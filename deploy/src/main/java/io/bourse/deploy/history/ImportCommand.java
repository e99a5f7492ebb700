package io.bourse.deploy.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.admin.PastBars;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Imports bars from before the first trade of a market. */
@Command(
    name = "import", mixinStandardHelpOptions = true,
    description = {"Imports bars of one minute from before the first trade of a market, as ./bourse export bars writes them.",
        "If a line is wrong, nothing is imported. For example:",
        "  ./bourse import bars sol-2025.csv --market SOL_USDC"})
public final class ImportCommand implements Callable<Integer> {
    /** The data to import. */
    private enum Kind { BARS }

    @Mixin
    private TargetOption target;

    @Parameters(index = "0", paramLabel = "bars", description = "What to import.")
    private Kind kind;

    @Parameters(index = "1", paramLabel = "FILE", description = "A CSV file.")
    private Path file;

    @Option(names = "--market", paramLabel = "SYMBOL", required = true, description = "The market that gets the bars.")
    private String symbol;

    @Override
    public Integer call() {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            final long count = PastBars.importCsv(Stores.of(target).postgres(), symbol, lines);
            System.out.printf(Locale.ROOT, "%,d %s imported%n", count, kind.name().toLowerCase(Locale.ROOT));
            return 0;
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(file + ": " + wrong.getMessage() + "; nothing was imported", wrong);
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL refuses: " + e.getMessage() + "; nothing was imported", e);
        } catch (final IOException e) {
            throw new StartupException("cannot read " + file + ": " + e, e);
        }
    }
}
