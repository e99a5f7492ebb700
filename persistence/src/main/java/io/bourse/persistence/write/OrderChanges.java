package io.bourse.persistence.write;

import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.jooq.enums.CloseReason;
import io.bourse.persistence.jooq.enums.OrderStatus;
import io.bourse.schema.AmendAndRenameOrderDecoder;
import io.bourse.schema.AmendOrderDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderListDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderDescriptionDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.OrderStage;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.ReplaceOrderDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.TradeDecoder;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.OrderDescriptions;
import io.bourse.wire.PackedAscii;
import org.agrona.collections.Long2ObjectHashMap;
import org.jooq.DSLContext;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import static io.bourse.persistence.jooq.Tables.ORDER_LISTS;

/**
 * Order changes of a batch of events: the latest state of each order accepted in the batch, and one
 * update for each older order.
 */
final class OrderChanges {
    private static final Comparator<OrderChange> BY_ID = Comparator.comparingLong(change -> change.orderId);

    private final Long2ObjectHashMap<OrderChange> changeByOrderId = new Long2ObjectHashMap<>();
    /** These arrive nearly in the order of their ids, so they are much cheaper to sort without the older orders. */
    private final List<OrderChange> accepted = new ArrayList<>();
    private final List<OrderChange> changes = new ArrayList<>();
    private final List<OrderChange> rowChanges = new ArrayList<>();
    private final OrderDescriptions descriptions = new OrderDescriptions();
    private final Long2ObjectHashMap<List<Amendment>> amendmentsByAccount = new Long2ObjectHashMap<>();
    private final CopyRows lists = new CopyRows(ORDER_LISTS.ORDER_LIST_ID, ORDER_LISTS.ACCOUNT_ID, ORDER_LISTS.INSTRUMENT_ID,
        ORDER_LISTS.CLIENT_LIST_ID, ORDER_LISTS.LIST_TYPE, ORDER_LISTS.TIMESTAMP_NS);
    private final Map<Long, String> newNames = new TreeMap<>();

    void clear() {
        changeByOrderId.clear();
        accepted.clear();
        changes.clear();
        amendmentsByAccount.clear();
        lists.clear();
        newNames.clear();
        rowChanges.clear();
    }

    void onPlaced(final OrderRecordDecoder order, final long timestampNs) {
        final OrderChange change = begin(order.orderId(), order.priceTicks(), order.openLots(), timestampNs);
        change.accountId = order.accountId();
        change.clientOrderId = text(order.clientOrderId());
        change.instrumentId = order.instrumentId();
        change.side = order.side().name();
        change.orderType = order.orderType();
        change.timeInForce = order.timeInForce().name();
        change.sessionId = order.sessionId();
        change.selfTradePrevention = order.selfTradePrevention().name();
        change.cancelOnDisconnect = order.cancelOnDisconnect() == 1;
        change.labels = Map.of();
    }

    void onAccepted(final OrderAcceptedDecoder event, final long timestampNs) {
        final OrderChange change = begin(event.orderId(), event.priceTicks(), event.quantityLots(), timestampNs);
        change.accountId = event.accountId();
        change.clientOrderId = text(event.clientOrderId());
        change.quoteAmount = event.quoteAmount();
        change.instrumentId = event.instrumentId();
        change.side = event.side().name();
        change.orderType = event.orderType();
        change.timeInForce = event.timeInForce().name();
        if (event.actingVersion() >= OrderAcceptedDecoder.stopPriceTicksSinceVersion()) {
            change.stopPriceTicks = event.stopPriceTicks();
            change.displayLots = event.displayLots();
            change.expireTimeNs = event.expireTimeNs();
            change.sessionId = event.sessionId();
            change.trailingDeltaBasisPoints = event.trailingDeltaBasisPoints();
            change.selfTradePrevention = event.selfTradePrevention().name();
            change.cancelOnDisconnect = event.cancelOnDisconnect() == 1;
            change.orderListId = event.orderListId();
        }
        change.labels = LabelTail.of(event);
        change.flags = LabelTail.flags(event);
    }

