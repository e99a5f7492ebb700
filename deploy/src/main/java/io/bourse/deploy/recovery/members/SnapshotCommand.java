package io.bourse.deploy.recovery.members;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Takes a snapshot on every member in addition to the scheduled ones, so that a later start replays less of the log. */
@Command(
    name = "snapshot", mixinStandardHelpOptions = true,
    description = "Takes a snapshot on every member now, and returns when a majority has it. Snapshots are also taken on a " +
        "schedule; a start replays only the log after the newest one.")
public final class SnapshotCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    @Mixin
    private TargetOption target;

    @Override
    public Integer call() {
        final SnapshotWait wait = target.host().map(SnapshotWait::request).orElseGet(() -> SnapshotWait.request(target.folder()));
        System.out.println("the leader has written into the log that every member takes a snapshot");
        if (wait.isPossible()) {
            report(wait, TIMEOUT);
        } else {
            System.out.println("no control port of a member responds, so this command cannot wait for the snapshot");
        }
        return 0;
    }

    /** Takes a snapshot and reports it. Throws {@link StartupException} unless a majority has it in time. */
    public static void take(final DataFolder folder, final Duration timeout) {
        report(SnapshotWait.request(folder), timeout);
    }

    private static void report(final SnapshotWait wait, final Duration timeout) {
        final List<Integer> lacking = wait.awaitMajority(new Progress(System.out), timeout);
        System.out.println("all members " + (lacking.isEmpty() ? "" : "but " + lacking + " ") + "have taken a snapshot");
    }
}
