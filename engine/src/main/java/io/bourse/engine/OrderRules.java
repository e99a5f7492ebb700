package io.bourse.engine;

/**
 * Says which terms of an order go together. A gateway asks these rules too, so that it can reject an order without a command.
 * The arguments are valid codes, as in an {@link OrderRequest}.
 */
public final class OrderRules {
    /** The largest distance of a trailing stop, in basis points. */
    public static final int TRAILING_DELTA_MAX = 9_999;
    /** The most price levels that a pegged order may skip. */
    public static final int PEG_OFFSET_MAX = 100;
    /** The most slices of an iceberg. Each slice is a trade, and one taker may trade with all of them. */
    public static final int ICEBERG_SLICES_MAX = 1_000;

    private OrderRules() {
    }

    /** Whether an order of this type has a limit price. */
    public static boolean hasLimit(final int type) {
        return OrderType.of(type).hasLimit();
    }

    /** Whether an order of this type has a stop price or a trailing delta. */
    public static boolean isStop(final int type) {
        return OrderType.of(type).isStop();
    }

    /** A market order is IOC. A post-only order and a stop without a limit must be able to wait. */
    public static boolean allowsTimeInForce(final int type, final int timeInForce) {
        if (type == OrderType.MARKET.code()) {
            return timeInForce == TimeInForce.IOC.code();
        }
        return TimeInForce.of(timeInForce).mayRest() || hasLimit(type) && type != OrderType.LIMIT_MAKER.code();
    }

    /** Only an order that can rest in the book may be an iceberg. */
    public static boolean allowsDisplayQuantity(final int type, final int timeInForce) {
        return hasLimit(type) && TimeInForce.of(timeInForce).mayRest();
    }

    /** Whether an order counts as the take profit or the stop loss of a position. The flags are those of {@link OrderFlags}. */
    public static boolean isExit(final int type, final int flags, final int trailingDeltaBasisPoints) {
        return isStop(type) && !hasLimit(type) && OrderFlags.onlyReduces(flags) && trailingDeltaBasisPoints == 0;
    }

    /** The lots that a stop would trade if it were triggered while its side can close this many of a position. */
    public static long coveredLots(final int flags, final long remainingLots, final long closableLots) {
        if (OrderFlags.closesPosition(flags)) {
            return closableLots;
        }
        return OrderFlags.onlyReduces(flags) ? Math.min(remainingLots, closableLots) : remainingLots;
    }

    /** An order by amount has no quantity that self-trade prevention could reduce. */
    public static boolean allowsAmount(final int selfTradePrevention) {
        return selfTradePrevention != SelfTradePrevention.DECREMENT.code();
    }
}