    void onList(final OrderListAcceptedDecoder event, final long timestampNs) {
        lists.row().putLong(event.orderListId()).putLong(event.accountId()).putInt(event.instrumentId())
            .putAscii(text(event.clientListId())).putAscii(event.listType().name()).putLong(timestampNs);
    }

    private OrderChange begin(final long orderId, final long priceTicks, final long quantityLots, final long timestampNs) {
        final OrderChange change = OrderChange.entered(orderId, priceTicks, quantityLots, timestampNs);
        if (changeByOrderId.put(change.orderId, change) != null) {
            throw new InconsistentEventsException("orderId=" + change.orderId + " was accepted twice");
        }
        accepted.add(change);
        return change;
    }

    void onTrade(final TradeDecoder event, final long timestampNs) {
        final OrderChange maker = onFill(event.makerOrderId(), event, timestampNs);
        maker.status = event.makerRemainingLots() == 0 ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
        final OrderChange taker = onFill(event.takerOrderId(), event, timestampNs);
        taker.done = event.takerRemainingLots() == 0;
        taker.status = taker.done && taker.began && taker.quoteAmount == 0 ?
            OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
    }

    void onFilledOffBook(final OrderExpiredDecoder event, final long timestampNs) {
        final OrderChange change = change(event.orderId());
        change.executedLots = event.executedLots();
        change.executedQuote = OffBookFill.quoteAmount(event);
        change.status = OrderStatus.FILLED;
        change.updatedNs = timestampNs;
    }

    void onPreventedMatch(final PreventedMatchDecoder event, final long timestampNs) {
        onPrevented(event.makerOrderId(), event.makerPreventedLots(), timestampNs);
        onPrevented(event.takerOrderId(), event.takerPreventedLots(), timestampNs);
    }

    void onAmended(final OrderAmendedDecoder event, final long timestampNs) {
        amendmentsByAccount.computeIfAbsent(event.accountId(), _ -> new ArrayList<>()).add(new Amendment(
            event.orderId(), event.header().eventSequence(), event.priceTicks(), event.quantityLots(), timestampNs));
        final OrderChange change = change(event.orderId());
        change.priceTicks = event.priceTicks();
        change.quantityLots = event.quantityLots();
        change.updatedNs = timestampNs;
        // Only the description tells that an exit has got another trigger price.
        final int description = OrderDescriptions.first(event.buffer(), event.offset() - MessageHeaderDecoder.ENCODED_LENGTH);
        if (description != OrderDescriptions.NONE) {
            final OrderDescriptionDecoder order = descriptions.read(event.buffer(), description);
            if (order.stage() == OrderStage.UNTRIGGERED && order.trailingDeltaBasisPoints() == 0) {
                change.stopPriceTicks = order.stopPriceTicks();
            }
        }
    }

    void onTriggered(final OrderTriggeredDecoder event, final long timestampNs) {
        final OrderChange change = change(event.orderId());
        change.stopPriceTicks = event.stopPriceTicks();
        change.triggeredNs = timestampNs;
        change.updatedNs = timestampNs;
    }

    void onCancelled(final long orderId, final io.bourse.schema.CloseReason reason, final long timestampNs) {
        onClosed(orderId, OrderStatus.CANCELLED, reason, timestampNs);
    }

    void onExpired(final long orderId, final io.bourse.schema.CloseReason reason, final long timestampNs) {
        onClosed(orderId, reason == io.bourse.schema.CloseReason.SELF_TRADE_PREVENTION ?
            OrderStatus.EXPIRED_IN_MATCH : OrderStatus.EXPIRED, reason, timestampNs);
    }

