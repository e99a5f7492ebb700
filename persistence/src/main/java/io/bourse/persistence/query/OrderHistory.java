package io.bourse.persistence.query;

import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.LabelColumns;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.jooq.enums.CloseReason;
import io.bourse.persistence.jooq.tables.records.OrderListsRecord;
import io.bourse.persistence.jooq.tables.records.OrdersRecord;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.History.OrderTerms;
import io.bourse.schema.OrderStatus;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.impl.DSL;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static io.bourse.persistence.jooq.Tables.ORDERS;
import static io.bourse.persistence.jooq.Tables.ORDER_LISTS;
import static io.bourse.persistence.jooq.Tables.PREVENTED_MATCHES;
import static io.bourse.persistence.jooq.Tables.TRADES;
import static io.bourse.persistence.query.History.bounded;

/** Reads orders and order lists. Calls block and fail like those of {@link History}. */
public final class OrderHistory implements StoredOrders {
    private static final int ORDERS_OF_LIST_MAX = 3;

    private final DSLContext dsl;

    /** An order with its limit and quantity before any amendment, and what the command that entered it did to it. */
    public record Entry(
        OrderRow order, long priceTicks, long quantityLots, long executedLots, long executedQuote, long preventedLots) {
    }

    OrderHistory(final DSLContext dsl) {
        this.dsl = dsl;
    }

    @Override
    public long appliedEventSequence() {
        return CheckpointTable.eventSequence(dsl);
    }

    @Override
    public Optional<OrderRow> find(final long accountId, final long orderId, final String clientOrderId) {
        if (orderId == 0 && (clientOrderId == null || clientOrderId.isEmpty() || clientOrderId.indexOf(0) >= 0)) {
            return Optional.empty();
        }
        return dsl.selectFrom(ORDERS)
            .where(ORDERS.ORDER_ID.eq(orderId != 0 ? DSL.val(orderId) : DSL.greatest(
                newestId(accountId, ORDERS.CLIENT_ORDER_ID.eq(clientOrderId)),
                newestId(accountId, ORDERS.LATER_CLIENT_ORDER_ID.eq(clientOrderId)))))
            .and(ORDERS.ACCOUNT_ID.eq(accountId))
            .fetchOptional(OrderHistory::orderRow);
    }

    private static Field<Long> newestId(final long accountId, final Condition wanted) {
        return DSL.field(DSL.select(DSL.max(ORDERS.ORDER_ID)).from(ORDERS).where(wanted).and(ORDERS.ACCOUNT_ID.eq(accountId)));
    }

    /** Reads how an order was entered. All events of a command have its timestamp. */
    public Entry entry(final OrderRow order) {
        final Record2<Long, Long> terms = dsl.select(DSL.coalesce(ORDERS.ENTRY_PRICE_TICKS, ORDERS.PRICE_TICKS),
            DSL.coalesce(ORDERS.ENTRY_QUANTITY_LOTS, ORDERS.QUANTITY_LOTS))
            .from(ORDERS).where(ORDERS.ORDER_ID.eq(order.orderId())).fetchSingle();
        final Record2<Long, Long> executed = dsl.select(sum(TRADES.QUANTITY_LOTS), sum(TRADES.QUOTE_AMOUNT)).from(TRADES)
            .where(TRADES.TAKER_ORDER_ID.eq(order.orderId())).and(TRADES.TIMESTAMP_NS.eq(order.timestampNs())).fetchSingle();
        final long preventedLots = order.terms().preventedLots() == 0 ? 0 :
            dsl.select(sum(PREVENTED_MATCHES.TAKER_PREVENTED_LOTS)).from(PREVENTED_MATCHES)
                .where(PREVENTED_MATCHES.TAKER_ACCOUNT_ID.eq(order.accountId()))
                .and(PREVENTED_MATCHES.INSTRUMENT_ID.eq(order.instrumentId()))
                .and(PREVENTED_MATCHES.TAKER_ORDER_ID.eq(order.orderId()))
                .and(PREVENTED_MATCHES.TIMESTAMP_NS.eq(order.timestampNs())).fetchSingle().value1();
        return new Entry(order, terms.value1(), terms.value2(), executed.value1(), executed.value2(), preventedLots);
    }

