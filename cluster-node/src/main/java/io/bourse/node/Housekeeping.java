package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.bourse.media.EmbeddedDriver;
import io.bourse.node.memory.MemoryMonitor;
import io.bourse.node.recording.ArchivePurge;
import io.bourse.node.recording.KeptSnapshots;
import io.bourse.node.snapshot.SnapshotRegistry;
import io.bourse.service.HousekeepingView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits the disk space that a member uses, on a thread of its own. It keeps the two newest snapshots, the Raft log after the
 * older one, and the events that a consumer still has to read. What is removed is not replicated state and may differ between
 * members.
 */
final class Housekeeping implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Housekeeping.class);
    private static final long STOP_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final HousekeepingOptions options;
    private final DataFolder folder;
    private final MemberContexts contexts;
    private final EmbeddedDriver driver;
    private final HousekeepingView view;
    private final DiskSpaceMonitor storage;
    private final MemberLogs memberLogs;
    private final StalledJoinDetector stuckJoin;
    private final Runnable onLeftBehind;
    private final Runnable checkElection;
    private final BooleanSupplier isFollowing;
    private final SnapshotRegistry registry;
    private final MemoryMonitor memory;
    private final Thread thread;
    private long purgedKeptFrom = KeptSnapshots.NONE;
    private long purgedEvents;

    /**
     * @param stuckJoin     tells when to ask the other members whether they still have the log that this member lacks
     * @param onLeftBehind  called if they do not
     * @param checkElection called at each check
     * @param isFollowing   whether the member has replayed its log, and follows the live one
     */
    Housekeeping(
        final HousekeepingOptions options, final DataFolder folder, final MemberContexts contexts, final EmbeddedDriver driver,
        final HousekeepingView view, final StalledJoinDetector stuckJoin, final Runnable onLeftBehind,
        final Runnable checkElection, final BooleanSupplier isFollowing, final SnapshotRegistry registry,
        final MemoryMonitor memory) {
        this.registry = registry;
        this.memory = memory;
        this.options = options;
        this.folder = folder;
        this.contexts = contexts;
        this.driver = driver;
        this.view = view;
        this.stuckJoin = stuckJoin;
        this.onLeftBehind = onLeftBehind;
        this.checkElection = checkElection;
        this.isFollowing = isFollowing;
        memberLogs = new MemberLogs(contexts);
        storage = new DiskSpaceMonitor(options, folder, contexts, driver, view);
        thread = new Thread(this::run, contexts.name() + "-housekeeping");
        thread.setDaemon(true);
    }

    /** Starts periodic checks, which run until closed. */
    void start() {
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(STOP_TIMEOUT_MS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(options.intervalMs());
                look();
            }
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        checkElection.run();
        memory.look();
        try {
            storage.look(isFollowing.getAsBoolean());
        } catch (final IOException | RuntimeException failure) {
            onFailure("could not check or report the free disk space", failure);
        }
        try {
            if (stuckJoin.pollWithoutLog() && isLeftBehind()) {
                onLeftBehind.run();
            }
        } catch (final RuntimeException failure) {
            onFailure("could not query the log positions of the other members", failure);
        }
        try {
            final KeptSnapshots snapshots = KeptSnapshots.read(folder.cluster().toPath());
            if (snapshots.newestPosition() > registry.progress().completePosition()) {
                // The file lists a placeholder for a moment, or a snapshot whose entries are not on disk yet.
                return;
            }
            // While the member replays its log, it sees confirmations that a restore at the end of that log may undo.
            final boolean isLive = isFollowing.getAsBoolean();
            final long confirmed = isLive ? view.confirmedPosition() : HousekeepingView.UNKNOWN;
            final long stored = isLive ? view.storedPosition() : HousekeepingView.UNKNOWN;
            final long events = eventsRemovable(confirmed, stored);
            final boolean hasSnapshots = snapshots.keptFrom() > purgedKeptFrom;
            // Compares segment numbers, not the length since the last check: a segment that was incomplete then may be
            // complete now.
            if (hasSnapshots || events / options.segmentLength() > purgedEvents / options.segmentLength()) {
                purge(snapshots, hasSnapshots, events, confirmed, stored);
            }
        } catch (final IOException | RuntimeException failure) {
            onFailure("nothing was removed", failure);
        }
    }

    private boolean isLeftBehind() {
        try (Aeron aeron = Aeron.connect(contexts.client(driver))) {
            return memberLogs.isLeftBehind(aeron);
        }
    }

    private void onFailure(final String what, final Exception failure) {
        if (!Thread.currentThread().isInterrupted()) {
            LOGGER.warn("{}: {}, retrying: {}", contexts.name(), what, failure.toString());
        }
    }

    /** Approximate position before which events can be removed; the archive determines the exact one. */
    private long eventsRemovable(final long confirmed, final long stored) {
        final long end = view.eventPosition();
        return Math.max(Math.min(confirmed, end - options.eventHistory()), Math.min(stored, end - options.eventHistoryMax()));
    }

    private void purge(
        final KeptSnapshots snapshots, final boolean hasSnapshots, final long events, final long confirmed, final long stored)
        throws IOException {
        if (snapshots.hasObsolete()) {
            snapshots.invalidateObsolete();
        }
        // Connected for this purge only: a client that is kept has to be polled all the time.
        try (Aeron aeron = Aeron.connect(contexts.client(driver));
            ArchivePurge purge = new ArchivePurge(
                contexts.name(), AeronArchive.connect(contexts.housekeepingArchiveClient().aeron(aeron)))) {
            if (hasSnapshots && purge.snapshots(snapshots.keptRecordingIds()) &&
                purge.log(snapshots.logRecordingId(), snapshots.keptFrom(), memberLogs.slowest(aeron), options.logHistory(),
                    options.logHistoryMax())) {
                purgedKeptFrom = snapshots.keptFrom();
            }
            if (purge.events(confirmed, stored, options.eventHistory(), options.eventHistoryMax())) {
                purgedEvents = events;
            }
        }
    }
}
