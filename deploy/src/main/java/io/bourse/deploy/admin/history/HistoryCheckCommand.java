package io.bourse.deploy.admin.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.servers.Stores;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Checks every row of PostgreSQL against the events. */
@Command(
    name = "history", mixinStandardHelpOptions = true,
    description = "Replays all events into separate tables, and compares every row of PostgreSQL with them. It needs the disk "
        + "space of a second database, and history is stored meanwhile. Exit code 0: equal, 4: different, 1: inconclusive.")
public final class HistoryCheckCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Option(names = "--from", paramLabel = "FILE", description = "Start from this file of ./bourse export database, or "
        + "postgres.zip of a backup. The members need only the events after it.")
    private Path export;

    @Override
    public Integer call() {
        return RebuildCommand.postgres(Stores.of(target), export, true, new Progress(System.out));
    }
}