    /**
     * Processes the order status in the result of a command. Only the result shows that an order by quote amount is
     * filled, because its trades do not contain the remaining amount. The same applies to an order that was accepted in
     * an earlier batch because its command spans batches. The result may answer a repeated command much later.
     */
    void onOutcome(final CommandResultDecoder result, final long timestampNs) {
        final long orderId = result.subjectId();
        final int commandTemplateId = result.commandTemplateId();
        final boolean isRenamed =
            commandTemplateId == AmendAndRenameOrderDecoder.TEMPLATE_ID && result.resultCode() == ResultCode.OK;
        if (isRenamed) {
            newNames.put(orderId, text(result.clientOrderId()));
        }
        if (result.orderStatus() == io.bourse.schema.OrderStatus.FILLED && (isRenamed ||
            commandTemplateId == NewOrderDecoder.TEMPLATE_ID || commandTemplateId == NewOrderListDecoder.TEMPLATE_ID ||
            commandTemplateId == ReplaceOrderDecoder.TEMPLATE_ID || commandTemplateId == AmendOrderDecoder.TEMPLATE_ID)) {
            final OrderChange change = change(orderId);
            if (change.status != OrderStatus.FILLED) {
                change.status = OrderStatus.FILLED;
                change.updatedNs = timestampNs;
            }
        }
    }

    void addTo(final BlockStore blocks) {
        newNames.keySet().forEach(blocks.orders()::moveToRow);
        for (final OrderChange change : changes) {
            if (blocks.orders().contains(change.orderId)) {
                blocks.orders().change(change);
            } else {
                rowChanges.add(change);
            }
        }
        rowChanges.sort(BY_ID);
        accepted.sort(BY_ID);
        for (final OrderChange order : accepted) {
            blocks.orders().add(order);
            if (newNames.containsKey(order.orderId)) {
                blocks.orders().moveToRow(order.orderId);
            }
        }
        amendmentsByAccount.forEach((account, added) -> blocks.amendments().add(new EntryBlocks.Series(account, 0), added));
    }

    /** Writes what the blocks have not taken. They must be written first. */
    void write(final Connection connection, final DSLContext dsl) throws SQLException {
        lists.write(connection);
        if (!rowChanges.isEmpty()) {
            writeOld(dsl);
        }
        if (!newNames.isEmpty()) {
            Routines.renameOrders(
                dsl.configuration(), newNames.keySet().toArray(Long[]::new), newNames.values().toArray(String[]::new));
        }
    }

    private OrderChange onFill(final long orderId, final TradeDecoder event, final long timestampNs) {
        final OrderChange change = change(orderId);
        change.executedLots += event.quantityLots();
        change.executedQuote += event.quoteAmount();
        change.updatedNs = timestampNs;
        return change;
    }

    private void onPrevented(final long orderId, final long preventedLots, final long timestampNs) {
        if (preventedLots > 0) {
            final OrderChange change = change(orderId);
            change.preventedLots += preventedLots;
            change.updatedNs = timestampNs;
        }
    }

    private void onClosed(
        final long orderId, final OrderStatus status, final io.bourse.schema.CloseReason reason, final long timestampNs) {
        final OrderChange change = change(orderId);
        change.status = status;
        change.done = false;
        change.reason = CloseReason.valueOf(reason.name());
        change.updatedNs = timestampNs;
    }

    private OrderChange change(final long orderId) {
        OrderChange change = changeByOrderId.get(orderId);
        if (change == null) {
            change = new OrderChange(orderId);
            changeByOrderId.put(orderId, change);
            changes.add(change);
        }
        return change;
    }

    private void writeOld(final DSLContext dsl) {
        final long found = Routines.changeOrders(dsl.configuration(), numbers(it -> it.orderId), numbers(it -> it.executedLots),
            numbers(it -> it.executedQuote), numbers(it -> it.preventedLots), numbers(it -> it.priceTicks),
            numbers(it -> it.quantityLots), numbers(it -> it.stopPriceTicks), numbers(it -> it.triggeredNs),
            rowChanges.stream().map(it -> it.status).toArray(OrderStatus[]::new),
            rowChanges.stream().map(it -> it.done).toArray(Boolean[]::new),
            rowChanges.stream().map(it -> it.reason).toArray(CloseReason[]::new), numbers(it -> it.updatedNs));
        if (found != rowChanges.size()) {
            throw new InconsistentEventsException(
                "of " + rowChanges.size() + " orders that events change, only " + found + " are open in the database");
        }
    }

    private Long[] numbers(final Function<OrderChange, Long> field) {
        return rowChanges.stream().map(field).toArray(Long[]::new);
    }

    private static String text(final Packed4Decoder packed) {
        return packed.word0() == 0 ? null :
            PackedAscii.unpack(packed);
    }
}
