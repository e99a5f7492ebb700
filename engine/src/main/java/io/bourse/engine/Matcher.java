package io.bourse.engine;

import io.bourse.engine.book.BookListener;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Executes orders that have passed the checks: locks their money, parks, matches, rests or ends them. */
class Matcher implements BookListener {
    private final EngineListener listener;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final OrderLifecycle lifecycle;
    private final MarginChecks margins;
    private final TriggeredStops triggered;
    private final Trades trades;
    private final TouchedBooks touched;
    private final SelfTrades selfTrades;
    private final UnexpiredOrders live;
    final QuoteSets quoteSets;
    /** Instrument whose book is being matched or flushed. */
    private Instrument current;
    private boolean outOfMoney;
    /** Why the order being matched may not trade any more; null while it may. */
    private CloseReason refusal;
    /** The makers of a perpetual that the order being matched has met. */
    private int makerCount;
    /** The first last price that the order being matched has set; 0: none yet. */
    private long firstTradeTicks;
    long lastOrderId;

    Matcher(
        final EngineListener listener, final InstrumentTable instruments, final OpenOrders orders, final OrderLifecycle lifecycle,
        final MarginChecks margins, final TriggeredStops triggered, final Trades trades, final TouchedBooks touched,
        final UnexpiredOrders live, final QuoteSets quoteSets) {
        this.listener = listener;
        this.instruments = instruments;
        this.orders = orders;
        this.lifecycle = lifecycle;
        this.margins = margins;
        this.triggered = triggered;
        this.trades = trades;
        this.touched = touched;
        this.live = live;
        selfTrades = new SelfTrades(listener, lifecycle);
        this.quoteSets = quoteSets;
    }

    /** Executes an order whose fields are set, except its id. The object returns to the pool if the order does not stay open. */
    void enter(final Order order, final long limitTicks, final long lockAmount, final CommandResult result) {
        final Instrument instrument = order.instrument;
        accept(order);
        lifecycle.lock(order, lockAmount);
        final OrderStatus status;
        if (order.orderType.isStop()) {
            lifecycle.register(order);
            instrument.stops.park(order);
            status = OrderStatus.NEW;
        } else {
            status = match(order, limitTicks, isBanded(order));
        }
        describe(order, status, result);
        retireIfEnded(order);
    }

    /** Accepts a pending order of a list, which waits for the end of its working order. */
    void hold(final Order order) {
        order.location = OrderLocation.PENDING;
        accept(order);
        lifecycle.register(order);
        order.instrument.stops.hold(order);
        if (Exits.govern(order)) {
            // Its reservation is only a value, for which no money is locked.
            lifecycle.lock(order, order.reservation(order.remainingLots));
        }
    }

    /** Accepts an order and reports it as filled at its limit. No book, price or balance changes. */
    void fillOffBook(final Order order) {
        accept(order);
        order.remainingLots = 0;
        order.executedLots = order.quantityLots;
        order.executedQuote = order.quantityLots * order.priceTicks * order.instrument.quoteUnitsPerTickLot;
        lifecycle.report(order);
        listener.onFilledOffBook(order.instrument, order);
        lifecycle.retire(order);
    }

    private void accept(final Order order) {
        order.orderId = ++lastOrderId;
        order.instrument.isUnused = false;
        order.locked = 0;
        lifecycle.report(order);
        listener.onOrderAccepted(order);
    }

    /**
     * Gives a resting order a new limit and total. It loses its priority and may trade again.
     *
     * @param lockAmount additional reservation, minor units; negative: the amount to release
     */
    void amend(
        final Order order, final long priceTicks, final long quantityLots, final long lockAmount, final CommandResult result) {
        takeOut(order, priceTicks, quantityLots, lockAmount);
        final OrderStatus status = match(order, priceTicks, isBanded(order));
        describe(order, status, result);
        retireIfEnded(order);
    }

    /** Gives a resting stop a new limit, to which the price band does not apply. */
    void move(final Order order, final long priceTicks) {
        takeOut(order, priceTicks, order.quantityLots, order.reservation(priceTicks, order.remainingLots) - order.locked);
        match(order, priceTicks, false);
        retireIfEnded(order);
    }

