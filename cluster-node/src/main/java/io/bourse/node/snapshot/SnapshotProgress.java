package io.bourse.node.snapshot;

import io.aeron.Aeron;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * How far the snapshots of a member are. Each number is {@link #NONE} if there is no such snapshot.
 *
 * @param completePosition the log position of the newest snapshot from which the member can start
 * @param pendingPosition  the log position of the newest snapshot that it still has to write
 * @param dueSinceMs       when the oldest snapshot was requested that is neither complete nor replaced by a complete one
 */
public record SnapshotProgress(long completePosition, long pendingPosition, long dueSinceMs) {
    /** There is no such snapshot. */
    public static final long NONE = -1;

    private static final int TYPE_ID_BASE = 1_540;
    private static final List<String> LABELS = List.of("complete position", "pending position", "due since");

    /** Reads the counters of a member's media driver. A member that is starting has none. */
    public static Optional<SnapshotProgress> read(final CountersReader counters) {
        final Map<Integer, Long> values = new HashMap<>();
        counters.forEach((id, typeId, key, label) -> values.put(typeId - TYPE_ID_BASE, counters.getCounterValue(id)));
        return values.keySet().containsAll(List.of(0, 1, 2))
            ? Optional.of(new SnapshotProgress(values.get(0), values.get(1), values.get(2))) : Optional.empty();
    }

    /** For how long a snapshot has been due; 0 if none is. */
    public long dueMs(final long nowMs) {
        return dueSinceMs == NONE ? 0 : Math.max(0, nowMs - dueSinceMs);
    }

    static List<AtomicCounter> newCounters(final Aeron aeron) {
        return IntStream.range(0, LABELS.size())
            .<AtomicCounter>mapToObj(i -> aeron.addCounter(TYPE_ID_BASE + i, "snapshot: " + LABELS.get(i))).toList();
    }

    void publish(final List<AtomicCounter> counters) {
        counters.get(0).setRelease(completePosition);
        counters.get(1).setRelease(pendingPosition);
        counters.get(2).setRelease(dueSinceMs);
    }
}
