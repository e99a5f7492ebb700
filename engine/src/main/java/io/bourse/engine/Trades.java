package io.bourse.engine;

/** Executes one trade: updates both orders, and has the clearing of their instrument move the money. */
class Trades {
    private final EngineListener listener;
    private final OrderLifecycle lifecycle;
    private final QuoteSets quoteSets;
    private final Expiries expiries;
    private final Trade trade = new Trade();

    Trades(
        final EngineListener listener, final OrderLifecycle lifecycle, final QuoteSets quoteSets,
        final Expiries expiries) {
        this.listener = listener;
        this.lifecycle = lifecycle;
        this.quoteSets = quoteSets;
        this.expiries = expiries;
    }

    /** Whether two orders may move the market: set its price, trigger stops or interrupt it. Nobody may do that alone. */
    boolean mayMoveMarket(final Order maker, final Order taker) {
        return !SelfTrades.isOwn(maker.account, taker);
    }

    /**
     * Trades two orders. In an auction both rest in the book; otherwise only the maker does.
     *
     * @return whether the trade has set the last price
     */
    boolean execute(final Order maker, final Order taker, final long priceTicks, final long lots) {
        final Instrument instrument = maker.instrument;
        maker.check(maker.side != taker.side, "trades with its own side");
        maker.check(instrument == taker.instrument, "trades with another instrument");
        maker.check(lots > 0, "trades nothing");
        trade.begin(maker, taker, priceTicks, lots);
        final long tradeId = instrument.nextTradeId();
        final boolean setsPrice = mayMoveMarket(maker, taker);
        if (setsPrice) {
            instrument.lastTradePriceTicks = priceTicks;
            if (!instrument.clearing.setsReferencePrice()) {
                instrument.reference.onTrade(priceTicks, SelfTrades.isOwn(maker.account, taker));
            }
        }
        trade.makerReserved = fill(maker, priceTicks, lots);
        trade.takerReserved = fill(taker, priceTicks, lots);
        listener.onTrade(instrument, tradeId, maker, taker, priceTicks, lots, trade.quoteAmount, trade.makerFee, trade.takerFee);
        instrument.clearing.settle(trade);
        armExits(maker);
        armExits(taker);
        updateResting(maker, lots);
        if (taker.location == OrderLocation.RESTING) {
            updateResting(taker, lots);
        }
        return setsPrice;
    }

    /** Returns the reservation that is used up. An order uses that of its limit, so price improvement is released at once. */
    private long fill(final Order order, final long priceTicks, final long lots) {
        final long reserved = order.reservation(order.isMarketBuy() ? priceTicks : order.priceTicks, lots);
        order.locked -= reserved;
        if (order.details.quoteAmount == 0) {
            order.remainingLots -= lots;
        }
        order.executedLots += lots;
        order.executedQuote += trade.quoteAmount;
        order.check(order.remainingLots >= 0, "has traded more than its quantity");
        order.check(order.locked >= 0, "has spent more than its reservation");
        lifecycle.report(order);
        if (order.details.quoteSetId != 0) {
            protect(order, lots);
        }
        return reserved;
    }

    private void armExits(final Order order) {
        if (Exits.govern(order) && order.remainingLots > 0) {
            lifecycle.exits.onFill(order);
        }
    }

    private void protect(final Order quote, final long lots) {
        final boolean isTriggered = quoteSets.onFill(quote, lots, expiries.nowNs);
        if (isTriggered) {
            listener.onProtectionTriggered(quote);
        }
    }

    private void updateResting(final Order order, final long lots) {
        order.instrument.book.fill(order.slot, lots);
        if (order.remainingLots == 0) {
            lifecycle.fillMaker(order);
        } else {
            Exposures.update(order);
        }
    }
}
