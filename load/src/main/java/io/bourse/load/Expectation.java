package io.bourse.load;

import io.bourse.client.orderflow.OrderFlow;
import org.agrona.collections.MutableLong;

import java.util.ArrayList;
import java.util.List;

/**
 * The expected result of an order flow.
 *
 * @param trades    trades in order
 * @param reports   total number of reports of all kinds
 * @param rejects   number of rejected cancels and modifies, whose orders were not open
 * @param sha256    SHA-256 of the canonical text of all reports, in lower-case hex
 */
record Expectation(List<Trade> trades, long reports, long rejects, String sha256) {
    /**
     * An expected trade.
     *
     * @param sequence   sequence of the message that caused the trade
     * @param priceTicks price of the resting order
     * @param quantity   traded quantity
     * @param makerId    id of the resting order
     * @param takerId    id of the incoming order
     */
    record Trade(long sequence, long priceTicks, long quantity, long makerId, long takerId) {
        @Override
        public String toString() {
            return "message " + sequence + ": " + quantity + " at " + priceTicks + " ticks, maker " +
                Long.toUnsignedString(makerId) + ", taker " + Long.toUnsignedString(takerId);
        }
    }

    /** Computes the expected result with the {@link OracleBook}. */
    static Expectation of(final OrderFlow flow) {
        final CanonicalText text = new CanonicalText();
        final List<Trade> trades = new ArrayList<>();
        final MutableLong rejects = new MutableLong();
        final OracleBook book = new OracleBook((kind, sequence, side, orderId, takerId, priceTicks, quantity) -> {
            text.onReport(kind, sequence, side, orderId, takerId, priceTicks, quantity);
            if (kind == BookReports.Kind.TRADE) {
                trades.add(new Trade(sequence, priceTicks, quantity, orderId, takerId));
            } else if (kind == BookReports.Kind.CANCEL_REJECT || kind == BookReports.Kind.MODIFY_REJECT) {
                rejects.increment();
            }
        });
        for (int i = 0; i < flow.count(); i++) {
            book.onMessage(flow, i);
        }
        return new Expectation(trades, text.reports(), rejects.get(), text.finish());
    }
}
