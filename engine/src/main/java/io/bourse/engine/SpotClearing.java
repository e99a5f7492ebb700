package io.bourse.engine;

import io.bourse.engine.book.Side;

/** A buy reserves the quote asset and a sell the base asset, and a trade exchanges the two at once. */
class SpotClearing implements Clearing {
    private final Ledger ledger;

    SpotClearing(final Ledger ledger) {
        this.ledger = ledger;
    }

    @Override
    public long available(final Account account, final Instrument instrument, final Side side) {
        final long balance = account.available(reservedAssetId(instrument, side));
        return Fees.locksFee(instrument, side) ? Fees.spendable(account, instrument, balance) : balance;
    }

    /** The largest price and quantity of an instrument are such that the products fit. */
    @Override
    public long reservation(
        final Account account, final Instrument instrument, final Side side, final long priceTicks, final long lots) {
        return side == Side.BUY ? priceTicks * lots * instrument.quoteUnitsPerTickLot : lots * instrument.lotBaseUnits;
    }

    @Override
    public void reserve(final Order order, final long amount) {
        ledger.lock(order.account, reservedAssetId(order.instrument, order.side), amount + lockFee(order, amount),
            BalanceCause.ORDER_LOCKED, order.orderId, order.instrument.instrumentId);
    }

    @Override
    public void release(final Order order, final long amount) {
        ledger.release(order.account, reservedAssetId(order.instrument, order.side), amount + unlockFee(order, 0),
            BalanceCause.ORDER_RELEASED, order.orderId, order.instrument.instrumentId);
    }

    /** Returns what a buy locks for its fee beside an amount, as far as its balance allows. */
    private static long lockFee(final Order order, final long amount) {
        if (!Fees.locksFee(order.instrument, order.side)) {
            return 0;
        }
        final long spare = order.account.available(order.instrument.quoteAssetId) - amount;
        final long more = Math.max(0, Math.min(Fees.ofReservation(order) - order.lockedFee, spare));
        order.lockedFee += more;
        return more;
    }

    /** Returns the part of the locked fee that pays a fee now, or that the rest of the reservation no longer needs. */
    private static long unlockFee(final Order order, final long fee) {
        if (order.lockedFee == 0) {
            return 0;
        }
        final long less = Math.clamp(Math.max(fee, order.lockedFee - Fees.ofReservation(order)), 0, order.lockedFee);
        order.lockedFee -= less;
        return less;
    }

    @Override
    public void chargeFees(final Trade trade) {
        final long base = trade.lots * trade.maker.instrument.lotBaseUnits;
        trade.takerFee = Fees.taker(trade.taker, base, trade.quoteAmount);
        trade.makerFee = makerFee(trade, base, ledger.asset(trade.taker.feeAssetId()), trade.takerFee);
    }

    long makerFee(final Trade trade, final long base, final Asset takerAsset, final long rebateMax) {
        return Fees.maker(trade.maker, base, trade.quoteAmount, takerAsset, rebateMax);
    }

    @Override
    public void settle(final Trade trade) {
        if (trade.taker.side == Side.BUY) {
            settle(trade, trade.taker, trade.maker, trade.takerReserved, trade.takerFee, trade.makerFee);
        } else {
            settle(trade, trade.maker, trade.taker, trade.makerReserved, trade.makerFee, trade.takerFee);
        }
    }

    private void settle(
        final Trade trade, final Order buy, final Order sell, final long used, final long buyFee, final long sellFee) {
        final Instrument instrument = buy.instrument;
        final long quote = trade.quoteAmount;
        final long base = trade.lots * instrument.lotBaseUnits;
        final long reserved = used + unlockFee(buy, buyFee);
        post(buy, instrument.quoteAssetId, reserved - quote, -reserved, buyFee);
        post(buy, instrument.baseAssetId, base, 0, buyFee);
        post(sell, instrument.baseAssetId, 0, -base, sellFee);
        post(sell, instrument.quoteAssetId, quote, 0, sellFee);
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

    private static int reservedAssetId(final Instrument instrument, final Side side) {
        return side == Side.BUY ? instrument.quoteAssetId : instrument.baseAssetId;
    }
}
