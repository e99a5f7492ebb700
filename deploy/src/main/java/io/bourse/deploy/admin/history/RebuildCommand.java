package io.bourse.deploy.admin.history;

import io.bourse.client.ClusterOperator;
import io.bourse.client.EventCheckpoint;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Stores;
import io.bourse.gateway.business.users.Registry;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.RebuildRequest;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.StateAtEvent;
import io.bourse.persistence.PersistenceOptions;
import io.bourse.persistence.admin.Rebuild;
import io.bourse.persistence.admin.TradeIndexes;
import io.bourse.persistence.write.FirstState;
import io.bourse.service.LogReplay;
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
        "are built alongside the existing ones, compared row by row, and replaced in one transaction if they differ. " +
        "Exit code 0: done, 1: failed, nothing was changed.")
public final class RebuildCommand implements Callable<Integer> {
    private static final int DIFFERENT = 4;
    private static final long REDIS_NS_MAX = TimeUnit.HOURS.toNanos(1);

    /** The store to rebuild. */
    enum Store { POSTGRES, REDIS, INDEXES }

    @Mixin
    private TargetOption target;

    @Parameters(paramLabel = "postgres|redis|indexes",
        description = "Store to rebuild. With indexes, it only replaces the wide indexes of trades of 0.10.0 by small ones.")
    private Store store;

    @Option(names = "--from", paramLabel = "FILE", description = "PostgreSQL only: start from this file of ./bourse export " +
        "database, or postgres.zip of a backup. The members need only the events after it.")
    private Path export;

    @Option(names = "--from-state", description = "PostgreSQL only: fill an empty database from the present state of the " +
        "members, if they have removed the first events and there is no recent export. The history then begins now.")
    private boolean isFromState;

    @Override
    public Integer call() {
        final Stores stores = Stores.of(target);
        final Progress progress = new Progress(System.out);
        if (isFromState && (store != Store.POSTGRES || export != null)) {
            throw new StartupException("--from-state is for postgres, without --from");
        }
        if (store != Store.REDIS) {
            Stores.ownerOf(target);
        }
        return switch (store) {
            case POSTGRES -> isFromState ? fromState(stores, progress) : postgres(stores, export, false, progress);
            case REDIS -> redis(stores, progress);
            case INDEXES -> indexes(stores, progress);
        };
    }

    private int indexes(final Stores stores, final Progress progress) {
        if (export != null) {
            throw new StartupException("--from is for postgres");
        }
        try {
            TradeIndexes.replace(stores.postgres(), progress::step);
            progress.say("the trades have small indexes");
            return 0;
        } catch (final SQLException | IllegalStateException e) {
            throw new StartupException("the wide indexes stay; run the command again to continue: " + e.getMessage(), e);
        }
    }

    private int redis(final Stores stores, final Progress progress) {
        if (export != null) {
            throw new StartupException("--from is for postgres; ./bourse check stores compares Redis with the engine");
        }
        try {
            final long eventSequence = RebuildRequest.run(stores.redisUrl(), REDIS_NS_MAX);
            progress.step("Redis holds everything again, to event " + eventSequence);
            return 0;
        } catch (final MarketDataException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    private int fromState(final Stores stores, final Progress progress) {
        final long eventSequence;
        try (ClusterOperator members = RunFile.connect(target)) {
            eventSequence = Registry.of(members).eventSequence();
        }
        try {
            final LogReplay state = StateAtEvent.replayTo(target.memberFolders(), eventSequence);
            final LogReplay.NewestEvent event = state.newestEvent();
            if (event.startPosition() < 0) {
                throw new StartupException("a snapshot was taken at the same moment; run it again");
            }
            progress.step("read the state at event " + eventSequence);
            final long rowCount = FirstState.write(stores.postgres(), new EventCheckpoint(
                event.epoch(), event.eventSequence(), event.startPosition(), event.nextPosition(), event.chainHash()), first -> {
                    state.forEachRow(first::onRow);
                    StateRecords.forEach(state.engine(), (kind, fields) -> first.onRecord(kind.name(), fields));
                    state.perpetuals().allWallets().forEach(wallet -> {
                        first.onFuturesWallet(wallet.accountId(), wallet.assetId(), wallet.balance());
                        wallet.positions().forEach(it -> first.onPosition(wallet.accountId(), it.instrumentId(), it.lots(),
                            it.cost(), it.isolatedBalance()));
                    });
                }, progress::step);
            progress.say(String.format(Locale.ROOT, "wrote %,d rows; start persistence if it has stopped", rowCount));
            return 0;
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL rejected the request; nothing was changed: " + e.getMessage(), e);
        } catch (final NodeException | IllegalStateException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    static int postgres(final Stores stores, final Path export, final boolean isCheck, final Progress progress) {
        final List<Rebuild.Result> results;
        try {
            results = Rebuild.run(PersistenceOptions.parse(stores.persistence().get()), export, !isCheck, progress::step);
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL rejected the request; nothing was changed: " + e.getMessage(), e);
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
