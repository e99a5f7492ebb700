package io.bourse.engine.oracle;

import io.bourse.engine.BalanceCause;
import io.bourse.engine.CloseReason;
import io.bourse.engine.OrderStatus;

import java.math.BigInteger;
import java.util.List;
import java.util.function.LongPredicate;

/** Matches one order against the book until it fills, rests or expires. */
final class NaiveMatching {
    static final int EXPIRE_TAKER = 1;
    static final int EXPIRE_MAKER = 2;
    static final int EXPIRE_BOTH = 3;
    static final int DECREMENT = 4;

    private final NaiveState state;
    private final NaiveLedger ledger;
    private final NaiveValidator validator;
    private final NaiveLifecycle lifecycle;
    private final NaiveStops stops;

    NaiveMatching(
        final NaiveState state, final NaiveLedger ledger, final NaiveValidator validator, final NaiveLifecycle lifecycle,
        final NaiveStops stops) {
        this.state = state;
        this.ledger = ledger;
        this.validator = validator;
        this.lifecycle = lifecycle;
        this.stops = stops;
    }

    /** Matches the order and returns its resulting status. */
    OrderStatus match(final NaiveOrder taker) {
        final OrderStatus status = matchAll(taker);
        protectQuotes();
        return status;
    }

    void protectQuotes() {
        for (final NaiveQuotes.QuoteSet set : state.triggeredSets) {
            lifecycle.cancelAll(order -> order.accountId == set.accountId && order.quoteSet == set.id, CloseReason.PROTECTION);
        }
        state.triggeredSets.clear();
    }

    private OrderStatus matchAll(final NaiveOrder taker) {
        final NaiveInstrument instrument = state.instrument(taker.instrumentId);
        if (instrument.state == NaiveInstrument.AUCTION) {
            return finish(taker, null, false);
        }
        final boolean clamped = taker.hasLimit() && instrument.bandMode == 1 && !taker.activated;
        final boolean outside = clamped && instrument.isOutsideBand(taker.price);
        final long limit = !taker.hasLimit() ? validator.marketEnd(taker)
            : clamped ? instrument.withinBand(taker.isBuy(), taker.price) : taker.price;
        final boolean guarded = instrument.interruptionMs != 0 && instrument.range != 0 && instrument.average.price() != 0;
        final long end = guarded ? withinRange(taker, limit, instrument) : limit;
        final long minimum = taker.command.field(Command.MINIMUM);
        if (minimum != 0 && executable(taker, end).compareTo(BigInteger.valueOf(minimum)) < 0) {
            lifecycle.expire(taker, CloseReason.MINIMUM_QUANTITY);
            return OrderStatus.EXPIRED;
        }
        if (taker.timeInForce == NaiveOrder.FOK && executable(taker, end).compareTo(BigInteger.valueOf(taker.remaining)) < 0) {
            lifecycle.expire(taker, CloseReason.FILL_OR_KILL);
            return OrderStatus.EXPIRED;
        }
        CloseReason stopped = null;
        while (stopped == null && (taker.isByAmount() ? taker.locked.signum() > 0 : taker.remaining > 0)) {
            final NaiveOrder maker = state.best(taker.instrumentId, !taker.isBuy(), false);
            if (maker == null) {
                stopped = CloseReason.NO_LIQUIDITY;
            } else if (taker.isBuy() ? maker.price > end : maker.price < end) {
                stopped = state.best(taker.instrumentId, !taker.isBuy(), true) == null ? CloseReason.NO_LIQUIDITY
                    : CloseReason.PRICE_RANGE;
            } else if (maker.isDue(state.nowNs)) {
                lifecycle.expireDue(maker);
            } else if (taker.prevention != 0 && state.isOwn(taker, maker)) {
                if (prevent(taker, maker, instrument)) {
                    lifecycle.expire(taker, CloseReason.SELF_TRADE_PREVENTION);
                    return OrderStatus.EXPIRED_IN_MATCH;
                }
            } else {
                final long lots = affordable(taker, maker, instrument);
                if (lots == 0) {
                    stopped = CloseReason.IMMEDIATE_OR_CANCEL;
                } else {
                    trade(taker, maker, maker.price, lots, instrument);
                }
            }
        }
        final NaiveOrder next = guarded ? state.best(taker.instrumentId, !taker.isBuy(), false) : null;
        final boolean interrupts = next != null && state.movesMarket(taker, next) &&
            stopped != null && stopped != CloseReason.IMMEDIATE_OR_CANCEL &&
            (!taker.hasLimit() || (taker.isBuy() ? next.price <= limit : next.price >= limit));
        if (stopped == CloseReason.PRICE_RANGE && taker.isStop() && !taker.hasLimit() && instrument.average.windowMs != 0) {
            giveLimit(taker, instrument.onStep(taker.isBuy(), limit));
        }
        final OrderStatus status = finish(taker, stopped, outside);
        if (interrupts) {
            state.setState(instrument, NaiveInstrument.AUCTION, state.nowNs + instrument.interruptionMs * 1_000_000);
        }
        return status;
    }

