package io.bourse.deploy.recovery;

import io.bourse.config.ClusterOptions;
import io.bourse.config.FileSync;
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
import io.bourse.node.exit.NodeException;
import io.bourse.persistence.database.Postgres;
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
        + "the first site has a leader that it can reach. Withdrawals are paused afterwards. If it fails, run it again.")
public final class PromoteCommand implements Callable<Integer> {
    private static final long STOP_MS_MAX = 60_000;
    private static final long STOP_LOOK_MS = 100;

    private final Progress progress = new Progress(System.out);

    @Mixin
    private ConfigOption config;

    @Option(names = "--dry-run", description = "Only say how far the copy reaches.")
    private boolean isDryRun;

    @Option(names = "--undo", description = "Cancels a promotion that has failed before any member of this site had data. "
        + "The standby then follows the first site again, and no longer stops it.")
    private boolean isUndo;

    @Override
    public Integer call() throws InterruptedException {
        if (isDryRun && isUndo) {
            throw new StartupException("give --dry-run or --undo, not both");
        }
        try {
            final HostFile host = config.host();
            final StandbyOptions options = ClusterOptions.read(new StandbyOptions(), host.arguments(HostRole.STANDBY));
            final StandbyFolder folder = new StandbyFolder(options.dataDir());
            if (folder.reach().isEmpty() || Files.notExists(folder.backup().database())) {
                throw new StartupException("the copy is not complete yet; see the log of bourse@standby");
            }
            if (isDryRun) {
                progress.say(folder.reach().orElseThrow().toString());
            } else if (isUndo) {
                undo(new RemoteMembers(host), folder);
            } else {
                promote(host, new RemoteMembers(options), folder);
                progress.say(folder.reach().orElseThrow() + ". Later commands may be lost. " + RestoreCommand.PAUSED);
            }
        } catch (final IOException | SQLException | NodeException | IllegalArgumentException | IllegalStateException e) {
            throw new StartupException("cannot promote this site: " + Failures.text(e) + "; mend that, and run this again", e);
        }
        return 0;
    }

    private void undo(final RemoteMembers members, final StandbyFolder folder) throws IOException {
        try (FileChannel promotion = folder.openPromotionLock()) {
            promotion.lock();
            if (members.allStates().stream().anyMatch(MemberState::hasData)) {
                throw new StartupException("members of this site have data and may have traded: complete the promotion by "
                    + "running it again, and see docs/operate/runbooks.md#return-to-the-first-site");
            }
            Files.deleteIfExists(folder.promoted());
        }
        progress.say("This site is not promoted. If the standby has stopped members of the first site, restart them.");
    }

    /** The state of the members shows how far an earlier attempt has come. */
    private void promote(final HostFile host, final RemoteMembers firstSite, final StandbyFolder folder)
        throws IOException, SQLException, InterruptedException {
        final RemoteMembers members = new RemoteMembers(host);
        final Path export = folder.backup().database();
        final PreparedBackup copy = new PreparedBackup(folder.backup(), export, export, folder.backup().dataFolder());
        final boolean hasBegun = members.allStates().stream().anyMatch(MemberState::hasData);
        if (hasBegun && Files.notExists(folder.promoted())) {
            throw new StartupException("members of this site have data that is not from this standby: stop them, move their "
                + "folders aside, and start them with second-site = true");
        }
        if (!hasBegun) {
            requireLost(firstSite);
            begin(members, firstSite, folder, copy);
        }
        members.startRemaining();
        progress.step("the members run; gateways take orders as soon as they have started");
        final Postgres postgres = Stores.of(host).postgres();
        if (!StandbyProcess.holdsEvents(postgres)) {
            DataFolder.writeAtomically(folder.databaseClaimed(), "", "rw-------");
        } else if (Files.exists(folder.databaseClaimed())) {
            progress.step("PostgreSQL is restored already");
            return;
        }
        copy.restoreDatabase(postgres, progress);
    }

    /** Whatever fails here leaves the first site alone, and the standby follows it again. */
    private void begin(
        final RemoteMembers members, final RemoteMembers firstSite, final StandbyFolder folder, final PreparedBackup copy)
        throws IOException, InterruptedException {
        final Path member = folder.root().resolve("member.outgoing");
        try (FileChannel promotion = folder.openPromotionLock(); FileChannel lock = folder.backup().openLock()) {
            promotion.lock();
            for (long waitedMs = 0; lock.tryLock() == null; waitedMs += STOP_LOOK_MS) {
                if (waitedMs >= STOP_MS_MAX) {
                    throw new StartupException("the standby does not release its copy: restart it, and promote again");
                }
                Thread.sleep(STOP_LOOK_MS);
            }
            folder.backup().finishAdoption();
            DataFolder.deleteTree(member);
            try {
                copy.makeMember(member);
                members.send(member);
            } finally {
                DataFolder.deleteTree(member);
            }
            requireLost(firstSite);
            DataFolder.writeAtomically(folder.promoted(), Instant.now() + "\n", "rw-------");
            FileSync.sync(folder.root());
        }
    }

    private static void requireLost(final RemoteMembers firstSite) {
        if (firstSite.states().anyMatch(MemberState::isActive)) {
            throw new StartupException("the first site runs: stop its members first, or both sites would trade");
        }
    }
}
