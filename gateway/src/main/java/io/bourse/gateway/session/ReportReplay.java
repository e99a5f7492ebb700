package io.bourse.gateway.session;

import io.bourse.trading.SessionCode;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Rebuilds the reports of one account from the {@link Recordings}, up to those that are in memory. Its thread hands them to one
 * connection through a bounded queue.
 */
final class ReportReplay implements Replay, ReportAdapter.Listener {
    /** A frame of {@code length} bytes, and the text behind it. */
    record Report(byte[] bytes, int length) {
    }

    /** The recordings have no index by account. The search begins near the end and goes back in these steps, in bytes. */
    private static final long[] DISTANCES = {256L << 20, 2L << 30, Recordings.ALL};
    private static final int QUEUE_CAPACITY = 4_096;
    /** Total time for which a slow client may hold a thread. */
    private static final int WAIT_MS_MAX = 10_000;

    private final Queue<Report> queue = new OneToOneConcurrentArrayQueue<>(QUEUE_CAPACITY);
    private final Recordings recordings;
    private final ReportLog log;
    private final long accountId;
    private final Runnable wake;
    private long nextNumber;
    private long endNumber;
    /** First report of the account that the current search has seen, or the first after a gap; 0 for none. */
    private long firstSeen;
    private boolean isFarEnough;
    private long eventSequence;
    private int waitedMs;
    private SessionCode failure;
    private volatile boolean isEnded;

    ReportReplay(
        final Recordings recordings, final ReportLog log, final long accountId, final long nextNumber, final Runnable wake) {
        this.recordings = recordings;
        this.log = log;
        this.accountId = accountId;
        this.nextNumber = nextNumber;
        this.wake = wake;
    }

    /** The next report; null if there is none now. */
    Report poll() {
        return queue.poll();
    }

    @Override
    public boolean isEnded() {
        return isEnded;
    }

    /** After the end: why reports are missing; null if none is. */
    SessionCode failure() {
        return failure;
    }

    /** After REPORTS_GONE: the oldest report that is available. */
    long oldestNumber() {
        return firstSeen <= nextNumber ? endNumber : Math.min(firstSeen, endNumber);
    }

    @Override
    public void cancel() {
        isEnded = true;
    }

    @Override
    public void run() {
        final long firstInMemory = log.oldestNumber(accountId);
        endNumber = firstInMemory;
        final long lastEvent = recordings.newestEvent();
        final ReportAdapter adapter = new ReportAdapter(this);
        for (int i = 0; i < DISTANCES.length && !isEnded && !isFarEnough; i++) {
            firstSeen = 0;
            eventSequence = 0;
            final boolean isRead = recordings.read(DISTANCES[i], (buffer, offset, length, checkpoint) -> {
                eventSequence = checkpoint.eventSequence();
                adapter.onEvent(buffer, offset);
            }, count -> isEnded || firstSeen > nextNumber || nextNumber < firstInMemory && eventSequence >= lastEvent);
            if (!isRead) {
                end(SessionCode.BUSY);
            }
        }
        end(SessionCode.REPORTS_GONE);
    }

    @Override
    public boolean wants(final long reportAccountId, final long number) {
        if (reportAccountId != accountId) {
            return false;
        }
        // A restore leaves a gap, which counts like reports that were removed.
        firstSeen = firstSeen == 0 || firstSeen <= nextNumber && number > nextNumber ? number : firstSeen;
        isFarEnough |= number <= nextNumber;
        return number == nextNumber && !isEnded;
    }

    @Override
    public void onReport(final long reportAccountId, final long number, final Frame frame, final int textLength) {
        final Report report = new Report(Arrays.copyOf(frame.bytes(), frame.length() + textLength), frame.length());
        while (!isEnded && !queue.offer(report)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            if (++waitedMs > WAIT_MS_MAX) {
                end(SessionCode.TOO_SLOW);
            }
        }
        wake.run();
        if (++nextNumber >= endNumber) {
            // The oldest reports in memory are overwritten next. The reader must continue with newer ones.
            endNumber = log.newestNumber(accountId) + 1;
            if (endNumber - nextNumber < QUEUE_CAPACITY && nextNumber >= log.oldestNumber(accountId)) {
                end(null);
            }
        }
    }

    private void end(final SessionCode code) {
        if (!isEnded) {
            failure = code;
            isEnded = true;
            wake.run();
        }
    }
}
