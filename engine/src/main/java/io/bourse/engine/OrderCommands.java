package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Commands for single orders: finds the order, checks the request, then executes it. */
class OrderCommands {
    private static final int REPLACE_MODES =
        Engine.REPLACE_CANCEL_REGARDLESS | Engine.REPLACE_KEEP_TOTAL | Engine.REPLACE_ONLY_UNFILLED;

    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final OrderLists lists;
    private final OrderValidator validator;
    private final Amendments amendments;
    private final OrderLifecycle lifecycle;
    private final Matcher matcher;
    private final UnexpiredOrders live;
    private final Retries recent;
    /** A request whose limit or quantity the engine has calculated. The caller's request is never changed. */
    private final OrderRequest calculated = new OrderRequest();

    OrderCommands(
        final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders, final OrderLists lists,
        final OrderValidator validator, final Amendments amendments, final OrderLifecycle lifecycle, final Matcher matcher,
        final UnexpiredOrders live, final Retries recent) {
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.lists = lists;
        this.validator = validator;
        this.amendments = amendments;
        this.lifecycle = lifecycle;
        this.matcher = matcher;
        this.live = live;
        this.recent = recent;
    }

    RejectReason enter(
        final long accountId, final OrderRequest request, final long timestampNs, final CommandResult result) {
        result.orderStatus = OrderStatus.REJECTED.code();
        if (!request.clientOrderId.isValid()) {
            // Not echoed: consumers must never receive an id that cannot be unpacked.
            return RejectReason.MALFORMED;
        }
        result.clientOrderId.set(request.clientOrderId);
        final Instrument instrument = instruments.get(request.instrumentId);
        final Account account = ledger.account(accountId);
        boolean idTaken = false;
        long content = 0;
        long key = Retries.NO_KEY;
        if (account != null && !request.clientOrderId.isEmpty()) {
            content = RequestFingerprint.of(request);
            final Order open = orders.get(account, request.clientOrderId);
            if (isRepeat(open, content, result)) {
                return null;
            }
            key = RequestFingerprint.keyOf(request, content);
            final RejectReason retried = recent.check(account, key, result);
            if (retried != null) {
                return retried;
            }
            idTaken = open != null;
        }
        final Side side = Side.of(request.side);
        final OrderRequest priced = instrument == null || side == null ? request : completed(request, instrument, account, side);
        final RejectReason reason = validator.check(priced, instrument, account, idTaken);
        if (reason == null) {
            enter(priced, instrument, account, side, content, timestampNs, result);
            recent.onAccepted(account, key, result.subjectId);
        }
        return reason;
    }

    /** The request with the limit or quantity that follows from the book. */
    private OrderRequest completed(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side) {
        if (request.flags != 0) {
            final long lots = lotsByFlags(request, request.quantityLots, instrument, account, side);
            return calculated.copy(request, live.limitTicks(request, instrument, side), lots);
        }
        if (side == Side.SELL && isByAmount(request, instrument)) {
            calculated.copy(request, request.priceTicks, lotsToSell(instrument, request.quoteAmount)).quoteAmount = 0;
            return calculated;
        }
        return request.pricing == Pricing.FIXED.code()
            ? request : calculated.copy(request, live.limitTicks(request, instrument, side), request.quantityLots);
    }

    /** A request that the product does not allow stays as it is, so that its check rejects it. */
    boolean isByAmount(final OrderRequest request, final Instrument instrument) {
        return request.isMarketByAmount() && instrument.clearing.checkTerms(request) == null;
    }

    /**
     * A reduce-only market order is cut to its position. A close-position order must come without a quantity, and waits with
     * one lot in place of it.
     */
    private static long lotsByFlags(
        final OrderRequest request, final long lots, final Instrument instrument, final Account account, final Side side) {
        if (account == null) {
            return lots;
        }
        if (OrderFlags.closesPosition(request.flags)) {
            return lots == 0 ? 1 : 0;
        }
        final boolean isCut = OrderFlags.onlyReduces(request.flags) && request.orderType == OrderType.MARKET.code();
        return isCut ? Math.min(lots, Math.max(1, instrument.clearing.closableLots(account, instrument, side))) : lots;
    }

