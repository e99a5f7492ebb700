package io.bourse.deploy.admin.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.admin.Retention;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** Applies a retention period to the history in PostgreSQL. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    description = "Moves trades, ledger entries and ended orders of old months, or unfilled orders of old days, from "
        + "PostgreSQL into Parquet files, while the exchange runs. The APIs no longer return them. "
        + "Balances, candles, transfers and open orders stay.")
public final class ArchiveCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOption target;

    @Option(names = "--keep-months", paramLabel = "COUNT",
        description = "Complete calendar months to keep before the current one, 1 to " + Retention.MONTHS_MAX + ".")
    private Integer keptMonths;

    @Option(names = "--keep-unfilled-days", paramLabel = "COUNT",
        description = "Complete days before the current one for which to keep orders that ended without a trade, with their "
            + "amendments and reservations, 1 to " + Retention.DAYS_MAX + ".")
    private Integer keptDays;

    @Option(names = "--to", required = true, paramLabel = "DIR", description = "Folder of the archive.")
    private Path archive;

    @Override
    public Integer call() {
        if (keptMonths == null && keptDays == null) {
            throw new ParameterException(spec.commandLine(), "say what to keep with --keep-months, --keep-unfilled-days or both");
        }
        final Progress progress = new Progress(System.out);
        try {
            if (keptDays != null) {
                // A wrong number of days must not be found only after months have been archived.
                Retention.requireDays(keptDays);
            }
            final Postgres postgres = Stores.ownerOf(target);
            if (keptMonths != null) {
                progress.say(Retention.apply(postgres, keptMonths, archive, progress::step) + " months archived");
            }
            if (keptDays != null) {
                progress.say(Retention.applyToUnfilled(postgres, keptDays, archive, progress::step) + " days archived");
            }
            return 0;
        } catch (final IllegalArgumentException | IllegalStateException e) {
            throw new StartupException(e.getMessage(), e);
        } catch (final IOException | SQLException e) {
            throw new StartupException("the rest stays in PostgreSQL; run the command again after this is resolved: " + e, e);
        }
    }
}
