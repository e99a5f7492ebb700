package io.bourse.engine;

import io.bourse.engine.book.Side;

/** Calculates the fees of a trade by instrument and fee tier. Chooses the asset of each fee; minor units. */
final class Fees {
    /** Number of fee tiers, which are 0 to 7. */
    static final int TIERS = 8;
    /** Maximum rate: the whole amount received. */
    static final int RATE_MAX_PPM = 1_000_000;
    /** Minimum maker rate: the maximum rebate. */
    static final int MAKER_RATE_MIN_PPM = -100_000;
    private static final int FINE_DECIMALS_MIN = 4;
    private static final long FINE_LOT_UNITS_MIN = 1_000;

    private Fees() {
    }

    /** Whether one minor unit of the base asset, to which a fee would be rounded up, may be worth much or be much of an order. */
    static boolean isCoarse(final Asset base, final long lotBaseUnits) {
        return base.decimals < FINE_DECIMALS_MIN || lotBaseUnits < FINE_LOT_UNITS_MIN;
    }

    /** The rate at which a buy locks its fee. It may become a maker or a taker. */
    private static int lockedRatePpm(final Account account, final Instrument instrument) {
        return Math.max(instrument.makerFeesPpm[account.feeTier], instrument.takerFeesPpm[account.feeTier]);
    }

    /** The highest fee of what a buy has still reserved. */
    static long ofReservation(final Order buy) {
        return ofReservation(buy.account, buy.instrument, buy.locked);
    }

    static long ofReservation(final Account account, final Instrument instrument, final long amount) {
        return fee(amount, lockedRatePpm(account, instrument), 0);
    }

    /** The largest amount that a balance covers together with its fee. */
    static long spendable(final Account account, final Instrument instrument, final long balance) {
        final long grossPpm = RATE_MAX_PPM + lockedRatePpm(account, instrument);
        return balance / grossPpm * RATE_MAX_PPM + balance % grossPpm * RATE_MAX_PPM / grossPpm;
    }

    static boolean isMakerRate(final int ppm) {
        return ppm >= MAKER_RATE_MIN_PPM && ppm <= RATE_MAX_PPM;
    }

    static boolean isTakerRate(final int ppm) {
        return ppm >= 0 && ppm <= RATE_MAX_PPM;
    }

    static boolean isTier(final int feeTier) {
        return feeTier >= 0 && feeTier < TIERS;
    }

    /**
     * Whether every taker's fee covers every maker's rebate if some tiers get new rates. Rates from the rules of 0.8 may not meet
     * this, and are repaired tier by tier, so it is enough that they get no worse.
     *
     * @param tiers one bit for each tier that gets the new rates
     */
    static boolean areFunded(final Instrument instrument, final int tiers, final int makerPpm, final int takerPpm) {
        return lowest(instrument.makerFeesPpm, tiers, makerPpm) + lowest(instrument.takerFeesPpm, tiers, takerPpm) >=
            Math.min(0, lowest(instrument.makerFeesPpm, 0, 0) + lowest(instrument.takerFeesPpm, 0, 0));
    }

    /** The tiers that have the rates of tier 0, one bit each. */
    static int defaultTiers(final Instrument instrument) {
        int tiers = 0;
        for (int tier = 0; tier < TIERS; tier++) {
            if (instrument.makerFeesPpm[tier] == instrument.makerFeePpm() &&
                instrument.takerFeesPpm[tier] == instrument.takerFeePpm()) {
                tiers |= 1 << tier;
            }
        }
        return tiers;
    }

    private static int lowest(final int[] ratesPpm, final int changedTiers, final int changedPpm) {
        int lowestPpm = RATE_MAX_PPM;
        for (int tier = 0; tier < TIERS; tier++) {
            lowestPpm = Math.min(lowestPpm, (changedTiers & 1 << tier) == 0 ? ratesPpm[tier] : changedPpm);
        }
        return lowestPpm;
    }

