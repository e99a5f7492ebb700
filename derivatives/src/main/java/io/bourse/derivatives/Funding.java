package io.bourse.derivatives;

import io.bourse.engine.book.Side;

import java.util.concurrent.TimeUnit;

/** The premium samples and the funding rounds of a market. */
class Funding {
    /** Rates are multiples of the inverse of this. */
    static final long RATE_SCALE = 100_000_000;
    /** Premiums have two more digits, so that the rate is cut only once. */
    static final long PREMIUM_SCALE = 100 * RATE_SCALE;
    private static final long INTEREST = PREMIUM_SCALE / 10_000;
    private static final long INTEREST_CLAMP = 5 * INTEREST;
    private static final int STANDARD_HOURS = 8;
    /** The cap is 0.75 times the first maintenance rate. */
    private static final int CAP_PER_PPM = 75;
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(5);
    /** A round that would be later than this was missed in an outage. */
    private static final long LATE_NS_MAX = TimeUnit.MINUTES.toNanos(5);

    /** The number, the rate and the mark price of the last round. */
    int round;
    long rate;
    long markTicks;
    /** The part of that rate which receivers go without, because the fund was on the paying side. */
    long unpaidRate;
    /** What the positions have paid for that round, less what they have received. */
    long pool;
    long nextRoundNs;
    long nextSampleNs;
    long sampleCount;
    long weightedSum;
    long premium;

    void schedule(final Terms terms, final long nowNs) {
        nextRoundNs = (nowNs / intervalNs(terms) + 1) * intervalNs(terms);
    }

    /** Whether a round that is due can still take place. */
    static boolean isOnTime(final Terms terms, final long nowNs) {
        return nowNs % intervalNs(terms) <= LATE_NS_MAX;
    }

    void fix(final Market market) {
        round++;
        rate = nextRate(market, nextRoundNs);
        markTicks = market.markTicks();
        unpaidRate = isFundExempt(market) ?
            Long.signum(rate) * Wide.ceil(Math.abs(rate), Math.abs(market.fund.lots), market.openInterestLots) : 0;
    }

    boolean isFundExempt(final Market market) {
        return Long.signum(market.fund.lots) * rate > 0;
    }

    /** The fund has not chosen its position, and traders can set the rate of a thin market. So the fund never pays. */
    long rateOf(final Position position) {
        if (Long.signum(position.lots) != Long.signum(rate)) {
            return rate - unpaidRate;
        }
        return position.isFund() && unpaidRate != 0 ? 0 : rate;
    }

    void restart(final Terms terms, final long nowNs) {
        sampleCount = 0;
        weightedSum = 0;
        schedule(terms, nowNs);
    }

    /** The distance from the index that the last rate explains. */
    long basisTicks(final Terms terms, final long indexTicks, final long nowNs) {
        final long leftMs = TimeUnit.NANOSECONDS.toMillis(Math.clamp(nextRoundNs - nowNs, 0, intervalNs(terms)));
        return Wide.nearest(indexTicks, rate * leftMs, RATE_SCALE * TimeUnit.NANOSECONDS.toMillis(intervalNs(terms)));
    }

    /** The rate of the next round, if the market stays open at its mean premium. As at Vega, only open time is charged. */
    long nextRate(final Market market, final long nowNs) {
        final long fullCount = intervalNs(market.terms) / SAMPLE_NS;
        final long comingCount = Math.ceilDiv(Math.max(0, nextRoundNs - nowNs), SAMPLE_NS);
        return fullRate(market.terms) * Math.min(fullCount, sampleCount + comingCount) / fullCount;
    }

    long fullRate(final Terms terms) {
        if (sampleCount == 0) {
            return 0;
        }
        final long weight = sampleCount * (sampleCount + 1) / 2;
        final long sum = Math.clamp(INTEREST * weight, weightedSum - INTEREST_CLAMP * weight,
            weightedSum + INTEREST_CLAMP * weight);
        final long size = Wide.floor(Math.abs(sum), terms.get(Term.FUNDING_HOURS),
            STANDARD_HOURS * weight * (PREMIUM_SCALE / RATE_SCALE));
        return Long.signum(sum) * Math.min(size, rateMax(terms));
    }

    static long rateMax(final Terms terms) {
        return (long) CAP_PER_PPM * terms.bracket(0).maintenancePpm();
    }

    void sampleIfDue(final Market market, final ImpactPrices impact, final long nowNs) {
        if (nowNs >= nextSampleNs) {
            nextSampleNs = (nowNs / SAMPLE_NS + 1) * SAMPLE_NS;
            premium = Math.max(0, impact.premium(market, Side.BUY)) + Math.min(0, impact.premium(market, Side.SELL));
            sampleCount++;
            weightedSum += sampleCount * premium;
        }
    }

    private static long intervalNs(final Terms terms) {
        return TimeUnit.HOURS.toNanos(terms.get(Term.FUNDING_HOURS));
    }
}
