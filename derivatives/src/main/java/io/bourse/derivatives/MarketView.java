package io.bourse.derivatives;

import java.util.List;

/**
 * The state of a perpetual at one moment. Prices are ticks and are 0 before the first index. Amounts are minor units.
 *
 * @param isInDeficit whether transfers out of its asset wait for the operator
 * @param unsafeCount the margins of all markets that are below their maintenance margin
 * @param sourcesTicks the price of each index source, or 0 if it is not fresh
 */
public record MarketView(
    int instrumentId, Terms terms, long markTicks, long indexTicks, boolean isStale, Rates rates, long openInterestLots,
    int holderCount, Fund fund, boolean isInDeficit, int unsafeCount, Controls controls, List<Long> sourcesTicks) {
    /**
     * What protects its customers. A time or price that does not apply is 0.
     *
     * @param announced the change that waits for its time, or null
     * @param reopenedNs the time until which nobody is liquidated
     * @param settlementTicks the price at which a reduce-only market would be settled now
     */
    public record Controls(
        Safeguards safeguards, Announcement announced, boolean isReduceOnly, long reopenedNs, long delistingNs,
        long settlementTicks, boolean sharesDeficit) {
    }

    /** The premium and the rates are multiples of 10^-8. The pool holds what a sweep has collected and not yet paid out. */
    public record Rates(long premium, long lastRate, long nextRate, long nextRoundNs, long pool) {
    }

    /** The insurance fund. */
    public record Fund(long balance, long lots, long equity) {
    }
}
