package io.bourse.derivatives;

import io.bourse.engine.Engine;
import io.bourse.engine.book.Side;

/** The one place where lots, costs and the wallets behind them change. Lots are signed: a buy is positive. */
final class Fills {
    private final Engine engine;
    private final Journal journal;
    private final Watch watch;

    Fills(final Engine engine, final Journal journal, final Watch watch) {
        this.engine = engine;
        this.journal = journal;
        this.watch = watch;
    }

    /** Books a fill and reports it. The order id is 0 if it has no order. */
    void execute(
        final PositionChange.Cause cause, final Position position, final long orderId, final long lots, final long priceTicks,
        final long fee) {
        settleFunding(position);
        final int sign = Long.signum(position.lots);
        // Returning margin after a partial liquidation would leave the rest as unsafe as before.
        final boolean keepsMargin = cause == PositionChange.Cause.LIQUIDATION || cause == PositionChange.Cause.TAKEOVER;
        final long profit = apply(position, lots, priceTicks, fee, keepsMargin);
        position.hasNewFill = true;
        final boolean isContinued = sign == Long.signum(position.lots);
        remember(position, isContinued ? position.spent + fee - profit : openingFee(position, lots, fee));
        position.realised = Math.clamp(position.realised + profit, -Terms.VALUE_MAX, Terms.VALUE_MAX);
        journal.onFill(cause, position, orderId, lots, priceTicks, profit, fee);
        if (position.lots == 0) {
            position.realised = 0;
        }
        watch.onChanged(position.margin);
        watch.onChanged(position.wallet);
        if (!position.isFund() && sign != Long.signum(position.lots)) {
            onSideChanged(position, sign);
        }
    }

    /** Books one side of a trade of an account with itself. It costs its fee, but realises no profit and frees no margin. */
    void executeOwn(final Position position, final long orderId, final long lots, final long priceTicks, final long fee) {
        final Margin payer = ownFeePayer(position);
        payer.balance -= fee;
        remember(position, position.spent + fee);
        journal.onFill(PositionChange.Cause.TRADE, position, orderId, lots, priceTicks, 0, fee);
        watch.onChanged(payer);
    }

    static Margin ownFeePayer(final Position position) {
        return position.lots == 0 ? position.wallet : position.margin;
    }

    /** Pays the last funding round, unless the position has done so. */
    void settleFunding(final Position position) {
        final long owed = position.owedFunding();
        position.fundedRound = position.market.funding.round;
        position.market.funding.pool += owed;
        pay(PositionChange.Cause.FUNDING, position, -owed);
    }

    /** Adds an amount to the margin of a position. The caller books the other side. */
    void pay(final PositionChange.Cause cause, final Position position, final long amount) {
        if (amount != 0) {
            position.margin.balance += amount;
            journal.onChange(cause, position, amount);
            watch.onChanged(position.margin);
        }
    }

    /** The part of a fill that reduces the position, without a sign. */
    static long closedLots(final Position position, final long lots) {
        return Math.min(Math.abs(lots), position.closableLots(lots > 0 ? Side.BUY : Side.SELL));
    }

    /** Changes only numbers, so that a trial can undo it. Returns the realised profit. */
    static long apply(
        final Position position, final long lots, final long priceTicks, final long fee, final boolean keepsMargin) {
        final long longBefore = Math.max(0, position.lots);
        final long closed = closedLots(position, lots);
        final long opened = lots - Long.signum(lots) * closed;
        final long profit = closed == 0 ? 0 : close(position, closed, priceTicks, opened == 0 ? fee : 0, keepsMargin);
        if (opened != 0) {
            open(position, opened, priceTicks, fee);
        }
        position.market.openInterestLots += Math.max(0, position.lots) - longBefore;
        return profit;
    }

    private static long close(
        final Position position, final long lots, final long priceTicks, final long fee, final boolean keepsMargin) {
        final long held = Math.abs(position.lots);
        final long signedLots = Long.signum(position.lots) * lots;
        final long removedCost = Wide.ceil(position.cost, lots, held);
        final long profit = signedLots * priceTicks * position.market.unit - removedCost;
        if (sharesMoney(position) && (lots == held || !keepsMargin && !position.margin.isDistressed())) {
            moveToIsolated(position, -Math.max(0, Wide.floor(position.margin.balance, lots, held) + profit - fee));
        }
        position.margin.balance += profit - fee;
        position.cost -= removedCost;
        position.lots -= signedLots;
        return profit;
    }

    private static void open(final Position position, final long lots, final long priceTicks, final long fee) {
        final long value = lots * priceTicks * position.market.unit;
        if (sharesMoney(position)) {
            final long notional = position.openedNotional(lots, priceTicks);
            moveToIsolated(position, Math.ceilDiv(notional, position.leverage) + position.openLoss(lots, priceTicks) + fee);
        }
        position.margin.balance -= fee;
        position.cost += value;
        position.lots += lots;
    }

    static void moveToIsolated(final Position position, final long amount) {
        position.wallet.balance -= amount;
        position.margin.balance += amount;
    }

    private static boolean sharesMoney(final Position position) {
        return position.isIsolated() && !position.isFund();
    }

    /** The part of the fee for the lots that a fill has left open on a new side. */
    private static long openingFee(final Position position, final long lots, final long fee) {
        return Wide.floor(fee, Math.abs(position.lots), Math.abs(lots));
    }

    private void remember(final Position position, final long spent) {
        position.filledNs = engine.timestampNs();
        position.spent = Math.clamp(spent, -Terms.VALUE_MAX, Terms.VALUE_MAX);
    }

    private void onSideChanged(final Position position, final int formerSign) {
        final Market market = position.market;
        if (formerSign != 0) {
            position.owe(0);
            market.removeHolder(position);
            market.unwatch(position.lossEntry);
            market.unwatch(position.gainEntry);
        }
        if (position.lots != 0) {
            market.addHolder(position);
        } else if (position.margin.first() == null) {
            final long deficit = Math.max(0, -position.margin.balance);
            pay(PositionChange.Cause.INSURANCE, market.fund, -deficit);
            pay(PositionChange.Cause.INSURANCE, position, deficit);
        }
    }
}
