package io.bourse.gateway.trading.reports;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * Ring buffer with the newest reports of all accounts, as frames that are ready to be sent. One thread appends; any number of
 * readers follow at their own speed. The reports that a slow reader has not read yet are overwritten. The reports of an
 * account form a doubly linked list.
 */
public final class ReportLog {
    /** Result of {@link #read} when there is no report yet. */
    public static final int NONE = 0;
    /** Result of {@link #read} when the report is no longer kept. */
    public static final int GONE = -1;

    private static final int NUMBER = 0;
    private static final int PREVIOUS = 8;
    private static final int NEXT = 16;
    private static final int LENGTH = 24;
    private static final int TAIL_LENGTH = 28;
    private static final int FRAME = 32;

    private final UnsafeBuffer ring;
    private final int capacity;
    private final int mask;
    private long end;
    /** Everything before this position may be overwritten at any time. */
    private volatile long begin;
    private volatile NewestReports newest = new NewestReports();

    /** Position of a reader of one account. Used by one thread. */
    public static final class Cursor {
        /** Number of the report that is read next. */
        public long nextNumber;
        private final long accountId;
        private long position;
        private int tailLength;

        /** Creates a cursor that starts with a report. */
        public Cursor(final long accountId, final long nextNumber) {
            this.accountId = accountId;
            this.nextNumber = nextNumber;
        }

        /** Length of the {@link ReportTail} behind the last frame. */
        int tailLength() {
            return tailLength;
        }
    }

    /** Creates a log of this size in bytes, a power of two. */
    public ReportLog(final int capacity) {
        if (!BitUtil.isPowerOfTwo(capacity)) {
            throw new IllegalArgumentException("capacity must be a power of two: " + capacity);
        }
        this.capacity = capacity;
        mask = capacity - 1;
        ring = new UnsafeBuffer(ByteBuffer.allocateDirect(capacity));
        // So that 0 is never a valid position.
        end = capacity;
        begin = end;
    }

    /** Number of the newest report of an account; 0 if it is not known. */
    public long newestNumber(final long accountId) {
        return newest.number(accountId);
    }

    /** Writer: the newest report of an account has this number. If it is not here, the older ones do not lead to it. */
    public void onKnown(final long accountId, final long number) {
        if (newestNumber(accountId) < number) {
            newest.set(accountId, 0, number);
        }
    }

    /** Writer: adds a report without a tail. */
    public void append(final long accountId, final long number, final DirectBuffer frame, final int length) {
        append(accountId, number, frame, length, 0);
    }

    /** Writer: adds a report, with a tail behind its frame. */
    public void append(
        final long accountId, final long number, final DirectBuffer frame, final int length, final int tailLength) {
        final int recordLength = BitUtil.align(FRAME + length + tailLength, BitUtil.SIZE_OF_LONG);
        final int left = capacity - (int) (end & mask);
        final long position = left < recordLength ? end + left : end;
        end = position + recordLength;
        if (end - capacity > begin) {
            begin = end - capacity;
            // Readers must see this before they see overwritten data.
            VarHandle.fullFence();
        }
        final long previous = newest.position(accountId);
        final int index = (int) (position & mask);
        ring.putLong(index + NUMBER, number);
        ring.putLong(index + PREVIOUS, previous);
        ring.putLong(index + NEXT, 0);
        ring.putInt(index + LENGTH, length);
        ring.putInt(index + TAIL_LENGTH, tailLength);
        ring.putBytes(index + FRAME, frame, 0, length + tailLength);
        newest.set(accountId, position, number);
        if (previous >= begin) {
            ring.putLongVolatile((int) (previous & mask) + NEXT, position);
        }
    }

    /** Writer: the position behind the newest report. */
    public long endPosition() {
        return end;
    }

    /** Writer: whether the reports after a position fill less than half of the log. */
    public boolean isRecent(final long position) {
        return end - position < capacity / 2;
    }

    /** Writer: removes all reports, because later ones were lost and readers could not continue from these. */
    public void clear() {
        newest = new NewestReports();
        begin = end;
    }

    /**
     * Copies the next report and advances the cursor.
     *
     * @return length of the frame, behind which there may be a tail; {@link #NONE} or {@link #GONE} if the cursor was not
     *         advanced
     */
    public int read(final Cursor cursor, final byte[] into) {
        final long position = find(cursor);
        if (position <= 0) {
            return (int) position;
        }
        final int index = (int) (position & mask);
        final int length = ring.getInt(index + LENGTH);
        final int tailLength = ring.getInt(index + TAIL_LENGTH);
        // Both may be invalid if they are being overwritten.
        if (length > 0 && tailLength >= 0 && length <= Math.min(into.length, capacity - index - FRAME) - tailLength) {
            ring.getBytes(index + FRAME, into, 0, length + tailLength);
        }
        if (isGone(position)) {
            return GONE;
        }
        cursor.position = position;
        cursor.nextNumber++;
        cursor.tailLength = tailLength;
        return length;
    }

    /** Number of the oldest report that is kept of an account; one above the newest if none is kept. */
    public long oldestNumber(final long accountId) {
        final NewestReports all = newest;
        long oldest = all.number(accountId) + 1;
        long position = all.position(accountId);
        while (position != 0 && !isGone(position)) {
            final long number = ring.getLong((int) (position & mask) + NUMBER);
            final long previous = ring.getLong((int) (position & mask) + PREVIOUS);
            if (isGone(position)) {
                break;
            }
            oldest = number;
            position = previous;
        }
        return oldest;
    }

    private long find(final Cursor cursor) {
        if (cursor.position != 0) {
            final long next = ring.getLongVolatile((int) (cursor.position & mask) + NEXT);
            if (!isGone(cursor.position)) {
                return next;
            }
            // The reports of other accounts have filled the ring since this account's last one, or the reader is too slow.
            cursor.position = 0;
        }
        final NewestReports all = newest;
        if (all.number(cursor.accountId) < cursor.nextNumber) {
            return NONE;
        }
        long position = all.position(cursor.accountId);
        while (position != 0 && !isGone(position)) {
            final long number = ring.getLong((int) (position & mask) + NUMBER);
            final long previous = ring.getLong((int) (position & mask) + PREVIOUS);
            if (number == cursor.nextNumber && !isGone(position)) {
                return position;
            }
            if (number < cursor.nextNumber) {
                break;
            }
            position = previous;
        }
        return GONE;
    }

    /** Whether the data read at a position may have been overwritten meanwhile. */
    private boolean isGone(final long position) {
        VarHandle.loadLoadFence();
        return position < begin;
    }
}
