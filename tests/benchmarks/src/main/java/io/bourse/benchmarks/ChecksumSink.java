package io.bourse.benchmarks;

import io.bourse.load.BookReports;

/** Computes an order-dependent checksum over all fields of all reports. It is fast enough for timed runs. */
final class ChecksumSink implements BookReports {
    private static final long FACTOR_0 = 0x9E3779B97F4A7C15L;
    private static final long FACTOR_1 = 0xBF58476D1CE4E5B9L;
    private static final long FACTOR_2 = 0x94D049BB133111EBL;
    private static final int ROTATION = 7;

    private long sum;

    @Override
    public void onReport(
        final Kind kind, final long at, final int side, final long orderId, final long takerId, final long priceTicks,
        final long quantityLots) {
        sum = Long.rotateLeft(sum, ROTATION) + (at ^ (long) side << Integer.SIZE ^ kind.ordinal()) * FACTOR_0 +
            (orderId ^ Long.rotateLeft(takerId, Integer.SIZE)) * FACTOR_1 +
            (priceTicks ^ Long.rotateLeft(quantityLots, Integer.SIZE)) * FACTOR_2;
    }

    long sum() {
        return sum;
    }
}
