package io.bourse.benchmarks.failover;

import io.bourse.load.ExchangeAddress;
import io.bourse.load.LoadException;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

/**
 * How the orders that were acknowledged to the takers compare with those in PostgreSQL.
 *
 * @param lost    the acknowledged orders that are missing
 * @param doubled the stored orders that repeat a client order id of their account
 */
record StoredOrders(int acknowledged, int lost, int doubled) {
    private static final String ORDERS =
        "select client_order_id from orders join accounts using (account_id) where external_id = ?";

    /** The takers must have stopped, and PostgreSQL must have all events. */
    static StoredOrders of(final ExchangeAddress exchange, final List<RestTaker> takers) throws IOException {
        int acknowledged = 0;
        int lost = 0;
        int doubled = 0;
        try (Connection connection = exchange.connectToPostgres();
            PreparedStatement query = connection.prepareStatement(ORDERS)) {
            for (final RestTaker taker : takers) {
                final Set<String> stored = new HashSet<>();
                query.setObject(1, UUID.fromString(taker.userId()));
                try (ResultSet rows = query.executeQuery()) {
                    while (rows.next()) {
                        doubled += stored.add(rows.getString(1)) ? 0 : 1;
                    }
                }
                acknowledged += taker.acknowledgedIds().size();
                lost += (int) taker.acknowledgedIds().stream().filter(id -> !stored.contains(id)).count();
            }
        } catch (final SQLException failure) {
            throw new LoadException("cannot read the orders from PostgreSQL: " + failure.getMessage(), failure);
        }
        return new StoredOrders(acknowledged, lost, doubled);
    }

    boolean areRight() {
        return lost == 0 && doubled == 0;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "Of %,d acknowledged REST orders, %d are lost and %d are doubled in PostgreSQL.",
            acknowledged, lost, doubled);
    }
}
