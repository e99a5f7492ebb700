package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Brings triggered stops and pending orders of lists to the market (docs/clients/orders.md). */
class Activations {
    private final EngineListener listener;
    private final OrderLifecycle lifecycle;
    private final Expiries expiries;
    private final TriggeredStops triggered;
    private final OrderLists lists;
    private final Matcher matcher;
    private final MarginChecks margins;

    Activations(
        final EngineListener listener, final OrderLifecycle lifecycle, final Expiries expiries, final TriggeredStops triggered,
        final OrderLists lists, final Matcher matcher, final MarginChecks margins) {
        this.margins = margins;
        this.listener = listener;
        this.lifecycle = lifecycle;
        this.expiries = expiries;
        this.triggered = triggered;
        this.lists = lists;
        this.matcher = matcher;
    }

    /** Lets a triggered stop or a pending order enter the market, or ends it if it is due. */
    void activate(final Order order) {
        if (expiries.isDue(order)) {
            lifecycle.expire(order, Expiries.reason(order));
        } else if (order.location == OrderLocation.ENTERING) {
            enterPending(order);
        } else {
            enterMarket(order);
        }
    }

    /**
     * Activates a pending order: locks the money that it needs, as far as available. From now on it behaves as its type
     * requires.
     */
    private void enterPending(final Order order) {
        final Instrument instrument = order.instrument;
        final OrderDetails details = order.details;
        final long lastTicks = instrument.watchedTicks(order.flags());
        if (lastTicks == 0 && (order.orderType == OrderType.MARKET || order.orderType.isStop() && details.stopPriceTicks == 0)) {
            // The working order has traded only with own orders, so there is no price to start from.
            lifecycle.expire(order, CloseReason.ORDER_LIST);
            return;
        }
        if (details.trailingDeltaBasisPoints != 0 && (details.stopPriceTicks == 0 || order.isStopReached(lastTicks))) {
            TrailingStops.start(order);
            details.entryStopPriceTicks = details.stopPriceTicks;
        }
        if (!instrument.clearing.isPrefunded()) {
            arm(order);
            return;
        }
        final Order other = lists.other(order);
        final boolean isSecond = other != null && other.locked != 0;
        final long available = order.available();
        final long lots = isSecond ? lotsBeside(order, other, available)
            : Math.min(order.remainingLots, available / lotCost(order));
        if (lots == 0) {
            lifecycle.expire(order, CloseReason.INSUFFICIENT_BALANCE);
            return;
        }
        if (lots < order.remainingLots) {
            lifecycle.lower(order, lots);
        } else {
            Exposures.update(order);
        }
        final long shared = isSecond ? shared(other, lots) : 0;
        final long needed = order.isMarketBuy() ? worstCost(order) : order.reservation(lots);
        lifecycle.lock(order, Math.max(0, Math.min(needed - shared, available)));
        if (!order.orderType.isStop() || order.isStopReached(lastTicks)) {
            enterMarket(order);
        } else {
            park(order);
        }
    }

    void park(final Order stop) {
        triggered.remove(stop);
        stop.instrument.stops.park(stop);
    }

    /** A stop on the mark price, or one with price protection, is left to the next mark price. */
    private void arm(final Order exit) {
        final boolean watchesTrades = !OrderFlags.triggersOnMark(exit.flags()) && !OrderFlags.isPriceProtected(exit.flags());
        if (!exit.orderType.isStop() || watchesTrades && exit.isStopReached(exit.instrument.lastTradePriceTicks)) {
            enterMarket(exit);
        } else {
            park(exit);
        }
    }

    /** Lots that the second order of a pair can execute: it locks only what it needs beyond the first. */
    private static long lotsBeside(final Order order, final Order first, final long available) {
        final long lots = Math.min(order.remainingLots, first.remainingLots);
        if (first.location != OrderLocation.RESTING) {
            return Math.min(lots, (available + first.locked) / lotCost(order));
        }
        final long difference = lotCost(order) - first.reservation(1);
        return difference <= 0 ? lots : Math.min(lots, available / difference);
    }

    /**
     * The part of the reservation of the first order of a pair that covers this quantity. A resting order may lose the other
     * part by trading.
     */
    private static long shared(final Order first, final long lots) {
        return first.location == OrderLocation.RESTING ? first.reservation(lots) : first.locked;
    }

