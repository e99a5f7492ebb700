package io.bourse.engine.oracle;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** An instrument of the oracle, and the arithmetic of its prices. */
final class NaiveInstrument {
    static final int TRADING = 2;
    static final int CLOSED = 5;
    static final int AUCTION = 6;
    static final int DELISTED = 7;
    static final int TIERS = 8;
    private static final BigInteger BASIS = BigInteger.valueOf(10_000);

    int id;
    int base;
    int quote;
    long lot;
    long tick;
    long unit;
    long minQuantity;
    long maxQuantity;
    long maxPrice;
    long minNotional;
    long maxNotional;
    int range;
    int band;
    int bandMode;
    long reference;
    int state;
    long lastPrice;
    long lastTradeId;
    long lastUpdateId;
    long lastMatchId;
    final int[] makerPpm = new int[TIERS];
    final int[] takerPpm = new int[TIERS];
    /** Triggered stops that are not activated yet, in order. */
    final List<NaiveOrder> waiting = new ArrayList<>();
    final NaiveReference average;
    boolean feesInQuote;
    long priceStep = 1;
    long quantityStep = 1;
    long interruptionMs;
    /** The scheduled end of the auction, or 0 if there is none. */
    long auctionEndNs;
    long indicationNs;
    /** The change that is announced, or null. */
    Command change;

    NaiveInstrument(final NaiveReference average) {
        this.average = average;
    }

    void setWindow(final long windowMs) {
        if (windowMs != average.windowMs) {
            average.restart(bandReference());
            average.windowMs = windowMs;
        }
    }

    /** Whether new rates for some tiers let a trade lose money, and more than it can lose now. */
    boolean losesMore(final IntPredicate isChanged, final long maker, final long taker) {
        long before = 0;
        long after = 0;
        for (int one = 0; one < TIERS; one++) {
            for (int other = 0; other < TIERS; other++) {
                before = Math.min(before, makerPpm[one] + takerPpm[other]);
                after = Math.min(after,
                    (isChanged.test(one) ? maker : makerPpm[one]) + (isChanged.test(other) ? taker : takerPpm[other]));
            }
        }
        return after < before;
    }

    boolean isFarFromReference(final long price) {
        return range != 0 && BigInteger.valueOf(Math.abs(price - average.price()))
            .compareTo(room(average.price(), range).max(BigInteger.valueOf(priceStep)).shiftLeft(1)) > 0;
    }

    boolean takesOrders() {
        return state == TRADING || state == AUCTION;
    }

    /** The nearest multiple of the price step that is not more aggressive. */
    long onStep(final boolean buy, final long price) {
        return price % priceStep == 0 ? price : price - price % priceStep + (buy ? 0 : priceStep);
    }

    BigInteger quoteOf(final long price, final long lots) {
        return BigInteger.valueOf(price).multiply(BigInteger.valueOf(lots)).multiply(BigInteger.valueOf(unit));
    }

    BigInteger baseOf(final long lots) {
        return BigInteger.valueOf(lots).multiply(BigInteger.valueOf(lot));
    }

    /** Worst price of a market order. */
    long rangeEnd(final boolean buy, final long around) {
        if (range == 0) {
            return buy ? maxPrice : 1;
        }
        final BigInteger distance = room(around, range).max(BigInteger.valueOf(priceStep));
        final BigInteger center = BigInteger.valueOf(around);
        return buy ? center.add(distance).min(BigInteger.valueOf(maxPrice)).longValueExact()
            : center.subtract(distance).max(BigInteger.ONE).longValueExact();
    }

    long bandReference() {
        final long price = average.price();
        return price != 0 ? price : reference;
    }

    boolean isOutsideBand(final long price) {
        if (band == 0 || state == AUCTION || bandReference() == 0) {
            return false;
        }
        final BigInteger away = BigInteger.valueOf(price).subtract(BigInteger.valueOf(bandReference())).abs();
        return away.compareTo(room(bandReference(), band).max(BigInteger.valueOf(priceStep))) > 0;
    }

    /** Clamps a limit price to the price band. */
    long withinBand(final boolean buy, final long price) {
        if (band == 0 || state == AUCTION || bandReference() == 0) {
            return price;
        }
        final BigInteger center = BigInteger.valueOf(bandReference());
        final BigInteger limit = BigInteger.valueOf(price);
        final BigInteger distance = room(bandReference(), band).max(BigInteger.valueOf(priceStep));
        return onStep(buy, (buy ? limit.min(center.add(distance)) : limit.max(center.subtract(distance))).longValueExact());
    }

    /** A distance in ticks, at least one. */
    private static BigInteger room(final long price, final int basisPoints) {
        return BigInteger.valueOf(price).multiply(BigInteger.valueOf(basisPoints)).divide(BASIS).max(BigInteger.ONE);
    }

    /** Trigger price of a trailing stop for its best price. */
    long trailingStop(final boolean upwards, final long best, final int basisPoints) {
        final BigInteger distance = room(best, basisPoints);
        final BigInteger center = BigInteger.valueOf(best);
        return upwards ? center.add(distance).min(BigInteger.valueOf(maxPrice)).longValueExact()
            : center.subtract(distance).max(BigInteger.ONE).longValueExact();
    }
}
