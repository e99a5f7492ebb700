package io.bourse.deploy.recovery;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.KeptItem;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.members.MemberCopy;
import io.bourse.deploy.recovery.store.BackupStore;
import io.bourse.deploy.recovery.store.DamagedObjectException;
import io.bourse.deploy.servers.Stores;
import io.bourse.node.DiskSpace;
import io.bourse.node.exit.NodeException;
import io.bourse.persistence.admin.ExportHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;

/** Updates a backup folder, and adds it to a store. */
@Command(
    name = "backup", mixinStandardHelpOptions = true,
    description = "Copies the snapshot, log and events of a running exchange and its PostgreSQL into a folder, and follows the "
        + "members until Ctrl-C. A folder that exists is brought up to date. See ./bourse cluster restore.")
public final class BackupCommand implements Callable<Integer> {
    /** A store is about this much smaller than a backup folder. */
    private static final int STORE_COMPRESSION = 3;

    @Mixin
    private TargetOption target;

    @Option(names = "--to", required = true, paramLabel = "DIR",
        description = "Folder of the copy, preferably on another host's disk.")
    private Path copy;

    @Option(names = "--once", description = "End when the copy is complete.")
    private boolean isOnce;

    @Option(names = "--store", paramLabel = "DIR|s3://BUCKET/FOLDER", description = "Also adds the copy to a store that keeps " +
        "earlier backups; only changes are written. Implies --once. S3 needs AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, and " +
        "AWS_ENDPOINT_URL or AWS_REGION.")
    private String location;

    @Mixin
    private StoreKeyOption key = new StoreKeyOption();

    @Option(names = "--unsafe-unencrypted", description = "Begins a store without --key-file. Whoever can read it then has the "
        + "customers' data, and for a data folder also the master key and an operator's secret.")
    private boolean isUnencrypted;

    @Option(names = "--metrics-file", paramLabel = "FILE", description = "After a complete backup, writes its time there for "
        + "the textfile collector of the node exporter. Implies --once.")
    private Path metricsFile;

    @Option(names = "--keep-days", paramLabel = "N", description = "Removes older backups from the store. Default: keeps all")
    private Integer keepDays;

    @Option(names = "--repair", description = "Reads the chunks that the store already has, and replaces damaged ones. " +
        "Default: only after a verification has found damage")
    private boolean isRepair;

    @Option(names = "--full-after", paramLabel = "EVENTS", defaultValue = "3000000", description = "A single run exports " +
        "history only if this many events have followed the previous export; a restore has to apply them again. 0: always. " +
        "Default: ${DEFAULT-VALUE}")
    private long fullAfterEvents;

    private final Progress progress = new Progress(System.out);

