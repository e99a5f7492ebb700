package io.bourse.gateway.session;

import io.bourse.trading.SessionCode;

/**
 * Reads the reports of one account in order: first those that are only in the members' recordings, then those in memory. Used by
 * one thread, which it never blocks.
 */
public final class ReportReader implements AutoCloseable {
    /** Offset of the message header in a frame. */
    public static final int MESSAGE_OFFSET = Frame.BODY;
    /** Maximum number of bytes that {@link #read} writes. */
    public static final int LENGTH_MAX = Frame.MAX_LENGTH;

    private final ReportLog log;
    private final Recordings recordings;
    private final long accountId;
    private final Runnable wake;
    private ReportLog.Cursor cursor;
    private ReportReplay replay;
    private boolean hasReadMemory;
    private int textLength;
    private SessionCode failure;

    ReportReader(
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

    /** Length of the client order id (packed4) behind the last frame; 0 if there is none or it is a number. */
    public int textLength() {
        return textLength;
    }

    /** Null, or why no more reports come: REPORTS_GONE for good, TOO_SLOW or BUSY until the next logon. */
    public SessionCode failure() {
        return failure;
    }

    /** After REPORTS_GONE: the oldest report that is available. */
    public long oldestNumber() {
        return replay.oldestNumber();
    }

    /** The oldest report that can be read without the recordings; one above the newest if there is none. */
    public long oldestInMemory() {
        return log.oldestNumber(accountId);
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
            textLength = cursor.textLength();
            return length;
        }
        if (hasReadMemory) {
            failure = SessionCode.TOO_SLOW;
        } else {
            replay = new ReportReplay(recordings, log, accountId, cursor.nextNumber, wake);
            failure = recordings.start(accountId, replay) ? null : SessionCode.BUSY;
        }
        return 0;
    }

    private int readReplay(final byte[] into) {
        // Read before the queue, so that the last reports are not missed.
        final boolean isEnded = replay.isEnded();
        final ReportReplay.Report report = replay.poll();
        if (report != null) {
            System.arraycopy(report.bytes(), 0, into, 0, report.bytes().length);
            textLength = report.bytes().length - report.length();
            cursor.nextNumber++;
            return report.length();
        }
        if (isEnded && replay.failure() == null) {
            replay = null;
            return readMemory(into);
        }
        failure = isEnded ? replay.failure() : null;
        return 0;
    }
}
