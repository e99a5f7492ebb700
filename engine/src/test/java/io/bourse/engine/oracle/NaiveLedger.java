package io.bourse.engine.oracle;

import io.bourse.engine.BalanceCause;

import java.math.BigInteger;

/** Updates balances and logs an event for each change. */
final class NaiveLedger {
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    private final NaiveState state;

    NaiveLedger(final NaiveState state) {
        this.state = state;
    }

    void change(
        final NaiveAccount account, final int asset, final BigInteger available, final BigInteger locked,
        final BalanceCause cause, final long reference, final int instrumentId) {
        if (available.signum() == 0 && locked.signum() == 0) {
            return;
        }
        account.available[asset] = account.available[asset].add(available);
        account.locked[asset] = account.locked[asset].add(locked);
        if (account.available[asset].signum() < 0 || account.locked[asset].signum() < 0) {
            throw new AssertionError("negative balance in the oracle: account=" + account.id + " asset=" + asset);
        }
        state.log.add(EventKind.BALANCE, account.id, asset, account.available[asset].longValueExact(),
            account.locked[asset].longValueExact(), available.longValueExact(), locked.longValueExact(), cause.code(),
            reference, instrumentId);
    }

    /** Returns the asset that an order spends. */
    int assetOf(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        return order.isBuy() ? instrument.quote : instrument.base;
    }

    /** Returns the most that an order can add to its reservation. A buy may need its fee besides. */
    BigInteger spendable(final NaiveOrder order) {
        return state.account(order.accountId).available[assetOf(order)].multiply(MILLION).divide(MILLION.add(lockedPpm(order)));
    }

    private boolean locksFee(final NaiveOrder order) {
        return order.isBuy() && state.instrument(order.instrumentId).feesInQuote;
    }

    private BigInteger lockedPpm(final NaiveOrder order) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        final int tier = state.account(order.accountId).tier;
        return BigInteger.valueOf(locksFee(order) ? Math.max(instrument.makerPpm[tier], instrument.takerPpm[tier]) : 0);
    }

    void lock(final NaiveOrder order, final BigInteger amount) {
        final NaiveAccount account = state.account(order.accountId);
        order.locked = order.locked.add(amount);
        final BigInteger fee = roundUp(order.locked.multiply(lockedPpm(order))).subtract(order.lockedFee)
            .min(account.available[assetOf(order)].subtract(amount)).max(BigInteger.ZERO);
        order.lockedFee = order.lockedFee.add(fee);
        change(account, assetOf(order), amount.add(fee).negate(), amount.add(fee), BalanceCause.ORDER_LOCKED, order.id,
            order.instrumentId);
    }

    void release(final NaiveOrder order, final BigInteger amount) {
        order.locked = order.locked.subtract(amount);
        final BigInteger freed = amount.add(freeFee(order, BigInteger.ZERO));
        change(state.account(order.accountId), assetOf(order), freed, freed.negate(), BalanceCause.ORDER_RELEASED,
            order.id, order.instrumentId);
    }

    /** Takes a fee from what an order has locked for fees, and keeps only what its reservation needs. Returns the decrease. */
    BigInteger freeFee(final NaiveOrder order, final BigInteger fee) {
        final BigInteger before = order.lockedFee;
        order.lockedFee = before.subtract(fee.max(BigInteger.ZERO)).max(BigInteger.ZERO)
            .min(roundUp(order.locked.multiply(lockedPpm(order))));
        return before.subtract(order.lockedFee);
    }

    /** Returns the funds to reserve for {@code lots} of a limit order or a sell order. */
    BigInteger reservation(final NaiveOrder order, final long price, final long lots) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        return order.isBuy() ? instrument.quoteOf(price, lots) : instrument.baseOf(lots);
    }

    /** An amount of an asset; negative for a rebate. */
    record Fee(int asset, BigInteger amount) {
        BigInteger in(final int other) {
            return other == asset ? amount : BigInteger.ZERO;
        }
    }

    /** Computes a fill's fee. {@code ofTaker} is null for the taker. A rebate is paid in the asset of the taker's fee. */
    Fee fee(final NaiveOrder order, final BigInteger base, final BigInteger quote, final int ppm, final Fee ofTaker) {
        final NaiveInstrument instrument = state.instrument(order.instrumentId);
        final NaiveAccount account = state.account(order.accountId);
        final BigInteger rate = BigInteger.valueOf(ppm);
        final boolean inQuote = ppm < 0 ? ofTaker.asset == instrument.quote : !order.isBuy() || locksFee(order) ||
            account.feesInQuote &&
            more(order.owedPpm[1], quote.multiply(rate)).compareTo(account.available[instrument.quote]) <= 0;
        final int asset = inQuote ? instrument.quote : instrument.base;
        final int index = inQuote ? 1 : 0;
        final BigInteger owed = (inQuote ? quote : base).multiply(rate);
        final BigInteger due = more(order.owedPpm[index], owed);
        final BigInteger fee = locksFee(order) ? due.min(order.lockedFee.add(account.available[asset])) : due;
        if (fee.compareTo(due) < 0) {
            state.ordersWithWaivedFees.add(order.id);
        }
        order.owedPpm[index] = order.owedPpm[index].add(owed);
        final BigInteger savings = state.hasRulesOf9() ? BigInteger.ZERO : state.fees().available[asset];
        return new Fee(asset, ppm < 0 ? fee.max(savings.add(ofTaker.amount).negate()) : fee);
    }

    /** Returns the increase in an order's cumulative fee, which is rounded up. */
    private static BigInteger more(final BigInteger beforePpm, final BigInteger addedPpm) {
        return roundUp(beforePpm.add(addedPpm)).subtract(roundUp(beforePpm));
    }

    private static BigInteger roundUp(final BigInteger ppm) {
        final BigInteger[] parts = ppm.divideAndRemainder(MILLION);
        return parts[1].signum() > 0 ? parts[0].add(BigInteger.ONE) : parts[0];
    }

    void collect(final int asset, final BigInteger fee, final long tradeId, final int instrumentId) {
        change(state.fees(), asset, fee, BigInteger.ZERO,
            fee.signum() < 0 ? BalanceCause.REBATE_PAID : BalanceCause.FEE_COLLECTED, tradeId, instrumentId);
    }
}