    /** Returns a limit price that keeps all trades within the price range. */
    private long withinRange(final NaiveOrder taker, final long limit, final NaiveInstrument instrument) {
        final long high = instrument.rangeEnd(true, instrument.average.price());
        final long low = instrument.rangeEnd(false, instrument.average.price());
        final NaiveOrder first = state.best(taker.instrumentId, !taker.isBuy(), false);
        if (first != null && (first.price < low || first.price > high)) {
            return taker.isBuy() ? 0 : Long.MAX_VALUE;
        }
        return taker.isBuy() ? Math.min(limit, high) : Math.max(limit, low);
    }

    /** Converts a stop at the edge of the range into a limit order for the quantity that its funds cover. */
    private void giveLimit(final NaiveOrder order, final long price) {
        final long lots =
            mostLots(order.remaining, count -> ledger.reservation(order, price, count).compareTo(order.locked) <= 0);
        if (lots > 0) {
            order.type = order.type == NaiveOrder.STOP_LOSS ? NaiveOrder.STOP_LOSS_LIMIT : NaiveOrder.TAKE_PROFIT_LIMIT;
            order.quantity -= order.remaining - lots;
            order.remaining = lots;
            reprice(order, price);
        }
    }

    private void reprice(final NaiveOrder order, final long price) {
        order.price = price;
        state.log.add(EventKind.AMENDED, order.id, price, order.quantity, order.remaining, 0, state.report(order));
        ledger.release(order, order.locked.subtract(ledger.reservation(order, price, order.remaining)));
    }

    /** Activates a triggered stop. Its limit is clamped to the band. Without a limit it may use all available funds. */
    void activate(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        if (order.hasLimit()) {
            long price = instrument.withinBand(order.isBuy(), order.price);
            final long end = instrument.onStep(order.isBuy(), validator.marketEnd(order));
            if (order.isStop() && instrument.average.windowMs != 0 && (order.isBuy() ? price > end : price < end)) {
                price = end;
            }
            if (price != order.price) {
                reprice(order, price);
            }
        } else if (order.isBuy()) {
            final BigInteger most = order.locked.add(ledger.spendable(order));
            final BigInteger wanted = instrument.quoteOf(validator.marketEnd(order), order.remaining).min(most);
            if (wanted.compareTo(order.locked) > 0) {
                ledger.lock(order, wanted.subtract(order.locked));
            }
        }
        match(order);
    }

    /** Closes the other order of an OCO pair. This order takes over the remaining quantity and the funds for it. */
    void takeOver(final NaiveOrder order) {
        final NaiveOrder other = order.other();
        if (other == null || !state.open.contains(other)) {
            return;
        }
        final long lots = other.remaining;
        other.list = List.of();
        other.listCommand = null;
        lifecycle.expire(other, CloseReason.ORDER_LIST);
        lifecycle.lower(order, lots);
        if (!order.isBoundedByMoney()) {
            final BigInteger difference = ledger.reservation(order, order.price, order.remaining).subtract(order.locked);
            if (difference.signum() > 0) {
                ledger.lock(order, difference);
            } else {
                ledger.release(order, difference.negate());
            }
        }
    }

