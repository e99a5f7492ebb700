package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.Pages;

/** The pool of orders, and the open ones by id, by client order id and by account. */
final class OpenOrders {
    private final Hashing hashing;
    final OrderBooks books;
    final FirstNames firstNames;
    /** By client order id; quotes, which have none, by quote set, instrument and side. */
    private final HashTable<Order> byName = new HashTable<>();
    private final Pages<Order> bySlot = new Pages<>();
    private Order freeOrders;
    private OrderDetails freeDetails;

    OpenOrders(final Hashing hashing) {
        this.hashing = hashing;
        books = new OrderBooks(hashing);
        firstNames = new FirstNames(hashing);
    }

    /** Takes an order object from the pool. The caller sets every field except the links. */
    Order take() {
        final Order order = freeOrders;
        if (order == null) {
            return new Order();
        }
        freeOrders = order.nextFree;
        if (order.details != OrderDetails.NONE) {
            giveBackDetails(order);
        }
        order.countedNotional = 0;
        return order;
    }

    /** Gives an order its own details. The caller fills them in. */
    OrderDetails takeDetails(final Order order) {
        OrderDetails details = freeDetails;
        if (details == null) {
            details = new OrderDetails();
        } else {
            freeDetails = details.nextFree;
        }
        order.details = details;
        return details;
    }

    /** Returns the details of an order to the pool. */
    void giveBackDetails(final Order order) {
        order.details.nextFree = freeDetails;
        freeDetails = order.details;
        order.details = OrderDetails.NONE;
    }

    void giveBack(final Order order) {
        order.nextFree = freeOrders;
        freeOrders = order;
    }

    /** Reserves capacity for this many orders, all of which may have a client order id. */
    void reserve(final int count) {
        byName.reserve(count);
    }

    int count() {
        return books.orderCount();
    }

    /** The open order with this id, or null. */
    Order get(final long orderId) {
        final int slot = orderId > 0 ? books.slot(orderId) : OrderBook.NONE;
        return slot == OrderBook.NONE ? null : bySlot.get(slot);
    }

    /** Like {@link #get(long)}, for an order that is about to be changed. */
    Order fetch(final long orderId) {
        final int slot = orderId > 0 ? books.slot(orderId) : OrderBook.NONE;
        if (slot == OrderBook.NONE) {
            return null;
        }
        books.prefetch(slot);
        return bySlot.get(slot);
    }

    /** The open order of a slot. */
    Order order(final int slot) {
        return bySlot.get(slot);
    }

    /** The open order of an account that has this client order id or was entered with it, or null. */
    Order get(final Account account, final ClientOrderId id) {
        if (id.isEmpty()) {
            return null;
        }
        Order order = byName.first(id.hash(hashing, account));
        while (order != null && !(order.account == account && order.clientOrderId.isSame(id))) {
            order = byName.next(order);
        }
        return order == null ? firstNames.get(account, id) : order;
    }

    /** Whether a client order id names another open order of the same account. */
    boolean isOfOther(final Order order, final ClientOrderId id) {
        final Order named = get(order.account, id);
        return named != null && named != order;
    }

    /** Gives an open order a client order id that no other one has. A quote keeps having none. */
    void rename(final Order order, final ClientOrderId id) {
        if (order.details.quoteSetId != 0 || order.clientOrderId.isSame(id)) {
            return;
        }
        if (order.hasClientOrderId()) {
            byName.remove(order);
            firstNames.add(order, order.clientOrderId);
        }
        order.name(id);
        byName.add(order, id.hash(hashing, order.account));
    }

    /** The open order of a side of a quote, or null. */
    Order quote(final Account account, final int quoteSetId, final Instrument instrument, final Side side) {
        Order order = byName.first(quoteHash(account, quoteSetId, instrument, side));
        while (order != null && !(order.account == account && order.details.quoteSetId == quoteSetId &&
            order.instrument == instrument && order.side == side)) {
            order = byName.next(order);
        }
        return order;
    }

    private long quoteHash(final Account account, final int quoteSetId, final Instrument instrument, final Side side) {
        return hashing.hash(account.accountId, quoteSetId, 2L * instrument.instrumentId + side.code());
    }

    /** Adds a new open order; its id must be the highest so far. */
    void add(final Order order) {
        register(order);
        addToAccount(order);
        Exposures.update(order);
    }

    /** Adds a registered order to the list of its account; its id must be the highest so far. */
    void addToAccount(final Order order) {
        order.account.orderIds.append(order.orderId, OrderFilter.tag(order), books);
        order.account.master.openOrderCount++;
    }

    /** Like {@link #add}, but without the list of the account and the open notional. */
    void register(final Order order) {
        order.slot = books.allocate(order.orderId);
        bySlot.reserve(order.slot);
        bySlot.set(order.slot, order);
        if (order.hasClientOrderId()) {
            byName.add(order, order.clientOrderId.hash(hashing, order.account));
        } else if (order.details.quoteSetId != 0) {
            byName.add(order, quoteHash(order.account, order.details.quoteSetId, order.instrument, order.side));
        }
    }

    /** Removes an order that has ended. */
    void remove(final Order order) {
        books.free(order.slot);
        if (order.hasClientOrderId() || order.details.quoteSetId != 0) {
            byName.remove(order);
        }
        firstNames.remove(order);
        order.account.orderIds.remove(order.orderId);
        order.account.master.openOrderCount--;
        Exposures.remove(order);
    }
}
