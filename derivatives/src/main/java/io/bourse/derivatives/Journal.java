package io.bourse.derivatives;

/** Reports the entries of the futures ledger. */
class Journal {
    private final PositionChange change = new PositionChange();
    private final PerpetualListener listener;

    Journal(final PerpetualListener listener) {
        this.listener = listener;
    }

    void onTransfer(final Margin wallet, final long amount) {
        begin(PositionChange.Cause.TRANSFER, wallet, amount);
        change.instrumentId = 0;
        change.isolatedBalance = 0;
        change.lots = 0;
        change.cost = 0;
        change.realised = 0;
        change.breakEvenValue = 0;
        change.markTicks = 0;
        change.maintenance = 0;
        change.leverage = 0;
        change.isIsolated = false;
        listener.onPositionChanged(change);
    }

    void onChange(final PositionChange.Cause cause, final Position position, final long amount) {
        begin(cause, position.wallet, amount);
        change.referenceId = cause == PositionChange.Cause.FUNDING ? position.fundedRound : 0;
        publish(position);
    }

    /** The order id is 0 for a fill without an order. */
    void onFill(
        final PositionChange.Cause cause, final Position position, final long orderId, final long lots, final long priceTicks,
        final long profit, final long fee) {
        begin(cause, position.wallet, profit);
        change.referenceId = orderId == 0 || cause.offBookKind() != 0 ? 0 : position.market.instrument.lastTradeId();
        change.orderId = orderId;
        change.filledLots = lots;
        change.priceTicks = priceTicks;
        change.fee = fee;
        publish(position);
    }

    private void begin(final PositionChange.Cause cause, final Margin wallet, final long amount) {
        change.cause = cause;
        change.accountId = wallet.trader.account.accountId();
        change.assetId = wallet.assetId;
        change.walletBalance = wallet.balance;
        change.amount = amount;
        change.referenceId = 0;
        change.orderId = 0;
        change.filledLots = 0;
        change.priceTicks = 0;
        change.fee = 0;
    }

    void publish(final Position position) {
        change.instrumentId = position.market.instrumentId;
        change.isolatedBalance = position.isIsolated() ? position.margin.balance : 0;
        change.lots = position.lots;
        change.cost = position.cost;
        change.realised = position.realised;
        change.breakEvenValue = position.breakEvenValue();
        change.markTicks = position.market.markTicks();
        change.maintenance = position.maintenance();
        change.leverage = position.leverage;
        change.isIsolated = position.isIsolated();
        listener.onPositionChanged(change);
    }
}
