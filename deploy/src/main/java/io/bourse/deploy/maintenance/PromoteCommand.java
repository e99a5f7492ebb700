package io.bourse.deploy.maintenance;

import io.bourse.config.ClusterOptions;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.StandbyOptions;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.MemberState;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.servers.Stores;
import io.bourse.node.BackupNode;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.RestoreMark;
import io.bourse.persistence.admin.DatabaseExport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.Callable;

/** Restores the second site from the copy of its standby: the members first, because trading needs nothing else. */
@Command(name = "promote", mixinStandardHelpOptions = true,
    description = "Lets the second site take over after the first is lost. Run it on the host of the standby. It refuses while "
        + "the first site has a leader that it can reach. Withdrawals are paused afterwards.")
public final class PromoteCommand implements Callable<Integer> {
    private static final long STOP_MS_MAX = 60_000;
    private static final long STOP_LOOK_MS = 100;

    private final Progress progress = new Progress(System.out);

    @Mixin
    private ConfigOption config;

    @Option(names = "--dry-run", description = "Only say how far the copy reaches.")
    private boolean isDryRun;

    @Override
    public Integer call() throws InterruptedException {
        try {
            final HostFile host = config.host();
            final StandbyOptions options = ClusterOptions.read(new StandbyOptions(), host.arguments(HostRole.STANDBY));
            final StandbyFolder folder = new StandbyFolder(options.dataDir());
            if (folder.reach().isEmpty() || Files.notExists(folder.backup().database())) {
                throw new StartupException("the copy is not complete yet; see the log of bourse@standby");
            }
            if (!isDryRun) {
                promote(host, new RemoteMembers(options), folder);
            }
            progress.say(folder.reach().orElseThrow() +
                (isDryRun ? "" : ". Later commands may be lost. " + RestoreCommand.PAUSED));
        } catch (final IOException | SQLException | NodeException | IllegalArgumentException | IllegalStateException e) {
            throw new StartupException("cannot promote this site: " + e.getMessage(), e);
        }
        return 0;
    }

    private void promote(final HostFile host, final RemoteMembers firstSite, final StandbyFolder folder)
        throws IOException, SQLException, InterruptedException {
        final RemoteMembers members = new RemoteMembers(host);
        if (members.states().anyMatch(state -> state.logPosition() >= 0)) {
            throw new StartupException("members of this site run already. If a promotion has failed half-way, complete it with "
                + "bourse cluster restore --from " + folder.root() + " and, if they trade, --only postgres");
        }
        if (members.states().count() < ConfigOption.operator(host).endpoints().memberCount()) {
            throw new StartupException("not all members of this site respond: start bourse@member on each of its hosts");
        }
        if (firstSite.states().anyMatch(MemberState::isActive)) {
            throw new StartupException("the first site runs: stop its members first, or both sites would trade");
        }
        DataFolder.writeAtomically(folder.promoted(), Instant.now() + "\n", "rw-r--r--");
        final Path member = folder.root().resolve("member.outgoing");
        try (FileChannel lock = folder.backup().openLock()) {
            for (long waitedMs = 0; lock.tryLock() == null; waitedMs += STOP_LOOK_MS) {
                if (waitedMs >= STOP_MS_MAX) {
                    throw new StartupException("the standby does not release its copy: restart it, and promote again");
                }
                Thread.sleep(STOP_LOOK_MS);
            }
            DataFolder.deleteTree(member);
            BackupNode.restore(folder.root(), member);
            RestoreMark.append(member, Instant.now());
            members.restore(member);
        } finally {
            DataFolder.deleteTree(member);
        }
        progress.step("the members run; gateways take orders as soon as they have started");
        final Path export = folder.backup().database();
        progress.step("restored PostgreSQL at event " + DatabaseExport.restore(Stores.of(host).postgres(), export, export));
    }
}
