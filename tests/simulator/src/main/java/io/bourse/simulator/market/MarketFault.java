package io.bourse.simulator.market;

/** What happens to a market. */
enum MarketFault {
    CRASH(true), GAP(true), WRONG_SOURCE(true), STOLEN_KEY(true), SOURCE_DOWN(false), FEED_DOWN(false), THIN_BOOK(false),
    MAKERS_GONE(false), HALT(false), AUCTION(false), RESTORE(false), ACCOUNT_BLOCKED(false), STORAGE_LOW(false),
    NARROW_RANGE(false), REDUCE_ONLY(false), CUSTOMER_LIMITED(false), DELISTING(false), QUIET_HOUR(false),
    /** The maker, a trader or a member of the group offers to take liquidated lots. */
    BACKSTOP_OFFERED(false),
    /** The price gaps while the other market has no index. */
    GAP_BESIDE_OUTAGE(true),
    /** A large pair holds a position while the price gaps and the market has no index. */
    GAP_IN_OUTAGE(true),
    /** A large pair holds a position while the price gaps in a halt, so the winner can leave before the loser is closed. */
    GAP_IN_HALT(true),
    /** All sources report nonsense for a moment. */
    NONSENSE(true),
    /** An operator halts and opens the market every second. */
    FLICKER(false);

    /** Whether it can move the index. */
    final boolean movesIndex;

    MarketFault(final boolean movesIndex) {
        this.movesIndex = movesIndex;
    }
}
