package io.bourse.engine;

/**
 * Amends the limit and total quantity of resting orders: checks the request, then changes the order in place or enters it into
 * the book again.
 */
final class Amendments {
    private final OrderLists lists;
    private final Expiries expiries;
    private final UnexpiredOrders live;
    private final Capacity capacity;
    private final MarginChecks margins;
    private final OrderLifecycle lifecycle;
    private final Matcher matcher;

    Amendments(
        final OrderLists lists, final Expiries expiries,
        final UnexpiredOrders live, final Capacity capacity, final MarginChecks margins, final OrderLifecycle lifecycle,
        final Matcher matcher) {
        this.lists = lists;
        this.expiries = expiries;
        this.live = live;
        this.capacity = capacity;
        this.margins = margins;
        this.lifecycle = lifecycle;
        this.matcher = matcher;
    }

    /** Amends an open order of the account that sent the request. An empty {@code newId} leaves its client order id. */
    RejectReason amend(
        final Order order, final long priceTicks, final long quantityLots, final ClientOrderId newId,
        final CommandResult result) {
        RejectReason reason = checkRequest(order, priceTicks, quantityLots);
        if (reason != null) {
            return reason;
        }
        // This only closes the order, so the limits of the instrument for new orders do not apply.
        if (quantityLots <= order.executedLots + order.preventedLots) {
            lifecycle.cancel(order, CloseReason.AMENDED);
            Matcher.describe(order, OrderStatus.CANCELLED, result);
            return null;
        }
        reason = checkNumbers(order, priceTicks, quantityLots);
        if (reason != null) {
            return reason;
        }
        final long remainingLots = quantityLots - order.executedLots - order.preventedLots;
        final long lockAmount = order.reservation(priceTicks, remainingLots) - order.locked;
        reason = checkChange(order, priceTicks, remainingLots, lockAmount);
        if (reason != null) {
            return reason;
        }
        if (!newId.isEmpty()) {
            lifecycle.rename(order, newId);
        }
        if (priceTicks == order.priceTicks && remainingLots <= order.remainingLots) {
            lifecycle.resize(order, remainingLots);
            Matcher.describe(order, order.openStatus(), result);
        } else {
            matcher.amend(order, priceTicks, quantityLots, lockAmount, result);
        }
        return null;
    }

    /** Checks for every amend. Those of the new values follow only if the order stays open. */
    private RejectReason checkRequest(final Order order, final long priceTicks, final long quantityLots) {
        if (order.location != OrderLocation.RESTING || expiries.isDue(order) || lists.isLinked(order)) {
            return RejectReason.ORDER_NOT_AMENDABLE;
        }
        if (!order.instrument.state.acceptsOrders()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (priceTicks <= 0) {
            return RejectReason.INVALID_PRICE;
        }
        return quantityLots <= 0 ? RejectReason.INVALID_QUANTITY : null;
    }

    private static RejectReason checkNumbers(final Order order, final long priceTicks, final long quantityLots) {
        final Instrument instrument = order.instrument;
        if (RequestChecks.isSlicedTooThin(quantityLots, order.details.displayLots)) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        final RejectReason reason = RequestChecks.checkSize(priceTicks, quantityLots, instrument, order.flags());
        return reason == null ? RequestChecks.checkNotional(
            ExactMath.of(priceTicks, quantityLots, instrument.quoteUnitsPerTickLot), instrument, order.flags()) : reason;
    }

    /** Checks only for orders that stay open. */
    private RejectReason checkChange(
        final Order order, final long priceTicks, final long remainingLots, final long lockAmount) {
        final Instrument instrument = order.instrument;
        final boolean changesPrice = priceTicks != order.priceTicks;
        if (changesPrice && isRefusedByBand(order, priceTicks)) {
            return RejectReason.PRICE_OUTSIDE_BAND;
        }
        final long unit = instrument.quoteUnitsPerTickLot;
        final long notional = priceTicks * remainingLots * unit;
        if (notional > order.priceTicks * order.remainingLots * unit &&
            !Exposures.allows(order.account, instrument, notional, order)) {
            return RejectReason.OPEN_NOTIONAL_ABOVE_LIMIT;
        }
        if (changesPrice) {
            if (!capacity.hasLevel(order.account, instrument, order.side, priceTicks, order)) {
                return RejectReason.LIMIT_REACHED;
            }
            if (order.orderType == OrderType.LIMIT_MAKER && live.crosses(instrument.book, order.side, priceTicks)) {
                return RejectReason.POST_ONLY_WOULD_CROSS;
            }
        }
        final boolean isOnlyLower = !changesPrice && remainingLots <= order.remainingLots;
        if (!instrument.clearing.isPrefunded() && !isOnlyLower) {
            return margins.checkAmend(order, priceTicks, remainingLots);
        }
        return lockAmount > order.available() ? RejectReason.INSUFFICIENT_BALANCE : null;
    }

    /** A band that expires orders would end a stop that protects a position, so it rejects the amend of such a stop instead. */
    private boolean isRefusedByBand(final Order order, final long priceTicks) {
        final Instrument instrument = order.instrument;
        if (margins.isExemptFromBand(instrument, order.side, priceTicks)) {
            return false;
        }
        return margins.isProtectiveStop(order) ? PriceBand.isOutside(instrument, priceTicks) :
            instrument.refusesLimit(priceTicks);
    }
}
