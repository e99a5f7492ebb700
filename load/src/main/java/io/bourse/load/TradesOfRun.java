package io.bourse.load;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Reads the trades of a run from the PostgreSQL of the exchange. */
final class TradesOfRun {
    private static final int FETCH_SIZE = 5_000;
    private static final int APPLY_TIMEOUT_SECONDS = 120;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final String APPLIED =
        "select from consumer_checkpoint where consumer = 'persistence' and event_sequence >= ?";
    private static final String TRADES = """
        select t.trade_id, t.price_ticks, t.quantity_lots, m.client_order_id, k.client_order_id
        from trades t
        join order_rows m on m.order_id = t.maker_order_id
        join order_rows k on k.order_id = t.taker_order_id
        where t.instrument_id = ? and t.event_sequence > ? and t.event_sequence <= ?
        order by t.trade_id""";

    private final Connection connection;

    TradesOfRun(final Connection connection) {
        this.connection = connection;
    }

    /** The trades of the run, in order of their ids. It waits until persistence has stored them. */
    List<Expectation.Trade> read(final RunRecord run) throws SQLException {
        awaitApplied(run.lastEventSequence());
        // The driver fetches rows in portions only within a transaction.
        connection.setAutoCommit(false);
        final ClientOrderIds ids = new ClientOrderIds(run.run());
        final List<Expectation.Trade> trades = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(TRADES)) {
            query.setFetchSize(FETCH_SIZE);
            query.setInt(1, run.instrumentId());
            query.setLong(2, run.firstEventSequence());
            query.setLong(3, run.lastEventSequence());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    final ClientOrderIds.Parsed maker = ids.parse(rows.getString(4));
                    final ClientOrderIds.Parsed taker = ids.parse(rows.getString(5));
                    if (maker == null || taker == null) {
                        throw new LoadException("trade " + rows.getLong(1) + " is between orders " + rows.getString(4) +
                            " and " + rows.getString(5) + ", not both of run " + run.run() +
                            ": the market had other orders");
                    }
                    trades.add(new Expectation.Trade(
                        taker.sequence(), rows.getLong(2), rows.getLong(3), maker.orderId(), taker.orderId()));
                }
            }
        }
        return trades;
    }

    private void awaitApplied(final long eventSequence) throws SQLException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(APPLY_TIMEOUT_SECONDS);
        try (PreparedStatement query = connection.prepareStatement(APPLIED)) {
            query.setLong(1, eventSequence);
            while (!query.executeQuery().next()) {
                if (System.nanoTime() - deadlineNs >= 0) {
                    throw new LoadException("persistence has not reached event " + eventSequence + " within " +
                        APPLY_TIMEOUT_SECONDS + " s; see ./bourse status");
                }
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }
        }
    }
}
