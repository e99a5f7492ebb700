package io.bourse.deploy.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.RebuildRequest;
import io.bourse.persistence.PersistenceOptions;
import io.bourse.persistence.Rebuild;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Rebuilds the tables in PostgreSQL or the data in Redis from the event stream. */
@Command(
    name = "rebuild", mixinStandardHelpOptions = true,
    description = "Rebuilds the data in PostgreSQL or Redis from the first event while the exchange runs. PostgreSQL's tables " +
        "are built alongside the existing ones, compared row by row, and replaced in one transaction if they differ; users and " +
        "keys are not touched. Exit code 0: done, 4: rows differ (with --check), 1: failed, nothing was changed.")
public final class RebuildCommand implements Callable<Integer> {
    private static final int DIFFERENT = 4;
    private static final long REDIS_NS_MAX = TimeUnit.HOURS.toNanos(1);

    /** The store to rebuild. */
    enum Store { POSTGRES, REDIS }

    @Mixin
    private TargetOption target;

    @Parameters(paramLabel = "postgres|redis", description = "Store to rebuild.")
    private Store store;

    @Option(names = "--check", description = "PostgreSQL only: compare without replacing anything.")
    private boolean isCheck;

    @Option(names = "--from", paramLabel = "FILE", description = "PostgreSQL only: start from this file of ./bourse export " +
        "database, or postgres.zip of a backup. The members need only the events after it.")
    private Path export;

    @Override
    public Integer call() {
        final Stores stores = Stores.of(target);
        final Progress progress = new Progress(System.out);
        return store == Store.REDIS ? redis(stores, progress) : postgres(stores, progress);
    }

    private int redis(final Stores stores, final Progress progress) {
        if (isCheck || export != null) {
            throw new StartupException("--check and --from are for postgres; ./bourse reconcile compares Redis with the engine");
        }
        try {
            final long eventSequence = RebuildRequest.run(stores.redisUrl(), REDIS_NS_MAX);
            progress.step("Redis holds everything again, to event " + eventSequence);
            return 0;
        } catch (final MarketDataException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    private int postgres(final Stores stores, final Progress progress) {
        final List<Rebuild.Result> results;
        try {
            results = Rebuild.run(PersistenceOptions.parse(stores.persistence().get()), export, !isCheck, progress::step);
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL refuses; nothing was changed: " + e.getMessage(), e);
        } catch (final IOException e) {
            throw new StartupException("cannot read a file; nothing was changed: " + e, e);
        } catch (final IllegalStateException | IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
        System.out.printf("%n%-20s %14s %14s%n", "table", "rows", "different");
        results.forEach(result -> System.out.printf(
            Locale.ROOT, "%-20s %,14d %,14d%n", result.table(), result.rowCount(), result.differentCount()));
        final boolean isEqual = results.stream().allMatch(result -> result.differentCount() == 0);
        progress.say(isEqual ? "verdict: EQUAL: every row is what the events lead to" :
            isCheck ? "verdict: DIFFERENT; ./bourse rebuild postgres replaces the tables" : "verdict: REPLACED");
        return isCheck && !isEqual ? DIFFERENT : 0;
    }
}
