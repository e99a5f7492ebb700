package io.bourse.gateway.trading.reports;

import io.bourse.trading.SessionCode;

/**
 * Reads the reports of one account in order: first those that are only in the members' recordings, then those in memory. Used by
 * one thread, which it never blocks.
 */
public final class ReportReader implements AutoCloseable {
    private final ReportLog log;
    private final Recordings recordings;
    private final long accountId;
    private final Runnable wake;
    private ReportLog.Cursor cursor;
    private ReportReplay replay;
    private ReplayQueue replayed;
    private boolean hasReadMemory;
    private int tailLength;
    private SessionCode failure;

    public ReportReader(
        final ReportLog log, final Recordings recordings, final long accountId, final long nextNumber, final Runnable wake) {
        this.log = log;
        this.recordings = recordings;
        this.accountId = accountId;
        this.wake = wake;
        seek(nextNumber);
    }

    /** Continues with another report, also after a failure. */
    public void seek(final long nextNumber) {
        close();
        cursor = new ReportLog.Cursor(accountId, nextNumber);
        hasReadMemory = false;
        failure = null;
    }

    /** Copies the next report and returns the length of its frame; 0 if there is none now, see {@link #failure}. */
    public int read(final byte[] into) {
        if (failure != null) {
            return 0;
        }
        return replay == null ? readMemory(into) : readReplay(into);
    }

    /** Number of the report that is read next. */
    public long nextNumber() {
        return cursor.nextNumber;
    }

    /** Length of the {@link ReportTail} behind the last frame. */
    public int tailLength() {
        return tailLength;
    }

    /** Null, or why no more reports come: REPORTS_GONE for good, TOO_SLOW or BUSY until the next logon. */
    public SessionCode failure() {
        return failure;
    }

    /** After REPORTS_GONE: the oldest report that is available. */
    public long oldestNumber() {
        return replayed.end().oldestNumber();
    }

    @Override
    public void close() {
        if (replay != null) {
            replay.cancel();
            replay = null;
        }
    }

    private int readMemory(final byte[] into) {
        final int length = log.read(cursor, into);
        if (length != ReportLog.GONE) {
            hasReadMemory = true;
            tailLength = cursor.tailLength();
            return length;
        }
        if (hasReadMemory) {
            failure = SessionCode.TOO_SLOW;
        } else {
            final ReportReplay.Range range =
                new ReportReplay.Range(accountId, cursor.nextNumber, log.oldestNumber(accountId) - 1, recordings.newestEvent());
            replayed = new ReplayQueue(log, range, wake);
            replay = new ReportReplay(recordings, range, replayed);
            failure = recordings.start(accountId, replay) ? null : SessionCode.BUSY;
        }
        return 0;
    }

    private int readReplay(final byte[] into) {
        // Read before the queue, so that the last reports are not missed.
        final ReplayQueue.End end = replayed.end();
        final ReplayQueue.Entry report = replayed.poll();
        if (report != null) {
            System.arraycopy(report.bytes(), 0, into, 0, report.bytes().length);
            tailLength = report.bytes().length - report.length();
            cursor.nextNumber++;
            return report.length();
        }
        if (end != null && end.failure() == null) {
            replay = null;
            return readMemory(into);
        }
        failure = end == null ? null : end.failure();
        return 0;
    }
}
