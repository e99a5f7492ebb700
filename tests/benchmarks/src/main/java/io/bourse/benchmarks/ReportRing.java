package io.bourse.benchmarks;

import io.bourse.load.BookReports;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * A ring buffer for reports from the thread of the book to the draining thread. Each report is a record of 64 bytes in
 * its own cache line, written once from front to back. Single producer, single consumer. All reports of a message become
 * visible together with {@link #publish}.
 */
final class ReportRing implements BookReports {
    private static final int RECORD_LENGTH = 64;
    private static final int SEQUENCE_OFFSET = 0;
    /** Kind in the low 32 bits, side in the high. */
    private static final int KIND_OFFSET = 8;
    private static final int ORDER_ID_OFFSET = 16;
    private static final int TAKER_ID_OFFSET = 24;
    private static final int PRICE_OFFSET = 32;
    private static final int QUANTITY_OFFSET = 40;

    private static final Kind[] KINDS = Kind.values();
    private static final int RECORD_LENGTH_LOG2 = 6;
    /** Two cache lines, because the processor prefetches adjacent lines in pairs. */
    private static final int PADDING = 2 * RECORD_LENGTH;

    private final UnsafeBuffer records;
    private final UnsafeBuffer positions;
    private final int mask;
    private long tail;
    private long headSeen;

    ReportRing(final int capacity) {
        if (!BitUtil.isPowerOfTwo(capacity)) {
            throw new IllegalArgumentException("capacity=" + capacity + " must be a power of two");
        }
        final ByteBuffer memory = BufferUtil.allocateDirectAligned(capacity * RECORD_LENGTH, 4096);
        records = new UnsafeBuffer(memory);
        positions = new UnsafeBuffer(BufferUtil.allocateDirectAligned(4 * PADDING, PADDING));
        mask = capacity - 1;
    }

    @Override
    public void onReport(
        final Kind kind, final long at, final int side, final long orderId, final long takerId, final long priceTicks,
        final long quantityLots) {
        if (tail - headSeen > mask) {
            awaitSpace();
        }
        final int offset = offset(tail);
        tail++;
        final UnsafeBuffer buffer = records;
        buffer.putLong(offset + SEQUENCE_OFFSET, at);
        buffer.putLong(offset + KIND_OFFSET, (long) side << Integer.SIZE | kind.ordinal());
        buffer.putLong(offset + ORDER_ID_OFFSET, orderId);
        buffer.putLong(offset + TAKER_ID_OFFSET, takerId);
        buffer.putLong(offset + PRICE_OFFSET, priceTicks);
        buffer.putLong(offset + QUANTITY_OFFSET, quantityLots);
    }

    /** Producer: makes the reports since the last call visible to the consumer. */
    void publish() {
        positions.putLongRelease(PADDING, tail);
    }

    /** Consumer: passes on the published reports, and returns whether there were any. */
    boolean drain(final Supplier<BookReports> currentSink) {
        final long head = positions.getLong(2 * PADDING);
        final long published = positions.getLongAcquire(PADDING);
        if (published == head) {
            return false;
        }
        final BookReports sink = currentSink.get();
        for (long position = head; position < published; position++) {
            final int at = offset(position);
            final long kindAndSide = records.getLong(at + KIND_OFFSET);
            sink.onReport(KINDS[(int) kindAndSide], records.getLong(at + SEQUENCE_OFFSET), (int) (kindAndSide >>> Integer.SIZE),
                records.getLong(at + ORDER_ID_OFFSET), records.getLong(at + TAKER_ID_OFFSET), records.getLong(at + PRICE_OFFSET),
                records.getLong(at + QUANTITY_OFFSET));
        }
        positions.putLongRelease(2 * PADDING, published);
        return true;
    }

    /** Producer: the number of reports that the consumer has not drained. */
    long backlog() {
        headSeen = positions.getLongAcquire(2 * PADDING);
        return tail - headSeen;
    }

    private int offset(final long position) {
        return ((int) position & mask) << RECORD_LENGTH_LOG2;
    }

    /** Waits for free records. Publishes first, because a message may produce more reports than the ring holds. */
    private void awaitSpace() {
        publish();
        while (backlog() > mask) {
            Thread.yield();
        }
    }
}
