package io.bourse.persistence.query;

import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.History.OrderRow;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What the order protocols read from PostgreSQL. {@link OrderHistory} is the real one, and the simulator has a stand-in. Every
 * call may block, and throws {@link org.jooq.exception.DataAccessException} if the database does not respond.
 */
public interface StoredOrders {
    /** Sequence of the newest event whose rows are committed. */
    long appliedEventSequence();

    /** Finds an order of an account by id or, if {@code orderId} is 0, the newest whose first or last client id it is. */
    Optional<OrderRow> find(long accountId, long orderId, String clientOrderId);

    /** Whether such an order was accepted, and an operator has moved it out of the database since. */
    boolean isArchived(long accountId, long orderId, String clientOrderId);

    /** Finds an order list of an account by id or, if {@code orderListId} is 0, the newest list with the client list id. */
    Optional<OrderListRow> list(long accountId, long orderListId, String clientListId);

    /** Returns the order lists of an account with the given ids, newest first. */
    List<OrderListRow> lists(long accountId, Collection<Long> orderListIds);
}
