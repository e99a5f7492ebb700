package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/**
 * Decides whether an order is accepted, before anything changes: a sequence of checks, cheapest and most general first. Their
 * order is part of the specification (docs/contribute/engine.md#checks-of-a-new-order, whose numbers are used here) and is
 * tested.
 */
final class OrderValidator {
    private final Expiries expiries;
    private final UnexpiredOrders live;
    private final Capacity capacity;
    private final BlockedSessions blockedSessions;
    private final DiskSpaceReports storage;
    private final MarginChecks margins;
    /** Null if all may. */
    private TradingPermission permission;
    private long limitTicks;
    private long triggerTicks;
    private long lockAmount;
    private long openNotional;
    /** Open notional of the orders of the same list that have been checked but not entered yet. */
    private long listedNotional;

    OrderValidator(
        final Expiries expiries, final UnexpiredOrders live, final Capacity capacity,
        final BlockedSessions blockedSessions, final DiskSpaceReports storage, final MarginChecks margins) {
        this.margins = margins;
        this.expiries = expiries;
        this.live = live;
        this.capacity = capacity;
        this.blockedSessions = blockedSessions;
        this.storage = storage;
    }

    void restrict(final TradingPermission newPermission) {
        permission = newPermission;
    }

    /** Worst price at which the accepted order may trade; for market orders the end of the price range. */
    long limitTicks() {
        return limitTicks;
    }

    /** Trigger price of the accepted stop, for a trailing stop the first one; 0 for all others. */
    long triggerTicks() {
        return triggerTicks;
    }

    /** Reservation of the accepted order, see {@link Clearing}. */
    long lockAmount() {
        return lockAmount;
    }

    /** Resets the counts of accepted list orders, before and after the checks of a list. */
    void beginList() {
        capacity.listedOrders = 0;
        capacity.listedTrailing = 0;
        listedNotional = 0;
    }

    /** Counts an accepted order of a list, for the checks of the following ones. */
    void count(final OrderRequest request) {
        capacity.listedOrders++;
        capacity.listedTrailing += request.trailingDeltaBasisPoints == 0 ? 0 : 1;
        // A sum of more than 63 bits stays negative, which no limit allows.
        listedNotional = listedNotional < 0 ? listedNotional : listedNotional + openNotional;
    }

    /**
     * Checks a pending order of a list, as far as possible before it enters. The market and the balance are checked when it
     * enters.
     */
    RejectReason checkPending(
        final OrderRequest request, final Instrument instrument, final Account account, final boolean idTaken) {
        final Side side = Side.of(request.side);
        if (side == null) {
            return RejectReason.INVALID_SIDE;
        }
        RejectReason reason = RequestChecks.check(request, instrument, side, expiries.nowNs);
        if (reason != null) {
            return reason;
        }
        limitTicks = request.priceTicks;
        triggerTicks = request.stopPriceTicks;
        lockAmount = 0;
        final long priceTicks = limitTicks == 0 ? triggerTicks : limitTicks;
        if (priceTicks != 0) {
            reason = RequestChecks.checkNotional(
                ExactMath.of(priceTicks, request.quantityLots, instrument.quoteUnitsPerTickLot), instrument, request.flags);
            if (reason != null) {
                return reason;
            }
        }
        reason = idTaken ? RejectReason.DUPLICATE_CLIENT_ORDER_ID
            : checkCount(account, instrument, priceTicks * request.quantityLots * instrument.quoteUnitsPerTickLot, null);
        final boolean trailing = request.trailingDeltaBasisPoints != 0;
        return reason == null && !capacity.hasPending(account, instrument, trailing) ? RejectReason.LIMIT_REACHED : reason;
    }

    /**
     * Checks a new order whose client order id is valid text; null if it is accepted.
     *
     * @param idTaken an open order of the account has its client order id
     */
    RejectReason check(
        final OrderRequest request, final Instrument instrument, final Account account, final boolean idTaken) {
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!instrument.state.acceptsOrders()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final Side side = Side.of(request.side);
        final RejectReason reason = checkBlocked(request, instrument, account, side);
        if (reason != null) {
            return reason;
        }
        return side == null ? RejectReason.INVALID_SIDE : check(request, instrument, account, side, null, idTaken);
    }

