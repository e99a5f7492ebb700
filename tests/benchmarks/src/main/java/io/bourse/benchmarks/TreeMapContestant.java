package io.bourse.benchmarks;

import io.bourse.client.orderflow.OrderFlow;
import io.bourse.load.OracleBook;

/** A textbook order book made of JDK collections. */
final class TreeMapContestant implements Contestant {
    private final ReportRing ring;
    private OracleBook book;

    TreeMapContestant(final ReportRing ring) {
        this.ring = ring;
        book = new OracleBook(ring);
    }

    @Override
    public void play(final OrderFlow flow, final int from, final int to) {
        for (int i = from; i < to; i++) {
            book.onMessage(flow, i);
            ring.publish();
        }
    }

    @Override
    public void reset() {
        book = new OracleBook(ring);
    }
}
