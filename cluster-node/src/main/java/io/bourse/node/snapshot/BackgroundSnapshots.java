package io.bourse.node.snapshot;

import io.aeron.archive.client.AeronArchive;
import io.bourse.node.memory.MemberMemory;
import io.bourse.node.recording.ArchivePurge;
import io.bourse.node.recording.KeptSnapshots;
import io.bourse.node.snapshot.SnapshotRegistry.Placeholder;
import io.bourse.service.DeferredSnapshots;
import io.bourse.service.LogReplay;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Completes the snapshots for which the service has written only a placeholder, one at a time. A {@link SnapshotWriter} computes
 * the state from the previous snapshot and the log, a {@link SnapshotRecorder} puts it into the archive, and the
 * {@link SnapshotRegistry} lists it. Until that last step, the snapshot does not exist for anybody. After a crash, the member
 * meets the request again when it replays its log.
 */
public final class BackgroundSnapshots implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackgroundSnapshots.class);
    private static final int ATTEMPTS_MAX = 3;
    private static final long POLL_INTERVAL_MS = 200;
    private static final long RETRY_INTERVAL_MS = 2_000;
    private static final long STOP_TIMEOUT_MS = 10_000;

    private final String name;
    private final Path folder;
    private final long reservedLength;
    private final int membersOnHost;
    private final SnapshotRegistry registry;
    private final DeferredSnapshots deferred;
    private final WriterPermit permit;
    private final WriterProgram program;
    private final Supplier<AeronArchive> newArchiveClient;
    private final BooleanSupplier isFollowing;
    private final Thread thread;
    private int failureCount;
    private volatile SnapshotWriter runningWriter;
    private volatile boolean isClosed;

    /**
     * @param reservedLength the bytes of the disk that a snapshot leaves to the log and the events
     * @param membersOnHost  the number of members that run on this host, including this one
     * @param isFollowing    false while the member replays its log, which may hold a newer request
     */
    public BackgroundSnapshots(
        final String name, final Path folder, final long reservedLength, final int membersOnHost, final SnapshotRegistry registry,
        final DeferredSnapshots deferred, final WriterPermit permit, final Supplier<AeronArchive> newArchiveClient,
        final BooleanSupplier isFollowing) {
        this.name = name;
        this.folder = folder;
        this.reservedLength = reservedLength;
        this.membersOnHost = membersOnHost;
        this.registry = registry;
        this.deferred = deferred;
        this.permit = permit;
        program = new WriterProgram(folder, System.getProperty("java.class.path"));
        this.newArchiveClient = newArchiveClient;
        this.isFollowing = isFollowing;
        thread = Thread.ofPlatform().name(name + "-snapshots").daemon().unstarted(this::run);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        CloseHelper.close(runningWriter);
        try {
            thread.join(STOP_TIMEOUT_MS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        program.close();
    }

    private void run() {
        try {
            while (!isClosed) {
                Thread.sleep(failureCount == 0 ? POLL_INTERVAL_MS : RETRY_INTERVAL_MS);
                permit.review(permit.memory.latest());
                if (next().isPresent()) {
                    attemptInTurn();
                }
            }
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Placeholder> next() {
        return registry.pending().filter(_ -> isFollowing.getAsBoolean());
    }

    private void attemptInTurn() throws InterruptedException {
        if (failureCount == 0) {
            Thread.sleep(permit.delay());
        }
        final Optional<Placeholder> newest = next();
        if (newest.isPresent()) {
            attempt(newest.get());
        }
    }

    private void attempt(final Placeholder placeholder) throws InterruptedException {
        final MemberMemory memory = permit.memory.look();
        final boolean isPermitted = permit.review(memory);
        if (!isPermitted) {
            failureCount = 0;
            registry.abandon(placeholder);
            return;
        }
        final long beginNs = System.nanoTime();
        try {
            risk(placeholder, memory.writerHeap());
            failureCount = 0;
            LOGGER.info("{}: wrote the snapshot at log position={} in the background, in {} ms", name, placeholder.logPosition(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
        } catch (final IOException | RuntimeException failure) {
            if (!isClosed) {
                onFailure(placeholder, failure);
            }
        }
    }

    private void risk(final Placeholder placeholder, final long heapLength) throws IOException, InterruptedException {
        if (!hasRoom()) {
            throw new SnapshotRecorder.DiskFullException();
        }
        try {
            permit.deaths.beforeAttempt();
            write(placeholder, heapLength);
        } finally {
            program.removeCopies();
            permit.memory.look();
            permit.deaths.afterAttempt();
        }
    }

    private void write(final Placeholder placeholder, final long heapLength) throws IOException, InterruptedException {
        try (SnapshotWriter writer = new SnapshotWriter(folder, placeholder, program.unpack(), heapLength)) {
            runningWriter = writer;
            if (isClosed) {
                throw new InterruptedException();
            }
            // The first message can take minutes, and the archive would end a session that is not polled for so long.
            DirectBuffer message = writer.next();
            try (AeronArchive archive = newArchiveClient.get()) {
                removeLeftovers(archive, placeholder);
                final WritePace pace = new WritePace(membersOnHost, System::nanoTime);
                try (SnapshotRecorder recorder = new SnapshotRecorder(archive, pace, this::hasRoom)) {
                    DirectBuffer last = message;
                    while (message != null) {
                        recorder.append(message);
                        last = message;
                        message = writer.next();
                    }
                    final long recordingId = recorder.finish();
                    registry.complete(placeholder, recordingId);
                    deferred.onWritten(placeholder.logPosition(), LogReplay.stateHash(List.of(last)));
                }
            }
        }
    }

    /** Without this, each crash during a snapshot would leave a part of it on the disk. */
    private void removeLeftovers(final AeronArchive archive, final Placeholder placeholder) throws IOException {
        final Set<Long> kept = KeptSnapshots.read(folder.resolve("cluster")).listedRecordingIds();
        kept.addAll(List.of(placeholder.service().recordingId, placeholder.consensus().recordingId));
        new ArchivePurge(name, archive).snapshots(kept);
    }

    private boolean hasRoom() {
        return folder.resolve("archive").toFile().getUsableSpace() > reservedLength;
    }

    private void onFailure(final Placeholder placeholder, final Exception failure) throws InterruptedException {
        final String what = name + ": the snapshot at log position=" + placeholder.logPosition() + " was not written: "
            + failure.getMessage();
        failureCount++;
        if (failureCount < ATTEMPTS_MAX) {
            LOGGER.warn("{}. The member tries again.", what);
            return;
        }
        failureCount = 0;
        if (failure instanceof SnapshotRecorder.DiskFullException) {
            LOGGER.error("{}. Free some space, and run bourse snapshot.", what);
        } else {
            LOGGER.error("{}. The member will write the next snapshot itself, and pause for it.", what);
            deferred.writeNextDirectly();
        }
        registry.abandon(placeholder);
    }
}
