package io.bourse.persistence.write;

import io.bourse.client.OrderTypes;
import io.bourse.wire.OrderLabel;
import org.jooq.TableField;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import static io.bourse.persistence.jooq.Tables.ORDER_ROWS;

/** The rows of new orders. Most leave out the columns of rare terms, because a default costs PostgreSQL less than a value. */
final class OrderRows {
    private static final List<OrderLabel> LABELS = List.of(OrderLabel.values());
    private static final List<TableField<?, ?>> COMMON = List.of(
        ORDER_ROWS.ORDER_ID, ORDER_ROWS.ACCOUNT_ID, ORDER_ROWS.INSTRUMENT_ID, ORDER_ROWS.CLIENT_ORDER_ID, ORDER_ROWS.SIDE,
        ORDER_ROWS.ORDER_TYPE, ORDER_ROWS.TIME_IN_FORCE, ORDER_ROWS.PRICE_TICKS, ORDER_ROWS.QUANTITY_LOTS,
        ORDER_ROWS.QUOTE_AMOUNT, ORDER_ROWS.SELF_TRADE_PREVENTION, ORDER_ROWS.SESSION_ID, ORDER_ROWS.CANCEL_ON_DISCONNECT,
        ORDER_ROWS.EXECUTED_LOTS, ORDER_ROWS.EXECUTED_QUOTE, ORDER_ROWS.STATUS, ORDER_ROWS.CLOSE_REASON,
        ORDER_ROWS.TIMESTAMP_NS, ORDER_ROWS.UPDATED_NS, ORDER_ROWS.ENTRY_PRICE_TICKS, ORDER_ROWS.ENTRY_QUANTITY_LOTS);
    private static final List<TableField<?, ?>> RARE = List.of(
        ORDER_ROWS.STOP_PRICE_TICKS, ORDER_ROWS.TRAILING_DELTA_BASIS_POINTS, ORDER_ROWS.TRIGGERED_NS, ORDER_ROWS.DISPLAY_LOTS,
        ORDER_ROWS.EXPIRE_TIME_NS, ORDER_ROWS.ORDER_LIST_ID, ORDER_ROWS.PREVENTED_LOTS, ORDER_ROWS.FLAGS);
    private static final List<TableField<?, ?>> OF_LABELS =
        LABELS.stream().<TableField<?, ?>>map(label -> (TableField<?, ?>) ORDER_ROWS.field(label.field())).toList();

    private final CopyRows plain = new CopyRows(COMMON.toArray(TableField<?, ?>[]::new));
    private final CopyRows complete = new CopyRows(Stream.of(COMMON, RARE, OF_LABELS)
        .flatMap(List::stream).toArray(TableField<?, ?>[]::new));

    void clear() {
        plain.clear();
        complete.clear();
    }

    void add(final OrderChange order) {
        final long rareTerms = order.stopPriceTicks | order.trailingDeltaBasisPoints | order.triggeredNs | order.displayLots |
            order.expireTimeNs | order.orderListId | order.preventedLots | order.flags;
        if (rareTerms == 0 && order.labels.isEmpty()) {
            putCommon(plain, order);
            return;
        }
        putCommon(complete, order);
        complete.putLong(order.stopPriceTicks).putInt(order.trailingDeltaBasisPoints).putLong(order.triggeredNs)
            .putLong(order.displayLots).putLong(order.expireTimeNs).putLongOrNull(order.orderListId).putLong(order.preventedLots)
            .putLongOrNull(order.flags);
        LABELS.forEach(label -> complete.putLongOrNull(order.labels.getOrDefault(label, 0L)));
    }

    void write(final Connection connection) throws SQLException {
        plain.write(connection);
        complete.write(connection);
    }

    private static void putCommon(final CopyRows rows, final OrderChange order) {
        rows.row().putLong(order.orderId).putLong(order.accountId).putInt(order.instrumentId).putAscii(order.clientOrderId)
            .putAscii(order.side).putAscii(OrderTypes.withLimit(order.orderType, order.priceTicks).name())
            .putAscii(order.timeInForce).putLong(order.priceTicks).putLong(order.quantityLots).putLong(order.quoteAmount)
            .putAscii(order.selfTradePrevention).putLong(order.sessionId).putBoolean(order.cancelOnDisconnect)
            .putLong(order.executedLots).putLong(order.executedQuote).putAscii(order.status.getLiteral())
            .putAscii(order.reason == null ? null : order.reason.getLiteral()).putLong(order.timestampNs)
            .putLong(order.updatedNs).putLong(order.entryPriceTicks).putLong(order.entryQuantityLots);
    }
}
