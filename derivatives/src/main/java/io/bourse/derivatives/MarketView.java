package io.bourse.derivatives;

/**
 * The state of a perpetual at one moment. Prices are ticks and are 0 before the first index. Amounts are minor units.
 *
 * @param isInDeficit whether transfers out of its asset wait for the operator
 * @param unsafeCount the margins of all markets that are below their maintenance margin
 */
public record MarketView(
    int instrumentId, Terms terms, long markTicks, long indexTicks, boolean isStale, Rates rates, long openInterestLots,
    int holderCount, Fund fund, boolean isInDeficit, int unsafeCount) {

    /** The premium and the rates are multiples of 10^-8. The pool holds what a sweep has collected and not yet paid out. */
    public record Rates(long premium, long lastRate, long nextRate, long nextRoundNs, long pool) {
    }

    /** The insurance fund. */
    public record Fund(long balance, long lots, long equity) {
    }
}
