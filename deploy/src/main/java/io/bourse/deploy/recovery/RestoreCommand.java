package io.bourse.deploy.recovery;

import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.PreparedBackup.Part;
import io.bourse.deploy.recovery.members.FolderReplacement;
import io.bourse.deploy.recovery.store.BackupStore;
import io.bourse.deploy.recovery.store.DamagedObjectException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.deploy.servers.Stores;
import io.bourse.node.BackupNode;
import io.bourse.node.exit.NodeException;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.Callable;

/** Restores the members and PostgreSQL from a backup. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = "Restores members and PostgreSQL from a backup, into a new data folder or one on which nothing runs. What is "
        + "replaced is kept under another name. In an installation it sends the backup to all members, which must run, and fills "
        + "an empty database; all other roles must be stopped.")
public final class RestoreCommand implements Callable<Integer> {
    static final String PAUSED =
        "Withdrawals are paused. Compare them with the wallet, then DELETE /api/v1/admin/withdrawal-pause; "
            + "see docs/operate/backup.md#after-a-restore.";

    private final Progress progress = new Progress(System.out);

    @Mixin
    private TargetOption target;

    @Option(names = "--from", required = true, paramLabel = "DIR|s3://BUCKET/FOLDER",
        description = "A store of backups, or a backup folder that is not being written to. With --only postgres, a file from " +
            "./bourse export database is also accepted.")
    private String source;

    @Mixin
    private StoreKeyOption key = new StoreKeyOption();

    @Option(names = "--until", paramLabel = "TIME", description = "Restores the exchange as it was at a time such as " +
        "2026-03-01T14:05:00Z. Default: the newest state")
    private Instant until;

    @Option(names = "--work-dir", paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "Folder with space for a temporary copy of the backup. Default: ${DEFAULT-VALUE}")
    private Path workDir;

    @Option(names = "--only", paramLabel = "members|postgres", description = "Restores one part. Default: both")
    private Part only;

    @Override
    public Integer call() throws Exception {
        key.requireNoneUnless(BackupStore.isStore(source));
        try (ScratchFolder scratch = new ScratchFolder(workDir)) {
            if (!BackupStore.isStore(source) && Format2.isBackup(sourceFolder())) {
                restoreFormat2(sourceFolder());
                return 0;
            }
            final PreparedBackup backup = BackupStore.isStore(source)
                ? PreparedBackup.ofStore(key.open(source, target), until, only, scratch, progress)
                : PreparedBackup.ofFolder(sourceFolder(), until, only, scratch, progress);
            if (target.host().isPresent()) {
                restoreInstallation(backup, target.host().get(), scratch.resolve("member"));
            } else {
                restoreFolder(backup);
            }
            if (only != Part.POSTGRES) {
                progress.say(PAUSED);
            }
        } catch (final DamagedObjectException e) {
            throw new StartupException("cannot restore from " + source + ": " + e.getMessage() +
                "; bourse check backups shows which times can be restored", e);
        } catch (final IOException | SQLException | NodeException | IllegalStateException e) {
            throw new StartupException("cannot restore from " + source + ": " + Failures.text(e), e);
        }
        return 0;
    }

    static void requireNoGateway(final HostFile host) {
        for (final String url : ConfigOption.operator(host).gatewayUrls()) {
            if (HealthCheck.of(url).status() != 0) {
                throw new StartupException("the gateway " + url + " runs: stop all roles but the members first");
            }
        }
    }

    private BackupFolder sourceFolder() {
        return new BackupFolder(Path.of(source).toAbsolutePath().normalize());
    }

    private void restoreFormat2(final BackupFolder saved) throws Exception {
        if (only == Part.POSTGRES || until != null || target.host().isPresent()) {
            throw new IOException("a backup of Bourse 0.4.0 holds only the members of a data folder: restore it with --data, " +
                "and without --until and --only postgres");
        }
        final DataFolder folder = DataFolder.at(target.path());
        RoleProcess.requireNoneRunning(folder);
        folder.prepare(folder.members().orElse(Format2.MEMBERS_OF_NEW_FOLDER), Format2.FORMAT);
        try (AutoCloseable _ = folder.lock()) {
            Format2.requireContinuable(folder, saved);
            for (int member = 0; member < folder.members().orElseThrow(); member++) {
                FolderReplacement.putAside(folder.member(member)).ifPresent(old -> progress.step("kept " + old));
                BackupNode.restore(saved.root(), folder.member(member));
                progress.step("made " + folder.member(member));
            }
        }
        progress.say("A backup of Bourse 0.4.0 has no users and keys; " + (Files.exists(folder.postgres()) ?
            "those of the folder were kept" : "the new folder has none of them") + ". ./bourse up migrates the folder.");
    }

    private void restoreInstallation(final PreparedBackup backup, final HostFile host, final Path member)
        throws IOException, SQLException {
        final Postgres postgres = only == Part.MEMBERS ? null : Stores.ownerOf(target);
        if (only != Part.POSTGRES) {
            requireNoGateway(host);
            backup.makeMember(member);
            new RemoteMembers(host).send(member);
        }
        if (only != Part.MEMBERS && backup.isRestoredIn(postgres)) {
            progress.step("PostgreSQL has this backup already");
        } else if (only != Part.MEMBERS) {
            backup.restoreDatabase(postgres, progress);
        }
        if (only != Part.POSTGRES) {
            new RemoteMembers(host).restore();
        }
    }

    private void restoreFolder(final PreparedBackup backup) throws Exception {
        backup.files().members().ifPresent(DataFolder.at(target.path())::prepare);
        final DataFolder folder = target.folder();
        RoleProcess.requireNoneRunning(folder);
        try (AutoCloseable _ = folder.lock()) {
            new FolderRestore(backup, folder, progress).run(only);
        }
    }
}
