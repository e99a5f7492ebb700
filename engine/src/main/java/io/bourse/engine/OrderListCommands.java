package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Enters lists of orders: all of them or none (docs/clients/orders.md#order-lists). */
final class OrderListCommands {
    private final EngineListener listener;
    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final OrderValidator validator;
    private final Matcher matcher;
    private final Retries recent;
    /** Results of the checks of each order of the list. */
    private final long[] limitTicks = new long[OrderListType.ORDERS_MAX];
    private final long[] triggerTicks = new long[OrderListType.ORDERS_MAX];
    private final long[] lockAmounts = new long[OrderListType.ORDERS_MAX];

    OrderListCommands(
        final EngineListener listener, final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders,
        final OrderValidator validator, final Matcher matcher, final Retries recent) {
        this.listener = listener;
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.validator = validator;
        this.matcher = matcher;
        this.recent = recent;
    }

    RejectReason enter(
        final long accountId, final OrderListRequest list, final long timestampNs, final CommandResult result) {
        result.orderStatus = OrderStatus.REJECTED.code();
        final OrderListType type = OrderListType.of(list.listType);
        if (type == null) {
            return RejectReason.INVALID_ORDER_LIST;
        }
        if (!hasTexts(list, type)) {
            return RejectReason.MALFORMED;
        }
        final OrderRequest first = list.orders[0];
        result.clientOrderId.set(first.clientOrderId);
        if (!isConsistent(type, list.orders)) {
            return RejectReason.INVALID_ORDER_LIST;
        }
        final Account account = ledger.account(accountId);
        long content = 0;
        if (account != null && !first.clientOrderId.isEmpty()) {
            content = RequestFingerprint.of(list, type);
            if (OrderCommands.isRepeat(orders.get(account, first.clientOrderId), content, result)) {
                return null;
            }
        }
        final long key = account == null ? Retries.NO_KEY : RequestFingerprint.keyOf(list, type);
        final RejectReason retried = recent.check(account, key, result);
        if (retried != null) {
            return retried;
        }
        final Instrument instrument = instruments.get(first.instrumentId);
        final RejectReason unsuited = instrument == null ? null : instrument.clearing.checkList();
        if (unsuited != null) {
            return unsuited;
        }
        RejectReason reason = check(type, list.orders, instrument, account, result);
        if (reason == null && !instrument.clearing.isPrefunded()) {
            reason = MarginChecks.checkList(type, list.orders, instrument, account);
        }
        if (reason == null) {
            enter(type, list, instrument, account, content, timestampNs, result);
            recent.onAccepted(account, key, result.subjectId);
        }
        return reason;
    }

    private static boolean hasTexts(final OrderListRequest list, final OrderListType type) {
        boolean texts = list.clientListId.isValid();
        for (int i = 0; i < type.orderCount(); i++) {
            texts &= list.orders[i].clientOrderId.isValid();
        }
        return texts;
    }

    /** Whether the orders form a list of this type. Nothing else is checked. */
    private static boolean isConsistent(final OrderListType type, final OrderRequest[] requests) {
        final int count = type.orderCount();
        for (int i = 0; i < count; i++) {
            if (requests[i].instrumentId != requests[0].instrumentId || i > 0 && requests[i].quoteAmount != 0 ||
                requests[i].pricing != Pricing.FIXED.code() || requests[i].minimumLots != 0) {
                return false;
            }
        }
        if (!type.hasPair()) {
            return true;
        }
        final OrderRequest one = requests[count - 2];
        final OrderRequest other = requests[count - 1];
        return one.side == other.side && one.quantityLots == other.quantityLots &&
            (one.orderType == OrderType.LIMIT_MAKER.code() || isStop(one)) && isStop(other);
    }

    private static boolean isStop(final OrderRequest request) {
        final OrderType type = OrderType.of(request.orderType);
        return type != null && type.isStop();
    }

    /** Checks each order as if those before it had been entered. If one is rejected, the result has its client order id. */
    private RejectReason check(
        final OrderListType type, final OrderRequest[] requests, final Instrument instrument, final Account account,
        final CommandResult result) {
        RejectReason reason = null;
        validator.beginList();
        for (int i = 0; i < type.orderCount() && reason == null; i++) {
            final OrderRequest request = requests[i];
            final boolean idTaken = account != null && !request.clientOrderId.isEmpty() &&
                (orders.get(account, request.clientOrderId) != null || isNamedBefore(requests, i));
            reason = i == 0 || !type.hasWorking()
                ? validator.check(request, instrument, account, idTaken)
                : validator.checkPending(request, instrument, account, idTaken);
            if (reason == null && !type.hasWorking() && request.orderType == OrderType.LIMIT_MAKER.code() &&
                instrument.clearing.isPrefunded() && PriceBand.isOutside(instrument, request.priceTicks)) {
                // In band mode EXPIRE it would expire at once, and its pair with it.
                reason = RejectReason.PRICE_OUTSIDE_BAND;
            }
            limitTicks[i] = validator.limitTicks();
            triggerTicks[i] = validator.triggerTicks();
            lockAmounts[i] = validator.lockAmount();
            if (reason == null) {
                validator.count(request);
            } else {
                result.clientOrderId.set(request.clientOrderId);
            }
        }
        validator.beginList();
        return reason;
    }

    private static boolean isNamedBefore(final OrderRequest[] requests, final int index) {
        final OrderRequest request = requests[index];
        for (int i = 0; i < index; i++) {
            final OrderRequest earlier = requests[i];
            if (earlier.clientOrderId.isSame(request.clientOrderId)) {
                return true;
            }
        }
        return false;
    }

    /** Enters the orders from the last to the first, so that pending orders exist when the working order trades. */
    private void enter(
        final OrderListType type, final OrderListRequest list, final Instrument instrument, final Account account,
        final long content, final long timestampNs, final CommandResult result) {
        final long listId = matcher.lastOrderId + 1;
        listener.onOrderListAccepted(listId, account.accountId, instrument.instrumentId, type, list.clientListId);
        if (!type.hasWorking() && instrument.clearing.isPrefunded()) {
            // Only one of the two will be executed, so the second locks only what it needs beyond the first.
            lockAmounts[1] = Math.max(0, lockAmounts[1] - lockAmounts[0]);
        }
        for (int i = type.orderCount() - 1; i >= 0; i--) {
            final OrderRequest request = list.orders[i];
            final Order order = orders.take();
            order.fill(request, instrument, account, Side.of(request.side), timestampNs);
            order.content = i == 0 ? content : 0;
            final OrderDetails details = orders.takeDetails(order);
            details.fill(request);
            details.listId = listId;
            details.listType = type;
            if (order.orderType.isStop()) {
                details.trigger(triggerTicks[i], instrument.watchedTicks(request.flags));
            }
            if (i > 0 && type.hasWorking()) {
                matcher.hold(order);
            } else {
                matcher.enter(order, limitTicks[i], lockAmounts[i], result);
            }
        }
    }
}
