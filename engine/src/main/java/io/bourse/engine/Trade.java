package io.bourse.engine;

/** The trade that is being executed, as its {@link Clearing} sees it. */
public final class Trade {
    public Order maker;
    public Order taker;
    public long lots;
    public long priceTicks;
    /** Price times quantity, in minor units of the quote asset. */
    public long quoteAmount;
    /** The part of the maker's reservation that the trade uses up. Settlement must spend or unlock all of it. */
    public long makerReserved;
    /** The same for the taker. */
    public long takerReserved;
    /** Negative for a rebate. Only spot has fees in another asset than the quote asset. */
    public long makerFee;
    public long takerFee;

    Trade() {
    }

    /** Sets both fees by the rates of the instrument, in the quote asset. A rebate is at most the taker's fee. */
    public void chargeInQuote(final boolean takerPays) {
        final Instrument instrument = maker.instrument;
        takerFee = takerPays ? Fees.charge(taker, true, quoteAmount, instrument.takerFeesPpm[taker.account.feeTier]) : 0;
        makerFee = Math.max(Fees.charge(maker, true, quoteAmount, instrument.makerFeesPpm[maker.account.feeTier]), -takerFee);
    }

    void begin(final Order newMaker, final Order newTaker, final long newPriceTicks, final long newLots) {
        maker = newMaker;
        taker = newTaker;
        priceTicks = newPriceTicks;
        lots = newLots;
        quoteAmount = priceTicks * lots * maker.instrument.quoteUnitsPerTickLot;
        maker.isFeeInQuote = true;
        taker.isFeeInQuote = true;
        maker.instrument.clearing.chargeFees(this);
    }
}
