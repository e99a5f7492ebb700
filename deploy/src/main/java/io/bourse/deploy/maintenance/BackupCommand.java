package io.bourse.deploy.maintenance;

import io.bourse.deploy.backup.BackupStore;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.admin.DatabaseExport;
import io.bourse.persistence.admin.ExportHeader;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Copies PostgreSQL and then the members. In this order the members have every event that the tables contain, so persistence
 * can catch up after a restore. For the same reason an incremental backup need not export history.
 */
@Command(
    name = "backup", mixinStandardHelpOptions = true,
    description = "Copies PostgreSQL (users, keys, history), then snapshot, log and events of a running exchange into a folder, "
        + "and follows the members until Ctrl-C. A folder that exists is brought up to date. See ./bourse cluster restore.")
public final class BackupCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Option(names = "--to", required = true, paramLabel = "DIR", description = "Folder of the copy, preferably on another " +
        "host's disk.")
    private Path copy;

    @Option(names = "--once", description = "End when the copy is complete.")
    private boolean isOnce;

    @Option(names = "--store", paramLabel = "DIR|s3://BUCKET/FOLDER", description = "Also adds the copy to a store that keeps " +
        "earlier backups; only changes are written. Implies --once. S3 needs AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, and " +
        "AWS_ENDPOINT_URL or AWS_REGION.")
    private String location;

    @Mixin
    private StoreKeyOption key = new StoreKeyOption();

    @Option(names = "--metrics-file", paramLabel = "FILE", description = "After a complete backup, writes its time there for "
        + "the textfile collector of the node exporter. Implies --once.")
    private Path metricsFile;

    @Option(names = "--keep-days", paramLabel = "N", description = "Removes older backups from the store. Default: keeps all")
    private Integer keepDays;

    @Option(names = "--full-after", paramLabel = "EVENTS", defaultValue = "3000000", description = "A single run exports " +
        "history only if this many events have followed the previous export; a restore has to apply them again. 0: always. " +
        "Default: ${DEFAULT-VALUE}")
    private long fullAfterEvents;

    private final Progress progress = new Progress(System.out);

    @Override
    public Integer call() {
        final BackupFolder backup = new BackupFolder(copy.toAbsolutePath().normalize());
        if (copy.startsWith("s3:")
            || location != null && Path.of(location).toAbsolutePath().normalize().startsWith(backup.root())) {
            throw new StartupException("--to is a local folder, and --store is a bucket or a folder outside it");
        }
        if (keepDays != null && (keepDays < 1 || location == null) || fullAfterEvents < 0) {
            throw new StartupException("--keep-days must be 1 or more and needs --store; --full-after must be 0 or more");
        }
        key.requireNoneUnless(location != null);
        isOnce |= location != null || metricsFile != null;
        final Postgres postgres = Stores.of(target).postgres();
        try {
            final BackupStore store = location == null ? null : key.open(location, target);
            Files.createDirectories(copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            try (FileChannel lock = backup.openLock()) {
                if (lock.tryLock() == null) {
                    throw new StartupException("another backup writes to " + copy + ": wait for its end");
                }
                final ExportHeader header = update(backup, postgres);
                if (store != null) {
                    add(store, header);
                }
            }
            if (metricsFile != null) {
                DataFolder.writeAtomically(
                    metricsFile, "bourse_backup_timestamp_seconds " + Instant.now().getEpochSecond() + "\n", "rw-r--r--");
            }
        } catch (final IOException | SQLException e) {
            throw new StartupException("the backup has failed; earlier ones remain valid: " + e, e);
        }
        return 0;
    }

    /** Brings the folder up to date and returns the header of its newest export. */
    private ExportHeader update(final BackupFolder backup, final Postgres postgres) throws IOException, SQLException {
        final Path export = copy.resolve("export.new");
        Files.deleteIfExists(export);
        final ExportHeader full = ExportHeader.of(backup.database()).orElse(null);
        if (full != null) {
            final ExportHeader users = DatabaseExport.writeHeader(postgres, export);
            if (!users.origin().equals(full.origin())) {
                Files.delete(export);
                throw new StartupException(
                    copy + " is a backup of another exchange, or from before a restore: choose a new folder");
            }
            if (isOnce && users.follows(full, fullAfterEvents)) {
                progress.step("incremental: the copy of PostgreSQL stays that of event " + full.eventSequence());
                copyMembers(backup, export, backup.users());
                if (backup.hasEventsOf(full)) {
                    return users;
                }
                progress.step("the members have removed events since the previous backup, so history is exported again");
            }
            Files.deleteIfExists(export);
        }
        final ExportHeader header = DatabaseExport.write(postgres, export);
        progress.step("copied PostgreSQL at event " + header.eventSequence());
        copyMembers(backup, export, backup.database());
        if (isOnce && !backup.hasEventsOf(header)) {
            throw new StartupException("the members have removed events during the export: raise their --event-history");
        }
        return header;
    }

    private void copyMembers(final BackupFolder backup, final Path export, final Path place) {
        target.host().map(host -> MemberCopy.of(host, progress)).orElseGet(() -> MemberCopy.ofRunning(target.folder(), progress))
            .follow(backup.root(), isOnce, () -> complete(backup, export, place));
    }

    /** Replaces the previous export only now: until here the new one was ahead of the copy of the members. */
    private void complete(final BackupFolder backup, final Path export, final Path place) {
        try {
            if (target.host().isEmpty()) {
                final DataFolder saved = backup.dataFolder();
                saved.prepare(target.memberFolders().size());
                saved.markIdentity(target.folder().identity());
                for (final String name : BackupFolder.KEYS) {
                    Files.copy(target.path().resolve(name), saved.root().resolve(name), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            if (place.equals(backup.database())) {
                Files.deleteIfExists(backup.users());
            }
            Files.move(export, place, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            throw new StartupException("cannot complete the backup in " + copy + ": " + e, e);
        }
    }

    private void add(final BackupStore store, final ExportHeader header) throws IOException {
        final long addedLength = store.add(copy, header.time(), header.origin());
        if (keepDays != null) {
            progress.step("removed " + store.removeBefore(header.time().minus(Duration.ofDays(keepDays))) + " old backups");
        }
        progress.step(String.format(Locale.ROOT, "added %,d bytes to %s, which has backups from %s to %s",
            addedLength, location, store.times().first(), header.time()));
    }
}