    /** Whether an order was entered in place of the one with this id or, if {@code orderId} is 0, this client order id. */
    public boolean hasReplaced(final OrderRow order, final long orderId, final String clientOrderId) {
        return dsl.fetchExists(ORDERS,
            orderId != 0 ? ORDERS.ORDER_ID.eq(orderId)
                : ORDERS.CLIENT_ORDER_ID.eq(clientOrderId).or(ORDERS.LATER_CLIENT_ORDER_ID.eq(clientOrderId)),
            ORDERS.ACCOUNT_ID.eq(order.accountId()), ORDERS.CLOSE_REASON.eq(CloseReason.REPLACED),
            ORDERS.UPDATED_NS.eq(order.timestampNs()));
    }

    private static Field<Long> sum(final Field<Long> field) {
        return DSL.coalesce(DSL.sum(field).cast(Long.class), 0L);
    }

    /**
     * Returns orders of an account with ids below {@code beforeOrderId}, newest first. An {@code instrumentId} of 0
     * selects all instruments.
     *
     * @param beforeOrderId {@link Long#MAX_VALUE} to start with the newest
     * @param limit         maximum number of rows, up to {@link History#LIMIT_MAX}
     */
    public List<OrderRow> newest(
        final long accountId, final int instrumentId, final long beforeOrderId, final int limit) {
        return dsl.selectFrom(ORDERS)
            .where(ORDERS.ACCOUNT_ID.eq(accountId))
            .and(instrumentId == 0 ? DSL.noCondition() : ORDERS.INSTRUMENT_ID.eq(instrumentId))
            .and(ORDERS.ORDER_ID.lt(beforeOrderId))
            .orderBy(ORDERS.ORDER_ID.desc())
            .limit(bounded(limit))
            .fetch(OrderHistory::orderRow);
    }

    /**
     * Returns orders of an account in one instrument and a time range, oldest first.
     *
     * @param fromOrderId  inclusive
     * @param fromNs       time of entry, inclusive
     * @param toNs         inclusive
     * @param isOldest     if there are more than {@code limit}, true selects the oldest and false the newest
     */
    public List<OrderRow> inOrder(
        final long accountId, final int instrumentId, final long fromOrderId, final long fromNs, final long toNs,
        final boolean isOldest, final int limit) {
        return inOrder(accountId, instrumentId, fromOrderId, fromNs, toNs, isOldest, limit, false);
    }

    /** The same, or only the stops among them. */
    public List<OrderRow> inOrder(
        final long accountId, final int instrumentId, final long fromOrderId, final long fromNs, final long toNs,
        final boolean isOldest, final int limit, final boolean onlyStops) {
        final long fromId = fromNs <= 0 ? fromOrderId : Math.max(fromOrderId, firstOrderId(fromNs));
        final long behindId = toNs == Long.MAX_VALUE ? Long.MAX_VALUE : firstOrderId(toNs + 1);
        final List<OrderRow> rows = dsl.selectFrom(ORDERS)
            .where(ORDERS.ACCOUNT_ID.eq(accountId))
            .and(ORDERS.INSTRUMENT_ID.eq(instrumentId))
            .and(ORDERS.ORDER_ID.ge(fromId))
            .and(ORDERS.ORDER_ID.lt(behindId))
            .and(onlyStops ? ORDERS.STOP_PRICE_TICKS.ne(0L) : DSL.noCondition())
            .orderBy(isOldest ? ORDERS.ORDER_ID.asc() : ORDERS.ORDER_ID.desc())
            .limit(bounded(limit))
            .fetch(OrderHistory::orderRow);
        return isOldest ? rows : rows.reversed();
    }

    @Override
    public Optional<OrderListRow> list(final long accountId, final long orderListId, final String clientListId) {
        return lists(ORDER_LISTS.ACCOUNT_ID.eq(accountId).and(orderListId != 0 ?
            ORDER_LISTS.ORDER_LIST_ID.eq(orderListId) : ORDER_LISTS.CLIENT_LIST_ID.eq(clientListId)), false, 1)
            .stream().findFirst();
    }

