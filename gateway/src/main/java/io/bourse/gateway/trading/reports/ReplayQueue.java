package io.bourse.gateway.trading.reports;

import io.bourse.trading.SessionCode;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

import java.util.Arrays;
import java.util.Queue;

/** Hands replayed reports to the thread of a {@link ReportReader}, until that can continue with the reports in memory. */
final class ReplayQueue implements ReportReplay.Receiver {
    private static final int CAPACITY = 4_096;

    /** A frame of {@code length} bytes, and the tail behind it. */
    record Entry(byte[] bytes, int length) {
    }

    /** See {@link ReportReplay.Receiver#onEnded}. */
    record End(SessionCode failure, long oldestNumber) {
    }

    private final Queue<Entry> entries = new OneToOneConcurrentArrayQueue<>(CAPACITY);
    private final ReportLog log;
    private final long accountId;
    private final Runnable wake;
    private long lastNumber;
    private volatile End end;

    ReplayQueue(final ReportLog log, final ReportReplay.Range range, final Runnable wake) {
        this.log = log;
        this.wake = wake;
        accountId = range.accountId();
        lastNumber = range.lastNumber();
    }

    /** The next report; null if there is none now. */
    Entry poll() {
        return entries.poll();
    }

    /** Null while more reports may be added. */
    End end() {
        return end;
    }

    @Override
    public boolean hasRoom() {
        return entries.size() < CAPACITY;
    }

    @Override
    public boolean onReport(final long number, final Frame frame, final int tailLength) {
        entries.add(new Entry(Arrays.copyOf(frame.bytes(), frame.length() + tailLength), frame.length()));
        wake.run();
        if (number < lastNumber) {
            return true;
        }
        // The oldest reports in memory are overwritten next. The reader must continue with newer ones.
        lastNumber = log.newestNumber(accountId);
        return lastNumber - number >= CAPACITY || number + 1 < log.oldestNumber(accountId);
    }

    @Override
    public void onEnded(final SessionCode failure, final long oldestNumber) {
        end = new End(failure, Math.min(oldestNumber, lastNumber + 1));
        wake.run();
    }
}
