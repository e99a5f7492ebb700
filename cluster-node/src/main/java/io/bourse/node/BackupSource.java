package io.bourse.node;

import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;

import java.util.List;
import java.util.OptionalInt;

/**
 * Chooses the member that a backup reads from. An archive serves replays on the thread that also syncs the log, and every order
 * waits for the leader's archive, but not for that of any one follower. So the leader is passed over, and is accepted only when
 * the turn comes back to it. Aeron's {@code SourceType.FOLLOWER} would never accept it, even if no follower could be copied.
 */
final class BackupSource implements ClusterBackupEventsListener {
    private volatile OptionalInt memberId = OptionalInt.empty();
    private boolean isLeader;
    private boolean hasPassedLeader;
    private long copiedSnapshotPosition;

    /** Makes Aeron ask the next member. An exception is the only way in which a listener can decline a response. */
    static final class LeaderPassedException extends RuntimeException {
        LeaderPassedException(final int leaderId) {
            super("member " + leaderId + " leads, so the next member is asked for the copy");
        }
    }

    /** @param copiedSnapshotPosition the log position of the newest snapshot that the backup has; negative if it has none */
    BackupSource(final long copiedSnapshotPosition) {
        this.copiedSnapshotPosition = copiedSnapshotPosition;
    }

    /** The member that was accepted last. It may be called on any thread. */
    OptionalInt memberId() {
        return memberId;
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] members, final ClusterMember source, final List<RecordingLog.Snapshot> snapshots) {
        isLeader = source.isLeader();
        final boolean mayHaveFollower = members.length > 1 && !hasPassedLeader;
        if (isLeader && mayHaveFollower) {
            hasPassedLeader = true;
            throw new LeaderPassedException(source.id());
        }
        memberId = OptionalInt.of(source.id());
        // Aeron fetches what stays in this list. It would fetch the older snapshot of a late member again after every query.
        snapshots.removeIf(snapshot -> snapshot.logPosition() < copiedSnapshotPosition);
    }

    @Override
    public void onLiveLogProgress(final long recordingId, final long counterId, final long logPosition) {
        if (!isLeader) {
            hasPassedLeader = false;
        }
    }

    @Override
    public void onBackupQuery() {
        // The member is known only from its response.
    }

    @Override
    public void onPossibleFailure(final Exception failure) {
        // Aeron asks the next member by itself.
    }

    @Override
    public void onUpdatedRecordingLog(final RecordingLog log, final List<RecordingLog.Snapshot> snapshots) {
        snapshots.forEach(snapshot -> copiedSnapshotPosition = Math.max(copiedSnapshotPosition, snapshot.logPosition()));
    }
}
