package io.bourse.derivatives;

/** The terms that protect customers in a crash. Their order is that of the log and the snapshot. */
public enum Safeguard {
    /** A source counts if it is at most this far from the median of all sources. */
    INDEX_TOLERANCE_BASIS_POINTS(1, 500),
    /** The furthest that one source alone can move the index at once; 0 for no limit. */
    INDEX_JUMP_BASIS_POINTS(0, 10_000),
    /** How long a market trades without liquidations after a halt or a stale index. */
    REOPEN_MS(0, 600_000),
    /** The largest distance from the mark price at which a solvent position is liquidated. */
    SLIPPAGE_BASIS_POINTS(0, 5_000),
    /** How long a liquidation waits for the book. */
    LIQUIDATION_WAIT_MS(0, 60_000),
    /** The notional that is liquidated of one solvent margin in a second, in minor units. */
    LIQUIDATION_STEP_AMOUNT(1, Terms.VALUE_MAX),
    /** The largest distance from the mark price at which the fund sells in a moving market. */
    FUND_RANGE_BASIS_POINTS(0, 5_000),
    /** It is 1 if only isolated positions can grow. */
    ISOLATED_ONLY(0, 1);

    private final long min;
    private final long max;

    Safeguard(final long min, final long max) {
        this.min = min;
        this.max = max;
    }

    boolean allows(final long value) {
        return value >= min && value <= max;
    }
}