    /** Activates a pending order after its working order closes. Returns false if it is parked or closed instead of matched. */
    boolean isForMarket(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        if (instrument.lastPrice == 0 && (order.type == NaiveOrder.MARKET || order.trailing != 0 && !order.dormant)) {
            lifecycle.expire(order, CloseReason.ORDER_LIST);
            return false;
        }
        if (order.trailing != 0 && (!order.dormant || order.conditionHolds(instrument.lastPrice))) {
            order.startTrailing(instrument);
            order.firstStop = order.stop;
        }
        final NaiveOrder first = order.other() != null && order.other().locked.signum() > 0 ? order.other() : null;
        final long wanted = first == null ? order.remaining : Math.min(order.remaining, first.remaining);
        final BigInteger money = ledger.spendable(order);
        final long price = order.hasLimit() ? order.price : Math.max(1, order.stop);
        // Reduce the quantity until the funds cover it.
        final long lots = mostLots(wanted, count ->
            ledger.reservation(order, price, count).subtract(shared(first, count)).compareTo(money) <= 0);
        if (lots == 0) {
            lifecycle.expire(order, CloseReason.INSUFFICIENT_BALANCE);
            return false;
        }
        lifecycle.lower(order, lots);
        ledger.lock(order, validator.most(order).subtract(shared(first, lots)).min(money).max(BigInteger.ZERO));
        if (!order.isStop() || order.conditionHolds(instrument.lastPrice)) {
            return true;
        }
        if (state.hasRulesOf9() || validator.hasStopRoom(order, null)) {
            instrument.waiting.remove(order);
            order.location = NaiveOrder.Location.PARKED;
            order.turn = ++state.lastTurn;
        } else {
            lifecycle.expire(order, CloseReason.CAPACITY);
        }
        return false;
    }

    /** Returns the funds that the first order of a pair locks for {@code lots}. Outside the book, that order has no fills. */
    private BigInteger shared(final NaiveOrder first, final long lots) {
        return first == null ? BigInteger.ZERO
            : first.location == NaiveOrder.Location.RESTING ? ledger.reservation(first, first.price, lots) : first.locked;
    }

