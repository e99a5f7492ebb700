package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/** Limits the distance of prices from a reference price: the price band of limit orders and the price range of market orders. */
final class PriceBand {
    /** Band mode: a limit outside the band is rejected. */
    static final int REJECT = 0;
    /** Band mode: an order trades up to the end of the band, then the unfilled part expires. */
    static final int EXPIRE = 1;

    private PriceBand() {
    }

    /** Whether a limit is outside the band of the instrument. */
    static boolean isOutside(final Instrument instrument, final long priceTicks) {
        // An auction has no band: it must be able to find a price anywhere.
        return instrument.priceBandBasisPoints != 0 && instrument.state != InstrumentState.AUCTION &&
            (priceTicks > upper(instrument) || priceTicks < lower(instrument));
    }

    /** The limit of an order, or the end of the band if the limit is beyond it. */
    static long clamp(final Instrument instrument, final Side side, final long limitTicks) {
        return onStep(instrument, side,
            side == Side.BUY ? Math.min(limitTicks, upper(instrument)) : Math.max(limitTicks, lower(instrument)));
    }

    /** Rounds a limit to the price step: down for a buy, up for a sell. */
    static long onStep(final Instrument instrument, final Side side, final long priceTicks) {
        final long step = instrument.priceStepTicks;
        return (side == Side.BUY ? priceTicks / step : Math.ceilDiv(priceTicks, step)) * step;
    }

    /** Tightens a limit so that all trades of its order are within the price range. There must be a reference price. */
    static long keepInRange(final Instrument instrument, final Side side, final long limitTicks) {
        final long referenceTicks = instrument.reference.ticks();
        final long high = rangeEnd(instrument, Side.BUY, referenceTicks);
        final long low = rangeEnd(instrument, Side.SELL, referenceTicks);
        // If the first trade would be beyond the other end of the range, the order gets a limit that nothing meets.
        final int best = instrument.book.best(side.opposite());
        final long firstTicks = best == OrderBook.NONE ? referenceTicks : instrument.book.priceTicks(best);
        if (side == Side.BUY) {
            return firstTicks < low ? 0 : Math.min(limitTicks, high);
        }
        return firstTicks > high ? Long.MAX_VALUE : Math.max(limitTicks, low);
    }

    /** Whether a price is further from the reference than twice the price range. */
    static boolean isOutsideDoubleRange(final Instrument instrument, final long priceTicks) {
        final long referenceTicks = instrument.reference.ticks();
        final long distance = distance(instrument, referenceTicks, instrument.priceRangeBasisPoints);
        return distance >= 0 && Math.abs(priceTicks - referenceTicks) - distance > distance;
    }

    /** The worst price of a market order: the end of the price range around a reference; unlimited without a range. */
    static long rangeEnd(final Instrument instrument, final Side side, final long referenceTicks) {
        final long distance = distance(instrument, referenceTicks, instrument.priceRangeBasisPoints);
        if (side == Side.BUY) {
            final long room = instrument.maxPriceTicks - referenceTicks;
            return referenceTicks + (distance < 0 ? room : Math.min(distance, room));
        }
        return distance < 0 ? 1 : Math.max(1, referenceTicks - distance);
    }

    private static long upper(final Instrument instrument) {
        final long reference = reference(instrument);
        final long distance = distance(instrument, reference, instrument.priceBandBasisPoints);
        final long upper = reference + distance;
        return distance < 0 || upper < 0 ? Long.MAX_VALUE : upper;
    }

    private static long lower(final Instrument instrument) {
        final long reference = reference(instrument);
        final long distance = distance(instrument, reference, instrument.priceBandBasisPoints);
        return distance < 0 ? Long.MIN_VALUE : reference - distance;
    }

    /** Distance from the reference, at least one price step, so that other prices are possible; negative: there is no band. */
    private static long distance(final Instrument instrument, final long referenceTicks, final int basisPoints) {
        if (basisPoints == 0 || referenceTicks == 0) {
            return ExactMath.OVERFLOW;
        }
        final long distance = ExactMath.basisPoints(referenceTicks, basisPoints);
        return distance < 0 ? distance : Math.max(distance, instrument.priceStepTicks);
    }

    /** The reference price, or that of the definition while there is none; 0 if that is missing, too. */
    static long reference(final Instrument instrument) {
        final long ticks = instrument.reference.ticks();
        return ticks != 0 ? ticks : instrument.referencePriceTicks;
    }
}
