package io.bourse.embedded;

import io.bourse.engine.Account;
import io.bourse.engine.Clearing;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.book.Side;

/** Checks no funds and moves no money. It only calculates the fees, in the quote asset. */
final class UncheckedClearing implements Clearing {
    @Override
    public long available(final Account account, final Instrument instrument, final Side side) {
        return Listings.AMOUNT_MAX;
    }

    @Override
    public long reservation(
        final Account account, final Instrument instrument, final Side side, final long priceTicks, final long lots) {
        return lots;
    }

    @Override
    public void reserve(final Order order, final long amount) {
        // The caller's ledger has reserved what the order needs.
    }

    @Override
    public void release(final Order order, final long amount) {
        // The caller's ledger releases it too.
    }

    @Override
    public void chargeFees(final io.bourse.engine.Trade trade) {
        trade.chargeInQuote(true);
    }

    @Override
    public void settle(final io.bourse.engine.Trade trade) {
        // The caller books the trades that it gets.
    }
}