    @Override
    public List<OrderListRow> lists(final long accountId, final Collection<Long> orderListIds) {
        return lists(ORDER_LISTS.ACCOUNT_ID.eq(accountId)
            .and(ORDER_LISTS.ORDER_LIST_ID.eq(DSL.any(orderListIds.toArray(Long[]::new)))), false, orderListIds.size());
    }

    /**
     * Returns order lists of an account, oldest first.
     *
     * @param fromId   inclusive
     * @param fromNs   time of entry, inclusive
     * @param toNs     inclusive
     * @param isOldest if there are more than {@code limit}, true selects the oldest and false the newest
     * @param limit    maximum number of lists, up to {@link History#LIMIT_MAX}
     */
    public List<OrderListRow> lists(
        final long accountId, final long fromId, final long fromNs, final long toNs, final boolean isOldest, final int limit) {
        final List<OrderListRow> rows = lists(ORDER_LISTS.ACCOUNT_ID.eq(accountId)
            .and(ORDER_LISTS.ORDER_LIST_ID.ge(fromId))
            .and(ORDER_LISTS.TIMESTAMP_NS.between(fromNs, toNs)), isOldest, bounded(limit));
        return isOldest ? rows : rows.reversed();
    }

    private List<OrderListRow> lists(final Condition wanted, final boolean isOldest, final int limit) {
        final List<OrderListsRecord> lists = dsl.selectFrom(ORDER_LISTS).where(wanted)
            .orderBy(isOldest ? ORDER_LISTS.ORDER_LIST_ID.asc() : ORDER_LISTS.ORDER_LIST_ID.desc())
            .limit(limit)
            .fetch();
        // Order ids follow the id of their list; the orders were entered from last to first.
        final Long[] orderIds = lists.stream().map(OrderListsRecord::getOrderListId)
            .flatMap(id -> LongStream.range(id, id + ORDERS_OF_LIST_MAX).boxed()).toArray(Long[]::new);
        final Map<Long, List<OrderRow>> orders = dsl.selectFrom(ORDERS)
            .where(ORDERS.ORDER_ID.eq(DSL.any(orderIds)))
            .and(ORDERS.ORDER_LIST_ID.isNotNull())
            .orderBy(ORDERS.ORDER_ID.desc())
            .fetch(OrderHistory::orderRow).stream().collect(Collectors.groupingBy(order -> order.terms().orderListId()));
        return lists.stream().map(list -> new OrderListRow(list.getOrderListId(), list.getInstrumentId(),
            list.getListType().getLiteral(), Objects.toString(list.getClientListId(), ""), list.getTimestampNs(),
            orders.getOrDefault(list.getOrderListId(), List.of()))).toList();
    }

    /** The id from which on orders were entered at or after a time. No order needs to have it. */
    public long firstOrderId(final long fromNs) {
        return Routines.firstOrderId(dsl.configuration(), fromNs);
    }

    private static OrderRow orderRow(final OrdersRecord row) {
        final String clientOrderId = row.getLaterClientOrderId() == null ? row.getClientOrderId() : row.getLaterClientOrderId();
        return new OrderRow(
            row.getOrderId(), Objects.toString(clientOrderId, ""), row.getAccountId(), row.getInstrumentId(),
            row.getSide().getLiteral(), row.getOrderType().getLiteral(), row.getTimeInForce().getLiteral(),
            row.getPriceTicks(), row.getQuantityLots(), row.getQuoteAmount(), row.getExecutedLots(), row.getExecutedQuote(),
            OrderStatus.valueOf(row.getStatus().getLiteral()),
            row.getCloseReason() == null ? null : row.getCloseReason().getLiteral(),
            row.getTimestampNs(), row.getUpdatedNs(),
            new OrderTerms(row.getStopPriceTicks(), row.getTrailingDeltaBasisPoints(), row.getTriggeredNs(),
                row.getDisplayLots(), row.getExpireTimeNs(), row.getSelfTradePrevention().getLiteral(),
                row.getPreventedLots(), row.getOrderListId() == null ? 0 : row.getOrderListId(),
                OrderLabel.read(label -> Objects.requireNonNullElse(row.get(LabelColumns.of(label)), 0L)),
                OrderFlag.of(Objects.requireNonNullElse(row.getFlags(), 0L))));
    }
}
