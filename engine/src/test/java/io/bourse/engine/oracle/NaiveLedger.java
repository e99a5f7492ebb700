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

    void lock(final NaiveOrder order, final BigInteger amount) {
        order.locked = order.locked.add(amount);
        change(state.account(order.accountId), assetOf(order), amount.negate(), amount, BalanceCause.ORDER_LOCKED, order.id,
            order.instrumentId);
    }

    void release(final NaiveOrder order, final BigInteger amount) {
        order.locked = order.locked.subtract(amount);
        change(state.account(order.accountId), assetOf(order), amount, amount.negate(), BalanceCause.ORDER_RELEASED,
            order.id, order.instrumentId);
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
        final boolean inQuote = ppm < 0 ? ofTaker.asset == instrument.quote : !order.isBuy() || account.feesInQuote &&
            more(order.owedPpm[1], quote.multiply(rate)).compareTo(account.available[instrument.quote]) <= 0;
        final int asset = inQuote ? instrument.quote : instrument.base;
        final int index = inQuote ? 1 : 0;
        final BigInteger owed = (inQuote ? quote : base).multiply(rate);
        final BigInteger fee = more(order.owedPpm[index], owed);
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
