package io.bourse.service;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Decides which snapshots the service leaves to a background writer, and carries the news between the two. Both ways write the
 * same bytes, so members may decide differently. Any thread may use it.
 */
public final class DeferredSnapshots {
    /** The consensus module takes each position in its next duty cycle. */
    private final Set<Long> placeholderPositions = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isNextDirect = new AtomicBoolean();
    private final AtomicReference<Written> written = new AtomicReference<>();
    private final long recordCountMin;
    private volatile boolean isWriterAllowed = true;
    private volatile long deferredRecordCount;

    record Written(long logPosition, long stateHash) {
    }

    /** A state with fewer records is written directly, which saves the start of a process. */
    public DeferredSnapshots(final long recordCountMin) {
        this.recordCountMin = recordCountMin;
    }

    /** Returns whether the service has written a placeholder at a position, and forgets it. */
    public boolean takePlaceholder(final long logPosition) {
        return placeholderPositions.remove(logPosition);
    }

    /** Gives the service the hash of a state that is written now, which it compares with those of the other members. */
    public void onWritten(final long logPosition, final long stateHash) {
        written.set(new Written(logPosition, stateHash));
    }

    /** Makes the service write the next snapshot itself. One pause is better than a log that fills the disk. */
    public void writeNextDirectly() {
        isNextDirect.set(true);
    }

    /** While no writer is allowed, the service writes every snapshot itself. */
    public void allowWriter(final boolean isAllowed) {
        isWriterAllowed = isAllowed;
    }

    /** The size of the state at the newest placeholder. */
    public long recordCount() {
        return deferredRecordCount;
    }

    /** Returns whether the service is to write only a placeholder for this snapshot. */
    boolean defer(final long logPosition, final long recordCount) {
        final boolean isDirect = isNextDirect.getAndSet(false);
        if (isDirect || recordCount < recordCountMin) {
            return false;
        }
        if (!isWriterAllowed) {
            return false;
        }
        deferredRecordCount = recordCount;
        placeholderPositions.add(logPosition);
        return true;
    }

    /** Returns null unless a snapshot was written since the last call. */
    Written takeWritten() {
        return written.getAndSet(null);
    }
}
