package io.bourse.deploy.maintenance;

import io.bourse.deploy.backup.BackupStore;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.Servers;
import io.bourse.deploy.servers.Stores;
import io.bourse.node.BackupNode;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.RecordingCut;
import io.bourse.node.recording.RestoreMark;
import io.bourse.persistence.admin.DatabaseExport;
import io.bourse.persistence.admin.ExportHeader;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /** A part of a backup. */
    private enum Part { MEMBERS, POSTGRES }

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

    private BackupFolder backup;
    private BackupFolder members;
    private Path export;
    private Path users;

    @Override
    public Integer call() throws Exception {
        key.requireNoneUnless(BackupStore.isStore(source));
        final Path temporary = Files.createTempDirectory(workDir.toAbsolutePath(), "bourse-restore");
        try {
            if (!BackupStore.isStore(source) && Format2.isBackup(sourceFolder())) {
                restoreFormat2(sourceFolder());
                return 0;
            }
            prepare(temporary);
            if (target.host().isPresent()) {
                restoreInstallation(target.host().get(), temporary.resolve("member"));
            } else {
                restoreFolder();
            }
            if (only != Part.POSTGRES) {
                progress.say(PAUSED);
            }
        } catch (final IOException | SQLException | NodeException | IllegalStateException e) {
            throw new StartupException("cannot restore from " + source + ": " + e.getMessage(), e);
        } finally {
            DataFolder.deleteTree(temporary);
        }
        return 0;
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
            restoreMembers(saved, folder);
        }
        progress.say("A backup of Bourse 0.4.0 has no users and keys; " + (Files.exists(folder.postgres()) ?
            "those of the folder were kept" : "the new folder has none of them") + ". ./bourse up migrates the folder.");
    }

    /** Fetches, cuts and verifies the backup before anything is replaced. */
    private void prepare(final Path temporary) throws IOException {
        final boolean isStore = BackupStore.isStore(source);
        if (isStore) {
            fetch(key.open(source, target), temporary);
        }
        backup = isStore ? new BackupFolder(temporary) : sourceFolder();
        final boolean isFolder = Files.isDirectory(backup.root().resolve("cluster"));
        if (!isFolder && (only != Part.POSTGRES || until != null)) {
            throw new StartupException(source + " is not a folder of ./bourse cluster backup; nothing was changed");
        }
        export = isFolder ? backup.database() : backup.root();
        users = isFolder ? backup.newestExport() : export;
        if (only != Part.MEMBERS) {
            for (final Path file : Stream.of(export, users).distinct().toList()) {
                DatabaseExport.verify(file);
            }
        }
        members = until == null ? backup : new BackupFolder(temporary);
        if (until != null) {
            if (ExportHeader.of(users).filter(header -> !header.time().isAfter(until)).isEmpty()) {
                throw new IOException("its copy of PostgreSQL is newer than " + until + "; only a store keeps earlier backups");
            }
            if (!isStore) {
                BackupNode.restore(backup.root(), temporary);
            }
            RecordingCut.atTime(temporary, until);
            progress.step("left out all commands after " + until);
        }
        if (only == null && !ExportHeader.of(export).map(members::hasEventsOf).orElse(true)) {
            throw new IOException("it lacks the events that follow its copy of PostgreSQL; choose another time with --until");
        }
    }

    /** PostgreSQL can only be rolled forward and the log can only be cut, so they come from the backups on either side. */
    private void fetch(final BackupStore store, final Path folder) throws IOException {
        final NavigableSet<Instant> times = store.times();
        if (times.isEmpty()) {
            throw new IOException("it has no backups");
        }
        final Instant time = until == null ? times.last() : until;
        if (time.isBefore(times.first()) || time.isAfter(times.last())) {
            throw new IOException("--until must be from " + times.first() + " to " + times.last());
        }
        store.extract(times.floor(time), Predicate.not(BackupFolder::isOfMembers), folder);
        store.extract(times.ceiling(time), BackupFolder::isOfMembers, folder);
        progress.step("fetched PostgreSQL of " + times.floor(time) + " and the log until " + times.ceiling(time));
    }

    private void restoreInstallation(final HostFile host, final Path member) throws IOException, SQLException {
        if (only != Part.POSTGRES) {
            for (final String url : ConfigOption.operator(host).gatewayUrls()) {
                if (HealthCheck.of(url).status() != 0) {
                    throw new StartupException("the gateway " + url + " runs: stop all roles but the members first");
                }
            }
            BackupNode.restore(members.root(), member);
            RestoreMark.append(member, Instant.now());
        }
        if (only != Part.MEMBERS) {
            restoreDatabase(Stores.of(target).postgres());
        }
        if (only != Part.POSTGRES) {
            new RemoteMembers(host).restore(member);
        }
    }

    private void restoreFolder() throws Exception {
        final DataFolder saved = backup.dataFolder();
        saved.members().ifPresent(DataFolder.at(target.path())::prepare);
        final DataFolder folder = target.folder();
        RoleProcess.requireNoneRunning(folder);
        try (AutoCloseable _ = folder.lock(); Servers servers = new Servers(folder)) {
            if (only != Part.POSTGRES) {
                restoreMembers(members, folder);
                final Instant now = Instant.now();
                for (int member = 0; member < folder.members().orElseThrow(); member++) {
                    RestoreMark.append(folder.member(member), now);
                }
                folder.markIdentity(saved.identity());
            }
            if (only != Part.MEMBERS) {
                Servers.endOrphans(folder);
                putAside(folder.postgres());
                servers.startPostgres();
                restoreDatabase(Postgres.of(servers.addresses().postgresUrl(), PostgresServer.USER,
                    new Secrets(folder.secrets()).postgresPasswordFile()));
                for (final String name : BackupFolder.KEYS) {
                    restoreFile(saved.root().resolve(name), folder.root().resolve(name));
                }
            }
        }
    }

    private void restoreMembers(final BackupFolder saved, final DataFolder folder) throws IOException {
        for (int member = 0; member < folder.members().orElseThrow(); member++) {
            putAside(folder.member(member));
            BackupNode.restore(saved.root(), folder.member(member));
            progress.step("made " + folder.member(member));
        }
    }

    private void restoreDatabase(final Postgres postgres) throws IOException, SQLException {
        progress.step("restored PostgreSQL at event " + DatabaseExport.restore(postgres, export, users));
    }

    private void restoreFile(final Path saved, final Path file) throws IOException {
        if (Files.exists(saved) && (!Files.exists(file) || Files.mismatch(saved, file) >= 0)) {
            putAside(file);
            Files.copy(saved, file);
        }
    }

    private void putAside(final Path path) throws IOException {
        MemberMaintenance.putAside(path).ifPresent(old -> progress.step("kept " + old));
    }
}
