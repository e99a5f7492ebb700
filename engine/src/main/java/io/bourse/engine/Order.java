package io.bourse.engine;

import io.bourse.engine.book.Side;
import io.bourse.engine.collection.Keyed;

/** An order. Pooled: an object is reused for other orders after its order has ended. */
public final class Order extends Keyed {
    /** Slot of an open order in the books. */
    int slot;
    long orderId;
    long priceTicks;
    long quantityLots;
    /** Open quantity, displayed and hidden; 0 for market buys by amount. */
    long remainingLots;
    long executedLots;
    long executedQuote;
    /** Amount by which its fees have been rounded up so far, millionths of a minor unit: 0 to 999,999. See {@link Fees}. */
    int prepaidFeePpm;
    /** The same for fees in the asset that it pays with. */
    int prepaidOtherFeePpm;
    /** Asset of the fee of the current trade. */
    boolean isFeeInQuote;
    long preventedLots;
    /** Remaining reservation, see {@link Clearing}. */
    long locked;
    /** What a buy has locked for its fees besides, see {@link Instrument#hasFeesInQuote}. */
    long lockedFee;
    long timestampNs;
    /** Time of its last report; 0 if that is not known. */
    long updatedNs;
    long sessionId;
    /** See {@link #reportNumber()}. */
    long reportNumber;
    /** Notional that {@link Exposures} has counted for it; derived. */
    long countedNotional;
    Instrument instrument;
    Account account;
    Side side;
    OrderType orderType;
    TimeInForce timeInForce;
    SelfTradePrevention selfTradePrevention;
    boolean cancelOnDisconnect;
    /** Whether it is open, that is, in the indexes and lists of open orders. */
    boolean open;
    /** A stop that has entered the market. */
    boolean triggered;
    /** Whether it has a client order id. That is another object, whose cache line an order without one never loads. */
    private boolean isNamed;
    /** Location of an open order. */
    OrderLocation location;
    /** Its own details or {@link OrderDetails#NONE}; never null. */
    OrderDetails details = OrderDetails.NONE;
    Order nextFree;
    final ClientOrderId clientOrderId = new ClientOrderId();
    /** Hash of the request, for orders with a client order id, to detect repeats. */
    long content;

    /** Id of the order: 1, 2, 3 ... over all instruments. */
    public long orderId() {
        return orderId;
    }

    /** Account that owns the order. */
    public long accountId() {
        return account.accountId;
    }

    /** Instrument of the order. */
    public int instrumentId() {
        return instrument.instrumentId;
    }

    /** Buy or sell. */
    public Side side() {
        return side;
    }

    /** Type of the order. */
    public OrderType orderType() {
        return orderType;
    }

    /** How long the order stays open. */
    public TimeInForce timeInForce() {
        return timeInForce;
    }

    /** Limit, ticks; 0 for market orders. */
    public long priceTicks() {
        return priceTicks;
    }

    /** Total quantity, lots; 0 for market buys by amount. */
    public long quantityLots() {
        return quantityLots;
    }

    /** Amount of a market buy by amount, quote minor units; else 0. */
    public long quoteAmount() {
        return details.quoteAmount;
    }

    /** Executed quantity so far, lots. */
    public long executedLots() {
        return executedLots;
    }

    /** Executed amount so far, quote minor units. */
    public long executedQuote() {
        return executedQuote;
    }

    /** Open quantity, lots; 0 for market buys by amount, for which it is not known. */
    public long remainingLots() {
        return remainingLots;
    }

    /** Engine time of entry, ns since the epoch. */
    public long timestampNs() {
        return timestampNs;
    }

    /** Engine time of the last event about the order, ns since the epoch. */
    public long updatedNs() {
        return Math.max(timestampNs, updatedNs);
    }

    /** See {@link OrderRequest#labels}. The caller must not change them. */
    public Labels labels() {
        return details.labels;
    }

    /** The bits of {@link OrderFlags}. */
    public int flags() {
        return details.flags;
    }

    /** Whether it has a limit and waits neither for its trigger nor for its working order. */
    public boolean hasWorkingLimit() {
        return orderType.hasLimit() && (triggered || !orderType.isStop()) && !isPending();
    }

    /** Client order id; empty for none. The caller must not change it. */
    public ClientOrderId clientOrderId() {
        return clientOrderId;
    }

    /** Asset of its fee or rebate in a trade. Valid only during {@link EngineListener#onTrade}. */
    public int feeAssetId() {
        return isFeeInQuote ? instrument.quoteAssetId : instrument.baseAssetId;
    }

    /** Quantity removed by self-trade prevention, lots. */
    public long preventedLots() {
        return preventedLots;
    }

    /** Display quantity of an iceberg, lots; 0: everything is displayed. */
    public long displayLots() {
        return details.displayLots;
    }

    /** Trigger price of a stop, ticks; for a trailing stop its activation price, then the current one; else 0. */
    public long stopPriceTicks() {
        return details.stopPriceTicks;
    }

    /** Whether it is a stop that has not been triggered. */
    public boolean awaitsTrigger() {
        return orderType.isStop() && !triggered;
    }

    /** Whether it is a pending order whose working order has not ended. */
    public boolean awaitsWorkingOrder() {
        return location == OrderLocation.PENDING;
    }

    /** Distance of a trailing stop, basis points; else 0. */
    public int trailingDeltaBasisPoints() {
        return details.trailingDeltaBasisPoints;
    }

