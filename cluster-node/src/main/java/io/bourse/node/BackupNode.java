package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.aeron.security.CredentialsSupplier;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterOptions;
import io.bourse.config.Durability;
import io.bourse.config.FileSync;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.media.BackgroundResolver;
import io.bourse.media.EmbeddedDriver;
import io.bourse.media.Inputs;
import io.bourse.media.MediaDriverSettings;
import io.bourse.media.ResponsePorts;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.ArchiveExtent;
import io.bourse.node.recording.ArchivePurge;
import io.bourse.node.recording.ArchiveRepair;
import io.bourse.node.recording.EventReplication;
import io.bourse.node.recording.KeptSnapshots;
import io.bourse.node.recording.MemberArchives;
import io.bourse.node.recording.RecordingCut;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A continuous copy of a running cluster: the newest snapshot, the log after it and the events, in a folder that has the
 * layout of a member's. The backup does not vote and does not block the cluster. A member can start from a copy of the
 * folder.
 */
public final class BackupNode implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackupNode.class);
    private static final String LOCAL_CONTROL_CHANNEL = "aeron:ipc?term-length=64k";
    private static final int BACKUP_RESPONSE_STREAM_ID = 121;
    private static final int EVENTS_RESPONSE_STREAM_ID = 122;
    private static final long LOOK_INTERVAL_MS = 200;
    private static final long REMOVAL_INTERVAL_MS = TimeUnit.SECONDS.toMillis(10);
    private static final long COOL_DOWN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    /** While the log is not copied, the members are asked this often whether they still have it. */
    private static final long SOURCE_CHECK_MS = TimeUnit.SECONDS.toMillis(5);
    private static final int SEGMENT_LENGTH = 16 * 1024 * 1024;

    private final BackupOptions options;
    private final DataFolder folder;
    private final CredentialsSupplier credentials;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Supplier<Retention> retention;
    private final AtomicReference<CatchUp> catchUp = new AtomicReference<>(new CatchUp());
    private final Thread thread = new Thread(this::run, "backup");
    private BackupSource backupSource;
    private EmbeddedDriver driver;
    private Archive archive;
    private ClusterBackup backup;
    private ClusterBackup.Context backupContext;
    private long nextRemovalMs;
    private long nextSourceCheckMs;
    private long purgedKeptFrom = KeptSnapshots.NONE;
    /** Copy of the counter, whose memory is unmapped when the backup has ended. */
    private volatile long logPosition = -1;
    private volatile long eventPosition = -1;
    private volatile boolean isClosing;
    private volatile boolean isComplete;
    private volatile Throwable failure;

    /**
     * What a backup keeps in addition to its two newest snapshots and its history of events.
     *
     * @param time          every time from this one on can be restored
     * @param eventPosition the events from this position on are needed
     */
    public record Retention(Instant time, long eventPosition) {
        /** Nothing in addition. */
        public static final Retention LEAST = new Retention(Instant.MAX, Long.MAX_VALUE);
    }

    private BackupNode(
        final BackupOptions options, final DataFolder folder, final PrincipalKey key, final Supplier<Retention> retention) {
        this.retention = retention;
        this.options = options;
        this.folder = folder;
        this.credentials = new MemberCredentials(key);
    }

    /**
     * Starts a backup. The cluster need not be running yet.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names it
     * @throws NodeException            if the folder is in use or damaged
     */
    public static BackupNode launch(final BackupOptions options) {
        return launch(options, () -> Retention.LEAST);
    }

    /** Starts a backup that asks, on its own thread, what it must keep. */
    public static BackupNode launch(final BackupOptions options, final Supplier<Retention> retention) {
        final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.ADMIN.prefix());
        final DataFolder folder = DataFolder.open(options.dataDir());
        final BackupNode node = new BackupNode(options, folder, key, retention);
        try {
            node.start();
            return node;
        } catch (final RuntimeException startFailure) {
            node.release();
            throw startFailure;
        }
    }

    /**
     * Parses command-line arguments.
     *
     * @throws IllegalArgumentException if an option is invalid, unknown or missing; the message names it
     */
    public static BackupOptions parse(final String... args) {
        return ClusterOptions.read(new BackupOptions(), args);
    }

    /**
     * Runs a backup until it is stopped or, if it is to run once, complete. Exit codes: 0, 1 for a failure, 2 for invalid
     * options.
     */
    public static void main(final String[] args) {
        final BackupNode node;
        try {
            final BackupOptions options = parse(args);
            if (options.isHelp()) {
                return;
            }
            node = launch(options);
        } catch (final IllegalArgumentException wrong) {
            System.err.println("cluster-backup: " + wrong.getMessage());
            System.exit(2);
            return;
        } catch (final NodeException refused) {
            System.err.println("cluster-backup: " + refused.getMessage());
            System.exit(1);
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(node::close, "backup-stop"));
        final Throwable failure = node.awaitEnd();
        if (failure != null) {
            System.err.println("cluster-backup: " + ClusterNode.reason(failure));
            Runtime.getRuntime().halt(1);
        }
        System.exit(0);
    }

    /**
     * Creates a member's folder from a backup. The backup is verified and keeps its data.
     *
     * @param backupDir folder of a backup that is not running
     * @param memberDir folder to create; must not exist
     * @throws NodeException if the backup is in use, damaged or without a cluster log, or if it cannot be copied
     */
    public static void restore(final Path backupDir, final Path memberDir) {
        if (!Files.exists(backupDir.resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
            throw new NodeException(backupDir + " is not a backup: it has no log of a cluster");
        }
        try (DataFolder backup = DataFolder.open(backupDir)) {
            // A member must never start from a part of the files.
            final Path draft = memberDir.resolveSibling(memberDir.getFileName() + ".new");
            IoUtil.delete(draft.toFile(), false);
            copyParts(backupDir, draft);
            RecordingCut.eventsAtEndOfLog(draft);
            FileSync.sync(draft);
            FileSync.sync(Files.move(draft, memberDir, StandardCopyOption.ATOMIC_MOVE).toAbsolutePath().getParent());
            backup.markClean();
        } catch (final IOException failure) {
            throw new NodeException("backup " + backupDir + " cannot be copied to " + memberDir + ": " + failure, failure);
        }
    }

    /** Makes a backup of the folder of a member that does not run. That folder may be refused, and is only read. */
    public static void copyStopped(final Path memberDir, final Path backupDir) throws IOException {
        copyParts(memberDir, backupDir);
        ArchiveRepair.repair(backupDir.resolve("archive"), DataFolder.isStoppedCleanly(memberDir));
    }

    private static void copyParts(final Path source, final Path target) throws IOException {
        DiskSpace.require(target, DiskSpace.lengthOf(source.resolve("archive")), "the folder of a member");
        for (final String part : List.of("archive", "cluster")) {
            copyContent(source.resolve(part), Files.createDirectories(target.resolve(part)));
        }
    }

    private static void copyContent(final Path source, final Path target) throws IOException {
        try (Stream<Path> files = Files.list(source)) {
            for (final Path file : files.filter(BackupNode::isContent).toList()) {
                // The member will treat the copied files as its own and as durable.
                FileSync.sync(Files.copy(file, target.resolve(file.getFileName())));
            }
        }
        FileSync.sync(target);
    }

    /**
     * Reads all recordings of a backup that is not running, and repairs the effects of an unclean stop.
     *
     * @throws NodeException if it is in use or damaged
     */
    public static void verify(final Path backupDir) {
        try (DataFolder backup = DataFolder.open(backupDir)) {
            backup.markClean();
        }
    }

    /** Mark files identify the last process that wrote here, and must not be copied. */
    private static boolean isContent(final Path file) {
        return Files.isRegularFile(file) && !file.getFileName().toString().contains("-mark");
    }

    /** Whether the backup has caught up at any time since its start. */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Completes when the copy has everything that the members have acknowledged so far. It fails if the copy stands still for
     * too long or ends. Call it again only after that.
     */
    public CompletableFuture<Void> catchUp() {
        final CatchUp next = new CatchUp();
        catchUp.set(next);
        if (hasEnded()) {
            failCatchUp();
        }
        return next.done();
    }

    /** Whether the backup has stopped and released everything. */
    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Log position up to which the Raft log is copied; -1 before anything is. */
    public long logPosition() {
        return logPosition;
    }

    /** Position up to which the events are copied; -1 before anything is. */
    public long eventPosition() {
        return eventPosition;
    }

    /** Waits until the backup has ended. Returns the cause of a failure; null if it was closed or has completed a single run. */
    public Throwable awaitEnd() {
        try {
            ended.await();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return failure;
    }

    /** Stops the backup and leaves its folder clean. */
    @Override
    public void close() {
        isClosing = true;
        awaitEnd();
    }

    private void start() {
        driver = EmbeddedDriver.launch(driverContext());
        archive = Archive.launch(archiveContext());
        thread.start();
        LOGGER.info("backup started in {}", folder.path());
    }

    private void run() {
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .driverTimeoutMs(MemberContexts.DRIVER_TIMEOUT_MS)
            .awaitingIdleStrategy(new SleepingMillisIdleStrategy(1))
            .errorHandler(this::onError));
            AeronArchive local = AeronArchive.connect(localArchive(EVENTS_RESPONSE_STREAM_ID).aeron(aeron))) {
            copy(local, new MemberArchives(aeron, options.endpoints(), credentials, options.host()));
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (final IOException | RuntimeException stopped) {
            failure = stopped;
        } finally {
            release();
        }
    }

    private void copy(final AeronArchive local, final MemberArchives members) throws IOException, InterruptedException {
        checkSource(local, members);
        backupSource = new BackupSource(KeptSnapshots.read(folder.cluster().toPath()).newestPosition());
        backupContext = backupContext();
        backup = ClusterBackup.launch(backupContext);
        final ArchivePurge purge = new ArchivePurge("backup", local);
        try (EventReplication events = new EventReplication(local, members)) {
            while (!isClosing && failure == null && !(isComplete() && options.isOnce())) {
                backupSource.memberId().ifPresent(events::poll);
                eventPosition = events.position();
                logPosition = backupContext.liveLogPositionCounter().get();
                final ClusterBackup.State state = ClusterBackup.State.get(backupContext.stateCounter().get());
                if (state == ClusterBackup.State.BACKING_UP) {
                    removeOld(purge);
                } else if (state != ClusterBackup.State.SNAPSHOT_RETRIEVE && System.currentTimeMillis() >= nextSourceCheckMs) {
                    checkSource(local, members);
                }
                advance(catchUp.get(), state, members);
                Thread.sleep(LOOK_INTERVAL_MS);
            }
        }
    }

    /** Ends the backup if no member has the log that follows the copy, or if what is missing does not fit on the disk. */
    private void checkSource(final AeronArchive local, final MemberArchives members) throws IOException {
        final List<ArchiveExtent> sources = members.extents();
        nextSourceCheckMs = System.currentTimeMillis() + SOURCE_CHECK_MS;
        if (sources.size() <= options.endpoints().memberCount() / 2) {
            return;
        }
        final ArchiveExtent copy = ArchiveExtent.of(local);
        final boolean hasLog = KeptSnapshots.read(folder.cluster().toPath()).logRecordingId() != Aeron.NULL_VALUE;
        if (hasLog && sources.stream().allMatch(source -> source.log().start() > copy.log().end())) {
            throw new LeftBehindException();
        }
        final ArchiveExtent source = sources.getFirst();
        final long logLength = source.log().end() - (hasLog ? copy.log().end() : source.log().start());
        final long eventsLength = source.events().end() - Math.max(copy.events().end(), source.events().start());
        DiskSpace.require(folder.path(), source.snapshot().length() + logLength + eventsLength, "the copy of the members");
    }

    private void advance(final CatchUp wait, final ClusterBackup.State state, final MemberArchives members) {
        if (!wait.done().isDone() && state == ClusterBackup.State.BACKING_UP) {
            wait.onFollowing(logPosition, eventPosition, members);
        } else if (!wait.done().isDone()) {
            wait.onStarting(state == ClusterBackup.State.SNAPSHOT_RETRIEVE);
        }
        if (isComplete() || !wait.done().isDone()) {
            return;
        }
        if (!wait.done().isCompletedExceptionally()) {
            isComplete = true;
            LOGGER.info("the copy is complete up to log position={} and event position={}", logPosition, eventPosition);
        } else if (options.isOnce()) {
            failure = wait.done().exceptionNow();
        } else {
            catchUp.compareAndSet(wait, new CatchUp());
        }
    }

    private void failCatchUp() {
        catchUp.get().done().completeExceptionally(failure == null ? new NodeException("the backup was stopped") : failure);
    }

    /** Removes old data as members do. A snapshot can be ahead of the copied log, and then it does not replace an older one. */
    private void removeOld(final ArchivePurge purge) throws IOException {
        final long nowMs = System.currentTimeMillis();
        if (nowMs < nextRemovalMs) {
            return;
        }
        nextRemovalMs = nowMs + REMOVAL_INTERVAL_MS;
        final Retention kept = retention.get();
        final KeptSnapshots snapshots = KeptSnapshots.read(folder.cluster().toPath(), kept.time());
        if (snapshots.keptFrom() > purgedKeptFrom && snapshots.keptFrom() <= logPosition) {
            snapshots.invalidateObsolete();
            if (purge.snapshots(snapshots.keptRecordingIds()) &&
                purge.log(snapshots.logRecordingId(), snapshots.keptFrom(), Long.MAX_VALUE, 0, 0)) {
                purgedKeptFrom = snapshots.keptFrom();
            }
        }
        purge.events(kept.eventPosition(), kept.eventPosition(), options.eventHistory(), Long.MAX_VALUE);
    }

    private void onError(final Throwable error) {
        if (error instanceof BackupSource.LeaderPassedException) {
            LOGGER.info("backup: {}", error.getMessage());
            return;
        }
        LOGGER.warn("backup: {}", error.toString());
        if (error instanceof Error) {
            failure = error;
        } else {
            catchUp.get().onError(error);
        }
    }

    private void release() {
        try {
            CloseHelper.closeAll(backup, archive, driver);
            if (failure == null) {
                folder.markClean();
            }
        } finally {
            folder.close();
            LOGGER.info("backup ended");
            ended.countDown();
            failCatchUp();
        }
    }

    private MediaDriver.Context driverContext() {
        BackgroundResolver.SHARED.keep(List.of(options.host()));
        return MediaDriverSettings.context(options.aeronDirectoryName("backup"), options.endpoints())
            .spiesSimulateConnection(true)
            .errorHandler(this::onError);
    }

    private Archive.Context archiveContext() {
        return MemberContexts.withClient(new Archive.Context(), driver, this::onError)
            .archiveDir(folder.archive())
            .controlChannelEnabled(false)
            .localControlChannel(LOCAL_CONTROL_CHANNEL)
            .replicationChannel("aeron:udp?endpoint=" + options.host() + ":0")
            .recordingEventsEnabled(false)
            .threadingMode(ArchiveThreadingMode.SHARED)
            .idleStrategySupplier(() -> driver.agents().waiter(Inputs.ofAllClients()))
            .segmentFileLength(SEGMENT_LENGTH)
            .fileSyncLevel(Durability.POWER.fileSyncLevel())
            .catalogFileSyncLevel(Durability.POWER.fileSyncLevel())
            .recordChecksum(Checksums.crc32c())
            .replayChecksum(Checksums.crc32c())
            .archiveClientContext(new AeronArchive.Context()
                .controlResponseChannel("aeron:udp?endpoint=" + options.host() + ":0")
                .credentialsSupplier(credentials))
            .errorHandler(this::onError);
    }

    private ClusterBackup.Context backupContext() {
        final ClusterEndpoints endpoints = options.endpoints();
        final Aeron aeron = Aeron.connect(MemberContexts.client(driver, this::onError));
        return new ClusterBackup.Context()
            .aeron(aeron)
            .ownsAeronClient(true)
            .errorCounter(aeron.addCounter(
                AeronCounters.CLUSTER_BACKUP_ERROR_COUNT_TYPE_ID, "ClusterBackup Errors"))
            .errorHandler(this::onError)
            .clusterId(MemberContexts.CLUSTER_ID)
            .clusterDir(folder.cluster())
            .archiveContext(localArchive(BACKUP_RESPONSE_STREAM_ID))
            .clusterArchiveContext(new AeronArchive.Context()
                .controlRequestChannel("aeron:udp")
                .controlResponseChannel("aeron:udp?endpoint=" + options.host() + ":0")
                .credentialsSupplier(credentials))
            .clusterConsensusEndpoints(endpoints.consensusEndpoints())
            .consensusChannel("aeron:udp?endpoint=" + options.host() + ":" + freePort())
            .catchupEndpoint(options.host() + ":0")
            .catchupChannel("aeron:udp")
            .clusterBackupIntervalNs(TimeUnit.SECONDS.toNanos(options.querySeconds()))
            .clusterBackupCoolDownIntervalNs(COOL_DOWN_NS)
            .clusterBackupResponseTimeoutNs(RESPONSE_TIMEOUT_NS)
            .initialReplayStart(ClusterBackup.Configuration.ReplayStart.LATEST_SNAPSHOT)
            .sourceType(ClusterBackup.SourceType.ANY)
            .eventsListener(backupSource)
            .idleStrategySupplier(() -> driver.agents().waiter(Inputs.ofAllClients()))
            .credentialsSupplier(credentials);
    }

    /** Members reply to exactly the port that they are given. It is unlikely that another process takes it in the meantime. */
    private int freePort() {
        try {
            return new ResponsePorts(options.endpoints()).free();
        } catch (final BindException none) {
            throw new NodeException(none.getMessage(), none);
        }
    }

    private static AeronArchive.Context localArchive(final int responseStreamId) {
        return new AeronArchive.Context()
            .controlRequestChannel(LOCAL_CONTROL_CHANNEL)
            .controlResponseChannel(LOCAL_CONTROL_CHANNEL)
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
            .controlResponseStreamId(responseStreamId)
            .idleStrategy(new SleepingMillisIdleStrategy(1));
    }
}
