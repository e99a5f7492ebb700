package io.bourse.derivatives;

/** Is notified of the effects of perpetuals, in order with those of the engine. */
public interface PerpetualListener {
    /** A wallet or a position has changed, or has had a margin call. */
    default void onPositionChanged(final PositionChange change) {
    }

    /** A market has the prices of a new second, which may be stale, or its settlement price. */
    default void onMark(final MarketView market) {
    }

    /** A funding round has been fixed. The rate is a multiple of 10^-8, and longs pay it if it is positive. */
    default void onFundingRound(final int instrumentId, final int round, final long rate, final long markTicks) {
    }
}
