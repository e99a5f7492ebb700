package io.bourse.deploy;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.DataOption;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.members.SnapshotCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Stops an exchange on this machine, whether {@code up} or {@code cluster up} has started it. */
@Command(
    name = "down", mixinStandardHelpOptions = true,
    description = "Stops the exchange that ./bourse up or ./bourse cluster up has started on a data folder.")
final class DownCommand implements Callable<Integer> {
    private static final long STOP_TIMEOUT_MS = 45_000;
    /** The gateways of a cluster are down meanwhile. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(15);

    @Option(names = "--snapshot", description = "First takes a snapshot, so that the next start has little to replay. If no "
        + "majority of the members completes it within 15 minutes, the exchange keeps running.")
    private boolean takesSnapshot;

    @Mixin
    private DataOption data;

    private final Progress progress = new Progress(System.out);

    @Override
    public Integer call() {
        final DataFolder folder = takesSnapshot ? data.folder() : data.folderOfAnyRelease();
        final Optional<ProcessHandle> allInOne = folder.pidFile(PidFile.ALL_IN_ONE).process();
        final LocalCluster cluster = new LocalCluster(folder, progress);
        if (takesSnapshot) {
            takeSnapshot(folder, cluster);
        }
        if (allInOne.isPresent()) {
            progress.step("stopping process " + allInOne.get().pid());
            final boolean isClean = Processes.end(allInOne.get(), "TERM", STOP_TIMEOUT_MS);
            progress.step(isClean ? "stopped" : "killed, since it did not stop within " + STOP_TIMEOUT_MS / 1000 + " s");
        }
        final boolean hasStoppedMore = cluster.down();
        progress.say(hasStoppedMore || allInOne.isPresent() ? "everything stopped" : "nothing runs on " + folder.root());
        return 0;
    }

    /** The gateways stop first, so that no command follows the snapshot. Without a leader, the request fails before that. */
    private void takeSnapshot(final DataFolder folder, final LocalCluster cluster) {
        final List<String> gateways = cluster.leader().isPresent() ? cluster.stopGateways() : List.of();
        try {
            SnapshotCommand.take(folder, SNAPSHOT_TIMEOUT);
        } catch (final StartupException failure) {
            gateways.forEach(cluster::startOne);
            throw new StartupException(failure.getMessage() + ". Nothing was stopped; without --snapshot, ./bourse down stops "
                + "the exchange and loses nothing", failure);
        }
    }
}
