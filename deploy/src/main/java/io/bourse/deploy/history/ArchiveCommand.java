package io.bourse.deploy.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.admin.Retention;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** Applies a retention period to the history in PostgreSQL. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    description = "Moves trades, ledger entries and ended orders of old months from PostgreSQL into Parquet files, while the "
        + "exchange runs. The APIs no longer return them. Balances, candles, transfers and open orders stay.")
public final class ArchiveCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Option(names = "--keep-months", required = true, paramLabel = "COUNT",
        description = "Complete calendar months to keep before the current one, 1 to " + Retention.MONTHS_MAX + ".")
    private int keptMonths;

    @Option(names = "--to", required = true, paramLabel = "DIR", description = "Folder of the archive.")
    private Path archive;

    @Override
    public Integer call() {
        final Progress progress = new Progress(System.out);
        try {
            progress.say(Retention.apply(Stores.of(target).postgres(), keptMonths, archive, progress::step) + " months archived");
            return 0;
        } catch (final IllegalArgumentException | IllegalStateException e) {
            throw new StartupException(e.getMessage(), e);
        } catch (final IOException | SQLException e) {
            throw new StartupException("the month stays in PostgreSQL; run the command again after this is resolved: " + e, e);
        }
    }
}