    /**
     * Fee of a maker; negative for a rebate. A rebate is paid in the asset of the taker's fee, so that the same trade funds it.
     * It is at most rebateMax.
     */
    static long maker(final Order maker, final long base, final long quote, final Asset takerAsset, final long rebateMax) {
        final int ratePpm = maker.instrument.makerFeesPpm[maker.account.feeTier];
        final boolean inQuote = ratePpm < 0
            ? takerAsset.assetId == maker.instrument.quoteAssetId : paysInQuote(maker, quote, ratePpm);
        return Math.max(payable(maker, charge(maker, inQuote, inQuote ? quote : base, ratePpm)), -rebateMax);
    }

    static long taker(final Order taker, final long base, final long quote) {
        final int ratePpm = taker.instrument.takerFeesPpm[taker.account.feeTier];
        final boolean inQuote = paysInQuote(taker, quote, ratePpm);
        return payable(taker, charge(taker, inQuote, inQuote ? quote : base, ratePpm));
    }

    /** A buy may have locked too little if its rate has risen since. What its balance does not cover then is waived. */
    private static long payable(final Order order, final long fee) {
        return locksFee(order.instrument, order.side)
            ? Math.min(fee, order.lockedFee + order.account.available(order.instrument.quoteAssetId)) : fee;
    }

    static boolean locksFee(final Instrument instrument, final Side side) {
        return instrument.hasFeesInQuote && side == Side.BUY;
    }

    /** A buyer who has locked nothing for fees can pay in the quote asset only from its available balance. */
    private static boolean paysInQuote(final Order order, final long quote, final int ratePpm) {
        return order.side == Side.SELL || order.instrument.hasFeesInQuote || order.account.paysFeesInQuote &&
            fee(quote, ratePpm, order.prepaidOtherFeePpm) <= order.account.available(order.instrument.quoteAssetId);
    }

    /** The same for an order that has yet to reserve its amount. */
    static boolean wouldPayInQuote(final Account account, final Instrument instrument, final Side side, final long quote) {
        return side == Side.SELL || locksFee(instrument, side) || account.paysFeesInQuote &&
            ofReservation(account, instrument, quote) <= account.available(instrument.quoteAssetId) - quote;
    }

    /**
     * Fee of the next fill of an order. The fees of all fills of an order are rounded up once in total, whatever the number of
     * fills: the amount by which the fee of one fill was rounded up is deducted from the next.
     */
    static long charge(final Order order, final boolean inQuote, final long amount, final int ratePpm) {
        final boolean inReceived = inQuote == (order.side == Side.SELL);
        final int prepaidPpm = inReceived ? order.prepaidFeePpm : order.prepaidOtherFeePpm;
        final long fee = fee(amount, ratePpm, prepaidPpm);
        // The products may overflow, but the result is below a million, so it is exact.
        final int roundedPpm = (int) (fee * RATE_MAX_PPM - amount * ratePpm + prepaidPpm);
        if (inReceived) {
            order.prepaidFeePpm = roundedPpm;
        } else {
            order.prepaidOtherFeePpm = roundedPpm;
        }
        order.isFeeInQuote = inQuote;
        return fee;
    }

    private static long fee(final long amount, final int ratePpm, final int prepaidPpm) {
        return amount / RATE_MAX_PPM * ratePpm + Math.ceilDiv(amount % RATE_MAX_PPM * ratePpm - prepaidPpm, RATE_MAX_PPM);
    }

    /** Both amounts by which the fees of an order were rounded up, to undo a trial with {@link #restorePrepaid}. */
    static long prepaid(final Order order) {
        return (long) order.prepaidFeePpm << Integer.SIZE | order.prepaidOtherFeePpm;
    }

    static void restorePrepaid(final Order order, final long prepaid) {
        order.prepaidFeePpm = (int) (prepaid >>> Integer.SIZE);
        order.prepaidOtherFeePpm = (int) prepaid;
    }
}
