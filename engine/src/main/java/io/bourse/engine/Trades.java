package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Executes one trade: updates both orders, charges their fees and moves the money. */
final class Trades {
    private final EngineListener listener;
    private final Ledger ledger;
    private final OrderLifecycle lifecycle;
    private final QuoteSets quoteSets;
    private final Expiries expiries;
    private final Rules rules;

    Trades(
        final EngineListener listener, final Ledger ledger, final OrderLifecycle lifecycle, final QuoteSets quoteSets,
        final Expiries expiries, final Rules rules) {
        this.listener = listener;
        this.ledger = ledger;
        this.lifecycle = lifecycle;
        this.quoteSets = quoteSets;
        this.expiries = expiries;
        this.rules = rules;
    }

    /** Whether two orders may move the market: set its price, trigger stops or interrupt it. Nobody may do that alone. */
    boolean mayMoveMarket(final Order maker, final Order taker) {
        return !SelfTrades.isOwn(maker.account, taker) || !rules.since(RuleLevel.V0_9);
    }

    /**
     * Trades two orders. In an auction both rest in the book; otherwise only the maker does.
     *
     * @return whether the trade has set the last price
     */
    boolean execute(final Order maker, final Order taker, final long priceTicks, final long lots) {
        final Instrument instrument = maker.instrument;
        final long quote = priceTicks * lots * instrument.quoteUnitsPerTickLot;
        final long base = lots * instrument.lotBaseUnits;
        final long takerFee = Fees.taker(taker, base, quote);
        final Asset takerAsset = ledger.asset(taker.feeAssetId());
        final long rebateMax = rules.since(RuleLevel.V0_9) ? takerFee : takerFee + takerAsset.feesCollected;
        final long makerFee = Fees.maker(maker, base, quote, takerAsset, rebateMax);
        final long tradeId = instrument.nextTradeId();
        final boolean setsPrice = mayMoveMarket(maker, taker);
        if (setsPrice) {
            instrument.lastTradePriceTicks = priceTicks;
            instrument.reference.onTrade(priceTicks, SelfTrades.isOwn(maker.account, taker));
        }
        fill(maker, lots, quote);
        fill(taker, lots, quote);
        listener.onTrade(instrument, tradeId, maker, taker, priceTicks, lots, quote, makerFee, takerFee);
        if (taker.side == Side.BUY) {
            settle(taker, maker, lots, quote, base, takerFee, makerFee);
        } else {
            settle(maker, taker, lots, quote, base, makerFee, takerFee);
        }
        updateResting(maker, lots);
        if (taker.location == OrderLocation.RESTING) {
            updateResting(taker, lots);
        }
        return setsPrice;
    }

    private void fill(final Order order, final long lots, final long quote) {
        if (order.details.quoteAmount == 0) {
            order.remainingLots -= lots;
        }
        order.executedLots += lots;
        order.executedQuote += quote;
        lifecycle.report(order);
    }

    private void updateResting(final Order order, final long lots) {
        order.instrument.book.fill(order.slot, lots);
        if (order.details.quoteSetId != 0) {
            quoteSets.onFill(order, lots, expiries.nowNs);
        }
        if (order.remainingLots == 0) {
            lifecycle.fillMaker(order);
        } else {
            Exposures.update(order);
        }
    }

    private void settle(
        final Order buy, final Order sell, final long lots, final long quote, final long base,
        final long buyFee, final long sellFee) {
        final int quoteAssetId = buy.instrument.quoteAssetId;
        final int baseAssetId = buy.instrument.baseAssetId;
        // A buy with a limit uses the reservation of these lots at its limit, so price improvement is released at once.
        final long reserved = buy.orderType.hasLimit() ? buy.reservation(lots) : quote;
        buy.locked -= reserved;
        sell.locked -= base;
        post(buy, quoteAssetId, reserved - quote, -reserved, buyFee);
        post(buy, baseAssetId, base, 0, buyFee);
        post(sell, baseAssetId, 0, -base, sellFee);
        post(sell, quoteAssetId, quote, 0, sellFee);
        // A rebate comes second, because the other fee may have to fund it.
        if (buyFee < 0) {
            collect(sell, sellFee);
            collect(buy, buyFee);
        } else {
            collect(buy, buyFee);
            collect(sell, sellFee);
        }
    }

    /** Changes a balance, less the fee if it is in this asset. */
    private void post(final Order order, final int assetId, final long availableDelta, final long lockedDelta, final long fee) {
        ledger.change(order.account, assetId, availableDelta - (assetId == order.feeAssetId() ? fee : 0), lockedDelta,
            BalanceCause.TRADE, order.instrument.lastTradeId, order.instrument.instrumentId);
    }

    private void collect(final Order order, final long fee) {
        ledger.collectFee(order.feeAssetId(), fee, order.instrument.lastTradeId, order.instrument.instrumentId);
    }
}
