package io.bourse.engine;

import io.bourse.engine.book.Side;

/** The fields of a new order as received, not validated. Reused by the caller. */
public final class OrderRequest {
    /** In place of a {@link #selfTradePrevention}: no prevention, even if the account has a default. */
    public static final int ALLOW_SELF_TRADES = 5;

    /** Instrument id; ignored by a replace, which uses that of the original. */
    public int instrumentId;
    /** {@link Side} code; ignored by a replace, which uses that of the original. */
    public int side;
    /** {@link OrderType} code. */
    public int orderType;
    /** {@link TimeInForce} code. */
    public int timeInForce;
    /** Limit in ticks; 0 for market orders. For a pegged order its cap, or 0. */
    public long priceTicks;
    /** Quantity in lots; 0 for market orders by amount. */
    public long quantityLots;
    /** Amount of a market order in quote minor units; else 0. */
    public long quoteAmount;
    /** Trigger price of a stop, ticks; for a trailing stop its activation price or 0; 0 for all others. */
    public long stopPriceTicks;
    /** Distance of a trailing stop from the best price, basis points; else 0. */
    public int trailingDeltaBasisPoints;
    /** Display quantity of an iceberg, lots; else 0. */
    public long displayLots;
    /** Expiry of a GTD order, ns since the epoch; else 0. */
    public long expireTimeNs;
    /** {@link SelfTradePrevention} code, where NONE stands for the default of the account; or {@link #ALLOW_SELF_TRADES}. */
    public int selfTradePrevention;
    /** Quantity that a LIMIT IOC order must be able to trade, or it trades nothing, lots; 0: any. */
    public long minimumLots;
    /** {@link Pricing} code. Orders of lists must have a fixed limit. */
    public int pricing;
    /** Number of price levels that a pegged order skips from the best one, 0 to 100; else 0. */
    public int pegOffsetLevels;
    /** The bits of {@link OrderFlags}; 0 for spot. */
    public int flags;
    /** Session of the client, opaque; 0 for none. */
    public long sessionId;
    /** Whether the order is cancelled when its session ends. */
    public boolean cancelOnDisconnect;
    /**
     * Whether the request is a retry if one with this mark, the same client order id and the same content was accepted within 60
     * seconds. It is then rejected with DUPLICATE_CLIENT_ORDER_ID, and the subject of the result is the earlier order.
     */
    public boolean mayBeRetry;
    /** Client order id; empty for none. */
    public final ClientOrderId clientOrderId = new ClientOrderId();
    /** Labels of the order. */
    public final Labels labels = new Labels();
    /** Quote set of a quote; 0 for all other orders. Only {@link QuoteCommands} sets it. */
    int quoteSetId;

    boolean isMarketByAmount() {
        return orderType == OrderType.MARKET.code() && quoteAmount > 0 && quantityLots == 0;
    }

    /** The mode of self-trade prevention that a valid request gets in an account. */
    SelfTradePrevention preventionIn(final Account account) {
        if (selfTradePrevention == ALLOW_SELF_TRADES) {
            return SelfTradePrevention.NONE;
        }
        if (selfTradePrevention != SelfTradePrevention.NONE.code()) {
            return SelfTradePrevention.of(selfTradePrevention);
        }
        if (account.selfTradePrevention == SelfTradePrevention.DECREMENT && quoteAmount != 0) {
            // A buy by amount has no quantity that could be reduced.
            return SelfTradePrevention.EXPIRE_TAKER;
        }
        return account.selfTradePrevention;
    }

    boolean isPegged() {
        return pricing == Pricing.PRIMARY_PEG.code() || pricing == Pricing.MARKET_PEG.code();
    }

    /** Becomes a copy of a client's request with another limit and quantity. */
    OrderRequest copy(final OrderRequest other, final long newPriceTicks, final long newQuantityLots) {
        instrumentId = other.instrumentId;
        side = other.side;
        orderType = other.orderType;
        timeInForce = other.timeInForce;
        priceTicks = newPriceTicks;
        quantityLots = newQuantityLots;
        quoteAmount = other.quoteAmount;
        stopPriceTicks = other.stopPriceTicks;
        trailingDeltaBasisPoints = other.trailingDeltaBasisPoints;
        displayLots = other.displayLots;
        expireTimeNs = other.expireTimeNs;
        selfTradePrevention = other.selfTradePrevention;
        minimumLots = other.minimumLots;
        pricing = other.pricing;
        flags = other.flags;
        pegOffsetLevels = other.pegOffsetLevels;
        sessionId = other.sessionId;
        cancelOnDisconnect = other.cancelOnDisconnect;
        clientOrderId.set(other.clientOrderId);
        labels.set(other.labels);
        return this;
    }
}
