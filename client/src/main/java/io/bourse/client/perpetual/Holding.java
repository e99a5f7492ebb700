package io.bourse.client.perpetual;

import io.bourse.client.Decimals;
import io.bourse.client.Instrument;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** A position with its settings. The lots and the cost are negative for a short, and 0 if it has only orders or settings. */
public record Holding(
    int instrumentId, long lots, long cost, long markTicks, int leverage, boolean isIsolated, long isolatedBalance,
    long maintenance) {

    private static final int MICRO_DECIMALS = 6;

    /** The notional at the mark price, with the sign of the lots. */
    public long value(final Instrument instrument) {
        return lots * markTicks * instrument.quoteUnitsPerTickLot();
    }

    /** The unrealised profit. */
    public long profit(final Instrument instrument) {
        return value(instrument) - cost;
    }

    /** The mean entry price, to a millionth of a tick. */
    public String entryPriceText(final Instrument instrument) {
        return meanPriceText(instrument, cost, lots);
    }

    /** The price at which some lots cost an amount, to a millionth of a tick. */
    public static String meanPriceText(final Instrument instrument, final long cost, final long lots) {
        return lots == 0 ? "0" : priceText(instrument, BigDecimal.valueOf(cost, -MICRO_DECIMALS)
            .divide(BigDecimal.valueOf(lots * instrument.quoteUnitsPerTickLot()), 0, RoundingMode.HALF_UP).longValueExact());
    }

    static String priceText(final Instrument instrument, final long microTicks) {
        return Decimals.format(new BigDecimal(instrument.priceText(microTicks)).movePointLeft(MICRO_DECIMALS));
    }
}
