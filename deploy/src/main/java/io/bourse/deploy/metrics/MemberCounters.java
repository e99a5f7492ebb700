package io.bourse.deploy.metrics;

import io.aeron.AeronCounters;
import io.aeron.cluster.service.Cluster;
import io.bourse.node.memory.MemberMemory;
import io.bourse.node.snapshot.SnapshotProgress;
import io.bourse.service.ServiceCounters;
import io.bourse.wire.EventFrame;
import org.agrona.concurrent.status.CountersReader;

import java.nio.file.Path;
import java.util.Optional;

/**
 * State of a member, read from the counters of its media driver. The member may run in another process.
 *
 * @param role              cluster role
 * @param commitPosition    of the Raft log, in bytes
 * @param leadershipTermId  of the Raft log
 * @param refusals          sessions and requests that the member has refused since it started
 * @param eventPosition     position of the recorded event stream, in bytes; -1 while it is not recorded
 * @param inElection        whether an election is in progress
 * @param stateHashPosition position of the Raft log, in bytes, at which the state hash was taken; -1 if there is none yet
 * @param stateHash         hash with which members compare their states, see {@code --audit-interval}
 * @param snapshots         empty until the member has published them
 * @param memory            empty until the member has published it
 */
public record MemberCounters(
    Cluster.Role role, long commitPosition, long leadershipTermId, long eventPosition, boolean inElection, long refusals,
    long stateHashPosition, long stateHash, Optional<SnapshotProgress> snapshots, Optional<MemberMemory> memory) {
    private static final long ELECTION_CLOSED = 17;
    private static final int READ_ATTEMPTS_MAX = 100;
    private static final String EVENT_STREAM = " " + EventFrame.STREAM_ID + " ";

    /**
     * Reads the counters; empty if the directory has no counters of a member. A result does not mean that the member is
     * alive.
     */
    public static Optional<MemberCounters> read(final Path aeronDirectory) {
        return DriverCounters.read(aeronDirectory, MemberCounters::read);
    }

    static Optional<MemberCounters> read(final CountersReader counters) {
        final long[] values = {-1, -1, -1, -1, -1, 0};
        final int[] stateHashIds = {-1, -1};
        counters.forEach((counterId, typeId, keyBuffer, label) -> {
            if (typeId == AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID) {
                values[0] = counters.getCounterValue(counterId);
            } else if (typeId == AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID) {
                values[1] = counters.getCounterValue(counterId);
            } else if (typeId == AeronCounters.ARCHIVE_RECORDING_POSITION_TYPE_ID && label.contains(EVENT_STREAM)) {
                values[2] = counters.getCounterValue(counterId);
            } else if (typeId == AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID) {
                values[3] = counters.getCounterValue(counterId);
            } else if (typeId == AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID) {
                values[4] = counters.getCounterValue(counterId);
            } else if (typeId == ServiceCounters.STATE_HASH_POSITION_TYPE_ID) {
                stateHashIds[0] = counterId;
            } else if (typeId == ServiceCounters.STATE_HASH_TYPE_ID) {
                stateHashIds[1] = counterId;
            } else if (label.startsWith("bourse sessions rejected") || label.startsWith("bourse requests refused")) {
                values[5] += counters.getCounterValue(counterId);
            }
        });
        if (values[0] < 0) {
            return Optional.empty();
        }
        final long[] stateHash = stateHash(counters, stateHashIds[0], stateHashIds[1]);
        return Optional.of(new MemberCounters(
            Cluster.Role.get((int) values[0]), values[1], values[4], values[2], values[3] >= 0 && values[3] != ELECTION_CLOSED,
            values[5], stateHash[0], stateHash[1], SnapshotProgress.read(counters), MemberMemory.read(counters)));
    }

    /** Reads a consistent pair of position and hash while the member may be updating them. */
    private static long[] stateHash(final CountersReader counters, final int positionId, final int hashId) {
        for (int attempt = 0; positionId >= 0 && hashId >= 0 && attempt < READ_ATTEMPTS_MAX; attempt++) {
            final long position = counters.getCounterValue(positionId);
            final long hash = counters.getCounterValue(hashId);
            if (position >= 0 && position == counters.getCounterValue(positionId)) {
                return new long[]{position, hash};
            }
        }
        return new long[]{-1, 0};
    }
}
