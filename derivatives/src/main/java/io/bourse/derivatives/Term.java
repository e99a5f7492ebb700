package io.bourse.derivatives;

/** The numbers with which an operator configures a perpetual. Their order is that of the log and the snapshot. */
public enum Term {
    /** The cap of the last bracket, in minor units. */
    NOTIONAL_MAX(1, Terms.VALUE_MAX),
    OPEN_INTEREST_MAX_LOTS(1, Terms.LOTS_MAX),
    /** The largest distance of the mark price from the index. */
    MARK_CLAMP_BASIS_POINTS(0, 2_000),
    /** With fewer fresh sources, the prices are stale. */
    SOURCES_MIN(1, Terms.SOURCES_MAX),
    /** How long prices must be fresh before they stop being stale. */
    RESUME_MS(0, 3_600_000),
    /** The hours between funding rounds. They must divide a day. */
    FUNDING_HOURS(1, 8),
    /** The amount whose mean price is the impact price, in minor units. */
    IMPACT_AMOUNT(1, Terms.VALUE_MAX),
    LIQUIDATION_FEE_PPM(0, 100_000),
    /** The largest position that the insurance fund takes over. */
    FUND_MAX_LOTS(0, Terms.LOTS_MAX),
    /** The part of its position that the fund offers each second. */
    FUND_SALE_PPM(1, Wide.PPM),
    FUND_SALE_MAX_LOTS(1, Terms.LOTS_MAX),
    /** The fund offers a position of at most this size as a whole. */
    FUND_SALE_ALL_LOTS(0, Terms.LOTS_MAX),
    /** The largest distance of the fund's limit from the mark price. */
    FUND_SALE_BASIS_POINTS(0, 2_000);

    private final long min;
    private final long max;

    Term(final long min, final long max) {
        this.min = min;
        this.max = max;
    }

    boolean allows(final long value) {
        return value >= min && value <= max;
    }
}