    private boolean isBanded(final Order order) {
        return order.instrument.priceBandMode == PriceBand.EXPIRE && !margins.isForced(order) &&
            !margins.isProtectiveStop(order) && !margins.isExemptFromBand(order.instrument, order.side, order.priceTicks);
    }

    private void takeOut(final Order order, final long priceTicks, final long quantityLots, final long lockAmount) {
        final Instrument instrument = order.instrument;
        touched.touch(instrument);
        instrument.book.cancel(order.slot);
        order.location = null;
        order.priceTicks = priceTicks;
        order.quantityLots = quantityLots;
        order.remainingLots = quantityLots - order.executedLots - order.preventedLots;
        lifecycle.report(order);
        listener.onOrderAmended(order, false);
        lifecycle.changeLock(order, lockAmount);
    }

    /** Reports the levels that the command has changed. */
    void flush() {
        final int count = touched.count();
        for (int i = 0; i < count; i++) {
            current = touched.release(i);
            current.book.flush(this);
            instruments.indicateSoon(current);
        }
        touched.clear();
    }

    static void describe(final Order order, final OrderStatus status, final CommandResult result) {
        result.subjectId = order.orderId;
        result.orderStatus = status.code();
        result.executedLots = order.executedLots;
        result.executedQuote = order.executedQuote;
        result.remainingLots = order.remainingLots;
        result.clientOrderId.set(order.hasClientOrderId() ? order.clientOrderId : ClientOrderId.NONE);
    }

    /** If two orders must not trade, the maker is removed or reduced, or the taker is left without quantity. */
    private boolean mayTrade(final int makerSlot, final Order taker) {
        if (live.isDue(makerSlot)) {
            final Order maker = orders.order(makerSlot);
            lifecycle.expire(maker, Expiries.reason(maker));
            return false;
        }
        if (taker.preventsSelfTrades() && SelfTrades.isOwn(orders.order(makerSlot).account, taker)) {
            selfTrades.prevent(orders.order(makerSlot), taker);
            return false;
        }
        return current.clearing.isPrefunded() || passesMargin(orders.order(makerSlot), taker);
    }

    private boolean passesMargin(final Order maker, final Order taker) {
        if (margins.hasMetEnough(taker, makerCount)) {
            refusal = CloseReason.IMMEDIATE_OR_CANCEL;
            return false;
        }
        makerCount++;
        final Order obstacle = margins.ownObstacle(maker, taker);
        if (obstacle == maker) {
            lifecycle.expire(maker, CloseReason.SELF_TRADE_PREVENTION);
            return false;
        }
        if (obstacle == taker) {
            refusal = CloseReason.SELF_TRADE_PREVENTION;
            return false;
        }
        final boolean isCut = margins.cut(maker);
        if (isCut) {
            return false;
        }
        final Margining.Verdict verdict = margins.checkFill(maker, taker, maker.priceTicks,
            Math.min(maker.remainingLots, taker.remainingLots));
        if (verdict == Margining.Verdict.MAKER_LACKS_MARGIN) {
            lifecycle.expire(maker, MarginChecks.refusal(current, verdict));
        } else if (verdict != Margining.Verdict.PASSED) {
            refusal = MarginChecks.refusal(current, verdict);
        }
        return verdict == Margining.Verdict.PASSED;
    }

    private boolean covers(final Order order, final long lots, final long limitTicks) {
        if (margins.hasMargin(current) && !live.levelsCover(order, lots, limitTicks)) {
            return false;
        }
        return current.clearing.isPrefunded() ? live.covers(order, lots, limitTicks) : margins.covers(order, lots, limitTicks);
    }

    private void trade(final int makerSlot, final Order taker, final long priceTicks, final long lots) {
        if (trades.execute(orders.order(makerSlot), taker, priceTicks, lots) && firstTradeTicks == 0) {
            firstTradeTicks = priceTicks;
        }
    }

    @Override
    public void onLevelChanged(final Side side, final long priceTicks, final long quantityLots, final int orderCount) {
        listener.onBookDelta(
            current.instrumentId, side, priceTicks, quantityLots, orderCount, current.nextUpdateId());
    }

