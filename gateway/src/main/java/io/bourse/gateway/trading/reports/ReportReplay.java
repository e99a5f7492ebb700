package io.bourse.gateway.trading.reports;

import io.bourse.trading.SessionCode;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Rebuilds the earlier reports of one account for any protocol. It runs on a thread of the {@link Recordings}. */
public final class ReportReplay implements ReportAdapter.Listener {
    /** The recordings have no index by account. The search begins near the end and goes back in these steps, in bytes. */
    private static final long[] DISTANCES = {4L << 20, 64L << 20, 1L << 30, Recordings.ALL};

    /** Total time for which a slow client may hold a thread. */
    private static final int WAIT_MS_MAX = 10_000;

    /** The reports of an account that are needed at least, and an event by which the last of them has happened. */
    public record Range(long accountId, long firstNumber, long lastNumber, long lastEventSequence) {
    }

    /** Takes the reports on the thread of the replay. */
    public interface Receiver {
        /** Whether it can take the next report now. */
        boolean hasRoom();

        /** Takes the next report. Returns whether it wants another one, which may lie beyond the range. */
        boolean onReport(long number, Frame frame, int tailLength);

        /**
         * No more reports come.
         *
         * @param failure      REPORTS_GONE, BUSY or TOO_SLOW; null if the receiver has all that it wanted
         * @param oldestNumber after REPORTS_GONE, the oldest report that is available
         */
        void onEnded(SessionCode failure, long oldestNumber);
    }

    private final Recordings recordings;
    private final Range range;
    private final Receiver receiver;
    private long nextNumber;

    /** A report that the current search has found in place of the next one; 0 for none. */
    private long laterNumber;
    private boolean isFarEnough;
    private long eventSequence;
    private int waitedMs;
    private boolean hasToldEnd;
    private volatile boolean isEnded;

    /** Creates a replay for {@link Recordings#start}. */
    public ReportReplay(final Recordings recordings, final Range range, final Receiver receiver) {
        this.recordings = recordings;
        this.range = range;
        this.receiver = receiver;
        nextNumber = range.firstNumber;
    }

    /** Ends it early. It may be called on any thread. */
    public void cancel() {
        isEnded = true;
    }

    boolean isEnded() {
        return isEnded;
    }

    void run() {
        final ReportAdapter adapter = new ReportAdapter(this);
        for (int i = 0; i < DISTANCES.length && !isEnded && !isFarEnough; i++) {
            laterNumber = 0;
            eventSequence = 0;
            final boolean isRead = recordings.read(DISTANCES[i], (buffer, offset, length, checkpoint) -> {
                eventSequence = checkpoint.eventSequence();
                adapter.onEvent(buffer, offset);
            }, count -> isEnded || hasMissedNext());
            if (!isRead) {
                end(SessionCode.BUSY);
            }
        }
        end(isEnded ? SessionCode.BUSY : SessionCode.REPORTS_GONE);
    }

    /** The search has begun too late, or a restore has left a gap, which counts like reports that were removed. */
    private boolean hasMissedNext() {
        return laterNumber != 0 || nextNumber <= range.lastNumber && eventSequence >= range.lastEventSequence;
    }

    @Override
    public boolean wants(final long accountId, final long number) {
        return accountId == range.accountId && laterNumber == 0 && !isEnded;
    }

    @Override
    public void onReport(final long accountId, final long number, final Frame frame, final int tailLength) {
        isFarEnough |= number <= nextNumber;
        if (number > nextNumber) {
            laterNumber = number;
        } else if (number == nextNumber) {
            deliver(frame, tailLength);
        }
    }

    private void deliver(final Frame frame, final int tailLength) {
        while (!isEnded && !receiver.hasRoom()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            waitedMs++;
            if (waitedMs > WAIT_MS_MAX) {
                end(SessionCode.TOO_SLOW);
            }
        }
        if (isEnded) {
            return;
        }
        final boolean wantsMore = receiver.onReport(nextNumber, frame, tailLength);
        nextNumber++;
        if (!wantsMore) {
            end(null);
        }
    }

    private void end(final SessionCode failure) {
        if (!hasToldEnd) {
            hasToldEnd = true;
            isEnded = true;
            receiver.onEnded(failure, laterNumber == 0 ? range.lastNumber + 1 : laterNumber);
        }
    }
}
