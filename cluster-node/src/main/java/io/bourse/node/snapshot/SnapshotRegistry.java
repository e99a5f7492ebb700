package io.bourse.node.snapshot;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.bourse.service.DeferredSnapshots;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import static io.bourse.node.snapshot.SnapshotProgress.NONE;

/**
 * Keeps placeholders out of the recording log, so that a start, a purge and a backup see only complete snapshots. Aeron lists a
 * snapshot as soon as the service has returned. This class withdraws it before the consensus module answers another query, and
 * lists it again when its state is recorded.
 *
 * <p>The consensus module caches the recording log, so only its thread may change it.
 */
public final class SnapshotRegistry {
    private static final int EXCHANGE_SERVICE = 0;

    private final ConsensusModule.Context module;
    private final DeferredSnapshots deferred;
    private final List<AtomicCounter> counters;
    private long snapshotCount = NONE;
    private long dueSinceMs = NONE;
    private volatile Placeholder pending;
    private volatile SnapshotProgress progress = new SnapshotProgress(NONE, NONE, NONE);
    private volatile Change change;

    /** The entries of a withdrawn snapshot. Only that of the consensus module has its final recording. */
    record Placeholder(RecordingLog.Entry service, RecordingLog.Entry consensus) {
        long logPosition() {
            return service.logPosition;
        }

        private long timeMs() {
            return TimeUnit.NANOSECONDS.toMillis(service.timestamp);
        }
    }

    private record Change(Runnable action, CountDownLatch done) {
    }

    /** The consensus module must not have been launched yet. */
    public SnapshotRegistry(final ConsensusModule.Context module, final DeferredSnapshots deferred) {
        this.module = module;
        this.deferred = deferred;
        counters = SnapshotProgress.newCounters(module.aeron());
        progress.publish(counters);
    }

    /** Any thread may call this. */
    public SnapshotProgress progress() {
        return progress;
    }

    /** The thread of the consensus module calls this between two of its duty cycles. */
    public void poll() {
        try {
            if (snapshotCount != module.snapshotCounter().getPlain()) {
                snapshotCount = module.snapshotCounter().getPlain();
                withdrawPlaceholders();
                publishProgress();
            }
            final Change next = change;
            if (next != null) {
                change = null;
                next.action.run();
                publishProgress();
                next.done.countDown();
            }
        } catch (final Exception failure) {
            throw new AgentTerminationException("the list of snapshots cannot be written: " + failure, failure);
        }
    }

    /** The newest snapshot that has to be written. It replaces older ones that have not been begun. */
    Optional<Placeholder> pending() {
        return Optional.ofNullable(pending);
    }

    /** Lists a snapshot with the recording of its state, which must be on disk. */
    void complete(final Placeholder placeholder, final long recordingId) throws InterruptedException {
        apply(() -> {
            // After a newer snapshot, the recording of the consensus module may have been purged.
            if (placeholder.logPosition() > progress.completePosition()) {
                append(placeholder.service, recordingId);
                append(placeholder.consensus, placeholder.consensus.recordingId);
                module.recordingLog().force(module.fileSyncLevel());
            }
        });
    }

    /** Gives up a snapshot. It stays due until another one is complete. */
    void abandon(final Placeholder placeholder) throws InterruptedException {
        apply(() -> {
            if (pending == placeholder) {
                pending = null;
            }
        });
    }

    private void apply(final Runnable action) throws InterruptedException {
        final Change next = new Change(action, new CountDownLatch(1));
        change = next;
        next.done.await();
    }

    /** This needs no sync, because a start withdraws the placeholders that a crash has left. */
    private void withdrawPlaceholders() {
        final RecordingLog log = module.recordingLog();
        final boolean isPlaceholder = deferred.takePlaceholder(newestPosition());
        if (isPlaceholder) {
            final Placeholder newest = new Placeholder(
                log.getLatestSnapshot(EXCHANGE_SERVICE), log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID));
            log.invalidateLatestSnapshot();
            withdrawPlaceholders();
            pending = newest;
        }
    }

    private void append(final RecordingLog.Entry entry, final long recordingId) {
        module.recordingLog().appendSnapshot(
            recordingId, entry.leadershipTermId, entry.termBaseLogPosition, entry.logPosition, entry.timestamp, entry.serviceId);
    }

    private void publishProgress() {
        // Aeron relies on the order of its index of invalid entries, but loses that order when it changes them.
        module.recordingLog().reload();
        final long completePosition = newestPosition();
        if (pending != null && pending.logPosition() <= completePosition) {
            pending = null;
        }
        if (dueSinceMs == NONE || completePosition > progress.completePosition()) {
            dueSinceMs = pending().map(Placeholder::timeMs).orElse(NONE);
        }
        progress = new SnapshotProgress(completePosition, pending().map(Placeholder::logPosition).orElse(NONE), dueSinceMs);
        progress.publish(counters);
    }

    private long newestPosition() {
        final RecordingLog.Entry newest = module.recordingLog().getLatestSnapshot(EXCHANGE_SERVICE);
        return newest == null ? NONE : newest.logPosition;
    }
}
