package io.bourse.deploy.admin.importing;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Stores;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.persistence.admin.PastBars;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.Overview;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Imports the users, balances and bars of another exchange, or a bank statement. */
@Command(
    name = "import", mixinStandardHelpOptions = true,
    description = {"Imports users, balances, or candles (bars) from before the first trade of a market, from a CSV file.",
        "It also stores the bookings of a bank statement that is too large for the back office, and credits none of them.",
        "If a line is wrong, nothing is imported. A second run imports nothing twice. For example:",
        "  ./bourse import balances balances.csv --dry-run", "  ./bourse import bars sol-2025.csv --market SOL_USDC"})
public final class ImportCommand implements Callable<Integer> {
    /** The data to import. */
    private enum Kind { USERS, BALANCES, BARS, STATEMENT }

    @Mixin
    private TargetOption target;

    @Mixin
    private Spellings spellings;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "users|balances|bars|statement", description = "What to import.")
    private Kind kind;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE",
        description = "A CSV file. A statement may also be in CAMT.053 or MT940.")
    private Path file;

    @Option(names = "--dry-run", description = "Check the file and show its totals, and change nothing.")
    private boolean isDryRun;

    @Option(names = "--market", paramLabel = "SYMBOL", description = "For candles: the market that gets them.")
    private String symbol;

    @Option(names = "--asset", paramLabel = "SYMBOL", description = "For a statement: the asset of the bank account.")
    private String asset;

    @Option(names = "--named", paramLabel = "SYMBOL", description = "For candles: what the file calls that market.")
    private String named;

    @Option(names = "--undo", description = "Take back the users or balances of the file, while their money is unused. " +
        "For candles, give no file: all that were imported for the market are removed.")
    private boolean isUndo;

    @Override
    public Integer call() {
        requireFittingOptions();
        final String verb = isUndo ? "undone" : "imported";
        final Postgres postgres = kind == Kind.BARS ? Stores.ownerOf(target) : Stores.of(target).postgres();
        try {
            System.out.println(file == null
                ? String.format(Locale.ROOT, "%,d imported bars removed", PastBars.removeAll(postgres, symbol)) : run(postgres));
            return 0;
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException((file == null ? "" : file + ":\n") + wrong.getMessage() + "; nothing was " + verb, wrong);
        } catch (final IllegalStateException interrupted) {
            throw new StartupException(file + ": " + interrupted.getMessage() + "; other lines may have been " + verb +
                ". The same command again does the rest", interrupted);
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL rejected the request: " + e.getMessage() + "; nothing was imported", e);
        } catch (final UncheckedIOException e) {
            throw new StartupException("cannot read " + file + ": " + e.getCause(), e);
        }
    }

    private void requireFittingOptions() {
        final String wrong;
        if ((kind == Kind.STATEMENT) == (asset == null)) {
            wrong = "a statement needs --asset, which is for nothing else";
        } else if (kind == Kind.STATEMENT) {
            final boolean hasOthers = isUndo || Stream.of(symbol, named, spellings.zone).anyMatch(Objects::nonNull);
            wrong = file == null || hasOthers ? "a statement takes a file, and no --undo, --market, --named or --time-zone"
                : null;
        } else if (kind != Kind.BARS && (symbol != null || named != null || spellings.isOfTimes())) {
            wrong = "--market, --named, --time-zone and --date-order are only for bars";
        } else if (kind == Kind.BARS && symbol == null) {
            wrong = "bars need --market";
        } else if (isUndo && kind == Kind.BARS) {
            wrong = file != null || isDryRun ? "for bars, --undo takes neither a file nor --dry-run" : null;
        } else {
            wrong = file == null ? "the file is missing" : null;
        }
        if (wrong != null) {
            throw new ParameterException(spec.commandLine(), wrong);
        }
    }

    private String run(final Postgres postgres) throws SQLException {
        if (kind == Kind.BARS) {
            final BarImport bars = new BarImport(file, spellings, named, isDryRun);
            PastBars.importAll(postgres, symbol, bars);
            return bars.summary();
        }
        try (ClusterOperator members = RunFile.connect(target)) {
            final Batches batches = new Batches(members);
            try (Overview overview = new Overview(postgres)) {
                if (isUndo || kind != Kind.USERS) {
                    batches.awaitStored(postgres);
                }
                if (kind == Kind.STATEMENT) {
                    return new BankImport(batches, overview, asset).run(file, spellings, isDryRun);
                }
                if (kind == Kind.USERS) {
                    final UserImport users = new UserImport(new UserFile(file, spellings), batches);
                    return isUndo ? users.undo(overview.holdings(), isDryRun) : users.run(isDryRun);
                }
                final BalanceImport balances =
                    new BalanceImport(new BalanceFile(file, spellings, overview.assets()), batches, overview.holdings());
                return isUndo ? balances.undo(isDryRun) : balances.run(isDryRun);
            }
        }
    }
}
