package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.Engine;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;

import java.util.UUID;

/** The commands that move money into, out of and within futures wallets, and those that set how a position is margined. */
class MarginCommands {
    /** The most that all futures wallets and funds of an asset can receive, so that profits and margins fit beside it. */
    private static final long COLLATERAL_MAX = 1L << 60;

    private final Engine engine;
    private final Positions positions;
    private final Fills fills;
    private final Watch watch;
    private final Journal journal;
    private final Deficits deficits;

    MarginCommands(
        final Engine engine, final Positions positions, final Fills fills, final Watch watch, final Journal journal,
        final Deficits deficits) {
        this.engine = engine;
        this.positions = positions;
        this.fills = fills;
        this.watch = watch;
        this.journal = journal;
        this.deficits = deficits;
    }

    RejectReason transfer(final Funds funds, final Account account, final int assetId, final long amount, final UUID id) {
        if (positions.clearingAccount == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (isRepeat(funds, account.accountId(), id)) {
            return move(funds, account.accountId(), assetId, amount, id);
        }
        final RejectReason refusal = amount < 0 ? checkOut(positions.peekWallet(account.accountId(), assetId), -amount) :
            checkIn(assetId, amount);
        if (refusal != null) {
            return refusal;
        }
        final long cover = deficits.cover(assetId);
        final RejectReason reason = amount < 0 ? move(funds, account.accountId(), assetId, amount, id) :
            funds.pledge(account.accountId(), positions.clearingAccount.accountId(), assetId, amount, id.getMostSignificantBits(),
                id.getLeastSignificantBits());
        if (reason == null) {
            final Margin wallet = positions.openWallet(account, assetId);
            wallet.balance += amount;
            journal.onTransfer(wallet, amount);
            deficits.shared(assetId).forEach(market -> levy(wallet, market, Deficits.levy(market, -amount, cover)));
            watch.review(wallet);
        }
        return reason;
    }

    RejectReason payFund(final Funds funds, final Market market, final long accountId, final long amount, final UUID id) {
        final long ownerId = accountId == 0 ? positions.clearingAccount.accountId() : accountId;
        if (isRepeat(funds, ownerId, id)) {
            return move(funds, accountId, market.assetId(), amount, id);
        }
        final RejectReason refusal = amount < 0 ? checkPayout(market, -amount) : checkIn(market.assetId(), amount);
        if (refusal != null) {
            return refusal;
        }
        final RejectReason reason = move(funds, accountId, market.assetId(), amount, id);
        if (reason == null) {
            credit(PositionChange.Cause.TRANSFER, market, amount);
        }
        return reason;
    }

    RejectReason adjustIsolated(final Account account, final Market market, final long amount) {
        if (Math.abs(amount) <= 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        final Position position = positions.peek(account.accountId(), market);
        if (!position.isIsolated() || position.lots == 0) {
            return RejectReason.NO_ISOLATED_POSITION;
        }
        final RejectReason reason = amount > 0 ? checkAddition(position, amount) : checkRemoval(position.margin, -amount);
        if (reason == null) {
            moveToIsolated(position, amount);
        }
        return reason;
    }

    RejectReason setLeverage(final Account account, final Market market, final int leverage) {
        if (leverage < 1 || leverage > market.terms.bracket(0).leverageMax()) {
            return RejectReason.INVALID_LEVERAGE;
        }
        final Position position = positions.peek(account.accountId(), market);
        final long exposure = position.exposure();
        if (!market.terms.allows(exposure, leverage)) {
            return RejectReason.POSITION_ABOVE_BRACKET;
        }
        final long rise = position.required(exposure, leverage) - position.required(exposure, position.leverage);
        if (rise > Math.max(0, position.wallet.available())) {
            return RejectReason.INSUFFICIENT_MARGIN;
        }
        final long addition = addition(position, leverage);
        final RejectReason unpaid = addition == 0 ? null : checkRemoval(position.wallet, addition + Math.max(0, rise));
        if (unpaid != null) {
            return unpaid;
        }
        final RejectReason reason = configure(account, position, leverage, position.isIsolated());
        if (reason == null && addition != 0) {
            moveToIsolated(position, addition);
        }
        return reason;
    }

    RejectReason setMode(final Account account, final Market market, final boolean isIsolated) {
        final Position position = positions.peek(account.accountId(), market);
        if (position.isActive() && isIsolated != position.isIsolated()) {
            return RejectReason.POSITION_NOT_EMPTY;
        }
        if (!isIsolated && market.safeguards.get(Safeguard.ISOLATED_ONLY) != 0) {
            return RejectReason.NO_ISOLATED_POSITION;
        }
        return configure(account, position, position.leverage, isIsolated);
    }

    RejectReason limitCustomer(final Account account, final Market market, final long notionalMax) {
        if (account == null || account == positions.clearingAccount) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (market.isDelisted()) {
            return RejectReason.INVALID_STATE;
        }
        if (notionalMax < 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        final long masterId = account.master().accountId();
        final RejectReason full = positions.checkRoom(masterId, positions.peek(masterId, market), false);
        if (full == null) {
            final Position position = positions.open(account.master(), market);
            position.notionalMax = notionalMax;
            journal.onChange(PositionChange.Cause.SETTINGS, position, 0);
            watch.touch(position.wallet.trader);
        }
        return full;
    }

    private void moveToIsolated(final Position position, final long amount) {
        Fills.moveToIsolated(position, amount);
        journal.onChange(PositionChange.Cause.ISOLATED_MARGIN, position, 0);
        watch.onChanged(position.wallet);
        watch.onChanged(position.margin);
    }

    /** The margin that an isolated position gets when its leverage is lowered. */
    long addition(final Position position, final int leverage) {
        return leverage < position.leverage ? shortfall(position, leverage) : 0;
    }

    /** What an isolated position lacks of its initial margin at a leverage. */
    private static long shortfall(final Position position, final int leverage) {
        return position.isIsolated() ? Math.max(0, Math.ceilDiv(position.notional(), leverage) - position.margin.equity()) : 0;
    }

    private void levy(final Margin wallet, final Market market, final long amount) {
        if (amount > 0) {
            wallet.balance -= amount;
            journal.onChange(PositionChange.Cause.INSURANCE, positions.open(wallet.trader.account, market), -amount);
            watch.touch(wallet.trader);
            credit(PositionChange.Cause.INSURANCE, market, amount);
        }
    }

    private void credit(final PositionChange.Cause cause, final Market market, final long amount) {
        fills.pay(cause, market.fund, amount);
        market.sharesDeficit &= market.isInDeficit();
    }

    private RejectReason configure(final Account account, final Position present, final int leverage, final boolean isIsolated) {
        if (present.market.isDelisted()) {
            return RejectReason.INSTRUMENT_NOT_TRADING;
        }
        if (leverage == present.leverage && isIsolated == present.isIsolated()) {
            return null;
        }
        final RejectReason full = positions.checkRoom(account.accountId(), present, false);
        if (full != null) {
            return full;
        }
        final Position position = positions.open(account, present.market);
        position.leverage = leverage;
        if (isIsolated != position.isIsolated()) {
            position.isolate(isIsolated);
        }
        journal.onChange(PositionChange.Cause.SETTINGS, position, 0);
        watch.touch(position.wallet.trader);
        return null;
    }

    private RejectReason checkIn(final int assetId, final long amount) {
        if (!positions.isQuote(assetId)) {
            return RejectReason.UNKNOWN_ASSET;
        }
        return amount > COLLATERAL_MAX - engine.available(positions.clearingAccount.accountId(), assetId) ?
            RejectReason.OVERFLOW : null;
    }

    private RejectReason checkOut(final Margin wallet, final long amount) {
        if (deficits.awaitsOperator(wallet.assetId) || deficits.awaitsLiquidation(wallet.assetId)) {
            return RejectReason.FUND_IN_DEFICIT;
        }
        for (Position it = wallet.trader.firstPosition; it != null; it = it.next) {
            if (it.wallet == wallet && it.margin.hasStalePrices()) {
                return RejectReason.STALE_INDEX;
            }
        }
        return amount > deficits.withdrawable(wallet) ? RejectReason.INSUFFICIENT_MARGIN : null;
    }

    private RejectReason checkPayout(final Market market, final long amount) {
        final boolean isNeeded = market.owedAmount > 0 || deficits.awaitsLiquidation(market.assetId());
        return isNeeded ? RejectReason.FUND_IN_DEFICIT : checkRemoval(market.fund.margin, amount);
    }

    /** A stale position of the wallet may need the money, so an isolated position then gets only what it needs itself. */
    RejectReason checkAddition(final Position position, final long amount) {
        final long freeAmount = Math.max(position.wallet.available(), shortfall(position, position.leverage));
        final boolean isNeeded = position.wallet.hasStalePrices() && amount > freeAmount;
        return isNeeded ? RejectReason.STALE_INDEX : checkFree(position.wallet, amount);
    }

    static RejectReason checkRemoval(final Margin margin, final long amount) {
        return margin.hasStalePrices() ? RejectReason.STALE_INDEX : checkFree(margin, amount);
    }

    static RejectReason checkFree(final Margin margin, final long amount) {
        return amount > margin.withdrawable() ? RejectReason.INSUFFICIENT_MARGIN : null;
    }

    private static boolean isRepeat(final Funds funds, final long accountId, final UUID id) {
        return funds.isUsed(accountId, id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Moves spot money to or from the clearing account. For a repeated id, it only repeats the result. */
    private RejectReason move(final Funds funds, final long accountId, final int assetId, final long amount, final UUID id) {
        final long clearingId = positions.clearingAccount.accountId();
        final long high = id.getMostSignificantBits();
        final long low = id.getLeastSignificantBits();
        return amount < 0 ? funds.claim(accountId, clearingId, assetId, -amount, high, low) :
            funds.transfer(accountId, clearingId, assetId, amount, high, low);
    }
}
