package io.bourse.simulator.store;

import io.bourse.client.OrderTypes;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.History.OrderTerms;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.TrueOrder;
import io.bourse.simulator.truth.Truth;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import org.jooq.exception.DataAccessException;

import java.sql.SQLTransientConnectionException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The orders in PostgreSQL: those of the {@link Truth} at the newest event that persistence has written. */
public final class OrderStore implements StoredOrders {
    private final Truth truth;
    private final Store store;
    private final Trace trace;
    private long appliedEventSequence;
    private long archivedEventSequence;

    /** Creates an empty store that follows the truth. */
    public OrderStore(final Scheduler scheduler, final Truth truth) {
        this.truth = truth;
        trace = scheduler.trace();
        store = new Store(scheduler, () -> appliedEventSequence = truth.eventSequence());
    }

    /** Its condition. */
    public Store store() {
        return store;
    }

    /** Archives the orders that have ended by now and whose entry the members have deleted. */
    public void archive() {
        archivedEventSequence = appliedEventSequence;
    }

    @Override
    public long appliedEventSequence() {
        call();
        return appliedEventSequence;
    }

    @Override
    public Optional<OrderRow> find(final long accountId, final long orderId, final String clientOrderId) {
        call();
        return written(accountId, orderId, clientOrderId).filter(row -> !isArchived(row));
    }

    private Optional<OrderRow> written(final long accountId, final long orderId, final String clientOrderId) {
        if (orderId != 0) {
            return truth.order(orderId).filter(order -> order.accountId() == accountId).flatMap(this::row);
        }
        if (clientOrderId == null || clientOrderId.isEmpty()) {
            return Optional.empty();
        }
        return truth.account(accountId).named(clientOrderId).flatMap(order -> row(order)
            .filter(row -> clientOrderId.equals(row.clientOrderId()) || clientOrderId.equals(order.subject())));
    }

    @Override
    public boolean isArchived(final long accountId, final long orderId, final String clientOrderId) {
        call();
        final boolean isArchived = written(accountId, orderId, clientOrderId).filter(this::isArchived).isPresent();
        if (isArchived) {
            trace.count("archived order looked up");
        }
        return isArchived;
    }

    private boolean isArchived(final OrderRow row) {
        return truth.order(row.orderId()).filter(truth::isEntryRemoved).flatMap(order -> order.after(archivedEventSequence))
            .filter(version -> !version.facts().isOpen()).isPresent();
    }

    @Override
    public Optional<OrderListRow> list(final long accountId, final long orderListId, final String clientListId) {
        return lists(accountId, list -> orderListId == 0 ? list.clientListId().equals(clientListId)
            : list.listId() == orderListId).findFirst();
    }

    @Override
    public List<OrderListRow> lists(final long accountId, final Collection<Long> orderListIds) {
        return lists(accountId, list -> orderListIds.contains(list.listId())).toList();
    }

    private Stream<OrderListRow> lists(final long accountId, final Predicate<Truth.OrderList> isWanted) {
        call();
        return truth.lists().stream().filter(list -> list.accountId() == accountId).filter(isWanted)
            .filter(list -> list.eventSequence() <= appliedEventSequence)
            .map(list -> new OrderListRow(list.listId(), list.instrumentId(), list.type().name(), list.clientListId(),
                list.timeNs(), list.orders().reversed().stream().flatMap(order -> row(order).stream()).toList()));
    }

    private Optional<OrderRow> row(final TrueOrder order) {
        return order.after(appliedEventSequence).map(version -> {
            final Facts it = version.facts();
            final OrderTerms terms = new OrderTerms(order.firstStopPrice(), order.trailingDelta(),
                order.triggeredNs() <= version.timeNs() ? order.triggeredNs() : 0, it.number(Fact.DISPLAY_QUANTITY),
                TimeUnit.MILLISECONDS.toNanos(it.number(Fact.EXPIRE_TIME_MS)), it.get(Fact.SELF_TRADE_PREVENTION).toString(),
                it.number(Fact.QUANTITY) - it.number(Fact.NET_QUANTITY), it.number(Fact.LIST_ID),
                OrderLabel.read(it::label), OrderFlag.where(it::hasFlag));
            return new OrderRow(it.number(Fact.ORDER_ID), it.clientOrderId(), order.accountId(), (int) it.number(Fact.MARKET),
                it.get(Fact.SIDE).toString(), OrderTypes.withLimit((OrderType) it.get(Fact.TYPE), it.number(Fact.PRICE)).name(),
                it.get(Fact.TIME_IN_FORCE).toString(), it.number(Fact.PRICE), it.number(Fact.QUANTITY),
                it.number(Fact.QUOTE_AMOUNT), it.number(Fact.EXECUTED), it.number(Fact.EXECUTED_QUOTE),
                (OrderStatus) it.get(Fact.STATUS), version.reason() == null ? null : version.reason().name(),
                order.first().timeNs(), version.timeNs(), terms);
        });
    }

    private void call() {
        store.call(() -> new DataAccessException("PostgreSQL does not respond", new SQLTransientConnectionException()));
    }
}
