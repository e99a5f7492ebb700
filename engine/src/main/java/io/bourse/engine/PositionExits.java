package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Sets the take profit and the stop loss of a whole position: both or neither (docs/clients/perpetuals.md#exits). */
final class PositionExits {
    private static final int FLAGS = OrderFlags.CLOSE_POSITION | OrderFlags.ENDS_WITH_POSITION | OrderFlags.TRIGGER_ON_MARK;

    private final OrderRequest target = newRequest(OrderType.TAKE_PROFIT);
    private final OrderRequest stop = newRequest(OrderType.STOP_LOSS);
    private final CommandResult result = new CommandResult();
    private final OpenOrders orders;
    private final OrderLists lists;
    private final OrderValidator validator;
    private final OrderLifecycle lifecycle;
    private final Matcher matcher;
    /** The new exits of this command that take the place of no other. */
    private int addedCount;

    PositionExits(
        final OpenOrders orders, final OrderLists lists, final OrderValidator validator, final OrderLifecycle lifecycle,
        final Matcher matcher) {
        this.orders = orders;
        this.lists = lists;
        this.validator = validator;
        this.lifecycle = lifecycle;
        this.matcher = matcher;
    }

    RejectReason set(
        final Account account, final Instrument instrument, final Side side, final long takeProfitTicks,
        final long stopLossTicks, final long timestampNs) {
        aim(target, instrument, side, takeProfitTicks);
        aim(stop, instrument, side, stopLossTicks);
        addedCount = 0;
        validator.beginList();
        RejectReason reason = check(stop, account, instrument);
        if (reason == null) {
            reason = check(target, account, instrument);
        }
        validator.beginList();
        if (reason == null && addedCount > 0) {
            reason = MarginChecks.checkExits(account, instrument, addedCount);
        }
        if (reason == null) {
            apply(stop, account, instrument, timestampNs);
            apply(target, account, instrument, timestampNs);
        }
        return reason;
    }

    private RejectReason check(final OrderRequest request, final Account account, final Instrument instrument) {
        if (request.stopPriceTicks == 0 || request.stopPriceTicks == Engine.UNCHANGED) {
            return null;
        }
        Order replaced = null;
        for (Order exit = next(request, account, 0); exit != null; exit = next(request, account, exit.orderId)) {
            if (isAsRequested(exit, request)) {
                return null;
            }
            replaced = lists.working(exit) == null ? exit : replaced;
        }
        if (replaced != null) {
            return validator.checkReplace(request, replaced, false);
        }
        final RejectReason reason = validator.check(request, instrument, account, false);
        validator.count(request);
        addedCount++;
        return reason;
    }

    private void apply(final OrderRequest request, final Account account, final Instrument instrument, final long timestampNs) {
        final long ticks = request.stopPriceTicks;
        if (ticks == Engine.UNCHANGED) {
            return;
        }
        boolean isMissing = ticks != 0;
        for (Order exit = next(request, account, 0); exit != null; exit = next(request, account, exit.orderId)) {
            final Order entry = lists.working(exit);
            if (ticks == 0) {
                lifecycle.cancel(exit, CloseReason.REQUESTED);
            } else if (entry != null) {
                follow(exit, entry, ticks);
            } else if (isMissing && isAsRequested(exit, request)) {
                isMissing = false;
            } else {
                lifecycle.cancel(exit, CloseReason.REPLACED);
            }
        }
        if (isMissing) {
            final Order order = orders.take();
            order.fill(request, instrument, account, Side.of(request.side), timestampNs);
            order.content = 0;
            orders.takeDetails(order).fill(request);
            order.details.trigger(ticks, 0);
            matcher.enter(order, 0, order.reservation(order.remainingLots), result);
        }
    }

    /** The exit of an open entry must outlast the position. It moves too, unless a later fill would trigger it at once. */
    private void follow(final Order exit, final Order entry, final long ticks) {
        final boolean isBeyondEntry = exit.triggersRising() ? ticks > entry.priceTicks : ticks < entry.priceTicks;
        if (isBeyondEntry && ticks != exit.details.stopPriceTicks) {
            lifecycle.moveTrigger(exit, ticks);
        }
    }

    /** The next exit of the request's kind by order id. That of an entry without fills belongs to no position yet. */
    private Order next(final OrderRequest request, final Account account, final long afterOrderId) {
        final OrderIdList ids = account.orderIds;
        final long filter = OrderFilter.instrument(request.instrumentId);
        for (int i = ids.next(ids.above(afterOrderId), filter); i < ids.size(); i = ids.next(i + 1, filter)) {
            final Order order = orders.get(ids.get(i));
            if (order != null && isOfKind(order, request) && !order.isPending() &&
                OrderRules.isExit(request.orderType, order.flags(), order.details.trailingDeltaBasisPoints)) {
                return order;
            }
        }
        return null;
    }

    private static boolean isOfKind(final Order order, final OrderRequest request) {
        return order.instrumentId() == request.instrumentId && order.side.code() == request.side &&
            order.orderType.code() == request.orderType;
    }

    private static boolean isAsRequested(final Order exit, final OrderRequest request) {
        return exit.flags() == FLAGS && exit.timeInForce == TimeInForce.GTC &&
            exit.details.stopPriceTicks == request.stopPriceTicks;
    }

    private static void aim(final OrderRequest request, final Instrument instrument, final Side side, final long ticks) {
        request.instrumentId = instrument.instrumentId;
        request.side = side.code();
        request.stopPriceTicks = ticks;
    }

    /** A close-position order waits with one lot in place of a quantity. */
    private static OrderRequest newRequest(final OrderType type) {
        final OrderRequest request = new OrderRequest();
        request.orderType = type.code();
        request.timeInForce = TimeInForce.GTC.code();
        request.flags = FLAGS;
        request.quantityLots = 1;
        return request;
    }
}