    @Override
    public Integer call() {
        final BackupFolder backup = validFolder();
        isOnce |= location != null || metricsFile != null;
        final BackupStore store = location == null ? null : openStore();
        final MemberCopy members = target.host().map(host -> MemberCopy.of(host, progress))
            .orElseGet(() -> MemberCopy.ofRunning(target.folder(), progress));
        try (BackupWriter writer = new BackupWriter(members, Stores.of(target).postgres(), progress, () -> false)) {
            Runtime.getRuntime().addShutdownHook(new Thread(writer::close, "backup-stop"));
            Files.createDirectories(copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            try (FileChannel lock = backup.openLock()) {
                if (lock.tryLock() == null) {
                    throw new StartupException("another backup writes to " + copy + ": wait for its end");
                }
                write(writer, backup, store);
            }
        } catch (final CancellationException stopped) {
            return isOnce ? 1 : 0;
        } catch (final IOException | NodeException | IllegalArgumentException e) {
            throw failure(e);
        }
        return 0;
    }

    /** A store that was begun without a key goes on, because its backups must not stop at an upgrade. */
    private BackupStore openStore() {
        try {
            final BackupStore store = key.open(location, target);
            if (!key.isGiven() && !isUnencrypted && store.times().isEmpty()) {
                throw new StartupException("a new store needs a key: make one with (umask 077; openssl rand -hex 32 > " +
                    "backup-key), and add --key-file backup-key. Keep a copy offline, away from this host and the store, " +
                    "because nothing can be restored without it. For a trial, --unsafe-unencrypted does without a key");
            }
            return store;
        } catch (final IOException | IllegalArgumentException e) {
            throw failure(e);
        }
    }

    private static StartupException failure(final Exception cause) {
        return new StartupException("the backup has failed; earlier ones remain valid: " + Failures.text(cause), cause);
    }

    private BackupFolder validFolder() {
        final BackupFolder backup = new BackupFolder(copy.toAbsolutePath().normalize());
        if (copy.startsWith("s3:")
            || location != null && Path.of(location).toAbsolutePath().normalize().startsWith(backup.root())) {
            throw new StartupException("--to is a local folder, and --store is a bucket or a folder outside it");
        }
        if (keepDays != null && (keepDays < 1 || location == null) || fullAfterEvents < 0) {
            throw new StartupException("--keep-days must be 1 or more and needs --store; --full-after must be 0 or more");
        }
        if (isRepair && location == null) {
            throw new StartupException("--repair needs --store");
        }
        if (isUnencrypted && (location == null || key.isGiven())) {
            throw new StartupException("--unsafe-unencrypted is for a --store without --key-file");
        }
        key.requireNoneUnless(location != null);
        return backup;
    }

    private void write(final BackupWriter writer, final BackupFolder backup, final BackupStore store) throws IOException {
        backup.finishAdoption();
        DataFolder.deleteTree(backup.successor().root());
        final String origin = writer.requireSameExchange(backup).origin();
        final Optional<Instant> stored = store == null ? Optional.empty() : store.newest(origin);
        final boolean isFetched = stored.isPresent() && fetchUnlessPresent(store, stored.get(), backup);
        final ExportHeader header = writer.update(isFetched ? backup.successor() : backup, isOnce ? fullAfterEvents : 0);
        if (isFetched) {
            backup.adoptSuccessor();
        }
        if (target.host().isEmpty()) {
            copyFiles(target.folder(), backup.dataFolder());
        }
        progress.step("the copy in " + backup.root() + " is complete" + (isOnce ? "" : ", and goes on until Ctrl-C"));
        if (store != null) {
            add(store, backup, header);
        }
        report();
        if (!isOnce) {
            writer.follow(backup);
        }
    }

    /**
     * A backup continues the log of the store's newest one, so that every time between them can be restored. Returns whether
     * that one was fetched into the successor of the folder.
     */
    private boolean fetchUnlessPresent(final BackupStore store, final Instant newest, final BackupFolder backup)
        throws IOException {
        if (BackupWriter.headerOf(backup.newestExport()).filter(own -> own.time().equals(newest)).isPresent()) {
            if (!isRepair) {
                store.trust(newest);
            }
            final long repairedLength = store.repair(newest, backup.root());
            if (repairedLength > 0) {
                progress.step(String.format(Locale.ROOT, "replaced %,d damaged bytes in %s", repairedLength, location));
            }
            return false;
        }
        final Predicate<String> isWanted = path -> BackupFolder.isOfMembers(path) || BackupFolder.isOfDatabase(path);
        DiskSpace.require(backup.root(), store.length(newest, isWanted), "the store's newest backup");
        progress.step("fetching the store's backup of " + newest + " to continue it");
        try {
            store.extract(newest, isWanted, backup.successor().root());
            return true;
        } catch (final DamagedObjectException damaged) {
            progress.step("that backup cannot be continued: " + damaged.getMessage());
            DataFolder.deleteTree(backup.successor().root());
            return false;
        }
    }

    private static void copyFiles(final DataFolder folder, final DataFolder saved) throws IOException {
        saved.prepare(folder.members().orElseThrow());
        for (final KeptItem item : KeptItem.copiedAsFiles()) {
            for (final Path path : item.pathsIn(folder.root())) {
                DataFolder.copyAtomically(folder.root().resolve(path), saved.root().resolve(path));
            }
        }
    }

    private void add(final BackupStore store, final BackupFolder backup, final ExportHeader header) throws IOException {
        if (!BackupStore.isBucket(location) && store.times().isEmpty()) {
            DiskSpace.require(Path.of(location), DiskSpace.lengthOf(backup.root()) / STORE_COMPRESSION, "the store");
        }
        final long addedLength = store.add(backup.root(), header.time(), header.origin());
        if (keepDays != null) {
            progress.step("removed " + store.removeBefore(header.time().minus(Duration.ofDays(keepDays))) + " old backups");
        }
        progress.step(String.format(Locale.ROOT, "added %,d bytes to %s, which has backups from %s to %s",
            addedLength, location, store.times().first(), header.time()));
        if (!key.isGiven()) {
            progress.say("Whoever can read this store has all its data. Begin a new one with --key-file, and then delete it.");
        }
    }

    private void report() throws IOException {
        if (metricsFile != null) {
            DataFolder.writeAtomically(
                metricsFile, "bourse_backup_timestamp_seconds " + Instant.now().getEpochSecond() + "\n", "rw-r--r--");
        }
        BackupMetrics.note(target, new io.bourse.accounts.data.Command.NoteBackup(), progress);
        final List<KeptItem> others =
            target.host().isPresent() ? KeptItem.outsideBackupOfInstallation() : KeptItem.outsideBackupOf(target.folder());
        if (!others.isEmpty()) {
            progress.say("Keep these yourself, because no backup has them (docs/reference/what-to-keep.md):");
            others.forEach(item -> progress.say("  " + item.title()));
        }
    }
}