    /** Expiry of a GTD order, ns since the epoch; else 0. */
    public long expireTimeNs() {
        return details.expireTimeNs;
    }

    /** Id of its order list; 0 for none. See {@link EngineListener#onOrderListAccepted}. */
    public long listId() {
        return details.listId;
    }

    /** Quote set of a quote, see {@link Engine#massQuote}; 0: an order that is no quote. */
    public int quoteSetId() {
        return details.quoteSetId;
    }

    /** Whether an open order is a stop that has not entered the book yet. */
    public boolean isWaitingStop() {
        return orderType.isStop() && location != OrderLocation.RESTING;
    }

    /** Whether it is a pending order of a list, which has not entered the market yet. */
    public boolean isPending() {
        return location == OrderLocation.PENDING || location == OrderLocation.ENTERING;
    }

    /** Self-trade prevention mode of the order. */
    public SelfTradePrevention selfTradePrevention() {
        return selfTradePrevention;
    }

    /** Session of the client, opaque; 0 for none. */
    public long sessionId() {
        return sessionId;
    }

    /**
     * Number of the current event among the reports of its account: 1, 2, 3 ... without gaps, over all sessions and gateways.
     * An event about two orders is one report for each of them.
     */
    public long reportNumber() {
        return reportNumber;
    }

    /** Whether the order is cancelled when its session ends. */
    public boolean isCancelOnDisconnect() {
        return cancelOnDisconnect;
    }

    /** Initialises the order from a request. The caller sets id, details, reservation and location. */
    void fill(
        final OrderRequest request, final Instrument on, final Account owner, final Side itsSide, final long timestamp) {
        instrument = on;
        account = owner;
        side = itsSide;
        orderType = OrderType.of(request.orderType);
        timeInForce = TimeInForce.of(request.timeInForce);
        selfTradePrevention = request.preventionIn(account);
        priceTicks = request.priceTicks;
        quantityLots = request.quantityLots;
        remainingLots = request.quantityLots;
        executedLots = 0;
        executedQuote = 0;
        prepaidFeePpm = 0;
        prepaidOtherFeePpm = 0;
        preventedLots = 0;
        sessionId = request.sessionId;
        cancelOnDisconnect = request.cancelOnDisconnect;
        timestampNs = timestamp;
        name(request.clientOrderId);
        open = false;
        triggered = false;
        location = null;
    }

    /** Puts the open quantity into the book, of which this much is hidden. */
    void rest(final long hiddenLots) {
        instrument.book.enter(slot, side, priceTicks, remainingLots - hiddenLots, hiddenLots, details.displayLots);
    }

    /** Whether the order may expire, so that matching must check whether it is due. */
    boolean mayExpire() {
        return timeInForce.mayExpire();
    }

    /** Whether the order, as taker, uses self-trade prevention. */
    boolean preventsSelfTrades() {
        return selfTradePrevention != SelfTradePrevention.NONE;
    }

    /** Price used for the open notional: the limit, or the trigger price at entry. */
    long notionalPriceTicks() {
        return orderType.hasLimit() ? priceTicks : details.entryStopPriceTicks;
    }

    /** Whether a stop is triggered by prices that rise to its trigger price, not by prices that fall to it. */
    boolean triggersRising() {
        return orderType.triggersRising(side, details.trailingDeltaBasisPoints != 0);
    }

    /** Whether a trade at this price (0: none) meets the condition of its type for its stop price or activation price. */
    boolean isStopReached(final long tradeTicks) {
        return tradeTicks != 0 && (orderType.triggersRising(side, details.bestTradeTicks != 0)
            ? tradeTicks >= details.stopPriceTicks : tradeTicks <= details.stopPriceTicks);
    }

    /** Whether the order is a buy without a limit, which is limited by its locked money. */
    boolean isMarketBuy() {
        return side == Side.BUY && !orderType.hasLimit();
    }

    /** Whether it protects a position: it can only reduce one, or it is a stop on the side that closes one. */
    boolean protectsPosition() {
        return OrderFlags.onlyReduces(flags()) ||
            orderType.isStop() && instrument.clearing.closableLots(account, instrument, side) > 0;
    }

    /** Whether the order is in a price level: resting, or parked with a fixed trigger price. */
    boolean isInLevel() {
        return location == OrderLocation.RESTING || location == OrderLocation.PARKED && details.trailingDeltaBasisPoints == 0;
    }

    /** What its account can still reserve for it, minor units. */
    long available() {
        return instrument.clearing.available(account, instrument, side);
    }

    /** Reservation for this quantity at its limit, minor units; not for market buys. */
    long reservation(final long lots) {
        return reservation(priceTicks, lots);
    }

    long reservation(final long atTicks, final long lots) {
        return instrument.clearing.reservation(account, instrument, side, atTicks, lots);
    }

    /** The quantity that its reservation covers at a price. */
    long affordableLots(final long atTicks) {
        return locked / reservation(atTicks, 1);
    }

    /** Asserts an invariant, also in production: stopping is better than spreading a wrong state. */
    void check(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalStateException("orderId=" + orderId + " " + otherwise);
        }
    }

    boolean hasClientOrderId() {
        return isNamed;
    }

    /** Sets its client order id. */
    void name(final ClientOrderId id) {
        if (isNamed || !id.isEmpty()) {
            isNamed = !clientOrderId.set(id).isEmpty();
        }
    }

    /** Status of an order that is still open. */
    OrderStatus openStatus() {
        return executedLots == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }
}