    /** Matches an order, rests or ends the unfilled part, and queues the stops that it has triggered. */
    OrderStatus match(final Order order, final long limitTicks, final boolean banded) {
        final Instrument instrument = order.instrument;
        if (instrument.state == InstrumentState.AUCTION) {
            touched.touch(instrument);
            rest(order);
            return order.openStatus();
        }
        current = instrument;
        outOfMoney = false;
        refusal = null;
        makerCount = 0;
        firstTradeTicks = 0;
        selfTrades.begin();
        long limit = limitTicks;
        boolean outside = false;
        if (banded && order.orderType.hasLimit()) {
            outside = PriceBand.isOutside(instrument, limitTicks);
            limit = PriceBand.clamp(instrument, order.side, limitTicks);
        }
        final boolean mayInterrupt = instrument.interruptionMs != 0 && instrument.reference.ticks() != 0;
        final long endTicks = mayInterrupt ? PriceBand.keepInRange(instrument, order.side, limit) : limit;
        final boolean isFillOrKill = order.timeInForce == TimeInForce.FOK;
        final long minimumLots = isFillOrKill ? order.remainingLots : order.details.minimumLots;
        if (minimumLots != 0 && !covers(order, minimumLots, endTicks)) {
            lifecycle.expireTaker(order, isFillOrKill ? CloseReason.FILL_OR_KILL : CloseReason.MINIMUM_QUANTITY);
            return OrderStatus.EXPIRED;
        }
        if (order.isMarketBuy() && instrument.clearing.isPrefunded()) {
            matchMoney(order, endTicks);
        } else {
            matchQuantity(order, endTicks);
        }
        final Order next = mayInterrupt ? makerBeyondRange(order, limit) : null;
        final boolean interrupts = next != null && trades.mayMoveMarket(next, order);
        final OrderStatus status = finish(order, limit, outside, next != null && !interrupts);
        if (interrupts) {
            instruments.interrupt(instrument);
        }
        if (instrument.book.isChanged()) {
            touched.touch(instrument);
        }
        quoteSets.cancelTriggered();
        if (firstTradeTicks != 0) {
            triggered.onTrades(instrument, firstTradeTicks, instrument.lastTradePriceTicks);
        }
        return status;
    }

    /** The maker with which an order that has finished matching would trade next if there were no price range; else null. */
    private Order makerBeyondRange(final Order order, final long limitTicks) {
        final Side opposite = order.side.opposite();
        final boolean wantsMore = order.details.quoteAmount == 0 ? order.remainingLots != 0 : order.locked != 0;
        final long anyTicks = order.side == Side.BUY ? Long.MAX_VALUE : 0;
        final int next = current.book.firstWithin(opposite, order.orderType.hasLimit() ? limitTicks : anyTicks);
        return wantsMore && !outOfMoney && !selfTrades.takerEnded() && next != OrderBook.NONE ? orders.order(next) : null;
    }

    /** Trades the open quantity of an order against the other side, best price first, up to the limit. */
    private void matchQuantity(final Order taker, final long limitTicks) {
        final OrderBook book = current.book;
        final Side opposite = taker.side.opposite();
        while (taker.remainingLots > 0 && refusal == null) {
            final int maker = book.firstWithin(opposite, limitTicks);
            if (maker == OrderBook.NONE) {
                return;
            }
            if (mayTrade(maker, taker)) {
                final long lots = Math.min(book.displayedLots(maker), taker.remainingLots);
                trade(maker, taker, book.bestPriceTicks(opposite), lots);
            }
        }
    }

