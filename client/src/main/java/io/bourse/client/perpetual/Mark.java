package io.bourse.client.perpetual;

import io.bourse.schema.MarkSetDecoder;
import io.bourse.schema.PerpetualStateDecoder;

import java.math.BigDecimal;

/**
 * The prices and the risk of a perpetual at one time. Prices are 0 before the first index. Rates are multiples of 10^-8.
 *
 * @param nextRate the estimate for the next funding round
 */
public record Mark(
    int instrumentId, long timestampNs, long markTicks, long indexTicks, boolean isStale, long lastRate, long nextRate,
    long nextRoundNs, long openInterestLots, int holderCount, Fund fund, int unsafeCount) {

    private static final int RATE_DECIMALS = 8;

    /** The insurance fund. During a deficit, transfers out of its asset wait for the operator. */
    public record Fund(long balance, long lots, long equity, boolean isInDeficit) {
    }

    /** Reads an event. */
    public static Mark of(final MarkSetDecoder event) {
        return of(event.header().timestampNs(), event.state());
    }

    static Mark of(final long timestampNs, final PerpetualStateDecoder it) {
        return new Mark(it.instrumentId(), timestampNs, it.markTicks(), it.indexTicks(), it.isStale() == 1, it.lastRate(),
            it.nextRate(), it.nextRoundNs(), it.openInterestLots(), it.holderCount(),
            new Fund(it.fundBalance(), it.fundLots(), it.fundEquity(), it.isInDeficit() == 1), it.unsafeCount());
    }

    /** A rate as a decimal fraction, such as 0.00010000. */
    public static String rateText(final long rate) {
        return BigDecimal.valueOf(rate, RATE_DECIMALS).toPlainString();
    }
}