    /** Minimum cost of one lot of a pending order, minor units. */
    private static long lotCost(final Order order) {
        return order.reservation(Math.max(1, order.notionalPriceTicks()), 1);
    }

    /** Maximum cost of a buy without a limit, around its trigger price or the reference price. */
    private static long worstCost(final Order order) {
        final Instrument instrument = order.instrument;
        final long aroundTicks = order.orderType.isStop() ? order.details.stopPriceTicks : instrument.reference.ticks();
        final long worstTicks = instrument.priceRangeBasisPoints == 0 && order.orderType.isStop()
            ? aroundTicks : PriceBand.rangeEnd(instrument, Side.BUY, aroundTicks);
        return order.reservation(worstTicks, order.remainingLots);
    }

    /** An order of a pair continues alone, with the quantity that the other one has left. */
    private void takeOver(final Order order, final Order other) {
        final long remainingLots = other.remainingLots;
        // Keeps the expiry of the other order from ending this one.
        other.details.listId = 0;
        lifecycle.expire(other, CloseReason.ORDER_LIST);
        if (remainingLots < order.remainingLots) {
            lifecycle.lower(order, remainingLots);
        }
        if (!order.isMarketBuy()) {
            lifecycle.changeLock(order, order.reservation(order.remainingLots) - order.locked);
        }
    }

    private void enterMarket(final Order order) {
        final Instrument instrument = order.instrument;
        if (margins.awaitsEntry(order)) {
            triggered.remove(order);
            instrument.stops.hold(order);
            return;
        }
        final CloseReason refusal = margins.checkTrigger(order);
        if (refusal != null) {
            lifecycle.expire(order, refusal);
            return;
        }
        triggered.remove(order);
        order.location = null;
        final boolean isExit = Exits.govern(order) && !OrderLists.isWorking(order);
        if (isExit && order.orderType.isStop()) {
            lifecycle.exits.onTriggered(order);
        }
        margins.fitTriggered(order);
        final Order other = order.orderType.isStop() && !isExit ? lists.other(order) : null;
        if (other != null) {
            takeOver(order, other);
        }
        order.triggered = true;
        lifecycle.report(order);
        listener.onOrderTriggered(order, instrument.lastTradePriceTicks);
        if (order.orderType.hasLimit()) {
            moveIntoBand(order);
            final long limitTicks = affordable(order, order.priceTicks);
            if (limitTicks != order.priceTicks) {
                lifecycle.setLimit(order, limitTicks);
            }
            matcher.match(order, order.priceTicks, false);
        } else {
            final long limitTicks = affordable(order, PriceBand.rangeEnd(instrument, order.side, instrument.reference.ticks()));
            if (order.side == Side.BUY) {
                lockMore(order, limitTicks);
            }
            matcher.match(order, limitTicks, false);
        }
        matcher.retireIfEnded(order);
    }

    private long affordable(final Order order, final long limitTicks) {
        return margins.isProtectiveStop(order) ? MarginChecks.protectiveLimit(order, limitTicks) : limitTicks;
    }

    /**
     * If the limit of a triggered order is beyond the price band, the end of the band becomes its limit. Around an average, the
     * price range bounds stops in the same way, so that no cascade leaves it.
     */
    private void moveIntoBand(final Order order) {
        final Instrument instrument = order.instrument;
        long limitTicks = order.priceTicks;
        if (order.orderType.isStop() && instrument.reference.windowMs != 0) {
            final long endTicks = PriceBand.rangeEnd(instrument, order.side, instrument.reference.ticks());
            limitTicks = order.side == Side.BUY ? Math.min(limitTicks, endTicks) : Math.max(limitTicks, endTicks);
        }
        final long priceTicks = PriceBand.clamp(instrument, order.side, limitTicks);
        if (priceTicks != order.priceTicks) {
            lifecycle.reprice(order, priceTicks);
        }
    }

    /** A triggered buy without a limit may cost more than was locked at entry: locks the difference, as far as available. */
    private void lockMore(final Order order, final long limitTicks) {
        final long worst = order.reservation(limitTicks, order.remainingLots);
        final long amount = Math.min(worst - order.locked, order.available());
        if (amount > 0) {
            lifecycle.lock(order, amount);
        }
    }
}