    /**
     * Matches a buy without a limit. It is limited by the money it has locked: a buy by amount has no other limit, and for a
     * buy by quantity the money may run out first.
     */
    private void matchMoney(final Order taker, final long limitTicks) {
        final OrderBook book = current.book;
        final boolean byAmount = taker.details.quoteAmount != 0;
        while (byAmount ? taker.locked > 0 && !selfTrades.takerEnded() : taker.remainingLots > 0) {
            final int maker = book.firstWithin(Side.SELL, limitTicks);
            if (maker == OrderBook.NONE) {
                return;
            }
            if (!mayTrade(maker, taker)) {
                continue;
            }
            final long priceTicks = book.bestPriceTicks(Side.SELL);
            final long affordable = taker.affordableLots(priceTicks);
            if (affordable == 0) {
                outOfMoney = true;
                return;
            }
            final long lots = Math.min(Math.min(book.displayedLots(maker), affordable),
                byAmount ? Long.MAX_VALUE : taker.remainingLots);
            trade(maker, taker, priceTicks, lots);
        }
    }

    /** Ends the order after matching, or lets the unfilled part rest. */
    private OrderStatus finish(final Order order, final long limitTicks, final boolean outsideBand, final boolean heldByOwn) {
        if (selfTrades.takerEnded()) {
            lifecycle.expireTaker(order, CloseReason.SELF_TRADE_PREVENTION);
            return OrderStatus.EXPIRED_IN_MATCH;
        }
        // A buy by amount is filled when the remaining amount does not cover another lot.
        final boolean filled = order.details.quoteAmount == 0
            ? order.remainingLots == 0 : outOfMoney && order.executedLots > 0 || order.locked == 0;
        if (filled) {
            lifecycle.fillTaker(order);
            return OrderStatus.FILLED;
        }
        if (margins.isProtectiveStop(order) && !order.orderType.hasLimit() && refusal == null) {
            lifecycle.setLimit(order, margins.restingLimit(order, limitTicks));
            MarginChecks.onStopRests(order);
        }
        CloseReason reason = expiryReason(order, outsideBand);
        if (reason == CloseReason.PRICE_RANGE && order.orderType.isStop() && current.reference.windowMs != 0) {
            convertToLimit(order, PriceBand.onStep(current, order.side, limitTicks));
            reason = expiryReason(order, false);
        }
        if (reason == null && heldByOwn && current.book.firstWithin(order.side.opposite(), order.priceTicks) != OrderBook.NONE) {
            // Only an auction may have a crossed book.
            reason = CloseReason.PRICE_RANGE;
        }
        if (reason == null) {
            rest(order);
            return order.openStatus();
        }
        lifecycle.expireTaker(order, reason);
        return reason == CloseReason.SELF_TRADE_PREVENTION ? OrderStatus.EXPIRED_IN_MATCH : OrderStatus.EXPIRED;
    }

    /**
     * An average lags behind a fast market, so a stop can be triggered at the end of the range or beyond. It then becomes a limit
     * order there, for the quantity that its money covers.
     */
    private void convertToLimit(final Order order, final long priceTicks) {
        final long lots = order.side == Side.SELL ? order.remainingLots
            : Math.min(order.remainingLots, order.affordableLots(priceTicks));
        if (lots != 0) {
            order.orderType = order.orderType.withLimit();
            order.quantityLots -= order.remainingLots - lots;
            order.remainingLots = lots;
            lifecycle.reprice(order, priceTicks);
        }
    }

    /** Why the unfilled part expires; null if it rests. */
    CloseReason expiryReason(final Order order, final boolean outsideBand) {
        if (refusal != null) {
            return refusal;
        }
        if (outsideBand) {
            return CloseReason.PRICE_BAND;
        }
        if (!order.orderType.hasLimit()) {
            if (outOfMoney) {
                return CloseReason.IMMEDIATE_OR_CANCEL;
            }
            return live.best(order.instrument.book, order.side.opposite()) == OrderBook.NONE
                ? CloseReason.NO_LIQUIDITY : CloseReason.PRICE_RANGE;
        }
        return order.timeInForce.mayRest() ? null : CloseReason.IMMEDIATE_OR_CANCEL;
    }

    private void rest(final Order order) {
        if (order.open) {
            Exposures.update(order);
        } else {
            lifecycle.register(order);
        }
        order.location = OrderLocation.RESTING;
        final long displayLots = order.details.displayLots;
        order.rest(displayLots == 0 ? 0 : Math.max(0, order.remainingLots - displayLots));
    }

    void retireIfEnded(final Order order) {
        if (!order.open) {
            lifecycle.retire(order);
        }
    }
}
