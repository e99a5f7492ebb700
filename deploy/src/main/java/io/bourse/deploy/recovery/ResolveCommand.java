package io.bourse.deploy.recovery;

import io.bourse.config.FileSync;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.PreparedBackup.Part;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.node.BackupNode;
import io.bourse.node.ClusterNode;
import io.bourse.node.NodeOptions;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.KeptHistory;
import io.bourse.node.recording.RecordingCut;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Ends a conflict between the histories of the members: it restores all of them from one, and lists what that gives up. */
@Command(
    name = "resolve", mixinStandardHelpOptions = true,
    description = "For members with conflicting histories. Without options, it shows what keeping each member's history would "
        + "give up, and changes nothing. With --keep, it lists those events and restores all members from that one. Their old "
        + "folders are kept under another name. In an installation, run that on the host of the kept member, with all other "
        + "roles stopped; on a data folder, nothing may run.")
public final class ResolveCommand implements Callable<Integer> {
    private final Progress progress = new Progress(System.out);

    @Mixin
    private TargetOption target;

    @ArgGroup(exclusive = false)
    private Choice choice;

    @Option(names = "--work-dir", paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "Folder with space for two copies of a member's folder and, in an installation, one of every member. "
            + "Default: ${DEFAULT-VALUE}")
    private Path workDir;

    private static final class Choice {
        @Option(names = "--keep", required = true, paramLabel = "N", description = "The member whose log is kept, from 0.")
        private int member;

        @Option(names = "--out", required = true, paramLabel = "FILE",
            description = "A new file for the events that are given up, as JSON Lines.")
        private Path list;
    }

    @Override
    public Integer call() throws Exception {
        if (choice != null && Files.exists(choice.list)) {
            throw new StartupException(choice.list + " already exists; keep it, and choose another name with --out");
        }
        final Optional<HostFile> host = target.host();
        try (ScratchFolder scratch = new ScratchFolder(workDir)) {
            if (choice == null) {
                show(host.isEmpty() ? target.memberFolders()
                    : new RemoteMembers(host.get()).copyRecordings(scratch.resolve("members")));
                return 0;
            }
            if (host.isPresent()) {
                resolveInstallation(host.get(), scratch);
            } else {
                resolveFolder(target.folder(), scratch);
            }
        } catch (final IOException | UncheckedIOException | SQLException | NodeException | IllegalStateException e) {
            throw new StartupException("the conflict is not resolved: " + Failures.text(e), e);
        }
        progress.say("Replace PostgreSQL and Redis before you start the other roles. " + RestoreCommand.PAUSED);
        return 0;
    }

    private void show(final List<Path> folders) {
        for (int member = 0; member < folders.size(); member++) {
            try {
                compare(folders, member, OutputStream.nullOutputStream());
            } catch (final NodeException | IllegalStateException unusable) {
                progress.say("member " + member + " cannot be kept: " + unusable.getMessage());
            }
        }
    }

    private void resolveInstallation(final HostFile host, final ScratchFolder scratch) throws IOException {
        final RemoteMembers members = new RemoteMembers(host);
        requireMember(members.count());
        final NodeOptions own = Optional.of(host).filter(it -> it.has(HostRole.MEMBER))
            .map(it -> ClusterNode.parse(it.arguments(HostRole.MEMBER))).filter(it -> it.memberId() == choice.member)
            .orElseThrow(() -> new StartupException("run this on the host of member " + choice.member + "; nothing was changed"));
        RestoreCommand.requireNoGateway(host);
        members.allStates();
        // No event may follow the list.
        IntStream.range(0, members.count()).forEach(members::stop);
        progress.step("stopped the members; if this command fails, run it again or restart them");
        final BackupFolder copy = prepare(members.copyRecordings(scratch.resolve("members")), own.dataDir(), scratch);
        new PreparedBackup(copy, copy.database(), copy.database(), copy.dataFolder()).makeMember(scratch.resolve("member"));
        members.send(scratch.resolve("member"));
        members.restore();
    }

    private void resolveFolder(final DataFolder folder, final ScratchFolder scratch) throws Exception {
        requireMember(folder.members().orElse(0));
        RoleProcess.requireNoneRunning(folder);
        try (AutoCloseable _ = folder.lock()) {
            final BackupFolder copy = prepare(target.memberFolders(), folder.member(choice.member), scratch);
            new FolderRestore(new PreparedBackup(copy, copy.database(), copy.database(), folder), folder, progress)
                .run(Part.MEMBERS);
        }
    }

    private void requireMember(final int count) {
        if (choice.member < 0 || choice.member >= count) {
            throw new StartupException("there is no member " + choice.member + ": --keep must be 0 to " + (count - 1));
        }
    }

    /** Writes the list, and makes a backup of the kept member that has only the events of its log. */
    private BackupFolder prepare(final List<Path> folders, final Path keptFolder, final ScratchFolder scratch)
        throws IOException {
        final Path list =
            Files.createFile(choice.list, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        final KeptHistory.Result result;
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(list))) {
            result = compare(folders, choice.member, out);
        } catch (final IOException | RuntimeException failure) {
            Files.delete(list);
            throw new StartupException("member " + choice.member + " cannot be kept, and no data was changed: "
                + Failures.text(failure), failure);
        }
        FileSync.sync(list);
        progress.step("wrote " + list);
        final BackupFolder copy = new BackupFolder(scratch.resolve("backup"));
        BackupNode.copyStopped(keptFolder, copy.root());
        RecordingCut.eventsAt(copy.root(), result.eventsEnd());
        return copy;
    }

    private KeptHistory.Result compare(final List<Path> folders, final int member, final OutputStream out) {
        final GivenUpEvents givenUp = new GivenUpEvents(out);
        final KeptHistory.Result result = KeptHistory.compare(folders, member, givenUp);
        progress.say("keeping member " + member + " gives up " + givenUp.summary());
        result.uncomparedIds().forEach(other -> progress.say("  This may be incomplete, because member " + other
            + " retains no event that member " + member + " has too."));
        return result;
    }
}