    /** Checks an order that replaces another one, on the same instrument and side; null if it is accepted. */
    RejectReason checkReplace(final OrderRequest request, final Order original, final boolean idTaken) {
        if (!original.instrument.state.acceptsOrders()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        final RejectReason reason = checkBlocked(request, original.instrument, original.account, original.side);
        return reason == null
            ? check(request, original.instrument, original.account, original.side, original, idTaken) : reason;
    }

    private RejectReason checkBlocked(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side) {
        final boolean isExit = margins.isExit(instrument, request.flags, side, request.priceTicks, request.stopPriceTicks);
        return isExit ? null : checkBlocked(account, request.sessionId);
    }

    /** Checks 5 and 6. */
    RejectReason checkBlocked(final Account account, final long sessionId) {
        if (account.isBlocked() || permission != null && !permission.allows(account.master.accountId)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        return sessionId != 0 && blockedSessions.contains(account.accountId, sessionId) ? RejectReason.SESSION_BLOCKED : null;
    }

    /** Disk space, and checks 8 to 28. */
    private RejectReason check(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side,
        final Order original, final boolean idTaken) {
        if (storage.isLow() && !margins.onlyReduces(instrument, request.flags)) {
            return RejectReason.STORAGE_LOW;
        }
        openNotional = 0;
        RejectReason reason = RequestChecks.check(request, instrument, side, expiries.nowNs);
        if (reason != null) {
            return reason;
        }
        final OrderType type = OrderType.of(request.orderType);
        final boolean mayStayOpen = type.isStop() || TimeInForce.of(request.timeInForce).mayRest();
        if (instrument.state == InstrumentState.AUCTION && (!mayStayOpen || request.pricing != Pricing.FIXED.code())) {
            return RejectReason.NOT_ALLOWED_IN_AUCTION;
        }
        triggerTicks = 0;
        reason = type.isStop() ? checkStop(request, instrument, side, type) : checkPrice(request, instrument, side, type);
        if (reason != null) {
            return reason;
        }
        if (idTaken) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        if (mayStayOpen) {
            reason = checkRoom(request, instrument, account, side, original);
            if (reason != null) {
                return reason;
            }
        }
        if (type == OrderType.LIMIT_MAKER && live.crosses(instrument.book, side, request.priceTicks)) {
            return RejectReason.POST_ONLY_WOULD_CROSS;
        }
        return checkBalance(request, instrument, account, side, original);
    }

    /** Checks 19 to 22 for orders that enter the market at once. */
    private RejectReason checkPrice(
        final OrderRequest request, final Instrument instrument, final Side side, final OrderType type) {
        if (type == OrderType.MARKET) {
            final RejectReason reason = request.quoteAmount == 0
                ? null : RequestChecks.checkNotional(request.quoteAmount, instrument, request.flags);
            return reason == null ? checkReference(instrument, side) : reason;
        }
        limitTicks = request.priceTicks;
        final RejectReason reason = RequestChecks.checkNotional(
            ExactMath.of(request.priceTicks, request.quantityLots, instrument.quoteUnitsPerTickLot), instrument, request.flags);
        if (reason != null) {
            return reason;
        }
        if (margins.isExemptFromBand(instrument, side, request.priceTicks)) {
            return null;
        }
        return instrument.refusesLimit(request.priceTicks) ? RejectReason.PRICE_OUTSIDE_BAND : null;
    }

    /** Without a reference price, the price range is around the best price on the opposite side. */
    private RejectReason checkReference(final Instrument instrument, final Side side) {
        long reference = instrument.reference.ticks();
        if (reference == 0 && instrument.priceRangeBasisPoints != 0) {
            final int opposite = live.best(instrument.book, side.opposite());
            if (opposite == OrderBook.NONE) {
                return RejectReason.NO_REFERENCE_PRICE;
            }
            reference = instrument.book.priceTicks(opposite);
        }
        limitTicks = PriceBand.rangeEnd(instrument, side, Math.max(1, reference));
        return null;
    }

    /** Checks 19 to 22 for stops. */
    private RejectReason checkStop(
        final OrderRequest request, final Instrument instrument, final Side side, final OrderType type) {
        // An activation price is checked like a stop price.
        final boolean trailing = request.stopPriceTicks == 0;
        final boolean rising = type.triggersRising(side, trailing);
        final long last = instrument.watchedTicks(request.flags);
        if (trailing && last == 0) {
            return RejectReason.NO_REFERENCE_PRICE;
        }
        triggerTicks = trailing
            ? TrailingStops.triggerTicks(rising, last, request.trailingDeltaBasisPoints, instrument.maxPriceTicks)
            : request.stopPriceTicks;
        limitTicks = request.priceTicks;
        final RejectReason reason = RequestChecks.checkNotional(ExactMath.of(type.hasLimit() ? request.priceTicks : triggerTicks,
            request.quantityLots, instrument.quoteUnitsPerTickLot), instrument, request.flags);
        if (reason != null) {
            return reason;
        }
        final boolean holds = last != 0 && (rising ? last >= triggerTicks : last <= triggerTicks);
        return holds && !trailing ? RejectReason.WOULD_TRIGGER_IMMEDIATELY : null;
    }

    /** Checks 24 to 26, for orders that may stay open. An original that is replaced counts as gone. */
    private RejectReason checkRoom(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side,
        final Order original) {
        final OrderType type = OrderType.of(request.orderType);
        // Check 19 has ensured that the product fits.
        final long notional = (type.hasLimit() ? request.priceTicks : triggerTicks) *
            request.quantityLots * instrument.quoteUnitsPerTickLot;
        final RejectReason reason = checkCount(account, instrument, notional, original);
        if (reason != null) {
            return reason;
        }
        final boolean trailing = request.trailingDeltaBasisPoints != 0;
        final boolean hasPlace = type.isStop()
            ? capacity.hasStop(account, instrument, type.triggersRising(side, trailing), triggerTicks, trailing, original)
            : capacity.hasLevel(account, instrument, side, request.priceTicks, original);
        return hasPlace ? null : RejectReason.LIMIT_REACHED;
    }

    /** Checks whether one more open order of this notional is allowed. */
    private RejectReason checkCount(
        final Account account, final Instrument instrument, final long notional, final Order original) {
        if (!capacity.hasOrder(account, original)) {
            return RejectReason.TOO_MANY_OPEN_ORDERS;
        }
        openNotional = notional;
        if (!Exposures.allows(account, instrument, listedNotional < 0 ? listedNotional : listedNotional + notional, original)) {
            return RejectReason.OPEN_NOTIONAL_ABOVE_LIMIT;
        }
        return capacity.hasOrderInTotal(account, original) ? null : RejectReason.LIMIT_REACHED;
    }

    /** Check 28. */
    private RejectReason checkBalance(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side, final Order original) {
        final Clearing clearing = instrument.clearing;
        final long freed = original == null ? 0 : original.locked;
        final long available = freed + clearing.available(account, instrument, side);
        if (side == Side.SELL || request.priceTicks != 0) {
            lockAmount = clearing.reservation(account, instrument, side, request.priceTicks, request.quantityLots);
        } else if (request.quoteAmount != 0) {
            lockAmount = request.quoteAmount;
        } else {
            // Without a limit, it buys as much as the money allows.
            lockAmount = clearing.reservation(account, instrument, side, worstTicks(instrument), request.quantityLots);
            final long least = leastCost(request, instrument, account);
            lockAmount = least > available ? least : Math.min(lockAmount, available);
        }
        if (!clearing.isPrefunded()) {
            return margins.checkEntry(request, instrument, account, side, limitTicks, original);
        }
        return lockAmount > available ? RejectReason.INSUFFICIENT_BALANCE : null;
    }

    /** Maximum price of a buy. A stop without a limit is expected to trade around its trigger price. */
    private long worstTicks(final Instrument instrument) {
        if (limitTicks != 0) {
            return limitTicks;
        }
        return instrument.priceRangeBasisPoints == 0
            ? triggerTicks : PriceBand.rangeEnd(instrument, Side.BUY, triggerTicks);
    }

    /**
     * Minimum balance for a buy without a limit: for a stop its cost at the trigger price, for a market order one lot at the
     * best price.
     */
    private long leastCost(final OrderRequest request, final Instrument instrument, final Account account) {
        if (triggerTicks != 0) {
            return instrument.clearing.reservation(account, instrument, Side.BUY, triggerTicks, request.quantityLots);
        }
        final int best = live.best(instrument.book, Side.SELL);
        final long bestTicks = best == OrderBook.NONE ? 1 : instrument.book.priceTicks(best);
        return instrument.clearing.reservation(account, instrument, Side.BUY, bestTicks, 1);
    }
}