    private static long mostLots(final long wanted, final LongPredicate isPaid) {
        long low = 0;
        long high = wanted;
        while (low < high) {
            final long middle = high - (high - low) / 2;
            if (isPaid.test(middle)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private OrderStatus finish(final NaiveOrder taker, final CloseReason stopped, final boolean outside) {
        final boolean filled = taker.isByAmount()
            ? taker.locked.signum() == 0 || stopped == CloseReason.IMMEDIATE_OR_CANCEL && taker.executed > 0
            : taker.remaining == 0;
        if (filled) {
            lifecycle.fill(taker);
            return OrderStatus.FILLED;
        }
        CloseReason reason = null;
        if (!taker.hasLimit()) {
            reason = stopped;
        } else if (outside) {
            reason = CloseReason.PRICE_BAND;
        } else if (taker.isImmediate()) {
            reason = CloseReason.IMMEDIATE_OR_CANCEL;
        } else if (!state.hasRulesOf9() && !state.hasRoom(taker, NaiveOrder.Location.RESTING, null, 0)) {
            reason = CloseReason.CAPACITY;
        } else if (crossesOwnOrder(taker)) {
            state.heldByOwnOrders.add(taker.id);
            reason = CloseReason.PRICE_RANGE;
        }
        if (reason != null) {
            lifecycle.expire(taker, reason);
            return OrderStatus.EXPIRED;
        }
        rest(taker);
        return taker.executed == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    private boolean crossesOwnOrder(final NaiveOrder order) {
        final NaiveOrder best = state.best(order.instrumentId, !order.isBuy(), false);
        return best != null && state.instrument(order.instrumentId).state == NaiveInstrument.TRADING &&
            !state.movesMarket(order, best) && (order.isBuy() ? best.price <= order.price : best.price >= order.price);
    }

    private void rest(final NaiveOrder order) {
        if (!state.open.contains(order)) {
            state.open.add(order);
        }
        order.location = NaiveOrder.Location.RESTING;
        show(order);
        state.touch(order);
    }

    /** Displays a new slice at the back of the price level. */
    private void show(final NaiveOrder order) {
        order.shown = order.display == 0 ? order.remaining : Math.min(order.display, order.remaining);
        order.turn = ++state.lastTurn;
    }

    private static long affordable(final NaiveOrder taker, final NaiveOrder maker, final NaiveInstrument instrument) {
        final long wanted = taker.isByAmount() ? maker.shown : Math.min(maker.shown, taker.remaining);
        return taker.isBoundedByMoney()
            ? taker.locked.divide(instrument.quoteOf(maker.price, 1)).min(BigInteger.valueOf(wanted)).longValueExact()
            : wanted;
    }

    /** Returns the executable quantity. At each level, displayed quantity counts before hidden quantity. */
    private BigInteger executable(final NaiveOrder taker, final long end) {
        BigInteger sum = BigInteger.ZERO;
        final java.util.List<NaiveOrder> queue = new java.util.ArrayList<>();
        for (final NaiveOrder maker : state.open) {
            if (maker.location == NaiveOrder.Location.RESTING && maker.instrumentId == taker.instrumentId &&
                maker.side != taker.side && !maker.isDue(state.nowNs) &&
                (taker.isBuy() ? maker.price <= end : maker.price >= end)) {
                queue.add(maker);
            }
        }
        queue.sort((one, other) -> NaiveState.isBefore(one, other) ? -1 : 1);
        long hidden = 0;
        long price = 0;
        for (final NaiveOrder maker : queue) {
            if (maker.price != price) {
                sum = sum.add(BigInteger.valueOf(hidden));
                hidden = 0;
                price = maker.price;
            }
            final boolean own = taker.prevention != 0 && state.isOwn(taker, maker);
            if (own && taker.prevention != EXPIRE_MAKER) {
                return sum;
            }
            if (!own) {
                sum = sum.add(BigInteger.valueOf(maker.shown));
                hidden += maker.remaining - maker.shown;
            }
        }
        return sum.add(BigInteger.valueOf(hidden));
    }

    /** Executes and settles a trade. In an auction the taker is also a resting order. */
    void trade(
        final NaiveOrder taker, final NaiveOrder maker, final long price, final long lots, final NaiveInstrument instrument) {
        final boolean auction = taker.location == NaiveOrder.Location.RESTING;
        final BigInteger quote = instrument.quoteOf(price, lots);
        final BigInteger base = instrument.baseOf(lots);
        final int makerPpm = instrument.makerPpm[state.account(maker.accountId).tier];
        final int takerPpm = instrument.takerPpm[state.account(taker.accountId).tier];
        final NaiveLedger.Fee takerFee = ledger.fee(taker, base, quote, takerPpm, null);
        final NaiveLedger.Fee makerFee = ledger.fee(maker, base, quote, makerPpm, takerFee);
        fill(maker, lots, quote);
        fill(taker, lots, quote);
        final long tradeId = ++instrument.lastTradeId;
        if (state.movesMarket(taker, maker)) {
            instrument.lastPrice = price;
            instrument.average.onTrade(price, state.isOwn(taker, maker));
        }
        state.log.add(EventKind.TRADE, instrument.id, tradeId, maker.id, taker.id, price, lots, quote.longValueExact(),
            makerFee.amount().longValueExact(), takerFee.amount().longValueExact(), maker.executed, maker.executedQuote,
            maker.remaining, taker.executed, taker.executedQuote, taker.remaining, state.report(maker), state.report(taker),
            makerFee.asset(), takerFee.asset(), auction ? 1 : 0);
        final NaiveOrder buyer = taker.isBuy() ? taker : maker;
        final NaiveOrder seller = taker.isBuy() ? maker : taker;
        final NaiveLedger.Fee buyFee = taker.isBuy() ? takerFee : makerFee;
        final NaiveLedger.Fee sellFee = taker.isBuy() ? makerFee : takerFee;
        final BigInteger used = buyer.hasLimit() ? instrument.quoteOf(buyer.price, lots) : quote;
        buyer.locked = buyer.locked.subtract(used);
        final BigInteger reserved = used.add(ledger.freeFee(buyer, buyFee.amount()));
        seller.locked = seller.locked.subtract(base);
        pay(buyer, instrument.quote, reserved.subtract(quote).subtract(buyFee.in(instrument.quote)), reserved.negate(), tradeId);
        pay(buyer, instrument.base, base.subtract(buyFee.in(instrument.base)), BigInteger.ZERO, tradeId);
        pay(seller, instrument.base, sellFee.in(instrument.base).negate(), base.negate(), tradeId);
        pay(seller, instrument.quote, quote.subtract(sellFee.in(instrument.quote)), BigInteger.ZERO, tradeId);
        for (final NaiveLedger.Fee fee : buyFee.amount().signum() < 0 ? List.of(sellFee, buyFee) : List.of(buyFee, sellFee)) {
            ledger.collect(fee.asset(), fee.amount(), tradeId, instrument.id);
        }
        settleMaker(maker, lots);
        if (auction) {
            settleMaker(taker, lots);
        }
        if (state.movesMarket(taker, maker)) {
            stops.onTrade(instrument);
        }
    }

    private static void fill(final NaiveOrder order, final long lots, final BigInteger quote) {
        order.executed += lots;
        order.executedQuote += quote.longValueExact();
        order.remaining -= order.isByAmount() ? 0 : lots;
    }

    private void pay(
        final NaiveOrder order, final int asset, final BigInteger available, final BigInteger locked, final long tradeId) {
        ledger.change(state.account(order.accountId), asset, available, locked, BalanceCause.TRADE, tradeId,
            order.instrumentId);
    }

    /** Updates a maker after a fill: closes it if filled, or replenishes an exhausted slice. */
    private void settleMaker(final NaiveOrder maker, final long lots) {
        maker.shown -= lots;
        state.touch(maker);
        final NaiveQuotes.QuoteSet set = state.quoteSet(maker.accountId, maker.quoteSet);
        if (set != null && !set.disabled && NaiveQuotes.isTooMuch(set, maker.side == 0 ? lots : -lots, state.nowNs)) {
            state.triggeredSets.add(set);
        }
        if (maker.remaining == 0) {
            lifecycle.fill(maker);
        } else if (maker.shown == 0) {
            show(maker);
        }
    }

    /** Applies self-trade prevention. Returns whether the taker must expire. */
    private boolean prevent(final NaiveOrder taker, final NaiveOrder maker, final NaiveInstrument instrument) {
        final int mode = taker.prevention;
        final long smaller = Math.min(maker.shown, taker.remaining);
        final long ofTaker = mode == DECREMENT ? smaller : mode == EXPIRE_MAKER || taker.isByAmount() ? 0 : taker.remaining;
        final long ofMaker = mode == DECREMENT ? smaller : mode == EXPIRE_TAKER ? 0 : maker.remaining;
        taker.remaining -= ofTaker;
        taker.prevented += ofTaker;
        maker.remaining -= ofMaker;
        maker.prevented += ofMaker;
        maker.shown = mode == DECREMENT ? maker.shown - ofMaker : ofMaker == 0 ? maker.shown : 0;
        state.log.add(EventKind.PREVENTED, instrument.id, ++instrument.lastMatchId, maker.id, taker.id, maker.price, ofMaker,
            ofTaker, maker.remaining, maker.prevented, taker.remaining, taker.prevented, state.report(maker),
            state.report(taker));
        if (ofMaker > 0 && maker.remaining == 0) {
            lifecycle.expire(maker, CloseReason.SELF_TRADE_PREVENTION);
        } else if (ofMaker > 0) {
            state.touch(maker);
            ledger.release(maker, ledger.reservation(maker, maker.price, ofMaker));
            if (maker.shown == 0) {
                show(maker);
            }
        }
        if (mode == DECREMENT && !taker.isBoundedByMoney()) {
            ledger.release(taker, ledger.reservation(taker, taker.price, ofTaker));
        }
        return mode == DECREMENT ? taker.remaining == 0 : mode != EXPIRE_MAKER;
    }
}
