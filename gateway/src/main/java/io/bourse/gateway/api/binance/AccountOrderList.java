package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.request.Json;
import io.bourse.schema.OrderListType;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** An order list with open orders, and the reports about it. */
final class AccountOrderList {
    private final long listId;
    private final int instrumentId;
    private final OrderListType type;
    private final String clientListId;
    /** Client order ids by order id; the first order of the request has the highest id. */
    private final NavigableMap<Long, String> orders = new TreeMap<>(Collections.reverseOrder());

    AccountOrderList(final long listId, final int instrumentId, final OrderListType type, final String clientListId) {
        this.listId = listId;
        this.instrumentId = instrumentId;
        this.type = type;
        this.clientListId = clientListId;
    }

    int instrumentId() {
        return instrumentId;
    }

    void add(final long orderId, final String clientOrderId) {
        orders.put(orderId, clientOrderId);
    }

    /** Whether all its orders have been accepted. */
    boolean isComplete() {
        return orders.size() == (type == OrderListType.OTOCO ? 3 : 2);
    }

    /** Whether one of its orders is among the open orders. */
    boolean isOpen(final Set<Long> openOrderIds) {
        return orders.keySet().stream().anyMatch(openOrderIds::contains);
    }

    Map<String, Object> report(final String symbol, final long timeMs, final boolean isOpen) {
        return Json.object(
            "e", "listStatus", "E", timeMs, "s", symbol, "g", listId, "c", type == OrderListType.OCO ? "OCO" : "OTO",
            "l", isOpen ? "EXEC_STARTED" : "ALL_DONE", "L", isOpen ? "EXECUTING" : "ALL_DONE", "r", "NONE", "C", clientListId,
            "T", timeMs, "O", orders.entrySet().stream().map(order ->
                Json.object("s", symbol, "i", order.getKey(), "c", order.getValue())).toList());
    }
}
