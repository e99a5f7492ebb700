package io.bourse.persistence.write;

import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.jooq.enums.CloseReason;
import io.bourse.persistence.jooq.enums.OrderStatus;
import io.bourse.schema.OrderType;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The cancelled orders of one market maker with a reservation each, for measuring queries. They are stored as persistence
 * stores them.
 *
 * @param firstId the id of the first order, above those of all stored orders and events
 */
public record GeneratedOrders(long accountId, long firstId, long count, long beginNs) {
    private static final int BATCH_ORDERS = 10_000;
    private static final long PROGRESS_ORDERS = 1_000_000;
    private static final long INTERVAL_NS = 1_000_003;

    /** The time at which an order was entered. */
    public long timeNs(final long orderId) {
        return beginNs + (orderId - firstId) * INTERVAL_NS;
    }

    /** Writes the orders into a database that has their month. */
    public void fill(final Connection connection, final Consumer<String> progress) throws SQLException {
        final BlockStore blocks = new BlockStore();
        for (long done = 0; done < count; done += BATCH_ORDERS) {
            if (done % PROGRESS_ORDERS == 0) {
                progress.accept(String.format(Locale.ROOT, "%,d of %,d orders of a market maker", done, count));
            }
            blocks.begin(Postgres.dsl(connection));
            final List<LedgerEntry> entries = new ArrayList<>();
            for (long id = firstId + done; id < firstId + Math.min(count, done + BATCH_ORDERS); id++) {
                blocks.orders().add(order(id));
                entries.add(new LedgerEntry(id, -id % 97, id % 97, id % 1_009, id % 997, "ORDER_LOCKED", id, 1, timeNs(id)));
            }
            blocks.ledger().add(new EntryBlocks.Series(accountId, 1), entries);
            blocks.write(connection);
        }
    }

    private OrderChange order(final long id) {
        final OrderChange order = OrderChange.entered(id, 15_000 + id % 101, 1 + id % 97, timeNs(id));
        order.accountId = accountId;
        order.instrumentId = 1;
        order.clientOrderId = "order-" + id;
        order.side = id % 2 == 0 ? "BUY" : "SELL";
        order.orderType = OrderType.LIMIT;
        order.timeInForce = "GTC";
        order.labels = Map.of();
        order.status = OrderStatus.CANCELLED;
        order.reason = CloseReason.REQUESTED;
        return order;
    }
}