    /** The largest quantity on the step for which the bids pay at most an amount. */
    private static long lotsToSell(final Instrument instrument, final long amount) {
        final OrderBook book = instrument.book;
        long left = amount;
        long lots = 0;
        for (int level = book.best(Side.BUY); level != OrderBook.NONE; level = book.next(level)) {
            final long perLot = book.priceTicks(level) * instrument.quoteUnitsPerTickLot;
            final long taken = Math.min(book.totalLots(level), left / perLot);
            lots += taken;
            left -= taken * perLot;
            if (taken < book.totalLots(level)) {
                break;
            }
        }
        return lots - lots % instrument.quantityStepLots;
    }

    RejectReason cancel(
        final long accountId, final long orderId, final ClientOrderId clientOrderId, final boolean isOnlyUnfilled,
        final CommandResult result) {
        if (!isName(orderId, clientOrderId)) {
            return RejectReason.MALFORMED;
        }
        result.clientOrderId.set(clientOrderId);
        if (accountId != 0 && ledger.account(accountId) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final Order order = find(accountId, orderId, clientOrderId);
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (isOnlyUnfilled && order.executedLots != 0) {
            return RejectReason.ORDER_ALREADY_TRADED;
        }
        lifecycle.cancel(order, CloseReason.REQUESTED);
        Matcher.describe(order, OrderStatus.CANCELLED, result);
        return null;
    }

    RejectReason amend(
        final long accountId, final long orderId, final ClientOrderId clientOrderId,
        final long priceTicks, final long quantityLots, final ClientOrderId newId, final CommandResult result) {
        if (!isName(orderId, clientOrderId) || !newId.isValid()) {
            return RejectReason.MALFORMED;
        }
        result.clientOrderId.set(clientOrderId);
        if (ledger.account(accountId) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final Order order = find(accountId, orderId, clientOrderId);
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        return orders.isOfOther(order, newId)
            ? RejectReason.DUPLICATE_CLIENT_ORDER_ID : amend(order, priceTicks, quantityLots, newId, result);
    }

    RejectReason amend(
        final Order order, final long priceTicks, final long quantityLots, final ClientOrderId newId,
        final CommandResult result) {
        if (priceTicks == Engine.ONLY_LOWER) {
            return quantityLots >= order.quantityLots
                ? RejectReason.INVALID_QUANTITY : amendments.amend(order, order.priceTicks, quantityLots, newId, result);
        }
        return amendments.amend(
            order, given(priceTicks, order.priceTicks), given(quantityLots, order.quantityLots), newId, result);
    }

    private static long given(final long value, final long present) {
        return value == Engine.UNCHANGED ? present : value;
    }

    /** Checks the new order completely before the original is changed. */
    RejectReason replace(
        final long accountId, final long orderId, final ClientOrderId clientOrderId,
        final OrderRequest request, final int mode, final long timestampNs, final CommandResult result) {
        result.orderStatus = OrderStatus.REJECTED.code();
        if (request.clientOrderId.isValid()) {
            result.clientOrderId.set(request.clientOrderId);
        }
        if (!isName(orderId, clientOrderId) || !request.clientOrderId.isValid()) {
            return RejectReason.MALFORMED;
        }
        final boolean keepsTotal = (mode & Engine.REPLACE_KEEP_TOTAL) != 0;
        if ((mode & ~REPLACE_MODES) != 0 || keepsTotal && request.quoteAmount != 0) {
            return RejectReason.INVALID_SETTING;
        }
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        Order open = null;
        long content = 0;
        if (!request.clientOrderId.isEmpty()) {
            content = RequestFingerprint.of(request, orderId, clientOrderId, mode);
            open = orders.get(account, request.clientOrderId);
            if (isRepeat(open, content, result)) {
                return null;
            }
        }
        final Order original = find(accountId, orderId, clientOrderId);
        // An order that keeps its id may return to its earlier terms, and is still only one order.
        final long key = open != null && open == original ? Retries.NO_KEY : RequestFingerprint.keyOf(request, content);
        final RejectReason retried = recent.check(account, key, result);
        if (retried != null || original == null) {
            return retried == null ? RejectReason.UNKNOWN_ORDER : retried;
        }
        if (lists.isLinked(original)) {
            return RejectReason.ORDER_NOT_AMENDABLE;
        }
        if ((mode & Engine.REPLACE_ONLY_UNFILLED) != 0 && original.executedLots != 0) {
            return RejectReason.ORDER_ALREADY_TRADED;
        }
        final Instrument instrument = original.instrument;
        final Side side = original.side;
        final long tradedLots = keepsTotal && request.quantityLots > 0 ? original.executedLots : 0;
        final boolean isTotalReached = tradedLots != 0 && tradedLots >= request.quantityLots;
        calculated.copy(request, live.limitTicks(request, instrument, side),
            lotsByFlags(request, request.quantityLots - tradedLots, instrument, account, side));
        final RejectReason reason = isTotalReached
            ? RejectReason.ORDER_ALREADY_TRADED : validator.checkReplace(calculated, original, open != null && open != original);
        if (reason == null) {
            lifecycle.cancel(original, CloseReason.REPLACED);
            enter(calculated, instrument, account, side, content, timestampNs, result);
            recent.onAccepted(account, key, result.subjectId);
        } else if (isTotalReached || (mode & Engine.REPLACE_CANCEL_REGARDLESS) != 0) {
            lifecycle.cancel(original, CloseReason.REQUESTED);
            result.count = 1;
        }
        return reason;
    }

    /** An open order of an account, or of any account for the operator (0); by client order id when orderId is 0. */
    Order find(final long accountId, final long orderId, final ClientOrderId clientOrderId) {
        if (orderId == 0) {
            final Account account = ledger.account(accountId);
            return account == null ? null : orders.get(account, clientOrderId);
        }
        final Order order = orders.fetch(orderId);
        return order == null || accountId != 0 && order.account.accountId != accountId ? null : order;
    }

    /** The account's open order with the lowest id above afterOrderId. Read only. */
    Order next(final long accountId, final int instrumentId, final boolean onlyQuotes, final long afterOrderId) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return null;
        }
        final OrderIdList ids = account.orderIds;
        final long filter = OrderFilter.instrument(instrumentId) | (onlyQuotes ? OrderFilter.QUOTES : OrderFilter.ALL);
        for (int i = ids.next(ids.above(afterOrderId), filter); i < ids.size(); i = ids.next(i + 1, filter)) {
            final Order order = orders.get(ids.get(i));
            if (order != null && (instrumentId == 0 || order.instrument.instrumentId == instrumentId)) {
                return order;
            }
        }
        return null;
    }

    private static boolean isName(final long orderId, final ClientOrderId clientOrderId) {
        return orderId >= 0 && clientOrderId.isValid() && (orderId != 0 || !clientOrderId.isEmpty());
    }

    /** Answers a repeated request with the current state of its order, while that is open. Returns false if it is no repeat. */
    static boolean isRepeat(final Order open, final long content, final CommandResult result) {
        if (open == null || open.content != content) {
            return false;
        }
        Matcher.describe(open, open.openStatus(), result);
        return true;
    }

    /** Enters an order that the validator has just accepted. */
    void enter(
        final OrderRequest request, final Instrument instrument, final Account account, final Side side,
        final long content, final long timestampNs, final CommandResult result) {
        final Order order = orders.take();
        order.fill(request, instrument, account, side, timestampNs);
        order.content = content;
        if (OrderDetails.areNeeded(request, order.timeInForce)) {
            orders.takeDetails(order).fill(request);
        }
        if (order.orderType.isStop()) {
            order.details.trigger(validator.triggerTicks(), instrument.watchedTicks(order.flags()));
        }
        matcher.enter(order, validator.limitTicks(), validator.lockAmount(), result);
    }
}
